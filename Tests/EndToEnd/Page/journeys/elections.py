"""An election from its proposal to the archive, with an audit of each screen."""

from audit import Audit
from debate import Debate
from harness.browser import Browser
from harness.devnet import Devnet
from harness.expect import equal, wait_for
from harness.steps import play, step
from story import visit

SETTINGS = "gov.peoplePeriod=1d", "gov.peopleConfirm=1h", "gov.peopleDelay=1h"
RIVALS = {"bob": "Bob", "carol": "Carol", "dave": "Dave", "erin": "B0b"}
STATEMENT = (
    "I have run the Saturday shift for three years. "
    "I want open books, fair prices for growers and a better rota."
)


class Election(Debate):
    REFUND = "whether you win or not"

    def __init__(self, browser: Browser, net: Devnet) -> None:
        super().__init__(browser, net)
        self.audit = Audit(browser)

    def see(self, name: str, text: str) -> None:
        self.audit.inspect(name, text)

    def skip_to(self, status: str, days: float = 1) -> None:
        self.browser.leave()
        self.net.skip(days)
        wait_for(status, lambda: self.get("gov/proposals/1")["status"] == status)
        self.browser.open(f"{self.net.page}/#/proposals/1", "“Carol”")

    def call_the_election(self) -> None:
        self.cli("stake delegate validator1 200000alt --from alice")
        self.restore(self.net.page, "alice")
        self.browser.go("#/propose/election", "Nomination period")
        self.put({"0.name": "board", "0.seats": "3", "0.threshold": "1", "0.term": "365d"})
        self.put({"title": "Board election", "discuss": "1d"})
        self.see("election-form", "deposit of at least")
        self.click("Review proposal")
        self.browser.wait_for_mistake("from 2 to 3")
        self.browser.replace("Required approvals", "2")
        self.click("Review proposal")
        self.browser.press("Details and fee")
        self.confirm("election-review", "“membership” track", "Proposal submitted")

    def nominate(self) -> None:
        browser = self.browser
        for account, name in RIVALS.items():
            self.cli(f"gov stand 1 --name {name} --statement 'I publish minutes.' --from {account}")
        browser.go("#/", "4 standing")
        self.see("nomination-task", "Nominations open")
        browser.tap("Stand")
        self.see("nominations", "Another candidate has a similar name")
        browser.wait(self.REFUND)
        self.put({"stand.name": "Alice", "stand.statement": "Open books."})
        self.click("Review candidacy")
        self.confirm("candidacy-review", "Open books.", "You are a candidate")
        browser.go("#/proposals/1", "You are standing")
        self.see("own-candidacy", "Candidates: 5")
        browser.press("Raise your deposit")
        browser.fill("Total deposit", "250")
        self.click("Review deposit")
        self.confirm("raise-review", "250 ALT", "Deposit raised")
        browser.go("#/proposals/1", "Your deposit is 250 ALT")
        self.click("Withdraw candidacy")
        self.confirm("withdrawal-review", "250 ALT", "Candidacy withdrawn")
        self.cli("gov stand 1 --from alice")

    def vote(self) -> None:
        browser = self.browser
        self.skip_to("voting")
        self.cli("gov vote 1 --for alice,bob,carol,dave --from validator1")
        browser.wait("Tie for the last seat")
        browser.tap("Review vote")
        browser.wait_for_mistake("at least one")
        browser.tap("“Alice”", "input")
        browser.wait("You tick 1 for 3 seats", ".preview")
        for name in "Bob", "Carol", "B0b":
            browser.fill(f"“{name}”", " ")
        browser.wait("You have ticked 4 of 5", ".preview")
        assert "seats" not in browser.text(".preview")
        assert "Veto" not in browser.text("#ballot")
        self.see("ballot", "Tick everyone you accept")
        browser.press("Review vote")
        self.confirm("ballot-review", "Vote for 4 candidates", "Vote recorded")
        browser.go("#/proposals/1", "You voted for")
        self.see("projection", "3 of 3 seats filled")
        for text in "No seat left", "Below the line":
            browser.wait(text, "#ballot")
        browser.go(f"#/accounts/{self.net.address('alice')}", "Ticked 4")
        browser.go("#/proposals", "You voted for 4 candidates")
        browser.go("#/proposals/1", "You voted for “")
        self.click("All ballots")
        self.see("election-ballots", "Of which delegated")
        self.compare_export("gov votes 1", "ballots-1.csv")

    def read_the_result(self) -> None:
        self.skip_to("queued")
        self.see("election-result", "Petition to reopen the vote")
        assert "ratif" not in self.browser.text()
        self.seat_the_winners()

    def seat_the_winners(self) -> None:
        self.skip_to("executed")
        equal(self.browser.text(".candidates").count("Seated"), 3)
        self.click("Claim candidate deposit")
        self.confirm("candidate-refund", "Claim your deposit", "Claimed")
        self.skip_to("executed", days=91)
        self.see("archived-election", "Archived proposal")
        self.browser.wait("Unverified: voter counts and thresholds.")
        self.browser.wait("Unverified: votes per candidate.")

    def reappoint(self) -> None:
        """an appointment replaces the board, and needs a new term"""
        browser = self.browser
        browser.go("#/propose/appoint?name=board", "Required approvals")
        self.see("appointment-form", "This committee has a term")
        assert browser.run("return document.getElementById('0.term').validity.valueMissing")
        self.put({"title": "Replace a member", "0.members.2.": self.net.address("erin")})
        self.put({"0.term": "365d"})
        self.click("Review proposal")
        browser.wait("stays 2 of 3")
        assert "vacancy" not in browser.text()
        self.confirm("appointment-review", "Joins", "Proposal submitted")

    def change_the_threshold(self) -> None:
        """an election that changes the structure costs no more, and needs no ratification"""
        browser = self.browser
        tracks = {each["track"]: int(each["deposit"]) for each in self.get("gov/kinds")["tracks"]}
        browser.go("#/propose/election", "Nomination period")
        browser.fill("Committee name", "board\t")
        browser.wait("This committee has a term")
        browser.replace("Required approvals", "3\t")
        self.put({"title": "A unanimous board", "discuss": "1d"})
        browser.wait(f"at least {tracks['people'] // 10**6:,} ALT")
        assert browser.run("return document.getElementById('0.term').validity.valueMissing")
        self.put({"0.term": "0d"})
        self.click("Review proposal")
        self.confirm("structure-review", "Each motion needs 3 approvals", "Proposal submitted")
        equal(int(self.get("gov/proposals/3")["deposit"]["required"]), tracks["people"])
        for account in "bob", "carol", "dave":
            self.cli(f"gov stand 3 --from {account}")
        browser.go("#/proposals/3", "See proposal 2")
        browser.leave()
        self.net.skip(1)
        wait_for("the vote", lambda: self.get("gov/proposals/3")["status"] == "voting")
        browser.open(f"{self.net.page}/#/proposals/3", "Review vote")
        self.see("structure-ballot", "0 of 3 seats filled")
        assert "restructure" not in browser.text() and "ratif" not in browser.text()
        self.cli("gov vote 3 --for bob,dave --from alice")

    def delegate_to_the_board(self) -> None:
        """delegating votes to an elected committee gets a warning"""
        board = self.get("committees?elected=1")["items"][0]["address"]
        path = f"#/do/represent?topic=treasury&account={board}&weight=10000"
        self.browser.go(path, "pass to its next election's winners")

    def choose_five_of_nine(self) -> None:
        """a large ballot stays short, and lists each candidate once"""
        browser = self.browser
        browser.leave()
        plan = "council --seats 5 --threshold 3 --term 365d --nominations 1d"
        self.cli(f"gov propose election {plan} --title 'Council election' --from alice")
        names = ["Ada", "Ben", "Cleo", "Dora", "Emil", "Fatima", "Goran", "Hana", "Ivo"]
        for name in names:
            key, profile = name.lower(), f"--name '{name} Lindberg' --statement '{STATEMENT}'"
            self.cli(f"keys new {key} --unencrypted")
            self.cli(f"send {key} 200alt --from alice")
            self.cli(f"gov stand 4 {profile} --from {key}")
        self.net.skip(1)
        wait_for("the vote", lambda: self.get("gov/proposals/4")["status"] == "voting")
        self.cli("gov vote 4 --for ada,ben,cleo,dora,emil --from validator1")
        browser.open(f"{self.net.page}/#/proposals/4", "You can tick more than the 5 seats")
        equal(browser.text().count("Lindberg"), 9)
        browser.wait("Each tick gets your whole voting power")
        equal(browser.text(".candidates").count("· 1 voter"), 5)
        for name in names[1:6]:
            browser.tap(f"“{name}", "input")
        self.see("five-of-nine", "You have ticked 5 of 9")
        browser.check_height(2_500, with_user_text=True)
        browser.tap("Review vote")
        self.see("five-of-nine-review", "Signing account")
        browser.check_first_screen()

    def appoint_the_leaders(self) -> None:
        """a failed election offers its leaders as an appointment that can be edited"""
        browser = self.browser
        equal(self.get("gov/proposals/3")["status"], "rejected")
        browser.go("#/proposals/3", "Nobody was seated")
        self.see("failed-election", "Reaches the line")
        browser.wait("2 of 3 candidates, 3 required")
        self.click("Propose to appoint the leaders")
        self.see("leaders-form", "in this order:")
        members = [self.value(f"0.members.{row}.") for row in range(3)]
        equal(members, [self.net.address("bob"), self.net.address("dave"), ""])
        self.put({"0.members.2.": self.net.address("erin"), "0.term": "365d"})
        self.click("Review proposal")
        self.confirm("leaders-review", "Appoint the leaders of election 3", "Proposal submitted")


def tell() -> None:
    with visit(*SETTINGS, rules="dev") as (browser, net):
        story = Election(browser, net)
        play(
            (
                story.call_the_election,
                story.nominate,
                story.vote,
                story.read_the_result,
                story.reappoint,
                story.change_the_threshold,
                story.delegate_to_the_board,
                story.choose_five_of_nine,
                story.appoint_the_leaders,
            )
        )
        equal(story.audit.faults, [])
    step("done")


if __name__ == "__main__":
    tell()
