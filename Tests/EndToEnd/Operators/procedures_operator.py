"""An operator who runs the manual's procedures, and recovers only by following printed advice."""

import re
import shutil
import signal
import time

from harness.expect import equal, wait_for
from latency import has_recorded_vote, set_distance

ADVICE_MAX = 12  # More than this in one recovery means that the advice goes in circles.


def error_code(text):
    codes = re.findall(r"error\[([\w.]+)\]", text)
    assert codes, f"no error code in: {text[-2000:]}"
    return codes[-1]


def lacks_finalized_block(node):
    """A follower learns of a finalization before it fetches the block."""
    status = node.status()
    head = node.get(f"blocks/{status['height']}")
    return status["finalizedView"] > (head["view"] if head["epoch"] == status["epoch"] else 0)


class Operator:
    def __init__(self, node, trusted):
        self.cluster, self.name = node.cluster, node.name
        self.node = node
        self.trusted = trusted  # Another node, for transactions, checkpoints and `resume`.
        self.previous = None  # The home that the validator last left.
        self.has_lost_record = False  # Since then.
        self.backups = []
        self.followed = []  # Error codes and health causes since the last `recover`.
        self.distance = 0

    def keep_distance(self, milliseconds):
        self.distance = milliseconds
        set_distance(self.trusted, self.name, milliseconds)

    def validator(self):
        return self.trusted.validator(self.name)

    def has_switched(self):
        validator = self.validator()
        return (validator["seat"] or {}).get("publicKey") == validator["publicKey"]

    def has_vote(self, after):
        node = self.trusted
        return node.has_vote(self.name, after) or has_recorded_vote(node, self.name, after)

    def wait_switched(self):
        self.node.wait("the new key's seat", self.has_switched)

    def crash(self):
        self.node.kill()

    # Procedures. Each needs a running node; call `recover` afterwards.

    def rotate(self):
        old = self.validator()["publicKey"]
        command = f"validator rotate-key --node-home {self.node.home} --from {self.name} --yes"
        result = self.cluster.attempt(command, node=self.trusted)
        if result.returncode:
            equal(error_code(result.stderr), "validator.key_waits")
            self.wait_switched()
            self.follow(result.stderr, "validator switch-key")
            self.cluster.output(command, node=self.trusted)
        assert self.validator()["publicKey"] != old

    def back_up(self):
        self.backups.append(f"backup{len(self.backups)}")
        self.node.output(f"backup create {self.backups[-1]}")

    def restore(self):
        """Loses the whole disk and restores the latest backup."""
        self.crash()
        shutil.rmtree(self.node.home)
        self.has_lost_record = True
        self.node.output(f"backup restore {self.backups[-1]}")
        # The backup may come from the machine before a move.
        self.node.configure({"p2p.listen": self.node.peer, "api.listen": self.node.host})

    def move(self):
        """Migrates to a new home first, and from then on back and forth."""
        old, new = self.node, self.previous or self.cluster.follower(f"{self.name}-moved")
        new.env = old.env
        # A sole validator's genesis names no other node to sync from.
        new.configure({"p2p.known": self.trusted.peer})
        equal(old.stop(), 0)
        self.cluster.output(f"validator export moving.key --node-home {old.home}")
        command = f"validator import moving.key --node-home {new.home}"
        result = self.cluster.attempt(command, check=not self.has_lost_record)
        if result.returncode:
            # The new signing record lacks the votes that the previous home remembers.
            equal(error_code(result.stderr), "validator.record_older")
            assert "into a new home" in result.stderr, result.stderr
            shutil.rmtree(new.home)
            new.init()
            new.configure({"p2p.known": self.trusted.peer})
            self.cluster.output(command)
        self.has_lost_record = False
        (self.cluster.directory / "moving.key").unlink()
        equal(error_code(old.attempt("node start").stderr), "validator.exported")
        self.previous, self.node = old, new

    def prune(self):
        equal(self.node.stop(), 0)
        self.node.output("db prune")
        self.node.output("db check")

    def lose_data(self):
        self.crash()
        shutil.rmtree(self.node.home / "data")

    def resume_copy(self):
        """Tries to resume a backup while the validator still votes."""
        self.wait_switched()
        self.back_up()
        self.cluster.output(f"backup restore {self.backups[-1]} --home copy")
        command = f"validator resume --node-home copy --node {self.trusted.api} --yes"
        self.cluster.expect_error(command, "validator.key_in_use")
        shutil.rmtree(self.cluster.directory / "copy")

    # Recovery

    def recover(self):
        """Gets the validator healthy and voting. Returns the causes whose advice that took."""
        self.followed = []
        if not self.node.running:
            self.node.start(wait=False)
        start = self.trusted.height() + 2
        while True:
            cause, advice = wait_for("a vote or advice", lambda: self.diagnose(start))
            if cause == "voting":
                break
            self.followed.append(cause)
            assert len(self.followed) <= ADVICE_MAX, f"the advice does not help: {self.followed}"
            self.remedy(cause, advice)
        if self.validator()["endpoint"] != self.node.peer:
            self.cluster.send(
                f"validator edit --endpoint {self.node.peer}", self.name, self.trusted
            )
        self.cluster.assert_safe()
        return self.followed

    def diagnose(self, start):
        if not self.node.running:
            return error_code(self.node.log()), self.node.log().rpartition("error[")[2]
        key = self.validator()["publicKey"]
        health = self.node.health()
        advice = {problem["cause"]: problem["advice"] for problem in health["problems"]}
        if "checkpoint_missing" in advice:
            return "checkpoint_missing", advice["checkpoint_missing"]
        if "rotate-key" in advice.get("key_missing", ""):
            # The node may be one block behind the rotation that repairs this.
            is_current = key in str(health["problems"])
            return ("key_missing", advice["key_missing"]) if is_current else None
        if not health["voting"] or not self.has_vote(after=start):
            return None
        # Four validators are the minimum, so a jailed one keeps its seat and still votes.
        if self.validator()["jail"]:
            return ("jailed", advice["jailed"]) if "jailed" in advice else None
        return ("voting", None) if health["healthy"] else None

    def remedy(self, cause, advice):
        match cause:
            case "signer.record_missing" | "node.keyInUse":
                self.resume(advice)
            case "signer.record_damaged":
                assert "move the file aside" in advice.lower(), advice
                (self.node.home / "signer/signed-votes").rename(self.node.home / "damaged-record")
                self.resume(advice)
            case "checkpoint_missing" | "history_unverified":
                self.follow(advice, "node config set")
                self.node.stop()
                self.node.start(wait=False)
            case "key_missing":
                self.follow(advice, "validator rotate-key", "--yes")
                self.node.wait(
                    "the new key",
                    lambda: self.node.problems().get(cause, {}).get("advice") != advice,
                )
            case "jailed":
                term = self.validator()["jail"]["untilMs"] - self.trusted.status()["timeMs"]
                self.cluster.warp(max(0, term / 1000) + 1)
                self.keep_distance(self.distance)
                self.trusted.wait_blocks(5)
                self.follow(advice, "validator unjail", f"--from {self.name} --yes")
            case _:
                raise AssertionError(f"unexpected refusal: {advice}")

    def resume(self, advice):
        if self.cluster.clock_offset:
            # `resume` reads the system clock, so it takes any warped block for a new one.
            self.trusted.wait_blocks(10)
        result = self.follow(advice, "validator resume", "--yes")
        is_retired = "warning: the validator was rotated" in result.stderr
        self.node.start(wait=is_retired)
        if is_retired:
            self.followed.append("retired key")
            self.follow(result.stderr, "validator rotate-key", "--yes")

    def command(self, advice, name):
        """Extracts the named command from the advice and fills in its placeholders."""
        found = re.search(rf"althing ({name}[^\n`;]*)", advice)
        assert found, f"the advice lacks `althing {name}`: {advice}"
        values = {
            "URL": self.trusted.api,
            "HOME": str(self.node.home),
            "NAME": self.name,
        }
        if "EPOCH:HASH" in found[1]:
            values["EPOCH:HASH"] = self.trusted.status()["checkpoint"]
        words = found[1].replace(" ~/", f" {self.cluster.directory}/").split()
        return " ".join(values.get(word, word) for word in words)

    def follow(self, advice, name, flags=""):
        command = f"{self.command(advice, name)} {flags}"
        return self.cluster.attempt(command, node=self.trusted, check=True)


class SoleOperator(Operator):
    def crash(self):
        """Crashes between blocks. `sole_validator_loses_last_block` covers the other moments."""
        while self.node.running and self.trusted.running:
            self.trusted.wait_blocks(1)
            self.node.process.send_signal(signal.SIGSTOP)
            time.sleep(0.5)  # For messages in flight.
            if not lacks_finalized_block(self.trusted):
                break
            self.node.process.send_signal(signal.SIGCONT)
        self.node.kill()
