"""A browser that is driven by keyboard or touch, and tells what went wrong in it."""

import base64
import json
import os
import pathlib
import shutil
import signal
import time
import urllib.parse

from selenium import webdriver
from selenium.webdriver.common.keys import Keys

from .expect import wait_for
from .steps import IS_LONG

# Stops Selenium from downloading a driver and sending usage statistics.
os.environ.update(SE_OFFLINE="true", SE_AVOID_STATS="true")

LOCALE = "en-GB"
# Chromium without its user interface costs less CPU time. Debian's launcher would leave it running.
HEADLESS_SHELL = "/usr/lib/chromium/chromium-headless-shell"

# What an element is called: by its label, its texts, or what describes it.
NAME_OF = """
const nameOf = (element) => [element.getAttribute('aria-label'),
  ...[...(element.labels ?? []), element].map((each) => each.textContent)].filter(Boolean)
  .join(' ').replace(/\\s+/g, ' ').trim();
"""
NAME = NAME_OF + "return nameOf(document.activeElement);"
CONTROLS = "a, button, input, select, textarea, summary"
# Moves the focus to the control before the next match, and returns whether there is a match.
APPROACH = NAME_OF + """
const [name, kind, controls] = arguments;
const start = document.activeElement;
const stops = [...document.querySelectorAll(controls)]
  .filter((each) => !each.disabled && each.checkVisibility({ visibilityProperty: true }));
const matches = stops.filter((each) => each.matches(kind) && nameOf(each).startsWith(name));
const next = matches.find((each) =>
  start.compareDocumentPosition(each) & Node.DOCUMENT_POSITION_FOLLOWING) ?? matches[0];
if (!matches.includes(start)) stops[stops.indexOf(next) - 1]?.focus();
return Boolean(next);
"""
# Scrolls to the first match, and returns its centre.
REACH = NAME_OF + """
const [name, controls] = arguments;
const match = [...document.querySelectorAll(controls)]
  .find((each) => !each.disabled && each.checkVisibility() && nameOf(each).startsWith(name));
match?.scrollIntoView({ block: 'center' });
const box = match?.getClientRects()[0];
return box && { x: box.x + box.width / 2, y: box.y + box.height / 2 };
"""
TOO_WIDE = """
const width = document.documentElement.clientWidth;
return [...document.querySelectorAll('body *')].filter((element) =>
  element.getBoundingClientRect().right > width + 1 && !element.closest('.hear, thead, .skip'))
  .map((element) => element.outerHTML.slice(0, 120)).slice(0, 3);
"""
HEIGHT_WITHOUT_USER_TEXT = """
const texts = [...document.querySelectorAll('.said, .thread')];
for (const each of texts) each.hidden = true;
const height = document.body.offsetHeight;
for (const each of texts) each.hidden = false;
return height;
"""
BOTTOM = "return document.querySelector(arguments[0]).getBoundingClientRect().bottom + scrollY"
PHONE_HEIGHT = 740


class Browser:
    """One window of headless Chromium; its pages may ask the hosts in `allowed`."""

    def __init__(self, profile=None):
        """A browser with a profile directory can be killed, and another can reopen it."""
        options = webdriver.ChromeOptions()
        if IS_LONG or profile:
            options.add_argument("--headless=new")
        else:
            options.binary_location = HEADLESS_SHELL
        if profile:
            options.add_argument(f"--user-data-dir={profile}")
        for argument in ("no-sandbox", "disable-gpu", "disable-dev-shm-usage",
                         "disable-background-networking", "disable-component-update", "no-first-run",
                         "hide-scrollbars", "ignore-certificate-errors", "window-size=1280,900",
                         # Without these, every page load starts a new renderer process.
                         "disable-features=BackForwardCache,RenderDocument,"
                         "SpareRendererForSitePerProcess,ProactivelySwapBrowsingInstance",
                         "disable-site-isolation-trials", "renderer-process-limit=1",
                         "disable-smooth-scrolling", "disable-extensions", "kiosk",
                         f"accept-lang={LOCALE}",
                         "host-resolver-rules=MAP *.test 127.0.0.1"):
            options.add_argument("--" + argument)
        options.set_capability("goog:loggingPrefs", {"browser": "ALL", "performance": "ALL"})
        # With a path Selenium looks for no driver elsewhere.
        self.driver = webdriver.Chrome(options=options, service=webdriver.ChromeService(
            shutil.which("chromedriver"), env=os.environ | {"TZ": "UTC"},
            popen_kw={"start_new_session": bool(profile)}))
        self.driver.execute_cdp_cmd("Emulation.setLocaleOverride", {"locale": LOCALE})
        self.allowed = set()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        if self.driver.service.process.poll() is None:
            self.driver.quit()

    def kill(self):
        """Ends all of the browser's processes at once, so that nothing is flushed."""
        process = self.driver.service.process
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()

    # Looking

    def run(self, script, *arguments):
        return self.driver.execute_script(script, *arguments)

    def text(self, selector="main"):
        return self.run("return document.querySelector(arguments[0])?.innerText ?? ''", selector)

    def wait(self, text, selector="main"):
        """Waits until a text stands somewhere.

        A page stays until the next one has its answers: so wait for what only the next one says.
        """
        wait_for(lambda: f"“{text}” does not stand in {selector}:\n{self.text(selector)}",
                 lambda: text in self.text(selector))

    def look(self, width, scheme):
        """A window of this width, in light or dark."""
        self.driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {
            "width": width, "height": 900, "deviceScaleFactor": 1, "mobile": width < 500})
        self.driver.execute_cdp_cmd("Emulation.setEmulatedMedia", {"features": [
            {"name": "prefers-color-scheme", "value": scheme},
            {"name": "prefers-reduced-motion", "value": "reduce"}]})

    def screenshot(self, name):
        """Saves the page as a desktop and a phone show it, if $SCREENSHOTS names a directory."""
        if not (directory := os.environ.get("SCREENSHOTS")):
            return
        os.makedirs(directory, exist_ok=True)
        for width in (1280, 360):
            self.look(width, "light")
            height = min(6000, self.run("return document.documentElement.scrollHeight"))
            clip = {"x": 0, "y": 0, "width": width, "height": height, "scale": 1}
            shot = self.driver.execute_cdp_cmd(
                "Page.captureScreenshot", {"captureBeyondViewport": True, "clip": clip})
            pathlib.Path(directory, f"{name}-{width}.png").write_bytes(base64.b64decode(shot["data"]))

    def check(self):
        """Fails if the console has an error, or if a page asked somebody else."""
        # By plain http Chromium complains about a header that only https makes use of.
        errors = [entry["message"] for entry in self.driver.get_log("browser")
                  if entry["level"] == "SEVERE"
                  and "Cross-Origin-Opener-Policy header has been ignored" not in entry["message"]]
        assert not errors, "\n".join(errors)
        for entry in self.driver.get_log("performance"):
            message = json.loads(entry["message"])["message"]
            if message["method"] == "Network.requestWillBeSent":
                url = urllib.parse.urlsplit(message["params"]["request"]["url"])
                asks = url.scheme in ("http", "https", "ws", "wss")
                assert not asks or url.netloc in self.allowed, f"The page asked {url.geturl()}"

    def check_width(self):
        wide = self.run(TOO_WIDE)
        assert not wide, f"{self.run('return location.hash')} is too wide: {wide}"

    def check_height(self, limit, with_user_text=False):
        height = self.run(
            "return document.body.offsetHeight" if with_user_text else HEIGHT_WITHOUT_USER_TEXT)
        assert height <= limit, f"{self.driver.current_url} is {height} px long, not {limit}"

    def check_first_screen(self, selector="main form button"):
        """A phone must show this element without scrolling. The default is the sign button."""
        bottom = self.run(BOTTOM, selector)
        assert 0 < bottom <= PHONE_HEIGHT, f"{self.driver.current_url}: {selector} ends at {bottom}"

    # Going

    def open(self, url, text=""):
        """As somebody who comes from elsewhere."""
        self.leave()
        self.driver.get(url)
        wait_for(lambda: f"{url} shows no page: {self.text()}", lambda: self.text("main h1"))
        self.wait(text)

    def leave(self):
        """Before a server ends: a page that goes on asking it fills the console with errors."""
        self.driver.get("about:blank")

    def go(self, path, text):
        """To another page of the same node."""
        self.run("location.hash = arguments[0]", path)
        self.wait(text)

    def type(self, text):
        webdriver.ActionChains(self.driver).send_keys(text).perform()

    def focus(self, name, kind=CONTROLS):
        """Presses the tabulator until something of this name has the focus."""
        if not IS_LONG:  # Each key press renders a frame, so press only the last.
            wait_for(lambda: f"No “{name}”:\n{self.text()}",
                     lambda: self.run(APPROACH, name, kind, CONTROLS))
        seen = []
        end = time.monotonic() + 60
        # A button is out of reach for as long as the node is slow to answer.
        while len(seen) < 150 or time.monotonic() < end:
            found = self.run(NAME)
            if found.startswith(name) and self.run(
                    "return document.activeElement.matches(arguments[0])", kind):
                return
            seen.append(found[:30])
            self.type(Keys.TAB)
        raise AssertionError(f"The keyboard does not lead to “{name}”, but to {seen[-40:]}")

    def press(self, name):
        self.focus(name, "a, button, summary")
        self.type(Keys.ENTER)

    def tap(self, name, kind=CONTROLS):
        point = wait_for(lambda: f"No “{name}”:\n{self.text()}",
                         lambda: self.run(REACH, name, kind))
        for kind, points in (("touchStart", [point]), ("touchEnd", [])):
            self.driver.execute_cdp_cmd(
                "Input.dispatchTouchEvent", {"type": kind, "touchPoints": points})

    def fill(self, name, text):
        self.focus(name, "input, textarea, select")
        self.type(text)

    def replace(self, name, text):
        """Fills a field that has something in it."""
        self.focus(name, "input")
        keys = webdriver.ActionChains(self.driver)
        keys.key_down(Keys.CONTROL).send_keys("a").key_up(Keys.CONTROL).send_keys(text).perform()

    def wait_for_mistake(self, text):
        """Until the field with the focus says what is wrong with it."""
        def message():
            return self.run("return document.activeElement.validationMessage ?? ''")

        wait_for(lambda: f"The field says “{message()}”, not “{text}”", lambda: text in message())
