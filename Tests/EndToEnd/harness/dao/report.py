"""Recomputes the treasury report from the blocks' movements, without reading a statement."""

from collections import Counter, defaultdict

from .. import api
from ..api import Json
from ..expect import equal
from . import ARCHIVE, DAO
from .books import TREASURY, listed_balances

SIDES = "income", "spending", "unrecorded"
BUDGET = "opening", "funding", "spending", "returned", "unrecorded", "closing"


def figures(report: Json) -> Counter:
    found = Counter({end: int(report[end]["balance"]) for end in ("opening", "closing")})
    for line in report["categories"]:
        found[line["category"]] = int(line["amount"])
    for lines, key, fields in (("months", "month", SIDES), ("budgets", "stream", BUDGET)):
        found.update({(line[key], f): int(line[f]) for line in report[lines] for f in fields})
    for line in report["budgets"]:
        found[line["stream"], "otherReceipts"] = int(line.get("otherReceipts", 0))
    return found


def recompute(net: DAO, since: str, until: str, asset: int) -> Counter:
    labels = net.get(f"labels?streams={','.join(map(str, range(1, 51)))}", ARCHIVE)["items"]
    streams = {label["address"]: label["stream"] for label in labels if label.get("proposal")}
    group, genesis, sums = {TREASURY, *streams}, listed_balances(net, 0), defaultdict(int)
    sums["opening"] = sums["closing"] = genesis[TREASURY, asset]
    movements = (
        (block["block"]["time"], movement)
        for block in api.items(net.apis[ARCHIVE], "blocks/range", to=net.height())
        for movement in block["movements"]
        if movement["asset"] == asset and block["block"]["time"] < until
    )
    for time, movement in movements:
        payer, payee, amount = movement["from"], movement["to"], int(movement["amount"])
        for account, other, change in ((payer, payee, -amount), (payee, payer, amount)):
            if account not in group:
                continue
            stream = streams.get(account)
            keys = ["closing", (stream, "closing")]
            if time < since:
                keys += ["opening", (stream, "opening")]
            elif other in group:
                inflow = "funding" if other == TREASURY else "otherReceipts"
                keys += [(stream, inflow if change > 0 else "returned")]
            elif change > 0:
                source = f"receipt.{stream}" if stream else movement["kind"]
                keys += [f"income.{source}", (time[:7], "income"), (stream, "otherReceipts")]
            else:
                purpose = f"stream.{stream}" if stream else f"proposal.{movement['proposal']}"
                keys += [f"spending.{purpose}", (time[:7], "spending"), (stream, "spending")]
            for key in keys:
                sums[key] += change
    return Counter({key: value for key, value in sums.items() if key[0] is not None})


def check(net: DAO, node: str, since: str = "1970-01-01T00:00:00Z", asset: int = 0) -> Json:
    """Returns the CLI's report from the node with this URL."""
    height = api.get(node, "status")["height"] + 1
    net.wait_for_block(height)
    until = net.get(f"blocks/{height}", ARCHIVE)["time"]
    report = net.run(f"query report --since {since} --until {until} --asset {asset} --node {node}")
    equal(report["missing"], [])
    equal(figures(report), recompute(net, since, until, asset))
    return report
