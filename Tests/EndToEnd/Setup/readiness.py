"""Plays systemd for a node, with both kinds of socket."""

import socket
from contextlib import contextmanager

from harness import api
from harness.binary import REPOSITORY
from harness.expect import DEADLINE_SECONDS, equal
from harness.sandbox import Sandbox


def create_home(sandbox):
    addresses = "--peer-address 127.0.0.1:0 --api-address 127.0.0.1:0"
    sandbox.output(f"init --home node {addresses} --genesis", REPOSITORY / "Genesis/devnet.json")


@contextmanager
def ready_node(sandbox, name, **environment):
    """Yields the API address that the node reports on the named socket."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
        manager.bind("\0" + name[1:] if name.startswith("@") else name)
        manager.settimeout(DEADLINE_SECONDS)
        environment["NOTIFY_SOCKET"] = name
        with sandbox.background("node start --home node", **environment) as node:
            lines = dict(line.split("=", 1) for line in manager.recv(4096).decode().splitlines())
            assert lines["READY"] == "1", lines
            yield lines["STATUS"].split()[-1].rstrip(".")
    equal(node.returncode, 0)


if __name__ == "__main__":
    with Sandbox("readiness") as sandbox:
        create_home(sandbox)
        for name in (f"{sandbox.directory}/notify", f"@{sandbox.directory.name}"):
            with ready_node(sandbox, name) as url:
                api.get(url, "status")  # A dependent unit does not retry.
