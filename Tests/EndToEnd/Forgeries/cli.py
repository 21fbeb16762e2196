"""Runs every verifying command with default options, each in a fresh copy of one pinned home."""

import re
import shlex
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from changes import Change
from fixtures import Fixtures
from harness.api import Json
from harness.expect import DEADLINE_SECONDS
from oracle import Outcome
from replay import MockNode
from uses import Use, swift_use

MARK = re.compile("unverified|not verified", re.IGNORECASE)
MISSING_KEYS = re.compile("warning.*session key", re.IGNORECASE)
RECEIPT = re.compile(r"^(hash|final) .*\n", re.MULTILINE)
COUNTDOWN = re.compile(r"(?<=\bin )(\d+d)?[\dhms]*\b|\b(\d+d)?[\dhms]*(?= ago)")
REPORTED_STAKE = re.compile(r"(?<=reported stake) [\d.]+")  # A commenter's, which has no proof.
RANDOM_BYTES = {"invite create": 32, "account grant": 2}  # A new key, and a session's lane.
# The routes that each "not verified" line covers.
SUBJECTS = {
    "the dry run": r"txs/simulate|motions/.*dry-run",
    "the history": r".*/(history|statement|report)|events",
    "the transaction's status": r"txs/(status|{hash}|{hash}/status)",
    "block details": r"blocks|blocks/{id}|validators",
    "past ballots": r".*/votes",
    "the motion details": r"motions|motions/{id}",
    "the upgrade preview": r"upgrades/{version}",
    "the contract's response": r".*/query",
    "the result of": r"txs.*",
    "anything on the dashboard": r".*",
}
# Proofs.md lists these as never verified: they add only names, forecasts, warnings and hints.
ADVICE = re.compile(
    r"status|peers|labels|txs/simulate|gov/opening-delay|blocks/{id}|keys/{key}/accounts"
    r"|accounts/{address}/(history|former-keys)|gov/proposals/{id}/documents"
)
NEEDS_VERSION_7 = re.compile("gov propose (poll|round) |{open_round}")
EXTRA_REQUESTS_MAX = 30  # A forgery can make a command poll forever.


def commands(command: Json, path: str = "") -> Iterator[tuple[str, set[str]]]:
    """Each command with the names of its options."""
    for child in command.get("subcommands", []):
        yield from commands(child, f"{path} {child['commandName']}".strip())
    options = {each.get("preferredName", {}).get("name") for each in command.get("arguments", [])}
    if "verify" in options and not command.get("subcommands"):
        yield path, options


def entries(file: str) -> list[tuple[str, str]]:
    text = Path(__file__).with_name(file).read_text()
    return re.findall(r"^([a-z][^:]*): *(.*)", text, re.MULTILINE)


class CLI:
    # On a dev chain, the CLI may take the time from the node.
    chain_kind, operations_sampled, changes_sampled = "test", 8, 6
    workers = 4  # A replay has no receipt proof, for which the CLI waits.

    def __init__(self, node: MockNode) -> None:
        self.node, self.world = node, node.world
        self.directory = self.world.directory / f"client-{node.server_port}"
        self.table = dict(commands(self.world.help["command"]))
        self.lines = {
            f"{command} {arguments}".strip(): (command, arguments)
            for command, arguments in self.entries()
            if command in self.table and not arguments.startswith("#")
        }
        self.operations = list(self.lines)

    def entries(self) -> list[tuple[str, str]]:
        # An unlisted command runs without arguments. If it needs some, its honest run fails.
        files = "commands.txt", "commands-dev.txt", "commands-upgraded.txt"
        listed = {name for file in files for name, _ in entries(file)}
        return entries("commands.txt") + [(name, "") for name in self.table if name not in listed]

    def prepare(self, name: str) -> None:
        self.command, arguments = self.lines[name]
        self.must_fail, options = arguments.startswith("!"), self.table[self.command]
        arguments = Fixtures.of(self.world).fill(arguments.removeprefix("!"), self.node.address)
        line = f"{self.command} {arguments} --node {self.node.address} --home home"
        line += " --from alice" * ("fee" in options and "--from " not in line)
        # Otherwise the limit comes from the dry run, as the fee does.
        line += " --deposit-max 5alt" * ("deposit-max" in options)
        self.words = shlex.split(line + " --output table" + " --yes" * ("yes" in options))
        # Later operations change the originals.
        self.start = self.directory / "start"
        shutil.rmtree(self.start, ignore_errors=True)
        shutil.copytree(self.world.directory / "files", self.start / "files")
        for directory in self.world.home / "keys", *self.world.home.glob("payments"):
            shutil.copytree(directory, self.start / "home" / directory.name)
        for file in "contacts.json", "conditions.json":  # The latter has a devnet's clock.
            shutil.copy(self.world.home / file, self.start / "home")
        self.world.output("query supply")  # Moves the pin to the newest block.
        pin = Path("light", self.world.get("status")["chainID"])
        (self.start / "home/light").mkdir()
        shutil.copy(self.world.home / pin, self.start / "home" / pin)

    def run(self, name: str) -> Outcome:
        copy = self.directory / "copy"
        shutil.rmtree(copy, ignore_errors=True)
        shutil.copytree(self.start, copy)
        status, output, notes = self.execute(copy)
        has_failed = status < 0 or bool(status) and not self.must_fail
        if status == 4 and "tx.unconfirmed" in notes and self.stops_at_submission():
            has_failed = self.node.is_recording
        if self.must_fail and self.node.is_recording and not status:
            has_failed = True  # Otherwise its replays would be allowed to sign.
        stored = dict(stored_files(copy).items() - stored_files(self.start).items())
        if signed := stored.pop("files/signed.hex", None):  # It is as good as submitted.
            self.node.submitted.append(bytes.fromhex(signed.decode()))
        if self.node.executed:  # Hashes differ from run to run, so no result has a proof.
            output = RECEIPT.sub("", output)
        output = REPORTED_STAKE.sub("", output)
        output = COUNTDOWN.sub(r"\1\2", output)  # Keeps only whole days.
        return Outcome(
            shown=[" ".join(line.split()) for line in output.splitlines()],
            error=f"exit {status}: {notes}" if has_failed else "",
            is_refusal=self.must_fail,
            may_omit=bool(MISSING_KEYS.search(notes)),
            random_bytes=RANDOM_BYTES.get(self.command, 0),
            uses_node_clock=self.world.is_dev,
            stored=stored,
            notes=notes,
        )

    def stops_at_submission(self) -> bool:
        """A replay signs other bytes than the recording did, so its result has no proof."""
        return bool(self.node.executed)

    def execute(self, directory: Path) -> tuple[int, str, str]:
        is_hurried = "timeout" in self.table[self.command] and not self.node.is_recording
        with subprocess.Popen(
            [self.world.binary, *self.words, *["--timeout=1s"] * is_hurried],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
            cwd=directory,
            env=self.world.environment,
        ) as process:
            if self.command == "monitor" and (line := process.stdout.readline()):  # It never ends.
                process.kill()
                notes, report = process.communicate()[1], line.partition(" ")[2]  # After the time.
                return (1, "", report) if "has not responded" in report else (0, report, notes)
            # Requests are counted, because a short time limit would also stop a slow machine.
            limit = self.node.recorded_requests + EXTRA_REQUESTS_MAX
            for _ in range(DEADLINE_SECONDS):
                with suppress(subprocess.TimeoutExpired):
                    output, notes = process.communicate(timeout=1)
                    return process.returncode, output, notes
                if not self.node.is_recording and self.node.requests > limit:
                    break
            process.kill()
            return 1, *process.communicate()

    def use(self, name: str, change: Change) -> Use:
        if change.route.startswith("/v1/txs"):
            # The `tx` commands, lists and single transactions are sent by different code.
            sender = self.command.startswith("tx ") and self.command, "--csv" in name
            use = swift_use(change, sender, self.world)
            return use if use.is_shared else Use((use.key, sender), False)
        # The signing commands of one group, such as `gov propose`, share their lookups.
        group = self.command.rpartition(" ")[0] or self.command
        return swift_use(change, group if self.node.executed else self.command, self.world)

    def fault(self, honest: Outcome, forged: Outcome, group: list[Change]) -> str | None:
        if forged.error.startswith("exit -"):
            return f"crashes: {forged.error}"
        for file in forged.stored if not forged.random_bytes else []:
            if forged.stored[file] != honest.stored.get(file):
                return f"stores other content in {file}"
        lines = [
            each for each in forged.shown if each not in honest.shown and not MARK.search(each)
        ]
        if all(each.kind == "error" for each in group):  # A lost column moves the others.
            lines = [each for each in lines if f" {each} " not in f" {' '.join(honest.shown)} "]
        if self.command == "committee queue":  # Without a dry run, it shows no amount.
            blanked = [re.sub(r"[\d.]+ ALT", "-", each) for each in honest.shown]
            lines = [each for each in lines if each not in blanked]
        if not lines or all(self.admits(forged, each) for each in group):
            return None
        return f"shows without a mark: {lines[0]}"

    def admits(self, forged: Outcome, change: Change) -> bool:
        marks = " ".join(filter(MARK.search, forged.notes.splitlines()))
        route = change.route.removeprefix("/v1/")
        covered = [routes for subject, routes in SUBJECTS.items() if subject in marks]
        if any(re.fullmatch(routes, route) for routes in [ADVICE, *covered]):
            return True
        if self.command == "tx status" and "status unknown" in forged.shown:
            return True
        if change.route.endswith("/comments") and change.kind == "gap":
            return any("comments available; try another" in each for each in forged.shown)
        if change.route.endswith("/dryrun") and "no current dry run" in forged.notes:
            return True
        return change.hides_records  # No proof shows that a list is complete.


class DevnetCLI(CLI):
    """The commands that need a passed proposal or a penalty, and so a clock that can be moved."""

    chain_kind, operations_sampled = "dev", 0

    def entries(self) -> list[tuple[str, str]]:
        return entries("commands-dev.txt")


class UpgradedChainCLI(DevnetCLI):
    """Its dev chain starts at version 6, which can still pause a contract."""

    chain_kind, workers = "version 6", 1

    def entries(self) -> list[tuple[str, str]]:
        return entries("commands-upgraded.txt")


class OldChainCLI(CLI):
    """Version 4 lets the CLI go on without a proof, so replays reach what follows a submission."""

    chain_kind, operations_sampled = "version 4", 0

    def entries(self) -> list[tuple[str, str]]:
        signing = [each for each in super().entries() if "fee" in self.table.get(each[0], ())]
        return [each for each in signing if not NEEDS_VERSION_7.search(" ".join(each))]

    def stops_at_submission(self) -> bool:
        return False


def stored_files(directory: Path) -> dict[str, bytes]:
    files = [directory / "home/contacts.json", *directory.glob("files/**/*")]
    return {str(each.relative_to(directory)): each.read_bytes() for each in files if each.is_file()}
