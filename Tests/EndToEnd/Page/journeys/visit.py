"""A first visit does not grow with the membership, and a signature waits for the genesis.

$HOLDERS sets the number of genesis holders. $SCREENSHOTS may name a directory for pictures.
"""

import json
import os
import re
import subprocess
import threading

from audit import Audit
from durability import CLICK
from harness.browser import Browser
from harness.cluster import Cluster
from harness.expect import equal, wait_for
from harness.steps import play, step
from proxy import WWW, Proxy

HOLDERS = int(os.environ.get("HOLDERS", 3_000))
BUDGET_BYTES = 600_000
SETTINGS = {"disk.keep": "archive", "snapshots.interval": 0}
UNVERIFIED = "Not verified yet"
DOWNLOADING = "Downloading the genesis"
ADDRESSES = """
const { addressText } = await import(process.argv[1]);
const address = () => addressText(crypto.getRandomValues(new Uint8Array(32)), 'alth');
console.log(Array.from({ length: process.argv[2] }, address).join(' '));
"""
LIES = {"chainID": "demo-1", "kind": "test", "asset": {"symbol": "usd", "decimals": 9}}


class Liar(Proxy):
    """Overrides fields of responses, and sends half of the genesis until `resume` is set."""

    def __init__(self, node):
        super().__init__(node, self.lie)
        self.lies = {"/v1/chain": dict(LIES)}
        self.resume = threading.Event()

    def lie(self, path, body):
        if path not in self.lies:
            return body
        return json.dumps(json.loads(body) | self.lies[path]).encode()

    def relay(self, request):
        if request.path != "/v1/genesis":
            return super().relay(request)
        with request.forward(self.node) as response:
            body = response.read()
        request.start_stream()
        request.wfile.write(body[: len(body) // 2])
        self.resume.wait(25)
        return request.wfile.write(body[len(body) // 2 :])


class Visitor:
    def __init__(self, net, browser, payee):
        self.net, self.node, self.browser, self.payee = net, net.validators[0], browser, payee

    def traffic(self):
        """The genesis requests and the bytes received since the last call, including headers."""
        log = self.browser.driver.get_log("performance")
        events = [json.loads(entry["message"])["message"] for entry in log]

        def named(name):
            return [each["params"] for each in events if each["method"] == f"Network.{name}"]

        urls = [each["request"]["url"] for each in named("requestWillBeSent")]
        size = sum(each["encodedDataLength"] for each in named("loadingFinished"))
        print(f"{len(urls)} requests, {size / 1000:.0f} kB")
        return sum(url.endswith("/v1/genesis") for url in urls), size

    def see_unverified(self, name, text):
        browser = self.browser
        browser.wait(text)
        browser.wait(UNVERIFIED, "#notice")
        browser.wait("Nothing on this page is verified", "footer")
        claims = r"(?i)(?<!not )(?<!is )\bverified|Cannot load|unexpected error"
        equal(re.findall(claims, browser.run("return document.body.textContent")), [])
        browser.screenshot(name)

    def click(self, label):
        wait_for(self.browser.text, lambda: self.browser.run(CLICK, [label]))

    def put(self, name, text):
        self.browser.run("document.getElementById(arguments[0]).value = arguments[1]", name, text)

    def read(self):
        audit = Audit(self.browser)
        self.browser.open(self.node.api)
        self.see_unverified("visit-home", "Lunch?")
        self.browser.go("#/proposals/1", "You need a wallet")
        self.see_unverified("visit-proposal", "Lunch?")
        downloads, size = self.traffic()
        equal(downloads, 0)
        assert 0 < size <= BUDGET_BYTES, size
        equal(audit.find_faults(), [])

    def read_other_screens(self):
        alice, v1 = self.net.accounts["alice"], self.net.accounts["v1"]
        paths = f"""proposals treasury streams delegates committees validators blocks
            validators/{v1} accounts/{alice} blocks/{self.node.height()} epochs/0
            txs/{self.net.proposal} txs/{"0" * 64} assets assets/0 parameters search"""
        for path in paths.split():
            self.browser.run("document.querySelector('main h1').remove()")
            self.browser.run("location.hash = arguments[0]", f"#/{path}")
            wait_for(path, lambda: self.browser.text("main h1"))
            self.see_unverified(f"visit-{path.partition('/')[0]}", "")
        equal(self.traffic()[0], 0)
        equal(self.browser.run("return Object.keys(localStorage)"), [])

    def verify(self):
        self.browser.go("#/proposals/1", "Lunch?")
        self.browser.press("Verify (up to")
        self.browser.wait("Verified against block", "footer")
        equal(self.browser.text("#notice"), "")
        equal(self.traffic()[0], 1)
        self.browser.open(self.node.api)
        self.browser.wait("Verified against block", "footer")
        equal(self.traffic()[0], 0)

    def refuse_a_genesis_above_its_announced_size(self, liar):
        liar.lies["/v1/status"] = {"genesisBytes": 1_000}
        self.browser.open(liar.address, "larger than the node announced")
        del liar.lies["/v1/status"]
        self.traffic()

    def sign_with_the_true_decimals(self, liar):
        browser = self.browser
        browser.open(f"{liar.address}/#/accounts/{self.payee}")
        self.see_unverified("visit-lie", "USD")
        browser.run("location.hash = '#/wallet'")
        browser.wait(DOWNLOADING, "#notice")
        wait_for(
            "half", lambda: browser.run("return document.querySelector('progress').value") > 0.4
        )
        browser.wait("Loading…")
        browser.screenshot("visit-progress")
        # Neither a reading screen nor a form can overtake the download.
        for path in "#/", "#/send", "#/wallet":
            browser.go(path, "Loading…")
        liar.resume.set()
        self.click("Restore a wallet")
        self.put("phrase", self.net.output("keys export alice -q"))
        self.put("name", "alice")
        self.click("Restore")
        browser.wait("Your wallet is ready")
        before = self.balance()
        browser.go(f"#/do/send?to={self.payee}&amount=5", "5 ALT")
        self.click("Sign and send")
        wait_for(browser.text, lambda: self.balance() != before)
        equal(self.balance() - before, 5_000_000)
        equal(self.traffic()[0], 1)

    def load_the_genesis_for_a_wallet(self, liar):
        self.browser.run("localStorage.clear()")
        self.browser.open(f"{liar.address}/#/accounts/{self.payee}", "ALT")
        self.browser.wait("Verified against block", "footer")
        equal(self.traffic()[0], 1)

    def balance(self):
        return int(self.node.get(f"accounts/{self.payee}")["balances"][0]["amount"])


def add_holders(net):
    """Returns one of them."""
    script = ["--no-warnings", "--input-type=module", "-e", ADDRESSES]
    command = ["node", *script, WWW / "js/client/address.js", str(HOLDERS)]
    holders = subprocess.check_output(command, text=True).split()
    rows = "".join(f"{each},10\n" for each in holders)
    (net.directory / "holders.csv").write_text(f"address,amount\n{rows}")
    net.output("genesis add-accounts holders.csv --stake 50%")
    return holders[0]


def tell():
    with Cluster("visit") as net:
        holders = []
        net.found(settings=SETTINGS, edit_genesis=lambda: holders.append(add_holders(net)))
        net.start()
        net.proposal = net.send("gov propose text Lunch?", "v1")["hash"]
        node = net.validators[0]
        step(f"{HOLDERS} holders, a genesis of {node.status()['genesisBytes']} bytes")
        with Browser() as browser:
            user = Visitor(net, browser, *holders)
            play((user.read, user.read_other_screens, user.verify))
        # The audit's script buffers every response, which would hide the progress.
        with Liar(node.api) as liar, Browser() as browser:
            browser.look(360, "light")
            user = Visitor(net, browser, *holders)
            chapters = (
                user.refuse_a_genesis_above_its_announced_size,
                user.sign_with_the_true_decimals,
                user.load_the_genesis_for_a_wallet,
            )
            play(chapters, liar)
    step("done")


if __name__ == "__main__":
    tell()
