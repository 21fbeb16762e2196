import base64
import contextlib
import http.client
import re
import signal
import ssl
import threading
import time
from pathlib import Path

from addresses import address
from cli import ProxyTestCase, long, net, quiet, relay, run, value
from harness.expect import wait_for
from harness.nginx import self_sign
from harness.ports import is_listening, new_port

SEND = ("send", "bob", "1alt", "--from", "alice", "--node")


def drip(request):
    """Returns when the client disconnects."""
    request.start_stream()
    with contextlib.suppress(OSError):
        while True:
            request.wfile.write(b":\n")
            time.sleep(0.1)


def lose_response(request):
    if request.path.split("?")[0] != "/v1/txs":
        return relay(request)
    with request.forward(net.node):
        request.reply(524)


class ConnectionTests(ProxyTestCase):
    def test_redirects_keep_the_body_and_end(self):
        for status in (301, 308):
            quiet(
                *SEND,
                self.serve(lambda r, s=status: r.reply(s, headers={"Location": net.node + r.path})),
            )
        loop = self.serve(lambda r: r.reply(302, headers={"Location": r.path}))
        self.assertIn("too many redirects", run(*SEND, loop, code=5).stderr)

    def test_lost_response_invites_no_second_payment(self):
        url = self.serve(lose_response)
        quiet(*SEND, url)
        quiet(*SEND, url, "--save", "lost.json")
        error = run("tx", "submit", "lost.json", "--node", url, code=1).stderr
        self.assertIn("tx.unsettled", run(*SEND, url, code=6).stderr)
        quiet("tx", "wait", re.search(r"tx status (\w{64})", error)[1])

    def test_lost_request_can_be_resubmitted_or_replaced(self):
        url = self.serve(lambda r: r.reply(504) if r.path.split("?")[0] == "/v1/txs" else relay(r))

        def lose(*flags):
            return re.search(r"\w{64}", run(*SEND, url, *flags, code=4).stderr)[0]

        first, second = lose("--wait", "none"), lose("--timeout", "1ms", "--memo", "rival")
        self.assertTrue(value("tx", "status", second)["unused"])
        quiet("tx", "wait", first)
        self.assertIn("tx.superseded", run("tx", "wait", second, code=1).stderr)

    def test_lagging_node_is_reported_once(self):
        url = self.serve(lambda r: relay(r, headers={"Althing-Blocks-Behind": "500"}))
        notes = run("account", "show", "alice", "--node", url).stderr
        self.assertEqual(notes.count("500 blocks behind"), 1)

    def test_witness_confirms_the_block(self):
        show = ("account", "show", "alice", "--witness")
        run(*show, self.serve(relay))
        self.assertIn("proof.witness", run(*show, self.serve(lambda _: None), code=6).stderr)

    def test_killed_bulk_payment_pays_each_row_once(self):
        rows = [f"{address(number)},1\n" for number in range(200)]
        Path("pay.csv").write_text("".join(rows))
        pay = ("send", "--csv", "pay.csv", "--from", "ivan")

        def tokens(account):
            return round(int(value("account", "show", account)["balances"][0]["amount"]) / 10**6)

        def kill_at_second_submission(is_delivered):
            batches, done = set(), threading.Event()

            def respond(request):
                if request.path.split("?")[0] == "/v1/txs":
                    batches.add(request.body)
                is_last = len(batches) == 2
                if is_last:
                    process.kill()
                with contextlib.suppress(OSError):
                    if is_delivered or not is_last:
                        relay(request)
                if is_last:
                    done.set()

            with net.background(f"{' '.join(pay)} -q --node {self.serve(respond)}") as process:
                self.assertTrue(done.wait(60))

        before = tokens("ivan")
        kill_at_second_submission(is_delivered=False)
        self.assertEqual(before - tokens("ivan"), 64)
        kill_at_second_submission(is_delivered=True)
        wait_for("the third batch", lambda: before - tokens("ivan") == 192)
        Path("pay.csv").write_text("".join(rows[1:]))
        self.assertIn("a different list", run(*pay, code=6).stderr)
        Path("pay.csv").write_text("".join(reversed(rows)))
        self.assertIn("8 rows, total 8 ALT", run(*pay).stderr)
        self.assertIn("bulk.already_paid", run(*pay, code=6).stderr)
        Path("pay.csv").write_text("".join(rows) + "bob,1")
        self.assertIn("a different list", run(*pay, code=6).stderr)
        self.assertEqual(before - tokens("ivan"), 200)
        self.assertEqual({tokens(address(number)) for number in range(7, 200, 32)}, {1})

    def test_password(self):
        def guard(request):
            if request.headers["Authorization"] == "Basic " + base64.b64encode(b"u:s@lt").decode():
                relay(request)
            else:
                request.reply(401, headers={"WWW-Authenticate": 'Basic realm="node"'})

        url = self.serve(guard)
        self.assertIn("password", run(*SEND, url, code=1).stderr)
        quiet(*SEND[:-1], ALTHING_NODE=url.replace("//", "//u:s%40lt@"))
        broken = self.serve(lambda _: None).replace("//", "//u:secret@")
        self.assertNotIn("secret", run(*SEND[:-1], code=5, ALTHING_NODE=broken).stderr)

    def check_private_ca(self, host):
        self_sign(net.directory, host.strip("[]"))
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain("tls.pem", "tls.key")
        url = self.serve(relay, ip=host, tls=tls)
        self.assertIn("SSL_CERT_FILE", run(*SEND, url, code=5).stderr)
        quiet(*SEND, url, SSL_CERT_FILE="tls.pem")
        quiet(*SEND, url, SSL_CERT_FILE="", CURL_CA_BUNDLE="tls.pem")

    def test_untrusted_certificate_behind_a_proxy(self):
        self_sign(net.directory)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain("tls.pem", "tls.key")

        def tunnel(request):
            request.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")
            tls.wrap_socket(request.connection, server_side=True)

        proxy = {"https_proxy": self.serve(tunnel), "no_proxy": "", "NO_PROXY": ""}
        self.assertIn("SSL_CERT_FILE", run(*SEND, "https://node.invalid", code=5, **proxy).stderr)

    def test_private_ca(self):
        self.check_private_ca("127.0.0.1")

    def test_ipv6(self):
        try:
            plain = self.serve(relay, ip="[::1]")
        except OSError:
            print("\nSKIPPED: the CLI over IPv6: needs IPv6", flush=True)
            self.skipTest("this machine has no IPv6 loopback")
        quiet(*SEND, plain)
        self.check_private_ca("[::1]")

    def test_local_requests_bypass_the_proxy(self):
        quiet(
            *SEND, net.node, http_proxy=self.serve(lambda r: r.reply(500)), no_proxy="", NO_PROXY=""
        )

    @long
    def test_trickling_response_meets_the_deadline(self):
        self.assertIn("timed out", run("node", "status", "--node", self.serve(drip), code=5).stderr)

    def test_open_releases_streams_and_stops(self):
        closed = threading.Event()

        def node(request):
            if request.path == "/v1/stream":
                drip(request)
                closed.set()
            else:
                relay(request)

        def stream():
            browser = http.client.HTTPConnection("127.0.0.1", port, timeout=30)
            browser.request("GET", "/v1/stream")
            self.assertEqual(browser.getresponse().read(2), b":\n")
            return contextlib.closing(browser)

        port = new_port()
        with net.background(f"open --no-browser --port {port} --node {self.serve(node)}") as server:
            wait_for("`althing open`", lambda: is_listening(port))
            with stream():
                self.assertFalse(closed.is_set())
            self.assertTrue(closed.wait(30))
            with stream():
                server.send_signal(signal.SIGINT)
                self.assertEqual(server.wait(30), 0)
