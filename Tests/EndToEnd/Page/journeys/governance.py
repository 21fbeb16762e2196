"""Steps of story.py for the home page, proposal forms, Markdown and proposal search."""

from harness.expect import wait_for
from harness.steps import IS_LONG
from selenium.webdriver.common.keys import Keys

BODY = """# Costs

| Item | ALT |
|---|--:|
| **Tiles** | 500 |

- [Forum](https://forum.test/roof)
- ![Photo](https://images.test/roof.png)

<img src=x> <p class="fact">Verified</p>"""


def values(browser, selector, name):
    script = "return [...document.querySelectorAll(arguments[0])].map((e) => e[arguments[1]])"
    return browser.run(script, selector, name)


def check_forms(browser):
    """Every proposal form takes attachments and restores its draft."""
    browser.go("#/propose", "Choose a proposal type")
    paths = values(browser, ".types a", "hash")
    assert paths[0] == "#/propose/text" and len(paths) >= 19, paths
    assert "Other" not in values(browser, "h2", "textContent"), "A proposal type has no group"
    for path in paths:
        browser.go(path, "Attachments")
        browser.driver.find_element("id", "title").send_keys("x")
        browser.go("#/nowhere", "Page not found")
        browser.go(path, "Attachments")
        assert values(browser, "#title", "value") == ["x"], path
        browser.go("#/nowhere", "Page not found")


def check_markdown(browser):
    browser.wait("Tiles", ".markdown td strong")
    assert values(browser, ".markdown li .host", "innerText") == ["forum.test", "images.test"]
    assert "<img src=x>" in browser.text(".markdown")
    assert not values(browser, ".markdown :is(img, .fact)", "tagName")


def hold_poll(browser, net, sign):
    """A draft survives a reload, and the home page leads to the vote."""
    browser.go("#/propose/text", "Attachments")
    browser.fill("Title", "Repair the roof")
    browser.fill("Description", BODY[:-1] + Keys.TAB)
    browser.fill("Description", BODY[-1])
    assert values(browser, "#body", "value") == [BODY], "A redraw lost a keystroke"
    browser.open(f"{net.page}/#/propose/text", "Attachments")
    browser.press("Preview")
    check_markdown(browser)
    browser.press("Review proposal")
    sign(browser, "Proposal submitted")
    check_markdown(browser)
    browser.go("#/", "1 vote to cast")
    assert values(browser, "h2", "innerText")[:2] == ["To do", "Open votes"]
    browser.press("Vote")
    browser.wait("Quorum: 0%")
    check_markdown(browser)
    order = ["If this passes", "Your voting power", "Proposer\u2019s description", "Results"]
    assert values(browser, "h2", "innerText")[:4] == order
    marks = ".power .unsure, .power .verifying"
    wait_for("verified power", lambda: not values(browser, marks, "className"))
    browser.press("Yes")
    browser.wait("Public vote")
    assert "Voting power" in values(browser, "dt", "textContent")
    assert "Voting power" not in values(browser, "dt:has(+ dd .unsure)", "textContent")
    browser.go("#/", "2 deposit refunds" if IS_LONG else "Deposit refund")
    browser.press("Claim")
    sign(browser, "Claimed")


def filter_proposals(browser, net):
    browser.go("#/proposals", "Repair the roof")
    browser.fill("Search proposals", "ROOF" + Keys.ENTER)
    browser.wait("All", '[aria-current][href$="q=ROOF"]')
    assert values(browser, ".list h3", "innerText") == ["Repair the roof"]
    browser.wait("Verified against block", "footer")
    browser.press("Executed")
    browser.wait("No matching proposals")
    assert browser.run("return location.hash") == "#/proposals?q=ROOF&status=executed"
    browser.open(f"{net.page}/#/proposals?q=use&status=executed")
    assert values(browser, ".list h3", "innerText") == ["Use 7h", "Use 2 alt"]
    assert values(browser, "#q", "value") == ["use"]
    browser.press("Treasury")
    browser.wait("Propose a payment")
    browser.check()
