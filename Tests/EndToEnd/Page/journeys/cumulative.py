"""Elections under protocol version 6 can still be voted on, ratified and read in the archive.

With $RECORD_VECTORS set, the test rewrites election-vectors.json for the unit tests.
"""

import json
import os
from pathlib import Path

from elections import SETTINGS, Election
from harness.expect import equal, wait_for
from harness.steps import play, step
from story import sign, visit

SECOND, RATIFICATION = 2, 3


class Cumulative(Election):
    REFUND = "you miss the minimum share"

    def await_status(self, proposal: int, status: str, text: str) -> None:
        self.browser.leave()
        self.net.skip(1)
        wait_for(status, lambda: self.get(f"gov/proposals/{proposal}")["status"] == status)
        self.browser.open(f"{self.net.page}/#/proposals/{proposal}", text)

    def vote(self) -> None:
        browser = self.browser
        self.skip_to("voting")
        self.cli("gov vote 1 --for bob=40%,carol=30%,dave=30% --from validator1")
        browser.wait("Projected winner")
        browser.tap("“Alice”", "input")
        browser.wait("You back fewer than 2", ".preview")
        browser.fill("“Bob”", " ")
        self.see("cumulative-ballot", "You have ticked 2 of 5")
        browser.press("Review vote")
        self.confirm("cumulative-review", "50% “Alice”", "Vote recorded")
        shares = f"{self.net.address('bob')}-2500,{self.net.address('alice')}-7500"
        browser.go(f"#/do/elect?id=1&shares={shares}", "75% “Alice”")
        sign(browser, "Vote recorded")
        browser.go("#/proposals/1", "You voted 25% for")
        self.see("cumulative-projection", "Tie for the last seat")
        self.record("election", "1?proof=1")
        self.record("allocations", "1/votes?proof=1")
        self.click("All ballots")
        self.see("cumulative-ballots", "Of which delegated")
        self.compare_export("gov votes 1", "ballots-1.csv")

    def read_the_result(self) -> None:
        self.skip_to("queued")
        self.see("cumulative-result", "the weakest such group has")
        self.seat_the_winners()
        self.record("archivedElection", "1?proof=1")

    def ratify(self) -> None:
        """a holder sees a small winner, and demands a ratification"""
        browser = self.browser
        plan = "council --seats 3 --threshold 2 --nominations 1d"
        self.cli(f"gov propose election {plan} --from bob")
        for name in "bob", "carol", "dave":
            self.cli(f"gov stand {SECOND} --from {name}")
        self.await_status(SECOND, "voting", "Choose up to 3 of 3")
        self.cli(f"gov vote {SECOND} --for bob=47%,carol=47%,dave=6% --from validator1")
        self.await_status(SECOND, "queued", "A seat was won with only")
        self.see("cumulative-winners", "can demand a Yes/No vote on these winners")
        browser.go("#/", "unless holders demand a ratification")
        browser.go(f"#/proposals/{SECOND}", "Demand a ratification")
        browser.press("Demand a ratification")
        browser.wait("The winners are seated only if a Yes/No vote on them passes")
        sign(browser, "Petition signed")
        browser.go(f"#/proposals/{SECOND}", "Holders have demanded a ratification")
        self.await_status(RATIFICATION, "voting", "It needs no quorum")
        self.see("ratification", "opened automatically")
        assert "Veto" not in browser.text("#ballot")
        browser.press("Yes")
        sign(browser, "Vote recorded")
        self.await_status(RATIFICATION, "queued", "This vote ratifies")
        self.await_status(SECOND, "executed", "The winners were put to a ratification")


def tell() -> None:
    with visit(*SETTINGS, rules="dev", protocol="6") as (browser, net):
        story = Cumulative(browser, net)
        opening = story.call_the_election, story.nominate
        play((*opening, story.vote, story.read_the_result, story.ratify))
        equal(story.audit.faults, [])
    if os.environ.get("RECORD_VECTORS"):
        path = Path(__file__).parents[1] / "vectors/election-vectors.json"
        path.write_text(json.dumps(story.vectors, indent=1, sort_keys=True) + "\n")
    step("done")


if __name__ == "__main__":
    tell()
