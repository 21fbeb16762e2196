"""Firefox and WebKit, with those methods of `Browser` that need no Chromium DevTools."""

import shutil

from selenium import webdriver

from .browser import LOCALE, Browser
from .expect import equal, wait_for
from .ports import new_port
from .sandbox import Sandbox

# WebDriver has no standard way to read the console.
RECORD_ERRORS = """
window.errors = [];
console.error = (...parts) => errors.push(parts.join(' '));
for (const type of ['error', 'unhandledrejection', 'securitypolicyviolation']) {
  addEventListener(type, (event) =>
    errors.push(`${type}: ${event.message ?? event.reason ?? event.violatedDirective}`));
}
"""


class PortableBrowser(Browser):
    def open(self, url: str, text: str = "") -> None:
        super().open(url, text)
        self.run(RECORD_ERRORS)

    def check(self) -> None:
        equal(self.run("return window.errors"), [])


class Firefox(PortableBrowser):
    def __init__(self, sandbox: Sandbox) -> None:
        options = webdriver.FirefoxOptions()
        options.binary_location = shutil.which("firefox-esr")
        options.accept_insecure_certs = True
        options.add_argument("-headless")
        options.set_preference("intl.accept_languages", LOCALE)
        # Keeps Firefox's background services on this machine.
        options.set_preference("network.dns.disabled", True)
        service = webdriver.FirefoxService(
            shutil.which("geckodriver"),
            port=new_port(),
            log_output=str(sandbox.directory / "firefox.log"),
            env=sandbox.environment | {"TZ": "UTC"},
        )
        self.driver = webdriver.Firefox(options, service)


class WebKit(PortableBrowser):
    def __init__(self, sandbox: Sandbox) -> None:
        options = webdriver.WebKitGTKOptions()
        options.accept_insecure_certs = True
        # WebKitGTK has no headless mode. Xvfb prints the number of a free display.
        sandbox.spawn("xvfb", ["Xvfb", "-displayfd", "1", "-nolisten", "tcp"])
        log = sandbox.directory / "xvfb.log"
        (display,) = wait_for("Xvfb", lambda: [*filter(str.isdigit, log.read_text().split("\n"))])
        service = webdriver.WebKitGTKService(
            shutil.which("WebKitWebDriver"),
            port=new_port(),
            log_output=str(sandbox.directory / "webkit.log"),
            env=sandbox.environment | {"DISPLAY": f":{display}", "TZ": "UTC", "LC_ALL": "C.UTF-8"},
        )
        self.driver = webdriver.WebKitGTK(options, service)
