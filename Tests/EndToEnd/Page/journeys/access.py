"""A failed load offers a reload, and the wallet can send by every supported route to a node.

The chapters of names.py and trial.py share this chain.
$SCREENSHOTS may name a directory for pictures of each failure.
"""

import names
import trial
from community import Story
from harness.expect import wait_for
from harness.nginx import start_nginx
from harness.ports import is_listening, new_port
from harness.steps import play, step
from story import sign, visit

HOST = "wallet.test"
NOT_LOADED = "The app has not loaded"
FAILURES = {
    "js/app.js": NOT_LOADED,
    "js/client/bytes.js": NOT_LOADED,
    "js/screens/proposals.js": "Part of the app did not load",
    "v1/chain": "The node is not responding",
    "v1/validators*": "The node is not responding",
}
WATCH_NOTICE = """
(function watch() {
  const notice = document.getElementById('unloaded');
  if (notice?.checkVisibility({ visibilityProperty: true })) window.noticeAt ??= performance.now();
  requestAnimationFrame(watch);
})();
"""
NOTICE_DELAY_MS = 10_000


def fail_to_load(story: Story) -> None:
    """failed loads"""
    browser, page = story.browser, story.net.page
    devtools = browser.driver.execute_cdp_cmd
    url = f"{page}/#/proposals"
    devtools("Page.addScriptToEvaluateOnNewDocument", {"source": WATCH_NOTICE})
    browser.open(url, "Search proposals")
    assert (browser.run("return window.noticeAt") or NOTICE_DELAY_MS) >= NOTICE_DELAY_MS
    browser.check()

    for index, (path, message) in enumerate(FAILURES.items()):
        devtools("Network.setBlockedURLs", {"urls": [f"{page}/{path}"]})
        browser.open(url)
        story.see(f"load-failure-{index}", message)
        if message == NOT_LOADED:
            assert browser.text(".failed #unloaded"), "The notice waited for its timer"
        devtools("Network.setBlockedURLs", {"urls": []})
        browser.press("Reload")
        browser.wait("Search proposals")

    devtools("Network.setBlockedURLs", {"urls": ["*.js"]})
    browser.open(url, NOT_LOADED)
    shown_at = wait_for("No notice is visible", lambda: browser.run("return window.noticeAt"))
    assert shown_at >= NOTICE_DELAY_MS, shown_at
    devtools("Network.setBlockedURLs", {"urls": []})
    browser.leave()
    violations = [
        each for each in browser.driver.get_log("browser") if each["source"] == "security"
    ]
    assert not violations, violations


def send_from(story: Story, origin: str) -> None:
    """Bypasses proxy.py, which drops the browser's Origin header."""
    browser = story.browser
    browser.allowed.add(origin.partition("://")[2])
    story.restore(origin, "alice")
    browser.go("#/validators", "Staking timeline")
    browser.fill("Amount", "2")
    browser.press("Review stake")
    sign(browser, "Stake delegated")
    browser.leave()


def send_directly(story: Story) -> None:
    """a transaction from the node's own origin"""
    send_from(story, story.net.node)


def send_through_open(story: Story) -> None:
    """a transaction through `althing open`"""
    port = new_port()
    with story.net.background(f"open --no-browser --port {port}"):
        wait_for("`althing open`", lambda: is_listening(port))
        send_from(story, f"http://localhost:{port}")


def send_through_nginx(story: Story) -> None:
    """a transaction through the packaged nginx.conf, whose Host header omits the port"""
    net = story.net
    net.output("devnet kill 1")
    net.configure(1, "api.hosts", HOST)
    net.output("devnet start 1")
    net.wait_synced()
    port, _ = start_nginx(net, HOST, net.hosts[1])
    send_from(story, f"https://{HOST}:{port}")


def main() -> None:
    with visit("gov.textPeriod=10m", rules="dev", is_cached=False) as (browser, net):
        chapters = fail_to_load, send_directly, send_through_open, send_through_nginx
        long = {fail_to_load, send_directly, *names.LONG}
        story = Story(browser, net)
        play((*names.CHAPTERS, *trial.CHAPTERS, *chapters), story, long=long)
        play((trial.recreate_the_chain,), story)
    step("done")


if __name__ == "__main__":
    main()
