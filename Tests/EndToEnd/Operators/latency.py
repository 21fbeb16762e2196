"""Slow and distant validators, whose votes arrive too late for certificates."""

import json
import select
import socket
import socketserver
import threading
import time
from contextlib import suppress

from harness.ports import new_port


class SlowLink(socketserver.ThreadingTCPServer):
    """Delays a signer's replies, from the node's next start. Use it in a `with` statement."""

    allow_reuse_address = daemon_threads = True

    def __init__(self, node, signer, seconds=0):
        port = new_port()
        super().__init__(("127.0.0.1", port), None)
        self.target, self.seconds = ("127.0.0.1", signer.port), seconds
        signer.connect(node, f"{signer.id}@127.0.0.1:{port}")
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def finish_request(self, node, _):
        with suppress(OSError), socket.create_connection(self.target) as signer:
            for end in (node, signer):
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while True:
                source = select.select([node, signer], [], [])[0][0]
                if source is signer:
                    time.sleep(self.seconds)
                if not (data := source.recv(65536)):
                    return
                (node if source is signer else signer).sendall(data)


def set_distance(observer, operator, milliseconds):
    """Delays messages to and from a validator until the next warp. Not for kind `main`."""
    path = observer.cluster.settings["development.conditions"]
    places = [
        {
            "node": validator["networkKey"],
            "group": 0,
            "delayMilliseconds": milliseconds if validator["moniker"] == operator else 0,
        }
        for validator in observer.get("validators")["items"]
    ]
    draft = path.with_suffix(".new")
    draft.write_text(json.dumps(json.loads(path.read_text()) | {"places": places}))
    draft.replace(path)


def has_recorded_vote(observer, operator, after):
    """Whether the latest block records the validator's vote for a block above `after`."""
    seat, block = observer.validator(operator)["seat"], observer.get(f"blocks/{observer.height()}")
    if not seat:
        return False
    return any(
        votes["epoch"] == seat["epoch"] == block["epoch"]
        and seat["index"] in votes["signers"]
        and block["height"] - (block["view"] - votes["view"]) > after
        for votes in block["participation"]
    )
