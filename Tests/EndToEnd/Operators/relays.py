"""A validator and its standby behind two relays, configured from the guide's own code blocks."""

import json
import select
import shutil
import socket
import time
import tomllib
from contextlib import ExitStack
from urllib.error import URLError

from harness.api import get
from harness.expect import DEADLINE_SECONDS, equal, wait_for
from relays_harness import OWN_PRIVATE, OWN_PUBLIC, PEER_PORT, Host, Relay, from_guide, isolate
from signer_harness import Signer
from trials import trial

NAME = "validator.example.org"
RELAYS = {"relay1": ("198.51.100.1", "10.0.0.1"), "relay2": ("203.0.113.1", "10.0.0.2")}
HIDDEN = {"v1": ("192.0.2.10", "10.0.0.10"), "standby": ("192.0.2.11", "10.0.0.11")}
OUTSIDE = {"v2": ("198.18.2.1",), "v3": ("198.18.3.1",), "v4": ("198.18.4.1",)}
ENDPOINTS = {"v1": NAME, "v2": "198.18.2.1", "v3": "v3.example.org", "v4": "198.18.4.1"}
SECRETS = [address for addresses in HIDDEN.values() for address in addresses]
PRIVATE_NAMES = {
    "private.example.org": OWN_PRIVATE,
    "mapped.example.org": f"::ffff:{OWN_PRIVATE}",
    "loopback.example.org": "127.0.0.1",
}
RECORDS = [
    *((NAME, public) for public, _ in RELAYS.values()),
    ("v3.example.org", "198.18.3.1"),
    ("public.example.org", OWN_PUBLIC),
    *PRIVATE_NAMES.items(),
]


class Layout:
    """The chain needs v1. Only v2 can dial it, and it must dial v3 by name and v4 by address."""

    def __init__(self, cluster):
        isolate(cluster, RECORDS)
        self.cluster, self.responses = cluster, set()
        self.relays = [Relay(cluster, name, *addresses) for name, addresses in RELAYS.items()]
        self.hosts = {name: Host(name, *both) for name, both in (HIDDEN | OUTSIDE).items()}
        relays = ", ".join(relay.public for relay in self.relays)
        refuse = f"{{ {relays} }} tcp dport {PEER_PORT} reject with tcp reset"
        self.hosts["v2"].firewall(input=f"ip saddr {refuse}")
        for name in ("v3", "v4"):
            self.hosts[name].firewall(output=f"ip daddr {refuse}")
        self.create_nodes()
        # Other TCP payloads are encrypted, and could contain any four bytes by chance.
        wanted = "udp or icmp" + "".join(f" or ip host {address}" for address in SECRETS)
        flags = ["-Z", "root", "-nU", "--immediate-mode", "-i", "public", "-w", "public.pcap"]
        cluster.spawn("tcpdump", ["tcpdump", *flags, wanted])
        wait_for("the capture", (cluster.directory / "public.pcap").exists)

    def create_nodes(self):
        cluster = self.cluster
        cluster.settings = {
            "signer.watchMilliseconds": 0,
            "log.level": "debug",
            # These reserved ranges stand for public addresses.
            "p2p.privateNetworks": "192.0.2.0/24,198.18.0.0/15,198.51.100.0/24,203.0.113.0/24",
        }
        parameters = {f"consensus.{name}Interval": "500ms" for name in ("block", "idle")}
        stakes = (200_000, 100_000, 100_000, 100_000)
        self.active, *self.outside = cluster.found(
            stakes, parameters=parameters | {"consensus.epochLength": 2000}
        )
        for node, stake in zip(cluster.validators, stakes, strict=True):
            node.output(
                f"genesis entry --keys wallet --operator {node.name} --moniker {node.name} "
                f"--self-bond {stake}alt --endpoint {ENDPOINTS[node.name]}:{PEER_PORT} "
                f"--output {node.name}.public"
            )
            cluster.output(f"genesis add-validator {node.name}.public --replace")
        self.standby = cluster.follower("standby")
        guide = tomllib.loads(from_guide("toml"))["p2p"]
        equal(set(guide), {"listen", "relays"})
        for node in cluster.nodes:
            shutil.copy(cluster.genesis, node.home)
            host = self.hosts[node.name]
            node.host = f"{host.private or host.public}:7070"
            node.api, node.wrapper = f"http://{node.host}", host.wrapper
            settings = {"api.listen": node.host, "p2p.listen": f"0.0.0.0:{PEER_PORT}"}
            if host.private:
                settings["p2p.listen"] = guide["listen"].replace("10.0.0.10", host.private)
                settings["p2p.relays"] = ",".join(guide["relays"])
            node.configure(settings)

    def start_signer(self):
        self.cluster.output(f"validator export exported.key --node-home {self.active.home}")
        signer = Signer(self.cluster, "--import exported.key")
        settings = signer.home / "signer.json"
        settings.write_text(settings.read_text().replace("127.0.0.1", "0.0.0.0"))
        signer.address = signer.address.replace("127.0.0.1", OWN_PRIVATE)
        signer.allow(self.active)
        signer.allow(self.standby)
        return signer.start()

    def peers(self, node):
        """Each peer's direction and IP address, by node ID."""
        items = node.wait("the API", lambda: node.get("peers"))["items"]
        if node in self.outside:
            self.responses.add(json.dumps(items))
        return {p["nodeID"]: (p["direction"], p["address"].split(":")[0]) for p in items}

    def wait_relayed(self, event, *relays):
        """Waits until v1 votes, and is connected to every validator through these relays."""
        start, key = time.monotonic(), self.outside[0].validator("v1")["networkKey"]

        def is_connected(node):
            direction = "outbound" if node.name == "v2" else "inbound"
            return self.peers(node).get(key) in [(direction, relay.public) for relay in relays]

        self.active.wait(event, lambda: all(map(is_connected, self.outside)))
        print(f"-- {event}: all connected after {time.monotonic() - start:.0f} s", flush=True)
        for node in self.outside:
            node.wait_voting("v1")
        seen = {address for _, address in self.peers(self.active).values()}
        assert seen <= {relay.private for relay in self.relays}, seen

    def leaks(self):
        """The outside sources that contain a hidden address. Stops the outside nodes."""
        for node in self.outside:
            for path in ("peers", "status", "validators"):
                self.responses.add(json.dumps(node.get(path)))
        for node in self.outside:
            equal(node.stop(), 0)  # Saves the peers file.
        directory = self.cluster.directory
        files = {
            "packets": [directory / "public.pcap"],
            "logs": [directory / "dns.log", *(node.log_file for node in self.outside)],
            "peers files": [node.home / "peers" for node in self.outside],
        }
        sources = {name: b"".join(f.read_bytes() for f in paths) for name, paths in files.items()}
        sources["API"] = "".join(self.responses).encode()
        forms = [form for text in SECRETS for form in (text.encode(), socket.inet_aton(text))]
        return {name for name, data in sources.items() if any(form in data for form in forms)}


# Remedy for ALT-31.
@trial
def hidden(cluster):
    layout = Layout(cluster)
    signer = layout.start_signer()
    first, second = layout.relays
    cluster.start(*cluster.validators)
    layout.wait_relayed("launch", first, second)
    cluster.send("send v2 1alt", "alice", layout.active)

    # Each fault moves all connections to the relay that fails next.
    for fault in (Relay.killed, Relay.black_holed):
        for failing, spare in ((first, second), (second, first)):
            with fault(failing):
                layout.wait_relayed(f"{failing.name} {fault.__name__}", spare)

    with first.killed(), second.killed():
        layout.active.restart()
        layout.active.wait_problem("finality")
        equal(layout.peers(layout.active), {})
    layout.wait_relayed("both relays back", first, second)

    layout.standby.start().wait_height(cluster.height())
    wait_for("the promotion", lambda: signer.attempt("promote standby").returncode == 0)
    layout.active, layout.standby = layout.standby, layout.active
    layout.standby.wait("fencing", lambda: layout.standby.health()["role"] == "standby")
    layout.active.wait("voting", lambda: layout.active.health()["voting"])
    layout.wait_relayed("failover", first, second)
    layout.active.wait("good health", lambda: not layout.active.problems())
    wait_for("every API", lambda: cluster.assert_safe() is None)  # A slow node may reload.
    equal(layout.leaks(), set())


@trial
def exposed(cluster):
    """Without the guide's node settings, every source that `hidden` searches has the address."""
    layout = Layout(cluster)
    layout.active.configure({"p2p.relays": "", "p2p.listen": f"0.0.0.0:{PEER_PORT}"})
    cluster.start(*layout.outside, layout.active)
    layout.active.wait_blocks(20)
    equal(layout.leaks(), {"packets", "logs", "peers files", "API"})


@trial
def access_rules(cluster):
    isolate(cluster, RECORDS)
    validator = Host("v1", *HIDDEN["v1"])
    with ExitStack() as sockets:
        # Every destination listens, so only the relay's rules can refuse it.
        with validator.entered():
            sockets.enter_context(socket.create_server(("", PEER_PORT)))
        relay = Relay(cluster, "relay1", *RELAYS["relay1"])
        with relay.entered():
            sockets.enter_context(socket.create_server(("127.0.0.1", PEER_PORT)))
        sockets.enter_context(socket.create_server(("", PEER_PORT)))

        assert not relay.forwards(OWN_PUBLIC, PEER_PORT), "the proxy serves another client"
        public = [OWN_PUBLIC, "public.example.org"]
        hosts = [*public, OWN_PRIVATE, "127.0.0.1", *PRIVATE_NAMES]
        with validator.entered():
            equal([host for host in hosts if relay.forwards(host, PEER_PORT)], public)

        def is_admitted():
            peer = sockets.enter_context(socket.create_connection((relay.public, PEER_PORT)))
            return not select.select([peer], [], [], 3)[0]

        wait_for("a connection", is_admitted)
        equal([is_admitted() for _ in range(3)], [True, True, False])
        with Host("v2", *OUTSIDE["v2"]).entered():
            assert is_admitted()


@trial
def direct_connection(cluster):
    """A relayed node that listens on a public address starts no handshake there."""
    isolate(cluster, RECORDS)
    client = Host("client", "192.0.3.1")  # The node exempts reserved ranges.
    (node,) = cluster.found((100_000,), kind="dev")
    for relays in ("", "10.0.0.1:1080"):
        node.configure({"p2p.listen": f"0.0.0.0:{PEER_PORT}", "p2p.relays": relays})
        node.start()
        with client.entered():
            peer = wait_for("the port", lambda: socket.create_connection((OWN_PUBLIC, PEER_PORT)))
        with peer:
            peer.settimeout(DEADLINE_SECONDS)
            equal(peer.recv(1), b"")
        node.stop()
        equal("the handshake timed out" in node.log(), not relays)


# Remedy for ALT-34, ALT-35.
@trial
def private_api(cluster):
    """Outsiders can query a validator's history only if its API listens on every address."""
    isolate(cluster, RECORDS)
    outsider = Host("outsider", "192.0.3.1")
    (node,) = cluster.found((100_000,), kind="dev")
    query = f"accounts/{cluster.accounts['alice']}?at=1&proof=1"
    for listen, own in (("0.0.0.0", OWN_PUBLIC), (OWN_PRIVATE,) * 2, ("127.0.0.1",) * 2):
        node.api = f"http://{own}:7070"
        node.configure({"api.listen": f"{listen}:7070"})
        node.start().wait_height(2)
        expected = node.get(query)
        with outsider.entered():
            try:
                answer = get(f"http://{OWN_PUBLIC}:7070", query)
            except URLError as error:
                answer = type(error.reason)
        equal(answer, expected if own == OWN_PUBLIC else ConnectionRefusedError)
        node.stop()


@trial
def settings(cluster):
    (node,) = cluster.found((100_000,), kind="dev")
    file = node.home / "althing.toml"
    node.configure({"p2p.relays": "10.0.0.1:1080, [fd00::2]:1080"})
    valid = file.read_text()
    equal(tomllib.loads(valid)["p2p"]["relays"], ["10.0.0.1:1080", "[fd00::2]:1080"])
    for value in (
        "relay.example.org:1080",
        "10.0.0.1",
        "10.0.0.1:0",
        "10.0.0.1:65536",
        "10.0.0.256:1080",
        "socks5://10.0.0.1:1080",
        "user:secret@10.0.0.1:1080",
        "10.0.0.1:1080,none",
    ):
        result = node.attempt(f"node config set p2p.relays {value}")
        assert result.returncode == 64 and "p2p.relays" in result.stdout + result.stderr, result
        equal(file.read_text(), valid)

    # A typing error must not start a node that dials directly.
    for old, new in (("10.0.0.1:1080", "10.0.0.1"), ("relays =", "relay =")):
        file.write_text(valid.replace(old, new))
        equal(node.start(wait=False).wait_exit(), 64)
        assert "p2p.relay" in node.log(), node.log()
