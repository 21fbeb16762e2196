"""sodium.py SHIM: a lenient libsodium neither stops a validator nor changes its verdicts."""

import sys

from harness.sandbox import Sandbox
from readiness import create_home, ready_node

ORDER = 2**252 + 27742317777372353535851937790883648493


def accepts_noncanonical(sandbox, url):
    """Submits a transfer with S + L in place of its signature's S, then the original."""
    node = f"--home node --node {url}"
    valid = sandbox.output(f"send bob 1alt --from alice --write-to - {node}")
    scalar = int.from_bytes(bytes.fromhex(valid[-64:]), "little") + ORDER
    invalid = valid[:-64] + scalar.to_bytes(32, "little").hex()
    result = sandbox.attempt(f"tx submit - {node}", stdin=invalid)
    if result.returncode == 0:
        return True
    assert "bad_signature" in result.stdout + result.stderr, result
    transaction = sandbox.output(f"tx submit - -q {node}", stdin=valid)
    sandbox.output(f"tx wait {transaction} --timeout 120s {node}")
    return False


with Sandbox("sodium") as sandbox:
    create_home(sandbox)
    notify = f"@{sandbox.directory.name}"
    for library, expected in [
        # Only its version reveals the first library, and only the known answers the second.
        ({"SODIUM_VERSION": "1.0.23", "SODIUM_KNOWN_ANSWERS": "1"}, False),
        ({"SODIUM_VERSION": "1.0.18"}, False),
        # The control defeats both checks, which proves that the shim can change this verdict.
        ({"SODIUM_VERSION": "1.0.18", "SODIUM_KNOWN_ANSWERS": "1"}, True),
    ]:
        with ready_node(sandbox, notify, LD_PRELOAD=sys.argv[1], **library) as url:
            assert accepts_noncanonical(sandbox, url) == expected, library
