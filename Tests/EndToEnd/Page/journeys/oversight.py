"""Holders elect a board, and hold its payroll, which then executes exactly once.

$SCREENSHOTS may name a directory for pictures of each screen.
"""

from audit import Audit
from community import Story
from forgeries import Forger
from harness.api import Json
from harness.browser import Browser
from harness.devnet import Devnet
from harness.expect import equal, wait_for
from harness.steps import play, step
from story import short, visit

VOTE_HOURS = 30  # Over a day, so that objectors can have two suspensions to support.
SETTINGS = (
    "gov.committeeDelay=2h",
    "gov.executionWindow=2h",
    "gov.peoplePeriod=1h",
    f"gov.spendSmallPeriod={VOTE_HOURS}h",
    *(f"gov.{track}Confirm=10m" for track in ("people", "spendSmall")),
    "staking.unbonding=7d",
)
ELECTION, SUSPENSION, OLDER, NEWER, RACED, LATE, GRANT, LAST = range(1, 9)
PAYROLL, RENT, RAID, SECOND_RAID, RACE, TRIP, MILESTONE = range(1, 8)
SWITCH = """
const { accounts, actAs } = await import('./js/model/session.js');
await actAs(accounts.find(({ name }) => name === arguments[0]).id);
"""
# Until the next reload, dry runs after the first submission report full blocks at a high price.
INFLATE_FEE = """
const honest = fetch;
let isSent = false;
window.fetch = async (url, options) => {
  const response = await honest(url, options);
  const { pathname } = new URL(url, location);
  isSent ||= pathname === '/v1/txs';
  if (!isSent || pathname !== '/v1/txs/simulate') return response;
  return Response.json({ ...await response.json(), congestion: { numerator: 1, denominator: 1 } });
};
"""
BUTTONS = "return [...document.querySelectorAll('main button')].map((each) => each.innerText)"


class Harbour(Story):
    """Alice, Bob and Carol are the board. Dave and Erin each have about 2% of the voting power."""

    def __init__(self, browser: Browser, net: Devnet) -> None:
        super().__init__(browser, net)
        self.audit = Audit(browser)
        self.payees = self.payees[:3]

    def open(self, path: str, text: str) -> None:
        self.browser.open(f"{self.net.page}/#/{path}", text)

    def act_as(self, name: str) -> None:
        self.browser.run(SWITCH, name)

    def restore_another(self, name: str) -> None:
        self.open("wallet?new", "Restore a wallet")
        self.browser.press("Restore a wallet")
        self.browser.wait("Restore your wallet")
        self.put({"phrase": self.cli(f"keys export {name} -q"), "name": name})
        self.browser.press("Restore")
        self.browser.wait("is ready")

    def skip(self, hours: float, proposal: int = 0, status: str = "") -> None:
        self.browser.leave()
        self.net.skip(hours / 24)
        if proposal:
            wait_for(status, lambda: self.get(f"gov/proposals/{proposal}")["status"] == status)

    def balances(self) -> list[int]:
        accounts = (self.get(f"accounts/{each}") for each in self.payees)
        return [sum(int(each["amount"]) for each in account["balances"]) for account in accounts]

    def open_payroll(self, wage: int, note: str) -> None:
        browser = self.browser
        browser.go(f"#/committees/{self.board}", "Approved motions wait this long")
        browser.press("Pay a CSV list")
        browser.wait("This opens a motion")
        self.upload("address,amount\n" + "".join(f"{each},{wage}\n" for each in self.payees))
        browser.fill("Public note", note)
        browser.press("Review payments")
        browser.wait("2 hours once approved")
        browser.press("Open motion")
        browser.wait("Motion opened")
        self.list_path = browser.run("return location.hash").removeprefix("#/")

    def check_queued(self, text: str) -> None:
        """The list offers nothing to sign, and reports no payment."""
        self.open(self.list_path, "Queued in motion 1")
        self.browser.wait(text)
        assert "Open motion" not in self.browser.run(BUTTONS)
        assert "paid in full" not in self.browser.text()
        equal(self.balances(), [0, 0, 0])

    def approve_payment(self, motion: int) -> None:
        self.cli(f"send carol 9alt --memo Trip{motion} --as {self.board} --from alice")
        self.cli(f"committee approve {motion} --from bob")

    def voters(self, proposal: int) -> set[str]:
        return {each["voter"] for each in self.net.items(f"gov/proposals/{proposal}/votes")}

    def check_disputed(self, name: str) -> None:
        """A suspension's voters see the payments that they judge."""
        browser = self.browser
        for text in "Pays 30 ALT to", "Pays 5 ALT to", short(self.payees[0]), "Nobody hired them":
            browser.wait(text)
        browser.wait(f"Motion {PAYROLL}", f"a[href='#/motions/{PAYROLL}']")
        browser.wait(f"Objection to motion {PAYROLL}")
        assert "This list may be incomplete" not in browser.text()
        self.audit.inspect(name, on_desktop=True)

    def elect(self) -> None:
        power = int(self.get("staking")["bonded"])
        for holder in "dave", "erin":
            self.cli(f"stake delegate validator1 {power // 50 // 10**6}alt --from {holder}")
        self.cli("gov propose election board --seats 3 --threshold 2 --nominations 1h --from bob")
        for name in "alice", "bob", "carol":
            self.cli(f"gov stand {ELECTION} --name {name.title()} --from {name}")
        self.skip(1, ELECTION, "voting")
        self.cli(f"gov vote {ELECTION} --for alice,bob,carol --from validator1")
        self.skip(1, ELECTION, "queued")
        self.restore(self.net.page, "dave")
        self.skip(2, ELECTION, "executed")
        self.board = self.get("committees?elected=1")["items"][0]["address"]
        self.cli(f"send {self.board} 100alt --from alice")

    def approve(self) -> None:
        """the last approval pays nothing, and says when the motion can execute"""
        browser = self.browser
        self.restore_another("alice")
        self.open_payroll(10, "March")
        self.cli(f"committee approve {PAYROLL} --from bob")
        self.check_queued("Waiting until")
        self.audit.inspect("oversight-payroll")

        self.cli(f"send carol 5alt --memo Rent --as {self.board} --from bob")
        browser.go(f"#/motions/{RENT}", "Once approved, it waits 2 hours")
        assert "Approve and execute" not in browser.run(BUTTONS)
        browser.press("Approve")
        self.audit.inspect("oversight-approved", "A member can execute it from")

    def object(self) -> None:
        """one objection proposes the suspension, and another joins it"""
        browser = self.browser
        browser.go(f"#/do/object?id={PAYROLL}", "this account has no voting power")
        browser.go(f"#/committees/{self.board}", "Act as this committee")
        browser.press("Act as this committee")
        browser.wait("Accounts and tools")
        browser.go(f"#/do/object?id={PAYROLL}", "To object as this committee, propose a suspension")
        self.act_as("dave")
        self.open("", "Pays 30 ALT")
        self.audit.inspect("oversight-home", "Object by")
        assert "Motion to" not in browser.text()
        browser.press(f"Object to motion {PAYROLL}")
        self.audit.inspect("oversight-objection", "You propose to suspend its committee")
        browser.wait("It pays 3 new payees")
        browser.wait("It pays 30 ALT to")
        assert all(short(each) in browser.text() for each in self.payees)
        assert "Why a new vote" not in browser.text()
        browser.fill("Reason", "Nobody hired them")
        browser.press("Sign and object")
        browser.wait("Your Yes vote is recorded")
        self.audit.inspect("oversight-result", "waiting motions are not held yet")
        browser.wait(f"ALT more in Yes votes on proposal {SUSPENSION} will hold them.")
        browser.go("#/", "You objected")
        self.audit.inspect("oversight-objected")
        assert "Object to motion" not in browser.text()
        browser.go(f"#/motions/{PAYROLL}", "Waiting until")
        browser.wait("You objected")
        browser.go(f"#/proposals/{SUSPENSION}", "more in Yes votes will hold")
        self.check_disputed("oversight-suspension")
        browser.go(f"#/do/vote?id={SUSPENSION}&answer=no", "Sign and send")
        self.check_disputed("oversight-suspension-vote")
        self.restore_another("erin")
        browser.go(f"#/motions/{RENT}", "Waiting until")
        self.audit.inspect("oversight-motion", "It pays a new payee")
        browser.press("Object")
        browser.wait(f"You vote Yes on proposal {SUSPENSION}")
        browser.press("Sign and object")
        browser.wait("Vote recorded")
        browser.wait(f"waiting motions are held until proposal {SUSPENSION} has ended")
        browser.go("#/", f"Held by proposal {SUSPENSION}")
        assert "Object by" in browser.text()
        self.act_as("alice")

    def meet_omissions(self) -> None:
        """a node cannot hide a vote, a committee or a waiting motion"""
        browser = self.browser

        def empty(response: Json) -> None:
            response["items"] = []

        def drop_motion(response: Json) -> None:
            response["items"][0]["waiting"].pop()

        def understate(response: Json) -> None:
            response["items"] = [response["items"][0] | {"totals": [], "payees": []}]

        with Forger(browser, self.net) as node:
            browser.allowed.add(node.host)
            node.show("", "gov/proposals", empty)
            node.caught("the open votes are")
            node.refused("No votes are open")
            for screen, edit in ("", empty), ("", drop_motion), (f"proposals/{SUSPENSION}", empty):
                node.show(screen, "committees", edit)
                node.caught("")
                browser.wait("may be hiding one")
            node.show("", "motions", understate)
            for text in "Pays 30 ALT", "Pays 5 ALT", "The node left it out of its list":
                node.accepted(text)
            browser.leave()

    def hold(self) -> None:
        """a held payroll stays queued beyond its wait"""
        self.skip(4.5)
        self.check_queued(f"Held until proposal {SUSPENSION}")
        self.browser.go(f"#/motions/{PAYROLL}", "You have approved")
        self.audit.inspect("oversight-held", "Held until")
        assert "motion.held" not in self.browser.text()
        assert "Execute" not in self.browser.run(BUTTONS)
        self.cli(f"gov vote {SUSPENSION} no --from validator1")
        self.skip(VOTE_HOURS - 4, SUSPENSION, "rejected")

    def execute(self) -> None:
        """due motions are one task, and the list is paid once"""
        browser = self.browser
        self.open("", "2 motions to execute")
        browser.wait("No committee decisions are pending")
        browser.press("Review as alice: 2 motions to execute")
        self.audit.inspect("oversight-due", "Ready to execute")
        equal(browser.text("h1"), f"Motion {PAYROLL}")
        browser.press("Execute")
        browser.wait("Motion executed")
        browser.press("Review the next due motion")
        browser.wait("Ready to execute")
        browser.press("Execute")
        browser.wait("Motion executed")
        equal(self.get(f"committees/{self.board}")["queue"], [])
        self.open(self.list_path, "This list is paid in full")
        equal(self.balances(), [10_000_000] * 3)
        browser.check()

    def object_as_multisig(self) -> None:
        """a multisig is told to object again, and is promised no second transaction"""
        browser = self.browser
        self.cli("account create --keys dave,bob --threshold 2 --name crew --from bob")
        self.cli("send crew 500alt --from bob")
        self.cli("stake delegate validator1 100alt --from crew")
        self.open(f"keys/use?account={self.net.address('crew')}", "Add an existing account")
        self.put({"0.name": "crew"})
        browser.press("Add account")
        wait_for("the multisig", lambda: "Add an existing account" not in browser.text())
        self.act_as("crew")
        self.approve_payment(RAID)
        self.open(f"do/object?id={RAID}", "Once the suspension is open, choose “Object” again")
        assert "Sign and share" in browser.run(BUTTONS)
        assert "second transaction" not in browser.text()

    def refuse_inflated_fee(self) -> None:
        """a Yes vote with an inflated fee needs its own review"""
        browser = self.browser
        self.act_as("dave")
        self.open(f"do/object?id={RAID}", "If its fee exceeds")
        browser.wait("If you close this tab before it is sent, choose “Object” again")
        browser.run(INFLATE_FEE)
        browser.press("Sign and object")
        browser.wait("The fee is higher than you approved")
        equal(self.voters(OLDER), set())
        browser.press("review your vote")
        browser.wait(f"You vote Yes on proposal {OLDER},")

    def unite_objectors(self) -> None:
        """objectors to a replaced motion support both suspensions"""
        browser = self.browser
        for holder in "erin", "validator1":
            self.cli(f"gov vote {OLDER} yes --from {holder}")
        self.skip(25)
        self.cli(f"committee withdraw {RAID} --from alice")
        self.approve_payment(SECOND_RAID)
        self.open("", f"Held by proposal {OLDER}")
        assert "You objected" not in browser.text()
        browser.press(f"Object to motion {SECOND_RAID}")
        browser.wait(f"You vote Yes on proposal {OLDER},")
        self.audit.inspect("oversight-first-step", "You then review a new suspension")
        browser.fill("Reason", "The same raid")
        browser.press("Sign and object")
        browser.wait(f"Your Yes vote is recorded in proposal {OLDER}. You propose to suspend")
        browser.wait(f"already held by proposal {OLDER}, but that older vote may end before")
        browser.press("Sign and object")
        browser.wait(f"Your Yes vote is recorded in proposal {NEWER}.")
        browser.wait(f"held until proposal {OLDER} has ended")
        browser.wait(f"on proposal {NEWER} will hold them until that vote has ended too")
        title = self.get(f"gov/proposals/{NEWER}")["title"]
        equal(title, f"Suspend the committee board (motion {SECOND_RAID})")
        self.act_as("erin")
        self.open(f"do/object?id={SECOND_RAID}", f"Yes on proposal {NEWER} and proposal {OLDER}")
        browser.fill("Reason", "Not in the budget")
        browser.press("Sign and object")
        browser.wait("Vote recorded")
        for proposal in OLDER, NEWER:
            ballots = self.net.items(f"gov/proposals/{proposal}/votes")
            reasons = {each["voter"]: each["reason"] for each in ballots}
            dave, erin = map(self.net.address, ("dave", "erin"))
            equal(
                {each: reasons[each] for each in (dave, erin)},
                {dave: "The same raid", erin: "Not in the budget"},
            )
            self.cli(f"gov vote {proposal} no --from validator1")
        self.cli(f"committee withdraw {SECOND_RAID} --from alice")
        self.skip(VOTE_HOURS, NEWER, "rejected")

    def lose_the_race(self) -> None:
        """an objector who is second to propose joins the first"""
        browser = self.browser
        self.approve_payment(RACE)
        self.open(f"do/object?id={RACE}", "You propose to suspend")
        self.cli(f"committee object {RACE} --from dave")
        browser.press("Sign and object")
        browser.wait("suspension.too_soon")
        browser.press("Join the other suspension")
        browser.wait(f"You vote Yes on proposal {RACED},")
        browser.press("Sign and object")
        browser.wait("Vote recorded")
        self.cli(f"gov vote {RACED} no --from validator1")
        self.cli(f"committee withdraw {RACE} --from alice")
        self.skip(VOTE_HOURS, RACED, "rejected")

    def object_too_late(self) -> None:
        """a suspension that opens after the wait is not reported as an objection"""
        browser = self.browser
        self.approve_payment(TRIP)
        self.open(f"do/object?id={TRIP}", "Sign and object")
        self.net.skip(2.1 / 24)
        browser.press("Sign and object")
        browser.wait(f"Proposal {LATE} did not open while motion {TRIP} was waiting")
        equal(self.voters(LATE), set())
        self.act_as("alice")
        self.cli(f"committee withdraw {TRIP} --from alice")
        self.skip(VOTE_HOURS, LATE, "rejected")

    def approve_milestone(self, motion: int) -> None:
        browser = self.browser
        self.open("", "Milestone to approve")
        browser.press("Review as board: Milestone")
        browser.press("Approve milestone")
        browser.press("Open motion")
        browser.wait("Motion opened")
        self.cli(f"committee approve {motion} --from bob")

    def pay_milestone(self) -> None:
        """a milestone whose motion expires is offered again, and is paid once"""
        browser = self.browser
        plan = "dave --milestone design=20alt --reviewer board --expires 90d --title Website"
        self.cli(f"gov propose grant {plan} --from bob")
        self.cli(f"gov vote {GRANT} yes --from validator1")
        self.skip(VOTE_HOURS, GRANT, "executed")
        self.approve_milestone(MILESTONE)
        self.open("", "Pays 20 ALT")
        assert "to approve" not in browser.text()
        self.skip(4)
        self.open(f"motions/{MILESTONE}", "Expired")
        self.approve_milestone(MILESTONE + 1)
        self.skip(2)
        self.open(f"motions/{MILESTONE + 1}", "Ready to execute")
        browser.press("Execute")
        browser.wait("Motion executed")
        self.open("", "Open votes")
        assert "Milestone to approve" not in browser.text()

    def suspend(self) -> None:
        """routine motions form a group, and a suspension voids them"""
        browser = self.browser
        self.open_payroll(1, "Bonus")
        self.cli(f"send carol 1alt --memo Stamps --as {self.board} --from alice")
        for motion in self.get(f"committees/{self.board}")["queue"]:
            self.cli(f"committee approve {motion} --from bob")
        self.open("", "2 routine motions")
        self.audit.inspect("oversight-routine", "Pays 4 ALT")
        self.cli(f"committee object {motion} --from validator1")
        self.skip(VOTE_HOURS, LAST, "executed")
        self.open(f"committees/{self.board}", "Holders have suspended this committee")
        self.audit.inspect("oversight-suspended", "No motions are open")
        self.open(self.list_path, "voided")
        assert "Queued" not in browser.text()
        equal(self.balances(), [10_000_000] * 3)


def main() -> None:
    with visit(*SETTINGS, rules="dev") as (browser, net):
        story = Harbour(browser, net)
        long = story.pay_milestone, story.suspend
        quick = story.elect, story.approve, story.object
        held = story.meet_omissions, story.hold, story.execute
        objections = (
            story.object_as_multisig,
            story.refuse_inflated_fee,
            story.unite_objectors,
            story.lose_the_race,
            story.object_too_late,
        )
        play((*quick, *held, *objections, *long), long=long)
        equal(story.audit.faults, [])
    step("done")


if __name__ == "__main__":
    main()
