"""Home lists the duties of all of a member's roles, under mainnet rules and without genesis names.

$SCREENSHOTS may name a directory for pictures of each screen.
"""

import re

from audit import Audit
from cooperative import Cooperative
from harness.browser import Browser
from harness.expect import equal
from harness.steps import play, step
from proxy import Proxy
from screens import Tour
from story import sign

BUDGET, GRANT, SPEND, COUNCIL, POLL = range(1, 6)


def fund_committees(net: Cooperative) -> None:
    """Nora lists Alice in four committees, and votes fund all but one"""
    for name in "crew", "jury", "club", "spam":
        net.send(f"committee create {name} --members alice,nora,paul --threshold 2", "nora")
    for each in net.node.get("committees")["items"]:
        net.names[each["address"]] = each["name"]
    for number, proposal in {
        BUDGET: "budget crew 500alt --expires 90d --title Payroll",
        GRANT: "grant paul --milestone design=200alt --reviewer jury --expires 90d --title Website",
        SPEND: "spend club 50alt --title Regatta",
        COUNCIL: "appoint council --members nora,paul --threshold 2",
    }.items():
        net.approve(number, proposal)
        net.send(f"gov vote {number} yes", "v2")
    net.advance(7, SPEND, "queued")
    net.advance(2, SPEND, "executed")
    net.advance(1, COUNCIL, "executed")
    net.send("send spam 10alt", "nora")
    net.send(f"stream pay {BUDGET} paul 10alt --memo Wages --as crew", "nora")
    net.send("send paul 1alt --memo Trophy --as club", "nora")
    net.send("send paul 1alt --memo Prize --as spam", "nora")
    net.send("gov propose text 'Open on Sundays?'", "nora")
    net.send(f"gov comment {POLL} 'Who pays?'", "alice")
    net.send(f"gov comment {POLL} 'The club.' --reply-to 1", "paul")


class Member(Tour):
    def tasks(self) -> str:
        self.go("")
        return self.browser.text(".tasks")

    def interrupt_joining(self) -> None:
        """an unfinished invitation is the newcomer's task"""
        browser = self.browser
        browser.open(self.net.invite(self.page), "Join Harbour")
        browser.press("Create my account")
        browser.wait("Write down")
        words = browser.text(".words").split()
        browser.press("I wrote it down")
        browser.wait("Enter these three words")
        numbers = re.findall(r"Word (\d+)", browser.text())
        self.submit("Confirm", {f"Word {each}": words[int(each) - 1] for each in numbers})
        browser.wait("Sign and join")
        assert "Get tokens" not in self.tasks()
        browser.press("Continue")
        browser.wait("Sign and join")

    def find_account(self) -> None:
        """an empty wallet is led to the account that lists its key"""
        key = self.browser.run("""sessionStorage.clear();
            return (await import('./js/model/session.js')).keyring[0].publicKey""")
        assert "Get tokens" in self.tasks()
        self.net.send(f"account create --keys {key},nora --threshold 1 --name shared", "nora")
        self.browser.open(self.page, "Find your account")

    def work_in_committees(self) -> None:
        """funded committees give tasks without a switch of accounts"""
        browser, tasks = self.browser, self.tasks()
        equal(re.findall("Wages|Trophy|Prize|design", tasks), ["Wages", "Trophy", "design"])
        self.audit.inspect("duties")
        browser.tap("Review as jury: Milestone")
        browser.tap("Approve milestone")
        browser.tap("Open motion")
        browser.wait("Motion opened")
        self.go(f"streams/{GRANT}")
        self.audit.inspect("grant-pending", "A motion to pay this milestone is open")
        assert "design" not in self.tasks()
        browser.tap("Review as Alice Ash: Motion")
        browser.tap("Approve and execute")
        browser.wait("Motion executed")
        assert "Alice Ash" in browser.text("#switcher summary")
        browser.tap("See the committee")
        browser.tap(f"Pay from Budget {BUDGET}")
        browser.wait("Pay from this budget")

    def read_reply(self) -> None:
        """a reply is a task until it is read"""
        browser = self.browser
        assert "1 reply to you" in self.tasks()
        browser.tap("Read")
        browser.wait("Paul Pereira", "#comment2:focus")
        browser.open(self.page, "To do")
        assert "reply" not in browser.text(".tasks")

    def claim_refunds(self) -> None:
        """one transaction claims four refunds"""
        self.browser.tap("Claim as Alice Ash: 4 deposit refunds")
        self.audit.inspect("refunds", "Claim your deposits")
        sign(self.browser, "Claimed")
        latest = self.net.node.get(f"accounts/{self.net.accounts['alice']}/history?kind=votes")
        equal(latest["items"][0]["actions"], ["claimDeposit"] * 4)
        assert "refund" not in self.tasks()

    def propose_a_delay(self) -> None:
        """without a delay, an elected committee's page warns and offers the remedy"""
        browser = self.browser
        self.go(f"committees/{self.net.node.get('committees?elected=1')['items'][0]['address']}")
        self.audit.inspect("no-delay", "holders cannot stop a payment")
        browser.tap("Propose a delay of 3 days")
        self.submit("Review proposal", {"Title": "Let motions wait"})
        self.audit.inspect("delay-review", "How long an elected committee")
        sign(browser, "Proposal submitted")
        (action,) = self.net.node.get(f"gov/proposals/{POLL + 1}")["actions"]
        equal((action["name"], action["text"]), ("gov.committeeDelay", "3d"))


CHAPTERS = (
    Member.interrupt_joining,
    Member.find_account,
    Member.restore_wallet,
    Member.work_in_committees,
    Member.read_reply,
    Member.claim_refunds,
    Member.propose_a_delay,
)


def main() -> None:
    with Cooperative() as net:
        net.launch("rehearsal", {"api.exempt": "127.0.0.1"})
        play([fund_committees], net)
        with Proxy(net.node.api) as page, Browser() as browser:
            browser.allowed.add(page.host)
            audit = Audit(browser)
            play(CHAPTERS, Member(audit, net, page.address))
            browser.check()
    equal(audit.faults, [])
    step("done")


if __name__ == "__main__":
    main()
