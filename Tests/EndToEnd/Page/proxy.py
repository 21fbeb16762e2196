"""A proxy in front of a node, with the page of this checkout; it can lie.

    Tests/EndToEnd/Page/proxy.py http://127.0.0.1:7070 8080

shows the page as its files are now.
"""

import http.client
import http.server
import pathlib
import sys
import threading
import urllib.parse

WWW = pathlib.Path(__file__).resolve().parents[3] / "Sources/PageFiles/www"
TYPES = {".js": "text/javascript", ".css": "text/css", ".svg": "image/svg+xml", ".html": "text/html",
         ".webmanifest": "application/manifest+json"}
HOP_BY_HOP = {"connection", "keep-alive", "transfer-encoding", "content-length", "date", "server"}


class Proxy(http.server.ThreadingHTTPServer):
    """Passes on what a node answers.

    `change(path, body)` may return another body. The page is that of this checkout, with the headers
    that the node gives to its own: so nothing has to be built to see a change.
    """

    daemon_threads = True
    # Each request of nginx is a connection, and a page asks for many files at once.
    request_queue_size = 128

    def __init__(self, node, port, change=None, cache="no-store"):
        super().__init__(("127.0.0.1", port), Handler)
        self.node = urllib.parse.urlsplit(node).netloc
        self.change = change
        self.cache = cache
        self.host = f"127.0.0.1:{self.server_port}"
        self.address = f"http://{self.host}"

    def __enter__(self):
        threading.Thread(target=self.serve_forever, daemon=True).start()
        return self

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def handle_error(self, request, client_address):
        """Browsers close connections as they like."""


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        self.pass_on(None)

    def do_POST(self):
        self.pass_on(self.rfile.read(int(self.headers.get("Content-Length", 0))))

    do_PUT = do_POST

    def pass_on(self, body):
        node = http.client.HTTPConnection(self.server.node, timeout=90)
        kept = {name: self.headers[name] for name in ("Accept", "Content-Type", "Last-Event-ID")
                if name in self.headers}
        # Who asks for a name is to be answered as the node answers for that name.
        if self.headers["Host"] != self.server.host:
            kept["Host"] = self.headers["Host"]
        try:
            node.request(self.command, self.path, body, kept)
            answer = node.getresponse()
        except OSError:
            self.send_error(502)
            return
        if answer.getheader("Content-Type", "").startswith("text/event-stream"):
            self.stream(answer)
            return
        content = answer.read()
        path = urllib.parse.urlsplit(self.path).path
        status, headers = answer.status, answer.getheaders()
        if not path.startswith("/v1/"):
            status, headers, content = self.own_file(path, status, headers, content)
        if self.server.change:
            content = self.server.change(self.path, content)
        self.send_response(status)
        for name, value in headers:
            if name.lower() not in HOP_BY_HOP:
                self.send_header(name, value)
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    def own_file(self, path, status, headers, content):
        file = WWW / (path.lstrip("/") or "index.html")
        if not file.is_file():
            return status, headers, content
        kept = [(name, value) for name, value in headers
                if name.lower() not in ("content-type", "etag", "cache-control")]
        kind = TYPES[file.suffix] + "; charset=utf-8"
        kept += [("Content-Type", kind), ("Cache-Control", self.server.cache)]
        return 200, kept, file.read_bytes()

    def stream(self, answer):
        self.send_response(answer.status)
        self.send_header("Content-Type", "text/event-stream")
        self.send_header("Connection", "close")
        self.end_headers()
        while data := answer.read1():
            self.wfile.write(data)
            self.wfile.flush()

    def log_message(self, format, *arguments):
        """Nobody reads it."""


if __name__ == "__main__":
    Proxy(sys.argv[1], int(sys.argv[2])).serve_forever()
