"""The manual's Python example, against an honest node and a dishonest one."""

import json
import subprocess
import textwrap

from addresses import address
from cli import ProxyTestCase, net, quiet, relay
from harness import api
from harness.binary import REPOSITORY

MANUAL = REPOSITORY / "Sources/Manual/Developers/BuildTransactions.md"
PYTHON = "/usr/bin/python3"  # The one that has Debian's python3-cryptography.
AMOUNT = 12_500_000


def balance(account):
    return sum(int(each["amount"]) for each in net.get(f"accounts/{account}")["balances"])


class PythonExampleTests(ProxyTestCase):
    def setUp(self):
        self.sender = quiet("keys show judy")
        self.sequence = net.get(f"accounts/{self.sender}")["sequence"]

    def pay(self, node, recipient):
        text = MANUAL.read_text()
        script = textwrap.dedent(text[text.index("    import hashlib") : text.index("Save it as")])
        chain = net.get("chain")
        words = [node, chain["chainID"], chain["genesisHash"], self.sender, self.sequence]
        command = [PYTHON, "-c", script, *map(str, [*words, recipient, AMOUNT])]
        seed = quiet("keys export judy")
        return subprocess.run(
            command, input=seed, capture_output=True, text=True, env=net.environment
        )

    def building(self, **changes):
        """A node that builds another transaction than it was asked for."""

        def respond(request):
            if request.path != "/v1/txs/build":
                return relay(request)
            built = api.post(net.node, "txs/build", json.loads(request.body) | changes)
            request.reply(200, json.dumps(built).encode())

        return self.serve(respond)

    def test_it_pays_once(self):
        payee = address(900_001)
        hash = self.pay(net.node, payee).stdout.strip()
        self.assertEqual(net.get(f"txs/{hash}")["code"], "ok")
        self.pay(net.node, payee)
        self.assertEqual(balance(payee), AMOUNT)

    def test_a_node_cannot_redirect_the_payment(self):
        payee, thief = address(900_002), address(900_003)
        theft = {"type": "transfer", "to": thief, "amount": "900000000"}
        self.pay(self.building(actions=[theft]), payee)
        self.assertEqual((balance(payee), balance(thief)), (AMOUNT, 0))

    def test_a_high_fee_and_a_mistyped_address_sign_nothing(self):
        payee = address(900_004)
        typo = payee[:-1] + ("q" if payee[-1] != "q" else "p")
        for node, recipient, error in (
            (self.building(maxFee="5000000"), payee, "above the limit"),
            (net.node, typo, "is not an address"),
        ):
            result = self.pay(node, recipient)
            self.assertIn(error, result.stderr)
            self.assertEqual(result.stdout, "")
