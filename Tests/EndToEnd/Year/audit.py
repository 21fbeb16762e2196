"""Year-end checks of the token supply, the books, the governance archive and the databases."""

import json

import web
from board import CANDIDATES
from community import Community, native_balance
from elections import BIDS, SLATES
from harness import postgres
from harness.api import Json
from harness.dao import ARCHIVE, JOINING, MODULES, NODES, PRUNED, books, records, report
from harness.devnet import home
from harness.expect import equal


def minted(event: Json) -> int:
    if event["type"] == "inflated":  # Fees pay the treasury's share first; the rest is minted.
        return max(0, int(event["treasury"]) - int(event["fees"]))
    return int(event["minted"]) if event["type"] == "rewardsPaid" else 0


def reconcile_the_supply(net: Community) -> None:
    height = net.catch_up()
    supply = int(net.get(f"supply?at={height}")["items"][0]["supply"])
    genesis = json.loads((net.directory / home(ARCHIVE) / "genesis.json").read_text())
    accounts = {account["address"] for account in genesis["accounts"]} | set(MODULES.values())
    accounts |= {*net.member_addresses(), *map(net.address, ("crew", *BIDS, *SLATES, *CANDIDATES))}
    equal(sum(native_balance(net.get(f"accounts/{a}?at={height}")) for a in accounts), supply)
    issued = sum(minted(event) for event in net.events() if event["height"] <= height)
    equal(net.initial_supply + issued, supply)
    assert supply > net.initial_supply
    for escrow in ("depositEscrow", "slashEscrow"):
        equal(net.balance(MODULES[escrow]), 0)


def read_the_charter_on_a_new_node(net: Community) -> None:
    equal(net.proposals["charter"], 1)
    with net.joined_node("newcomer"):
        for name in net.records:
            records.check(net, name, JOINING)
        charter = net.records["charter"]
        comments = [comment["text"] for comment in charter["/comments"]]
        attachment = charter[""]["documents"][0]["name"]
        web.read(net, 1, charter[""]["title"], attachment, *comments, node=JOINING)


def balance_the_books(net: Community) -> None:
    books.balance_every_account(net)
    books.check_the_pruned_treasury(net)
    report.check(net, net.apis[PRUNED])
    assert "Month 1" in {
        item["memo"] for item in books.check_the_consolidated_statement(net)["items"]
    }
    for account, kind in (("alice", "reward"), ("validator4", "slash"), ("bob", "stream")):
        assert kind in {row["kind"] for row in books.export(net, account)}, (account, kind)


def sum_the_movements_in_sql(net: Community) -> None:
    with postgres.cluster() as cluster:
        database = cluster.create_database()
        # The second run catches up with a height whose state the node still has.
        for _ in range(2):
            database.index(net.apis[ARCHIVE])
        equal(database.execute("SELECT opening_height FROM indexer"), "0")
        equal(books.Balances(database.balances()), books.state_balances(net, database.height()))


def check_the_databases(net: Community) -> None:
    height = net.catch_up()
    equal(net.run("devnet ps")["violations"], [])
    for node in NODES:
        report = net.run(f"db check --home {home(node)}")
        assert int(report["height"]) >= height, report
