"""A new person uses the page: a wallet, tokens, stake, a representative, a proposal, a vote.

Everything happens in a real browser, by keyboard alone, against a devnet of $ALTHING with mainnet
rules. Later steps run with one validator down, against a Byzantine node, and over HTTPS.
"""

import contextlib
import json
import random
import re

from selenium.webdriver.common.keys import Keys

import governance
from harness.api import post
from harness.browser import Browser
from harness.devnet import Devnet
from harness.expect import wait_for
from harness.nginx import start_nginx
from harness.steps import IS_LONG, long_step, step
from proxy import Proxy

NAME = "page.test"
WARM_UP_DAYS = 7 if IS_LONG else 2  # Warping a day takes four epochs.
WARM_UP = f"after a warm-up of {WARM_UP_DAYS} days"
DESCRIPTIONS = """
import('./js/model/light/seal.js')
  .then((seal) => arguments[0](Object.keys(seal.descriptions).length));
"""


def sign(browser, result):
    """The review says what will happen; the key signs, and the chain does it."""
    browser.wait("Signing account")
    browser.press("Sign and send")
    browser.wait(result)
    assert "Unknown to this node" not in browser.text()
    browser.check()


def short(address):
    return f"{address[:13]}…{address[-6:]}"


def add_contacts(browser, net, *names):
    """Adds accounts of the CLI to the address book of the open app, for the next screen."""
    for name in names:
        browser.run("return import('./js/model/session.js')"
                    ".then(({ callIt }) => callIt(...arguments))", net.address(name), name)


# What people do


def make_wallet(browser, net):
    browser.open(net.page, "Open votes")
    browser.wait("signed by a validator quorum", "footer")
    assert "of 4 validators" not in browser.text("body")
    errors = browser.driver.execute_cdp_cmd("Page.getInstallabilityErrors", {})
    assert not errors["installabilityErrors"], errors
    # As in Firefox, while its question stands unanswered.
    browser.run("navigator.storage.persist = () => new Promise(() => {})")
    browser.press("Wallet")
    browser.wait("Create a wallet")
    browser.press("Create a wallet")
    browser.wait("Write down your recovery phrase")
    words = browser.run("return [...document.querySelectorAll('.words li')].map((e) => e.innerText)")
    assert len(words) == 24, words
    browser.press("I wrote it down")
    browser.wait("Confirm your recovery phrase")
    asked = browser.run("return [...document.querySelectorAll('[name^=word]')].map((e) => e.name)")
    assert len(asked) == 3, asked
    for name in asked:
        place = int(name.removeprefix("word"))
        browser.fill(f"Word {place + 1}", words[place])
    browser.press("Confirm")
    browser.wait("Your wallet is ready")
    address = browser.text("p.code")
    # The same words are the same account in the program.
    other = ("--home", net.home.parent / "paper")
    net.output("keys", "import", "paper", "--unencrypted", *other, stdin=" ".join(words) + "\n")
    assert address in net.output("keys", "show", "paper", *other), "The words lead elsewhere"
    browser.press("Open the wallet")
    browser.wait("This account has never been used")
    return address


def stake(browser, net):
    for _ in range(5):
        browser.open(f"{net.page}/#/devnet", "Get 1,000 ALT")
        browser.press("Get 1,000 ALT")
        browser.wait("Tokens sent to your wallet")
    browser.go("#/wallet", "5,000 ALT")
    browser.wait("Verified against block", "footer")
    browser.press("People")
    browser.wait("Members", "h1")
    browser.press("Validators")
    browser.wait("Staking timeline")
    browser.wait(WARM_UP)
    browser.fill("Amount", "2,000")
    browser.press("Review stake")
    browser.wait_for_mistake("is ambiguous. Write 2000 if")
    browser.replace("Amount", "2000,00")
    browser.press("Review stake")
    browser.wait("Stake 2,000 ALT")
    browser.wait(WARM_UP)
    sign(browser, "Stake delegated")
    browser.press("Open the wallet")
    # The shares may be worth a base unit less, which the summary must not round down to 1,999.
    browser.wait("Staked\n2,000 ALT")


def name_representative(browser, net):
    net.output("account describe --name Bob --from bob -y")
    browser.press("Vote delegation")
    browser.press("Delegate votes on Treasury")
    browser.wait("counts only when you vote")
    browser.fill("Representative 1", net.address("bob"))
    browser.press("Review")
    browser.wait("Delegate your votes")
    browser.wait(WARM_UP)
    sign(browser, "Representatives updated")
    browser.press("Open the wallet")
    browser.press("Vote delegation")
    browser.wait(f"“Bob” {short(net.address('bob'))} (100%)")


def propose(net, words):
    return net.output(f"gov propose {words}", "--from", "alice", "-y", "-q")


def warm_up(browser, net, earlier_poll):
    """A new chain opens only polls, which count the stake that was bonded before they opened."""
    def check_proposal(proposal, *texts):
        browser.open(f"{net.page}/#/proposals/{proposal}")
        if not net.get(f"gov/proposals/{proposal}")["actions"]:
            browser.wait("No votes yet.")
            browser.press("All thresholds")
        browser.press("Timeline")
        for text in texts:
            browser.wait(text)
        text = browser.text()
        assert "If the deposit is incomplete" not in text and "No invitations" not in text, text
        net.output("gov", "cancel", proposal, "--from", "alice", "-y")

    dates = set()
    for path in "", "wallet", f"proposals/{earlier_poll}":
        browser.open(f"{net.page}/#/{path}", "You can vote on new polls now")
        browser.screenshot(f"warming-{path[:8]}")
        dates.update(re.findall(r"other proposals that open after (\d+ \w+)", browser.text()))
    assert len(dates) == 1 and "Stake for future" not in browser.text(), dates
    check_proposal(earlier_poll, "Your voting power\n\nNone", "You can vote on new polls now",
                   "can get a second call", "of the supply outside the treasury")
    check_proposal(propose(net, "text Later"), "Your voting power\n\n2,000 ALT")
    check_proposal(propose(net, "param staking.minDelegation=3alt"), "cannot open before about",
                   "The deposit is complete", "Voting has not opened yet")
    browser.check()
    # An open page reloads its data during a warp, which slows the warp down.
    browser.leave()
    net.output("devnet", "warp", f"{WARM_UP_DAYS}d")
    # The opening delay lasts two warm-ups from the end of the first epoch.
    net.skip(WARM_UP_DAYS + 1)
    browser.open(f"{net.page}/#/wallet", "Staked")


def decide(browser, net, name, value, period, timelock):
    """A parameter is changed: from the form to its execution. Durations are in days."""
    before = net.output("query", "params", name, "-q")
    browser.go(f"#/propose/param?name={name}", "Change a parameter")
    browser.fill("New value", value)
    browser.fill("Title", f"Use {value}")
    browser.press("Review proposal")
    browser.wait("Submit proposal")
    browser.press("Details and fee")
    browser.wait("Yes also needs")
    sign(browser, "Proposal submitted")
    browser.press("See the proposal")
    browser.wait("No votes yet.")
    browser.press("All thresholds")
    browser.wait("Minimum support: 0%")
    assert "can get a second call" not in browser.text(), browser.text()
    browser.press("Yes")
    browser.wait("Vote Yes")
    browser.press("Details and fee")
    browser.wait("With your Yes vote, it would")
    proposal = browser.run("return location.hash").split("id=")[1].split("&")[0]
    sign(browser, "Vote recorded")
    net.output("gov", "vote", proposal, "yes", "--from", "@validators", "-y")
    browser.press("See the proposal")
    browser.wait("Currently passing")
    net.skip(period)
    browser.wait("Executes in")
    assert net.output("query", "params", name, "-q") == before
    net.skip(timelock)
    browser.wait("The proposal passed and was executed")
    assert net.output("query", "params", name, "-q") == value
    browser.check()


def read_document(browser, net, folder):
    """A document is saved as it was proposed, and a voter is told where the node lacks it."""
    file = folder / "budget.csv"
    file.write_bytes(random.Random(1).randbytes(600_000))
    proposal = net.output("gov", "propose", "param", "gov.spendSmallDelay=8h", "--attach", file,
                          "--from", "alice", "-q")
    browser.driver.execute_cdp_cmd(
        "Browser.setDownloadBehavior", {"behavior": "allow", "downloadPath": str(folder / "saved")})
    browser.go(f"#/proposals/{proposal}", "600000 bytes, complete")
    browser.press("Download")
    saved = folder / "saved/budget.csv"
    wait_for(lambda: f"the document is not saved:\n{browser.text()}",
             lambda: saved.exists() and saved.read_bytes() == file.read_bytes())
    root = net.get(f"gov/proposals/{proposal}")["documents"][0]["root"]
    net.output("documents", "drop", root, "--home", net.home / "validator1")
    browser.go(f"#/do/vote?id={proposal}&answer=yes", "budget.csv: refused here")
    sign(browser, "Vote recorded")
    net.output("gov", "cancel", proposal, "--from", "alice", "-y")


def trade(browser, net, address):
    """A token is made, sent, and bought from a pool."""
    browser.open(f"{net.page}/#/token", "Create a token")
    for name, text in ("Name", "Gold"), ("Symbol", "gold"), ("Supply", "1000"):
        browser.fill(name, text)
    browser.press("Review")
    browser.wait("Storage deposit\n0.0296 ALT")
    sign(browser, "Token created")
    browser.open(f"{net.page}/#/send", "1,000 GOLD-1")
    for name, text in ("To", net.address("alice")), ("Asset", Keys.END), ("Amount", "500"):
        browser.fill(name, text)
    browser.press("Review")
    browser.wait("Send 500 GOLD-1")
    browser.wait("Storage deposit\n0.004 ALT")
    assert browser.text().count("0.004 ALT") == 1, browser.text()
    sign(browser, "Transfer complete")
    alice = ("--from", "alice", "-y", "-q")
    pool = net.output("contract", "deploy", "pool", "gold-1", "native", *alice)
    net.output("contract", "call", pool, "add", 0, "--pay", "500gold-1", "--pay", "500alt", *alice)
    browser.open(f"{net.page}/#/contracts/{pool}", "Call a method")
    browser.fill("Least", "9.5 GOLD-1")
    browser.press("Add row")
    browser.fill("Amount", "10")
    browser.press("Query")
    browser.wait("9775084")
    browser.press("Review call")
    browser.wait("9500000\n\nYou typed “9.5 GOLD-1”.")
    browser.wait(f"sent wallet {short(address)} 9.775084 GOLD-1")
    sign(browser, "Call executed")
    return pool


def read_chart(browser, net, pool):
    """A pool's price begins at 1, rises with the purchase, and falls a part of it with a sale."""
    net.output("contract", "call", pool, "swap", 1, "--pay", "4gold-1",
               "--home", net.home.parent / "paper", "--from", "paper", "-y")
    gold, alt, _ = (int(each["value"]) for each in
                    post(net.node, f"contracts/{pool}/query", {"method": "reserves"})["values"])
    high, last = 510 / (500 - 9.775084), alt / gold
    browser.open(f"{net.page}/#/contracts/{pool}")
    browser.wait(f"1 GOLD-1 = {last:.3f} ALT", "#price")
    browser.wait("Between 1.000 and 1.040 since")
    sale, purchase, first = (each["timeMs"] for each in
                             net.get(f"accounts/{pool}/history")["items"][:3])
    # Time runs from 0 to 95 and the last price lasts to 100; the highest price is at the top, 0.
    steps = [0, 100, 0, 100, 95 * (purchase - first) / (sale - first), 0,
             95, 100 * (high - last) / (high - 1), 100]
    path = browser.run("return document.querySelector('.chart path').getAttribute('d')")
    assert re.sub(r"[\d.]+", "", path) == "M,HVHVHVH", path
    for drawn, right in zip(re.findall(r"[\d.]+", path), steps):
        assert abs(float(drawn) - right) < 0.001, f"{path} has not the steps {steps}"
    browser.go(f"#/accounts/{pool}", "emitted “reserves” (")
    browser.wait(f": {gold}, ")
    browser.check()


def type_arguments(browser, net, pool):
    """Numbers and assets are typed as in a terminal, and the review has what is signed."""
    def choose(contract, method):
        browser.open(f"{net.page}/#/contracts/{contract}", "Call a method")
        # One letter: after a pause a list would take the next one for a new beginning.
        browser.fill("Method", method[0])

    choose(pool, "terms")
    browser.press("Query")
    browser.wait("x\nGOLD-1")
    browser.wait("y\nALT")

    choose(pool, "quote")
    browser.fill("Asset", "native")
    for slip, mistake in (("1.5", "Use a whole number"), ("0.0000001alt", "at most 6 decimal"),
                          ("10.0", "Invalid value"), ("+1h2h", "not a valid number"),
                          ("2027-02-31", "Invalid value"), (str(2**64), "too large")):
        browser.replace("Amount (u64)", slip)
        browser.press("Review call")
        browser.wait_for_mistake(mistake)
    browser.replace("Amount (u64)", "10alt")
    browser.press("Review call")
    browser.wait("“asset”\n0\n\nYou typed “native”.")
    browser.wait("“amount”\n10000000\n\nYou typed “10alt”.")

    def signed_for(text):
        choose(pool, "quote")
        browser.fill("Asset", "GOLD-1")
        browser.fill("Amount (u64)", text)
        browser.press("Review call")
        browser.wait("“asset”\n1\n\nYou typed “GOLD-1”.")
        assert (f"You typed “{text}”." in browser.text()) != text.isdigit(), browser.text()
        return int(re.search(r"“amount”\n(\d+)", browser.text())[1])

    for text, number in ("7000", 7000), ("1h30m", 5_400_000), ("2027-01-31", 1_801_353_600_000):
        assert signed_for(text) == number, text
    # The chain's clock counts, which is ahead of this machine's since it was warped.
    before = net.get("status")["timeMs"]
    moment = signed_for("+30d") - 30 * 86_400_000
    assert before <= moment <= net.get("status")["timeMs"], (before, moment)
    browser.check()


def read_calls(browser, net, pool):
    """A voter reads arguments as the code describes them, or as bytes where they do not fit."""
    def propose(*words):
        number = net.output("gov", "propose", *words, "--from", "alice", "-y", "-q")
        browser.open(f"{net.page}/#/proposals/{number}")
        return number

    def wait_for_claim(text):
        browser.wait("that its author describes as", ".fact")
        browser.wait(text, ".fact .unsure")

    swap = propose("call", pool, "swap", 1, "--pay", "5alt")
    browser.wait("The treasury calls “swap”")
    wait_for_claim("swap(least: 1)")
    browser.press("Raw arguments")
    browser.wait("0100000000000000")
    browser.wait("is unverified and may be false")
    browser.wait("Verified against block", "footer")
    browser.open(f"{net.page}/#/do/vote?id={swap}&answer=yes", "swap(least: 1)")

    def describe_otherwise(path, body):
        return body.replace(b'"u64"', b'"u8"') if path.startswith("/v1/codes/") else body

    with Proxy(net.node, change=describe_otherwise) as other:
        browser.allowed.add(other.host)
        browser.open(f"{other.address}/#/proposals/{swap}", "The treasury calls “swap”")
        # The bytes also stand there until the description has come.
        wait_for("The page does not ask for the description",
                 lambda: browser.driver.execute_async_script(DESCRIPTIONS))
        browser.wait("with the bytes 0100000000000000", ".fact")
        browser.leave()

    net.output("contract", "deploy", "fundraiser", "gold-1", 5, "+30d", "bob",
               "--from", "alice", "-y")
    propose("deploy", "fundraiser", "gold-1", 5, 4_000_000_000_000, "bob")
    bob = short(net.address("bob"))
    wait_for_claim(f"init(asset: GOLD-1, goal: 5, end: 4000000000000, to: “Bob” {bob})")
    browser.check()


def search(browser, net, pool):
    """Contracts and codes that a search finds lead somewhere; what is unknown is only named."""
    code = net.get(f"contracts/{pool}")["code"]
    found = [{"type": kind, "id": name, "title": f"A {kind}"}
             for kind, name in (("contract", pool), ("code", code), ("novelty", "1"))]

    def find(path, body):
        return json.dumps({"items": found}).encode() if path.startswith("/v1/search") else body

    with Proxy(net.node, change=find) as finder:
        browser.allowed.add(finder.host)
        for name, text in ("A contract", "Contract admin"), ("A code", f"the code {code}"):
            browser.open(f"{finder.address}/#/search?q=1", "A novelty")
            browser.press(name)
            browser.wait(text)
        assert browser.run("return document.querySelectorAll('tbody tr').length") == 1
        browser.leave()
    browser.check()


def borrow(browser, net):
    """A market shows its offers; a vault and a loan show the reader's position."""
    def contract(*words, sender="alice"):
        return net.output("contract", *words, "--from", sender, "-y", "-q")

    def look(address, *texts):
        browser.open(f"{net.page}/#/contracts/{address}")
        for text in texts:
            browser.wait(text)

    market = contract("deploy", "market")
    contract("call", market, "list", "native", "gold-1", 7000000, "--pay", "3alt")
    look(market, short(net.address("alice")), "3 ALT", "7 GOLD-1")
    prices = contract("deploy", "prices")
    contract("call", prices, "feeder", "alice", "true")
    contract("call", prices, "post", 1, 10**9)
    coin = contract("deploy", "coin", "native", prices, 1)
    lending = contract("deploy", "lending", "gold-1", "native", prices, 1)
    for words in ((coin, "open", "--pay", "20alt"), (coin, "draw", 10**7),
                  (lending, "pledge", "--pay", "30alt")):
        contract("call", *words, "--home", net.home.parent / "paper", sender="paper")
    look(coin, "20 ALT", "10 COIN-", "0.65 COIN-")
    look(lending, "30 ALT", "0 GOLD-1")
    assert "Liquidated" not in browser.text()
    browser.check()


# Whom the page trusts


def meet_liar(browser, net, address):
    """A node that says that an account has more than it has."""
    def lie(path, body):
        if not path.startswith(f"/v1/accounts/{address}?"):
            return body
        answer = json.loads(body)
        answer["balances"][0]["amount"] = "9000000000"
        return json.dumps(answer).encode()

    with Proxy(net.node, change=lie) as liar:
        browser.allowed.add(liar.host)
        browser.open(f"{liar.address}/#/accounts/{address}")
        browser.wait("This node returned false data", "#notice")
        browser.wait("has 9,000 ALT", "#notice")
        assert browser.run("return document.getElementById('notice').offsetHeight"), "It is not seen"
        browser.leave()
        browser.check()


def follow_link(browser, net):
    """The checkpoint of a link counts only if the person says so, and if the chain has it."""
    browser.open(f"{net.page}/", "Open votes")
    browser.wait("Verified against block", "footer")
    browser.leave()
    checkpoint = wait_for("The first epoch does not end", lambda: net.get("status")["checkpoint"])
    origin = "return JSON.parse(localStorage.chain).origin"
    for offered, result in (f"0:{'0' * 64}", "checkpoint does not match"), (checkpoint, checkpoint):
        browser.open(f"{net.page}/?checkpoint={offered}", "Your link contains a checkpoint")
        assert browser.run(origin) is None
        browser.press("Trust this checkpoint")
        browser.wait(result)
    assert browser.run(origin) == checkpoint
    browser.check()


def come_by_name(browser, net):
    """Behind nginx the page can hold a wallet by https alone; by http it says why it cannot."""
    net.configure(4, "api.hosts", NAME)
    net.output("devnet", "start", 4)
    net.wait_for_block(net.height(), 4)
    net.wait_synced(4)
    with Proxy(net.apis[4]) as proxy:
        secure, plain = start_nginx(net, NAME, proxy.host)
        browser.allowed |= {f"{NAME}:{secure}", f"{NAME}:{plain}"}
        browser.open(f"https://{NAME}:{secure}/#/wallet", f"The operator of {NAME}")
        browser.go("#/", "Open votes")
        browser.wait("Verified against block", "footer")
        browser.open(f"http://{NAME}:{plain}/#/wallet", "The wallet needs HTTPS")
        browser.press("If you run this node")
        browser.wait(f"ssh -L {plain}:localhost:{plain} {NAME}")
        browser.go("#/", "Open votes")
        browser.wait("disabled without HTTPS", "footer")
        browser.leave()
        browser.check()


@contextlib.contextmanager
def visit(*settings, rules="mainnet", is_cached=True, protocol=None):
    """A new browser in front of a new network; what it shows at a failure is kept."""
    with (Devnet("page") as net, Proxy(net.node, is_cached=is_cached) as page,
          Browser() as browser):
        net.up(*settings, rules=rules)
        if protocol:  # Removing the names then restarts the chain from this file.
            genesis = json.loads((net.home / "genesis.json").read_text())
            genesis["protocolVersion"] = protocol
            (net.home / "genesis.json").write_text(json.dumps(genesis))
        net.remove_genesis_names()
        net.page = page.address
        browser.allowed.add(page.host)
        try:
            # Pages ask for the newest block, and one of them shows the second.
            net.wait_for_block(2)
            net.wait_synced()
            assert net.get("chain").get("rules", "dev") == rules
            yield browser, net
        except BaseException:
            browser.driver.save_screenshot(net.directory / "failure.png")
            raise


def tell():
    step("a network with four validators")
    # The constitution track's default of 35 days would take minutes to warp.
    settings = "gov.constitutionConfirm=30m", "gov.constitutionPeriod=1h", "gov.constitutionDelay=1h"
    if not IS_LONG:
        settings += (f"staking.warmUp={WARM_UP_DAYS}d",)
    with visit(*settings) as (browser, net):
        step("a wallet")
        address = make_wallet(browser, net)
        step("tokens, stake, a representative")
        poll = propose(net, "text Early")
        stake(browser, net)
        name_representative(browser, net)
        step("stake warm-up")
        warm_up(browser, net, poll)
        step("a proposal, from the form to its execution")
        decide(browser, net, "staking.minDelegation", "2 alt", period=7, timelock=3)
        if long_step("the same while a validator is gone, and every proposal form"):
            net.output("devnet", "kill", 4)
            decide(browser, net, "gov.spendSmallDelay", "7h", period=1 / 24, timelock=1 / 24)
            governance.check_forms(browser)
        step("Markdown and the to-do list")
        governance.hold_poll(browser, net, sign)
        if long_step("proposal search"):
            governance.filter_proposals(browser, net)
        step("a token and a pool")
        pool = trade(browser, net, address)
        read_chart(browser, net, pool)
        if long_step("arguments of contracts: typed, and read by a voter"):
            type_arguments(browser, net, pool)
            read_calls(browser, net, pool)
            search(browser, net, pool)
        if long_step("offers and positions"):
            borrow(browser, net)
        if long_step("a proposal with a document"):
            read_document(browser, net, net.directory)
        step("a node that lies")
        meet_liar(browser, net, address)
        if long_step("https, under a name"):
            come_by_name(browser, net)
    if long_step("a link with a checkpoint"):
        with visit() as (browser, net):
            net.output("devnet", "warp", "1h")
            follow_link(browser, net)
    step("done")


if __name__ == "__main__":
    tell()
