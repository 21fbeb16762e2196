"""A value that a node alters beside a valid proof is caught, ignored or marked as unverified."""

import json
import threading

from harness.expect import equal, wait_for
from proxy import Proxy

REFUSAL = "Cannot verify the node’s response"
MARKED = "return [...document.querySelectorAll('.unsure')].map((each) => each.textContent).join()"


class Forger(Proxy):
    def __init__(self, browser, net):
        super().__init__(net.node)
        self.browser = browser

    def show(self, screen, route=None, edit=None):
        """Opens a screen while `edit` alters the responses of one route."""

        def change(path, body):
            if path.partition("?")[0] != f"/v1/{route}":
                return body
            response = json.loads(body)
            edit(response)
            return json.dumps(response).encode()

        self.browser.leave()
        self.change = change
        self.browser.open(f"{self.address}/#/{screen}")

    def accepted(self, text):
        self.browser.wait(text)
        self.browser.wait("Verified against block", "footer")
        assert "Could not verify" not in self.browser.text("footer"), self.browser.text("footer")

    def caught(self, text):
        self.browser.wait("This node returned false data", "#notice")
        self.browser.wait(text, "#notice")

    def refused(self, hidden):
        self.browser.wait(REFUSAL)
        assert hidden not in self.browser.text(), self.browser.text()

    def marked(self, *texts):
        wait_for(
            f"{texts} to be marked as unverified",
            lambda: all(text in self.browser.run(MARKED) for text in texts),
        )


def item(index, **fields):
    return lambda response: response["items"][index].update(fields)


def forge_parameters(node):
    node.show("parameters", "gov/params", item(0, text="77 days", unit="count"))
    node.accepted("250 milliseconds")
    node.browser.screenshot("parameters")
    node.show("parameters", "gov/params", item(0, name="staking.unbonding"))
    node.caught("consensus.blockInterval")


def forge_stake(node, net):
    alice = f"accounts/{net.address('alice')}"
    route = f"{alice}/stake"
    equal({each["type"] for each in net.get(route)["items"]}, {"pool", "bucket", "lot"})
    node.show(alice)
    node.accepted("(redelegated)")
    node.browser.screenshot("account")
    for text, edit in {
        "“items.0.value”": item(0, value="1"),
        ".validator”": item(-1, validator=net.address("bob")),
        "“items.0.void”": item(0, void=True),
        "“items”": lambda response: response["items"].pop(),
    }.items():
        node.show(alice, route, edit)
        node.caught(text)


def forge_power(node, net):
    alice = f"accounts/{net.address('alice')}"
    route = f"{alice}/stake"
    node.show(alice)
    node.accepted("Voting power")
    assert " ALT" not in node.browser.run(MARKED), node.browser.run(MARKED)
    assert "This list is unverified" not in node.browser.text("main")
    node.show(alice, route, lambda response: response.update(votingPower="77000000"))
    node.caught("“votingPower”")

    def pose_as_older_chain(response):
        """Withholds the key links and the protocol version."""
        proof = response["proof"]
        proof["records"] = [
            each for each in proof["records"] if not each["key"].startswith(("000005", "050047"))
        ]
        response.update(votingPower="77000000", isPowerProven=True)

    node.show(alice, route, pose_as_older_chain)
    node.browser.wait("The proof is incomplete", "footer")
    node.refused("77 ALT")
    node.show(alice, f"{alice}/representatives", pose_as_older_chain)
    node.refused("Representatives")


def forge_subjects(node, net):
    """Bob's responses have valid proofs."""
    alice, bob = (f"accounts/{net.address(name)}" for name in ("alice", "bob"))
    for screen, route, other in (
        (alice, alice, bob),
        (alice, f"{alice}/stake", f"{bob}/stake"),
        ("treasury", "treasury", bob),
    ):
        forged = net.get(f"{other}?proof=1")
        node.show(screen, route, lambda response, forged=forged: response.update(forged))
        node.caught("has the address")
    node.show(alice, "chain", lambda response: response["asset"].update(decimals=3))
    node.accepted("(redelegated)")
    node.browser.wait(" 5 ALT")


def forge_records(node, net):
    net.output("token create gold 1000 --from alice -y")
    first, second = (f"validators/{each['operator']}" for each in net.get("validators")["items"])
    for route, other, text in (
        (first, second, "the operator is"),
        ("assets/0", "assets/1", "asset 0 has the number"),
    ):
        forged = net.get(f"{other}?proof=1")
        node.show(route, route, lambda response, forged=forged: response.update(forged))
        node.caught(text)

    def relabel(response):
        if "proof" not in response:
            response["address"] = net.address("bob")

    node.show("treasury", "treasury", relabel)
    node.caught("the treasury has the address")


def forge_validators(node, net):
    forged = {"commission": 123, "selfBond": "77000000"}
    node.show("validators", "validators", item(0, **forged))
    node.accepted("1.23%")
    node.marked("this table")
    node.browser.screenshot("validators")
    route = f"validators/{net.get('validators')['items'][0]['operator']}"
    node.show(route, route, lambda response: response.update(forged))
    node.accepted("Self-bond")
    node.marked("1.23%", "77 ALT")
    node.browser.wait("(unverified)", ".terms dd")  # Voting power.
    node.browser.screenshot("validator")


def stall_verification(node):
    """A browser's first check needs an epoch proof, which the node withholds."""
    browser, released = node.browser, threading.Event()

    def change(path, body):
        if path.startswith("/v1/epochs/"):
            released.wait(120)
        return body

    node.change = change
    browser.open(f"{node.address}/#/parameters")
    browser.wait("250 milliseconds", ".verifying")
    browser.wait("not verified yet", "footer")
    browser.screenshot("verifying")
    released.set()
    node.accepted("250 milliseconds")
    equal(browser.run("return document.querySelectorAll('.verifying').length"), 0)


def check_forgeries(browser, net):
    """Needs two validators."""
    for command in (
        "delegate validator1 100alt",
        "redelegate validator1 validator2 30alt",
        "undelegate validator2 10alt --moved-from validator1",
        "undelegate validator1 5alt",
        "mode validator1 paying",
    ):
        net.output(f"stake {command} --from alice -y")
    with Forger(browser, net) as node:
        stall_verification(node)
        forge_parameters(node)
        forge_stake(node, net)
        forge_power(node, net)
        forge_subjects(node, net)
        forge_records(node, net)
        forge_validators(node, net)
        browser.leave()
