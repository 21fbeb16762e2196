"""The four operators. They know the runbooks, their own actions and what the product prints."""

import itertools
import json
import re
import shutil
import signal
import time
from contextlib import suppress
from dataclasses import dataclass, field
from http.client import HTTPException
from subprocess import TimeoutExpired
from unittest.mock import patch

from harness.expect import DEADLINE_SECONDS, wait_for
from harness.node import Node
from harness.sandbox import Result

SETTLE_SECONDS = 2  # A health problem must last this long before anyone acts on it.
PATIENCE_SECONDS = 60  # With no advice left to follow.
STEPS_MAX = 40
# Health causes that need action, by urgency. The others pass, or follow from these.
CAUSES = "clock finality record_lost key_missing network_key jailed not_elected".split()


@dataclass
class Advice:
    node: Node
    code: str
    text: str

    def __str__(self):
        return f"{self.node.name} {self.code}: {' '.join(self.text.split())}"


@dataclass
class Restart:
    """What the coordinator publishes."""

    snapshot: str
    height: int
    old_file: str
    without: set[str]
    amendments: str  # Further options of `genesis continue`.
    keys: dict[str, str] = field(default_factory=dict)  # Files from `genesis replace-key`.
    file: str = ""


def refusal(node, text):
    codes = re.findall(r"error\[([\w.]+)\]", text)
    assert codes, f"{node.name} failed without an error code: {text[-2000:]}"
    return Advice(node, codes[-1], text[text.rindex("error[") :])


class Crew:
    def __init__(self, cluster, hosts):
        self.cluster, self.hosts, self.nodes = cluster, hosts, cluster.validators
        self.faults = hosts.faults  # Runs the procedures' commands, and may interrupt them.
        self.can_warp = "development.conditions" in cluster.settings
        self.genesis = cluster.output("genesis hash")  # The published hash.
        self.restarts = []
        self.mistakes = set()
        self.backups = {}  # Each operator keeps only the latest.
        self.stale_backups = set()
        self.may_have_voted = set()  # Nodes, on the published genesis.
        self.lost_records = set()
        self.statuses, self.is_stalled = {}, False  # From the last survey.
        self.tried, self.steps = set(), []
        self.numbers = itertools.count(1)

    # Routine work

    def back_up(self, nodes):
        for node in nodes:
            backup, result = self.create("backup create {}", "backup", node)
            assert result.returncode == 0, result.stderr
            self.backups[node] = self.cluster.directory / backup

    def renew_backups(self):
        if "forgotten_backup" not in self.mistakes:
            self.back_up([node for node in self.nodes if node in self.stale_backups])
        self.stale_backups.clear()

    def rotate(self, nodes, switch_key):
        for node in nodes:
            if self.rotate_key(node):
                self.switch_key(node)
                assert not (refused := self.rotate_key(node)), refused
        for node in nodes if switch_key else []:
            self.switch_key(node)
        self.renew_backups()

    def switch_key(self, node):
        def has_switched():
            validator = node.validator()
            return (validator["seat"] or {}).get("publicKey") == validator["publicKey"]

        node.wait("the new key's seat", has_switched)
        self.cluster.output(f"validator switch-key --node-home {node.home}", node=node)

    def restore_homes(self):
        for node in self.nodes:
            if not node.home.exists():
                self.faults.run(f"backup restore {self.backups[node]}", node)
                node.start(wait=False)

    def migrate(self, nodes: list[Node]) -> None:
        """Moves the validators to new homes and addresses, all at the same time."""
        self.stop(nodes)
        for node in nodes:
            old, new = node.home, Node(self.cluster, f"{node.name}-{next(self.numbers)}")
            node.home, node.peer, node.host, node.api = new.home, new.peer, new.host, new.api
            node.init(f"--genesis {old}/genesis.json")
            self.faults.run(f"validator export {new.name}.key --node-home {old}")
            self.faults.run(f"validator import {new.name}.key --node-home {node.home}")
            (self.cluster.directory / f"{new.name}.key").unlink()
        for node in nodes if len(nodes) > 1 else []:
            node.configure({"p2p.known": ",".join(n.peer for n in nodes if n is not node)})
        for node in nodes:
            node.start(wait=False)
        for node in nodes:
            node.wait_blocks(1)
            assert not (refused := self.send(node, f"validator edit --endpoint {node.peer}")), (
                refused
            )
        self.back_up(nodes)

    def halt(self, height):
        self.stop(self.nodes)
        for node in self.nodes:
            node.configure({"node.haltHeight": height})
            node.start(wait=False)
        for node in self.nodes:
            node.wait("the API", node.status)

    def stop_crash_loop(self) -> None:
        reports = [self.create("snapshot create {}", "crash", node)[1] for node in self.nodes]
        height = max(int(json.loads(report.stdout)["height"]) for report in reports)
        self.halt(height)
        for node in self.nodes:
            node.wait_height(height)

    # Following advice

    def recover(self):
        """Ends when every reachable validator votes. Fails if the advice leads in a circle."""
        self.tried, self.steps = set(), []
        idle_since, seen, start = time.monotonic(), {}, None
        while True:
            found, now = self.survey(), time.monotonic()
            seen = {key: seen.get(key, now) for key in ((a.node, a.code) for a in found)}
            if found or len(self.statuses) < len(self.reachable()):
                start = None
            elif start is None:
                start = self.height(), self.epoch()
            # Votes that a validator missed can still jail it when the epoch ends.
            elif (self.epoch() > start[1] or not self.can_warp) and self.all_vote(start[0]):
                self.may_have_voted |= set(self.reachable())
                return
            is_settled = all(now - since > SETTLE_SECONDS for since in seen.values())
            if is_settled and any(self.follow(advice) for advice in found):
                idle_since, seen, start = time.monotonic(), {}, None
                continue
            # On a busy machine, advice can appear late. Try it before giving a verdict.
            if now - idle_since > (PATIENCE_SECONDS if is_settled else DEADLINE_SECONDS):
                verdict = "the advice leads in a circle" if found else "stuck without advice"
                left = found or [f"{node.name}: {node.health()}" for node in self.statuses]
                raise AssertionError(self.story(verdict, left))
            time.sleep(0.3)

    def story(self, verdict, left):
        return "\n  ".join([f"{verdict}, after:", *self.steps, "still reported:", *map(str, left)])

    def survey(self):
        """Collects the errors of nodes that have exited, and the problems of the others."""
        exits, problems, self.statuses = [], {}, {}
        for node in self.reachable():
            if not node.running:
                exits.append(refusal(node, node.log()))
                if exits[-1].code == "signer.record_missing":
                    self.lost_records.add(node)
                continue
            with suppress(OSError, HTTPException):
                status, reported = node.status(), node.problems()
                if status["genesisHash"] != self.genesis:
                    exits.append(Advice(node, "other_genesis", "Not the published hash."))
                    continue
                self.statuses[node], problems[node] = status, reported
                if not reported.keys() & {"started", "key_missing", "record_lost"}:
                    self.may_have_voted.add(node)
        current = [node for node in problems if self.statuses[node]["height"] >= self.height() - 3]
        self.is_stalled = bool(current) and all("finality" in problems[node] for node in current)
        found = [
            Advice(node, cause, f"{problem['message']} {problem['advice']}")
            for cause in CAUSES
            for node in current
            if (problem := problems[node].get(cause))
        ]
        urgent = [advice for advice in found if advice.code in ("clock", "finality")]
        return urgent + exits + found[len(urgent) :]

    def follow(self, advice):
        """Takes the first applicable step that is new in this state; False if there is none."""
        node = advice.node
        stall = self.height() if self.is_stalled else None
        state = (self.genesis, stall, frozenset(self.hosts.down), self.home_state(node))
        for remedy in self.remedies(advice):
            if (key := (state, node, remedy.__name__)) in self.tried:
                continue
            self.tried.add(key)
            self.steps.append(f"{advice}\n    -> {remedy.__name__}")
            self.cluster.record(f"# {self.steps[-1]}")
            assert len(self.steps) <= STEPS_MAX, self.story("the advice never ends", [advice])
            if refused := remedy(node, advice.text):
                if not self.follow(refused):
                    self.steps.append(f"{refused}\n    -> nothing new to try")
            return True
        return False

    def home_state(self, node):
        keys = sorted(path.name for path in (node.home / "signer").glob("*.json"))
        return (node.home / "genesis.json").read_bytes(), *keys

    def remedies(self, advice):
        """The steps that a message offers and whose conditions hold, most specific first."""
        node, text = advice.node, " ".join(advice.text.split())
        offline = self.named_offline(text) - {node}
        is_new = bool(self.restarts) and node not in self.may_have_voted
        if "timedatectl set-ntp true" in text:
            yield self.set_clock
        if re.search(r"snapshot create FILE --height \d+", text):
            yield self.go_back
        if offline & self.hosts.down.keys():
            yield self.contact
        if "restart the chain instead" in text and offline & self.lost_records:
            yield self.restart_chain
        if advice.code == "other_genesis" and self.statuses:
            yield self.doctor
        if re.search(r"althing snapshot restore [A-Z]+ --genesis", text):
            yield self.catch_up
        if re.search("repeat `(althing )?snapshot restore` and follow", text) and is_new:
            if "has no block yet" not in text or self.has_no_block():
                yield self.repeat_switch
        if re.search("restore that key|restore a backup from after", text):
            if self.is_in_backup(node, text):
                yield self.restore_keys
        if "instead of --node" in text and is_new:
            yield self.repeat_switch
        if "althing validator resume" in text and self.statuses.keys() - {node}:
            yield self.resume
        # BackupsAndRecovery.md lists resuming without evidence as the last choice.
        if advice.code == "signer.record_missing":
            yield self.sit_out
        if "althing validator rotate-key" in text and node.running:
            yield self.rotate_key
        # RecoverAChain.md lists lost keys as a reason to restart.
        if advice.code == "key_missing" and self.is_stalled and not self.has_no_block():
            yield self.restart_chain
        if "validator unjail" in text and node.problems().keys() <= {"jailed", "missing_votes"}:
            yield self.unjail
        if advice.code == "not_elected" and not self.is_stalled:
            yield self.wait_for_power

    # Remedies. Each returns the refusal that it met, if any.

    def set_clock(self, node, _):
        self.faults.set_clock(node, 0)

    def go_back(self, _: Node, text: str) -> None:
        self.restart(int(re.findall(r"--height (\d+)", text)[-1]))

    def contact(self, _, text):
        """The runbook restarts a chain that stalls without validators who cannot return."""
        if not all([self.hosts.repair(node) for node in self.named_offline(text)]):
            self.restart()

    def restart_chain(self, *_):
        self.restart()

    def doctor(self, node, _):
        report = node.attempt(f"doctor --node {self.peer_of(node).api} -o table").stdout
        found = re.search(r"^WRONG +genesis .*(\n\s.*)*", report, re.MULTILINE)
        assert found, f"doctor overlooks the other genesis: {report}"
        return Advice(node, "doctor", found[0])

    def catch_up(self, node, _):
        self.stop([node])
        self.switch(node, len(self.restarts) - 1)
        node.start(wait=False)

    def repeat_switch(self, node, _):
        self.stop([node])
        if self.switch(node, len(self.restarts) - 1):
            return self.publish()
        node.start(wait=False)

    def restore_keys(self, node, _=""):
        was_running = node.running
        self.stop([node])
        for path in (node.home / "signer").glob("*consensus.json"):
            path.rename(self.cluster.directory / f"moved{next(self.numbers)}.json")
        for path in (self.backups[node] / "signer").glob("*consensus.json"):
            shutil.copy(path, node.home / "signer")
        if was_running:
            node.start(wait=False)

    def resume(self, node, _):
        self.stop([node])
        command = f"validator resume --node-home {node.home} --node {self.peer_of(node).api} --yes"

        def note():
            return Advice(node, "resume", log.read_text())

        def has_news() -> bool:
            """While it waits for other validators, its note may already say what to do."""
            return process.poll() is not None or any(self.remedies(note()))

        for kill in self.faults.attempts(command):
            log = self.cluster.directory / f"resume{next(self.numbers)}.log"
            process = self.cluster.spawn(log.stem, [node.binary, *command.split()], node.env | kill)
            wait_for("resume", has_news)
            with suppress(TimeoutExpired):
                process.wait(0.5)
            process.terminate()
            if (status := process.wait()) != -signal.SIGKILL:
                break
        node.start(wait=False)
        if status == 0:
            return self.lost_records.discard(node)
        with suppress(AssertionError):  # Without a record, it exits again.
            node.wait("the API", node.status)
        return note() if status < 0 else refusal(node, log.read_text())

    def sit_out(self, node: Node, _: str) -> Advice | None:
        # The command tries the default node, so this profile names an address where none runs.
        profile = self.cluster.directory / "offline"
        profile.mkdir(exist_ok=True)
        (profile / "client.toml").write_text(f'node = "{node.api}"\n')
        with patch.dict(self.cluster.environment, ALTHING_HOME=str(profile)) as environment:
            del environment["ALTHING_NODE"]
            result = self.faults.attempt(f"validator resume --node-home {node.home} --yes")
        node.start(wait=False)
        return refusal(node, result.stderr) if result.returncode else None

    def rotate_key(self, node, _=""):
        self.stale_backups.add(node)
        return self.send(node, f"validator rotate-key --node-home {node.home}")

    def unjail(self, node, _):
        if jail := node.validator()["jail"]:
            self.skip(max(0, jail["untilMs"] - node.status()["timeMs"]) / 1000 + 1)
            return self.send(node, "validator unjail")

    def wait_for_power(self, node, _):
        self.skip(3600)

    # Restarts

    def restart(self, height=None, amendments=""):
        """Restarts without the unreachable validators, or corrects a restart that has no block."""
        self.survey()
        without = {node.name for node in self.hosts.down}
        if height is None and self.has_no_block():
            self.restarts[-1].without = without
            return self.publish()
        for node in self.statuses:
            assert node.get("offences")["items"] == [], "a validator double-signed"
        sources = sorted(self.statuses, key=lambda node: -self.statuses[node]["height"])
        self.stop(self.reachable())
        flags = f"--height {height}" if height else ""
        # A node that is still starting has no status, but may be the only one with the block.
        for node in [*sources, *self.reachable()]:
            snapshot, result = self.create(f"snapshot create {{}} {flags}", "snapshot", node)
            if result.returncode == 0:
                break
        assert result.returncode == 0, result.stderr
        if self.errs("wrong_without"):
            without = {self.reachable()[-1].name, *sorted(without)[1:]}
        old_file = self.restarts[-1].file if self.restarts else "genesis.json"
        height = int(json.loads(result.stdout)["height"])
        self.restarts.append(Restart(snapshot, height, old_file, without, amendments))
        self.publish()

    def publish(self):
        """Derives the last restart's genesis, and switches until nobody asks for a correction."""
        restart, nodes = self.restarts[-1], self.reachable()
        self.stop(nodes)
        restart.file, self.genesis = self.derive(restart)
        # No node runs yet, so the CLI gets the published genesis as a file.
        published = (self.cluster.directory / restart.file).read_bytes()
        (self.cluster.directory / "wallet/genesis.json").write_bytes(published)
        self.may_have_voted, self.statuses = set(), {}
        self.stale_backups |= set(self.nodes)
        hashes = self.cluster.hashes
        self.cluster.hashes = {key: hashes[key] for key in hashes if key <= restart.height}
        is_careless = self.errs("forgotten_flag")
        files = {}
        if not self.hosts.down and self.errs("other_options"):
            files[nodes[0]], _ = self.derive(restart, "--pause contracts=1h")
        index = len(self.restarts) - 1
        if any([self.switch(node, index, is_careless, files.get(node)) for node in nodes]):
            return self.publish()
        for node in nodes:
            node.start(wait=False)

    def derive(self, restart, flags=""):
        flags += f" {restart.amendments}"
        flags += "".join(f" --without {name}" for name in sorted(restart.without))
        flags += "".join(f" --replace-key {key}" for key in restart.keys.values())
        command = f"genesis continue {restart.snapshot} --genesis {restart.old_file} {flags}"
        file, result = self.create(f"{command} --write-to {{}}", "genesis")
        if "--keep-moved-stake" in result.stderr:  # These members flee a failing validator.
            file, result = self.create(f"{command} --keep-moved-stake --write-to {{}}", "genesis")
        assert result.returncode == 0, result.stderr
        return file, json.loads(result.stdout)["hash"]

    def switch(self, node, index, is_careless=False, file=None):
        """Returns whether the operator has replaced a key, and asks for a corrected restart."""
        restart, is_last = self.restarts[index], index == len(self.restarts) - 1
        command = f"snapshot restore {restart.snapshot} --genesis {file or restart.file} --yes"
        result = self.faults.attempt(command, node)
        if "intermediate genesis" in result.stderr and index > 0:
            self.switch(node, index - 1, is_careless=True)
            result = self.faults.attempt(command, node)
        if result.returncode and "with --replace-genesis" in result.stderr:
            result = self.faults.attempt(f"{command} --replace-genesis", node)
        assert result.returncode == 0, self.story("the switch failed", [result.stderr])
        for warning in [] if is_careless else re.findall("warning: .*", result.stderr):
            self.steps.append(f"{node.name} {warning}")
            if resume := re.search(r"`\S*althing (validator resume .*?)`", warning):
                if is_last and node not in self.may_have_voted:
                    self.faults.run(f"{resume[1]} --yes")
                    self.lost_records.discard(node)
            elif "from a backup" in warning and self.is_in_backup(node, warning):
                self.restore_keys(node)
            elif "genesis replace-key" in warning and self.has_no_block():
                assert node.name not in restart.keys, self.story("replaced in vain", [warning])
                restart.keys[node.name] = key = f"key{next(self.numbers)}.json"
                self.cluster.output(
                    f"genesis replace-key {restart.snapshot} --genesis {restart.old_file} "
                    f"--validator {node.name} --node-home {node.home} --write-to {key}"
                )
                self.lost_records.discard(node)
                return True
        return False

    # Helpers

    def create(self, command: str, prefix: str, node: Node | None = None) -> tuple[str, Result]:
        """Fills in a new file name, and another if a killed attempt has completed that file."""
        file = f"{prefix}{next(self.numbers)}"
        result = self.faults.attempt(command.format(file), node)
        if "error[file.exists]" in result.stderr:
            file = f"{prefix}{next(self.numbers)}"
            result = (node or self.cluster).attempt(command.format(file))
        return file, result

    def errs(self, mistake):
        """True once for each of the round's mistakes."""
        is_due = mistake in self.mistakes
        self.mistakes.discard(mistake)
        return is_due

    def named_offline(self, text):
        """The validators that the last report of a stall lists."""
        lists = re.findall(r"(?:missing|offline): (v\d(?:, v\d)*)", text) or [""]
        return {node for node in self.nodes if node.name in lists[-1]}

    def reachable(self):
        return [node for node in self.nodes if node not in self.hosts.down]

    def height(self):
        return max((status["height"] for status in self.statuses.values()), default=0)

    def epoch(self):
        return max(int(status["epoch"]) for status in self.statuses.values())

    def has_no_block(self):
        return bool(self.restarts) and self.height() <= self.restarts[-1].height + 1

    def peer_of(self, node):
        others = [each for each in self.statuses if each is not node]
        return max(others, key=lambda n: (n not in self.lost_records, self.statuses[n]["height"]))

    def is_in_backup(self, node, text):
        files = (self.backups[node] / "signer").glob("*consensus.json")
        return any(json.loads(path.read_text())["publicKey"] in text for path in files)

    def all_vote(self, after):
        """Whether each validator has a seat and has signed a later block."""
        with suppress(OSError, HTTPException):
            observer = max(self.statuses, key=lambda node: self.statuses[node]["height"])
            last = observer.height()
            heights = range(max(after + 1, last - 4), last + 1)
            blocks = [observer.get(f"blocks/{height}") for height in heights]
            seats = [each["seat"] for each in observer.get("validators")["items"]]
            largest = max(int(seat["power"]) for seat in seats if seat)
            for node in self.reachable():
                validator = observer.validator(node.name)
                seat = validator["seat"]
                if not seat or validator["jail"] or self.statuses[node]["height"] <= after:
                    return False
                # Beside a validator that is a quorum alone, the chain expects no other votes.
                if int(seat["power"]) < largest and 3 * largest > 2 * int(seat["totalPower"]):
                    is_voting = node.health()["voting"]
                else:
                    is_voting = any(has_signed(seat, block) for block in blocks)
                if not is_voting:
                    return False
            return True
        return False

    def stop(self, nodes):
        running = [node for node in nodes if node.running]
        for node in running:
            node.process.terminate()
        for node in running:
            node.wait_exit()

    def send(self, node, command):
        patience = "5s" if self.is_stalled else "60s"
        command += f" --from {node.name} --yes --timeout {patience}"
        result = self.cluster.attempt(command, node=node)
        return refusal(node, result.stderr) if result.returncode else None

    def skip(self, seconds):
        """Stands in for waiting."""
        self.cluster.warp(seconds)
        time.sleep(1.5)


def has_signed(seat, block):
    late = [votes for votes in block["participation"] if votes["epoch"] == seat["epoch"]]
    return any(seat["index"] in votes["signers"] for votes in late)
