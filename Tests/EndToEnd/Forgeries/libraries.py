"""Drives a client library through a program in the library's language.

The program gets the chain's description as JSON in $WORLD. It prints the names of its operations as
one line of JSON. For each name that it then reads, it prints an `Outcome` in the same way.
"""

import json
import os
import subprocess
from functools import cache
from pathlib import Path
from typing import Any

from changes import Change
from harness.api import Json
from harness.binary import REPOSITORY
from oracle import Outcome
from replay import MockNode
from uses import Use, common_use, swift_use
from world import World

HERE = Path(__file__).parent
# No proof shows that these lists are complete.
OPEN_LISTS = ".items", ".balances", ".sessions"
# What an archived proposal's `timeline` covers (Responses.md). A result says when it lacks that.
TIMELINE = "submittedAt submittedAtMs rules petitions ballots passing secondCall".split()


class Library:
    chain_kind, operations_sampled, changes_sampled, workers = "dev", 100, 4, 3

    def __init__(self, node: MockNode, *command: object) -> None:
        self.node, world = node, node.world
        description = describe(world) | {"url": node.address}
        self.process = subprocess.Popen(
            list(map(str, command)),
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
            env=world.environment | {"WORLD": json.dumps(description)},
        )
        world.processes.append(self.process)
        self.operations = json.loads(self.process.stdout.readline())

    def prepare(self, name: str) -> None:
        pass

    def run(self, name: str) -> Outcome:
        print(name, file=self.process.stdin, flush=True)
        return Outcome(**json.loads(self.process.stdout.readline()))

    def use(self, name: str, change: Change) -> Use:
        # One function sends every transaction.
        return common_use(change, change.route.startswith("/v1/txs") or name)

    def fault(self, honest: Outcome, forged: Outcome, group: list[Change]) -> str | None:
        if forged.shown is None or all(self.admits(forged, each) for each in group):
            return None
        return difference(honest.shown, forged.shown)

    def admits(self, forged: Outcome, change: Change) -> bool:
        # Another subject's records may not appear, so only a gap excuses other totals.
        return forged.may_omit and change.hides_records and change.kind == "gap"


class SDK(Library):
    """Set $SDK_TARBALL to test another release."""

    def __init__(self, node: MockNode) -> None:
        super().__init__(node, "node", HERE / "sdk.mjs", unpacked_sdk(node.world))


class Web(Library):
    def __init__(self, node: MockNode) -> None:
        super().__init__(node, "node", "--no-warnings", HERE / "web.mjs")


class Swift(Library):
    operations_sampled = 40

    def __init__(self, node: MockNode) -> None:
        super().__init__(node, swift_driver())
        driven = {node.route(name[4:]) for name in self.operations if name.startswith("/v1/")}
        missing = node.state_routes - driven
        assert not missing, f"Add {missing} to Driver/main.swift."

    def fault(self, honest: Outcome, forged: Outcome, group: list[Change]) -> str | None:
        """An archived timeline and effects have no proof, as `usesArchive` says (Proofs.md)."""
        routes = {each.route.rsplit("/", 1)[1] for each in group}
        is_archive = all(each.path[:2] == ("proof", "archived") for each in group)
        if is_archive and forged.shown is not None and routes <= {"dryrun", "timeline", "tally"}:
            if routes != {"tally"}:
                return None
            unproven = dict.fromkeys([*TIMELINE, "endsAt", "endsAtMs"])
            return difference(honest.shown | unproven, forged.shown | unproven)
        return super().fault(honest, forged, group)

    def use(self, name: str, change: Change) -> Use:
        caller = "?at" in name  # One function reads every route, and one sends.
        use = swift_use(change, caller, self.node.world)
        return Use((use.key, caller and change.kind == "height"), use.is_shared)


def swift_driver() -> Path:
    """The tests' build includes the driver. Set $FORGERY_DRIVER to use another."""
    default = REPOSITORY / ".build/dev/release/forgery-driver"
    driver = Path(os.environ.get("FORGERY_DRIVER") or default)
    assert driver.exists(), f"no driver at {driver}. Run Tools/build --build-tests."
    return driver.resolve()


@cache
def describe(world: World) -> Json:
    return world.subjects | {
        "subjects": world.subjects,
        "genesisHash": world.get("status")["genesisHash"],
        "height": world.height(),
        "candidate": world.address("erin"),
        "secret": world.output("keys export bob -q"),
        "memberSecret": world.output("keys export carol -q"),
        "voterSecret": world.output("keys export validator1 -q"),
    }


@cache
def unpacked_sdk(world: World) -> Path:
    tarball = os.environ.get("SDK_TARBALL") or subprocess.check_output(
        [REPOSITORY / "Tools/sdk/pack", world.directory],
        env=os.environ | {"ALTHING": str(world.binary)},
        text=True,
    )
    subprocess.run(["tar", "-xf", tarball.strip(), "-C", world.directory], check=True)
    return world.directory / "package/src/index.js"


def pick(value: Json, names: list[str]) -> Json:
    return {name: value[name] for name in names if name in value}


def missing_parts(result: Json) -> set[str]:
    """Of an archived proposal, whose content a node can withhold."""
    return set((result.get("archive") or {}).get("missing", []))


def difference(honest: Any, forged: Any, path: str = "") -> str | None:
    if isinstance(honest, dict) and isinstance(forged, dict):
        names = list(honest | forged)
        if missing_parts(forged) - missing_parts(honest):  # It says that it lacks the empty fields.
            names = [name for name in names if forged.get(name) and name != "archive"]
        if "timeline" in missing_parts(forged) - missing_parts(honest):
            honest = honest | {"history": honest["history"][-1:]}  # The state keeps the last step.
            names = [name for name in names if name not in TIMELINE]
            forged = forged | {"tally": forged["tally"] | pick(honest["tally"], TIMELINE)}
        pairs = [(name, honest.get(name, ...), forged.get(name, ...)) for name in names]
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
