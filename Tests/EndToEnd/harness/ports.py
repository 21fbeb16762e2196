"""Leases loopback ports, so that suites can run side by side. A lease ends with its process."""

import fcntl
import os
import socket
import sys
import threading

BLOCK_SIZE = 200  # A local network's API ports start 100 above its peer ports.
# Below the ephemeral range, and above 10080, which browsers refuse.
BLOCKS = range(10_200, 20_000, BLOCK_SIZE)

_unused: list[int] = []
_mutex = threading.Lock()


def lease_block() -> int:
    """Returns the block's first port."""
    for first in BLOCKS:
        # Not in $TMPDIR, which may differ between suites. Any user can lock a directory.
        path = f"/tmp/althing-ports-{first}"
        os.makedirs(path, exist_ok=True)
        lock = os.open(path, os.O_RDONLY)
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            # Other programs, and the nodes of a killed run, hold no lease.
            for port in range(first, first + BLOCK_SIZE):
                socket.create_server(("127.0.0.1", port)).close()
            return first
        except OSError:
            os.close(lock)
    raise RuntimeError(f"no port block is free from {BLOCKS.start} to {BLOCKS.stop - 1}")


def new_port() -> int:
    with _mutex:
        if not _unused:
            first = lease_block()
            _unused.extend(range(first, first + BLOCK_SIZE))
        return _unused.pop(0)


def new_host() -> str:
    return f"127.0.0.1:{new_port()}"


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


if __name__ == "__main__":  # Holds a lease for shell.sh.
    print(lease_block(), flush=True)
    sys.stdin.read()
