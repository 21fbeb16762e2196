"""The duplicate-key checks find a slow validator's second host, and block nobody else."""

import copy
import shutil
import signal
from contextlib import contextmanager

from harness.expect import equal, wait_for
from harness.ports import new_port
from latency import SlowLink
from procedures_operator import error_code
from signer_harness import Signer
from trials import trial

DEFAULT_WATCH = {"signer.watchMilliseconds": "auto"}
WATCH_SECONDS = 10
PARAMETERS = {
    "consensus.blockInterval": "500ms",
    "consensus.idleInterval": "500ms",
    "consensus.epochLength": 3600,
}


def wait_votes(node, count=5):
    def votes():
        return node.cluster.validators[0].validator(node.name)["uptime"]["votes"]

    node.wait("the end of the startup check", lambda: node.health()["voting"])
    goal = votes() + count
    node.wait("recorded votes", lambda: votes() >= goal)


@contextmanager
def slow_validator(cluster):
    """Has 0.3% of the power, so it rarely leads, and votes 100 ms after the quorum."""
    *_, node = cluster.found((100_000, 100_000, 100_000, 1_000), parameters=PARAMETERS)
    node.configure(DEFAULT_WATCH)
    signer = Signer.migrate(node)
    with SlowLink(node, signer, 0.1):
        cluster.start()
        wait_votes(node)
        yield node, signer
        cluster.validators[0].wait_blocks(6)  # Evidence would be in a block by now.
        cluster.assert_safe()


def restore(signer):
    """Restores a backup, which has no signing record, on another port."""
    restored = copy.copy(signer)
    restored.name, restored.port = "restored", new_port()
    restored.home = signer.home.with_name("restored")
    restored.address = f"{signer.id}@127.0.0.1:{restored.port}"
    restored.home.mkdir(0o700)
    for name in ("keys.sealed", "signer.json"):
        shutil.copy(signer.home / name, restored.home)
    settings = restored.home / "signer.json"
    settings.write_text(settings.read_text().replace(f":{signer.port}", f":{restored.port}"))
    return restored


def resume(signer, **options):
    return signer.attempt(f"resume --node {signer.cluster.validators[0].api} --yes", **options)


@trial
def resume_beside_slow_validator(cluster):
    with slow_validator(cluster) as (_, signer):
        restored = restore(signer)
        for _ in range(3):
            result = resume(restored)
            equal(result.returncode, 6)
            equal(error_code(result.stderr), "validator.key_in_use")
        assert restored.resume_command in restored.attempt("start").stderr


@trial
def old_site_returns(cluster):
    """The old site is silent during `resume`, so only the startup check can find it."""
    with slow_validator(cluster) as (old, signer):
        restored, second = restore(signer), cluster.follower("second", DEFAULT_WATCH)
        restored.output(f"revoke {old.name}")
        restored.allow(second)
        old.process.send_signal(signal.SIGSTOP)
        resume(restored, check=True)
        old.process.send_signal(signal.SIGCONT)
        wait_votes(old, 12)
        restored.start()
        second.start(wait=False)

        def has_exited():
            equal(cluster.validators[0].get("offences")["items"], [])
            assert old.running, "the second node evicted the first"
            return not second.running

        wait_for("the second node to exit", has_exited)
        equal((second.wait_exit(), error_code(second.log())), (70, "node.keyInUse"))
        wait_votes(old)

        # A supervisor restarts both while the old site is silent again.
        old.process.send_signal(signal.SIGSTOP)
        restored.stop()
        restored.configure("manual")
        assert "key_in_use" in restored.start().problems(), "the signer forgot the duplicate"
        old.process.send_signal(signal.SIGCONT)


@trial
def duplicate_is_remembered(cluster):
    """The restarted node has no peer that could show it the unrecorded vote again."""
    *others, node = cluster.found(parameters=PARAMETERS)
    cluster.start()
    node.stop()
    old = shutil.copytree(node.home, cluster.directory / "old")
    others[0].wait_blocks(3)
    wait_votes(node.start())
    node.stop()
    node.home = old
    node.configure(DEFAULT_WATCH)
    equal((node.start(wait=False).wait_exit(), error_code(node.log())), (70, "node.keyInUse"))

    for other in others:
        other.stop()
    resume = f"validator resume --node-home {node.home}"
    for _ in range(2):
        equal((node.start(wait=False).wait_exit(), error_code(node.log())), (70, "node.keyInUse"))
        assert resume in node.log(), node.log()
    doctor = node.attempt("doctor")
    assert doctor.returncode == 1 and resume in doctor.stdout, doctor
    cluster.expect_error(f"validator export moving.key --node-home {node.home}", "node.keyInUse")

    cluster.start(*others)
    cluster.output(f"{resume} --node {others[0].api} --yes")
    node.configure({"signer.watchMilliseconds": 0})
    wait_votes(node.start())
    cluster.assert_safe()


@trial
def own_late_votes(cluster):
    """Votes that the chain records after a restart or during `resume` are not duplicates."""
    with slow_validator(cluster) as (node, signer):
        for stop in (node.stop, node.kill):
            stop()
            wait_votes(node.start())
        backup = restore(signer)
        shutil.copy(signer.home / "signer.json", backup.home)
        signer.kill()
        signer.home = backup.home
        assert "warning" not in resume(signer, check=True).stderr
        signer.start()
        wait_votes(node)
        assert "key_in_use" not in node.log_file.read_text()


@trial
def default_watch(cluster):
    """A launch and restarts, at mainnet's idle block interval."""
    idle = PARAMETERS | {"consensus.idleInterval": "5s", "consensus.retryInterval": "5s"}
    first, *_, last = nodes = cluster.found(parameters=idle, settings=DEFAULT_WATCH)
    # Without a peer, the check has seen nothing.
    first.start()
    first.wait("the watch time", lambda: first.status()["uptimeSeconds"] > WATCH_SECONDS + 5)
    assert "watching" in first.problems()
    cluster.start()
    wait_votes(last, 1)

    last.stop()
    height = first.height()
    last.start().wait_problem("watching")
    last.wait("the end of the startup check", lambda: last.health()["voting"])
    assert first.height() > height, "the check ended without a new block"
    wait_votes(last, 1)

    for crashed in (nodes[2:], nodes):
        for node in crashed:
            node.kill()
        cluster.start()
        for node in crashed:
            wait_votes(node, 1)
    cluster.assert_safe()
