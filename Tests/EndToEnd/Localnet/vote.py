"""vote.py URL: restores the key on standard input, as the README says, and votes on proposal 1."""

import sys

from harness.browser import Browser

url = sys.argv[1]
with Browser() as browser:
    browser.allowed.add(url.removeprefix("http://"))
    browser.open(f"{url}/#/wallet")
    browser.press("Restore a wallet")
    browser.fill("Recovery phrase", input())
    browser.press("Restore")
    browser.wait("Your wallet is ready")
    browser.go("/proposals/1", "Lunch")
    browser.wait("Verified against block", "footer")
    browser.press("Yes")
    browser.press("Sign and send")
    browser.wait("Vote recorded")
    browser.check()
