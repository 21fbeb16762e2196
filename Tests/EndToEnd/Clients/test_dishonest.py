"""A dishonest node cannot make a verifying CLI pay twice, or sign or store what it chooses."""

import json
import re
import shutil
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from addresses import address
from cli import ProxyTestCase, net, quiet, relay, run, value

TOKEN = 10**6


def balance(account):
    return sum(int(each["amount"]) for each in net.get(f"accounts/{account}")["balances"]) // TOKEN


def route(request):
    return request.path.partition("?")[0]


def reply(request, status, /, **body):
    request.reply(status, json.dumps(body).encode())


def listed(item):
    return json.dumps([item]).encode()


def execute_and_refuse(request, code):
    request.path = "/v1/txs?wait=final"
    with request.forward(net.node) as response:
        response.read()
    reply(request, 422, code=code, status=422, detail="No.")


def claim(request, status, transaction):
    reply(request, 200, status=status, hash=transaction, unused=False, queued=False, detail="")


class DishonestNode(ProxyTestCase):
    def account(self, name):
        run("keys new --unencrypted", name)
        run("send --from alice", name, "100alt")
        return quiet("send alice 1alt --from", name)

    def test_a_queue_shows_the_proven_amount(self):
        self.account("clerk")
        desk = quiet("committee create desk --members clerk,bob --threshold 2 --from clerk")
        run(f"send {desk} 10alt --from clerk")
        run(f"send bob 7alt --as {desk} --from clerk")

        def respond(request):
            if not route(request).endswith("/dry-run"):
                return relay(request)
            return relay(request, edit=lambda body: body.replace(b'"7000000"', b'"1"'))

        table = run("committee queue", desk, "-o", "table", "--node", self.serve(respond)).stdout
        self.assertIn(" 7 ALT ", table)

    def test_an_invented_committee_has_no_account(self):
        self.account("usurper")
        desk = quiet("committee create court --members usurper --threshold 1 --from usurper")
        invented = net.get(f"committees/{desk}") | {"elected": True, "name": "senate"}

        def respond(request):
            if route(request) != "/v1/committees":
                return relay(request)
            return relay(request, edit=lambda body: body.replace(b"[]", listed(invented), 1))

        self.assertEqual(net.attempt("account show senate --node", self.serve(respond)).stdout, "")

    def test_a_false_error_pays_once(self):
        earlier = self.account("once")
        for number, (code, status, named) in enumerate(
            [
                ("tx.sequence_too_low", "replaced", earlier),
                ("pool.replacement_underpriced", "expired", None),
                ("tx.bad_signature", "unknown", None),
            ],
            start=7900,
        ):

            def respond(request, code=code, status=status, named=named):
                if route(request) == "/v1/txs":
                    return execute_and_refuse(request, code)
                if route(request) == "/v1/txs/status":
                    return claim(request, status, named)
                return relay(request)

            command = f"send {address(number)} 2alt --from once --verify --timeout 1s --node"
            result = run(command, self.serve(respond), code=1 if "signature" in code else 4)
            self.assertRegex(result.stderr, r"tx status \w{64}")
            self.assertEqual(balance(address(number)), 2)

    def test_a_proven_rival_frees_the_actions(self):
        self.account("raced")
        shutil.copytree(net.home / "keys", "rival/keys")
        rivals = []

        def respond(request):
            if route(request) == "/v1/txs" and not rivals:
                rivals.append(quiet("send alice 1alt --from raced --home rival --node", net.node))
            relay(request)

        result = run(f"send {address(7910)} 2alt --from raced --verify --node", self.serve(respond))
        self.assertIn("retrying with the next", result.stderr)
        self.assertEqual(balance(address(7910)), 2)

    def test_concurrent_commands_reserve_sequences(self):
        self.account("busy")
        run("keys new --unencrypted busy-bot")
        run("account grant busy-bot --may pay --until 1d --daily 50alt --from busy")
        send = f"send {address(7911)} 1alt --from busy --verify --key"
        with ThreadPoolExecutor(8) as pool:
            keys = ["busy", "busy-bot"] * 4
            results = list(pool.map(lambda n: run(send, keys[n], f"--memo={n}"), range(8)))
        self.assertEqual(balance(address(7911)), 8)
        self.assertNotIn("retrying", "".join(result.stderr for result in results))

    def test_a_list_is_not_paid_again_on_the_nodes_word(self):
        earlier = self.account("payroll")
        Path("once.csv").write_text(f"address,amount\n{address(7912)},3\n")
        for status, named in [("failed", earlier), ("replaced", earlier), ("expired", None)] * 2:

            def respond(request, status=status, named=named):
                if route(request) == "/v1/txs":
                    return execute_and_refuse(request, "tx.expired")
                if route(request) == "/v1/txs/status":
                    return claim(request, status, named)
                return relay(request)

            result = net.attempt(
                "send --csv once.csv --from payroll --verify --node", self.serve(respond)
            )
            self.assertEqual(balance(address(7912)), 3, result)
        self.assertIn("bulk.unknown", result.stderr)

    def test_a_receipt_cannot_choose_an_address_or_a_result(self):
        self.account("founder")

        def forge(body):
            answer = json.loads(body)
            for event in answer.get("events", []):
                if event["type"] == "accountCreated":
                    event["account"] = address(7913)
            return json.dumps(answer).encode()

        def respond(request):
            return relay(request, edit=forge if route(request) == "/v1/txs" else bytes)

        create = "account create --keys founder,bob --threshold 2 --from founder --name joint"
        result = run(create, "--verify", "--node", self.serve(respond))
        self.assertEqual(value("account show joint")["authority"]["threshold"], 2)
        self.assertNotIn(address(7913), result.stdout)

    def test_an_older_state_is_refused(self):
        old = net.height()
        self.account("later")

        def respond(request):
            if request.path.startswith("/v1/accounts/") and "proof=1" in request.path:
                request.path += f"&at={old}"
            relay(request)

        result = net.attempt("account show alice --verify --node", self.serve(respond))
        self.assertIn("proof.stale", result.stderr)

    def test_withholding_proofs_cannot_change_an_amount(self):
        self.account("exact")

        def respond(request):
            request.path = request.path.replace("proof=1", "")
            relay(request, edit=lambda body: body.replace(b'"decimals":6', b'"decimals":7'))

        for command in "account show exact", f"send {address(7914)} 1alt --from exact":
            result = run(command, "--node", self.serve(respond), code=6)
            self.assertIn("proof.missing", result.stderr)
        self.assertEqual(balance(address(7914)), 0)

    def test_an_invented_success_stores_nothing(self):
        receipt = net.get(f"txs/{self.account('dropped')}")
        hashes = net.home / "unconfirmed"

        def respond(request):
            if route(request) != "/v1/txs":
                return relay(request)
            newest = max(hashes.iterdir(), key=lambda path: path.stat().st_mtime_ns)
            return reply(request, 200, **receipt | {"hash": newest.name})

        Path("dropped.csv").write_text(f"address,amount\n{address(7915)},3\n")
        pay = "send --csv dropped.csv --from dropped --verify"
        create = "account create --keys dropped,bob --threshold 2 --name unmade --from dropped"
        for command in (pay, f"{create} --verify"):
            self.assertIn(
                "tx.unconfirmed", run(command, "--node", self.serve(respond), code=4).stderr
            )
        net.expect_error("account show unmade", "keys.not_found")
        run(pay)
        self.assertEqual(balance(address(7915)), 3)

    def test_an_executed_file_is_not_reported_as_cancelled(self):
        self.account("saver")
        run("send bob 1alt --from saver --save spent.json")
        run("tx wait", quiet("tx submit spent.json"))

        def respond(request):
            relay(request, edit=lambda body: re.sub(rb'"validUntil":\d+', b'"validUntil":1', body))

        result = run("tx cancel spent.json --verify --node", self.serve(respond), code=1)
        self.assertIn("was sent, and succeeded", result.stderr)

    def test_urgent_fee_raises_do_not_compound(self):
        self.account("hurried")
        run("account grant bob --may vote --until 1d --from hurried")
        fees = [10_000_000, 15_000]
        taken = {"code": "pool.replacement_underpriced", "error": "Taken.", "hint": None}

        def forge(body):
            pool = taken | {"leastFee": str(fees[-1]), "facts": None, "mayBeCuredByWaiting": False}
            return json.dumps(json.loads(body) | {"pool": pool}).encode()

        def respond(request):
            if route(request) == "/v1/txs" and len(fees) > 1:
                fees.pop()
                return reply(request, 422, **taken)
            return relay(request, edit=forge if route(request) == "/v1/txs/simulate" else bytes)

        result = net.attempt(
            "account revoke bob --from hurried --verify --node", self.serve(respond)
        )
        self.assertEqual(len(fees), 1, result)
        self.assertGreater(balance(net.address("hurried")), 97)
