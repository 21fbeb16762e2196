"""The halt height, upgrade announcements and previews, waiting stake, and rolling upgrades."""

import json
import re
import subprocess
import time
from pathlib import Path

from harness.api import fetch
from harness.binary import ALTHING, REPOSITORY
from harness.cluster import Cluster
from harness.expect import equal
from harness.node import Node
from trials import trial

EPOCH = 16
HOUR = 3600
ALT = 1_000_000
# A view that times out at the halt height would stop the chain one block earlier.
PATIENT = {"consensus.leaderTimeoutExtra": "10s", "consensus.advanceTimeoutExtra": "10s"}
# Only warps end these periods.
VOTES = {"gov.protocolPeriod": "1h", "gov.protocolConfirm": "0s", "gov.protocolDelay": "1h"}


def restart(nodes, halt_height):
    for node in nodes:
        if node.running:
            node.process.terminate()
    for node in nodes:
        if node.process:
            equal(node.wait_exit(), 0)
        node.configure({"node.haltHeight": halt_height})
    for node in nodes:
        node.start(wait=False)


def wait_logged(node, pattern):
    node.wait(f"the log line {pattern}", lambda: re.search(pattern, node.log()))


def wait_halted(nodes, height):
    for node in nodes:
        node.wait_height(height)
        assert "node.haltHeight" in node.wait_problem("halt")["advice"]
        equal(fetch(f"{node.api}/readyz")[0], 503)
    time.sleep(2)  # Gives the nodes ten block intervals to overshoot.
    wait_logged(nodes[-1], r"cause=halt\b")
    equal({node.height() for node in nodes}, {height})
    equal(len({node.status()["hash"] for node in nodes}), 1)


def assert_unharmed(cluster):
    cluster.assert_safe()
    for node in cluster.validators:
        node.wait_voting()
        validator = node.validator()
        equal((node.name, validator["jail"], validator["downtimes"]), (node.name, None, []))


@trial(gate=True)
def halt(cluster):
    first, *_ = cluster.found(parameters=PATIENT)
    late = cluster.follower("late")
    restart(cluster.validators, 10)
    first.wait_height(10)
    restart([late], 10)
    wait_halted(cluster.nodes, 10)
    cluster.expect_error("send v1 2alt --from alice --yes", "halt")
    halted = first.status()["hash"]
    restart(cluster.nodes, 0)
    late.wait_height(EPOCH + 1)
    cluster.send("send v1 1alt", "alice", late)
    equal(late.get("blocks/11")["parentHash"], halted)
    assert_unharmed(cluster)


@trial
def halt_at_epoch_boundary(cluster):
    """Halts before, at and after an epoch's last block, and crashes while halted."""
    first, *_ = nodes = cluster.found(parameters=PATIENT)
    for height in (EPOCH - 1, EPOCH, EPOCH + 1, 2 * EPOCH):
        restart(nodes, height)
        wait_halted(nodes, height)
        first.kill()
        wait_halted([first.start()], height)
    equal(first.get(f"blocks/{EPOCH + 1}")["epoch"], first.get(f"blocks/{EPOCH}")["epoch"] + 1)
    restart(nodes, 0)
    first.wait_height(3 * EPOCH + 1)
    assert_unharmed(cluster)


@trial
def halt_one_validator(cluster):
    first, second, *_ = cluster.found(parameters={"consensus.epochLength": 100_000})
    restart([first], 10)
    equal(first.wait_problem("halt_height")["severity"], "warning")
    cluster.start()
    second.wait_height(25)
    wait_halted([first], 10)
    past = f"node config set node.haltHeight 5 --home {first.home}"
    settings = (first.home / "althing.toml").read_text()
    cluster.expect_error(past, "already at block 10")
    first.stop()
    cluster.expect_error(past, "already at block 10")
    equal((first.home / "althing.toml").read_text(), settings)
    # A height in the past neither rolls back nor lets the node continue.
    first.start("--set node.haltHeight=5")
    wait_halted([first], 10)
    restart([first], 0)
    assert_unharmed(cluster)


@trial
def halt_while_syncing(cluster):
    """Neither a block range nor a snapshot takes a new node past its halt height."""
    first, *_ = cluster.found(settings={"disk.keep": "archive"})
    cluster.start()
    first.wait_height(6 * EPOCH)
    late = cluster.follower("late", {"disk.keep": "small"})
    for height in (5, 2 * EPOCH, 4 * EPOCH + 3):
        restart([late], height)
        wait_halted([late], height)
        equal(late.status()["hash"], first.get(f"blocks/{height}")["hash"])
    restart([late], 0)
    late.wait_height(first.height())
    cluster.assert_safe()


def pending(node):
    """Returns the proposal, stage and support of each upgrade in the node's metrics."""
    metrics = fetch(f"{node.api}/metrics")[1]
    series = re.findall(r"^althing_upgrade_pending\{(.*)\} 1$", metrics, re.M)
    labels = [dict(re.findall(r'(\w+)="([^"]*)"', text)) for text in series]
    return [(label["proposal"], label["stage"], label["supported"]) for label in labels]


def wait_announced(node, proposal, stage, supported="true"):
    node.wait(f"the {stage} metric", lambda: pending(node) == [(proposal, stage, supported)])
    wait_logged(node, rf"Proposal {proposal} \({stage}\).* cause=upgrade_pending")


def wait_no_upgrade(node):
    causes = {"upgrade_pending", "upgrade_unsupported"}
    node.wait("no announcement", lambda: not pending(node) and not causes & node.problems().keys())


def propose(cluster, proposal):
    return cluster.output(f"gov propose {proposal} --from alice --yes -q")


def wait_status(node, proposal, status):
    node.wait(status, lambda: node.get(f"gov/proposals/{proposal}")["status"] == status)


def approve(cluster, proposal):
    """Votes for the proposal and warps to its timelock."""
    first = cluster.validators[0]
    wait_status(first, proposal, "voting")
    for node in cluster.validators:
        if first.get(f"gov/proposals/{proposal}")["status"] == "voting":
            cluster.send(f"gov vote {proposal} yes", node.name)
    while first.get(f"gov/proposals/{proposal}")["status"] == "voting":
        cluster.warp(HOUR / 2)
        first.wait_blocks(3)


def wait_activated(nodes, version):
    for node in nodes:
        node.wait("the activation", lambda node=node: node.get("upgrade")["version"] == version)
        wait_logged(node, r"Protocol version \S+ is active")
        wait_no_upgrade(node)


def shares(node):
    """Each validator's voting power in basis points."""
    seats = {item["moniker"]: item["seat"] for item in node.get("validators")["items"]}
    return {name: 10_000 * int(s["power"]) / int(s["totalPower"]) for name, s in seats.items()}


@trial(gate=True)
def announcements(cluster):
    """Follows an upgrade from protocol 1, and compares its preview with the outcome."""
    stakes = (400_000, 100_000, 100_000, 100_000)
    first, *_ = cluster.found(stakes, kind="rehearsal", protocol=1, parameters=VOTES)
    cluster.start()
    equal(pending(first), [])
    proposed = cluster.attempt(
        "gov propose upgrade --from-epoch 1 --deposit 500alt --from alice --yes -o table",
        check=True,
    )
    wait_announced(first, "1", "deposit")
    equal(first.wait_problem("upgrade_pending")["severity"], "info")
    cluster.send("gov deposit 1 500alt", "alice")
    wait_announced(first, "1", "voting")

    version = re.search(r'"version": "(\w{64})"', json.dumps(first.get("gov/proposals/1")))[1]
    first.wait("the first election, which caps v1", lambda: shares(first)["v1"] < 5000)
    preview, before = first.get(f"upgrades/{version}"), shares(first)
    assert preview["known"] and preview["changes"], preview
    shown = cluster.attempt("gov show 1 -o table", check=True)
    voted = cluster.attempt("gov vote 1 yes --from v2 --dry-run -o table", check=True)
    for result in (proposed, shown, voted):
        text = " ".join((result.stdout + result.stderr).split())
        assert all(change in text for change in preview["changes"]), text
        assert re.search(r"v1\b.{0,20}32\.\d+ ?%.{0,20}57\.\d+ ?%", text), text

    approve(cluster, "1")
    wait_announced(first, "1", "queued")
    cluster.warp(HOUR)
    wait_activated(cluster.nodes, version)
    first.wait("the power shift", lambda: shares(first)["v1"] > 5000)
    after = shares(first)
    equal({shift["moniker"] for shift in preview["powerShifts"]}, set(after))
    for shift in preview["powerShifts"]:
        # Rewards move the shares slightly.
        assert abs(shift["beforeBps"] - before[shift["moniker"]]) < 5, (shift, before)
        assert abs(shift["afterBps"] - after[shift["moniker"]]) < 5, (shift, after)
    equal(first.get(f"upgrades/{version}"), preview | {"changes": [], "powerShifts": []})
    assert_unharmed(cluster)


@trial
def unsupported_version(cluster):
    """A follower announces every stage from the draft to the cancellation."""
    cluster.found(kind="rehearsal", parameters=VOTES)
    node, version = cluster.follower("follower"), "ab" * 32
    cluster.start()
    equal(
        node.get(f"upgrades/{version}"),
        {"version": version, "name": None, "known": False, "changes": [], "powerShifts": []},
    )
    proposal = propose(cluster, f"upgrade future {version} --discuss 1h")
    wait_announced(node, proposal, "draft", "false")
    assert "upgrade_unsupported" not in node.problems()
    cluster.warp(HOUR)
    wait_announced(node, proposal, "voting", "false")
    equal(node.wait_problem("upgrade_unsupported")["severity"], "warning")
    approve(cluster, proposal)
    wait_announced(node, proposal, "queued", "false")
    cluster.warp(HOUR)
    wait_announced(node, proposal, "scheduled", "false")
    node.restart()
    wait_announced(node, proposal, "scheduled", "false")
    approve(cluster, propose(cluster, "cancel-upgrade future"))
    cluster.warp(HOUR)
    wait_no_upgrade(node)
    equal(node.get("upgrade")["scheduled"], None)


@trial
def withheld_readiness(cluster):
    """A validator that holds an upgrade back says so, until its operator lets it activate."""
    first, *_, last = cluster.found(kind="rehearsal", protocol=3, parameters=VOTES)
    last.configure({"upgrade.ready": "false"})
    cluster.start()
    proposal = propose(cluster, "upgrade --from-epoch 1")
    approve(cluster, proposal)
    cluster.warp(HOUR)
    wait_announced(last, proposal, "scheduled")
    first.wait_blocks(2 * EPOCH)
    version = first.get("upgrade")["scheduled"]["version"]
    assert "upgrade.ready is false" in last.wait_problem("upgrade_pending")["message"]
    assert "upgrade.ready" not in first.wait_problem("upgrade_pending")["message"]
    last.configure({"upgrade.ready": "true"})
    last.restart()
    wait_activated(cluster.nodes, version)


def upgrade_with_waiting_stake(cluster, protocol):
    """Stake waits and a vote stays open across the activation, under mainnet rules."""
    parameters = VOTES | {"gov.textPeriod": "8h", "gov.textConfirm": "0s"}
    parameters |= {"consensus.blockInterval": "50ms", "consensus.idleInterval": "50ms"}
    first, *_ = cluster.found(
        kind="rehearsal",
        protocol=protocol,
        parameters=parameters | PATIENT,
        settings={"disk.keep": "archive"},
    )
    cluster.start()

    def counted(name):
        return int(first.validator(name)["counted"]) / ALT

    upgrade, poll = propose(cluster, "upgrade --from-epoch 1"), propose(cluster, "text Continue?")
    wait_status(first, poll, "voting")
    cluster.send(f"gov vote {poll} no", "v1")
    approve(cluster, upgrade)
    cluster.send("stake delegate v1 100000alt", "alice")
    old = first.get("upgrade")["version"]
    cluster.warp(HOUR)
    first.wait("the activation", lambda: first.get("upgrade")["version"] != old)
    first.wait_blocks(2)

    # The allowance is 1,667 ALT an hour, and the warps so far add up to three hours at most.
    before = counted("v1")
    assert 100_000 < before < 106_000, before
    # Both positions of v1 have the same size, so each got half of the counted stake.
    cluster.send("stake redelegate v1 v2 all", "alice")
    assert abs(counted("v1") - before / 2) < 500, (before, counted("v1"))
    total = counted("v1") + counted("v2")
    assert abs(total - before - 100_000) < 500, (before, total)

    for name in ("v1", "v2"):
        cluster.send(f"gov vote {poll} yes", name)
    for _ in range(2):
        cluster.warp(4 * HOUR)
        first.wait_blocks(2 * EPOCH)
    wait_status(first, poll, "executed")
    gain = counted("v1") + counted("v2") - total
    assert 13_000 < gain < 14_500, gain

    cluster.follower("replay").start().wait_height(first.height())
    assert_unharmed(cluster)


@trial(gate=True)
def waiting_stake_from_version_3(cluster):
    upgrade_with_waiting_stake(cluster, 3)


@trial
def waiting_stake_from_version_2(cluster):
    upgrade_with_waiting_stake(cluster, 2)


@trial
def rolling(cluster: Cluster) -> None:
    """Replaces the last release node by node, with a protocol upgrade while they are mixed."""
    build = REPOSITORY / "Tests/EndToEnd/Released/build"
    released = cluster.binary = Path(subprocess.check_output([build], text=True).strip())
    epoch = 100  # Outlasts a restart.
    parameters = VOTES | {"consensus.epochLength": epoch}
    first, second, third, last = cluster.found(kind="rehearsal", protocol=5, parameters=parameters)
    cluster.start()
    equal(first.status()["version"], "0.6.0")
    cluster.binary = ALTHING

    def replace(node: Node, binary: Path) -> None:
        equal(node.stop(), 0)
        node.binary = binary
        node.start().wait_voting()
        node.wait("health", lambda: node.health()["healthy"])

    def run_epoch() -> None:
        end = first.height() + epoch
        for binary in (ALTHING, released):
            for node in (first, last):
                node.wait_height(cluster.height())
                cluster.run("send v1 1alt --from alice --yes", node=node, binary=binary)
        first.wait_height(end)
        assert_unharmed(cluster)

    for node in (first, second):
        replace(node, ALTHING)
        run_epoch()
    proposal = propose(cluster, "upgrade 6 --from-epoch 1")
    approve(cluster, proposal)
    cluster.warp(HOUR)
    last.wait("the activation", lambda: last.get("upgrade")["number"] == 6)
    wait_activated(cluster.nodes, last.get("upgrade")["version"])
    # An operator can return to the release.
    replace(third, ALTHING)
    replace(third, released)
    run_epoch()
    for node in (third, last):
        replace(node, ALTHING)
        run_epoch()
