"""Every documented procedure works after every other, without a double-sign or a fork.

$ALTHING_TEST_SEEDS, such as "7 8", replaces the seeds of the trials `random_SEED`.
"""

import os
import random
import shutil
import signal
import time

import procedures_duplicates  # noqa: F401 (registers trials)
import procedures_moves  # noqa: F401 (registers trials)
from harness.expect import equal, wait_for
from health_harness import Machine
from procedures_operator import Operator, SoleOperator, error_code, lacks_finalized_block
from signer_harness import assert_refused
from trials import trial

NOBODY = 65534
SHORT_WATCH = {"signer.watchMilliseconds": 1000}


def essential_validator(cluster, **options):
    """Has 40% of the power: the chain waits for it, so it is never jailed."""
    first, *_, last = cluster.found((100_000, 100_000, 100_000, 200_000), **options)
    cluster.start()
    return Operator(last, trusted=first)


def minor_validator(cluster, **options):
    """The chain continues without it and jails it; a warp ends the jail period."""
    first, *_, last = cluster.found(kind="rehearsal", **options)
    cluster.start()
    return Operator(last, trusted=first)


def small_validator(cluster, **options):
    """Rarely leads, and no quorum needs it."""
    stakes = (100_000, 100_000, 100_000, 5_000)
    first, *_, last = cluster.found(stakes, kind="rehearsal", settings=SHORT_WATCH, **options)
    return Operator(last, trusted=first)


def slow_validator(cluster, **options):
    operator = small_validator(cluster, **options)
    (Machine(operator.node).directory / "slow-votes").touch()
    cluster.start()
    return operator


def distant_validator(cluster, **options):
    operator = small_validator(cluster, **options)
    cluster.start()
    operator.keep_distance(80)
    return operator


def sole_validator(cluster):
    """A mainnet launches with at least four validators, so this one restarts without three."""
    sole, follower, *_ = cluster.found((900_000, 1_000, 1_000, 1_000))
    cluster.start(sole, follower)
    follower.stop()
    sole.stop()
    sole.output("snapshot create last.snapshot")
    cluster.output("genesis continue last.snapshot --without v2,v3,v4 --write-to sole.json")
    (cluster.directory / "sole.json").replace(cluster.genesis)
    follower = cluster.follower("follower")
    for node in sole, follower:
        node.output("snapshot restore last.snapshot --genesis genesis.json")
    cluster.start(sole, follower)
    seat = sole.validator()["seat"]
    equal(seat["power"], seat["totalPower"])
    return SoleOperator(sole, trusted=follower)


def wait_pruned(cluster):
    for node in cluster.running():
        node.wait_pruned()
        # A continued chain starts without old blocks, and has no snapshot to serve at first.
        node.wait("a snapshot", lambda node=node: "Snapshot created" in node.log_file.read_text())


@trial(gate=True)
def rotate_move_lose_data(cluster):
    """On an old, pruned mainnet, lost data needs a checkpoint only if the home has saved none."""
    operator = essential_validator(cluster, age_days=30)
    operator.rotate()
    operator.wait_switched()
    wait_pruned(cluster)
    operator.lose_data()
    equal(operator.recover(), [])
    assert "history_unverified" not in operator.node.problems()
    operator.move()
    equal(operator.recover(), [])
    assert "history_unverified" not in operator.node.problems()
    operator.lose_data()
    (operator.node.home / "signer/checkpoint").unlink(missing_ok=True)
    equal(operator.recover(), ["checkpoint_missing"])


@trial
def move_during_rotation(cluster):
    operator = essential_validator(cluster, parameters={"consensus.epochLength": 40})
    for _ in range(2):  # The second move returns to a home that has only older keys.
        operator.rotate()
        operator.move()
        assert not operator.has_switched()
        equal(operator.recover(), [])
        operator.wait_switched()
        equal(operator.recover(), [])


@trial
def rotate_under_sudo(cluster):
    assert os.geteuid() == 0, "this trial needs root"
    first, *_, node = cluster.found((100_000, 100_000, 100_000, 200_000))
    cluster.directory.chmod(0o755)
    # The checkout may be private to root.
    node.user, node.binary = NOBODY, shutil.copy(node.binary, cluster.directory / "althing")
    for path in [node.home, *node.home.rglob("*")]:
        os.chown(path, NOBODY, NOBODY)
    cluster.start()
    operator = Operator(node, trusted=first)
    for _ in range(2):  # The second rotation also runs `switch-key`.
        operator.rotate()
        operator.wait_switched()
        equal(operator.recover(), [])
    node.stop()
    cluster.output(f"validator export moving.key --node-home {node.home}")
    cluster.output(f"validator import moving.key --node-home {node.home}")
    equal(operator.recover(), [])
    node.stop()
    (node.home / "signer/signed-votes").unlink()
    equal(operator.recover(), ["signer.record_missing"])
    node.stop()
    equal([path for path in node.home.rglob("*") if path.stat().st_uid != NOBODY], [])


@trial
def restore_after_rotation(cluster):
    operator = minor_validator(cluster)
    for _ in range(2):  # The second backup also has a next key, which then becomes stale.
        operator.back_up()
        operator.rotate()
        operator.wait_switched()
        operator.restore()
        equal(operator.recover()[:2], ["signer.record_missing", "retired key"])
    operator.back_up()
    operator.restore()
    equal(set(operator.recover()) - {"jailed"}, {"signer.record_missing"})


@trial
def sole_validator_from_follower(cluster):
    operator = sole_validator(cluster)
    for rotates in False, True:
        if rotates:
            operator.rotate()
        operator.back_up()
        operator.wait_switched()
        operator.trusted.wait_blocks(20)
        cluster.assert_safe()
        operator.restore()
        equal(operator.recover(), ["signer.record_missing"])
    wait_pruned(cluster)
    operator.lose_data()
    equal(operator.recover(), [])


@trial
def sole_validator_moves_without_follower(cluster):
    """Only the old home has the last blocks."""
    operator = sole_validator(cluster)
    operator.trusted.stop()
    operator.node.wait_blocks(3)
    operator.move()
    operator.trusted.start()
    equal(operator.recover(), [])


@trial
def sole_validator_loses_last_block(cluster):
    """The follower knows that a block is final, but the only copy was on the lost disk."""
    operator = sole_validator(cluster)
    node, follower = operator.node, operator.trusted
    operator.back_up()
    follower.wait_blocks(20)
    cluster.assert_safe()
    follower.process.send_signal(signal.SIGSTOP)
    node.wait_blocks(3)
    node.process.send_signal(signal.SIGSTOP)
    follower.process.send_signal(signal.SIGCONT)
    follower.wait("a finalization", lambda: lacks_finalized_block(follower))
    node.kill()
    operator.restore()
    resume = f"validator resume --node-home {node.home} --node {follower.api} --yes"
    refusal = cluster.attempt(resume).stderr
    equal(error_code(refusal), "validator.node_behind")
    assert "althing genesis continue" in refusal, refusal

    last = follower.height()
    follower.stop()
    follower.output("snapshot create follower.snapshot")
    cluster.output("genesis continue follower.snapshot --write-to next.json")
    switch = "snapshot restore follower.snapshot --genesis next.json"
    follower.output(switch)
    operator.follow(node.attempt(switch, check=True).stderr, "validator resume", "--yes")
    cluster.start(node, follower)
    follower.wait_height(last + 5)
    cluster.assert_safe()


# Remedy for ALT-32.
@trial
def sole_validator_cannot_fork(cluster):
    """Resuming without evidence must not replace blocks, although the follower connects late."""
    operator = sole_validator(cluster)
    node, follower = operator.node, operator.trusted
    operator.back_up()
    follower.wait_blocks(20)
    cluster.assert_safe()
    follower.stop()
    operator.restore()
    node.resume_alone()
    restored = node.start().height()
    node.restart()
    assert "Waiting for followers" in node.log()
    # Outlast the four retry intervals for which any resumed validator listens.
    node.wait("the usual watch to pass", lambda: node.status()["uptimeSeconds"] > 8)
    equal(node.height(), restored)
    follower.start()
    equal(node.wait_exit(), 70)
    equal(error_code(node.log()), "node.keyInUse")
    operator.resume(node.log().rpartition("error[")[2])
    equal(operator.recover(), [])


@trial
def start_without_checkpoint(cluster):
    founder = essential_validator(cluster, age_days=30, settings={"disk.keep": "archive"}).node
    founder.wait("a checkpoint", lambda: founder.status()["checkpoint"])
    assert "history_unverified" not in founder.problems()
    node = cluster.follower("follower").start()
    node.wait("the warning", lambda: "cause=history_unverified" in node.log())
    node.wait_height(founder.height())
    node.restart()
    problem = node.wait_problem("history_unverified")
    saved = node.home / "signer/checkpoint"
    assert not saved.exists(), "the node saved a checkpoint of an unverified history"
    equal(node.status()["checkpoint"], None)
    Operator(node, trusted=founder).remedy("history_unverified", problem["advice"])
    node.wait("a saved checkpoint", saved.exists)
    node.wait("full health", lambda: not node.problems())
    assert node.status()["checkpoint"]
    cluster.assert_safe()


@trial
def emptied_record(cluster):
    operator = essential_validator(cluster)
    operator.node.wait_voting()
    operator.node.kill()
    (operator.node.home / "signer/signed-votes").write_bytes(b"")
    equal(operator.recover(), ["signer.record_damaged"])


@trial
def outdated_record(cluster):
    operator = essential_validator(cluster)
    node, record = operator.node, operator.node.home / "signer/signed-votes"
    node.wait_voting()
    copy = record.read_bytes()
    node.wait_voting()
    node.stop()
    record.write_bytes(copy)
    assert_refused(node.attempt("node start"), 6, "it is an old copy")
    equal(operator.recover(), ["signer.record_damaged"])
    node.restart()
    equal(operator.recover(), [])


@trial
def data_moved_while_running(cluster):
    """RocksDB would write its next tables into a new directory at the old path."""
    (node,) = cluster.found((100_000,), kind="dev")
    cluster.start()
    cluster.assert_safe()
    data = node.home / "data"
    moved = data.rename(node.home / "data.old")
    until = time.monotonic() + 20  # The state tree is written within this time.
    wait_for("the node to write", lambda: time.monotonic() > until or not node.running)
    node.stop()
    assert not (data / "db").exists(), "the node created a second database directory"
    shutil.rmtree(data, ignore_errors=True)
    moved.rename(data)
    node.output("db check")
    cluster.start()
    cluster.assert_safe()


@trial
def killed_backup(cluster):
    operator = essential_validator(cluster)
    node, target = operator.node, cluster.directory / "killed"

    def copied_keys():
        return list(cluster.directory.glob("killed.part-*/signer/consensus.json"))

    def kill_backup():
        shutil.rmtree(target, ignore_errors=True)
        arguments = [node.binary, "backup", "create", target, "--home", node.home]
        process = cluster.spawn("backup", arguments)
        while process.poll() is None and not copied_keys():
            os.sched_yield()
        process.kill()
        return process.wait() == -signal.SIGKILL and copied_keys()

    wait_for("a backup to be killed midway", kill_backup)
    assert not target.exists()
    node.output(f"backup create {target}")
    equal(list(cluster.directory.glob("*.part-*")), [])
    operator.backups.append(target)
    operator.restore()
    equal(operator.recover(), ["signer.record_missing"])


@trial
def attachment_survives_lost_database(cluster):
    """The node has the only copy, and no peer to sync from."""
    (node,) = cluster.found((100_000,), kind="dev")
    cluster.start()
    attachment, text = cluster.directory / "budget.txt", os.urandom(10_000).hex()
    attachment.write_text(text)
    cluster.send("gov propose text Budget? --attach budget.txt", "alice")
    node.stop()
    database = node.home / "data/db"
    saved = database.rename(cluster.directory / "db")
    node.start()
    node.wait("garbage collection", lambda: node.status()["uptimeSeconds"] > 10)
    node.stop()
    shutil.rmtree(database)
    saved.rename(database)
    cluster.start()
    fetched = cluster.directory / cluster.run("gov fetch 1 budget.txt")["file"]
    equal(fetched.read_text(), text)


def random_sequence(cluster, seed):
    """Runs every procedure twice in random order. The seed modulo 5 selects the chain."""
    generator = random.Random(seed)
    late = [slow_validator, distant_validator]
    setup = [sole_validator, minor_validator, essential_validator, *late][seed % 5]
    operator = setup(cluster) if setup is sole_validator else setup(cluster, age_days=30)
    operator.back_up()
    wait_pruned(cluster)
    steps = 2 * ["rotate", "back_up", "restore", "move", "prune", "lose_data"]
    if setup in late:
        operator.recover()
        steps += 2 * ["resume_copy"]
    generator.shuffle(steps)
    for number, step in enumerate(steps, 1):
        cluster.record(f"# seed {seed}: {' '.join(steps[:number])}")
        getattr(operator, step)()
        if step == "rotate" and setup in (sole_validator, essential_validator):
            operator.back_up()  # Losing this key would stall the chain permanently.
        if step == "rotate" and generator.random() < 0.5:
            operator.wait_switched()
        assert "node.keyInUse" not in operator.recover(), "it took its own vote for a duplicate"
    operator.wait_switched()
    operator.recover()


for seed in map(int, os.environ.get("ALTHING_TEST_SEEDS", "1 2 3 4 5").split()):
    trial(lambda cluster, seed=seed: random_sequence(cluster, seed), name=f"random_{seed}")
