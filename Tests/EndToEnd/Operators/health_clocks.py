"""Clocks that are wrong by far more than a node tolerates, and are then corrected."""

import json
import re
import time
from contextlib import ExitStack, contextmanager

from harness.api import fetch
from harness.expect import equal
from health_harness import Machine
from trials import trial

HOUR = 3600
LONG_EPOCH = {"consensus.epochLength": 100_000}


@contextmanager
def shared_fault(machines, name):
    with ExitStack() as stack:
        for machine in machines:
            stack.enter_context(machine.fault(name))
        yield


def wait_clock(node, text):
    def problem():
        found = node.problems().get("clock")
        return found if found and text in found["message"] else None

    found = node.wait(f"`{text}`", problem)
    equal((found["severity"], probe(node, "healthz")), ("critical", 503))
    return found


def probe(node, path):
    return fetch(f"{node.api}/{path}")[0]


def lead(node, height=None):
    """By how many seconds a block (default: the latest) is ahead of the true time."""
    return node.get(f"blocks/{height or node.height()}")["timeMs"] / 1000 - time.time()


def wait_healthy(*nodes):
    for node in nodes:
        node.wait("full health", lambda node=node: not node.problems())
        node.wait_voting()


@trial
def clock_step(cluster):
    """The time source that all validators share jumps an hour ahead."""
    first, *others = nodes = cluster.found(parameters=LONG_EPOCH)
    machines = [Machine(node) for node in nodes]
    cluster.start()
    with shared_fault(machines, "next-hour"):
        for node in nodes:
            wait_clock(node, "jumped forward by 1h")
        first.wait_blocks(10)
        cluster.send("send v1 1alt", "alice")
        assert -60 < lead(first) < 1, lead(first)
        first.wait("readiness", lambda: probe(first, "readyz") == 200)
    wait_healthy(*nodes)
    assert -60 < lead(first) < 1, lead(first)

    # If the new time is right, a restarted quorum adopts it, and the last node follows.
    with shared_fault(machines, "next-hour"):
        wait_clock(first, "jumped forward by 1h")
        for node in others:
            node.restart()
        wait_healthy(*nodes)
        assert HOUR - 60 < lead(first) < HOUR + 1, lead(first)
        cluster.assert_safe()


@trial
def long_clock_step(cluster):
    """The step exceeds the trusting period, and lasts for several epochs."""
    del cluster.settings["disk.keep"]
    first, *_ = nodes = cluster.found()
    machines = [Machine(node) for node in nodes]
    cluster.start()
    with shared_fault(machines, "next-year"):
        for node in nodes:
            wait_clock(node, "jumped forward by 365d")
        first.wait_blocks(64)
        cluster.send("send v1 1alt", "alice")
        assert -60 < lead(first) < 1, lead(first)
        equal(list(first.problems()), ["clock"])
    wait_healthy(*nodes)
    assert lead(first, 1) < 0 and first.status()["checkpoint"], "the node pruned or distrusts"
    cluster.assert_safe()


def fast_quorum(cluster, fault):
    """Validators start with fast clocks. Once corrected, they follow the runbook's way out."""
    del cluster.settings["disk.keep"]
    first, *_ = nodes = cluster.found()
    machines = [Machine(node) for node in nodes]
    cluster.start()
    first.wait_height(20)
    good = first.height()
    for node in nodes:
        node.stop()
    with shared_fault(machines, fault):
        cluster.start()
        first.wait_blocks(40)
    for node in nodes:
        wait_clock(node, "in the future")
        node.wait("the stall in /readyz", lambda node=node: probe(node, "readyz") == 503)
    assert "finality" in fetch(f"{first.api}/readyz?verbose")[1]
    first.restart()  # A restart must not hide it.
    problem = wait_clock(first, "in the future")
    first.wait("the stall", lambda: "finality" in first.problems())
    cluster.record(str(first.health()))
    equal(first.health()["problems"][0]["cause"], "clock")
    assert f"cannot resume until {first.status()['time']}" in problem["message"], problem

    command = re.search(r"althing (snapshot create FILE --height (\d+))", problem["advice"])
    height = int(command[2])
    assert height >= good - 1 and lead(first, height) < 0, (height, good)
    hashes = set()
    for node in nodes:
        node.stop()
        node.output(command[1].replace("FILE", f"{node.name}.snapshot"))
        made = cluster.run(f"genesis continue {node.name}.snapshot --write-to {node.name}.json")
        hashes.add(made["hash"])
        node.output(f"snapshot restore {node.name}.snapshot --genesis {node.name}.json --yes")
    equal(len(hashes), 1)
    cluster.start()
    first.wait_height(height + 40)
    assert -60 < lead(first) < 1, lead(first)
    wait_healthy(*nodes)
    cluster.follow(first)
    cluster.send("send v1 1alt", "alice")
    cluster.assert_safe()


trial(lambda cluster: fast_quorum(cluster, "next-hour"), name="quorum_an_hour_fast")
trial(lambda cluster: fast_quorum(cluster, "next-year"), name="quorum_a_year_fast")


@trial
def fast_start(cluster):
    """A clock that makes the state look older than the trusting period leaves no trace."""
    cluster.found(settings={"disk.keep": "archive"})
    node = cluster.follower("follower")
    machine = Machine(node)
    cluster.start()
    node.wait("a checkpoint", lambda: node.status()["checkpoint"])
    for is_corrected_while_stopped in (False, True):
        node.stop()
        with machine.fault("next-year"):
            node.start().wait_problem("history_unverified")
            equal(node.status()["checkpoint"], None)
            if is_corrected_while_stopped:
                node.stop()
        if is_corrected_while_stopped:
            node.start()
        node.wait("a checkpoint", lambda: node.status()["checkpoint"] and not node.problems())
        node.restart()
        node.wait_blocks(10)
        assert "history_unverified" not in node.log() + json.dumps(node.health())
