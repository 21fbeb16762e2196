import json
import re
import shlex
from pathlib import Path

from addresses import address
from cli import ProxyTestCase, long, quiet, relay, run, value


def create(name: str, members: str, threshold: int = 2) -> str:
    """Creates a committee with 200 ALT."""
    committee = quiet(
        f"committee create {name} --members {members} --threshold {threshold} --from erin"
    )
    quiet(f"send {committee} 200alt --from erin")
    return committee


def tokens(account: str) -> float:
    return sum(int(each["amount"]) for each in value("account show", account)["balances"]) / 1e6


class CommitteeTests(ProxyTestCase):
    def test_member_with_own_home_approves_only_what_is_shown(self) -> None:
        nora = quiet("keys new nora --unencrypted --home nora")
        quiet(f"send {nora} 1alt --from erin")
        crew = create("crew", f"erin,frank,{nora}")
        motion = quiet(f"send {address(63_100)} 50alt --memo Rent --as crew --from erin")
        self.assertEqual(quiet("committee queue crew --home nora"), motion)
        self.assertIn("never acted", run("committee show crew -q --home nora", code=3).stderr)
        self.assertIn(
            "keys.not_found", run("send crew 1alt --from nora --home nora", code=3).stderr
        )

        approve = f"committee approve {motion} --from nora --home nora"
        forger = self.serve(
            lambda request: relay(request, edit=lambda body: body.replace(b'"50000000"', b'"5"'))
        )
        refusal = run(approve, "--no-verify", "--node", forger, code=6)
        self.assertIn("motion.content_differs", refusal.stderr)
        quiet(approve, "--save", "approval.json")
        self.assertIn("50 ALT", run("tx show approval.json").stderr)
        self.assertIn("cannot show what motion", run("tx show approval.json --offline").stderr)

        approved = run(approve, "--verify")
        for text in ('"crew" (committee, self-declared', "50 ALT", "was executed"):
            self.assertIn(text, approved.stderr)
        self.assertEqual(value("tx show", json.loads(approved.stdout)["hash"])["memoText"], "Rent")
        self.assertEqual(tokens(crew), 150)
        self.assertEqual(quiet("committee show crew --home nora"), crew)
        for command in ("account stop", "validator unjail", "gov execute 1"):
            refused = run(f"{command} --as crew --from erin", code=64)
            self.assertIn("motion.action_not_allowed", refused.stderr)

    @long
    def test_payroll_reopens_only_discarded_motions(self) -> None:
        create("payers", "erin,frank,grace")
        rows = "".join(f"{address(63_000 + n)},1\n" for n in range(70))
        Path("payers.csv").write_text("address,amount\n" + rows)
        pay = "send --csv payers.csv --memo May --as payers --from erin"
        first, second = quiet(pay).split()
        quiet(f"committee approve {first} --no-execute --from frank")
        repeated = run(pay, code=6).stderr
        for text in ("bulk.already_paid", f"execute {first}", f"approve {second}"):
            self.assertIn(text, repeated)
        quiet(f"committee execute {first} --from frank")
        quiet(f"committee withdraw {second} --from erin")
        (third,) = quiet(pay).split()
        quiet(f"committee approve {third} --from frank")
        self.assertIn("bulk.already_paid", run(pay, code=6).stderr)
        self.assertEqual(tokens("payers"), 130)

    @long
    def test_approval_counts_while_the_execution_would_fail(self) -> None:
        create("spenders", "erin,frank,grace")
        first, second = (quiet("send erin all --as spenders --from erin") for _ in range(2))
        quiet(f"committee approve {first} --from frank")
        self.assertIn("would fail", run(f"committee approve {second} --from frank").stderr)
        quiet("send spenders 200alt --from erin")
        quiet(f"committee execute {second} --from grace")
        self.assertEqual(tokens("spenders"), 0)

    @long
    def test_threshold_of_one_executes_and_namesakes_are_ambiguous(self) -> None:
        solo = create("solo", "erin", threshold=1)
        quiet("stake delegate validator1 50alt --as solo --from erin --fee-payer frank")
        self.assertEqual(tokens(solo), 150)
        quiet("committee create solo --members erin --threshold 1 --from frank")
        self.assertEqual(quiet("committee show solo"), solo)
        run("contacts remove solo")
        self.assertEqual(quiet("committee show solo"), solo)
        quiet("committee create solo --members erin --threshold 1 --from erin")
        run("contacts remove solo")
        self.assertIn("committee.ambiguous", run("committee show solo", code=64).stderr)

    @long
    def test_node_cannot_choose_the_contact_of_a_new_committee(self) -> None:
        def redirect(body: bytes) -> bytes:
            return re.sub(rb'(?<="committee":")\w+', address(63_101).encode(), body)

        forger = self.serve(lambda request: relay(request, edit=redirect))
        created = run(
            "committee create guild --members erin --threshold 1 --from erin --no-verify --node",
            forger,
        )
        self.assertIn(address(63_101), created.stdout)
        self.assertEqual(value("account show guild")["address"], quiet("committee show guild"))

    @long
    def test_review_of_payments_sums_the_balance_deposits(self) -> None:
        create("minters", "erin,frank")
        scrip = quiet("token create scrip 1000 --from erin")
        quiet(f"send minters 10{scrip} --from erin")
        motion = quiet(f"send {address(63_102)} 1{scrip} --as minters --from erin")
        review = run(f"committee approve {motion} --from frank").stderr
        self.assertRegex(review, r"deposits +[\d.]+ ALT for new token balances")

    @long
    def test_printed_command_removes_an_old_key_from_a_multisig(self) -> None:
        for key in ("lost", "successor"):
            quiet(f"keys new {key} --unencrypted")
        quiet("account create --keys lost,erin,frank --threshold 2 --name trio --from erin")
        for account in ("lost", "trio"):
            quiet(f"send {account} 5alt --from erin")
        rotated = run("account authority --keys successor --from lost").stderr
        (fix,) = re.findall(r"althing (account authority .*)", rotated)
        self.assertIn(fix, run("account show lost -o table").stdout)
        words = shlex.split(fix)
        quiet(*words)
        quiet("tx wait", quiet("tx submit", words[words.index("--save") + 1]))
        self.assertNotIn("OLD KEY", run("account show lost -o table").stdout)
