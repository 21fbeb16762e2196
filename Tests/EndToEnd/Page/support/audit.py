"""Checks what every screen must get right: accessibility, named accounts and a phone's width."""

import re
from contextlib import suppress
from fnmatch import filter as matching
from pathlib import Path

from harness.binary import REPOSITORY
from harness.browser import TOO_WIDE, Browser
from harness.expect import DEADLINE_SECONDS, wait_for
from harness.steps import IS_LONG

SCRIPTS = REPOSITORY / ".build/tools/axe.js", Path(__file__).with_suffix(".js")
BROKEN = r"undefined|NaN|\[object|Could not verify|false data"
PHONE, DESKTOP = (360, "light"), (1280, "dark")
UNFOLD = """
window.folded = [...document.querySelectorAll('main details:not([open])')];
for (const each of folded) each.open = true;
"""


class Audit:
    """Collects faults, so that one run reports all of them."""

    def __init__(self, browser: Browser) -> None:
        self.browser = browser
        self.names: dict[str, str] = {}  # The name that each address or key must appear with.
        self.prefix = ""  # Of screenshots and faults.
        self.faults: list[str] = []
        self.visited: set[str] = set()
        browser.driver.set_script_timeout(DEADLINE_SECONDS)
        browser.look(*PHONE)
        for script in SCRIPTS:
            browser.driver.execute_cdp_cmd(
                "Page.addScriptToEvaluateOnNewDocument", {"source": script.read_text()}
            )

    def inspect(self, name: str, text: str = "", on_desktop: bool = False) -> None:
        """Checks the screen that shows `text`, including its collapsed sections."""
        browser, name = self.browser, self.prefix + name
        browser.wait(text)
        browser.run("return audit.settle()")
        self.visited.add(browser.run("return location.hash")[2:].partition("?")[0])
        browser.screenshot(name)
        browser.run(UNFOLD + "return folded.length && audit.settle()")
        if not self.faults:  # Names may arrive late, but a failed run need not wait again.
            with suppress(AssertionError):
                wait_for("names", lambda: not self.bare_accounts())
        faults = self.find_faults()
        if on_desktop or IS_LONG:
            browser.look(*DESKTOP)
            faults += self.find_faults()
            browser.look(*PHONE)
        browser.run("for (const each of folded) each.open = false")
        for fault in dict.fromkeys(faults):
            self.faults.append(f"{name}: {' '.join(fault.split())[:400]}")
            print(self.faults[-1], flush=True)
        browser.check()

    def find_faults(self) -> list[str]:
        browser = self.browser
        return [
            *self.bare_accounts(),
            *browser.run("return audit.violations()"),
            *(f"too wide: {element}" for element in browser.run(TOO_WIDE)),
            *(f"broken text: {text}" for text in re.findall(BROKEN, browser.text("body"))),
        ]

    def bare_accounts(self) -> list[str]:
        return [
            f"bare account: {name} in “{context}”"
            for start, end, context in self.browser.run("return audit.identifiers()")
            for identifier, name in self.names.items()
            if identifier.startswith(start)
            and identifier.endswith(end)
            and not re.search(rf"\b{re.escape(name)}\b", context, re.IGNORECASE)
        ]

    def missed_routes(self) -> list[str]:
        routes = self.browser.run("return audit.routes()")
        return [route for route in routes if not matching(self.visited, route)]
