"""A member's actions in the pruning node's web app, by keyboard on a phone-sized screen."""

import re
from collections.abc import Iterator
from contextlib import contextmanager

from community import Community
from founding import COMMUNITY
from harness.browser import Browser
from harness.dao import PRUNED
from harness.expect import wait_for
from selenium.webdriver.common.keys import Keys

# Tabbing through every comment is slow.
REVEAL_MORE = """
const button = [...document.querySelectorAll('main button')].find((each) =>
  each.matches('[data-posts][aria-expanded=false]') || each.textContent === 'Older comments');
button?.click();
return Boolean(button);
"""


@contextmanager
def visit(
    net: Community, route: str, node: int = PRUNED, device: Browser | None = None
) -> Iterator[Browser]:
    """Leaves the app afterwards, so that it does not follow every block of a warp."""
    browser = device or net.browser
    browser.allowed = {net.hosts[node]}
    browser.look(360, "light")
    browser.open(route if "://" in route else f"{net.apis[node]}/#/{route}")
    browser.wait(COMMUNITY, "header")
    yield browser
    browser.check()
    browser.leave()


def see(browser: Browser, *texts: str) -> None:
    for text in texts:
        browser.wait(text)
    browser.check_width()
    body = browser.text("body")
    assert not re.search(r"undefined|NaN|\[object|Could not verify|false data", body), body


def sign(browser: Browser, review: str, result: str) -> None:
    see(browser, "Signing account", review)
    browser.press("Sign and send")
    see(browser, result)


def accept_invitation(net: Community, link: str) -> str:
    """Returns the new member's address."""
    with visit(net, link) as browser:
        see(browser, f"Join {COMMUNITY}")
        browser.press("Create my account")
        see(browser, "Write down")
        words = browser.text(".words").split()
        browser.press("I wrote it down")
        see(browser, "Enter these three words")
        for number in re.findall(r"Word (\d+)", browser.text()):
            browser.fill(f"Word {number}", words[int(number) - 1])
        browser.press("Confirm")
        see(browser, "Sign and join")
        browser.press("Sign and join")
        see(browser, "You have staked")
        return browser.text(".terms .code")


def read(net: Community, proposal: int, *texts: str, node: int = PRUNED) -> None:
    with visit(net, f"proposals/{proposal}", node) as browser:
        wait_for("all comments", lambda: not browser.run(REVEAL_MORE))
        see(browser, *texts)


def read_thread(net: Community, proposal: int, texts: list[str]) -> None:
    read(net, proposal, f"{len(texts)} comments, verified and complete", *texts)


def read_diff(net: Community, proposal: int) -> list[str]:
    """Returns the removed text and the added text."""
    script = "return [...document.querySelectorAll(arguments[0])].map((e) => e.innerText).join(' ')"
    with visit(net, f"proposals/{proposal}") as browser:
        see(browser, "revisions, verified and complete")
        return [browser.run(script, tag) for tag in ("del", "ins")]


def comment(net: Community, proposal: int, text: str) -> None:
    with visit(net, f"proposals/{proposal}") as browser:
        browser.fill("Your comment", text)
        browser.press("Review comment")
        sign(browser, text, "Comment posted")


def rank(net: Community, proposal: int, ranking: str) -> None:
    with visit(net, f"proposals/{proposal}") as browser:
        see(browser, "Rank the options")
        labels = ranking.split(",")
        cut = labels.index("none")
        for place, label in enumerate(labels[:cut], 1):
            browser.fill(f"“{label}”", str(place))
        # The last option keeps the default, which is the lowest rank.
        if rejected := labels[cut + 1 : -1]:
            browser.press("Order the rejected options")
        for place, label in enumerate(rejected, 1):
            browser.fill(f"“{label}”", Keys.DOWN * place)
        browser.press("Review vote")
        sign(browser, "You accept", "Vote recorded")


def vote_yes(net: Community, proposal: int) -> None:
    with visit(net, f"proposals/{proposal}") as browser:
        browser.press("Yes")
        sign(browser, "Yes", "Vote recorded")


def object_to(net: Community, motion: int, texts: list[str], review: str, result: str) -> None:
    """Starts at Home, where every holder sees the waiting motions."""
    with visit(net, "") as browser:
        see(browser, "Committee decisions", *texts)
        browser.press(f"Object to motion {motion}")
        see(browser, review)
        browser.press("Sign and object")
        see(browser, result)


def claim_deposit(net: Community, proposal: int) -> None:
    """Home no longer offers this once the node has pruned the submission's block."""
    with visit(net, f"proposals/{proposal}") as browser:
        browser.press("Claim deposit refund")
        sign(browser, f"proposal {proposal}", "Claimed")


def petition_to_reopen(net: Community, election: int) -> None:
    with visit(net, f"proposals/{election}") as browser:
        browser.press("Petition to reopen the vote")
        sign(browser, "Only your own stake counts", "Petition signed")


def elect(net: Community, proposal: int, names: list[str], *texts: str) -> None:
    with visit(net, f"proposals/{proposal}") as browser:
        see(browser, "Projected winner", "5 of 5 seats filled", *texts)
        for name in names:
            browser.fill(f"“{name}”", " ")
        see(browser, f"You have ticked {len(names)} of 9")
        browser.press("Review vote")
        sign(browser, f"Vote for {len(names)} candidates", "Vote recorded")


def delegate_votes(net: Community, name: str, statement: str, voted_on: str) -> None:
    with visit(net, "delegates") as browser:
        see(browser, name, statement)
        assert re.search(r"Votes with\s+[1-9]", browser.text()), browser.text()
        browser.press("Votes with")
        see(browser, voted_on)
        browser.press("Delegate votes")
        sign(browser, "Delegate your votes", "Representatives updated")
