"""A newcomer joins, votes and pays in Firefox and WebKit, behind the packaged nginx.conf."""

import re
from collections.abc import Callable

from cooperative import Cooperative
from harness.browser import Browser
from harness.engines import Firefox, WebKit
from harness.expect import equal
from harness.nginx import start_nginx
from harness.steps import step
from story import sign

# Browsers resolve this name without DNS.
HOST = "wallet.localhost"
NAME = "Zoë Zeller"


def join(browser: Browser, link: str, see: Callable[[str], None]) -> str:
    """Calls `see` with a text of each screen. Returns the new member's address."""
    browser.open(link)
    see("Join Harbour")
    browser.fill("Your name", NAME)
    browser.press("Create my account")
    see("Write down")
    words = browser.text(".words").split()
    browser.press("I wrote it down")
    see("Enter these three words")
    for number in re.findall(r"Word (\d+)", browser.text()):
        browser.fill(f"Word {number}", words[int(number) - 1])
    browser.press("Confirm")
    see("Sign and join")
    browser.press("Sign and join")
    browser.wait("You have staked")
    browser.check()
    return browser.text(".terms .code")


def vote(browser: Browser, net: Cooperative, page: str, member: str) -> None:
    number = net.output("gov propose text Lunch? --from alice -y -q")
    # After a reload, the key comes from the browser's storage.
    browser.open(f"{page}/#/proposals/{number}", "Alice Ash")
    browser.wait("Verified against block", "footer")
    net.send(f"gov comment {number} 'Soup, please.'", "nora")
    browser.wait("Soup, please.")  # The event stream passes through nginx.
    browser.check_width()
    browser.press("Yes")
    sign(browser, "Vote recorded")
    (ballot,) = net.node.get(f"gov/proposals/{number}/votes")["items"]
    equal(ballot["voter"], member)
    assert int(net.node.get(f"gov/proposals/{number}")["tally"]["yes"]) > 0


def pay(browser: Browser, net: Cooperative, page: str) -> None:
    def balance() -> int:
        return int(net.node.get(f"accounts/{net.accounts['paul']}")["balances"][0]["amount"])

    before = balance()
    browser.open(f"{page}/#/send")
    browser.fill("To", net.accounts["paul"])
    browser.fill("Amount", "12.5")
    browser.press("Review")
    browser.wait("Paul Pereira")
    sign(browser, "Transfer complete")
    equal(balance() - before, 12_500_000)


def main() -> None:
    with Cooperative() as net:
        net.launch("main", {"api.hosts": HOST, "api.proxies": "127.0.0.1"})
        port, _ = start_nginx(net, HOST, net.node.host)
        page = f"https://{HOST}:{port}"
        for engine in Firefox, WebKit:
            with engine(net) as browser:
                step(f"{engine.__name__} {browser.driver.capabilities['browserVersion']}: join")
                member = join(browser, net.invite(page), browser.wait)
                equal(net.node.get(f"accounts/{member}/profile")["name"], NAME)
                step("vote")
                vote(browser, net, page, member)
                step("pay")
                pay(browser, net, page)
    step("done")


if __name__ == "__main__":
    main()
