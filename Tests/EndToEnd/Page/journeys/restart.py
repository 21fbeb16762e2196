"""A browser keeps its wallet, payroll and invitations across a chain restart that drops blocks.

$SCREENSHOTS may name a directory for pictures.
"""

import csv
import shutil
import subprocess

from audit import Audit
from durability import ADDRESSES, CLICK, PAID
from harness.browser import Browser
from harness.cluster import Cluster
from harness.expect import equal, wait_for
from harness.steps import play, step
from proxy import WWW, Proxy

ROWS = 200  # The first transaction is kept, the next is dropped, and the rest are never sent.
PARAMETERS = {"consensus.epochLength": 4_000, "gov.textPeriod": "1d"}
RESTARTED = "The chain was restarted"
# Pays one transaction of the open list.
SEND_BATCH = """
const [index, done] = arguments;
const id = location.hash.split('/').at(-1);
import('./js/model/bulk/sender.js').then(async ({ planBatch, runStatus, sendBatch }) => {
  const { run } = await runStatus(id);
  await sendBatch(id, index, await planBatch(run, run.batches[index]));
}).then(done, (error) => done(error.message));
"""


class Member:
    def __init__(self, net, page, browser):
        self.net, self.node, self.page, self.browser = net, net.validators[0], page, browser
        script = ["--no-warnings", "--input-type=module", "-e", ADDRESSES]
        command = ["node", *script, WWW / "js/client/address.js", str(ROWS)]
        self.payees = subprocess.check_output(command, text=True).split()
        browser.look(360, "light")
        downloads = {"behavior": "allow", "downloadPath": str(net.directory)}
        browser.driver.execute_cdp_cmd("Browser.setDownloadBehavior", downloads)

    def click(self, label):
        wait_for(self.browser.text, lambda: self.browser.run(CLICK, [label]))

    def put(self, name, text):
        self.browser.run("document.getElementById(arguments[0]).value = arguments[1]", name, text)

    def choose_payroll(self, result):
        path = self.net.directory / "list.csv"
        path.write_text("address,amount\n" + "".join(f"{each},1\n" for each in self.payees))
        self.browser.open(f"{self.page}/#/payroll", "Review payments")
        self.browser.driver.find_element("id", "list").send_keys(str(path))
        self.put("memo", "Month 1")
        self.click("Review payments")
        self.browser.wait(result)

    def pay_batch(self, index):
        equal(self.browser.driver.execute_async_script(SEND_BATCH, index), None)

    def follow_restart(self):
        self.browser.wait(RESTARTED)
        assert self.hash not in self.browser.driver.page_source
        self.put("hash", self.old_hash)
        self.click("Follow this restart")
        self.browser.wait("This is not the hash")
        assert self.hash not in self.browser.driver.page_source
        self.put("hash", self.hash)
        self.click("Follow this restart")

    def restore_the_wallet(self):
        self.browser.open(f"{self.page}/#/wallet?new")
        self.click("Restore a wallet")
        self.put("phrase", self.net.output("keys export alice -q"))
        self.put("name", "alice")
        self.click("Restore")
        self.browser.wait("Your wallet is ready")

    def invite(self):
        self.browser.open(f"{self.page}/#/invitations", "Invite members")
        self.put("amount", "3000")
        self.click("Review invitations")
        self.click("Download links")
        self.click("Sign and send")
        self.browser.wait("All invitations are funded")
        (file,) = self.net.directory.glob("invitations-*.csv")
        self.link = list(csv.reader(file.read_text().splitlines()))[1][-1]
        file.unlink()

    def start_the_payroll(self):
        self.choose_payroll("Signing account")
        self.pay_batch(0)
        self.height = self.node.height()
        self.pay_batch(1)
        self.browser.open(f"{self.page}/#/wallet")
        self.browser.wait("Verified against block", "footer")

    def restart_the_chain(self):
        self.old_hash = self.node.status()["genesisHash"]
        self.node.stop()
        self.node.output(f"snapshot create last.snapshot --height {self.height}")
        self.net.output(
            "genesis continue last.snapshot --genesis genesis.json --write-to new.json "
            "--without v2 --pause contracts=1h --cancel 2"
        )
        self.node.output("snapshot restore last.snapshot --genesis new.json --yes")
        shutil.rmtree(self.net.directory / "wallet/light", ignore_errors=True)
        self.net.start(self.node)
        self.hash = self.node.status()["genesisHash"]

    def confirm_the_restart(self):
        self.browser.wait(RESTARTED)  # The tab has stayed open.
        audit = Audit(self.browser)
        self.browser.open(f"{self.page}/#/network", RESTARTED)
        for text in f"Block {self.height},", "At least", "“v2”", "90.9%", "Proposal 2 is cancelled":
            self.browser.wait(text)
        equal(audit.find_faults(), [])
        self.browser.screenshot("restart")
        self.follow_restart()
        self.browser.wait("Light client")

    def vote(self):
        self.browser.open(f"{self.page}/#/proposals/2", "Cancelled by a chain restart")
        self.browser.open(f"{self.page}/#/proposals/1", "Lunch?")
        self.browser.wait("Verified against block", "footer")
        assert "Could not verify" not in self.browser.text("footer")
        self.browser.press("Yes")
        self.click("Sign and send")
        self.browser.wait("Vote recorded")

    def finish_the_payroll(self):
        self.choose_payroll(f"64 of {ROWS} rows")
        self.browser.wait("Undone by the chain restart")
        self.click("Sign and send")
        self.browser.wait(PAID)
        for payee in self.payees:
            (balance,) = self.node.get(f"accounts/{payee}")["balances"]
            equal(int(balance["amount"]), 1_000_000)

    def redeem_the_invitation(self):
        self.browser.open(f"{self.page}/#/invitations", "Link 1")
        # Another origin has its own storage, as a new member's browser does.
        self.browser.open(self.link.replace("127.0.0.1", "localhost"))
        self.follow_restart()
        self.click("Create my account")
        self.browser.wait("Write down")
        words = self.browser.text(".words").split()
        self.click("I wrote it down")
        self.browser.wait("Enter these three words")
        names = "return [...document.querySelectorAll('[name^=word]')].map(({ name }) => name)"
        for name in self.browser.run(names):
            self.put(name, words[int(name.removeprefix("word"))])
        self.click("Confirm")
        self.click("Sign and join")
        self.browser.wait("You have staked")


def tell():
    with Cluster("restart") as net:
        node, _ = net.found((100_000, 10_000), kind="dev", parameters=PARAMETERS)
        net.start(node)
        net.send("stake delegate v1 100alt", "alice")
        for title in "Lunch?", "Dinner?":
            net.send(f"gov propose text {title}", "v1")
        with Proxy(node.api) as page, Browser() as browser:
            user = Member(net, page.address, browser)
            play((user.restore_the_wallet, user.invite, user.start_the_payroll))
            play((user.restart_the_chain, user.confirm_the_restart))
            play((user.vote, user.finish_the_payroll, user.redeem_the_invitation))
    step("done")


if __name__ == "__main__":
    tell()
