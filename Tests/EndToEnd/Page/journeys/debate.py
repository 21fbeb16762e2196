"""A draft is discussed and revised, and a ranked vote picks a bid, in a real browser.

$SCREENSHOTS may name a directory for pictures of each screen. With $RECORD_VECTORS set, the test
rewrites debate-vectors.json, the node responses that the unit tests verify and forge.
"""

import json
import os
import pathlib
import shlex

from community import SETTINGS, Story
from harness.expect import wait_for
from harness.steps import play, step
from proxy import Proxy
from selenium.webdriver.common.keys import Keys
from story import add_contacts, sign, visit

# An option without actions brings in the rules of the text track.
POLL_SETTINGS = ["gov.textConfirm=30m", "gov.textPeriod=1h"]
CLI_EQUIVALENT = """
return [document.querySelector('div.terminal code').textContent,
  [...document.querySelectorAll('details > code')].map((file) =>
    [file.parentNode.firstChild.textContent.split(': ')[1], file.textContent])];
"""
SEND_WITH_SESSION_KEY = """
const [sender, actions, done] = arguments;
import('./js/model/transactions/transaction.js')
  .then(async ({ submit }) => (await submit(sender, actions)).result)
  .then(({ status }) => done(status), ({ message }) => done(message));
"""


class Debate(Story):
    def __init__(self, *arguments):
        super().__init__(*arguments)
        self.vectors = {}

    def click(self, text, index=0):
        """Faster than tabbing through a long page."""
        path = f"//*[self::a or self::button][starts-with(normalize-space(), '{text}')]"
        element = self.browser.driver.find_elements("xpath", path)[index]
        self.browser.run("arguments[0].click()", element)

    def value(self, name):
        return self.browser.run("return document.getElementById(arguments[0]).value", name)

    def download(self, label, pattern):
        self.click(label)
        (path,) = wait_for(self.browser.text, lambda: list(self.folder.glob(pattern)))
        content = wait_for(lambda: f"{path} is empty", path.read_bytes)
        path.unlink()
        return content

    def compare_export(self, command, pattern):
        """The screen's files equal the command's byte for byte, with either decimal mark."""
        expected = self.folder / "expected.csv"
        for label, flag in ("Download with decimal", "--decimal-mark comma"), ("Download CSV", ""):
            self.cli(f"{command} --csv {expected} {flag}")
            content = self.download(label, pattern)
            assert content == expected.read_bytes(), (content, expected.read_bytes())
            expected.unlink()
        return content.decode()

    def record(self, name, path):
        response = self.get(f"gov/proposals/{path}")
        if proof := response.pop("proof", None):
            response["records"] = {each["key"]: each.get("value") for each in proof["records"]}
        self.vectors[name] = response

    def confirm(self, name, text, result):
        """Signs a review, whose CLI equivalent must also pass a dry run."""
        self.browser.wait("Signing account")
        self.see(name, text)
        command, files = self.browser.run(CLI_EQUIVALENT)
        for file, content in files:
            (self.folder / file).write_text(content)
        self.net.output(*shlex.split(command)[1:], "--dry-run")
        sign(self.browser, result)

    def discuss(self):
        """a draft and its comments"""
        browser = self.browser
        self.cli("stake delegate validator1 500alt --from alice -y")
        self.restore(self.net.page, "alice")
        add_contacts(browser, self.net, "carol", "dave")
        browser.go("#/propose/spend", "Discussion period")
        (self.folder / "quote.txt").write_text("A quote.")
        browser.driver.find_element("id", "files").send_keys(str(self.folder / "quote.txt"))
        browser.wait("8 bytes")
        self.put({"0.payments.0.recipient": "carol", "0.payments.0.amount": "500"})
        self.put({"title": "Fix the pier", "body": "Use oak planks.\nStart in May."})
        self.put({"discuss": "1h", "deposit": "minimum"})
        self.click("Review proposal")
        self.confirm("review-draft", "Revisions left", "attachments are uploaded")
        browser.go("#/", "Drafts under discussion")
        browser.go("#/proposals/1", "No comments.")
        self.click("Join the discussion")
        browser.fill("Your comment", "Agreed")
        self.cli("account describe --name Robert --from bob -y")
        self.net.output("gov", "comment", 1, "Why <b>not</b>\u202e 300?", "--from", "bob", "-y")
        browser.wait("Show 1 comment from accounts without stake")
        assert "Why" not in browser.text()
        self.click("Show 1 comment")
        browser.wait("“Robert”", ".thread")
        browser.wait("Why <b>not</b>\ufffd 300?")
        browser.type(".")
        browser.press("Reply to comment 1")
        browser.open(f"{self.net.page}/#/proposals/1", "Your reply to comment 1")
        browser.wait("Cost: 0.01 ALT for this comment")
        self.click("Review comment")
        self.confirm("review-comment", "Agreed.", "Comment posted")
        browser.go("#/proposals/1", "2 comments, verified and complete")
        assert self.value("comment") == ""
        assert "Agreed." in browser.text(".thread > li > .thread")

    def revise(self):
        """a revision and its diff"""
        browser = self.browser
        self.click("Revise draft")
        self.see("revise", "Revise your draft")
        assert self.value("o0.0.spend.payments.0.amount") == "500"
        self.click("Add condition")
        browser.type("Max")
        self.put({"o0.0.spend.payments.0.amount": "300", "c.0.heightAtMost.height": "9000000"})
        self.put({"body": "Use pine planks.\nStart in May."})
        self.click("Review proposal")
        self.confirm("review-revision", "Deposit top-up", "Draft revised")
        self.cli("gov comment 1 Better. --from bob -y")
        browser.go("#/proposals/1", "2 revisions, verified and complete")
        self.see("draft", "On an older revision (1)")
        assert browser.text("ins").endswith("pine")
        self.record("draft", "1?proof=1")
        self.record("comments", "1/comments")
        self.record("revisions", "1/revisions")
        browser.go("#/do/cancel?id=1", "You can claim the rest")
        browser.go("#/do/deposit?id=1", "Withdrawing the draft")
        sign(browser, "Deposit added")

    def read_receipt(self):
        """a receipt's thread, from an honest node and from one that omits a comment"""
        browser = self.browser
        browser.leave()
        self.cli("devnet warp 61m")
        self.cli("gov cancel 1 --from alice -y")
        browser.open(f"{self.net.page}/#/proposals/1", "Comments are closed")
        self.see("receipt", "3 comments, verified and complete")
        self.record("receipt", "1?proof=1")

        def omit(path, body):
            if "/comments?" not in path:
                return body
            return json.dumps({"items": json.loads(body)["items"][::2]}).encode()

        with Proxy(self.net.node, omit) as forger:
            browser.allowed.add(forger.host)
            browser.open(f"{forger.address}/#/proposals/1", "omitted, altered or reordered")
            assert not browser.text(".thread")
            browser.leave()

    def offer_options(self):
        """a ranked proposal"""
        browser = self.browser
        self.cli("devnet warp 6h")
        browser.open(f"{self.net.page}/#/propose/choice", "Label of option 2")
        for label in ("Mistake", "Wait a year"):
            self.click("Add option")
            browser.type(label)
        self.click("Remove option 3")
        for index, kind in enumerate(("Treasury", "Budget")):
            self.click("Add action", index)
            browser.type(kind)
        self.put({"title": "Who fixes the pier?", "o0.label": "Carol", "o1.label": "Crew"})
        for path, values in {
            "o0.0.spend.payments.0": {"recipient": "carol", "amount": "300"},
            "o1.0.budget": {"manager": "dave", "amount": "400", "expires": "90d"},
        }.items():
            self.put({f"{path}.{name}": text for name, text in values.items()})
        self.see("choice", "Label of option 3")
        self.click("Review proposal")
        self.confirm("review-choice", "If “Wait a year” wins", "Proposal submitted")

    def rank(self):
        """rankings by keyboard, from the CLI and with a session key"""
        browser = self.browser
        self.cli("gov vote 2 --rank Crew,Carol,none,rest --from @validators -y")
        self.cli("account authority --keys dave,bob --threshold 1 --from dave -y")
        self.cli("account grant alice --may vote --until 1d --from validator1 -y")
        browser.go("#/proposals/2", "“Crew” is leading")
        sender = self.net.address("validator1")
        target = {"proposal": 2, "contentHash": self.get("gov/proposals/2")["contentHash"]}
        actions = [
            target | {"type": "castRanking", "ranks": [1, 4, 2, 3], "reason": "Cheaper."},
            target | {"type": "comment", "text": "Who joined the crew?"},
        ]
        result = browser.driver.execute_async_script(SEND_WITH_SESSION_KEY, sender, actions)
        assert result == "ok", result
        browser.press("Review vote")
        browser.wait_for_mistake("Rank at least one option")
        browser.press("Order the rejected options")
        browser.fill("“Wait a year”", Keys.DOWN)
        browser.wait("“Wait a year”, then", ".preview")
        browser.fill("“Carol”", "1")
        browser.fill("“Crew”", "1")
        assert browser.text(".ranks").count("in favour") == 2
        browser.wait("Cheaper.")
        self.see("ranked", "A slate’s signers have changed")
        browser.press("Review vote")
        self.confirm("review-ranking", "You reject\n\n3. “Wait a year”", "Vote recorded")
        for path in ("proposals", "proposals/2", f"accounts/{self.vectors['draft']['proposer']}"):
            browser.open(f"{self.net.page}/#/{path}")
            self.see(path[:10].replace("/", "-"), "“Carol” = “Crew” > None > “Wait a year”")
        self.record("ranked", "2?proof=1")
        self.record("votes", "2/votes?proof=1")

    def mute(self):
        """muting lasts beyond a reload, and keeps the keyboard focus"""
        browser = self.browser
        collapsed = "Show 2 comments from muted accounts"
        browser.go("#/proposals/2", "Who joined the crew?")
        browser.press("Mute the author of comment 1")
        browser.wait(collapsed, ":focus")
        browser.open(f"{self.net.page}/#/proposals/2", collapsed)
        assert "Who joined" not in browser.text() and "Cheaper." not in browser.text()
        browser.press(collapsed)
        browser.press("Unmute the author of comment 1")
        browser.press("Votes")
        browser.wait("Cheaper.", ".voices")

    def export_ballots(self):
        """the ballots equal the CLI's"""
        self.click("All ballots")
        self.see("ballots", "Of which delegated")
        self.compare_export("gov votes 2", "ballots-2.csv")

    def execute(self):
        """only the winner executes"""
        self.browser.leave()
        for _ in ("vote", "timelock"):
            self.cli("devnet warp 61m")
        wait_for("Not executed", lambda: self.get("gov/proposals/2")["status"] == "executed")
        self.browser.open(f"{self.net.page}/#/proposals/2", "1 comment, verified")
        self.see("executed", "“Crew” won the ranked vote")
        assert self.browser.text().count("Executed in") == 1
        self.browser.check()
        self.record("executed", "2?proof=1")


def tell():
    with visit(*SETTINGS, *POLL_SETTINGS) as (browser, net):
        story = Debate(browser, net)
        chapters = (
            story.discuss,
            story.revise,
            story.read_receipt,
            story.offer_options,
            story.rank,
            story.mute,
            story.export_ballots,
            story.execute,
        )
        play(chapters)
    if os.environ.get("RECORD_VECTORS"):
        path = pathlib.Path(__file__).parents[1] / "vectors/debate-vectors.json"
        path.write_text(json.dumps(story.vectors, indent=1, sort_keys=True) + "\n")
    step("done")


if __name__ == "__main__":
    tell()
