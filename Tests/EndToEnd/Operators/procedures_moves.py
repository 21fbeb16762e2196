"""`validator export` and `import` lose no block, and can be interrupted anywhere."""

import itertools
import shutil
import signal

from harness.expect import equal
from health_harness import Machine
from procedures_operator import error_code
from signer_harness import SPARE, assert_refused
from trials import trial

KEY_FILES = ("network.json", "signer/consensus.json", "signer/signed-votes")


def key_files(node):
    return [(node.home / name).read_bytes() for name in KEY_FILES]


def assert_exported(node):
    equal((node.start(wait=False).wait_exit(), error_code(node.log())), (6, "validator.exported"))


@trial
def move_all_validators(cluster):
    """No new home has a block, and no endpoint on the chain still works."""
    olds = cluster.found(age_days=30)
    cluster.start()
    cluster.send("send v1 7alt", "alice")
    for old in olds:
        old.wait_pruned()
    cluster.assert_safe()
    height = cluster.height()
    for old in olds:
        old.kill()
    news = [cluster.follower(f"{old.name}-moved") for old in olds]
    for old, new in zip(olds, news, strict=True):
        new.configure({"p2p.known": ",".join(each.peer for each in news if each is not new)})
        cluster.output(f"validator export {old.name}.key --node-home {old.home}")
        cluster.output(f"validator import {old.name}.key --node-home {new.home}")
        assert_exported(old)
    cluster.start(*news)
    cluster.assert_safe()
    for old, new in zip(olds, news, strict=True):
        assert new.height() > height
        cluster.send(f"validator edit --endpoint {new.peer}", old.name)
    for old, new in zip(olds, news, strict=True):
        new.wait_voting(old.name)
        new.wait("full health", lambda new=new: not new.problems())
    cluster.assert_safe()


@trial
def move_without_data(cluster):
    old, other, *_ = cluster.found(**SPARE, settings={"disk.keep": "archive"})
    new, empty = cluster.follower("new"), cluster.follower("empty")
    cluster.start(*cluster.validators, new)
    new.stop()
    old.wait_blocks(5)
    old.wait_voting()
    old.stop()
    cluster.output(f"validator export moving.key --node-home {old.home} --without-data")
    for node in (empty, new):
        before = key_files(node)
        refused = cluster.attempt(f"validator import moving.key --node-home {node.home}")
        assert_refused(refused, 6, "validator.blocks_missing")
        equal(key_files(node), before)

    new.start().wait_height(other.height() + 3)
    new.stop()
    cluster.output(f"validator import moving.key --node-home {new.home}")
    new.start().wait_voting(old.name)
    cluster.assert_safe()


def exportable(cluster):
    """Returns a sole validator and a home that lacks its last blocks, both stopped."""
    (old,) = cluster.found((100_000,), kind="dev", **SPARE)
    new = cluster.follower("new")
    cluster.start()
    new.stop()
    old.wait_blocks(5)
    cluster.assert_safe()
    old.stop()
    return old, new


def interruptions(node, command, *others):
    """Yields after killing the command at each step in turn, always in the original homes."""
    cluster, nodes = node.cluster, (node, *others)
    Machine(node)
    saved = [each.home.rename(f"{each.home}.saved") for each in nodes]
    for step in itertools.count(1):
        for each, home in zip(nodes, saved, strict=True):
            shutil.rmtree(each.home, ignore_errors=True)
            shutil.copytree(home, each.home)
        result = cluster.attempt(command, env=node.env | {"KILL_AT": str(step)})
        if result.returncode != -signal.SIGKILL:
            assert result.returncode == 0 and step > 3, (step, result)
            return
        yield


def assert_continues(node, hashes):
    """Each attempt continues the chain on its own, so only the exported blocks must match."""
    node.start().wait_height(max(hashes) + 3)
    node.cluster.hashes = dict(hashes)
    node.cluster.assert_safe()
    node.stop()


@trial
def move_outdated_data(cluster):
    """The file's data is older than the new home's, and both lack finalized blocks."""
    old, new = exportable(cluster)
    outdated = shutil.copytree(old.home / "data", cluster.directory / "outdated")
    cluster.start(old, new)
    new.wait_height(old.height())
    new.stop()
    old.wait_blocks(5)
    old.stop()
    current = (old.home / "data").rename(cluster.directory / "current")
    outdated.rename(old.home / "data")
    export = f"validator export moving.key --node-home {old.home} --yes"
    command, before = f"validator import moving.key --node-home {new.home}", key_files(new)
    cluster.output(export)
    assert_refused(cluster.attempt(command), 6, "validator.blocks_missing")
    equal(key_files(new), before)
    assert not (new.home / "data/incoming").exists()

    shutil.rmtree(old.home / "data")
    current.rename(old.home / "data")
    (cluster.directory / "moving.key").unlink()
    cluster.output(export)
    cluster.output(command)
    assert_continues(new, cluster.hashes)


@trial
def move_archive(cluster):
    (old,) = cluster.found((100_000,), kind="dev")
    old.configure({"disk.keep": "archive"})
    new, pruning = cluster.follower("new"), cluster.follower("pruning")
    cluster.start(old, pruning)
    old.stop()
    cluster.output(f"validator export moving.key --node-home {old.home}")
    cluster.output(f"validator import moving.key --node-home {new.home}")
    assert 'keep = "archive"' in (new.home / "althing.toml").read_text()
    new.configure({"p2p.known": pruning.peer})
    new.start()
    pruning.wait_pruned()
    new.wait_blocks(20)
    equal(new.get("blocks/1")["height"], 1)

    # A follower that is ahead, but has pruned, takes the archive's data too.
    new.stop()
    pruning.stop()
    cluster.output(f"validator export again.key --node-home {new.home}")
    cluster.output(f"validator import again.key --node-home {pruning.home}")
    equal(pruning.start().get("blocks/1")["height"], 1)


@trial
def move_after_dropped_blocks(cluster):
    """The record's last votes are of the dropped chain, until the key votes on the restart."""
    (old,) = cluster.found((100_000,), kind="dev")
    cluster.start()
    old.output("snapshot create early.snapshot")
    old.wait_blocks(40)
    old.stop()
    cluster.output("genesis continue early.snapshot --write-to restart.json")
    (cluster.directory / "restart.json").replace(cluster.genesis)
    first, second = cluster.follower("first"), cluster.follower("second")
    for node in old, first, second:
        node.output("snapshot restore early.snapshot --genesis genesis.json --yes")
    # Only the old home's data shows that those votes were dropped.
    cluster.output(f"validator export bare.key --node-home {old.home} --without-data")
    refused = cluster.attempt(f"validator import bare.key --node-home {first.home}")
    assert_refused(refused, 6, "export the old home again, with its data")
    cluster.output(f"validator export first.key --node-home {old.home} --yes")
    cluster.output(f"validator import first.key --node-home {first.home}")
    first.start().wait_blocks(5)
    cluster.assert_safe()
    first.stop()

    export = f"validator export second.key --node-home {first.home} --yes"
    command = f"validator import second.key --node-home {second.home}"
    cluster.output(f"{export} --without-data")
    assert_refused(cluster.attempt(command), 6, "validator.blocks_missing")
    (cluster.directory / "second.key").unlink()
    cluster.output(export)
    cluster.output(command)
    assert_continues(second, cluster.hashes)


@trial
def interrupted_export(cluster):
    old, new = exportable(cluster)
    file, hashes = cluster.directory / "moving.key", dict(cluster.hashes)
    command = f"validator export moving.key --node-home {old.home}"
    for _ in interruptions(old, command, new):
        if list(cluster.directory.glob("moving.key*")):
            assert_exported(old)
        cluster.output(command)
        assert_exported(old)
        equal(list(cluster.directory.glob("moving.key*")), [file])
        cluster.output(f"validator import moving.key --node-home {new.home}")
        assert_continues(new, hashes)
        file.unlink()

    # Once a home may have imported the file, another export needs confirmation.
    before = file.read_bytes()
    cluster.output(command)
    equal(file.read_bytes(), before)
    file.unlink()
    cluster.expect_error(command, "confirm.needed")
    cluster.output(f"{command} --yes")
    cluster.output(f"validator import moving.key --node-home {new.home}")
    assert_continues(new, hashes)


@trial
def interrupted_import(cluster):
    old, new = exportable(cluster)
    expected, hashes = key_files(old), dict(cluster.hashes)
    cluster.output(f"validator export moving.key --node-home {old.home}")
    command = f"validator import moving.key --node-home {new.home}"
    key = new.home / "signer/consensus.json"
    for _ in interruptions(new, command):
        if key.exists() and key.read_bytes() == expected[1]:
            equal(key_files(new), expected)
        cluster.output(command)
        equal(key_files(new), expected)
        assert_continues(new, hashes)

    # After the first vote, the file's record is outdated.
    assert_continues(new, hashes)
    assert_refused(cluster.attempt(command), 6, "validator.key_present")
