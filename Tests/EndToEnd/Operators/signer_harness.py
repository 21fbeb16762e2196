"""A remote signer process, and a faulty TCP link to put in front of it."""

import select
import socket
import socketserver
import threading
from collections import deque
from contextlib import suppress

from harness.expect import wait_for
from harness.ports import is_listening, new_port


class Signer:
    def __init__(self, cluster, flags="", name="signer"):
        self.cluster, self.name, self.port = cluster, name, new_port()
        self.home = cluster.directory / name
        self.process = None
        self.address = self.output(
            f"init --genesis genesis.json --listen 127.0.0.1:{self.port} {flags}"
        )
        self.id = self.address.split("@")[0]

    @classmethod
    def migrate(cls, node):
        """Moves a stopped validator's keys to a new signer, and starts the signer."""
        node.cluster.output(f"validator export exported.key --node-home {node.home}")
        signer = cls(node.cluster, "--import exported.key")
        signer.allow(node)
        return signer.start()

    def attempt(self, command, **options):
        return self.cluster.attempt(f"signer {command} --home {self.home}", **options)

    def output(self, command):
        return self.attempt(command, check=True).stdout.strip()

    def connect(self, node, address=None):
        """Returns the node's client ID."""
        address = address or self.address
        return self.cluster.output(f"signer connect {address} --node-home {node.home}")

    def allow(self, node):
        client = self.connect(node)
        self.output(f"allow {node.name} {client}")
        return client

    def start(self):
        arguments = [self.cluster.binary, "signer", "start", "--home", self.home]
        self.process = self.cluster.spawn(self.name, arguments)

        def listening():
            assert self.process.poll() is None, f"{self.name} exited"
            return is_listening(self.port)

        wait_for(self.name, listening)
        return self

    def stop(self):
        self.process.terminate()
        return self.process.wait(120)

    def kill(self):
        self.process.kill()
        self.process.wait(120)


class Link(socketserver.ThreadingTCPServer):
    """Relays a stopped node's future connections to its signer. Use it in a `with` statement."""

    allow_reuse_address = daemon_threads = True

    def __init__(self, node, signer):
        port = new_port()
        super().__init__(("127.0.0.1", port), None)
        self.target = ("127.0.0.1", signer.port)
        self.losses = deque()  # For each coming reply, whether to lose it and disconnect.
        self.passing = threading.Event()
        self.heal()
        signer.connect(node, f"{signer.id}@127.0.0.1:{port}")
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def __exit__(self, *_):
        self.heal()
        self.shutdown()
        self.server_close()

    def black_hole(self):
        """Holds all data and disconnects until `heal`, so that old requests arrive late."""
        self.passing.clear()

    def heal(self):
        self.passing.set()

    def lose_replies(self, losses):
        self.losses.extend(losses)
        wait_for("the lost replies", lambda: not self.losses)

    def finish_request(self, node, _):
        self.passing.wait()
        with suppress(OSError), socket.create_connection(self.target) as signer:
            for end in (node, signer):
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while True:
                source = select.select([node, signer], [], [])[0][0]
                self.passing.wait()
                data = source.recv(65536)
                if not data or (source is signer and self.losses and self.losses.popleft()):
                    return
                (node if source is signer else signer).sendall(data)
