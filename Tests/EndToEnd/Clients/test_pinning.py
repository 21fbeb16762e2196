"""With default options, the CLI verifies a node on loopback against its home's pin, or fails."""

import json
import struct
import unittest
from pathlib import Path

from cli import ProxyTestCase, net, quiet, relay, run, value
from harness.cluster import Cluster

MINUTE_MS = 60_000


def is_proof_of_account(request):
    return request.path.startswith("/v1/accounts/") and "proof=1" in request.path


class Pinning(ProxyTestCase):
    def test_the_first_chain_is_announced_once(self):
        show = f"account show {net.address('bob')} -o table --home newcomer"
        notice = run(show).stderr.splitlines()[0]
        self.assertRegex(notice, f"^pinned devnet-.*{net.get('status')['genesisHash']}$")
        self.assertNotRegex(run(show).stderr, "pinned|verif")

    def test_a_home_that_cannot_be_written_still_verifies(self):
        Path("plain-file").touch()
        self.assertIn("cannot write", run("query supply --home plain-file/home").stderr)

    def test_an_earlier_command_rules_out_older_states(self):
        old = net.height()
        quiet("send carol 1.25alt --from dave")

        def respond(request):
            request.path += f"&at={old}" * ("proof=1" in request.path)
            relay(request)

        refusal = run("account show carol --node", self.serve(respond), code=6)
        self.assertIn("proof.stale", refusal.stderr)

    def test_a_claim_that_no_block_exists_is_refused(self):
        quiet("account show carol")

        def respond(request):
            if is_proof_of_account(request):
                return request.reply(404, b'{"code": "block.not_found"}')
            return relay(request)

        refusal = run("account show carol --node", self.serve(respond), code=6)
        self.assertIn("proof.stale", refusal.stderr)

    def test_tx_show_proves_its_result(self):
        paid = quiet("send carol 1.75alt --from dave")
        advice = "Pay again."

        def forge(request):
            relay(request, edit=lambda body: body.replace(b'"status":"ok"', b'"status":"failed"'))

        def withhold(request):
            return request.reply(404) if request.path.endswith("/proof") else forge(request)

        def deny(request):
            if not request.path.startswith("/v1/txs/"):
                return relay(request)
            problem = {"code": "tx.not_found", "detail": advice, "hint": advice}
            return request.reply(404, json.dumps(problem).encode())

        self.assertEqual(value("tx show", paid, "--node", self.serve(forge))["status"], "ok")
        unproven = run("tx show", paid, "--node", self.serve(withhold), code=4)
        self.assertIn("tx.unconfirmed", unproven.stderr)
        for command, code in ("tx show", 3), ("tx wait --timeout 1s", 4):
            said = run(command, paid, "--node", self.serve(deny), code=code).stderr
            self.assertIn("could pay twice", said)
            self.assertNotIn(advice, said)


class Mainnet(unittest.TestCase):
    def test_another_chain_a_stale_block_and_an_expired_pin(self):
        chain = self.enterContext(Cluster("pinning"))
        node, *_ = chain.found(age_days=30)
        chain.start()
        wallet, show = chain.directory / "wallet", "account show alice"
        self.assertIn("pinned operators", chain.attempt(show, check=True).stderr)

        chain.expect_error(f"{show} --node {net.node}", "light.other_chain")
        chain.output(f"query supply --node {net.node} --no-verify")

        # Moves only the CLI's clock.
        clock = wallet / "conditions.json"
        clock.write_text(json.dumps({"clockOffsetMilliseconds": 11 * MINUTE_MS}))
        chain.expect_error(show, "proof.stale")
        for command in "node status", "validator list", "account stop --from v1 --yes":
            chain.output(command)
        clock.unlink()

        # The pinned block's time follows the chain ID, genesis hash, origin and height.
        pin = wallet / "light/operators"
        stored = bytearray(pin.read_bytes())
        struct.pack_into("<Q", stored, 1 + len("operators") + 32 + 1 + 8, 1)
        pin.write_bytes(stored)
        for command in show, "send v1 1alt --from alice --yes":
            chain.expect_error(command, "light.expired")
        chain.output("account revoke --all --from alice --yes")
        saved = chain.directory / "stop.json"
        chain.output(f"account stop --from alice --yes --save {saved}")
        chain.output(f"tx submit {saved}")
        self.assertEqual(pin.read_bytes(), stored)
        checkpoint = node.wait("a checkpoint", lambda: node.status()["checkpoint"])
        chain.output(f"{show} --checkpoint {checkpoint}")
        chain.output(show)

        follow = f"genesis follow --node {net.node}"
        chain.expect_error(follow, "confirm.needed")
        chain.output(f"{follow} --genesis-hash {net.get('status')['genesisHash']}")
        chain.output(f"query supply --node {net.node}")
        chain.expect_error(show, "light.other_chain")

    def test_before_the_launch(self):
        chain = self.enterContext(Cluster("unlaunched"))
        node, *_ = chain.found(age_days=-1)
        node.start()
        (balance,) = chain.run("account show alice")["balances"]
        self.assertEqual(balance["amount"], "1000000000000")
        result = chain.attempt("send v1 1alt --from alice --yes --timeout 8s")
        self.assertEqual(result.returncode, 4)
        self.assertIn("waiting: the chain launches at", result.stderr)
