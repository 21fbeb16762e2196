"""Stake warm-up, slashing and unbonding."""

from community import Community
from harness.dao import ALT, ARCHIVE, MODULES, SLASHED
from harness.expect import equal


def power(net: Community) -> int:
    return int(net.validator(ARCHIVE)["seat"]["power"])


def stake(net: Community) -> None:
    before = power(net)
    equal(net.payout("stake delegate validator1 100000alt", "alice"), -100_000 * ALT)
    net.run("devnet warp 1d")
    gain = power(net) - before
    assert 10_000 * ALT < gain < 50_000 * ALT, f"stake must activate gradually: {gain}"


def finish_the_warm_up(net: Community) -> None:
    net.warp_to(15.25)  # The opening delay is 14 days, and the pause added one.
    # The self-bond, Alice's stake, and about a quarter of the members' stake.
    assert power(net) > 230_000 * ALT, power(net)


def recover_after(net: Community, outage: str, node: int) -> None:
    """Leaves a stopped validator down until it is jailed, then restarts and unjails it."""
    net.run(f"devnet warp {outage}")
    equal(net.validator(node)["status"], "jailed")
    net.run(f"devnet start {node}")
    net.catch_up()
    net.run("devnet warp 1h")
    net.run(f"validator unjail --from validator{node}")
    net.run("devnet warp 12h")
    equal(net.validator(node)["status"], "active")


def slash_and_unjail(net: Community) -> None:
    # The devnet has no double-signing fault. The third downtime in 30 days is slashed.
    for outage in ("1d", "1h", "1h"):
        equal(net.get("staking/escrows")["items"], [])
        net.run(f"devnet kill {SLASHED}")
        recover_after(net, outage, SLASHED)
    (escrow,) = net.get("staking/escrows")["items"]
    equal(escrow["validator"], net.validator(SLASHED)["operator"])
    assert int(escrow["amount"]) >= 10 * ALT, escrow
    equal(net.balance(MODULES["slashEscrow"]), int(escrow["amount"]))


def unbond(net: Community) -> None:
    net.run("stake undelegate validator1 all --from alice")
    net.run("devnet warp 20d")
    equal(net.payout("stake claim", "alice"), 0)
    net.run("devnet warp 8d")
    assert net.payout("stake claim", "alice") > 100_000 * ALT, "expected principal and rewards"
