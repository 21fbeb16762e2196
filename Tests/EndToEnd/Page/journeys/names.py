"""Names of keys, late names and the account switcher. access.py plays these chapters."""

import json
import threading

from community import Story
from harness.expect import equal
from proxy import Proxy
from selenium.webdriver.common.keys import Keys
from story import sign

KEYS = "[aria-labelledby=keys]"


def name_keys(story: Story) -> None:
    """only a key's own account names it, and only while the key controls that account"""
    browser, net = story.browser, story.net
    for owner, name in ("carol", "Carol"), ("dave", "Dave"):
        story.cli(f"account describe --name {name} --from {owner} -y")
    story.cli("account create --keys carol,dave --threshold 1 --name board --from carol -y")
    story.cli("send board 1alt --from carol -y")
    story.cli("account describe --name Board --from board -y")
    dave, board = net.address("dave"), net.address("board")
    former = net.get(f"accounts/{dave}")["authority"]
    # Dave's account now lists Carol's key instead of its own, so it may name neither.
    story.cli("account authority --keys carol --threshold 1 --from dave -y")
    browser.open(f"{net.page}/#/accounts/{board}", "removed from its original account")
    browser.wait("“Carol”", f"{KEYS} a[href$={net.address('carol')}]")
    equal(browser.text(KEYS).count("“"), 1)
    story.see("key-names", "“Board”")

    def hide_rotation(path: str, body: bytes) -> bytes:
        if not path.startswith(f"/v1/accounts/{dave}?"):
            return body
        return json.dumps(json.loads(body) | {"authority": former}).encode()

    with Proxy(net.node, change=hide_rotation) as hostile:
        browser.allowed.add(hostile.host)
        browser.open(f"{hostile.address}/#/accounts/{board}")
        browser.wait("“Carol”", KEYS)
        lookup = """return import('./js/model/accounts/authority.js').then(({ originalAccount }) =>
          originalAccount({ kind: 'ed25519', ...arguments[0] })).catch(({ said }) => said)"""
        equal(browser.run(lookup, former), former["publicKey"])
        equal(browser.text(KEYS).count("“"), 1)
        browser.leave()
    browser.check()


def delay_names(story: Story) -> None:
    """late names disturb neither the focus nor typed text"""
    browser, released = story.browser, threading.Event()

    def delay(path: str, body: bytes) -> bytes:
        if path.startswith("/v1/labels"):
            released.wait()
        return body

    with Proxy(story.net.node, change=delay) as slow:
        browser.allowed.add(slow.host)
        try:
            browser.open(f"{slow.address}/#/accounts/{story.net.address('board')}")
            browser.run("document.getElementById('name').closest('details').open = true")
            browser.run("document.getElementById('name').focus()")
            browser.type("Our ")
            assert "“Carol”" not in browser.text()
        finally:
            released.set()
        browser.wait("“Carol”", KEYS)
        browser.type("board")
        equal(browser.run("return document.activeElement.value"), "Our board")
        browser.leave()
    browser.check()


def switch_accounts(story: Story) -> None:
    """a switch in the header changes the account that signs an open review"""
    browser, net = story.browser, story.net
    bob, carol = story.restore(net.page, "bob"), net.address("carol")
    browser.press("Active account: bob")
    browser.press("Add a wallet")
    browser.press("Restore a wallet")
    story.put({"phrase": story.cli("keys export alice -q"), "name": "alice"})
    browser.press("Restore")
    browser.wait("is ready")
    browser.go(f"#/do/send?to={carol}&amount=1", f"“Carol” {carol} (self-declared)")
    browser.press("Active account: alice")
    story.see("switcher", "Sign and send")
    browser.type(Keys.ESCAPE)
    assert not browser.text("#switcher[open]")
    browser.press("Active account: alice")
    browser.press("Switch to bob")
    browser.wait("bob", "#switcher summary")
    sign(browser, "Transfer complete")
    equal(net.get(f"accounts/{carol}/history")["items"][0]["sender"], bob)
    browser.press("Active account: bob")
    browser.press("Switch to alice")
    browser.wait("alice", "h1")
    assert "Sign and send" not in browser.text(), "The payment is offered again"
    browser.leave()


CHAPTERS = name_keys, delay_names, switch_accounts
LONG = {delay_names}
