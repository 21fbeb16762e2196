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
PAYEES_PRECEDE = """
const button = [...document.querySelectorAll('main button')]
  .find((each) => each.innerText === arguments[0]);
const last = [...document.querySelectorAll('.payees')].at(-1);
return last.getBoundingClientRect().bottom <= button.getBoundingClientRect().top;
"""
ACT_AS_MEMBER = """
const { actAs, me } = await import('./js/model/session.js');
await actAs(me.id.split('.')[0]);
"""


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
        COUNCIL: "appoint council --members alice,nora,paul --threshold 2",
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

    def crew(self) -> str:
        return self.net.node.get(f"streams/{BUDGET}")["managed"]["manager"]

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

    def pay_a_list(self) -> None:
        """a payroll gets a dated title, and its payees come before each approval"""
        browser, net = self.browser, self.net
        payees = [net.accounts[name] for name in ("nora", "paul", "board", "v1", "v2")]
        file = net.directory / "wages.csv"
        file.write_text("address,amount\n" + "".join(f"{each},2\n" for each in payees))
        browser.tap("Pay a CSV list")
        browser.wait("CSV file")
        browser.driver.find_element("id", "list").send_keys(str(file))
        browser.tap("Review payments")
        self.audit.inspect("payroll-review", "Back to the budget")
        assert browser.run(PAYEES_PRECEDE, "Open motion")
        browser.tap("Open motion")
        browser.wait("Motion opened")
        title = net.node.get(f"committees/{self.crew()}/motions")["items"][0]["title"]
        assert re.fullmatch(r"Pay 5 recipients \(\d{4}-\d\d-\d\d\)", title), title
        net.send(f"stream pay {BUDGET} --csv {file} --memo May --as crew", "nora")
        motion = net.node.get(f"committees/{self.crew()}")["queue"][-1]
        browser.go(f"#/motions/{motion}", "Approve and execute")
        self.audit.inspect("payroll-motion")
        assert browser.run(PAYEES_PRECEDE, "Approve and execute")

    def invite_from_the_budget(self) -> None:
        """a committee without a balance funds invitations from its budget"""
        browser, net, crew = self.browser, self.net, self.crew()
        self.go(f"committees/{crew}")
        self.audit.inspect("committee-budget", "Available now: 490 ALT")
        browser.tap("Act as this committee")
        browser.wait("Accounts and tools")
        browser.go(f"#/do/send?to={net.accounts['paul']}&amount=5", "Budget 1 has 490 ALT")
        self.audit.inspect("committee-short")
        self.go("invitations")
        self.audit.inspect("invite-budget", "Pay from")
        assert "Ask another member" not in browser.text()
        self.submit("Review invitations", {"Amount per": "120", "Number of": "2"})
        self.audit.inspect("invite-budget-review", "refunded to its manager")
        browser.tap("Download links")
        browser.tap("Open motion")
        browser.wait("Motion opened")
        net.send(f"committee approve {net.node.get(f'committees/{crew}')['queue'][-1]}", "nora")
        funded = net.node.get(f"accounts/{crew}/invitations")["items"]
        equal([each["amount"] for each in funded], ["120000000"] * 2)
        equal(net.node.get(f"streams/{BUDGET}")["claimed"], "250000000")
        browser.run(ACT_AS_MEMBER)

    def refund_the_budget(self) -> None:
        """a refund has a warning, and does not raise the budget in the report"""
        browser = self.browser
        account = self.net.node.get(f"streams/{BUDGET}")["account"]
        browser.open(f"{self.page}/#/do/send?to={account}&amount=80", "Sign and send")
        self.audit.inspect("refund-review", "does not restore the allowance of budget 1")
        sign(browser, "Transfer complete")
        self.go("report?since=2020-01-01")
        self.audit.inspect("refund-report", "Income includes 80 ALT")
        assert re.search(r"Payroll\D+500\D+250\D+50%\D+80\D+330", browser.text()), browser.text()

    def see_a_new_seat(self) -> None:
        """a seat is announced until its committee is opened"""
        assert "You were appointed" in self.tasks()
        self.browser.tap("Open as Alice Ash: You were appointed")
        self.browser.wait("Propose a budget")
        self.browser.open(self.page, "To do")
        assert "appointed" not in self.browser.text(".tasks")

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

    def amend_the_charter(self) -> None:
        """the poll form offers a charter amendment"""
        browser = self.browser
        self.go("propose/text")
        browser.fill("Kind of poll", "C")
        self.audit.inspect("charter-form", "stricter rules", on_desktop=True)
        self.submit("Review proposal", {"Title": "Amend article 2"})
        self.audit.inspect("charter-review", "The charter is amended")
        sign(browser, "Proposal submitted")
        proposal = self.net.node.get(f"gov/proposals/{POLL + 1}")
        equal(
            (proposal["track"], proposal["actions"]), ("constitution", [{"type": "amendCharter"}])
        )

    def name_no_representatives(self) -> None:
        """an elected committee is not offered representatives"""
        browser = self.browser
        self.go(f"committees/{self.net.node.get('committees?elected=1')['items'][0]['address']}")
        browser.wait("Approved motions wait this long")
        browser.tap("Act as this committee")
        browser.wait("Accounts and tools")
        assert "#/represent" not in browser.run("return document.querySelector('main').innerHTML")
        browser.go("#/represent", "An elected committee cannot name representatives")
        browser.run(ACT_AS_MEMBER)

    def await_a_budget(self) -> None:
        """a committee whose budget is being decided is not told to propose one"""
        self.net.send("gov propose budget council 100alt --expires 90d", "nora")
        council = self.net.node.get("committees?elected=1")["items"][0]["address"]
        self.browser.open(f"{self.page}/#/committees/{council}", f"awaits proposal {POLL + 2}")
        self.audit.inspect("budget-proposed")
        assert "Propose a budget" not in self.browser.text()

    def spend_behind_another(self) -> None:
        """the proposer and the voters learn until when a spend must wait for another"""
        browser, first = self.browser, POLL + 3
        warning = f"If proposals {POLL + 2}, {first} execute first, this spend must wait"
        self.net.send("gov propose spend paul 1600000alt --title Pier", "nora")
        self.go("propose/spend")
        payment = {"Recipient": self.net.accounts["nora"], "Amount": "1600000", "Title": "Crane"}
        self.submit("Review proposal", payment)
        self.audit.inspect("outflow-review", warning)
        sign(browser, "Proposal submitted")
        for path in f"proposals/{first + 1}", f"do/vote?id={first + 1}&answer=yes":
            browser.go(f"#/{path}", warning)
            browser.wait(f"See proposal {first}")
            assert re.search(r"outflow limit until about .*\d{4}", browser.text()), browser.text()


CHAPTERS = (
    Member.interrupt_joining,
    Member.find_account,
    Member.restore_wallet,
    Member.work_in_committees,
    Member.pay_a_list,
    Member.invite_from_the_budget,
    Member.refund_the_budget,
    Member.see_a_new_seat,
    Member.read_reply,
    Member.claim_refunds,
    Member.amend_the_charter,
    Member.name_no_representatives,
    Member.await_a_budget,
    Member.spend_behind_another,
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
