"""Recomputes statements, and compares them with the state."""

import csv
import io
import itertools
import re
from collections import Counter
from decimal import Decimal

from .. import api
from ..api import Json
from ..expect import equal
from . import ALT, ARCHIVE, DAO, MODULES, PRUNED

Balances = Counter[tuple[str, int]]  # By account and asset.

TREASURY = MODULES["treasury"]
CONSOLIDATED = "consolidated"  # In place of an address.
HEADER = (
    "\ufefftime,height,kind,asset,amount,stake_change,balance,stake,counterparty,proposal,memo,"
    "transaction,counterparty_name,proposal_title\r\n"
)


def total(entries: list[Json], key: str = "amount") -> int:
    return sum(int(entry[key]) for entry in entries)


def listed_balances(net: DAO, height: int) -> Balances:
    return Counter(api.balances(net.node, height, limit=10))


def state_balances(net: DAO, height: int) -> Balances:
    """Reads the state tree, which is independent of the journal of movements."""
    return Counter(
        {
            (holder["account"], asset["asset"]): int(holder["balance"])
            for asset in net.items("assets", at=height)
            for holder in net.items(f"assets/{asset['asset']}/holders", at=height)
        }
    )


def statement(net: DAO, address: str, node: int = ARCHIVE, **query: object) -> Json:
    """Merges the pages, and requires every running balance to add up."""
    owner = "treasury" if address == CONSOLIDATED else f"accounts/{address}"
    pages = list(api.pages(net.apis[node], f"{owner}/statement", **query))
    merged = pages[-1] | {"items": [item for page in pages for item in page["items"]]}
    for page in pages:
        equal((page["opening"], page["closing"]), (merged["opening"], merged["closing"]))
    for old, new in itertools.pairwise([merged["opening"], *merged["items"], merged["closing"]]):
        assert old["height"] <= new["height"], (address, old, new)
        for key, change in (("balance", "amount"), ("stake", "stakeChange")):
            assert int(old[key]) + int(new.get(change, 0)) == int(new[key]), (address, old, new)
    return merged


def export(net: DAO, arguments: str, node: int = ARCHIVE) -> list[dict[str, str]]:
    """Returns the rows of the CSV, after summing them as a spreadsheet would."""
    path = net.directory / "statement.csv"
    path.unlink(missing_ok=True)
    net.output(f"account history {arguments} --csv {path} --node {net.apis[node]}")
    text = path.read_bytes().decode()
    assert text.startswith(HEADER), text[:200]
    rows = list(csv.DictReader(io.StringIO(text[1:], newline=""), strict=True))
    equal(text.count("\r\n"), len(rows) + 1)
    assert rows, arguments
    for _, group in itertools.groupby(rows, lambda row: row["asset"]):
        opening, *entries, closing = (row for row in group if row["kind"] != "missing")
        equal((opening["kind"], closing["kind"]), ("opening", "closing"))
        for key, change in (("balance", "amount"), ("stake", "stake_change")):
            moved = sum(Decimal(entry[change]) for entry in entries)
            equal(Decimal(opening[key]) + moved, Decimal(closing[key]))
    return rows


def balance_every_account(net: DAO) -> None:
    block = net.get("blocks/latest", ARCHIVE)
    net.wait_for_block(block["height"] + 1)  # The period must not end between two pages.
    genesis, balances = listed_balances(net, 0), state_balances(net, block["height"])
    recipients = {  # Including accounts that are empty again.
        (movement["to"], movement["asset"])
        for page in api.pages(net.node, "blocks/range", to=block["height"])
        for item in page["items"]
        for movement in item["movements"]
        if movement["to"]
    }
    for key in sorted({*genesis, *balances, *recipients}):
        found = statement(net, key[0], asset=key[1], untilMs=block["timeMs"] + 1)
        equal((key, found["missing"], found["opening"]["height"]), (key, [], 0))
        assert "unrecorded" not in {item["kind"] for item in found["items"]}, key
        equal((key, genesis[key] + total(found["items"])), (key, balances[key]))


def check_the_pruned_treasury(net: DAO) -> Json:
    end = net.get(f"blocks/{net.catch_up()}")["timeMs"]
    pruned = statement(net, TREASURY, PRUNED, untilMs=end)
    equal(pruned, statement(net, TREASURY, ARCHIVE, untilMs=end))
    equal(export(net, "treasury", PRUNED)[0]["height"], "0")
    return pruned


def check_the_consolidated_statement(net: DAO) -> Json:
    end = net.get(f"blocks/{net.catch_up()}")["timeMs"]
    pruned = statement(net, CONSOLIDATED, PRUNED, untilMs=end)
    equal(pruned, statement(net, CONSOLIDATED, ARCHIVE, untilMs=end))
    height = pruned["closing"]["height"]
    held = [stream["account"] for stream in net.items("streams", at=height) if stream["proposal"]]
    balances = state_balances(net, height)
    equal(int(pruned["closing"]["balance"]), sum(balances[each, 0] for each in [TREASURY, *held]))
    return pruned


def check_the_missing_range(net: DAO, account: str, node: int) -> None:
    missing, opening, *entries = export(net, f"{account} --asset alt", node)
    first, last = re.fullmatch(r"This node lacks blocks (\d+) to (\d+)\.", missing["memo"]).groups()
    # A joining node may execute some blocks before it restores a snapshot.
    resumed = opening if first == "1" else next(e for e in entries if e["kind"] == "unrecorded")
    equal(resumed["height"], last)
    balance = listed_balances(net, int(last))[net.address(account), 0]
    equal(Decimal(resumed["balance"]) * ALT, balance)
    result = net.attempt(f"account history {account} --node {net.apis[node]}")
    assert f"lacks blocks {first} to" in result.stderr, result
