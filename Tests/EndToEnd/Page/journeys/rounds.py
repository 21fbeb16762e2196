"""A funding round of 28 bids and an approval poll, from their forms to the archive.

$SCREENSHOTS may name a directory for pictures of each screen.
"""

import json

from audit import Audit
from debate import Debate
from harness.browser import Browser
from harness.devnet import Devnet
from harness.expect import equal, wait_for
from harness.steps import play, step
from proxy import Proxy
from selenium.webdriver.support.select import Select
from story import sign, visit

SETTINGS = ["treasury=2000000alt", "gov.petitionPeriod=1d"] + [
    f"gov.{track}{rule}"
    for track in ("text", "spendSmall", "spendMedium")
    for rule in ("Period=1d", "Confirm=1h", "Delay=1h")
]
ROUND, POLL, RANKED = 1, 2, 4
MARKUP = "<img src=x> & <b>roof</b>"
NAMES = [MARKUP, "A dinghy for the sailing school, with two sets of sails"] + [
    f"Project {number}" for number in range(3, 29)
]
LIST_ASSETS = """
import('./js/model/lists/entries.js').then(({ provenAssets }) => provenAssets())
  .then((all) => [all.length, all.isPartial], String).then(arguments[0]);
"""


class Round(Debate):
    """Bid n asks for 100 n tokens. The first two bids have the same recipient."""

    def __init__(self, browser: Browser, net: Devnet) -> None:
        super().__init__(browser, net)
        self.audit = Audit(browser)
        self.recipients = [self.payees[0], *self.payees[:27]]

    def see(self, name: str, text: str) -> None:
        self.audit.inspect(name, text, on_desktop=True)
        assert not self.browser.run("return document.querySelector('main img')")

    def skip_to(self, proposal: int, status: str, text: str, days: float = 1) -> None:
        self.browser.leave()
        self.net.skip(days)
        wait_for(status, lambda: self.get(f"gov/proposals/{proposal}")["status"] == status)
        self.browser.open(f"{self.net.page}/#/proposals/{proposal}", text)

    def import_bids(self, names: list[str]) -> None:
        rows = enumerate(zip(names, self.recipients, strict=True), 1)
        lines = (f'"{name}",{recipient},{100 * number}\n' for number, (name, recipient) in rows)
        self.upload("name,address,amount\n" + "".join(lines))
        self.browser.wait("Name column")
        self.click("Import list")

    def propose_the_round(self) -> None:
        browser = self.browser
        self.cli("stake delegate validator1 200000alt --from alice")
        self.cli("stake delegate validator1 1000alt --from bob")
        self.cli("gov represent add validator1=100% --from alice")
        self.restore(self.net.page, "alice")
        browser.go("#/propose/round", "Stream period")
        self.put({"title": "Spring projects", "0.budget": "2000", "discuss": "1d"})
        self.click("Review proposal")
        browser.wait_for_mistake("Choose the file with the bids")
        self.import_bids([*NAMES[:27], "project 3"])
        browser.wait("Line 29: the bid’s name is used twice")
        self.import_bids(NAMES)
        self.see("round-form", "Imported bids: 28, totalling 40,600 ALT")
        self.click("Review proposal")
        browser.wait_for_mistake("line 22 exceeds the budget")
        browser.replace("Budget", "4000")
        self.click("Review proposal")
        for text in "of the treasury’s current balance", "never been used", self.recipients[27]:
            browser.wait(text)
        self.confirm("round-review", "The bids total 40,600 ALT", "Proposal submitted")

    def revise_the_draft(self) -> None:
        self.browser.go(f"#/propose/revise?id={ROUND}", "Revise your draft")
        self.put({"o0.0.fundingRound.bids.2.over": "30d"})
        self.click("Review proposal")
        self.confirm("round-revision", "300 ALT over 30 days", "Draft revised")
        self.browser.go(f"#/proposals/{ROUND}", "Compared with")
        equal(self.browser.run("return document.querySelectorAll('.item ins').length"), 1)

    def vote(self) -> None:
        browser = self.browser
        self.skip_to(ROUND, "voting", "Tick every bid you accept")
        self.cli(f"gov vote {ROUND} --for 1,2,3,10,27,28 --from validator1")
        self.cli(f"gov vote {ROUND} no --from bob")
        browser.wait("voted for “<img")
        browser.wait("Veto", "#ballot")
        for number in 1, 2, 3, 5, 27, 28:
            browser.tap(f"{number}. ", "input")
        self.see("round-ballot", "You have ticked 6 of 28")
        browser.tap("Review vote")
        for text in MARKUP, self.recipients[27], "No on the 22 bids":
            browser.wait(text)
        self.confirm("round-ballot-review", "Vote for 6 bids", "Vote recorded")
        count = self.get(f"gov/proposals/{ROUND}")["tally"]["approval"]
        equal(count["winners"], [0, 1, 2, 4, 26])
        browser.go("#/proposals", "5 of 28 bids funded, 200 ALT left")
        self.see("round-card", "You voted for 6 bids")
        browser.go(f"#/ballots/{ROUND}", "Of which delegated")
        self.compare_export(f"gov votes {ROUND}", f"ballots-{ROUND}.csv")

    def reopen(self, proposal: int, text: str) -> None:
        self.click("Petition to reopen the vote")
        self.browser.wait("cannot choose another")
        self.cli(f"gov petition reopen {proposal} --from validator1")
        self.browser.go(f"#/proposals/{proposal}", text)

    def reopen_the_round(self) -> None:
        self.skip_to(ROUND, "queued", "Does not fit the budget")
        self.reopen(ROUND, "Only the finalists can still win")
        self.see("round-reopened", "You have ticked 6 of 28")
        equal(self.browser.text(".candidates").count("Lost"), 23)
        self.browser.tap("Review vote")
        self.confirm("round-reopened-review", "(lost)", "Vote recorded")

    def pay_the_winners(self) -> None:
        browser = self.browser
        self.skip_to(ROUND, "queued", "Lost")
        browser.go("#/treasury", "Spring projects")
        browser.wait("3,800 ALT")
        self.skip_to(ROUND, "executed", "The treasury funded 5 of 28 bids, with 3,800 ALT")
        self.see("round-result", "200 ALT left")
        equal(browser.text(".choices").count("Funded"), 5)
        assert "Yes" not in browser.text(".result")
        browser.go(f"#/statements/{self.recipients[26]}", "2,700")
        self.see("round-statement", "Spring projects")
        browser.go("#/report", "3,500")
        self.see("round-report", "Spring projects")

    def hold_a_poll(self) -> None:
        browser = self.browser
        browser.go("#/propose/poll", "Most options that can win")
        browser.press("Add row")
        options = {f"0.options.{at}.label": text for at, text in enumerate(("Fair", "2", "fair"))}
        self.put({"title": "Which events?"} | options)
        self.click("Review proposal")
        browser.wait_for_mistake("is used twice")
        browser.type("y lights")
        self.see("poll-form", "Approval poll")
        self.click("Review proposal")
        self.confirm("poll-review", "any of 3 options can win", "Proposal submitted")
        wait_for("the vote", lambda: self.get(f"gov/proposals/{POLL}")["status"] == "voting")
        self.cli(f"gov vote {POLL} --for '#1' --from validator1")
        browser.go(f"#/proposals/{POLL}", "Tick every option you accept")
        for name in "1. Fair", "2. 2":
            browser.tap(name, "input")
        self.see("poll-ballot", "You have ticked 2 of 3")
        browser.tap("Review vote")
        self.confirm("poll-ballot-review", "Vote for 2 options", "Vote recorded")
        browser.go(f"#/do/tick?id={POLL}&for=1,4", "from 1 to 3")
        self.skip_to(POLL, "queued", "options chosen")
        self.skip_to(POLL, "executed", "“Fair” and “2” won the poll")
        self.see("poll-result", "Below the line")

    def offer_a_token(self) -> None:
        """a column's title alone cannot choose a token, and the winners are paid over time"""
        browser = self.browser
        self.cli("token create usdc 900000 --decimals 2 --from alice")
        self.cli(f"send {self.get('treasury')['address']} 900000usdc --from alice")
        browser.open(f"{self.net.page}/#/propose/round", "Stream period")
        self.upload(f"name,address,USDC\nAudit,{self.net.address('bob')},12.5\n")
        browser.wait("Name column")
        browser.run("document.getElementById('amountColumn').value = 2")
        self.click("Import list")
        browser.wait("“Amount (USDC)” or “Amount (ALT)”")
        Select(browser.driver.find_element("id", "0.asset")).select_by_value("1")
        self.click("Import list")
        browser.wait("totalling 12.5 USDC-1")
        style = "return getComputedStyle(document.querySelector('.note .symbol')).whiteSpace"
        equal(browser.run(style), "nowrap")
        self.put({"title": "Audits", "0.budget": "20 usdc", "0.over": "90d"})
        self.click("Review proposal")
        browser.wait("12.5 USDC-1 over 90 days")
        self.confirm("token-review", "Budget: 20 USDC-1", "Proposal submitted")

    def hide_a_namesake(self) -> None:
        """a closed token leaves the asset list complete, and a hidden one does not"""
        self.cli("token create gone 1 --from alice")
        self.cli("token burn 1gone --from alice")
        self.cli("token create usdc 1 --from bob")
        list_assets = self.browser.driver.execute_async_script
        equal(list_assets(LIST_ASSETS), [3, False])

        def hide(path: str, body: bytes) -> bytes:
            if not path.startswith("/v1/assets?"):
                return body
            page = json.loads(body)
            equal([each["asset"] for each in page["items"]], [0, 1, 3])
            return json.dumps(page | {"items": page["items"][:-1]}).encode()

        with Proxy(self.net.node, hide) as page:
            self.browser.allowed.add(page.host)
            self.browser.open(f"{page.address}/#/proposals", "Audits")
            equal(list_assets(LIST_ASSETS), [2, True])
            self.browser.leave()
        self.browser.driver.get_log("browser")  # The closed token's proof comes with a 404.

    def reopen_a_ranked_vote(self) -> None:
        self.cli("gov propose choice Tree --option Oak --option Ash --from alice")
        wait_for("the vote", lambda: self.get(f"gov/proposals/{RANKED}")["status"] == "voting")
        self.cli(f"gov vote {RANKED} --rank Oak,Ash,none --from validator1")
        self.skip_to(RANKED, "queued", "Winner")
        self.reopen(RANKED, "To defeat a finalist, choose Reject")
        self.cli(f"gov vote {RANKED} --rank Ash,none,Oak --from validator1")
        self.browser.wait("No option qualifies")
        self.see("ranked-reopened", "Lost")
        self.skip_to(RANKED, "rejected", "The proposal did not pass")

    def read_the_archive(self) -> None:
        self.skip_to(ROUND, "executed", "Archived proposal", days=91)
        self.see("round-archived", "Unverified: votes per bid.")

    def try_the_demo(self) -> None:
        """a test wallet votes on the demo's waiting proposal, and then on a sample poll"""
        browser, net = self.browser, self.net
        browser.leave()
        net.output(f"devnet up --new --demo --validators 1 --ports {net.first_port}")
        browser.open(f"{net.page}/#/try")
        browser.press("Create a test wallet")
        for title in "Paint the slipway", "Sample poll":
            browser.go("#/try", "Cast your first vote")
            browser.press("Cast your first vote")
            browser.wait(title, "h1")
            browser.press("Yes")
            sign(browser, "Vote recorded")
        browser.go("#/proposals/7", "Your stake is too new")
        self.see("demo-round", "Steam box")


def tell() -> None:
    with visit(*SETTINGS, rules="dev") as (browser, net):
        story = Round(browser, net)
        play((story.propose_the_round, story.revise_the_draft, story.vote, story.reopen_the_round))
        play((story.pay_the_winners, story.hold_a_poll, story.offer_a_token, story.hide_a_namesake))
        play((story.reopen_a_ranked_vote, story.read_the_archive, story.try_the_demo))
        equal(story.audit.faults, [])
    step("done")


if __name__ == "__main__":
    tell()
