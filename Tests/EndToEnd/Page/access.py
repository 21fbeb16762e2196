"""A failed load offers a reload, and the wallet can send by every supported route to a node.

$SCREENSHOTS may name a directory for pictures of each failure.
"""

import contextlib
import pathlib
import subprocess
import tempfile
from collections.abc import Iterator

from browser import until
from community import Story
from story import PORTS, PROGRAM, listens, sign, step, visit, wait_for_block

NAME = "api.example.org"
HOST = "wallet.test"
NGINX_SITE = pathlib.Path(__file__).resolve().parents[3] / "Tools/packaging/nginx.conf"
NGINX_MAIN = """
daemon off; master_process off; pid nginx.pid;
events {}
http {
    access_log off;
    client_body_temp_path nginx; proxy_temp_path nginx; fastcgi_temp_path nginx;
    uwsgi_temp_path nginx; scgi_temp_path nginx;
    include site.conf;
}
"""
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
    shown_at = until(lambda: browser.run("return window.noticeAt"), lambda: "No notice is visible")
    assert shown_at >= NOTICE_DELAY_MS, shown_at
    devtools("Network.setBlockedURLs", {"urls": []})
    browser.leave()
    violations = [
        each for each in browser.driver.get_log("browser") if each["source"] == "security"
    ]
    assert not violations, violations


@contextlib.contextmanager
def serving(story: Story, port: int, *command: object) -> Iterator[None]:
    words = list(map(str, command))
    with subprocess.Popen(words, env=story.net.environment, stdout=subprocess.DEVNULL) as server:
        try:
            until(lambda: listens(port), lambda: f"{words} does not listen")
            yield
        finally:
            server.kill()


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
    port = PORTS + 185
    with serving(story, port, PROGRAM, "open", "--no-browser", "--port", port):
        send_from(story, f"http://localhost:{port}")


def send_through_nginx(story: Story) -> None:
    """a transaction through the packaged nginx.conf, whose Host header omits the port"""
    net, directory, port = story.net, story.folder, PORTS + 186
    net.run("devnet", "kill", 1)
    net.run("node", "config", "set", "api.hosts", HOST, "--home", net.home / "validator1")
    net.run("devnet", "start", 1)
    wait_for_block(net.node, 2)
    certificate = (
        f"openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out cert -subj /CN={HOST}"
    )
    subprocess.run(certificate.split(), cwd=directory, check=True, capture_output=True)
    site = NGINX_SITE.read_text()
    for example, local in {
        "10.0.0.11:7070": net.node.removeprefix("http://"),
        "server 10.0.0.12:7070;": "",
        "listen 443": f"listen 127.0.0.1:{port}",
        f"server_name {NAME}": f"server_name {HOST}",
        f"/etc/ssl/certs/{NAME}.pem": "cert",
        f"/etc/ssl/private/{NAME}.key": "key",
    }.items():
        assert site.count(example) == 1, example
        site = site.replace(example, local)
    (directory / "site.conf").write_text(site)
    (directory / "nginx.conf").write_text(NGINX_MAIN)
    with serving(story, port, "nginx", "-p", directory, "-c", "nginx.conf", "-e", "stderr"):
        send_from(story, f"https://{HOST}:{port}")


def main(directory: pathlib.Path) -> None:
    with visit(directory, rules="dev") as (browser, net):
        story = Story(browser, net, directory)
        for chapter in (fail_to_load, send_directly, send_through_open, send_through_nginx):
            step(chapter.__doc__)
            chapter(story)
    step("done")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as path:
        main(pathlib.Path(path))
