"""Drives a client library through a program in the library's language.

The program gets the chain's description as JSON in $WORLD. It prints the names of its operations as
one line of JSON. For each name that it then reads, it prints an `Outcome` in the same way.
"""

import json
import os
import subprocess
from pathlib import Path
from typing import Any

from changes import Change
from harness.binary import REPOSITORY
from oracle import Outcome
from replay import MockNode

HERE = Path(__file__).parent
# No proof shows that these lists are complete.
OPEN_LISTS = ".items", ".balances", ".sessions"


class Library:
    chain_kind, operations_sampled, changes_sampled = "dev", 100, 4

    def __init__(self, node: MockNode, *command: object) -> None:
        world = node.world
        description = world.subjects | {
            "url": node.address,
            "genesisHash": world.get("status")["genesisHash"],
            "height": world.height(),
            "secret": world.output("keys export bob -q"),
            "voterSecret": world.output("keys export validator1 -q"),
        }
        self.process = subprocess.Popen(
            list(map(str, command)),
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
            env=world.environment | {"WORLD": json.dumps(description)},
        )
        world.processes.append(self.process)
        self.operations = json.loads(self.process.stdout.readline())

    def run(self, name: str) -> Outcome:
        print(name, file=self.process.stdin, flush=True)
        return Outcome(**json.loads(self.process.stdout.readline()))

    def fault(self, honest: Outcome, forged: Outcome, _: Change) -> str | None:
        return None if forged.shown is None else difference(honest.shown, forged.shown)


class SDK(Library):
    """Set $SDK_TARBALL to test another release."""

    def __init__(self, node: MockNode) -> None:
        directory = node.world.directory
        tarball = os.environ.get("SDK_TARBALL") or subprocess.check_output(
            [REPOSITORY / "Tools/sdk/pack", directory],
            env=os.environ | {"ALTHING": str(node.world.binary)},
            text=True,
        )
        subprocess.run(["tar", "-xf", tarball.strip(), "-C", directory], check=True)
        super().__init__(node, "node", HERE / "sdk.mjs", directory / "package/src/index.js")


class Web(Library):
    def __init__(self, node: MockNode) -> None:
        super().__init__(node, "node", "--no-warnings", HERE / "web.mjs")


def difference(honest: Any, forged: Any, path: str = "") -> str | None:
    if isinstance(honest, dict) and isinstance(forged, dict):
        pairs = [(name, honest.get(name, ...), forged.get(name, ...)) for name in honest | forged]
    elif not isinstance(honest, list) or not isinstance(forged, list):
        is_same = type(honest) is type(forged) and honest == forged
        return None if is_same else f"shows {path} as {forged!r:.60}, not {honest!r:.60}"
    elif path.endswith(OPEN_LISTS):
        left = list(honest)
        for item in forged:
            faults = [difference(each, item, f"{path}[]") for each in left]
            if all(faults):
                return faults[0] if len(honest) == len(forged) else f"adds {item} to {path}"
            del left[faults.index(None)]
        return None
    else:
        pairs = [("length", len(honest), len(forged))]
        pairs += zip(range(len(honest)), honest, forged, strict=False)
    return next(filter(None, (difference(a, b, f"{path}.{name}") for name, a, b in pairs)), None)
