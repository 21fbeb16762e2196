import contextlib
import http.client
import itertools
import os
import socket
import threading
import unittest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

NODE = os.environ["ALTHING_NODE"]
PORTS = itertools.count(int(os.environ["FIRST_PORT"]) + 150)


def reply(request, status, body=b"", **headers):
    request.send_response(status)
    for name, text in headers.items():
        request.send_header(name.replace("_", "-"), text)
    request.end_headers()
    request.wfile.write(body)


def relay(request, lose_response=False, edit=bytes, **headers):
    with contextlib.closing(http.client.HTTPConnection(NODE.removeprefix("http://"))) as node:
        node.request(request.command, request.path, request.body)
        response = node.getresponse()
        if lose_response:
            reply(request, 524)
        else:
            reply(request, response.status, edit(response.read()), **headers)


@contextlib.contextmanager
def serve(respond, host="127.0.0.1", tls=None):
    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            self.body = self.rfile.read(int(self.headers["Content-Length"] or 0))
            respond(self)

        def do_POST(self):
            self.do_GET()

        def log_message(self, *_):
            pass

    class Server(ThreadingHTTPServer):
        address_family = socket.AF_INET6 if ":" in host else socket.AF_INET

    server = Server((host.strip("[]"), next(PORTS)), Handler)
    if tls:
        server.socket = tls.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    try:
        yield f"{'https' if tls else 'http'}://{host}:{server.server_port}"
    finally:
        server.shutdown()
        server.server_close()


class ProxyTestCase(unittest.TestCase):
    def serve(self, *arguments, **options):
        return self.enterContext(serve(*arguments, **options))
