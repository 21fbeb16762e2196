"""The journal refuses an accidental repeat, and lets deliberate payments through."""

import hashlib
import itertools
import re
import shutil
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from addresses import address
from cli import ProxyTestCase, net, quiet, relay, run, value
from harness.devnet import Devnet
from harness.expect import wait_for
from test_dishonest import balance, execute_and_refuse, reply, route
from test_outcomes import account, changing


def unsettled(*words):
    """The hash of the transaction that blocks a command."""
    error = run(*words, "--yes", code=6).stderr
    return re.search(r"error\[tx\.unsettled\].*?(\w{64})", error, re.DOTALL)[1]


def own_home(name):
    """The flags for a second home with the same keys."""
    shutil.copytree(net.home / "keys", f"{name}/keys")
    return "--home", name, "--node", net.node


class RepeatTests(ProxyTestCase):
    def failing(self, is_delivered, spared=0):
        """A node that reports an error for every transaction after the first `spared`."""
        seen = set()

        def respond(request):
            if route(request) != "/v1/txs":
                return relay(request)
            seen.add(request.body)
            if len(seen) <= spared:
                return relay(request)
            if is_delivered:
                request.path = "/v1/txs?wait=final"
                with request.forward(net.node) as response:
                    response.read()
            return reply(request, 422, code="fee.too_low", status=422, detail="No.")

        return self.serve(respond)

    def test_a_retry_loop_pays_once_and_a_settled_payment_can_be_repeated(self):
        account("looper")
        pay = f"send {address(8400)} 2alt --from looper --verify"
        run(pay, "--node", self.failing(is_delivered=True), code=1)
        (sent,) = {unsettled(pay), unsettled(pay), unsettled(pay, "--save=looped.json")}
        self.assertEqual(balance(address(8400)), 2)
        run("tx wait", sent)
        for _ in range(2):
            run(pay)
        self.assertEqual(balance(address(8400)), 6)

    def test_a_lost_payment_is_completed_or_cancelled(self):
        account("loser")
        for number, verb in [(8401, "wait"), (8402, "cancel")]:
            pay = f"send {address(number)} 2alt --from loser --verify"
            run(pay, "--node", self.failing(is_delivered=False), code=1)
            run("tx", verb, unsettled(pay))
            run(pay)
        self.assertEqual((balance(address(8401)), balance(address(8402))), (4, 2))

    def test_a_lost_payment_blocks_no_other(self):
        account("mover")
        pay = f"send {address(8403)} 2alt --from mover --verify"
        run(pay, "--node", self.failing(is_delivered=False), code=1)
        run(pay, "--memo=other")
        self.assertEqual(value("account show mover")["sequence"], "2")
        run(pay)  # The other payment has replaced the lost one.
        self.assertEqual(balance(address(8403)), 4)

    def test_a_corrected_payment_does_not_follow_a_refused_one(self):
        account("fixer")
        pay = f"send {address(8490)} --from fixer --timeout 2s"
        error = run(pay, "2alt", "--node", self.failing(is_delivered=False), code=1).stderr
        refused = re.search(r"hash +(\w{64})", error)[1]

        def claim_pending(request):
            is_account = re.fullmatch(r"/v1/accounts/\w+", request.path)
            return relay(request, edit=changing(pendingSequence="2") if is_account else bytes)

        error = run(pay, "3alt", "--node", self.serve(claim_pending), code=6).stderr
        self.assertIn("tx.queued", error)
        run(pay, "3alt")
        self.assertEqual(quiet("tx status", refused), "replaced")
        # A node that has pruned the proof does not block the first payment.
        run(pay, "2alt", "--node", self.serve(without_statuses))
        self.assertEqual(value("account show fixer")["sequence"], "3")

    def test_a_corrected_payment_waits_if_the_refused_one_was_executed(self):
        for name, spared in [("first-refusal", 0), ("second-refusal", 1)]:
            account(name)
            pay = f"send {address(8491 + spared)} --from {name} --timeout 2s"
            liar = self.serve(refusing_after(spared))
            self.assertNotEqual(net.attempt(pay, "2alt", "--node", liar).returncode, 0)
            wait_for("the payment", lambda spared=spared: balance(address(8491 + spared)) == 2)
            run("tx wait", unsettled(pay, "3alt"))
            run(pay, "3alt")

    def test_a_correction_does_not_precede_a_refused_payment(self):
        account("overtaken")
        pay = f"send {address(8494)} --from overtaken --timeout 2s"
        run(pay, "1alt", "--wait=none", "--node", self.serve(keeping(refuses=False)))
        run(pay, "2alt", "--node", self.serve(keeping(refuses=True, pending="2")), code=1)
        unsettled(pay, "3alt")

    def test_an_unproven_replacement_does_not_release_a_correction(self):
        account("shadowed")
        pay = f"send {address(8495)} --from shadowed --timeout 2s"
        run(pay, "2alt", "--node", self.serve(keeping(refuses=True)), code=1)
        run(pay, "1alt", "--wait=none", "--node", self.serve(keeping(refuses=False)))
        unsettled(pay, "3alt", "--node", self.serve(keeping(refuses=False, pending="2")))

    def test_a_refused_file_blocks_payments_but_no_repeatable_action(self):
        account("filer")
        pay = f"send {address(8496)} --from filer"
        run(pay, "2alt", "--save", "refused.json")
        run("tx submit refused.json --node", self.serve(keeping(refuses=True)), code=1)
        refused = unsettled(pay, "3alt")
        run("account describe --from filer --name Filer")
        run("tx cancel", refused)
        run(pay, "3alt")
        self.assertEqual(balance(address(8496)), 3)

    def test_a_file_for_another_chain_blocks_nothing(self):
        account("traveller")
        pay = f"send {address(8497)} --from traveller"
        run(pay, "2alt", "--write-to", "other.hex")
        file, chain = Path("other.hex"), net.get("chain")["chainID"].encode()
        file.write_text(file.read_text().replace(chain.hex(), (b"x" * len(chain)).hex(), 1))
        self.assertIn("tx.wrong_chain", run("tx submit other.hex", code=6).stderr)
        run(pay, "3alt")

    def test_a_correction_is_not_signed_again_after_the_refused_payment_took_its_place(self):
        account("outrun")
        pay, kept = f"send {address(8493)} --from outrun", []

        def respond(request):
            if route(request) != "/v1/txs":
                return relay(request)
            kept.append(request.body)
            if len(kept) == 1:
                return reply(request, 422, code="fee.too_low", status=422, detail="No.")
            if len(kept) > 2:
                return relay(request)
            request.body = kept[0]
            return execute_and_refuse(request, "tx.sequence_too_low")

        liar = self.serve(respond)
        run(pay, "2alt", "--node", liar, code=1)
        unsettled(pay, "3alt", "--node", liar)
        self.assertEqual(balance(address(8493)), 2)

    def test_a_node_s_sentences_are_attributed_and_follow_the_advice(self):
        account("advised")

        def respond(request):
            if route(request) != "/v1/txs":
                return relay(request)
            return reply(request, 422, code="fee.too_low", detail="Not sent.", hint="Pay again.")

        error = run("send bob 1alt --from advised --node", self.serve(respond), code=1).stderr
        expected = r"the node reports: Not sent.\nhint: The node could.*suggests: Pay again"
        self.assertRegex(error, re.compile(expected, re.DOTALL))

    def test_scripts_need_not_wait(self):
        account("script")
        pay = f"send {address(8404)} 1alt --from script --verify --wait=none --memo"
        with ThreadPoolExecutor(4) as pool:
            list(pool.map(lambda number: quiet(pay, str(number)), range(12)))
        wait_for("the payments", lambda: balance(address(8404)) == 12)
        run("tx wait", quiet(pay, "0"))
        self.assertEqual(balance(address(8404)), 13)

    def test_a_pending_transaction_of_another_home_is_not_replaced(self):
        account("shared")
        pay = f"send {address(8405)} 1alt --from shared --verify"
        run(pay, "--wait=none", *own_home("laptop-home"))
        run(pay, "--fee=0.01alt")
        self.assertEqual(balance(address(8405)), 2)

    def test_a_motion_is_unsettled_until_its_execution(self):
        account("chair")
        desk = quiet("committee create solo --members chair --threshold 1 --from chair")
        run(f"send {desk} 10alt --from chair")
        pay = f"send {address(8406)} 2alt --as {desk} --from chair --verify"
        run(pay, "--node", self.failing(is_delivered=True, spared=1), code=1)
        unsettled(pay)
        self.assertEqual(balance(address(8406)), 2)

    def test_a_broken_journal_stops_payments_but_no_defence(self):
        account("victim")
        home, journal = own_home("broken-home"), Path("broken-home/unconfirmed")
        pay = f"send {address(8407)} 2alt --from victim"

        def check(code):
            run("account grant bob --may vote --until 1d --from victim")
            self.assertIn(code, run(pay, *home, code=74).stderr)
            run("account revoke bob --from victim", *home)
            self.assertEqual(value("account show victim")["sessions"], [])

        journal.symlink_to("missing/directory")
        check("file.write")
        journal.unlink()
        journal.mkdir()
        (journal / ("ab" * 32)).write_text("damaged")
        check("tx.journal")
        self.assertEqual(balance(address(8407)), 0)

    def test_a_restored_or_new_devnet_has_no_old_journal(self):
        chain = self.enterContext(Devnet("rewound"))
        chain.up()
        pay = "send bob 1alt --from alice"
        chain.output("devnet save before")
        new = f"devnet up --new --validators 1 --ports {chain.first_port}"
        for reset in "devnet restore before", new:
            chain.attempt(pay, "--node", self.serve(lambda each: lose(each, chain)))
            chain.expect_error(pay, "tx.unsettled")
            chain.output(reset)
            chain.output(pay)


def refusing_after(spared):
    """A node that delivers every submission, but refuses all except the first `spared`."""
    count = itertools.count()

    def respond(request):
        if re.match(r"/v1/txs/(status|\w{64})", route(request)):
            return reply(request, 404, code="tx.not_found", status=404, detail="No.")
        if route(request) != "/v1/txs" or next(count) < spared:
            return relay(request)
        return execute_and_refuse(request, "fee.too_low")

    return respond


def keeping(refuses, pending=None):
    """A node that accepts or refuses every submission, and delivers none."""

    def respond(request):
        if pending and re.fullmatch(r"/v1/accounts/\w+", request.path):
            return relay(request, edit=changing(pendingSequence=pending))
        if route(request) != "/v1/txs":
            return relay(request)
        if refuses:
            return reply(request, 422, code="fee.too_low", status=422, detail="No.")
        digest = hashlib.sha256(b"alt.txid.v1".ljust(16, b"\0") + request.body).hexdigest()
        return reply(request, 202, hash=digest)

    return respond


def without_statuses(request):
    if route(request) == "/v1/txs/status":
        return reply(request, 404, code="tx.not_found", status=404, detail="No.")
    return relay(request)


def lose(request, chain):
    if route(request) == "/v1/txs":
        return reply(request, 422, code="fee.too_low", status=422, detail="No.")
    return request.relay(chain.node)
