"""Each disaster interrupts the members' work, restarts the chain, and lets the members resume."""

import signal

import bug
import runbook
from harness.expect import equal, wait_for
from Operators.restart import DAY, export, replace_key

UNNOTICED_BLOCKS = 5_000


def validators_lost(net, dao):
    *nodes, absent, gone = net.validators
    dao.start_work()
    absent.kill()
    gone.kill()
    runbook.stop_at_the_same_block(net)
    export(net.pruned)
    made = runbook.restart(net, nodes, "--without v3 --retire v4")
    equal(sorted(made["validators"]), ["v1", "v2"])
    dao.follow(made["hash"])
    dao.finish_work()

    net.send("validator unjail", "v3")  # Its node stays off.
    assert net.archive.validator("v3")["status"] != "jailed"
    dao.live_for_a_month()
    equal(net.archive.validator("v3")["status"], "jailed")


def keys_lost(net, dao):
    nodes = net.running()
    dao.start_work()
    for node in nodes:
        node.kill()
    for node in nodes:
        for name in "consensus.json", "signed-votes":
            (node.home / "signer" / name).unlink()
        node.start()
    runbook.stop_at_the_same_block(net)
    export(net.archive)
    dao.follow(runbook.restart(net, nodes, " ".join(map(replace_key, nodes)))["hash"])
    dao.finish_work()
    dao.live_for_a_month()


def exploit(net, dao):
    """A transfer stands in for the exploit. Going back also undoes a batch of each payroll."""
    nodes, theft = net.running(), "send v4 500000alt --from v2 --yes"
    last_good = dao.start_work()
    before = net.balance("v2"), net.balance("v4")
    height = int(net.run(theft)["height"])
    with net.full_speed():
        for blocks in range(0, UNNOTICED_BLOCKS + 1, 250):
            net.wait_height(height + blocks)
    dao.open_the_wallets()
    end = net.height() + 40
    runbook.halt(nodes, end)
    net.wait_height(end - 1)
    runbook.stop_at_the_same_block(net)
    export(net.archive, f"--height {last_good}")
    dao.follow(runbook.restart(net, nodes, "--pause transfers=12h")["hash"])
    equal((net.balance("v2"), net.balance("v4")), before)
    net.expect_error(theft, "paused")
    net.pass_days(1)
    dao.finish_work(is_undone=True)
    dao.live_for_a_month()


# Remedy for ALT-29.
def halting_bug(net, dao):
    nodes = net.running()
    fatal = net.approve("create-asset gold --mintable")
    net.pass_days_until(fatal, "queued")
    dao.start_work()

    # A dry run would also crash, so the faulty release arrives as the timelock ends.
    faulty = bug.plant(net.binary, net.directory / "faulty")
    for node in nodes:
        node.stop()
        node.binary = faulty
    net.binary = faulty
    net.warp(3 * DAY)
    for _ in range(2):  # Restarting the nodes does not help.
        for node in nodes:
            node.start(wait=False)
        wait_for("the loss of the quorum", lambda: 3 * len(net.running()) <= 2 * len(nodes))
        assert -signal.SIGILL in [node.stop() for node in nodes]

    runbook.halt(nodes, max(int(export(node)["height"]) for node in nodes))
    runbook.stop_at_the_same_block(net)
    export(net.archive)
    dao.follow(runbook.restart(net, nodes, f"--cancel {fatal}")["hash"])
    equal(net.proposal_status(fatal), "cancelled")
    before = net.balance("v1")
    net.send(f"gov claim {fatal}", "v1")
    assert net.balance("v1") > before
    dao.finish_work()
    dao.live_for_a_month()  # The bug is still there, and the grant executes.
    equal(len(net.items("assets")), 1)


DISASTERS = {each.__name__: each for each in (validators_lost, keys_lost, exploit, halting_bug)}
