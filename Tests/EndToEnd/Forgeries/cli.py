"""Runs every command that accepts --verify, each time in a fresh copy of one home directory."""

import json
import re
import shutil
from collections.abc import Iterator
from pathlib import Path

from changes import Change
from harness.api import Json
from oracle import Outcome
from replay import MockNode

MARK = re.compile("unverified|not verified", re.IGNORECASE)
MISSING_KEYS = re.compile("warning.*session key", re.IGNORECASE)


def commands(command: Json, path: str = "") -> Iterator[tuple[str, set[str]]]:
    """Each command with the names of its options."""
    for child in command.get("subcommands", []):
        yield from commands(child, f"{path} {child['commandName']}".strip())
    options = {each.get("preferredName", {}).get("name") for each in command.get("arguments", [])}
    if "verify" in options and not command.get("subcommands"):
        yield path, options


class CLI:
    # A dev chain's clock can be moved, so clients may take the time from its node.
    chain_kind, operations_sampled, changes_sampled = "test", 8, 6

    def __init__(self, node: MockNode) -> None:
        self.node, self.world = node, node.world
        table = dict(commands(json.loads(self.world.output("--experimental-dump-help"))["command"]))
        text = Path(__file__).with_name("commands.txt").read_text()
        listed = re.findall(r"^([a-z][^:]*): *(.*)", text, re.MULTILINE)
        # An unlisted command runs without arguments. If it needs some, its honest run fails.
        unlisted = [(name, "") for name in table if name not in dict(listed)]
        self.lines = {}
        for name, arguments in unlisted + listed:
            if name in table and not arguments.startswith("#"):
                line = f"{name} {arguments.format(**self.world.subjects)}"
                line += " --from alice" * ("fee" in table[name] and "--from " not in line)
                self.lines[f"{name} {arguments}".strip()] = line + " --yes" * ("yes" in table[name])
        self.operations = list(self.lines)

    def run(self, name: str) -> Outcome:
        self.name, home = name, self.world.directory / "copy"
        shutil.rmtree(home, ignore_errors=True)
        shutil.copytree(self.world.home / "keys", home / "keys")
        shutil.copy(self.world.home / "contacts.json", home)
        flags = "--verify", "--node", self.node.address, "--home", home, "--output", "table"
        result = self.world.attempt(self.lines[name], *flags)
        return Outcome(
            shown=result.stdout,
            error=f"exit {result.returncode}: {result.stderr}" if result.returncode else "",
            may_differ=name.startswith("invite create") or bool(MISSING_KEYS.search(result.stderr)),
            stored=(home / "contacts.json").read_text(),
            notes=result.stderr,
        )

    def fault(self, honest: Outcome, forged: Outcome, change: Change) -> str | None:
        if forged.error.startswith("exit -"):
            return f"crashes: {forged.error}"
        lines = [
            line for line in new_lines(forged.shown.splitlines(), honest) if not MARK.search(line)
        ]
        for address in self.world.subjects["accounts"]:
            if address in forged.stored and address not in honest.stored:
                return "stores the node's address as a contact"
            if self.node.executed and address not in honest.shown and address in "".join(lines):
                return "prints the node's address without a mark"
        # Receipts differ from run to run, and the manual calls them unverified.
        if not lines or self.node.executed or is_admitted(change, forged.notes):
            return None
        self.node.replay()  # Relative times have moved on since the honest run.
        lines = new_lines(lines, self.run(self.name))
        return f"shows without a mark: {' '.join(lines[0].split())}" if lines else None


def new_lines(lines: list[str], honest: Outcome) -> list[str]:
    known = [line.split() for line in honest.shown.splitlines()]
    return [line for line in lines if line.split() not in known]


def is_admitted(change: Change, notes: str) -> bool:
    """Whether the command says that the node could make this change."""
    marked = set(re.findall(r"/v1/[\w/{}-]+", " ".join(filter(MARK.search, notes.splitlines()))))
    if marked & {change.route, f"/v1/{change.request.url.partition('?')[0]}"}:
        return True
    if change.kind == "height":
        return bool(re.search(rf"block {change.detail}\b", notes))
    return "proof=1" in change.request.url and "omitted entries" in notes
