"""Year-end checks of the token supply and the databases."""

import json

from devnet import ARCHIVE, MODULES, NODES, Devnet, Json, equal, home, native_balance
from elections import BIDS, SLATES


def minted(event: Json) -> int:
    if event["type"] == "inflated":  # Fees pay the treasury's share first; the rest is minted.
        return max(0, int(event["treasury"]) - int(event["fees"]))
    return int(event["minted"]) if event["type"] == "rewardsPaid" else 0


def reconcile_the_supply(net: Devnet) -> None:
    height = net.catch_up()
    supply = int(net.get(f"supply?at={height}")["items"][0]["supply"])
    genesis = json.loads((net.directory / home(ARCHIVE) / "genesis.json").read_text())
    accounts = {account["address"] for account in genesis["accounts"]} | set(MODULES.values())
    accounts |= {*net.member_addresses(), *map(net.address, ("crew", *BIDS, *SLATES))}
    equal(sum(native_balance(net.get(f"accounts/{a}?at={height}")) for a in accounts), supply)
    issued = sum(minted(event) for event in net.events() if event["height"] <= height)
    equal(net.initial_supply + issued, supply)
    assert supply > net.initial_supply
    for escrow in ("depositEscrow", "slashEscrow"):
        equal(net.balance(MODULES[escrow]), 0)


def check_the_databases(net: Devnet) -> None:
    height = net.catch_up()
    equal(net.run("devnet ps")["violations"], [])
    for node in NODES:
        report = net.run(f"db check --home {home(node)}")
        assert int(report["height"]) >= height, report
