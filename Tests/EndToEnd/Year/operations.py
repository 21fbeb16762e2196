"""Pruning, restarts and offline signing."""

from community import Community
from harness.dao import ALT, ARCHIVE, CRASHING, NODES, PRUNED
from harness.devnet import home
from harness.expect import equal, wait_for


def prune_blocks(net: Community) -> None:
    height = net.height() // 2
    wait_for("pruning", lambda: net.get("status")["oldestHeight"] > height)
    for old in (1, height):
        net.get(f"blocks/{old}", PRUNED, status=410)
        equal(net.get(f"blocks/{old}", ARCHIVE)["height"], old)
    assert net.run(f"db check --home {home(PRUNED)}")["blocks"] < net.height() - height
    net.run("account show alice --verify")


def submit_a_saved_transaction(net: Community) -> None:
    before = net.balance("frank")
    net.run("send frank 7alt --from erin --save payment.json")
    net.run("send frank 9alt --from erin --save expiring.json --valid 2d")
    net.run("devnet warp 5d")
    net.expect_error("tx submit expiring.json", "tx.expired")
    equal(net.balance("frank"), before)
    net.run(f"tx wait {net.run('tx submit payment.json')['hash']}")
    equal(net.balance("frank"), before + 7 * ALT)


def restart(net: Community) -> None:
    for stop, start in (
        (f"kill {CRASHING}", f"start {CRASHING}"),
        ("kill all", "up"),
        ("down", "up"),
    ):
        height = net.run("send judy 1alt --from ivan")["height"]
        block = net.get(f"blocks/{height}")["hash"]
        net.run(f"devnet {stop}")  # `kill` sends SIGKILL.
        net.run(f"devnet {start}")
        equal(net.payout("send judy 1alt", "ivan"), -ALT)
        net.catch_up()
        equal({net.get(f"blocks/{height}", node)["hash"] for node in NODES}, {block})
