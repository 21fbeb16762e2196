"""Every payment is made exactly once, despite crashes, a full disk, a bad network and false errors.

$SEED changes the random crashes and losses. $SCREENSHOTS may name a directory for pictures.
"""

import csv
import itertools
import json
import os
import random
import subprocess
import threading
import time
from collections import Counter
from contextlib import contextmanager

from harness import api
from harness.browser import Browser
from harness.devnet import Devnet
from harness.expect import equal, wait_for
from harness.lossy import LossyProxy
from harness.proxy import Server
from harness.steps import IS_LONG, play, step
from proxy import WWW, Proxy

SEED = int(os.environ.get("SEED", "4"))
ROWS = 200 if IS_LONG else 130  # A transaction pays 64.
PAID = "This list is paid in full"
UNSAVED = "Cannot save in this browser"
REFUSAL = "The amount is too high."
ADDRESSES = """
const { addressText } = await import(process.argv[1]);
for (let n = 1; n <= process.argv[2]; n += 1)
  console.log(addressText(new Uint8Array(32).fill(7).fill(n >> 8, 0, 1).fill(n, 1, 2), 'alth'));
"""
# Clicks the first of some buttons that the screen offers, and returns its label.
CLICK = """
const buttons = [...document.querySelectorAll('main button:enabled')];
const found = arguments[0].map((label) => buttons.find((each) => each.innerText.trim() === label))
  .find((each) => each?.checkVisibility());
found?.click();
return found?.innerText.trim();
"""
# Leaves the records as release 0.3 stored them.
DOWNGRADE = """
const [done] = arguments;
import('./js/model/storage.js').then(async ({ transact }) => {
  for (const { id, value } of await transact('records', 'readonly', (all) => all.getAll())) {
    const text = JSON.stringify(value, (name, part) => (name === 'createdAtMs' ? undefined : part));
    if (!id.startsWith('payments')) localStorage.setItem(id, id === 'account' ? value : text);
  }
  indexedDB.deleteDatabase('althing-records').onsuccess = () => done();
});
"""


class Tripwire(Server):
    """A proxy that stops relaying API calls at a chosen one, and tells the test."""

    def __init__(self, node):
        super().__init__(self.relay)
        self.node, self.mutex, self.trap = node, threading.Lock(), None
        self.tripped, self.released = threading.Event(), threading.Event()
        self.kept = None

    @contextmanager
    def refusing(self):
        """Refuses submissions, and yields the list of their bytes."""
        self.kept = []
        try:
            yield self.kept
        finally:
            self.kept = None

    @contextmanager
    def armed(self, prefix, count, is_delivered):
        """Stops at the `count`th call with this prefix, before or after the node sees it."""
        self.tripped, self.released = threading.Event(), threading.Event()
        self.trap = [prefix, count, is_delivered]
        try:
            yield self.tripped
        finally:
            self.trap = None
            self.released.set()

    def relay(self, request):
        if self.kept is not None and request.path.startswith("/v1/txs?"):
            self.kept.append(request.body)
            request.reply(422, json.dumps({"code": "tx.invalid", "detail": REFUSAL}).encode())
            return
        with self.mutex:
            trap, tripped, released = self.trap, self.tripped, self.released
            if is_watched := trap and request.path.startswith(trap[0]):
                trap[1] -= 1
            left = trap[1] if is_watched else 1
        if left > 0:
            request.relay(self.node)
            return
        if left == 0:
            if trap[2]:
                with request.forward(self.node) as response:
                    response.read()
            tripped.set()
        released.wait()


class Treasurer:
    def __init__(self, net, wire, lossy):
        self.net, self.wire, self.lossy, self.page = net, wire, lossy, wire.address
        self.random, self.browser = random.Random(SEED), None
        self.sender = net.address("alice")
        script = ["--no-warnings", "--input-type=module", "-e", ADDRESSES]
        command = ["node", *script, WWW / "js/client/address.js", str(ROWS)]
        self.payees = subprocess.check_output(command, text=True).split()
        self.start()

    def start(self):
        self.browser = Browser(self.net.directory / "profile")
        self.browser.look(360, "light")
        self.browser.driver.execute_cdp_cmd(
            "Browser.setDownloadBehavior",
            {"behavior": "allow", "downloadPath": str(self.net.directory)},
        )

    def crash(self):
        self.browser.kill()
        self.start()

    def click(self, *labels):
        return wait_for(self.browser.text, lambda: self.browser.run(CLICK, labels))

    def put(self, name, text):
        self.browser.run("document.getElementById(arguments[0]).value = arguments[1]", name, text)

    def see(self, name, text, selector="main"):
        self.browser.wait(text, selector)
        self.browser.check_width()
        self.browser.screenshot(name)

    def restore(self, name, result="Your wallet is ready"):
        self.browser.open(f"{self.page}/#/wallet?new")
        self.click("Restore a wallet")
        self.put("phrase", self.net.output(f"keys export {name} -q"))
        self.put("name", name)
        self.click("Restore")
        self.browser.wait(result)

    def upload(self, lines):
        path = self.net.directory / "list.csv"
        path.write_text("\n".join(lines) + "\n")
        self.put("list", "")
        self.browser.driver.find_element("id", "list").send_keys(str(path))

    def fill_payroll(self, amount, note, first=0):
        self.upload(["address,amount", *(f"{each},{amount}" for each in self.payees[first:])])
        self.put("memo", note)

    def choose_payroll(self, amount, note, result="Signing account", first=0):
        self.browser.open(f"{self.page}/#/payroll", "Review payments")
        self.fill_payroll(amount, note, first)
        self.click("Review payments")
        self.browser.wait(result)

    def events(self, kind):
        history = self.net.items(f"accounts/{self.sender}/history")
        return [event for item in history for event in item["events"] if event["type"] == kind]

    def paid(self, amount):
        """How often each account has received this many ALT. Each chapter has its own amounts."""
        units = str(amount * 10**6)
        return Counter(each["to"] for each in self.events("transferred") if each["amount"] == units)

    def send_until(self, count, is_delivered):
        """Signs, and stops at the `count`th submission."""
        with self.wire.armed("/v1/txs?", count, is_delivered) as tripped:
            self.click("Sign and send")
            wait_for(self.browser.text, tripped.is_set)
            self.crash()

    def set_quota(self, **size):
        self.browser.driver.execute_cdp_cmd(
            "Storage.overrideQuotaForOrigin", {"origin": self.page, **size}
        )

    def crash_during_payroll(self):
        # Were the choice of wallet lost, the list would be paid again from the other account.
        for name in ("alice", "bob", "alice") if IS_LONG else ("alice",):
            self.restore(name)
        self.choose_payroll(1, "March")
        self.send_until(1, is_delivered=True)
        self.choose_payroll(1, "March", f"64 of {ROWS} rows")
        for _ in range(6 if IS_LONG else 1):
            if PAID in self.browser.text():
                break
            # A transaction takes about five calls, and is stored just before the last.
            trap = "/v1/", self.random.randint(1, 8), self.random.random() < 0.5
            with self.wire.armed(*trap) as tripped:
                self.click("Sign and send")
                wait_for(self.browser.text, lambda: tripped.is_set() or PAID in self.browser.text())
                self.crash()
            self.choose_payroll(1, "March")
        self.finish()
        equal(self.paid(1), Counter(self.payees))

    def crash_at_random_times(self):
        """Also hits the moments between requests, such as a commit."""
        self.choose_payroll(2, "April")
        for _ in range(6):
            if PAID in self.browser.text():
                break
            self.click("Sign and send")
            time.sleep(self.random.uniform(0, 0.8))
            self.crash()
            self.choose_payroll(2, "April")
        self.finish()
        equal(self.paid(2), Counter(self.payees))

    def finish(self, result=PAID):
        """Does what the screen offers until it reports the result."""

        def is_done():
            if result in self.browser.text():
                return True
            offers = "Reload", "Resend", "Check again", "Try again", "Sign and send"
            self.browser.run(CLICK, offers)
            return False

        wait_for(self.browser.text, is_done)

    def crash_during_single_payments(self):
        for amount, is_delivered in ((3, True), (4, False)):
            url = f"{self.page}/#/do/send?to={self.payees[0]}&amount={amount}"
            self.browser.open(url)
            self.send_until(1, is_delivered)
            self.browser.open(url)
            if not is_delivered:
                self.see("payment-unconfirmed", "signed, but not confirmed")
                self.click("Resend")
                self.browser.wait("Transfer complete")
                self.browser.open(url)
            self.see("payment-made", "You have already made this payment")
            equal(self.paid(amount), {self.payees[0]: 1})
        self.click("Make another payment")
        self.finish("Transfer complete")
        equal(self.paid(4), {self.payees[0]: 2})

    def correct_a_refused_payment(self):
        payee = self.payees[0]

        def review(amount, text="Sign and send"):
            self.browser.open(f"{self.page}/#/do/send?to={payee}&amount={amount}", text)

        def refuse(amount):
            review(amount)
            with self.wire.refusing() as kept:
                self.click("Sign and send")
                self.browser.wait(REFUSAL)
            return kept[0]

        refuse(21)
        review(22)
        self.finish("Transfer complete")

        api.post(self.net.node, "txs?wait=final", refuse(23))
        self.crash()
        review(24, "was executed, although the node refused it")
        self.see("refusal-review", "The new transaction is not signed")
        assert "Sign and send" not in self.browser.text()
        self.browser.press("See the earlier transaction")
        self.see("refusal-outcome", "Succeeded")
        self.browser.wait("23 ALT")
        self.click("Continue")
        self.finish("Transfer complete")
        equal([self.paid(amount)[payee] for amount in range(21, 25)], [0, 1, 1, 1])

    def correct_a_list_of_release_03(self):
        self.choose_payroll(5, "May")
        self.send_until(1, is_delivered=True)
        self.browser.open(self.page)
        self.browser.driver.execute_async_script(DOWNGRADE)
        self.browser.open(self.page)
        wait_for("the migration", lambda: not self.browser.run("return localStorage.account"))
        self.crash()
        self.choose_payroll(6, "May", "already paid or signed for 64 of these")
        self.see("overlap", "Line 2 (")
        self.choose_payroll(6, "May", first=64)
        self.see("remainder", "Another list from this account is unfinished")
        self.finish()
        self.choose_payroll(5, "May", PAID)
        equal((self.paid(5), self.paid(6)), (Counter(self.payees[:64]), Counter(self.payees[64:])))

    def pay_from_two_tabs(self):
        driver, payment = self.browser.driver, f"/#/do/send?to={self.payees[0]}&amount=8"

        def race(url, results):
            tabs = []
            for _ in results:
                driver.switch_to.new_window("window")
                self.browser.open(url, "Sign and send")
                tabs.append(driver.current_window_handle)
            for tab in tabs:
                driver.switch_to.window(tab)
                self.click("Sign and send")
            shown = []
            for tab in tabs:
                driver.switch_to.window(tab)
                shown += wait_for(self.browser.text, lambda: self.showing(results))
                self.browser.screenshot(f"tab-{len(shown)}")
                driver.close()
            driver.switch_to.window(driver.window_handles[0])
            equal(sorted(shown), sorted(results))

        self.choose_payroll(7, "June")
        race(driver.current_url, [PAID, PAID])
        equal(self.paid(7), Counter(self.payees))
        race(self.page + payment, ["Transfer complete", "already signed the same transaction"])
        equal(self.paid(8), {self.payees[0]: 1})

    def showing(self, texts):
        return [text for text in set(texts) if text in self.browser.text()]

    def crash_during_invitations(self):

        def choose(names, result):
            self.browser.open(f"{self.page}/#/invitations", "Review invitations")
            self.upload(["name,e-mail,amount", *(f"{name},{name}@a.test,2" for name in names)])
            self.click("Review invitations")
            self.browser.wait(result)

        def download():
            self.click("Download links")
            (file,) = wait_for(
                "a download", lambda: [*self.net.directory.glob("invitations-*.csv")]
            )
            rows = list(csv.DictReader(file.read_text("utf-8-sig").splitlines()))
            file.unlink()
            return {row["name"]: row["link"] for row in rows}

        names = [f"member{number}" for number in range(70)]
        choose(names, "Fund 70 invitations")
        links = download()
        self.send_until(1, is_delivered=True)
        choose(reversed(names), "64 of 70 rows")
        equal(download(), links)
        choose(["late", *names], "Fund 7 invitations")
        self.see("skipped", "so skipped: 64")
        assert download().items() > {name: links[name] for name in names[64:]}.items()
        self.finish("All invitations are funded")
        choose(names, "already invited everyone")
        self.see("all-invited", "Open earlier list 2")
        self.net.output("invite cancel 1 --from alice -y")
        choose(names, "Fund 1 invitation")
        equal(list(download()), names[:1])
        equal(len(self.events("invitationCreated")), 71)
        # Unlike a cancellation, an expiry has no receipt proof.
        self.net.skip(31)
        wait_for("the refunds", lambda: len(self.events("invitationReturned")) == 71)
        choose(names[1:3], "were refunded, but gives no proof")
        self.see("unproven-refund", "Skip these people")
        self.click("Invite them again")
        self.browser.wait("Fund 2 invitations")

    def fill_the_disk(self):
        self.choose_payroll(9, "July")
        review = self.browser.driver.current_url
        # Chromium checks the quota again only after a restart.
        self.crash()
        self.set_quota(quotaSize=1)
        before = self.net.get(f"accounts/{self.sender}")["pendingSequence"]
        for name, url in (
            ("full-list", review),
            ("full-payment", f"{self.page}/#/do/send?to={self.payees[0]}&amount=9"),
        ):
            self.browser.open(url)
            self.click("Sign and send")
            self.see(name, UNSAVED)
        equal(self.net.get(f"accounts/{self.sender}")["pendingSequence"], before)
        self.restore("carol", UNSAVED)
        self.see("full-wallet", "The wallet is not set up")
        self.browser.go("#/book", "Address book")
        self.put("0.address", self.payees[0])
        self.put("0.name", "Pat")
        self.click("Save")
        self.see("full-book", UNSAVED, "#notice")
        self.set_quota()
        self.browser.open(review)
        self.finish()
        equal(self.paid(9), Counter(self.payees))

    def lose_requests_and_responses(self):
        self.page, self.lossy.rate = self.lossy.address, 0
        self.restore("alice")
        self.browser.open(f"{self.page}/#/payroll", "Review payments")
        self.fill_payroll(10, "August")
        self.click("Review payments")
        self.browser.wait("Signing account")
        self.lossy.rate, self.lossy.submission_rate = 0.08, 0.5

        def has_lost_both():
            return {"request lost", "response lost"} <= set(self.lossy.submissions)

        self.finish()
        equal(self.paid(10), Counter(self.payees))
        step(f"list submissions: {dict(self.lossy.submissions)}")
        self.lossy.submissions.clear()
        for amount in itertools.count(11):
            self.browser.go(f"#/do/send?to={self.payees[0]}&amount={amount}", "")
            wait_for(self.browser.text, lambda: not self.showing([PAID, "Transfer complete"]))
            self.finish("Transfer complete")
            equal(self.paid(amount), {self.payees[0]: 1})
            if has_lost_both() and (amount > 16 or not IS_LONG):
                break
        step(f"single submissions: {dict(self.lossy.submissions)}, calls: {dict(self.lossy.calls)}")


def tell():
    with (
        Devnet("durability") as net,
        Proxy(net.node) as page,
        Tripwire(page.address) as wire,
        LossyProxy(page.address, SEED) as lossy,
    ):
        step(f"seed {SEED}")
        net.up()
        net.remove_genesis_names()
        net.wait_for_block(2)
        user = Treasurer(net, wire, lossy)
        long = (
            user.crash_at_random_times,
            user.crash_during_single_payments,
            user.correct_a_list_of_release_03,
            user.pay_from_two_tabs,
            user.crash_during_invitations,
        )
        chapters = (
            user.crash_during_payroll,
            user.correct_a_refused_payment,
            *long,
            user.fill_the_disk,
        )
        try:
            play((*chapters, user.lose_requests_and_responses), long=long)
        finally:
            user.browser.__exit__()
    step("done")


if __name__ == "__main__":
    tell()
