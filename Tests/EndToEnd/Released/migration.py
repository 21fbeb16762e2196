"""Migrates the stored databases, also with crashes and too little disk space.

`check` runs this in its namespaces. Each validator runs alone, so it cannot fetch what it lost.
"""

import hashlib
import json
import random
import shutil
import subprocess
import sys
import time
import tomllib
from pathlib import Path

from harness.api import Json
from harness.cluster import Cluster
from harness.expect import DEADLINE_SECONDS, equal
from harness.node import Node
from harness.steps import IS_LONG, step

FORMAT = 5  # What a migration gives. Later formats have the same layout.
STARTED, FINISHED = "Migrating the database", "Migrated the database"
REBUILDING = "Building the state tree"
# Range scans over records that the stored chains create, change and remove.
QUERIES = ("treasury", "validators", "gov/proposals", "assets", "staking/escrows")


def digest(tag: str, data: bytes) -> bytes:
    return hashlib.sha256(f"alt.{tag}.v1".encode().ljust(16, b"\0") + data).digest()


def proven_root(record: Json) -> str:
    """Follows the specification, so it shares no code with the node."""
    key, proof = digest("key", bytes.fromhex(record["key"])), bytes.fromhex(record["proof"])
    siblings = [proof[1 + 32 * n : 33 + 32 * n] for n in range(proof[0])]
    leaf = proof[2 + 32 * len(siblings) :]
    if record["value"] is None:
        assert leaf[:32] != key, record
    else:
        equal(leaf, key + digest("value", bytes.fromhex(record["value"])))
    root = digest("leaf", leaf) if leaf else bytes(32)
    for depth, sibling in reversed(list(enumerate(siblings))):
        is_right = key[depth // 8] >> (7 - depth % 8) & 1
        root = digest("node", sibling + root if is_right else root + sibling)
    return root.hex()


def past_records(node: Node, heights: range) -> list[Json]:
    """Verifies them against the state roots that the release wrote into its blocks."""
    found = []
    for height in heights:
        root = node.get(f"blocks/{height}")["stateRoot"]
        for query in QUERIES:
            records = node.get(f"{query}?at={height}&proof=1")["proof"]["records"]
            equal({proven_root(record) for record in records}, {root})
            found += records
    return found


def stats(node: Node) -> Json:
    found = json.loads(node.output("db stats"))
    return {name: int(found[name]) for name in ("format", "oldestState", "height")}


def fresh(cluster: Cluster, number: int) -> Node:
    node = Node(cluster, "node")
    shutil.rmtree(node.home, ignore_errors=True)
    shutil.copytree(cluster.directory / f"net/validator{number}", node.home)
    settings = tomllib.loads((node.home / "althing.toml").read_text())
    node.api = f"http://{settings['api']['listen']}"
    return node


def assert_migrates(node: Node, before: Json, stride: int = 100) -> list[Json]:
    node.start()
    records = past_records(node, range(before["oldestState"], before["height"], stride))
    equal(node.stop(), 0)
    after = stats(node)
    equal(after["format"], max(FORMAT, before["format"]))
    equal(after["oldestState"], before["oldestState"])
    assert after["height"] >= before["height"], (before, after)
    equal([path.name for path in (node.home / "data/db").iterdir() if path.is_dir()], ["tree"])
    return records


def history_and_backup(node: Node) -> None:
    before, backup = stats(node), node.cluster.directory / "backup"
    equal(before["oldestState"], 1)
    node.output(f"backup create {backup}")
    node.output("db check")
    equal(stats(node), before)

    stride = 1 if IS_LONG else 40
    migrated = assert_migrates(node, before, stride)
    assert (FINISHED in node.log()) == (before["format"] < FORMAT), node.log()

    # The backup shares hard links with the database that was migrated.
    shutil.rmtree(node.home / "data/db")
    node.output(f"backup restore {backup}")
    shutil.rmtree(backup)
    equal(stats(node), before)

    node.output(f"db rollback --blocks {before['height'] - 1}")
    equal(json.loads(node.output("db check"))["height"], "1")
    # Proofs cannot show that a scan is complete, but the replayed history can.
    assert assert_migrates(node, before, stride) == migrated, "the migrated history differs"


def tree_files(cluster: Cluster) -> None:
    """Validator 2 was killed, so its files are stale. Validator 4 shows how a rebuild is logged."""
    for number in (1, 2, 4):
        node = fresh(cluster, number)
        if number == 4:
            shutil.rmtree(node.home / "data/db/tree")
        assert_migrates(node, stats(node))
        assert (REBUILDING in node.log()) == (number == 4), node.log()


def wait_logged(node: Node, text: str) -> float:
    """Polls quickly, because a small migration takes milliseconds. Returns the time."""
    deadline = time.monotonic() + DEADLINE_SECONDS
    while text not in node.log():
        assert node.running and time.monotonic() < deadline, node.log()
        time.sleep(0.001)
    return time.monotonic()


def crashes(cluster: Cluster, count: int) -> None:
    before = stats(fresh(cluster, 2))
    node = fresh(cluster, 2).start(wait=False)
    start = wait_logged(node, STARTED)
    seconds = wait_logged(node, FINISHED) - start
    node.kill()
    expected = assert_migrates(node, before)

    interrupted = 0
    for seed in range(20 * count):
        node = fresh(cluster, 2).start(wait=False)
        delay = random.Random(seed).uniform(0, seconds)
        cluster.record(f"seed {seed}: kill -9 after {delay:.3f} s")
        wait_logged(node, STARTED)
        time.sleep(delay)
        node.kill()
        if FINISHED in node.log():
            seconds *= 0.9
        else:
            interrupted += 1
        assert assert_migrates(node, before) == expected, f"seed {seed} changed the history"
        node.output("db check")
        if interrupted == count:
            return
    raise AssertionError(f"only {interrupted} kills interrupted the migration")


def low_disk_space(cluster: Cluster) -> None:
    node = fresh(cluster, 1)
    data = node.home / "data"
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=256m", "tmpfs", data], check=True)
    try:
        shutil.copytree(cluster.directory / "net/validator1/data", data, dirs_exist_ok=True)
        before = stats(node)
        # Just enough for an ordinary start.
        size = shutil.disk_usage(data).used + (64 << 20) + (32 << 10)
        subprocess.run(["mount", "-o", f"remount,size={size}", data], check=True)
        equal(node.start(wait=False).wait_exit(), 74)
        assert "migrating the database needs" in node.log(), node.log()
        subprocess.run(["mount", "-o", "remount,size=256m", data], check=True)
        equal(stats(node), before)
        size = shutil.disk_usage(data).used + (12 << 20)
        subprocess.run(["mount", "-o", f"remount,size={size}", data], check=True)
        export = node.attempt(f"snapshot create {node.home}/state.snapshot")
        equal(export.returncode, 74)
        assert "the disk is full" in export.stderr, export
        equal([*data.glob("copy-*"), *node.home.glob("state.snapshot*")], [])
        subprocess.run(["mount", "-o", "remount,size=256m", data], check=True)
        assert_migrates(node, before)
    finally:
        subprocess.run(["umount", "--lazy", data], check=True)


def check(cluster: Cluster, release: str) -> None:
    archive = Path(__file__).with_name(release) / "network.tar.xz"
    subprocess.run(["tar", "-xJf", archive, "-C", cluster.directory], check=True)
    is_current = stats(fresh(cluster, 1))["format"] >= FORMAT
    if is_current and not IS_LONG:
        return
    step(f"release {release}: all history is kept, and an old backup restores")
    # `store` kills validator 2, and lets validator 3 catch up, which writes shared history rows.
    for number in (2, 3) if IS_LONG else (3,):
        history_and_backup(fresh(cluster, number))
    if is_current:
        step("the stored tree files open without a rebuild")
        tree_files(cluster)
    elif IS_LONG or release == "0.3":
        step("kill -9 during the migration")
        crashes(cluster, 30 if IS_LONG else 2)
        step("too little disk space for the migration")
        low_disk_space(cluster)


with Cluster("migration") as sandbox:
    check(sandbox, sys.argv[1])
