"""A browser that trusts a block shows no balance, tally or status without a valid proof."""

import json
import threading

from forgeries import REFUSAL, Forger
from harness.browser import Browser
from harness.devnet import Devnet
from harness.expect import wait_for
from harness.steps import step

AMOUNT = "777777000000"
# How the forged amount, status and title would appear.
FORGED = "777,777", "Vetoed", "Forged"


def withhold(response):
    response.pop("proof", None)


def spoil(response):
    for record in response.get("proof", {}).get("records", []):
        record["proof"] = "0000"


def contradict(_):
    """Keeps the valid proof."""


def forge_balance(response):
    response["balances"][0]["amount"] = AMOUNT


def forge_tally(response):
    for proposal in response.get("items", [response]):
        proposal["tally"]["yes"] = AMOUNT
        proposal["title"] = "Forged"


def forge_status(response):
    for proposal in response.get("items", [response]):
        proposal["status"] = "vetoed"


def check_hidden(browser):
    text = browser.run("return document.querySelector('main').textContent")
    assert not any(each in text for each in FORGED), text


def refuse_forgeries(node, net):
    browser, alice = node.browser, f"accounts/{net.address('alice')}"
    for screen, route, forge in (
        (alice, alice, forge_balance),
        ("treasury", "treasury", forge_balance),
        ("", "treasury", forge_balance),
        ("", "gov/proposals", forge_tally),
        ("proposals", "gov/proposals", forge_status),
        ("proposals/1", "gov/proposals/1", forge_tally),
        ("proposals/1", "gov/proposals/1", forge_status),
        ("ballots/1", "gov/proposals/1", forge_tally),
    ):
        for tamper in withhold, spoil, contradict:
            node.show(screen, route, lambda each, edits=(forge, tamper): [f(each) for f in edits])
            check_hidden(browser)
            browser.wait(REFUSAL)
            if (screen, route) == ("", "treasury"):
                browser.wait("Lunch?")  # The rest of Home stays.
        browser.screenshot(f"withheld-{screen.partition('/')[0] or 'home'}-{forge.__name__}")
    node.change = lambda _, body: body
    browser.press("Reload")
    node.accepted("Lunch?")


def refuse_a_false_archive_record(node, net):
    """The node says that an open motion has no proof, as if it had ended before version 5."""
    net.output("committee create crew --members alice,bob --threshold 2 --from alice -y")
    (committee,) = net.items("committees", member=net.address("alice"))
    net.output(f"send {committee['address']} 20alt --from alice -y")
    net.output(f"send bob 1alt --as {committee['address']} --from alice -y")
    node.show("motions/1")
    node.accepted("1 of 2 approvals")

    def deny_the_proof(request):
        if request.path.startswith("/v1/motions/1?proof"):
            request.path = "/v1/motions/99"
        node.relay(request)

    node.respond = deny_the_proof
    ended = {"status": "executed", "endedHeight": 1, "endedAtMs": 1, "title": "Forged"}
    node.show("motions/1", "motions/1", lambda response: response.update(ended))
    check_hidden(node.browser)
    node.browser.wait(REFUSAL)
    node.respond = node.relay

    def add_to_the_history(page):
        if "proof" not in page:
            page["items"] = [net.get("motions/1") | ended]

    path = f"committees/{committee['address']}"
    node.show(path, f"{path}/motions", add_to_the_history)
    node.accepted("Open motions")
    check_hidden(node.browser)
    node.show("motions/99")
    node.browser.wait("Motion 99 does not exist")


def keep_the_verified_balance(node, net):
    """The node starts to lie while the screen is open."""
    browser, alice = node.browser, f"accounts/{net.address('alice')}"
    is_lying = threading.Event()
    node.show(alice, alice, lambda each: is_lying.is_set() and [forge_balance(each), spoil(each)])
    node.accepted("Available")
    is_lying.set()
    net.output("send bob 1alt --from alice -y")
    browser.wait(REFUSAL, "#notice")
    check_hidden(browser)
    is_lying.clear()
    net.output("send bob 2alt --from alice -y")
    wait_for("the notice to end", lambda: REFUSAL not in browser.text("#notice"))


def delay_the_check(node, is_first_visit):
    """Every page load needs an epoch proof before its first check."""
    browser, released = node.browser, threading.Event()

    def change(path, body):
        if path.startswith("/v1/epochs/"):
            released.wait(120)
        if not path.startswith("/v1/treasury?"):
            return body
        response = json.loads(body)
        forge_balance(response)
        return json.dumps(response).encode()

    browser.leave()
    node.change = change
    browser.driver.get(f"{node.address}/#/treasury")
    if is_first_visit:
        browser.wait(FORGED[0], ".verifying")
    else:
        browser.wait("Loading…")
        browser.run("return new Promise((done) => setTimeout(done, 2500))")
        check_hidden(browser)
    released.set()
    browser.wait(REFUSAL)
    check_hidden(browser)


with Devnet("withheld") as net, Browser() as browser:
    net.up("gov.textPeriod=1h", "staking.unbonding=2h")
    net.output("gov propose text Lunch? --from alice -y")
    with Forger(browser, net) as node:
        step("a first visit")
        delay_the_check(node, is_first_visit=True)
        step("with a trusted block")
        delay_the_check(node, is_first_visit=False)
        refuse_forgeries(node, net)
        refuse_a_false_archive_record(node, net)
        keep_the_verified_balance(node, net)
        browser.leave()
step("done")
