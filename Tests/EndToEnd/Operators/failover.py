"""Automatic failover, and the signer's monitoring and safeguards."""

import copy
import os
import random
import re
import shutil
import signal
import statistics
import subprocess
import time
from unittest.mock import patch

from harness.api import fetch
from harness.binary import require
from harness.expect import equal, wait_for
from harness.node import Node
from harness.ports import new_host, new_port
from signer_harness import (
    NEEDED,
    SPARE,
    Link,
    Router,
    Signer,
    add_standby,
    assert_refused,
    assert_unharmed,
    wait_active,
    wait_standby,
)
from trials import trial

STABLE_SECONDS = 10  # How long the signer requires a node to have been ready.
HOLD_SECONDS = 60  # How long a node stays active if it only misses votes.
PACE = {"consensus.blockInterval": "500ms", "consensus.idleInterval": "500ms"}


def start(cluster, failover, chain=SPARE):
    """Returns the signer, v1 and its standby."""
    node = cluster.found(**chain | {"parameters": PACE | chain.get("parameters", {})})[0]
    signer = Signer.import_keys(node)
    standby = add_standby(signer)
    signer.configure(failover)
    signer.start()
    cluster.start()
    wait_ready(signer, node, standby)
    return signer, node, standby


def wait_ready(signer, *nodes):
    def is_ready():
        ready = all(signer.metric(f'node_ready{{node="{node.name}"}}') for node in nodes)
        return ready and not signer.problems()

    wait_for(signer.health, is_ready)


def wait_promoted(signer, node):
    node.wait("the promotion", lambda: signer.active() == node.name)


def assert_no_failover(signer, seconds=STABLE_SECONDS + 5):
    time.sleep(seconds)
    equal((signer.active(), signer.metric("failovers_total")), ("v1", 0))


def assert_metrics(signer, node):
    require("prometheus")
    metrics = signer.metrics()
    subprocess.run(["promtool", "check", "metrics"], input=metrics, text=True, check=True)
    exported = set(re.findall(r"^\w+", metrics + fetch(f"{node.api}/metrics")[1], re.M))
    for command in ("node alerts", "node dashboard"):
        used = set(re.findall(r"althing_signer_\w+", node.cluster.output(command)))
        assert used and used <= exported, (command, used - exported)
    assert signer.metric("sign_seconds_count") > 0 and signer.metric("disk_free_bytes") > 0


@trial(gate=True)
def monitored_failover(cluster):
    # Manual at first, so that a busy machine cannot cause an earlier failover.
    signer, node, standby = start(cluster, "manual")
    probe = f"http://{signer.monitor}/healthz"
    assert_metrics(signer, node)
    node.kill()
    assert "v1" in signer.wait_problem("active_node")["message"]
    equal((fetch(probe)[0], signer.health()["role"]), (503, "signer"))
    signer.configure("automatic")
    wait_promoted(signer, standby)
    wait_active(standby)
    wait_for("only a warning", lambda: [*signer.problems()] == ["standby"])
    wait_for("a passing probe", lambda: fetch(probe)[0] == 200)
    equal(signer.metric("failovers_total"), 1)
    equal([signer.metric(f'node_active{{node="{name}"}}') for name in ("v1", "standby")], [0, 1])
    status = wait_for("the keys", lambda: (status := signer.status())["keys"] and status)
    equal((status["active"], status["failover"]), ("standby", "automatic"))
    equal(status["keys"], [standby.validator("v1")["publicKey"]])
    old, new = status["nodes"]
    equal(old["state"], "unreachable")
    assert old["lastContactMs"] < new["lastContactMs"] and old["height"] < new["height"], status
    assert_unharmed(cluster)


@trial
def manual_mode(cluster):
    signer, node, standby = start(cluster, "manual")
    time.sleep(STABLE_SECONDS + 2)
    assert "endpoint_stale" not in node.problems() | standby.problems()
    node.kill()
    signer.wait_problem("active_node")
    assert_no_failover(signer)
    signer.output("promote standby")
    wait_active(standby)
    stale = standby.wait_problem("endpoint_stale")
    assert stale["severity"] == "warning" and node.peer in stale["message"], stale
    cluster.send(f"validator edit --endpoint {standby.peer}", "v1", standby)
    standby.wait("a current endpoint", lambda: "endpoint_stale" not in standby.problems())

    assert_refused(signer.attempt("promote v1"), 6, "not in contact")
    equal(signer.active(), "standby")
    signer.output("promote v1 --force")
    wait_active(node.start())
    assert_unharmed(cluster)


@trial
def unsynced_standby(cluster):
    """The standby reaches the signer but no peer, so it cannot tell that it is behind."""
    with Router(cluster) as router:
        signer, node, standby = found_on_hosts(cluster, router)
        cluster.start()
        wait_ready(signer, node, standby)
        router.partition(standby, cluster.validators)
        wait_for(signer.health, lambda: "behind" in signer.wait_problem("standby")["message"])
        node.kill()
        signer.wait_problem("active_node")
        assert_refused(signer.attempt("promote standby"), 6, "behind")
        assert_no_failover(signer)
        router.heal()
        wait_promoted(signer, standby)
        wait_recorded_vote(cluster.validators[1])
        assert_unharmed(cluster)


@trial
def unrelated_stall(cluster):
    """Two other validators freeze, and later die. Neither that nor their return is v1's fault."""
    signer, node, standby = start(cluster, "automatic")
    others = cluster.validators[2:]
    assert_no_failover(signer, HOLD_SECONDS)
    for other in others:
        other.process.send_signal(signal.SIGSTOP)
    assert_no_failover(signer, 45)
    for other in others:
        other.process.send_signal(signal.SIGCONT)
    wait_ready(signer, node, standby)
    assert_no_failover(signer)
    for other in others:
        other.kill()
    assert_no_failover(signer, 30)
    cluster.start()
    assert_no_failover(signer)
    wait_active(node)
    assert_unharmed(cluster)


@trial
def late_votes(cluster):
    """The active node is reachable and connected, but its link to the signer is too slow."""
    signer, node, standby = start(cluster, "manual")
    node.stop()
    with Link(node, signer) as link:
        wait_active(node.start())
        wait_ready(signer, node, standby)
        signer.configure("automatic")
        link.delay = 0.3
        wait_promoted(signer, standby)
        assert "v1 is missing votes" in (cluster.directory / "signer.log").read_text()
        wait_active(standby)
        assert_unharmed(cluster)


@trial
def needed_validator(cluster):
    """The chain stalls with the active node, so the standby sees no new blocks."""
    del cluster.settings["signer.watchMilliseconds"]
    signer, node, standby = start(cluster, "automatic", NEEDED)
    for old, new in [(node, standby), (standby, node)]:
        time.sleep(STABLE_SECONDS + 2)
        old.kill()
        wait_promoted(signer, new)
        wait_active(new)
        wait_standby(old.start())
        wait_ready(signer, old, new)
    equal(signer.metric("failovers_total"), 2)
    assert_unharmed(cluster)


@trial
def two_validators(cluster):
    """Both registered endpoints are dead, so the successors must discover each other."""
    nodes = cluster.found(parameters=PACE | SPARE["parameters"])[:2]
    standbys = [cluster.follower(f"{node.name}-standby") for node in nodes]
    signers = [Signer.import_keys(n, f"{n.name}.key", name=f"{n.name}-signer") for n in nodes]
    sites = list(zip(signers, nodes, standbys, strict=True))
    for signer, _, standby in sites:
        signer.allow(standby)
        signer.configure("automatic")
        signer.start()
    cluster.start()
    for signer, node, standby in sites:
        wait_ready(signer, node, standby)
        time.sleep(STABLE_SECONDS + 2)
        node.kill()
        wait_promoted(signer, standby)
        standby.wait_voting(node.name)
    first, second = standbys
    key = first.validator("v2")["networkKey"]
    first.wait("a connection to v2", lambda: key in str(first.get("peers")))
    cluster.validators[3].kill()  # Now every block needs both.
    first.wait_voting("v1")
    second.wait_voting("v2")
    cluster.assert_safe()


def copy_signer(signer):
    """Returns a stopped signer with a copy of the running signer's directory."""
    other = copy.copy(signer)
    other.name, other.home = "copy", signer.cluster.directory / "copy"
    signer.stop()
    shutil.copytree(signer.home, other.home)
    signer.start()
    return other


def wait_key_in_use(signer, standby):
    for owner in (signer, standby):
        equal(owner.wait_problem("key_in_use")["severity"], "critical")
    equal(signer.metric('problem{cause="key_in_use"}'), 1)


@trial
def old_signer_copy(cluster):
    signer, node, standby = start(cluster, "manual")
    old = copy_signer(signer)
    wait_active(node)
    node.wait_blocks(8)
    signer.stop()
    node.stop()
    wait_key_in_use(old.start(), standby)
    # A standby's claim does not outlast a restart, but the standby repeats it.
    standby.stop()
    old.stop()
    assert "key_in_use" not in old.start().problems()
    wait_key_in_use(old, standby.start())
    # The advice clears it.
    old.stop()
    old.output(f"resume --node {cluster.validators[1].api} --yes")
    old.start()
    wait_active(node.start())
    wait_ready(old, node, standby)
    wait_standby(standby)
    assert_unharmed(cluster)


@trial
def old_signer_copy_stops_signing(cluster):
    """The node keeps its session, so it cannot tell by itself that the record went back."""
    signer, node, standby = start(cluster, "manual")
    old = copy_signer(signer)
    wait_active(node)
    node.wait_blocks(8)
    signer.stop()
    wait_key_in_use(old.start(), node)
    old.wait_problem("refusals")
    record = (old.home / "signed-votes").read_bytes()
    node.wait_blocks(4)
    equal((old.home / "signed-votes").read_bytes(), record)
    cluster.assert_safe()

    # No node is left to repeat the claim.
    node.stop()
    standby.stop()
    for stop in (old.kill, old.stop):
        stop()
        equal(old.start().problems()["key_in_use"]["severity"], "critical")
    old.stop()
    cluster.output(f"{old.resume_command} --node {cluster.validators[1].api} --yes")
    assert "key_in_use" not in old.start().problems()
    wait_active(node.start())
    assert_unharmed(cluster)


@trial
def edited_settings(cluster):
    signer = Signer.import_keys(cluster.found((100_000,), kind="dev")[0])
    signer.configure("automatic")
    signer.start()
    file = signer.home / "signer.json"
    good = file.read_text()
    file.write_text(good.replace("automatic", "auto"))
    equal(signer.wait_problem("settings")["severity"], "critical")
    assert_refused(signer.attempt("status"), 64, "`failover` must be")
    file.write_text(good.replace(signer.id, Signer(cluster, name="other").id))
    assert_refused(signer.attempt("status --unlock"), 64, "does not match")
    file.write_text(good)
    wait_for("valid settings", lambda: "settings" not in signer.problems())
    signer.process.send_signal(signal.SIGSTOP)
    wait_for("a stuck signer", lambda: "stuck" in str(signer.status()["problems"]))
    signer.process.send_signal(signal.SIGCONT)


@trial
def second_signer(cluster):
    """The second signer misses its active node, but a failover would double-sign."""
    signer, node, standby = start(cluster, "manual")
    standby.stop()
    second = copy_signer(signer)
    second.port, second.monitor = new_port(), None
    second.configure("automatic")
    listen = f"{second.host}:{second.port}"
    second.connect(standby, f"{second.id}@{listen}")
    wait_key_in_use(second.start("--listen", listen), standby.start())
    assert_no_failover(second, HOLD_SECONDS + STABLE_SECONDS)
    assert_refused(second.attempt("promote standby"), 6, "validator.key_in_use")
    assert "key_in_use" not in signer.problems()
    wait_active(node)
    assert_unharmed(cluster)


@trial
def restored_backup(cluster):
    _, node, _ = start(cluster, "manual")
    node.output("backup create backup")
    restored = Node(cluster, "restored")
    warning = restored.attempt("backup restore backup", check=True).stderr
    assert "identity at the remote signer" in warning, warning
    restored.configure({"p2p.listen": restored.peer, "api.listen": restored.host})
    equal(restored.start(wait=False).wait_exit(), 70)
    assert "signer.client_in_use" in restored.log()
    wait_active(node)
    assert "ended this node's session" not in node.log()
    assert_unharmed(cluster)


@trial
def commands(cluster):
    node = cluster.found((100_000,), kind="dev")[0]
    signer = Signer.import_keys(node)
    settings = (signer.home / "signer.json").read_text()
    addresses = ["''", "9100", "127.0.0.1", "127.0.0.1:65536", f"127.0.0.1:{signer.port}"]
    invalid = {
        "--failover": ["on", "''"],
        "--metrics-listen": [*addresses, f"http://{new_host()}"],
        "--metrics-namespace": ["''", "1st", "my-chain", "é", "a" * 65],
    }
    for flag, values in invalid.items():
        for value in values:
            other = "" if flag == "--failover" else "--failover automatic"
            assert_refused(signer.attempt(f"configure {other} {flag} {value}"), 64, flag)
    equal((signer.home / "signer.json").read_text(), settings)

    equal(signer.status()["keys"], None)
    wrong = {"ALTHING_PASSWORD": "not the password"}
    assert_refused(signer.attempt("status --unlock", env=wrong), 6, "keys.wrong_password")
    sealed = signer.status("--unlock")
    signer.configure("automatic")
    signer.output("configure --metrics-namespace dao")
    assert "needs a standby" in signer.start().wait_problem("standby")["message"]
    assert "dao_signer_problem" in signer.metrics() and "althing_" not in signer.metrics()
    validator = node.start().validator()
    for status in (sealed, signer.status()):
        equal(status["keys"], [validator["publicKey"]])
        equal(status["networkKey"], validator["networkKey"])
    # The command reads a snapshot, which the signer writes periodically.
    wait_for("a contact in the status", lambda: "last contact" in signer.output("status -o table"))
    assert "restart" in signer.attempt("configure --metrics-listen none", check=True).stderr

    signer.kill()  # Its last snapshot stays behind.
    equal(signer.status()["nodes"][0]["state"], None)
    add_standby(signer)
    assert "not checked" in signer.attempt("promote standby", check=True).stderr


def wait_recorded_vote(witness):
    """Returns as soon as a finalized block shows a vote of v1 that is newer than this call."""
    head = witness.get(f"blocks/{witness.height()}")

    def has_vote():
        seat, block = witness.validator("v1")["seat"], witness.get(f"blocks/{witness.height()}")
        certificate = [block | block["finalization"]] if block["finalization"] else []
        return seat and any(
            (votes["epoch"], votes["view"]) > (head["epoch"], head["view"])
            and votes["epoch"] == seat["epoch"]
            and seat["index"] in votes["signers"]
            for votes in block["participation"] + certificate
        )

    witness.wait("a vote of v1", has_vote)


def found_on_hosts(cluster, router):
    """Gives each process its own host. Returns the signer, v1 and its standby."""

    def hosted_node(cluster, name):
        host, wrapper = router.add_host(name)
        node = Node(cluster, name, f"{host}:26700", f"{host}:7070")
        node.wrapper = wrapper
        return node

    cluster.settings = {"disk.keep": "small"}  # The default startup watch and connection limits.
    parameters = {f"consensus.{name}Interval": "1s" for name in ("block", "idle")}
    with patch("harness.cluster.Node", hosted_node):
        node = cluster.found(parameters=parameters | {"consensus.epochLength": 240})[0]
        standby = cluster.follower("standby")
    host, wrapper = router.add_host("signer")
    signer = Signer.import_keys(node, host=host)
    signer.wrapper = wrapper
    signer.allow(standby)
    signer.configure("automatic")
    return signer.start(), node, standby


@trial
def fifty_faults(cluster):
    """Measures the time from a fault to the next vote on chain. Set SEED or ROUNDS to vary it."""
    generator = random.Random(int(os.environ.get("SEED", 59)))
    with Router(cluster) as router:
        signer, active, standby = found_on_hosts(cluster, router)
        peers = cluster.validators[1:]
        faults = {
            "kill": lambda: active.kill(),
            "freeze": lambda: active.process.send_signal(signal.SIGSTOP),
            "partition from the signer": lambda: router.partition(active, [signer]),
            "partition from peers": lambda: router.partition(active, [standby, *peers]),
            "partition from both": lambda: router.partition(active, [signer, standby, *peers]),
        }
        rounds = int(os.environ.get("ROUNDS", 50))
        kinds = [kind for _ in range(rounds) for kind in generator.sample([*faults], len(faults))]
        times = {}
        cluster.start()
        for number, kind in enumerate(kinds[:rounds]):
            wait_ready(signer, active, standby)
            time.sleep(STABLE_SECONDS + generator.uniform(5, 9))
            equal(signer.metric("failovers_total"), number)  # No flapping.
            cluster.record(f"round {number + 1}: {kind} ({active.name})")
            began = time.monotonic()
            faults[kind]()
            wait_promoted(signer, standby)
            wait_recorded_vote(peers[0])
            times.setdefault(kind, []).append(time.monotonic() - began)
            cluster.record(f"round {number + 1}: voted after {times[kind][-1]:.1f} s")
            router.heal()
            if kind == "kill":
                active.start()
            active.process.send_signal(signal.SIGCONT)
            active, standby = standby, active
            wait_ready(signer, active, standby)
            assert_unharmed(cluster)
        epoch = peers[0].validator()["seat"]["epoch"]
        times["all"] = [seconds for series in times.values() for seconds in series]
        for kind, series in times.items():
            median = statistics.median(series)
            print(f"{kind}: {len(series)} faults, median {median:.1f} s, max {max(series):.1f} s")
        print(f"ended in epoch {epoch}", flush=True)
        assert statistics.median(times["all"]) <= 20
