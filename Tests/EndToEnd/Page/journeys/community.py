"""A community funds its work and invites a member, in a real browser under mainnet rules.

$SCREENSHOTS may name a directory for pictures of each screen.
"""

import base64
import csv
import json
import re
import subprocess
import threading

from harness.expect import wait_for
from harness.steps import play, step
from proxy import WWW, Proxy
from selenium.webdriver.common.keys import Keys
from story import sign, visit

# story.py covers the default periods, which take minutes to warp.
SETTINGS = ["treasury=20000000alt", "staking.warmUp=2h", "community.name=Harbour"] + [
    f"gov.{track}{rule}"
    for track in ("spendSmall", "param")
    for rule in ("Confirm=30m", "Period=1h", "Delay=1h")
]
ADDRESSES = """
const { addressText } = await import(process.argv[1]);
for (let n = 1; n <= 70; n += 1) console.log(addressText(new Uint8Array(32).fill(n), 'alth'));
"""


def short(address):
    return f"{address[:13]}…{address[-6:]}"


class Story:
    def __init__(self, browser, net):
        self.browser, self.net, self.folder = browser, net, net.directory
        self.get, self.cli = net.get, net.output
        command = [
            "node",
            "--no-warnings",
            "--input-type=module",
            "-e",
            ADDRESSES,
            WWW / "js/client/address.js",
        ]
        self.payees = subprocess.check_output(command, text=True).split()
        self.payroll = "address;amount\n" + "".join(f"{each};1,5\n" for each in self.payees)
        browser.look(360, "light")
        browser.driver.execute_cdp_cmd(
            "Browser.setDownloadBehavior", {"behavior": "allow", "downloadPath": str(self.folder)}
        )

    def put(self, values):
        for name, value in values.items():
            self.browser.run(
                "document.getElementById(arguments[0]).value = arguments[1]", name, value
            )

    def upload(self, text):
        path = self.folder / "list.csv"
        path.write_text(text)
        self.put({"list": ""})
        self.browser.driver.find_element("id", "list").send_keys(str(path))

    def see(self, name, text):
        """Waits for a screen, which must fit a phone and contain nothing that failed its proof."""
        browser = self.browser
        browser.wait(text)
        browser.check_width()
        ids = browser.run("return [...document.querySelectorAll('[id]')].map(({ id }) => id)")
        assert len(ids) == len(set(ids)), ids
        body = browser.text("body")
        assert not re.search(r"undefined|NaN|\[object|Could not verify|false data", body), body
        browser.screenshot(name)

    def assert_each_payee_has(self, amount):
        for payee in self.payees:
            (balance,) = self.get(f"accounts/{payee}")["balances"]
            assert int(balance["amount"]) == amount, (payee, balance)

    def restore(self, page, name):
        self.browser.open(f"{page}/#/wallet", "Restore a wallet")
        self.browser.press("Restore a wallet")
        self.put({"phrase": self.cli(f"keys export {name} -q"), "name": name})
        self.browser.press("Restore")
        self.browser.wait("is ready")
        return self.browser.text("p.code")

    def propose(self, kind, values):
        browser = self.browser
        browser.go(f"#/propose/{kind}", "Review proposal")
        if kind == "grant":
            browser.press("Add row")
        if kind == "spend":
            browser.press("Import payments")
            self.upload(f"holder,posts,credits\n{self.payees[0]},31,2.5\n{self.payees[1]},7,0")
            self.see("list-columns", "Amount column")
            browser.press("Import list")
            browser.wait("Choose the amount column")
            self.put({"amountColumn": "2"})
            browser.press("Import list")
            browser.wait("1, totalling 2.5 ALT")
            browser.press("Remove list")
            browser.press("Import payments")
            self.upload(self.payroll)
            browser.press("Import list")
            browser.wait("70, totalling 105 ALT")
        self.put({"title": f"Our {kind}"} | {f"0.{name}": text for name, text in values.items()})
        self.see(f"propose-{kind}", "Review proposal")
        browser.press("Review proposal")
        self.see(f"review-{kind}", "Signing account")
        file = self.folder / "proposal.json"
        file.write_text(browser.run("return document.querySelector('details > code').textContent"))
        self.cli(f"gov propose custom --file {file} --from alice --dry-run")
        sign(browser, "Proposal submitted")

    def fund(self):
        """proposals for a budget, a grant, vesting, a payroll and a name"""
        self.cli("account create --keys alice,bob --threshold 2 --name crew --from alice -y")
        self.cli("send crew 10alt --from alice -y")
        self.crew = self.net.address("crew")
        self.cli("account describe --name Dave --from dave -y")
        self.dave = self.net.address("dave")
        self.cli("stake delegate validator1 100alt --from alice -y")
        self.cli("devnet warp 12h")
        self.alice = self.restore(self.net.page, "alice")
        budget = {"manager": self.crew, "amount": "200", "over": "", "expires": "13 months"}
        self.propose("budget", budget)
        milestones = {
            "0.label": "design",
            "0.amount": "20",
            "1.label": "launch",
            "1.amount": "80",
            "1.after": "3mo",
        }
        self.propose(
            "grant",
            {"recipient": self.dave, "reviewer": "alice", "expires": "180d"}
            | {f"milestones.{name}": text for name, text in milestones.items()},
        )
        self.propose("vesting", {"recipient": "alice", "amount": "500", "over": "730d"})
        self.propose("spend", {})
        self.propose(
            "describe", {"name": "Harbour Cooperative", "statement": "We run the harbour together."}
        )
        self.browser.leave()
        for number in range(1, 6):
            self.cli(f"gov vote {number} yes --from @validators -y")
        for _ in ("vote", "timelock"):
            self.cli("devnet warp 2h")
        wait_for(lambda: self.get("gov/proposals/5"), lambda: self.get("community")["statement"])
        self.assert_each_payee_has(1_500_000)
        self.browser.open(self.net.page)
        self.see("home", "We run the harbour together.")
        self.browser.wait("Milestone to approve\n\n“design”: 20 ALT")
        assert "Harbour Cooperative" in self.browser.text("header")
        assert self.browser.driver.title.endswith("Harbour Cooperative")

    def use_streams(self):
        """a milestone, and stake from a vesting stream"""
        browser = self.browser
        browser.go("#/treasury", "Grant 2")
        self.see("treasury", "Vesting 3")
        browser.press("Grant 2")
        self.see("grant", "Next milestone")
        browser.press("Approve milestone")
        self.see("approve", "as its first payment")
        browser.wait("Approve milestone 1 of grant 2")
        browser.press("Details and fee")
        assert browser.text().count(f"“Dave” {short(self.dave)} 20 ALT") == 1, browser.text()
        sign(browser, "Milestone approved")
        assert self.get("streams/2")["claimed"] == "20000000"
        browser.go("#/streams/2", "You can approve it from")
        browser.press("Close this grant")
        browser.wait("80 ALT returned to the treasury")
        sign(browser, "Stream closed")
        browser.go("#/streams/3", "Stake from this stream")
        browser.fill("Amount", "400")
        browser.press("Review stake")
        sign(browser, "Stake delegated")
        browser.go("#/streams/3", "Stake from this stream")
        self.see("vesting", "400 ALT")
        browser.press("Claim")
        sign(browser, "Finalized in")
        _, vesting = self.get("streams")["items"]
        assert vesting["vesting"]["staked"] == "400000000" and vesting["claimed"] != "0"

    def invite(self):
        """a profile, and invitations from a spreadsheet"""
        browser = self.browser
        browser.go("#/profile", "Display name")
        browser.fill("Display name", "Alice Ash")
        browser.fill("Statement", "I vote for open accounts.")
        browser.fill("Link", "https://alice.test")
        self.see("profile", "Display name")
        browser.press("Review")
        sign(browser, "Profile updated")
        browser.go("#/invitations", "No invitations yet")
        self.upload("name,e-mail,amount\n=Zoë,zoe@a.test,100\nYan,yan@a.test,7\n")
        browser.press("Review invitations")
        self.see("fund", "Fund 2 invitations")
        assert browser.text("button:disabled") == "Sign and send"
        browser.press("Download links")
        (file,) = wait_for("No download", lambda: list(self.folder.glob("invitations-*.csv")))
        sign(browser, "All invitations are funded")
        self.zoe, self.yan = csv.DictReader(file.read_text("utf-8-sig").splitlines())
        assert self.zoe["name"] == "'=Zoë"
        browser.press("Back to the invitations")
        self.see("invitations", "Open until")
        browser.wait("Copy link")
        browser.press("Cancel invitation 2")
        sign(browser, "Invitation cancelled")

    def review_payroll(self, path, memo, expected="Send 70 payments"):
        self.browser.go(path, "Review payments")
        self.upload(self.payroll)
        self.put({"memo": memo})
        self.browser.press("Review payments")
        self.browser.wait(expected)

    def pay_from_multisig(self):
        """a multisig pays 70 people from its budget"""
        browser = self.browser
        browser.go("#/streams/1", "If you sign for")
        browser.press("add that account")
        browser.wait("Add an existing account")
        self.put({"0.name": "crew"})
        browser.press("Add account")
        browser.wait("Budget 1")
        browser.press("Budget 1")
        self.see("budget", "Pay from this budget")
        self.put({"to": self.dave, "amount": "5"})
        browser.press("Review payment")
        browser.press("Details and fee")
        browser.wait(f"crew {short(self.crew)} paid “Dave” {short(self.dave)} 5 ALT from")
        self.review_payroll("#/payroll?stream=1", "March")
        browser.press("Sign and share")
        self.see("shared", "Open transaction 2")
        file = self.folder / "transaction.json"
        for number in (2, 1):
            browser.press(f"Open transaction {number}")
            self.see("cosign", "Download file")
            file.write_bytes(
                base64.urlsafe_b64decode(browser.driver.current_url.split("file=")[1] + "==")
            )
            self.cli(f"tx sign {file} --key bob -y")
            self.cli("tx wait " + self.cli(f"tx submit {file} -q"))
            self.review_payroll("#/payroll?stream=1", "March")
        browser.wait("paid in full")
        self.assert_each_payee_has(3_000_000)
        self.review_payroll("#/payroll?stream=1", "April", "This budget has only")
        browser.check()

    def reload_while_sending(self, proxy):
        """Reloads after the next transaction has executed, but before the browser hears of it."""
        executed, reloaded = threading.Event(), threading.Event()

        def withhold(path, body):
            if path.startswith("/v1/txs?"):
                executed.set()
                reloaded.wait(120)
            return body

        proxy.change = withhold
        self.browser.press("Sign and")
        assert executed.wait(120), self.browser.text()
        self.browser.driver.refresh()
        reloaded.set()

    def join(self, phone):
        """a new member joins in three steps, reloading each screen"""
        browser = self.browser
        link = self.zoe["link"].replace(self.net.page, phone.address)
        secret = link[-64:]
        screens = []

        def arrive(text):
            browser.wait(text)
            before = browser.text("h1"), browser.text(".words")
            browser.driver.refresh()
            screens.append(before[0])
            self.see(f"join-{len(screens)}", text)
            assert (browser.text("h1"), browser.text(".words")) == before
            assert secret not in browser.driver.current_url

        browser.open(link)
        arrive("Join Harbour Cooperative")
        assert browser.run("return Object.keys(localStorage)") == ["genesis"]
        browser.fill("Your name", "ë" * 33)
        browser.press("Create my account")
        browser.wait("This name is too long")
        browser.replace("Your name", "Zoë")
        browser.press("Create my account")
        arrive("Write down")
        assert f"={browser.run('return JSON.parse(localStorage.chain).origin')}&" in link
        words = browser.text(".words").split()
        browser.press("I wrote it down")
        arrive("Enter these three words")
        for number in re.findall(r"Word (\d+)", browser.text()):
            browser.fill(f"Word {number}", words[int(number) - 1])
        browser.press("Confirm")
        browser.wait("Sign and join")
        browser.wait("Join", ".steps [aria-current]")
        assert not re.search("alth1|commission|double-sign", browser.text()), browser.text()
        browser.screenshot("join-review")
        browser.press("Let someone vote for you")
        browser.fill("Representative", "a")
        arrive("I vote for open accounts.")
        browser.wait("Public name\n“Zoë”")
        browser.press("Sign and join")
        arrive("You have staked")
        browser.wait("You can vote on proposals that open after")
        assert len(set(screens)) == 5, screens

        self.member = browser.text(".terms .code")
        assert round(int(self.get(f"accounts/{self.member}/stake")["bonded"]) / 1e6) == 75
        assert self.get(f"accounts/{self.member}/profile")["name"] == "Zoë"
        for topic in self.get(f"accounts/{self.member}/representatives")["topics"]:
            assert topic["representatives"][0]["account"] == self.alice
        stored = browser.run("return JSON.stringify([localStorage, sessionStorage])")
        assert secret not in stored and "words" not in stored
        for entry in browser.driver.get_log("performance"):
            request = json.loads(entry["message"])["message"]["params"].get("request", {})
            assert secret not in str([request.get(part) for part in ("url", "headers", "postData")])
        browser.check()

    def take_part(self, _):
        """the new member learns what a poll costs, and proposes it"""
        browser = self.browser
        browser.press("Open the wallet")
        self.see("wallet", "You can vote on proposals that open after")
        assert not re.search("Ed25519|Redelegate", browser.text()), browser.text()
        browser.go("#/propose/text", "Cost: a refundable deposit of 100 ALT")
        self.see("cost", "ALT more.")
        self.put({"title": "Longer opening hours?"})
        browser.press("Review proposal")
        self.see("shortfall", "go back and choose the minimum deposit of 20 ALT")
        browser.press("Back to the form")
        browser.fill("Initial deposit", Keys.END)
        browser.wait("Cost: a refundable deposit of 20 ALT")
        browser.wait("ALT available.")
        assert "ALT more." not in browser.text(), browser.text()
        browser.press("Review proposal")
        sign(browser, "Proposal submitted")
        browser.press("See the proposal")
        browser.wait("Longer opening hours?", "h1")

    def vote_beside_multisig(self, _):
        """a signer's own vote stays on her to-do list while the multisig is active"""
        browser = self.browser
        self.cli("gov deposit 6 80alt --from bob -y")
        browser.open(self.net.page)
        self.see("tasks", "1 vote to cast")
        browser.wait("crew", "#switcher summary")
        browser.press("Vote as alice")
        browser.wait("Your voting power")
        browser.go("#/do/vote?id=6&answer=yes", "Vote Yes")
        sign(browser, "Vote recorded")
        assert self.get(f"gov/proposals/6/votes/{self.alice}")["ballot"]

    def open_other_links(self, phone):
        """an existing wallet accepts the CLI's link; bad links say why they fail"""
        browser, file = self.browser, self.folder / "links.csv"
        self.cli(f"invite create 200alt --page {phone.address} --to {file} --from bob -y")
        link = file.read_text().split(",")[-1].strip()
        browser.open(re.sub(r":\w{64}", ":" + "0" * 64, link))
        browser.press("Accept with Zoë")
        browser.wait("history does not match")
        browser.open(link)
        browser.fill("Your name", "Other")
        browser.press("Accept with Zoë")
        browser.wait("This account keeps its profile")
        browser.press("Your validator")
        browser.wait("If the validator double-signs")
        browser.fill("Validator", "D")
        browser.wait("You stake nothing now")
        self.reload_while_sending(phone)
        browser.wait("The tokens are in your wallet. Stake them")
        assert self.get(f"accounts/{self.member}/profile")["name"] == "Zoë"
        browser.open(link, "You have already accepted")
        browser.open(link[:-9], "link is incomplete")
        browser.open(self.yan["link"], "expired or was cancelled")
        browser.open(self.zoe["link"])
        self.see("used", "already been used")
        for entry in browser.driver.get_log("browser"):
            assert re.search(r"/invitations/.*404", entry["message"]), entry

    def pay_with_reload(self, phone):
        """an interrupted list pays each row once"""
        browser = self.browser
        browser.open(f"{phone.address}/#/payroll", "Review payments")
        self.upload(self.payroll + "Alice Ash;1")
        browser.press("Review payments")
        self.see("payroll", "Line 72: “Alice Ash” is neither an address")
        self.review_payroll("#/payroll", "Bonus")
        self.reload_while_sending(phone)
        self.see("resume", "64 of 70 rows")
        sign(browser, "paid in full")
        self.review_payroll("#/payroll", "Bonus", "paid in full")
        self.assert_each_payee_has(4_500_000)

    def choose_delegate(self, _):
        """the delegate directory"""
        browser = self.browser
        self.cli("account describe --name Olga --statement Thrift. --from validator1 -y")
        browser.go("#/delegates", "I vote for open accounts.")
        browser.run(
            "for (const each of document.querySelectorAll('main details')) each.open = true"
        )
        self.see("delegates", "Our budget")
        browser.press("Delegate votes")
        self.see("delegate", "Signing account")
        sign(browser, "Representatives updated")
        olga = self.net.address("validator1")
        for topic in self.get(f"accounts/{self.member}/representatives")["topics"]:
            assert topic["representatives"][0]["account"] == olga
        browser.go(f"#/accounts/{self.alice}", "Self-declared profile")
        self.see("account", "accepted invitation 1")

    def try_after_opening_delay(self, phone):
        """a test wallet waits for the warm-up, like any other"""
        self.browser.open(f"{phone.address}/#/try")
        self.browser.press("Create a test wallet")
        self.see("try-warm-up", "althing devnet warp")
        self.browser.wait("You can vote on proposals that open after")


def tell():
    with visit(*SETTINGS) as (browser, net), Proxy(net.node) as phone:
        # Another origin has its own storage, like another device.
        browser.allowed.add(phone.host)
        story = Story(browser, net)
        play((story.fund, story.use_streams, story.invite, story.pay_from_multisig))
        chapters = (
            story.join,
            story.take_part,
            story.open_other_links,
            story.pay_with_reload,
            story.choose_delegate,
            story.vote_beside_multisig,
            story.try_after_opening_delay,
        )
        play(chapters, phone, long={story.open_other_links, story.pay_with_reload})
    step("done")


if __name__ == "__main__":
    tell()
