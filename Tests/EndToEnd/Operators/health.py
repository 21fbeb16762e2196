"""Produces each health problem on real nodes, and checks every place that must report it."""

import json
import re
import shutil

import health_clocks  # noqa: F401 (registers trials)
import health_jailing  # noqa: F401 (registers trials)
from harness.api import fetch
from harness.expect import equal
from harness.ports import new_host
from health_harness import Machine, Prometheus
from signer_harness import Signer
from trials import trial

HOUR = 3600
# No epoch ends to jail the faulty validator.
LONG_EPOCH = {"consensus.epochLength": 100_000}
# Cause -> severity and alert.
CAUSES = {
    "genesis": ("info", None),
    "behind": ("critical", "AlthingBehind"),
    "peers": ("critical", "AlthingFewPeers"),
    "finality": ("critical", "AlthingNoBlocks"),
    "version": ("critical", "AlthingOutdated"),
    "disk": ("critical", "AlthingDiskAlmostFull"),
    "halt": ("critical", "AlthingHalted"),
    "watching": ("info", "AlthingNotVoting"),
    "key_missing": ("critical", "AlthingKeyMissing"),
    "key_unreadable": ("critical", "AlthingKeyUnreadable"),
    "network_key": ("critical", "AlthingNetworkKeyWrong"),
    "record_lost": ("critical", "AlthingNotVoting"),
    "jailed": ("critical", "AlthingJailed"),
    "jail_risk": ("critical", "AlthingJailNear"),
    "key_in_use": ("critical", "AlthingKeyInUse"),
    "tree_unwritable": ("critical", "AlthingTreeUnwritable"),
    "endpoint_stale": ("warning", None),
    "not_elected": ("warning", "AlthingNotElected"),
    "clock": ("critical", "AlthingClockWrong"),
    "validators_unreachable": ("critical", "AlthingValidatorsUnreachable"),
    "missing_votes": ("critical", "AlthingNotVoting"),
    "checkpoint_missing": ("critical", "AlthingCheckpointMissing"),
    "history_unverified": ("warning", "AlthingHistoryUnverified"),
    "signer_down": ("critical", "AlthingSignerDown"),
    "signer_key": ("critical", "AlthingSignerKeyUnavailable"),
    "blocks_missing": ("critical", "AlthingNoBlocks"),
    "halt_height": ("warning", "AlthingHaltHeightSet"),
    "upgrade_pending": ("info", "AlthingUpgradePending"),
    "upgrade_unsupported": ("warning", "AlthingUpgradeUnsupported"),
}
# The log describes these causes without naming them.
LOG_LINES = {
    "genesis": "Waiting for the genesis time",
    "behind": "Syncing: ",
    "finality": r"The chain has stalled(?![\s\S]*has resumed)",
    "watching": "Checking whether another host is voting",
}


def start(cluster, *nodes):
    prometheus = Prometheus(cluster)
    cluster.start(*nodes)
    return prometheus


def words(text):
    """Drops line wrapping, and numbers, which change between two requests."""
    return " ".join(re.findall("[a-z]+", text.lower()))


def monitor(node):
    """Returns the messages of the first update."""
    log = node.cluster.directory / "monitor.log"
    log.unlink(missing_ok=True)
    arguments = [node.binary, "monitor", "--node", node.api, "-o", "json"]
    process = node.cluster.spawn("monitor", arguments)
    line = node.wait("the monitor", lambda: re.search("(?m)^{.*\n", log.read_text()))[0]
    process.terminate()
    process.wait()
    return " ".join(item["message"] for item in json.loads(line)["attention"])


def wait_reported(prometheus, node, cause):
    """Checks /healthz, the log, the metric, the alert, `node status`, `monitor` and `doctor`."""
    severity, alert = CAUSES[cause]
    problem = node.wait_problem(cause)
    node.cluster.record(f"{node.name}: {problem}")
    equal(problem["severity"], severity)
    assert problem["message"] and problem["advice"], problem
    line = LOG_LINES.get(cause, rf"cause={cause}\b")
    node.wait(f"{cause} in the log", lambda: re.search(line, node.log()))
    metric = f'althing_health_problem{{instance="{node.host}",cause="{cause}"}} == 1'
    node.wait(metric, lambda: prometheus.query(metric))
    if alert:
        prometheus.wait_alert(node, alert)

    def shown(text):
        return words(node.wait_problem(cause)["message"]) in words(text)

    def is_in_status():
        text = node.attempt("node status -o table").stdout
        if cause == "genesis":
            return re.search(r"waiting for the launch at .*\nvoting +from the launch\n", text)
        return shown(text)

    node.wait(f"{cause} in the status", is_in_status)
    node.wait(f"{cause} in the monitor", lambda: shown(monitor(node)))
    doctor = node.attempt("doctor")
    findings = [json.loads(line) for line in doctor.stdout.splitlines()]
    states = {finding["state"] for finding in findings if finding.get("check") == cause}
    assert states, doctor
    if severity == "critical":
        assert "wrong" in states and doctor.returncode == 1, doctor
        equal((fetch(f"{node.api}/healthz")[0], node.health()["healthy"]), (503, False))
    else:
        wait_probe(node, "healthz", 200)


def faults(node, flags=""):
    """Returns the checks that `doctor` fails."""
    findings = map(json.loads, node.attempt(f"doctor {flags}").stdout.splitlines())
    return [finding["check"] for finding in findings if finding.get("state") == "wrong"]


def wait_probe(node, probe, status):
    node.wait(f"{status} from /{probe}", lambda: fetch(f"{node.api}/{probe}")[0] == status)


def wait_resolved(prometheus, node, *causes):
    node.wait(f"the end of {causes}", lambda: node.problems().keys().isdisjoint(causes))
    alerts = [CAUSES[cause][1] for cause in causes]
    node.wait(f"the end of {alerts}", lambda: not any(prometheus.firing(node, a) for a in alerts))
    wait_probe(node, "healthz", 200)


@trial(gate=True)
def disk(cluster):
    """A healthy validator's disk fills up."""
    node, *_ = cluster.found(parameters=LONG_EPOCH)
    machine = Machine(node)
    prometheus = start(cluster)
    node.wait("a clean checkup", lambda: node.attempt("doctor").returncode == 0)
    # A new cause needs a trial. Only `started` is too brief to have one.
    series = node.wait("a scrape", lambda: prometheus.query("althing_health_problem"))
    equal({each["cause"] for each in series}, {"started", *CAUSES})
    with machine.fault("full-disk"):
        wait_reported(prometheus, node, "disk")
    wait_resolved(prometheus, node, "disk")


@trial
def clock(cluster):
    """A healthy validator's clock jumps while its connections stay open."""
    node, *others = cluster.found(parameters=LONG_EPOCH)
    machine = Machine(node)
    prometheus = start(cluster)
    prometheus.wait_quiet()
    with machine.fault("slow-clock"):
        wait_reported(prometheus, node, "clock")
        wait_reported(prometheus, node, "missing_votes")
        prometheus.wait_alert(node, "AlthingMissedVotes")
        for other in others:
            wait_resolved(prometheus, other, "clock", "missing_votes")
    wait_resolved(prometheus, node, "clock", "missing_votes")


@trial
def sentry(cluster):
    """A validator that reaches only its sentry follows the chain, but its votes do not arrive."""
    node, *others = cluster.found(parameters=LONG_EPOCH)
    sentry, machine = cluster.follower("sentry"), Machine(node)
    prometheus = start(cluster, sentry, *others)
    hidden = {"p2p.listen": new_host(), "p2p.address": "none"}
    node.configure(hidden | {"p2p.outboundConnections": 0, "p2p.peers": sentry.peer_address()})
    with machine.fault(*(f"block-{other.peer}" for other in others)):
        cluster.start(node)
        wait_reported(prometheus, node, "validators_unreachable")
        wait_probe(node, "readyz", 200)
        prometheus.wait_alert(node, "AlthingNotVoting")
        prometheus.wait_alert(others[0], "AlthingValidatorsMissing")
    wait_resolved(prometheus, node, "validators_unreachable", "missing_votes")


@trial
def files(cluster):
    """A damaged or deleted key, a replaced network key and a lost signing record."""
    node, *_ = cluster.found(parameters=LONG_EPOCH)
    prometheus = start(cluster)
    key = node.home / "signer/consensus.json"
    original = key.read_bytes()
    for damage in (lambda: key.write_bytes(original[:20]), key.unlink):
        damage()
        wait_reported(prometheus, node, "key_unreadable")
        wait_probe(node, "readyz", 200)
        key.touch(0o600)
        key.write_bytes(original)
        wait_resolved(prometheus, node, "key_unreadable")

    key = node.home / "network.json"
    original = key.read_bytes()
    key.write_bytes((cluster.follower("other").home / "network.json").read_bytes())
    node.restart()
    wait_reported(prometheus, node, "network_key")
    key.write_bytes(original)
    node.restart()
    wait_resolved(prometheus, node, "network_key")

    node.stop()
    (node.home / "signer/signed-votes").unlink()
    node.resume_alone()
    node.start()
    wait_reported(prometheus, node, "record_lost")


@trial
def retired_key(cluster):
    """A validator loses its rotated key, is jailed, and recovers."""
    first, *_, node = cluster.found((100_000,) * 5, kind="rehearsal")
    prometheus = start(cluster)
    cluster.send(f"validator rotate-key --node-home {node.home}", node.name)
    node.stop()
    (node.home / "signer/next-consensus.json").unlink()
    node.start()
    wait_reported(prometheus, node, "jailed")
    wait_reported(prometheus, node, "key_missing")
    wait_probe(node, "readyz", 200)
    cluster.warp(24 * HOUR)
    first.wait_blocks(3)
    cluster.send(f"validator rotate-key --node-home {node.home}", node.name)
    cluster.send("validator unjail", node.name)
    node.wait_voting()
    wait_resolved(prometheus, node, "jailed", "key_missing")


@trial
def not_elected(cluster):
    cluster.found(parameters={"staking.maxValidators": 4})
    node = cluster.follower("candidate")
    prometheus = start(cluster)
    cluster.send(f"validator create --node-home {node.home} --self-bond 1000alt", "alice")
    wait_reported(prometheus, node, "not_elected")
    equal(node.health()["shouldVote"], False)
    equal(prometheus.firing(node, "AlthingNotVoting"), [])


@trial
def signer_down(cluster):
    """A standby also reports the loss of the signer, of the active node and of its own access."""
    node, *_ = cluster.found(parameters=LONG_EPOCH)
    signer, standby = Signer.migrate(node), cluster.follower("standby")
    signer.allow(standby)
    prometheus = start(cluster)
    node.wait_voting()
    identity = node.status()["nodeID"]
    signer.kill()
    node.wait("its own identity", lambda: node.status()["nodeID"] != identity)
    for client in (node, standby):
        wait_reported(prometheus, client, "signer_down")
        equal([check for check in faults(client) if "signer" in check], ["signer_down"])
    signer.start()
    node.wait_voting()
    for client in (node, standby):
        wait_resolved(prometheus, client, "signer_down")
    node.kill()
    wait_reported(prometheus, standby, "missing_votes")
    signer.output("revoke standby")
    wait_reported(prometheus, standby, "signer_down")


@trial
def wrong_signer(cluster):
    """A founder pairs with a signer that has other keys, and later loses `signer.remote`."""
    first, *_, node = cluster.found(parameters=LONG_EPOCH)
    wrong, candidate = Signer(cluster, name="wrong"), cluster.follower("candidate")
    connect = f"signer connect {wrong.address} --node-home {node.home}"
    cluster.expect_error(connect, "signer.local_key")
    signer = Signer.migrate(node)
    wrong.allow(candidate)
    wrong.start()
    prometheus = start(cluster)
    wait_reported(prometheus, candidate, "not_elected")
    candidate.stop()
    node.wait_voting()

    node.stop()
    wrong.allow(node)
    wait_reported(prometheus, node.start(), "key_missing")
    equal(node.health()["role"], "standby")
    wrong.output(f"promote {node.name} --force")
    node.wait("the promotion", lambda: node.health()["role"] == "validator")
    wait_reported(prometheus, node, "key_missing")
    node.stop()

    # Unlike the founder's home, this one has an unregistered local key to fall back on.
    signer.output(f"revoke {node.name}")
    signer.allow(candidate)
    candidate.start().wait_voting(node.name)
    wait_reported(prometheus, candidate, "endpoint_stale")
    cluster.send(f"validator edit --endpoint {candidate.peer}", node.name)
    wait_resolved(prometheus, candidate, "endpoint_stale")
    candidate.stop()
    candidate.configure({"signer.remote": ""})
    assert "signer" in faults(candidate, f"--node {first.api}")
    wait_reported(prometheus, candidate.start(), "key_missing")
    assert "signer connect" in candidate.wait_problem("key_missing")["advice"]
    candidate.stop()
    signer.connect(candidate)
    candidate.start().wait_voting(node.name)
    wait_resolved(prometheus, candidate, "key_missing")


@trial
def lost_keys(cluster):
    """With new consensus and network keys, the node still knows that it was a validator."""
    *_, node = cluster.found(parameters={"consensus.epochLength": 300})
    prometheus = start(cluster)
    marker = node.home / "validator"
    node.wait("the validator file", marker.exists)
    node.stop()
    other = cluster.follower("other")
    for name in ("network.json", "signer/consensus.json", "signer/signed-votes"):
        shutil.copy(other.home / name, node.home / name)
    wait_reported(prometheus, node.start(), "key_missing")
    wait_reported(prometheus, node, "jail_risk")
    assert str(marker) in node.wait_problem("key_missing")["advice"]
    marker.unlink()
    node.restart()
    wait_resolved(prometheus, node, "key_missing", "jail_risk")
    equal(node.health()["role"], "follower")


@trial
def old_signer_copy(cluster):
    """A standby notices that the signer runs on an old copy of its directory."""
    first, *_, node = cluster.found(parameters=LONG_EPOCH)
    signer, standby = Signer.migrate(node), cluster.follower("standby")
    signer.allow(standby)
    prometheus = start(cluster)
    node.wait_voting()
    signer.stop()
    old = shutil.copytree(signer.home, cluster.directory / "old")
    signer.start()
    standby.wait_blocks(10)
    standby.wait_voting(node.name)
    node.stop()
    signer.stop()
    signer.home = old
    signer.start()
    wait_reported(prometheus, standby, "key_in_use")
    signer.stop()
    signer.output(f"resume --node {first.api} --yes")
    signer.start()
    node.start().wait_voting()
    wait_resolved(prometheus, standby, "key_in_use")
    cluster.assert_safe()


@trial
def outage(cluster):
    node, *others = cluster.found(parameters=LONG_EPOCH)
    prometheus = start(cluster)
    for other in others:
        other.kill()
    prometheus.wait_alert(others[0], "AlthingNodeDown")
    wait_reported(prometheus, node, "peers")
    wait_reported(prometheus, node, "finality")
    assert "blocks_missing" not in node.problems()
    cluster.start()
    wait_resolved(prometheus, node, "peers", "finality")
    node.configure({"signer.watchMilliseconds": 600_000})
    node.restart()
    wait_reported(prometheus, node, "watching")


@trial
def blocks_missing(cluster):
    """All validators start without their data, so no peer has the blocks that they signed."""
    node, *_ = nodes = cluster.found(parameters=LONG_EPOCH)
    prometheus = start(cluster)
    node.wait_blocks(10)
    cluster.assert_safe()
    for each in nodes:
        each.stop()
    for each in nodes:
        (each.home / "data").rename(each.home / "data.old")
        each.start()
    wait_reported(prometheus, node, "blocks_missing")
    for each in nodes:
        each.wait_problem("blocks_missing")
        equal((each.health()["problems"][0]["cause"], each.height()), ("blocks_missing", 0))
    for each in nodes:
        each.stop()
        shutil.rmtree(each.home / "data")
        (each.home / "data.old").rename(each.home / "data")
    cluster.start()
    wait_resolved(prometheus, node, "blocks_missing", "finality")
    cluster.assert_safe()


@trial
def before_genesis(cluster):
    """Waiting for the launch raises no alert."""
    node, *_ = cluster.found(age_days=-1)
    prometheus = Prometheus(cluster)
    for validator in cluster.validators:
        validator.start()
    wait_reported(prometheus, node, "genesis")
    node.wait("no alert", lambda: not prometheus.query('ALERTS{severity="critical"}'))


@trial
def halt_height(cluster):
    cluster.found(parameters=LONG_EPOCH)
    node = cluster.follower("follower", {"node.haltHeight": 1_000_000})
    prometheus = start(cluster)
    wait_reported(prometheus, node, "halt_height")
    node.stop()
    node.configure({"node.haltHeight": cluster.height() + 5})
    node.start()
    wait_reported(prometheus, node, "halt")
    node.configure({"node.haltHeight": 0})
    node.restart()
    wait_resolved(prometheus, node, "halt", "halt_height")


def set_checkpoint(node):
    trusted = node.cluster.validators[0]
    checkpoint = trusted.wait("a checkpoint", lambda: trusted.status()["checkpoint"])
    node.configure({"snapshots.checkpoint": checkpoint})
    node.restart()


@trial
def checkpoint_missing(cluster):
    validators = cluster.found(age_days=30)
    node = cluster.follower("late")
    prometheus = start(cluster, *validators)
    for validator in validators:
        validator.wait_pruned()
    node.start()
    wait_reported(prometheus, node, "checkpoint_missing")
    wait_reported(prometheus, node, "behind")
    set_checkpoint(node)
    wait_resolved(prometheus, node, "checkpoint_missing", "behind")


@trial
def history_unverified(cluster):
    validators = cluster.found(age_days=30, settings={"disk.keep": "archive"})
    node = cluster.follower("late")
    prometheus = start(cluster, *validators)
    validators[0].wait_height(40)
    node.start()
    wait_reported(prometheus, node, "history_unverified")
    node.restart()
    wait_reported(prometheus, node, "history_unverified")
    set_checkpoint(node)
    wait_resolved(prometheus, node, "history_unverified")


@trial
def outdated(cluster):
    """One validator's binary lacks a version, from the proposal to the activation."""
    periods = {"gov.protocolPeriod": "1h", "gov.protocolConfirm": "0s", "gov.protocolDelay": "1h"}
    stakes = (100_000, 100_000, 100_000, 10_000)
    *updated, node = cluster.found(stakes, kind="rehearsal", parameters=periods)
    first, version = updated[0], "ab" * 32
    for validator in updated:
        validator.configure({"upgrade.known": version})
    prometheus = start(cluster)
    cluster.send(f"gov propose upgrade future {version} --discuss 1h", "alice")
    wait_reported(prometheus, node, "upgrade_pending")
    prometheus.wait_alert(node, "AlthingUpgradePending", stage="draft", supported="false")
    equal(prometheus.firing(node, "AlthingUpgradeUnsupported"), [])
    cluster.warp(HOUR)
    wait_reported(prometheus, node, "upgrade_unsupported")
    prometheus.wait_alert(first, "AlthingUpgradePending", stage="voting", supported="true")
    equal(prometheus.firing(first, "AlthingUpgradeUnsupported"), [])
    for validator in updated:
        if first.get("gov/proposals/1")["status"] == "voting":
            cluster.send("gov vote 1 yes", validator.name)
    while first.get("gov/proposals/1")["status"] == "voting":
        cluster.warp(HOUR / 2)
        first.wait_blocks(3)
    prometheus.wait_alert(node, "AlthingUpgradePending", stage="queued", proposal="1")
    cluster.warp(HOUR)
    wait_reported(prometheus, node, "version")
    wait_resolved(prometheus, first, "upgrade_pending")
