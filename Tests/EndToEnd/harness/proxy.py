"""An HTTP server for mocks, and for proxies that alter a node's responses."""

import socket
import threading
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from http.client import HTTPConnection, HTTPResponse
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from ssl import SSLContext
from typing import Any, Self

from .ports import new_port

Headers = dict[str, str]

FORWARDED = "Accept", "Content-Type", "Last-Event-ID"
HOP_BY_HOP = {"Connection", "Keep-Alive", "Transfer-Encoding", "Content-Length", "Date", "Server"}


class Request(BaseHTTPRequestHandler):
    """A request that gets no reply loses its connection."""

    server: "Server"
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def reply(self, status: int, body: bytes = b"", headers: Headers | None = None) -> None:
        self._send_head(status, (headers or {}) | {"Content-Length": str(len(body))})
        self.wfile.write(body)
        self.close_connection = self.is_last

    def start_stream(self) -> None:
        self._send_head(200, {"Content-Type": "text/event-stream", "Connection": "close"})

    @contextmanager
    def forward(self, node: str) -> Iterator[HTTPResponse]:
        """Gets the node's response without replying."""
        headers = {name: self.headers[name] for name in FORWARDED if name in self.headers}
        if self.headers["Host"] != self.server.host:  # The node checks host names.
            headers["Host"] = self.headers["Host"]
        with closing(HTTPConnection(node.removeprefix("http://"), timeout=120)) as connection:
            connection.request(self.command, self.path, self.body or None, headers)
            yield connection.getresponse()

    def relay(
        self,
        node: str,
        edit: Callable[[bytes], bytes] = bytes,
        status: int | None = None,
        headers: Headers | None = None,
    ) -> None:
        """Replies with the node's response, changed as given. An event stream passes unchanged."""
        with self.forward(node) as response:
            kept = {k.title(): v for k, v in response.getheaders() if k.title() not in HOP_BY_HOP}
            if kept.get("Content-Type", "").startswith("text/event-stream"):
                self.start_stream()
                while data := response.read1():
                    self.wfile.write(data)
            else:
                self.reply(status or response.status, edit(response.read()), kept | (headers or {}))

    def handle(self) -> None:
        with suppress(OSError):  # Tests kill clients and nodes at any time.
            super().handle()

    def do_GET(self) -> None:
        self.body = self.rfile.read(int(self.headers["Content-Length"] or 0))
        self.is_last, self.close_connection = self.close_connection, True
        self.server.respond(self)

    do_POST = do_PUT = do_CONNECT = do_GET

    def _send_head(self, status: int, headers: Headers) -> None:
        self.send_response_only(status)
        for name, value in headers.items():
            self.send_header(name, value)
        self.end_headers()


class Server(ThreadingHTTPServer):
    """Serves for the duration of a `with` statement."""

    request_queue_size = 128  # A browser requests many files at once.

    def __init__(
        self,
        respond: Callable[[Request], object],
        ip: str = "127.0.0.1",
        port: int | None = None,
        tls: SSLContext | None = None,
    ) -> None:
        self.address_family = socket.AF_INET6 if ":" in ip else socket.AF_INET
        super().__init__((ip.strip("[]"), port or new_port()), Request)
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_side=True)
        self.respond = respond
        self.host = f"{ip}:{self.server_port}"
        self.address = f"{'https' if tls else 'http'}://{self.host}"

    def __enter__(self) -> Self:
        threading.Thread(target=self.serve_forever, args=[0.1], daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self.shutdown()
        self.server_close()


@contextmanager
def serve(respond: Callable[[Request], object], **options: Any) -> Iterator[str]:
    """Yields the server's URL."""
    with Server(respond, **options) as server:
        yield server.address
