"""Block ranges, event filters, holders and CORS."""

import itertools
import json
from collections.abc import Iterable, Iterator

from community import ORIGIN
from harness.api import Json
from harness.dao import (
    ARCHIVE,
    DAO,
    PRUNED,
    SLASHED,
    books,
)
from harness.expect import equal


def filter_events(net: DAO) -> None:
    events, heidi = net.events(), net.address("heidi")
    pool = net.items("contracts")[0]["address"]
    kinds = ("transferred", "delegated")
    for query, matches in (
        ({"type": ",".join(kinds)}, lambda event: event["type"] in kinds),
        ({"account": heidi}, lambda event: heidi in event.values()),
        ({"contract": pool}, lambda event: event.get("contract") == pool),
        (
            {"type": "transferred", "account": pool},
            lambda event: event["type"] == "transferred" and pool in event.values(),
        ),
    ):
        expected = list(filter(matches, events))
        assert len(expected) > 1, query
        equal(net.items("events", limit=1, **query), expected)
    for route in ("events", "stream"):
        for query in ("type=transfered", "type=", "account=heidi", "contract=1"):
            net.get(f"{route}?{query}", ARCHIVE, status=400)


def messages(lines: Iterable[bytes]) -> Iterator[tuple[str, Json]]:
    for line in lines:
        name, _, value = line.decode().strip().partition(": ")
        if name == "event":
            topic = value
        elif name == "data":
            yield topic, json.loads(value)


def filter_the_stream(net: DAO) -> None:
    bob, pool = net.address("bob"), net.items("contracts")[0]["address"]
    for key, value in (("type", "transferred"), ("account", bob), ("contract", pool)):
        first, *rest = net.items("events", **{key: value})
        resume = {"Last-Event-ID": first["cursor"]}
        with net.request(f"stream?{key}={value}", ARCHIVE, headers=resume) as stream:
            equal(list(itertools.islice(messages(stream), len(rest))), [("event", e) for e in rest])
    with net.request(f"stream?topics=stake,event&account={bob}", ARCHIVE) as stream:
        net.run("send judy 1alt --from erin")
        staked = net.run("stake delegate validator1 10alt --from bob")["height"]
        paid = net.run("send bob 1alt --from erin")["height"]
        equal(
            [(topic, event["height"]) for topic, event in itertools.islice(messages(stream), 2)],
            [("stake", staked), ("event", paid)],
        )


def allow_only_configured_origins(net: DAO) -> None:
    for node, origin, allowed in (
        (ARCHIVE, ORIGIN, None),
        (PRUNED, ORIGIN, ORIGIN),
        (PRUNED, f"{ORIGIN}.example.net", None),
        (PRUNED, "null", None),
        (SLASHED, ORIGIN, "*"),
    ):
        for path in ("status", "stream", "gov/proposals/99"):
            with net.request(path, node, headers={"Origin": origin}) as response:
                equal(response.headers["Access-Control-Allow-Origin"], allowed)
                equal(response.headers["Access-Control-Allow-Credentials"], None)
                equal("Origin" in str(response.headers.get_all("Vary")), node != ARCHIVE)
        preflight = {"Origin": origin, "Access-Control-Request-Method": "POST"}
        with net.request("txs", node, headers=preflight, method="OPTIONS") as response:
            equal(response.status, 204 if allowed else 405)
            equal(response.headers["Access-Control-Allow-Origin"], allowed)


def read_block_ranges(net: DAO) -> None:
    items = net.items("blocks/range", limit=7, to=60, **{"from": 2})
    equal([item["block"]["height"] for item in items], list(range(2, 61)))
    events = []
    for item in items:
        equal(item["block"]["hash"], net.get(f"blocks/{item['block']['height']}", ARCHIVE)["hash"])
        events += item["events"]
        for transaction in item["transactions"]:
            equal(transaction, net.get(f"txs/{transaction['hash']}", ARCHIVE))
            events += transaction["events"]
    expected = [event["type"] for event in net.events() if 2 <= event["height"] <= 60]
    equal(sorted(event["type"] for event in events), sorted(expected))
    equal(net.items("blocks/range", **{"from": 2**64 - 1}), [])
    net.get("blocks/range?from=-1", status=400)
    for path in ("blocks/range?from=1", "balances?height=0"):
        assert int(net.get(path, PRUNED, status=410)["details"]["oldestHeight"]) > 1


def list_holders(net: DAO) -> None:
    height = net.height()
    for asset in ("alt", "silver-1"):
        holders = net.items(f"assets/{asset}/holders", at=height, limit=3)
        supply = net.get(f"assets/{asset}?at={height}", ARCHIVE)["supply"]
        equal(sum(int(holder["balance"]) for holder in holders), int(supply))
    bob = net.get(f"accounts/{net.address('bob')}?at={height}", ARCHIVE)
    stakes = {h["account"]: h["bonded"] for h in net.items("assets/0/holders", at=height)}
    equal(stakes[bob["address"]], bob["bonded"])
    net.get("assets/gold/holders", status=404)

    # An indexer that applies every movement to the genesis balances agrees with the state.
    balances = books.listed_balances(net, 0)
    for item in net.items("blocks/range", to=height):
        for movement in item["movements"]:
            for account, sign in ((movement["from"], -1), (movement["to"], 1)):
                if account:
                    balances[account, movement["asset"]] += sign * int(movement["amount"])
        if item["block"]["height"] % 50 == 0:
            equal(books.listed_balances(net, item["block"]["height"]), balances)
    equal(balances, books.state_balances(net, height))
