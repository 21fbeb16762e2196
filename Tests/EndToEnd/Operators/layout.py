"""The production layout: a validator with a remote signer, and API followers behind nginx."""

import json
import ssl
import time
from contextlib import closing, contextmanager
from http.client import HTTPSConnection

from harness.api import fetch
from harness.expect import equal, wait_for
from harness.nginx import start_nginx
from harness.ports import new_host
from health_harness import Prometheus
from signer_harness import Signer
from trials import trial

NAME = "api.example.org"
PRIVATE = ["/metrics", "/healthz", "/v1/peers"]


class Nginx:
    def __init__(self, cluster, followers):
        secure, plain = start_nginx(cluster, NAME, *(node.host for node in followers))
        self.host = f"127.0.0.1:{secure}"
        self.api = f"http://127.0.0.1:{plain}"  # The CLI does not trust the certificate.
        self.tls = ssl.create_default_context(cafile=cluster.directory / "tls.pem")
        wait_for("nginx", lambda: self.status("/readyz") == 200)

    @contextmanager
    def request(self, path, method="GET", headers=None):
        """Sends the path exactly as it is spelled."""
        with closing(HTTPSConnection(self.host, context=self.tls, timeout=60)) as connection:
            connection.request(method, path, headers={"Host": NAME} | (headers or {}))
            yield connection.getresponse()

    def status(self, *request):
        with self.request(*request) as response:
            return response.status

    def text(self, path):
        with self.request(path) as response:
            equal((path, response.status), (path, 200))
            return response.read().decode()


def spellings(path):
    for prefix in ("", "/", "/.", "/v1/..", "/v1/%2e%2e", "/%2f", f"https://{NAME}"):
        yield prefix + path
    for suffix in ("/", "//", "/.", "/..", "?", "?limit=1", "?/../..", "#/../..", ";a", "%00"):
        yield path + suffix
    yield path.upper()
    yield path[1:]
    yield path.replace("/", "///")
    yield "/" + path[1:].replace("/", "%2F")
    yield path.replace("e", "%65")
    yield path.replace("e", "%2565")


def assert_private(proxy):
    for path in (spelling for route in PRIVATE for spelling in spellings(route)):
        for method in ("GET", "HEAD"):
            status = proxy.status(path, method, {"X-Forwarded-For": "127.0.0.1"})
            assert status in (400, 404), f"{method} {path}: {status}"


def send_and_stream(cluster, proxy):
    with proxy.request("/v1/stream?topics=tx") as stream:
        equal(stream.status, 200)
        sent = cluster.send("send v2 1alt", "alice", proxy)["hash"]
        deadline = time.monotonic() + 60
        while sent.encode() not in (line := stream.readline()):
            assert line and time.monotonic() < deadline, "the stream lacks the transaction"
    assert sent in proxy.text(f"/v1/txs/{sent}")


def assert_build_is_named(cluster, node):
    is_development = cluster.output("--version").endswith(" (development build)")
    equal("development build may be too slow for a mainnet" in node.log(), is_development)
    equal("this is a development build" in node.attempt("doctor").stdout, is_development)


@trial(gate=True)
def production(cluster):
    # The chain needs v1, so every block proves that its signer works.
    validator, *_ = cluster.found((200_000, 100_000, 100_000, 100_000))
    signer, standby = Signer.migrate(validator), cluster.follower("standby")
    signer.allow(standby)
    followers = [cluster.follower(name, {"api.hosts": NAME}) for name in ("api1", "api2")]
    # A follower with a single peer is healthy too.
    followers[0].configure({"p2p.outboundConnections": 1, "p2p.address": "none"})
    listeners = {node: new_host() for node in cluster.nodes}
    for node in (*cluster.validators, standby):
        node.configure({"metrics.listen": listeners[node]})
    prometheus = Prometheus(cluster, listeners)
    cluster.start()
    proxy = Nginx(cluster, followers)
    assert_build_is_named(cluster, validator)

    # nginx alone protects a follower whose operator forgot metrics.listen.
    forwarded = {"X-Forwarded-For": "127.0.0.2"}
    for node in followers:
        equal(fetch(f"{node.api}/metrics/", forwarded)[0], 200)
    assert_private(proxy)
    for node in followers:
        node.configure({"metrics.listen": listeners[node]})
        node.restart()
    prometheus.wait_quiet()
    assert prometheus.query("althing_signer_request_seconds_bucket > 0")

    roles = {validator: "validator", standby: "standby", followers[0]: "follower"}
    for node, role in roles.items():
        private = f"http://{listeners[node]}"
        health = json.loads(fetch(f"{private}/healthz")[1])
        votes = node is validator
        equal((health["role"], health["shouldVote"], health["voting"]), (role, votes, votes))
        for path, status in {"/livez": 200, "/readyz": 200, "/v1/status": 404, "/": 404}.items():
            equal((path, fetch(private + path)[0]), (path, status))
        # metrics.listen alone protects a node behind a proxy that forwards everything.
        for path in PRIVATE:
            equal((path, fetch(node.api + path)[0]), (path, 200))
            for spelling in (path, f"{path}/", f"{path}?", path.replace("/", "//")):
                equal((spelling, fetch(node.api + spelling, forwarded)[0]), (spelling, 404))

    assert "<html" in proxy.text("/")
    assert f"https://{NAME}/" in proxy.text("/v1/gov/feed.atom")
    assert "operators" in cluster.output("node status -o table", node=proxy)
    send_and_stream(cluster, proxy)
    serving = json.loads(proxy.text("/v1/status"))["nodeID"]
    used, spare = sorted(followers, key=lambda node: node.status()["nodeID"] != serving)
    spare.wait_height(used.height())
    used.kill()
    spare.wait_blocks(2)
    send_and_stream(cluster, proxy)
    cluster.assert_safe()
