#!/usr/bin/env python3
"""Serves this checkout's web app in front of a node, so that a change needs no build.

Usage: proxy.py http://127.0.0.1:7070 8080
"""

import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from harness.binary import REPOSITORY
from harness.proxy import Server

WWW = REPOSITORY / "Sources/Client/WebApp/www"
TYPES = {
    ".js": "text/javascript",
    ".css": "text/css",
    ".svg": "image/svg+xml",
    ".html": "text/html",
    ".webmanifest": "application/manifest+json",
}


class Proxy(Server):
    """`change(path, body)` alters an API response. Files keep the node's security headers."""

    def __init__(self, node, change=lambda _, body: body, is_cached=True, port=None):
        super().__init__(self.relay, port=port)
        self.node, self.change = node, change
        self.cache = "max-age=3600" if is_cached else "no-store"

    def relay(self, request):
        file = WWW / (request.path.partition("?")[0].lstrip("/") or "index.html")
        if not file.is_file():
            return request.relay(self.node, lambda body: self.change(request.path, body))
        kind = f"{TYPES[file.suffix]}; charset=utf-8"
        headers = {"Content-Type": kind, "Cache-Control": self.cache}
        request.relay(self.node, lambda _: file.read_bytes(), 200, headers)


if __name__ == "__main__":
    Proxy(sys.argv[1], is_cached=False, port=int(sys.argv[2])).serve_forever()
