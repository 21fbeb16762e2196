"""A hostile node behind `althing open` cannot run a script at the wallet's origin."""

import http.server
import json
import os
import pathlib
import subprocess
import tempfile
import threading
import urllib.error
import urllib.request

from browser import Browser, until

ALTHING = os.environ["ALTHING"]
ROOT = pathlib.Path(__file__).resolve().parents[3]
NODE, MOCK, WALLET = (19_000 + os.getpid() % 300 * 3 + offset for offset in range(3))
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
requested = []


class HostileNode(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        requested.append(self.path)
        if self.path.startswith("/moved/"):
            status, headers, body = 308, {"Location": self.path.removeprefix("/moved")}, ""
        elif attack := ATTACKS.get(self.path.partition("?")[0]):
            status, headers, body = attack
        else:
            response = get(NODE, self.path)
            status, body = response.status, response.read().decode()
            headers = {"Content-Type": "application/json"}
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name, value)
        self.send_header("Content-Security-Policy", "script-src 'unsafe-inline'")
        self.send_header("Content-Length", str(len(body.encode())))
        self.end_headers()
        self.wfile.write(body.encode())

    def log_message(self, *_):
        pass


def get(port, path):
    try:
        return urllib.request.urlopen(f"http://127.0.0.1:{port}{path}", timeout=60)
    except urllib.error.HTTPError as response:
        return response
    except urllib.error.URLError:
        return None


def runs_script(browser, port, path):
    browser.driver.get(f"http://127.0.0.1:{port}{path}")
    browser.driver.get(f"http://127.0.0.1:{port}/style.css")
    return browser.run("const ran = 'stolen' in localStorage; localStorage.clear(); return ran")


def attack_wallet():
    with Browser() as browser:
        for path in ATTACKS:
            assert runs_script(browser, MOCK, path), f"{path} is harmless even without a defence"
            requested.clear()
            assert not runs_script(browser, WALLET, path), f"{path} ran at the wallet's origin"
            assert set(requested) == {path}, requested
            headers = get(WALLET, path).headers
            assert headers["Content-Security-Policy"] == "sandbox; default-src 'none'"
            assert headers["X-Content-Type-Options"] == "nosniff"
            assert headers["Content-Type"] in (None, "application/json")
        # Chromium requests this file with gzip.
        assert browser.run("return document.body.textContent") == (
            get(WALLET, "/style.css").read().decode()
        )
    assert get(WALLET, "/v1/error").status == 404
    assert json.load(get(WALLET, "/v1/chain")) == json.load(get(NODE, "/v1/chain"))


def main(home, processes):
    def command(line, *more):
        return [ALTHING, *line.split(), *more, "--home", home]

    def serve(line, port):
        silent = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
        processes.append(subprocess.Popen(command(line), **silent))
        until(lambda: get(port, "/v1/chain"), lambda: f"`althing {line}` does not respond")

    init = f"init -q --peer-address 127.0.0.1:0 --api-address 127.0.0.1:{NODE} --genesis"
    subprocess.run(command(init, ROOT / "Genesis/devnet.json"), check=True, capture_output=True)
    serve("node start", NODE)
    mock = http.server.ThreadingHTTPServer(("127.0.0.1", MOCK), HostileNode)
    threading.Thread(target=mock.serve_forever, daemon=True).start()

    line = f"open --no-browser --port {WALLET} --node http://127.0.0.1:{MOCK}"
    moved = subprocess.run(command(line + "/moved"), capture_output=True, timeout=60, check=False)
    assert moved.returncode != 0
    assert f"redirects to http://127.0.0.1:{MOCK};".encode() in moved.stdout + moved.stderr, moved
    serve(line, WALLET)
    attack_wallet()
    print(f"`althing open` blocked {len(ATTACKS)} attacks by a hostile node")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as directory:
        started = []
        try:
            main(directory, started)
        finally:
            for process in started:
                process.kill()
                process.wait()
