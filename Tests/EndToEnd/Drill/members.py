"""The members' work across a restart. Alice uses the browser, and the others use the CLI."""

import signal
from urllib.parse import urlsplit

import accounting
from harness import api
from harness.dao import ALT
from harness.expect import equal, wait_for
from harness.proxy import serve
from harness.steps import step
from Operators.restart import DAY, address
from Page.journeys.restart import Member

STAFF = [address(n + 1) for n in range(140)]
BATCH = 64
WAGE = 7
GRANT = 100
INVOICE = 20


class Members:
    def __init__(self, net, page, browser):
        self.net, self.alice, self.month = net, Member(net, page, browser), 1
        self.allocations = api.balances(net.node, 0)
        self.grants = []

    def settle_in(self):
        net = self.net
        for name in "bob", "carol", "treasurer":
            net.accounts[name] = net.run(f"keys new {name} --unencrypted")["address"]
            net.send(f"send {name} 10000alt", "alice")
        net.send("stake delegate v1 1000alt", "alice")
        net.send("committee create crew --members bob,carol,treasurer --threshold 2", "bob")
        net.approve("vesting bob 2000alt --over 365d --cliff 20d")
        net.pass_days_until(net.approve("budget crew 1000alt --expires 365d"), "executed")
        self.vesting, self.budget = sorted(each["id"] for each in net.items("streams"))
        (net.directory / "staff.csv").write_text("".join(f"{each},{WAGE}\n" for each in STAFF))
        self.alice.hash = net.archive.status()["genesisHash"]
        self.alice.restore_the_wallet()
        self.alice.browser.leave()

    @property
    def payroll(self):
        return f"send --csv staff.csv --memo 'Month {self.month}' --from treasurer --yes --verify"

    def wages(self):
        held = {each["account"]: int(each["amount"]) for each in self.net.items("balances")}
        return [held.get(each, 0) for each in STAFF]

    def pay_one_batch(self):
        """Kills the CLI before it learns that the node has its transaction."""
        net, expected = self.net, sum(self.wages()) + BATCH * WAGE * ALT

        def relay(request):
            if urlsplit(request.path).path != "/v1/txs":
                return request.relay(net.node)
            with request.forward(net.node):
                client.kill()

        with serve(relay) as proxy, net.background(f"{self.payroll} --node {proxy}") as client:
            equal(client.wait(240), -signal.SIGKILL)
        wait_for("the batch", lambda: sum(self.wages()) == expected)

    def start_work(self):
        """Leaves a vote, a motion, an invitation and two payrolls open.

        Returns a height between the first and the second batch of both payrolls.
        """
        net = self.net
        self.grant = net.approve(f"spend carol {GRANT}alt --title 'Grant {self.month}'")
        net.send(f"gov comment {self.grant} Agreed", "v2")
        opened = net.send(f"stream pay {self.budget} v3 {INVOICE}alt --as crew", "bob")
        self.motion = next(event["motion"] for event in opened["events"] if "motion" in event)
        self.alice.invite()
        self.pay_one_batch()
        self.alice.start_the_payroll()
        self.alice.browser.leave()
        self.pay_one_batch()
        step("the disaster strikes")
        return self.alice.height

    def open_the_wallets(self):
        self.net.output("account show treasurer --verify")
        self.alice.browser.open(f"{self.alice.page}/#/wallet")
        self.alice.browser.wait("Verified against block", "footer")
        self.alice.browser.leave()

    def follow(self, genesis_hash):
        step("members follow the restart")
        net, alice = self.net, self.alice
        net.expect_error(self.payroll, "genesis follow")
        net.output(f"genesis follow --genesis-hash {genesis_hash}")
        alice.old_hash, alice.hash = alice.hash, genesis_hash
        alice.browser.open(f"{alice.page}/#/wallet")
        alice.follow_restart()
        alice.browser.wait("Verified against block", "footer")
        alice.browser.leave()

    def finish_work(self, is_undone=False):
        net, alice = self.net, self.alice
        alice.vote_yes(self.grant, f"Grant {self.month}")
        assert net.archive.get(f"gov/proposals/{self.grant}/votes/{net.accounts['alice']}")[
            "ballot"
        ]
        alice.finish_the_payroll(is_undone)
        alice.redeem_the_invitation()
        alice.browser.leave()
        newcomer = {"origin": alice.page.replace("127.0.0.1", "localhost"), "storageTypes": "all"}
        alice.browser.driver.execute_cdp_cmd("Storage.clearDataForOrigin", newcomer)

        equal(len(net.output(self.payroll).splitlines()), 2 if is_undone else 1)
        # The CLI never saw the second batch confirmed, and the new chain has no old receipts.
        net.expect_error(self.payroll, "bulk.already_paid" if is_undone else "bulk.unknown")
        equal(set(self.wages()), {self.month * WAGE * ALT})
        before = net.balance("v3")
        net.send(f"committee approve {self.motion}", "carol")
        equal(net.balance("v3"), before + INVOICE * ALT)

    def live_for_a_month(self):
        step("30 days pass")
        net = self.net
        start, carol, bob = net.time(), net.balance("carol"), net.balance("bob")
        for _ in range(3):
            net.pass_days(10)
            self.open_the_wallets()  # Within the trusting period.
            net.assert_safe()
        assert net.time() - start >= 30 * DAY
        equal(net.balance("carol"), carol + GRANT * ALT)
        net.send(f"stream claim {self.vesting}", "bob")
        assert net.balance("bob") > bob + 100 * ALT
        self.grants.append(self.grant)
        for number in self.grants:
            (comment,) = net.items(f"gov/proposals/{number}/comments")
            equal((net.proposal_status(number), comment["text"]), ("executed", "Agreed"))
        step("the books balance")
        accounting.check(net, self.allocations)
        self.month += 1
