"""A hostile node behind `althing open` cannot run a script at the wallet's origin.

The same chain also serves the forged responses of forgeries.py.
"""

from forgeries import check_forgeries
from harness import api
from harness.browser import Browser
from harness.devnet import Devnet
from harness.expect import wait_for
from harness.ports import is_listening, new_port
from harness.proxy import serve

SCRIPT = "<script>localStorage.stolen = 1</script>"
HTML = f"<!doctype html>{SCRIPT}"
SVG = f'<svg xmlns="http://www.w3.org/2000/svg">{SCRIPT}</svg>'
ATTACKS = {
    "/v1/html": (200, {"Content-Type": "text/html"}, HTML),
    "/v1/error": (404, {"Content-Type": "text/html"}, HTML),
    "/v1/svg": (200, {"Content-Type": "image/svg+xml"}, SVG),
    "/v1/sniffed": (200, {}, HTML),
    "/v1/two-types": (200, {"Content-Type": "application/json;, text/html"}, HTML),
    "/v1/redirect": (302, {"Location": "/v1/html?redirected"}, ""),
}
FEED = f"""<feed xmlns="http://www.w3.org/2005/Atom">
<div xmlns="http://www.w3.org/1999/xhtml">{SCRIPT}</div></feed>"""
# These types are relayed, but only as downloads.
FEEDS = {
    "/v1/gov/feed.atom": (200, {"Content-Type": "application/atom+xml"}, FEED),
    "/v1/gov/calendar.ics": (200, {"Content-Type": "text/calendar;, text/html"}, HTML),
}
requested = []


def respond(request, node, log=requested):
    log.append(request.path)
    policy = {"Content-Security-Policy": "script-src 'unsafe-inline'"}
    if request.path.startswith("/moved/"):
        request.reply(308, headers={"Location": request.path.removeprefix("/moved")})
    elif attack := (ATTACKS | FEEDS).get(request.path.partition("?")[0]):
        status, headers, body = attack
        request.reply(status, body.encode(), headers | policy)
    else:
        request.relay(node, headers=policy)


def runs_script(browser, origin, path):
    browser.driver.get(f"{origin}{path}")
    browser.driver.get(f"{origin}/style.css")
    return browser.run("const ran = 'stolen' in localStorage; localStorage.clear(); return ran")


def attack_wallet(node, wallet):
    # Direct visits get their own server, because the browser may request their icon late.
    with serve(lambda request: respond(request, node, [])) as mock, Browser() as browser:
        for path in ATTACKS:
            assert runs_script(browser, mock, path), f"{path} is harmless even without a defence"
            requested.clear()
            assert not runs_script(browser, wallet, path), f"{path} ran at the wallet's origin"
            assert set(requested) == {path}, requested
            headers = api.request(wallet + path).headers
            assert headers["Content-Security-Policy"] == "sandbox; default-src 'none'"
            assert headers["X-Content-Type-Options"] == "nosniff"
            assert headers["Content-Type"] in (None, "application/json")
        browser.driver.execute_cdp_cmd("Browser.setDownloadBehavior", {"behavior": "deny"})
        assert runs_script(browser, mock, "/v1/gov/calendar.ics")
        for path in FEEDS:
            assert not runs_script(browser, wallet, path), f"{path} ran at the wallet's origin"
            headers = api.request(wallet + path).headers
            assert headers["Content-Disposition"].startswith("attachment")
            assert headers["Content-Security-Policy"] == "sandbox; default-src 'none'"
            assert headers["X-Content-Type-Options"] == "nosniff"
            assert "html" not in headers["Content-Type"]
        # Chromium requests this file with gzip.
        assert (
            browser.run("return document.body.textContent") == api.fetch(f"{wallet}/style.css")[1]
        )
    assert api.request(f"{wallet}/v1/error").status == 404
    assert api.get(wallet, "chain") == api.get(node, "chain")


with Devnet("hostile") as net, serve(lambda request: respond(request, net.node)) as mock:
    net.run(f"devnet up --validators 2 --ports {net.first_port} --set=staking.unbonding=1h")
    port = new_port()
    command = f"open --no-browser --port {port} --node {mock}"
    net.expect_error(f"{command}/moved", f"redirects to {mock};")
    with net.background(command):
        wait_for("`althing open`", lambda: is_listening(port))
        attack_wallet(net.node, f"http://127.0.0.1:{port}")
    with Browser() as browser:
        check_forgeries(browser, net)
print(f"`althing open` blocked {len(ATTACKS | FEEDS)} attacks by a hostile node")
