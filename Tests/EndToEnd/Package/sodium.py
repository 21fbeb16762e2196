"""sodium.py HOME SHIM: a lenient libsodium neither stops a validator nor changes its verdicts."""

import os
import socket
import subprocess
import sys
from pathlib import Path

home, shim = sys.argv[1:]
ORDER = 2**252 + 27742317777372353535851937790883648493


def althing(*arguments, stdin=None):
    command = [os.environ["ALTHING"], *arguments, "--home", home]
    return subprocess.run(command, input=stdin, text=True, capture_output=True, check=False)


def succeed(*arguments, stdin=None):
    result = althing(*arguments, stdin=stdin)
    assert result.returncode == 0, result
    return result.stdout.strip()


def accepts_noncanonical(url):
    """Submits a transfer with S + L in place of its signature's S, then the original."""
    valid = succeed("send", "bob", "1alt", "--from", "alice", "--write-to", "-", "--node", url)
    scalar = int.from_bytes(bytes.fromhex(valid[-64:]), "little") + ORDER
    invalid = valid[:-64] + scalar.to_bytes(32, "little").hex()
    result = althing("tx", "submit", "-", "--node", url, stdin=invalid)
    if result.returncode == 0:
        return True
    assert "bad_signature" in result.stdout + result.stderr, result
    transaction = succeed("tx", "submit", "-", "-q", "--node", url, stdin=valid)
    succeed("tx", "wait", transaction, "--timeout", "120s", "--node", url)
    return False


notify = str(Path(home, "sodium-notify"))
with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
    manager.bind(notify)
    manager.settimeout(180)
    for library, expected in [
        # Only its version reveals the first library, and only the known answers the second.
        ({"SODIUM_VERSION": "1.0.23", "SODIUM_KNOWN_ANSWERS": "1"}, False),
        ({"SODIUM_VERSION": "1.0.18"}, False),
        # The control defeats both checks, which proves that the shim can change this verdict.
        ({"SODIUM_VERSION": "1.0.18", "SODIUM_KNOWN_ANSWERS": "1"}, True),
    ]:
        with subprocess.Popen(
            [os.environ["ALTHING"], "node", "start", "--home", home, "--log-level", "error"],
            env={**os.environ, **library, "LD_PRELOAD": shim, "NOTIFY_SOCKET": notify},
        ) as node:
            try:
                while "READY=1" not in (status := manager.recv(4096).decode()):
                    pass
                assert accepts_noncanonical(status.split()[-1].rstrip(".")) == expected, library
            finally:
                node.terminate()
