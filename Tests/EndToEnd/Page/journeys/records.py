"""Archived proposals, statements and the treasury screen, in a real browser.

Runs under devnet rules, which prune a proposal after an hour instead of 90 days. $SCREENSHOTS may
name a directory for pictures. With $RECORD_VECTORS set, the test rewrites archive-vectors.json.
"""

import json
import os
import pathlib
import re

from debate import Debate
from forgeries import REFUSAL
from harness import api
from harness.expect import wait_for
from harness.ports import is_listening, new_port
from harness.steps import play, step
from proxy import Proxy
from story import sign, visit

SETTINGS = ["treasury=1000000alt", "consensus.epochLength=8", "gov.spendMediumDelay=3d"] + [
    f"gov.{track}Period=20m" for track in ("spendSmall", "spendMedium")
]
MEMO = '=1+1; "@x",-2 <b>Café</b>\u202e'
SUBSCRIPTIONS = """
return [...document.querySelectorAll('link[rel=alternate], dt a')].map(({ href }) => href);
"""


class Records(Debate):
    def warp_until(self, span, proposal, field, value):
        self.cli(f"devnet warp {span}")
        path = f"gov/proposals/{proposal}"
        wait_for(lambda: self.get(path), lambda: self.get(path)[field] == value)

    def show(self, name, path, *texts):
        self.browser.open(f"{self.net.page}/#/{path}")
        for text in texts:
            self.browser.wait(text)
        self.see(name, "")
        self.browser.check()

    def decide(self):
        """a DAO decides, and the chain prunes its proposals"""
        folder = self.folder
        self.alice = self.net.address("alice")
        self.cli("stake delegate validator1 900alt --from alice -y")
        self.cli("stake delegate validator1 5alt --from bob -y")
        self.cli("account describe --name Carol --from carol -y")
        self.cli("account describe --name=@Älice,=1 --from alice -y")
        self.cli("token create gold 1000 --from alice -y")
        self.net.output("send", "bob", "1234.5alt", f"--memo={MEMO}", "--from", "alice", "-y")
        quote = folder / "quote.txt"
        quote.write_text("A quote.")
        draft = f"--title Pier --attach {quote} --from alice -y"
        self.cli(f"gov propose spend carol 500alt --body Oak. --discuss 1h {draft}")
        self.cli(f"gov propose spend carol 300alt --body Pine. --revises 1 {draft}")
        quote.unlink()
        self.cli("gov comment 1 Better. --from bob -y")
        self.warp_until("1h", 1, "status", "voting")
        options = {
            "Carol": "spend carol 200alt",
            "Crew": "budget dave 400alt --expires 90d",
        }
        for label, action in options.items():
            (folder / label).write_text(self.cli(f"gov propose {action} --from bob --dry-run"))
        flags = " ".join(f"--option {label}={folder / label}" for label in options)
        self.cli(f"gov propose choice Upkeep {flags} --from bob -y")
        self.cli("gov propose spend bob 5000alt --title Boat --from carol -y")
        for ballot in ("1 yes --reason Overdue.", "2 --rank Crew,Carol,none", "3 yes"):
            self.cli(f"gov vote {ballot} --from @validators -y")
        self.net.output("gov", "vote", 1, "no", f"--reason={MEMO}", "--from", "alice", "-y")
        self.cli("devnet warp 21m")
        self.warp_until("5m", 2, "status", "executed")
        self.cli("stream pay 1 carol 12.125alt --memo Wages --from dave -y")
        self.payday = self.get("status")["time"][:10]
        self.warp_until("1d", 2, "isReceipt", True)

    def read_archive(self):
        """archived proposals show in full"""
        carol = self.net.address("carol")
        payment = "pays “Carol” 300 ALT"
        verified = "Its text, actions and result are verified."
        self.show(
            "archived",
            "proposals/1",
            verified,
            "Pine.",
            payment,
            f"Recipient: “Carol” {carol}",
            "Executed in",
            "Quorum",
            "2 voters",
            "2 revisions, verified",
            "Better.",
            "Overdue.",
        )
        assert "Missing" not in self.browser.text()
        for section, text in ("Votes", "Unverified: ballots"), ("Timeline", "Voting opened"):
            self.browser.press(section)
            self.browser.wait(text)
        assert self.download("Download", "quote.txt") == b"A quote."
        self.show("archived-ranked", "proposals/2", verified, "“Crew” won", "Head to head")
        self.show("search", "proposals?q=pier", f"pays “Carol” {carol[:13]}…{carol[-6:]} 300 ALT")
        self.show("voting-record", f"accounts/{self.alice}", "Pier")
        page = self.get("gov/proposals?status=executed&proof=1")
        page["records"] = {each["key"]: each.get("value") for each in page["proof"]["records"]}
        self.vectors["archived"] = page | {"proof": {"archived": page["proof"]["archived"]}}

    def meet_forger(self):
        """a node rewrites an archived title, in its proof too"""

        def forge(path, body):
            if not path.startswith("/v1/gov/proposals") or "proof=1" not in path:
                return body
            encoded = [title.hex().encode() for title in (b"\4Pier", b"\4Pool")]
            return body.replace(b"Pier", b"Pool").replace(*encoded)

        with Proxy(self.net.node, forge) as forger:
            self.browser.allowed.add(forger.host)
            for path in ("proposals", "proposals/1"):
                self.browser.open(f"{forger.address}/#/{path}", REFUSAL)
                self.browser.wait("the content of proposal 1 has the hash", "#notice")
                assert "Pool" not in self.browser.text()
            self.browser.leave()

    def subscribe(self):
        """the feed and calendar links, also through `althing open`"""
        self.show("subscribe", "proposals?subscribe", "Atom feed")
        self.browser.go("#/", "Open votes")
        self.browser.press("Follow votes")
        self.browser.wait("Atom feed")
        self.fetch_subscriptions()
        calendar = self.browser.run("return document.querySelector('dd a.button').href")
        assert calendar == self.browser.run(SUBSCRIPTIONS)[1].replace("http", "webcal", 1)
        port = new_port()
        with self.net.background(f"open --no-browser --port {port}"):
            wait_for("`althing open`", lambda: is_listening(port))
            self.browser.allowed.add(f"localhost:{port}")
            self.browser.open(f"http://localhost:{port}/#/proposals")
            self.browser.press("Subscribe")
            self.browser.wait("only on this computer")
            self.fetch_subscriptions()
            assert self.download("Calendar", "calendar.ics").startswith(b"BEGIN:VCALENDAR")
            self.browser.leave()

    def fetch_subscriptions(self):
        types = []
        for url in self.browser.run(SUBSCRIPTIONS):
            with api.request(url) as response:
                types.append(response.headers.get_content_type())
        assert sorted(types) == ["application/atom+xml"] * 2 + ["text/calendar"], types

    def export(self):
        """statements and ballots equal the CLI's, and rewards compound"""
        # Only a period that has ended has the same closing block for both clients.
        day = self.payday
        for account, command, text in (
            ("treasury", "account history treasury", "(proposal 1: “Pier”)"),
            ("consolidated", "account history treasury --consolidated", "Budget: Upkeep"),
            (self.alice, "account history alice", "<b>Café</b>"),
        ):
            self.browser.open(f"{self.net.page}/#/statements/{account}", "Closing balance")
            self.put({"until": day})
            self.browser.press("Other period or asset")
            self.browser.press("Show statement")
            wait_for(self.browser.text, lambda: f"--until {day}" in self.browser.driver.page_source)
            while "Show more" in self.browser.text():
                self.browser.press("Show more")
            self.see(f"statement-{account[:4]}", text)
            content = self.compare_export(f"{command} --until {day}", "statement-*.csv")
            assert ("Wages" in content) == (account == "consolidated"), content
            assert account == self.alice or re.search(
                r'"Carol \(self-declared\)"."Pier"', content
            ), content
        self.show("archived-ballots", "ballots/1", "Voters: 2")
        assert "'@Älice,'=1" in self.compare_export("gov votes 1", "ballots-1.csv")
        self.show("rewards", f"accounts/{self.alice}?kind=rewards", "accrued to this stake")
        assert "ALT" in self.browser.text("[aria-labelledby=history] td")

    def read_treasury(self):
        """the treasury's charts, commitments and limits"""
        self.show(
            "treasury",
            "treasury",
            "Outflow\n700 ALT",
            "not yet paid\n5,000 ALT",
            "Budgets\n387 ALT",
            "Budget 1: Upkeep",
        )
        self.browser.press("Outflow limits")
        self.browser.press("Executed proposals")
        assert "700 ALT" in self.browser.text("[data-name=Used]")
        assert "300 ALT" in self.browser.text("[aria-labelledby=paid]")
        self.browser.press("Chart data")
        self.browser.check_width()
        address = self.get("treasury")["address"]
        self.show("income", f"accounts/{address}?kind=rewards", "ALT from the inflation")

    def read_report(self):
        """the report's totals lead to their entries"""
        for line, total in (("Spending", "312.125"), ("Proposal 1: Pier", "300")):
            self.show("report", "report?since=", "Budget 1: Upkeep", "and streams\t387.875")
            self.browser.press(line)
            self.see("report-entries", f"Total: \N{MINUS SIGN}{total}\n")

    def pay_wages(self):
        """a payroll's names stay local, and its budget lists the payments after it has ended"""
        browser = self.browser
        self.restore(self.net.page, "dave")
        browser.go("#/payroll?stream=1", "Budget: Upkeep")
        rows = zip(("Jörg", "Mia", "Ole"), self.payees, (3, 40, 3), strict=False)
        self.upload("Name,Address,Amount\n" + "".join("{},{},{}\n".format(*row) for row in rows))
        browser.press("Review payments")
        self.see("payroll-review", "Line 2: “Jörg”")
        browser.wait("Line 3: “Mia”", "[aria-labelledby=largest]")
        sign(browser, "paid in full")
        total = "4 payments, totalling 58.125 ALT"
        self.show("budget-payments", "streams/1", total, "“Carol”", "“Wages”")
        self.cli("stream close 1 --from dave -y")
        self.see("budget-ended", "This budget has ended")
        browser.open(f"{self.net.page}/#/streams/1", total)
        browser.wait("Returned to the treasury")
        expected = self.folder / "expected.csv"
        self.cli(f"stream payments 1 --csv {expected}")
        content = self.download("Download CSV", "payments-1.csv")
        # The closing row names the latest block.
        assert content.splitlines()[:-1] == expected.read_bytes().splitlines()[:-1], content
        assert self.payees[1].encode() in content and b"Mia" not in content, content


def tell():
    with visit(*SETTINGS, rules="dev") as (browser, net):
        story = Records(browser, net)
        chapters = (
            story.decide,
            story.read_archive,
            story.meet_forger,
            story.subscribe,
            story.export,
            story.read_treasury,
            story.read_report,
            story.pay_wages,
        )
        play(chapters)
    if os.environ.get("RECORD_VECTORS"):
        path = pathlib.Path(__file__).parents[1] / "vectors/archive-vectors.json"
        path.write_text(json.dumps(story.vectors, indent=1, sort_keys=True) + "\n")
    step("done")


if __name__ == "__main__":
    tell()
