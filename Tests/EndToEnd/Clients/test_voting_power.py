"""What the CLI tells members about who can vote, and when."""

import unittest
from collections.abc import Callable

from cli import net, quiet, run
from harness.devnet import Devnet
from harness.expect import wait_for

SHORT_EPOCHS = (
    "consensus.epochLength=8",
    "consensus.blockInterval=50ms",
    "consensus.idleInterval=200ms",
)


def review(chain: Devnet, command: str) -> str:
    result = chain.attempt(f"{command} --dry-run -o table")
    return result.stdout + result.stderr


class OpeningDelayTests(unittest.TestCase):
    def test_an_early_poll_says_whom_it_leaves_out(self) -> None:
        warning = r"\d+% of the supply outside the treasury .* still open"
        text = review(net, "gov propose text Early --from grace --verbose")
        self.assertRegex(text, warning)
        self.assertIn("a second call adds", text)
        proposal = quiet("gov propose text Early --from grace")
        self.assertRegex(run(f"gov show {proposal} -o table").stdout, warning)

    def test_a_parameter_change_waits_and_needs_its_quorum(self) -> None:
        text = review(net, "gov propose param staking.minDelegation=3alt --from grace --verbose")
        self.assertIn("a new chain waits", text)
        self.assertIn("needs its full quorum", text)
        self.assertNotIn("no say", text)

    def test_a_pause_says_whether_it_extends_the_delay(self) -> None:
        self.assertIn("also postpone", review(net, "gov propose pause staking 1d --from grace"))
        self.assertNotIn("also postpone", review(net, "gov propose pause assets 1d --from grace"))


class LockedStakeTests(unittest.TestCase):
    """Needs a chain of its own, because it advances the clock."""

    def test_reviews_explain_lost_power(self) -> None:
        chain = self.enterContext(Devnet("locked-stake"))
        chain.up("gov.constitutionPeriod=28d", "gov.constitutionDelay=7d", *SHORT_EPOCHS)
        for member in "alice", "bob", "carol":
            chain.run(f"stake delegate validator1 100alt --from {member}")
        chain.run("gov propose param gov.spendSmallDelay=6s --from alice")
        for voter in "validator1", "carol":
            chain.run(f"gov vote 1 yes --from {voter}")
        unbond = "stake undelegate validator1"
        self.assertIn("ends before the payout", review(chain, f"{unbond} all --from bob"))
        for member, amount in ("alice", "40alt"), ("bob", "all"), ("carol", "30alt"):
            chain.run(f"{unbond} {amount} --from {member}")
        # The payout date is known once the epoch after the exit has ended.
        last = f"gov/proposals/1/votes/{chain.address('carol')}"
        wait_for("the payout date", lambda: "cappedPower" in chain.get(last))

        self.assertIn("ALT does not count", review(chain, "gov vote 1 no --from alice"))
        self.assertRegex(review(chain, "gov vote 1 no --from bob"), "(?s)gov.no_power.*unbonds")
        self.assertIn("ALT does not count", chain.output("gov show 1 --account bob -o table"))
        self.check_cap(chain, "gov vote 1 no", "carol", lambda now: now["tally"]["no"])
        chain.skip(28)
        wait_for("the timelock", lambda: chain.get("gov/proposals/1")["status"] == "queued")
        petition = "gov petition cancel 1"
        self.check_cap(chain, petition, "alice", lambda now: now["petitions"]["cancel"]["power"])

    def check_cap(self, chain: Devnet, command: str, member: str, counted: Callable) -> None:
        """The announced power is the one that counts, apart from rewards earned in between."""
        self.assertIn("counts only", review(chain, f"{command} --from {member}"))
        weight = chain.get(f"gov/proposals/1/votes/{chain.address(member)}")
        chain.run(f"{command} --from {member}")
        power = int(counted(chain.get("gov/proposals/1")))
        self.assertAlmostEqual(int(weight["cappedPower"]), power, delta=power // 100)
        self.assertLess(power, int(weight["own"]))
