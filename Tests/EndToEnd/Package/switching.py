"""switching.py BINARY: a packaged and a source build take turns to continue one chain."""

import sys
from pathlib import Path

from harness.binary import ALTHING
from harness.sandbox import Sandbox
from Setup.readiness import create_home, ready_node

with Sandbox("switching", packaged := Path(sys.argv[1])) as sandbox:
    create_home(sandbox)
    for transfers, binary in enumerate([packaged, ALTHING, packaged], start=1):
        sandbox.binary = binary
        with ready_node(sandbox, f"@{sandbox.directory.name}") as url:
            node = f"--home node --node {url}"
            sandbox.output(f"send bob 1alt --from alice --timeout 120s {node}")
            account = sandbox.output(f"account show bob {node}")
            assert f'"{10**12 + transfers * 10**6}"' in account, account
        sandbox.output("db check --home node")
