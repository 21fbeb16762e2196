"""The remote signer: setup, crashes, network faults, failover, rotation and recovery."""

import base64
import json
import random
import re
import shutil
import signal
import time
from contextlib import suppress
from http.client import HTTPException
from pathlib import Path

from harness.api import fetch
from harness.expect import DEADLINE_SECONDS, equal
from harness.ports import new_host
from signer_harness import (
    NEEDED,
    SPARE,
    Link,
    Signer,
    add_standby,
    assert_refused,
    assert_unharmed,
    wait_active,
    wait_own_identity,
    wait_standby,
)
from trials import trial


def found(cluster, chain=NEEDED):
    """Returns v1, which is stopped, and its running signer."""
    node = cluster.found(**chain)[0]
    return node, Signer.migrate(node)


def promote(signer, node):
    def is_promoted():
        result = signer.attempt(f"promote {node.name}")
        assert result.returncode == 0 or "signer.node_not_ready" in result.stderr, result
        return result.returncode == 0

    node.wait("the promotion", is_promoted)
    wait_active(node)


def rotate(node, operator="v1"):
    """Registers a new consensus key and returns it."""
    old = node.validator(operator)["publicKey"]
    node.cluster.send(f"validator rotate-key --node-home {node.home}", operator, node)
    new = node.validator(operator)["publicKey"]
    assert new != old
    return new


def wait_key(node, key):
    node.wait("the new key", lambda: node.validator("v1")["seat"]["publicKey"] == key)
    wait_active(node)


def files_with(seeds, directory):
    raw = [bytes.fromhex(seed) for seed in seeds]
    forms = [form for seed in raw for form in (seed, seed.hex().encode(), base64.b64encode(seed))]
    files = (path for path in directory.rglob("*") if path.is_file())
    return [path for path in files if any(map(path.read_bytes().__contains__, forms))]


@trial(gate=True)
def lifecycle(cluster):
    """Migrate, crash, rotate and fail over. No plaintext key remains on any disk."""
    node = cluster.found(**NEEDED)[0]
    key_files = [node.home / "network.json", node.home / "signer/consensus.json"]
    seeds = [json.loads(path.read_text())["seed"] for path in key_files]
    equal(set(files_with(seeds, cluster.directory)), set(key_files))
    cluster.start()
    node.kill()
    signer = Signer.migrate(node)
    for path in files_with(seeds, cluster.directory):
        assert path.name in node.attempt("doctor").stdout, f"doctor does not flag {path}"
        path.unlink()
    standby = add_standby(signer)
    with Link(node, signer) as link:
        cluster.start()
        wait_active(node)
        wait_standby(standby)
        metrics = fetch(f"{node.api}/metrics")[1]
        assert re.search(r"^althing_signer_request_seconds_count\S* [1-9]", metrics, re.M)
        key = rotate(node)
        link.lose_replies([True])
        wait_active(node)
        signer.kill()
        signer.start()
        wait_active(node)
        promote(signer, standby)
        cluster.send(f"validator edit --endpoint {standby.peer}", "v1", standby)
        wait_standby(node)
        wait_key(standby, key)
        assert_unharmed(cluster)
    standby.output("backup create backup")
    cluster.close()
    equal(files_with(seeds, cluster.directory), [])
    equal(signer.home.stat().st_mode & 0o077, 0)


@trial
def new_validator(cluster):
    # A signer pauses to encrypt a new key. On a busy machine, that can take half of a short epoch.
    cluster.found(parameters={"consensus.epochLength": 64})
    node, signer = cluster.follower("v5"), Signer(cluster)
    signer.allow(node)
    signer.start()
    cluster.start()
    flags = f"--node-home {node.home} --self-bond 100000alt --endpoint {node.peer}"
    cluster.send(f"validator create {flags}", "alice")

    # New stake has too little power to appear in certificates, but blocks record its votes.
    def votes_with_newest_key():
        validator = node.validator("alice")
        seat, uptime = validator["seat"], validator["uptime"]
        return (
            seat and uptime and seat["publicKey"] == validator["publicKey"] and uptime["votes"] >= 8
        )

    node.wait("recorded votes", votes_with_newest_key)
    for _ in range(2):
        rotate(node, "alice")
        node.wait("recorded votes", votes_with_newest_key)
    key = node.validator("alice")["publicKey"]
    assert not any(key in path.read_text() for path in node.home.glob("signer/*consensus.json"))
    assert_unharmed(cluster, "alice")


@trial
def migration_during_rotation(cluster):
    node = cluster.found(**NEEDED)[0]
    cluster.start()
    key = rotate(node)
    node.stop()
    other = Signer(cluster, name="other")
    result = cluster.attempt(f"signer connect {other.address} --node-home {node.home}")
    assert_refused(result, 6, "validator export")
    Signer.migrate(node)
    for command in ("export again.key", "import exported.key", "resume --yes"):
        result = cluster.attempt(f"validator {command} --node-home {node.home}")
        assert_refused(result, 6, "remote signer")
    node.start()
    wait_key(node, key)
    assert_unharmed(cluster)


def crashes(cluster, chain):
    node, signer = found(cluster, chain)
    cluster.start()
    generator = random.Random(45)
    for victims in [[signer], [node], [signer, node], [node, signer]] * 3:
        time.sleep(generator.uniform(0, 0.4))
        for victim in victims:
            victim.kill()
        for victim in victims:
            victim.start()
        wait_active(node)
        assert_unharmed(cluster)


trial(lambda cluster: crashes(cluster, NEEDED), name="crashes_stalled")
trial(lambda cluster: crashes(cluster, SPARE), name="crashes_live")


@trial
def faulty_link(cluster):
    node, signer = found(cluster)
    with Link(node, signer) as link:
        cluster.start()
        # The second loss hits each step of the reconnection in turn.
        for delivered in range(6):
            link.lose_replies([True, *[False] * delivered, True])
            wait_active(node)
        # The same for opening a session.
        for delivered in range(4):
            node.kill()
            link.losses.extend([*[False] * delivered, True])
            node.start()
            wait_active(node)
        link.black_hole()
        wait_own_identity(node)
        equal(node.wait_problem("signer_down")["severity"], "critical")
        link.heal()
        wait_active(node)
        assert_unharmed(cluster)


def failovers(cluster, chain):
    """Promotes with the old node cut off from the signer only, dead, frozen and alive."""
    node, signer = found(cluster, chain)
    standby = add_standby(signer)
    with Link(node, signer) as link:
        cluster.start()
        wait_active(node)
        link.black_hole()
        promote(signer, standby)
        wait_own_identity(node)
        node.wait_problem("signer_down")
        link.heal()
        wait_standby(node)
        assert_unharmed(cluster)

        standby.kill()
        promote(signer, node)
        wait_standby(standby.start())

        node.process.send_signal(signal.SIGSTOP)
        cluster.nodes.remove(node)  # Queries would hang.
        promote(signer, standby)
        cluster.nodes.append(node)
        node.process.send_signal(signal.SIGCONT)
        wait_standby(node)

        promote(signer, node)
        wait_standby(standby)

        # A promotion also fences a session that began before the signer crashed.
        signer.kill()
        signer.output("promote standby")
        signer.start()
        wait_active(standby)
        wait_standby(node)
        assert_unharmed(cluster)


trial(lambda cluster: failovers(cluster, NEEDED), name="failovers_stalled")
trial(lambda cluster: failovers(cluster, SPARE), name="failovers_live")


@trial
def lagging_standby(cluster):
    """The promoted node is epochs and one rotation behind; the next has no data at all."""
    node, signer = found(cluster)
    standby = add_standby(signer)
    cluster.start()
    standby.stop()
    wait_key(node, rotate(node))
    node.kill()
    signer.output("promote standby --force")
    wait_active(standby.start())
    assert_unharmed(cluster)
    shutil.rmtree(node.home / "data")
    standby.kill()
    signer.output("promote v1 --force")
    wait_active(node.start())
    assert_unharmed(cluster)


def resources(owner):
    directory = Path(f"/proc/{owner.process.pid}")
    return {
        "threads": len(list((directory / "task").iterdir())),
        "descriptors": len(list((directory / "fd").iterdir())),
        "MiB": int(re.search(r"RssAnon:\s*(\d+)", (directory / "status").read_text())[1]) // 1024,
    }


@trial
def repeated_failovers(cluster):
    """In-process reloads release their resources."""
    node, signer = found(cluster)
    standby = add_standby(signer)
    cluster.start()
    samples = {node: [], standby: [], signer: []}
    for _ in range(12):
        for old, new in [(node, standby), (standby, node)]:
            promote(signer, new)
            wait_standby(old)
        assert_unharmed(cluster)
        for owner, series in samples.items():
            series.append(resources(owner))
            cluster.record(f"{owner.name} uses {series[-1]}")
    # The windows are 14 reloads apart. Their minima ignore short-lived threads and connections.
    for owner, series in samples.items():
        for name, allowance in {"threads": 6, "descriptors": 6, "MiB": 32}.items():
            values = [sample[name] for sample in series]
            assert min(values[9:]) - min(values[2:5]) <= allowance, (owner.name, name, values)


@trial
def busy_reloads(cluster):
    """Reloads survive API clients that keep connecting, and further promotions."""
    node, signer = found(cluster)
    standby = add_standby(signer)
    cluster.start()
    generator = random.Random(45)
    for name in ["standby", "v1"] * 10:
        signer.output(f"promote {name} --force")
        for api in [node.api, standby.api] * generator.randrange(150):
            with suppress(OSError, HTTPException):
                fetch(f"{api}/livez")
            time.sleep(0.001)
    wait_active(node)
    wait_standby(standby)
    assert_unharmed(cluster)


@trial
def access_control(cluster):
    node, signer = found(cluster, SPARE)
    client = signer.connect(node)
    unknown = cluster.follower("unknown")
    signer.connect(unknown)
    cluster.start()
    assert "signer allow" in unknown.wait_problem("signer_down")["advice"]
    wait_own_identity(unknown)
    assert_refused(signer.attempt("promote unknown"), 3, "unknown")
    wait_active(node)
    unknown.stop()

    def assert_locked_out():
        wait_own_identity(node)
        node.wait_problem("signer_down")
        record = (signer.home / "signed-votes").read_bytes()
        node.wait_blocks(4)
        equal((signer.home / "signed-votes").read_bytes(), record)

    signer.output("revoke v1")
    assert_locked_out()
    signer.output(f"allow v1 {client}")
    promote(signer, node)

    node.stop()
    signer.connect(node, f"{Signer(cluster, name='other').id}@127.0.0.1:{signer.port}")
    node.start()
    assert_locked_out()
    node.stop()
    signer.connect(node)
    wait_active(node.start())
    assert_unharmed(cluster)


@trial(gate=True)
def refusals(cluster):
    node, signer = found(cluster, {"stakes": (100_000,), "kind": "dev"})
    resume = cluster.attempt(f"validator resume --node-home {node.home} --yes")
    assert_refused(resume, 6, "on the signer's machine")
    # Each kind of home points to the command that works on it.
    assert "signer status" in cluster.attempt(f"doctor --home {signer.home}").stdout
    assert "doctor --home" in node.attempt("signer status").stderr
    assert "nothing changed" in signer.output(f"promote {node.name}")
    keys = (signer.home / "keys.sealed").read_bytes()
    for command in (f"start --listen {new_host()}", "rotate-identity"):
        assert_refused(signer.attempt(command), 6, "running")
    equal(signer.stop(), 0)
    assert_refused(signer.attempt("init --genesis genesis.json"), 6, "already")
    wrong = {"ALTHING_PASSWORD": "not the password"}
    assert_refused(signer.attempt("start", env=wrong), 6, "keys.wrong_password")
    equal((signer.home / "keys.sealed").read_bytes(), keys)
    (signer.home / "signed-votes").write_bytes(b"")
    assert_refused(signer.attempt("start"), 6, signer.resume_command)
    (signer.home / "signed-votes").unlink()
    assert_refused(signer.attempt("start"), 6, signer.resume_command)


@trial
def damaged_keys(cluster):
    _, signer = found(cluster, {"stakes": (100_000,), "kind": "dev"})
    signer.stop()
    readers = {
        "signer/keys.sealed": "signer start --home signer",
        "exported.key": "signer init --home new --genesis genesis.json --import exported.key",
    }
    for name, command in readers.items():
        path = cluster.directory / name
        good = path.read_bytes()
        flipped = good[:-1] + bytes([good[-1] ^ 1])
        for damaged in (b"", good[:-1], good + b"\n", base64.b64encode(good), flipped):
            path.write_bytes(damaged)
            result = cluster.attempt(command)
            assert result.returncode > 0 and name in result.stderr, result
            assert "damaged" in result.stderr, result
    assert not (cluster.directory / "new/keys.sealed").exists()


def lost_record(cluster, chain):
    """Restores the signer from its backup while the node keeps running."""
    node, signer = found(cluster, chain)
    backup = cluster.directory / "restored"
    backup.mkdir(0o700)
    for name in ("keys.sealed", "signer.json"):
        shutil.copy(signer.home / name, backup)
    cluster.start()
    wait_active(node)
    signer.kill()
    signer.home = backup
    assert_refused(signer.attempt("start"), 6, signer.resume_command)
    cluster.output(f"{signer.resume_command} --node {cluster.validators[1].api} --yes")
    signer.start()
    wait_active(node)
    node.wait_blocks(20)
    assert_unharmed(cluster)


trial(lambda cluster: lost_record(cluster, NEEDED), name="lost_record_stalled")
trial(lambda cluster: lost_record(cluster, SPARE), name="lost_record_live")


@trial
def rotate_identity(cluster):
    """Replaces a compromised node and the network key that it knew."""
    node, signer = found(cluster, SPARE)
    standby = add_standby(signer)
    cluster.start()
    before = node.validator()
    signer.output("revoke v1")
    signer.stop()
    signer.output("rotate-identity")
    signer.output("promote standby")
    signer.start()
    standby.wait_problem("network_key")
    flags = f"--network-home {standby.home} --endpoint {standby.peer}"
    cluster.send(f"validator edit {flags}", "v1", cluster.validators[1])
    wait_active(standby)
    assert standby.validator("v1")["networkKey"] != before["networkKey"]
    equal(standby.validator("v1")["publicKey"], before["publicKey"])
    wait_own_identity(node)
    assert_unharmed(cluster)


@trial
def incomplete_import(cluster):
    """A record that was resumed without evidence does not cover the key's earlier votes."""
    node, other, *_ = cluster.found(**SPARE)
    cluster.start()
    node.stop()
    (node.home / "signer/signed-votes").unlink()
    node.resume_alone()
    node.start().stop()
    cluster.output(f"validator export exported.key --node-home {node.home}")
    signer = Signer(cluster, "--import exported.key")
    signer.allow(node)
    assert_refused(signer.attempt("start"), 6, signer.resume_command)
    signer.output(f"resume --node {other.api} --yes")
    signer.start()
    wait_active(node.start())
    assert_unharmed(cluster)


@trial
def copied_client_key(cluster):
    node, signer = found(cluster)
    copy = cluster.follower("copy")
    signer.connect(copy)
    shutil.copy(node.home / "signer/client.json", copy.home / "signer")
    cluster.start(*cluster.validators)
    equal(copy.start(wait=False).wait_exit(), 70)
    assert "signer.client_in_use" in copy.log()
    wait_active(node)
    assert_unharmed(cluster)


@trial
def stop_during_reload(cluster):
    """SIGTERM arrives at different moments while a promoted node reopens its database."""
    node, signer = found(cluster)
    standby = add_standby(signer)
    cluster.start()
    for milliseconds in (0, 2, 5, 10, 20, 40, 80, 160, 320):
        wait_standby(standby)
        stops = standby.log().count("Stopping the node")
        signer.output(f"promote {standby.name} --force")
        deadline = time.monotonic() + DEADLINE_SECONDS
        while standby.log().count("Stopping the node") == stops:
            assert time.monotonic() < deadline, "the standby did not reload"
            time.sleep(0.001)
        time.sleep(milliseconds / 1000)
        assert standby.stop() in (0, -signal.SIGTERM)
        signer.output(f"promote {node.name} --force")
        standby.start()
    wait_active(node)
    assert_unharmed(cluster)
