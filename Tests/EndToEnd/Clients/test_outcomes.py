"""A verifying CLI reports only proven outcomes, and remembers signatures that can still execute."""

import json
import re
import shutil
from contextlib import contextmanager
from pathlib import Path

from addresses import address
from cli import ProxyTestCase, long, net, quiet, relay, run, value
from harness.devnet import Devnet
from harness.expect import wait_for
from test_dishonest import balance, claim, reply, route


def is_receipt_proof(request):
    return re.fullmatch(r"/v1/txs/\w+/proof", route(request))


def changing(**fields):
    return lambda body: json.dumps(json.loads(body) | fields).encode()


def without_records(field, digits):
    def edit(body):
        answer = json.loads(body)
        records = answer["proof"]["records"]
        answer["proof"]["records"] = [each for each in records if digits not in (each[field] or "")]
        return json.dumps(answer).encode()

    return edit


def account(name):
    """A funded account that has used sequence 0."""
    run("keys new --unencrypted", name)
    run("send --from alice", name, "100alt")
    return quiet("send alice 1alt --from", name)


class ProvenOutcomes(ProxyTestCase):
    def keeper(self, sequence, accepts=False):
        """A node that proposes a sequence, keeps what is signed and reports an error."""
        kept = []

        def respond(request):
            if route(request) == "/v1/txs":
                kept.append(request.body)
                if accepts:
                    return reply(request, 202, hash="00" * 32)
                return reply(request, 422, code="fee.too_low", status=422, detail="No.")
            if route(request) == "/v1/txs/simulate":
                return relay(request, edit=changing(code="ok", error=None, gasUsed="60000"))
            if re.fullmatch(r"/v1/accounts/\w+", request.path):
                return relay(request, edit=changing(pendingSequence=str(sequence)))
            return relay(request)

        return self.serve(respond), kept

    @contextmanager
    def gap(self, name, end):
        """Lets an account sign sequence `end`, and then loses the transactions before it."""
        pay = f"send alice 1alt --from {name} --verify --wait=none --memo"
        nodes = {n: self.keeper(n, accepts=True)[0] for n in range(1, end)}
        lost = [quiet(pay, str(n), "--node", node) for n, node in nodes.items()]
        yield
        for sent in lost:
            (net.home / "unconfirmed" / f"{sent}.accepted").unlink()

    def test_a_withheld_receipt_leaves_the_outcome_unknown(self):
        account("unsure")

        def respond(request):
            return reply(request, 404) if is_receipt_proof(request) else relay(request)

        node, pay = self.serve(respond), f"send {address(7930)} 2alt --from unsure --verify"
        error = run(pay, "--node", node, code=4).stderr
        (sent,) = set(re.findall(r"tx status (\w{64})", error))
        self.assertEqual(quiet("tx status --verify", sent, "--node", node), "unknown")
        self.assertEqual(quiet("tx status --verify", sent), "succeeded")
        self.assertIn(f"{sent} has already succeeded", run(pay, code=6).stderr)
        run("tx wait --verify", sent)
        self.assertNotIn("identical", run(pay, "--dry-run").stderr)

    def test_a_resumed_list_needs_a_receipt(self):
        earlier = account("resumer")
        Path("resumed.csv").write_text(f"address,amount\n{address(7931)},3\n")
        pay = "send --csv resumed.csv --from resumer --verify"
        run(pay, "--node", self.keeper(1)[0], code=1)
        run("send alice 1alt --from resumer")

        def respond(request):
            if route(request) == "/v1/txs/status":
                return claim(request, "succeeded", earlier)
            return relay(request)

        self.assertNotEqual(net.attempt(pay, "--node", self.serve(respond)).returncode, 0)
        run(pay)
        self.assertEqual(balance(address(7931)), 3)

    def test_an_accepted_transaction_ends_only_with_a_proof(self):
        account("told")

        def respond(request):
            if route(request) != "/v1/txs":
                return relay(request)
            if "wait" in request.path:
                return reply(request, 422, code="tx.expired", status=422, detail="No.")
            return reply(request, 202, hash="00" * 32)

        pay = f"send {address(7932)} 2alt --from told --verify --node"
        self.assertIn("tx.unconfirmed", run(pay, self.serve(respond), code=4).stderr)

    def test_the_sequence_stays_within_its_proven_bounds(self):
        account("bounded")
        pay = f"send {address(7933)} 2alt --from bounded --verify --node"
        self.assertEqual(value(pay, self.keeper(0)[0], "--dry-run")["sequence"], "1")
        node, kept = self.keeper(2)
        self.assertIn("did not send", run(pay, node, "--timeout=1s", code=6).stderr)
        self.assertEqual(kept, [])

    def test_a_later_sequence_is_remembered_and_can_be_cancelled(self):
        account("ahead")
        node, _ = self.keeper(3)
        pay = f"send {address(7934)} 2alt --from ahead"
        with self.gap("ahead", 3):
            error = run(pay, "--verify", "--node", node, code=1).stderr
        (sent,) = set(re.findall(r"tx status (\w{64})", error))
        self.assertIn("can still execute", run("tx status -o table", sent).stdout)
        self.assertIn(f"{sent} is not settled", run(pay, code=6).stderr)
        run("tx wait --timeout 1s", sent, code=4)  # The honest node now queues it.
        self.assertIn("could execute it first", run("tx cancel", sent).stderr)
        self.assertEqual(quiet("tx status --verify", sent), "replaced")
        self.assertNotIn("identical", run(pay).stderr)
        self.assertEqual(balance(address(7934)), 2)
        net.expect_error(f"tx cancel {sent}", "tx.not_found")

    def test_an_accepted_signature_is_remembered_without_a_wait(self):
        account("hasty")
        pay = f"send {address(7935)} 2alt --from hasty --verify"
        sent = quiet(pay, "--wait=none", "--node", self.keeper(1, accepts=True)[0])
        self.assertIn(f"{sent} is not settled", run(pay, code=6).stderr)

    def test_a_rejection_during_a_wait_lets_no_correction_pay_twice(self):
        account("corrector")
        payee, (node, _) = address(7929), self.keeper(1, accepts=True)
        pay = f"send {payee} --from corrector --verify"
        sent = quiet(pay, "2alt", "--wait=none", "--node", node)
        queued = self.keeper(2)[0]  # It claims that the first payment is still in its mempool.

        def correction():
            return value(pay, "3alt", "--dry-run", "--node", queued)["sequence"]

        def respond(request):
            if route(request) == f"/v1/txs/{sent}":
                return reply(request, 404, code="tx.expired", status=404, detail="No.")
            return relay(request)

        # A timeout claims no rejection, so the next payment is an additional one.
        self.assertIn(
            "tx.timeout", run("tx wait --timeout 1s", sent, "--node", node, code=4).stderr
        )
        self.assertEqual(correction(), "2")
        error = run("tx wait --verify", sent, "--node", self.serve(respond), code=4).stderr
        self.assertIn("rejected (tx.expired)", error)
        # The node still has the signature, so a correction must take its sequence.
        self.assertEqual(correction(), "1")
        error = run(pay, "3alt", "--save", "corrected.json", code=6).stderr
        self.assertIn(f"the refused transaction {sent} is not settled yet", error)
        self.assertIn(f"tx cancel {sent}", error)
        run(pay, "3alt")
        self.assertEqual(quiet("tx status --verify", sent), "replaced")
        self.assertEqual(balance(payee), 3)

    def test_no_error_or_field_replaces_a_proof(self):
        paid = account("denied")

        def respond(request):
            if route(request) == f"/v1/txs/{paid}":
                return reply(request, 422, code="bank.insufficient_funds", status=422, detail="No.")
            if route(request).endswith(f"{paid}/status"):
                return relay(request, edit=changing(status="expired", mayRevive=True))
            return reply(request, 404) if is_receipt_proof(request) else relay(request)

        node = self.serve(respond)
        self.assertEqual(quiet("tx status --verify", paid, "--node", node), "unknown")
        run("tx wait --verify", paid, "--node", node, code=4)
        for path, code in [(f"/v1/txs/{paid}", "node.answer"), ("/v1/chain", "tx.failed")]:

            def refuse(request, path=path, code=code):
                if route(request) == path:
                    return reply(request, 422, code=code, status=422, detail="No.")
                return relay(request)

            run("tx wait --verify", paid, "--node", self.serve(refuse), code=4)

    def test_a_cancellation_unlocks_no_other_signature(self):
        account("twice-ahead")
        pay = f"send {address(7936)} 2alt --from twice-ahead --verify --wait=none --node"
        with self.gap("twice-ahead", 3):
            first, _ = (quiet(pay, self.keeper(n, accepts=True)[0], f"--memo={n}") for n in (3, 4))
        self.assertIn("send nothing", run("tx cancel", first, code=6).stderr)

    def test_a_cancellation_warns_of_the_signature_that_it_unlocks(self):
        account("next-in-line")
        pay = f"send {address(7937)} 2alt --from next-in-line --verify --wait=none --node"
        first, second = (quiet(pay, self.keeper(n, accepts=True)[0], f"--memo={n}") for n in (1, 2))
        self.assertIn("saved file", run("tx cancel --save gap.json", second, code=6).stderr)
        self.assertIn("sequence 2 execute", run("tx cancel", first).stderr)

    def test_a_repeated_submission_needs_a_receipt(self):
        account("again")
        run(f"send {address(7938)} 2alt --from again --write-to again.hex")
        sent = quiet("tx submit again.hex")
        run("tx wait", sent)

        def respond(request):
            if route(request) == f"/v1/txs/{sent}":
                return relay(request, edit=changing(status="failed"))
            return reply(request, 404) if is_receipt_proof(request) and hides else relay(request)

        node, hides = self.serve(respond), True
        run("tx submit again.hex --verify --node", node, code=4)
        hides = False
        shown = net.attempt("tx submit again.hex --verify --node", node)
        self.assertNotIn("already failed", shown.stderr)

    def test_no_http_status_ends_an_accepted_transaction(self):
        for status in (503, 504, 422):
            account(f"status{status}")
            accepted = []

            def respond(request, status=status, accepted=accepted):
                if route(request) == "/v1/txs" and "wait" in request.path:
                    accepted.append(request)
                    return reply(request, status, code="tx.expired", status=status, detail="No.")
                if accepted and status == 422 and route(request) == "/v1/chain":
                    return reply(request, 404)
                return relay(request)

            pay = f"send {address(7939)} 2alt --from status{status} --verify --node"
            shown = net.attempt(pay, self.serve(respond))
            self.assertIn(shown.returncode, (0, 4), shown.stderr)
            self.assertNotIn("error[tx.expired]", shown.stderr)

    def test_an_old_state_cannot_bring_back_an_old_version(self):
        chain = self.enterContext(Devnet("old-version"))
        source = Path("version-4.json").resolve()
        rules = "--kind dev --rules mainnet --protocol-version 4"
        run(f"genesis new --chain-id old {rules} --output", source)
        chain.output(
            f"devnet up --rules mainnet --ports {chain.first_port} --parameters-from {source}"
        )
        old = chain.height()

        def respond(request):
            if is_receipt_proof(request):
                return reply(request, 404)
            if route(request) == "/v1/chain" and "proof=1" in request.path and is_stale:
                request.path += f"&at={old}"
            request.relay(chain.node)

        node, is_stale = self.serve(respond), False
        pay = "send bob 1alt --from alice --verify --node"
        self.assertIn("not verified: the result", chain.attempt(pay, node).stderr)
        chain.output("devnet warp 11m")
        is_stale = True
        self.assertIn("proof.stale", chain.attempt(pay, node).stderr)
        shutil.rmtree(chain.home / "light")  # Only the pin rules out a devnet's old state.
        self.assertIn("tx.unconfirmed", chain.attempt(pay, node).stderr)

    # Remedy for ALT-25.
    def test_a_hidden_validator_selects_no_impostor(self):
        first, second = net.get("validators")["items"][:2]
        home = ("--home", "hidden-home", "--node")
        run("keys new --unencrypted staker --home hidden-home")
        run("send --from alice", quiet("keys show staker --home hidden-home"), "100alt")
        run("contacts add --home hidden-home", second["moniker"], first["operator"])

        def respond(request):
            hide = without_records("value", first["moniker"].encode().hex())
            relay(request, edit=hide if route(request) == "/v1/validators" else bytes)

        stake = f"stake delegate {second['moniker']} 10alt --from staker --verify --dry-run"
        self.assertIn("cannot verify", run(stake, *home, self.serve(respond), code=64).stderr)
        run("contacts remove --home hidden-home", second["moniker"])
        run(stake, *home, net.node)

    def test_revoking_all_session_keys_ends_a_hidden_one(self):
        account("granter")
        run("account grant bob --may vote --until 1d --from granter")
        key = net.get(f"accounts/{net.address('granter')}")["sessions"][0]["key"]

        def respond(request):
            is_proof = re.fullmatch(r"/v1/accounts/\w+\?proof=1", request.path)
            relay(request, edit=without_records("key", key) if is_proof else bytes)

        node = self.serve(respond)
        self.assertEqual(value("account show granter --verify --node", node)["sessions"], [])
        run("account revoke --all --from granter --verify --node", node)
        self.assertEqual(value("account show granter")["sessions"], [])

    def test_revoking_all_session_keys_ignores_an_outdated_list(self):
        account("lender")
        for name in ("bob", "carol"):
            run(f"account grant {name} --may vote --until 1d --from lender")
        path = f"accounts/{net.address('lender')}"
        outdated = changing(sessions=net.get(path)["sessions"])
        run("account revoke bob --from lender")

        def respond(request):
            relay(request, edit=outdated if request.path == f"/v1/{path}" else bytes)

        node = self.serve(respond)
        self.assertEqual(len(value("account show lender --no-verify --node", node)["sessions"]), 2)
        run("account revoke --all --from lender --no-verify --node", node)
        self.assertEqual(value("account show lender")["sessions"], [])

    def test_revoking_all_session_keys_survives_an_outdated_dry_run(self):
        account("lessor")
        dry_runs = []

        def first_dry_run(body):
            dry_runs.append(body)
            return dry_runs[0]

        def respond(request):
            relay(request, edit=first_dry_run if route(request) == "/v1/txs/simulate" else bytes)

        revoke = f"account revoke --all --from lessor --node {self.serve(respond)}"
        self.assertIn("omit --no-verify", run(revoke, "--no-verify", code=3).stderr)
        run(revoke, "--verify")
        for name in "alice bob carol dave erin frank grace heidi".split():
            run(f"account grant {name} --may vote --until 1d --from lessor")
        run(revoke, "--verify")
        self.assertEqual(value("account show lessor")["sessions"], [])

    def test_a_nearly_empty_account_revokes_all_session_keys(self):
        account("pauper")
        run("account grant bob --may vote --until 1d --from pauper")
        # Only fees can leave less than the minimum balance. Spare gas would cost 128 base units.
        while (left := int(value("account show pauper")["balances"][0]["amount"])) > 150:
            run(f"send pauper 0.000001alt --fee {(left - 100) / 10**6:.6f}alt --from pauper")
        run("account revoke --all --from pauper --fee 0.00008alt --dry-run")
        run("account revoke --all --from pauper --verify")
        self.assertEqual(value("account show pauper")["sessions"], [])

    def test_a_low_fee_or_fee_limit_omits_spare_gas_with_a_warning(self):
        account("thrifty")
        run("account grant bob --may vote --until 1d --from thrifty")
        revoke = "account revoke --all --from thrifty"
        for options in ("", "--fee 1000alt"):
            self.assertNotIn("spare gas", run(f"{revoke} --dry-run {options}").stderr)
        for options in ("--fee 0.00008alt --dry-run", "--fee-limit 0.00008alt"):
            self.assertIn("no spare gas", run(f"{revoke} {options}").stderr)
        self.assertEqual(value("account show thrifty")["sessions"], [])

    @long
    def test_a_replacement_omits_spare_gas_that_its_fee_does_not_cover(self):
        chain = self.enterContext(Devnet("stalled"))
        chain.up(rules="mainnet")
        chain.output("account grant bob --may vote --until 1d --from alice --yes")
        chain.output("devnet kill 3 4")
        # Until the view times out, its leader could propose the transfer before it is replaced.
        wait_for("the stall", lambda: chain.get("status")["standstill"])
        pending = "--from alice --yes --wait pool"
        chain.output(f"send bob 1alt --fee 0.0001alt {pending}")
        refused = chain.attempt(f"account revoke --all --fee 0.00008alt {pending}").stderr
        self.assertIn("error[tx.sequence_taken]: --fee is too low to replace", refused)
        self.assertNotIn("replaces ", refused)
        # The amount covers spare gas at the minimum price, but not at a replacement's.
        for options in ("--fee 0.0002alt --dry-run", "--fee-limit 0.0002alt"):
            revoked = chain.attempt(f"account revoke --all {options} {pending}", check=True)
            self.assertIn("no spare gas", revoked.stderr)
            self.assertRegex(revoked.stderr, "replaces +the pending transaction")
        chain.output("devnet start 3 4")
        wait_for("the revocation", lambda: not chain.run("account show alice")["sessions"])

    @long
    def test_a_revocation_drops_spare_gas_to_outbid_a_later_transaction(self):
        chain = self.enterContext(Devnet("overtaken"))
        chain.up(rules="mainnet")
        chain.output("account grant bob --may vote --until 1d --from alice --yes")
        chain.output("devnet kill 3 4")
        wait_for("the stall", lambda: chain.get("status")["standstill"])
        pending = "--from alice --yes --wait pool"
        chain.output(f"send bob 1alt --fee 0.0001alt {pending}")
        submitted = []

        def respond(request):
            """The transfer seems to arrive between the review and the submission."""
            if route(request) == "/v1/txs":
                submitted.append(request.body)
            is_early = route(request) == "/v1/txs/simulate" and not submitted
            request.relay(chain.node, edit=changing(pool=None) if is_early else bytes)

        revoke = f"account revoke --all --fee-limit 0.0002alt {pending} --node"
        revoked = chain.attempt(revoke, self.serve(respond), check=True)
        self.assertNotIn("no spare gas", revoked.stderr)
        chain.output("devnet start 3 4")
        wait_for("the revocation", lambda: not chain.run("account show alice")["sessions"])

    def test_a_false_epoch_or_block_rate_does_not_move_an_upgrade_window(self):
        net.wait_for_block(33)
        # A devnet's epochs are so short that the window starts as late as the ledger allows.
        start = net.get("status")["epoch"] + 10_000

        def respond(request):
            if re.fullmatch(r"/v1/blocks/\d+", route(request)):
                return relay(request, edit=changing(timeMs=1))
            lie = changing(epoch=5000) if route(request) == "/v1/status" else bytes
            return relay(request, edit=lie)

        propose = f"gov propose upgrade future {'ab' * 32} --until-epoch {start + 500} --from alice"
        review = run(f"{propose} --dry-run --verify --node", self.serve(respond)).stderr
        first = int(re.search(r"epochs (\d+) to", review)[1])
        self.assertIn(first, range(start, net.get("status")["epoch"] + 10_001))

    def test_a_guardian_is_warned_of_a_former_key(self):
        account("ward")
        for name in ("second", "third", "fresh"):
            run("keys new --unencrypted", f"ward-{name}")
        run("account authority --keys ward-second --from ward")
        run("account authority --keys ward-third --from ward")
        run("account guardians bob,carol --delay 7d --from ward")
        for key, is_used in [("ward", True), ("ward-second", True), ("ward-fresh", False)]:
            review = run(f"account recover ward --keys {key} --from bob --dry-run").stderr
            self.assertEqual("a thief may hold it" in review, is_used, review)

    def test_write_to_replaces_only_signed_transactions(self):
        Path("links.csv").write_text("name,link\n")
        write = "send bob 1alt --from alice --write-to"
        net.expect_error(f"{write} links.csv", "file.exists")
        for _ in range(2):
            run(write, "twice.hex")
