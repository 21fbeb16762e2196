"""Values of a running chain for schemathesis: by itself it knows neither what an address of this
chain looks like, nor which transactions the chain would take.
"""

import json
import os
import urllib.request
from pathlib import Path

import schemathesis
from hypothesis import strategies as st

NODE = os.environ["ALTHING_NODE"]


def items(path):
    with urllib.request.urlopen(f"{NODE}/v1/{path}") as answer:
        return json.load(answer)["items"]


def format(name, *strategies):
    schemathesis.openapi.format(name, st.one_of(*strategies))


blocks = items("blocks?limit=100")
validators = items("validators")
accounts = Path(os.environ["ALTHING_VALUES"], "accounts").read_text().split()
transactions = Path(os.environ["ALTHING_VALUES"], "transactions").read_text().split()
hashes = Path(os.environ["ALTHING_VALUES"], "hashes").read_text().split()

height = st.integers(0, blocks[0]["height"] + 100).map(str)
digest = st.binary(min_size=32, max_size=32).map(bytes.hex)
address = st.sampled_from(accounts + [validator["operator"] for validator in validators])
key = st.sampled_from([validator["publicKey"] for validator in validators])
# What names a holding of stake: `00` and the validator's address, for instance.
holding = st.sampled_from(
    [
        item["next"]
        for account in accounts
        if (item := json.load(urllib.request.urlopen(f"{NODE}/v1/accounts/{account}/stake?limit=1")))
        .get("next")
    ]
)

format("address", address)
format("addresses", st.lists(address, min_size=1, max_size=25).map(",".join))
format("numbers", st.lists(st.integers(0, 9).map(str), min_size=1, max_size=25).map(",".join))
balance = st.tuples(height, address, st.integers(0, 3))
format("balance-cursor", balance.map(lambda it: ".".join(map(str, it))))
format("block", height, digest, st.just("latest"), st.sampled_from(blocks).map(lambda it: it["hash"]))
format("bytes", st.binary(max_size=128).map(bytes.hex))
format("epoch", st.integers(0, 10).map(str), st.just("latest"))
types = sorted({event["type"] for event in items("events?limit=100")})
format("event-types", st.lists(st.sampled_from(types), min_size=1).map(",".join))
format("hash", digest, st.sampled_from(hashes))
format("holding", holding)
format("key", key, digest)
format("place", height, st.tuples(height, st.integers(0, 99)).map(lambda it: f"{it[0]}.{it[1]}"))
# The opening, current and closing heights, and the number of entries to skip.
heights = st.lists(height, min_size=3, max_size=3).map(lambda it: ".".join(sorted(it, key=int)))
format("statement-cursor", st.builds("{}.{}".format, heights, st.integers(0, 99)))
format("report-cursor", st.builds("{}.{}.{}".format, heights, *[st.integers(0, 9)] * 2))
topics = ["block", "tx", "gov", "validator", "stake", "event"]
format("topics", st.lists(st.sampled_from(topics)).map(",".join))
format("validator", st.integers(0, 9).map(str), address, key)

signed = st.sampled_from(transactions)
schemathesis.openapi.media_type("text/plain", signed.map(str.encode))
schemathesis.openapi.media_type("application/octet-stream", signed.map(bytes.fromhex))


@schemathesis.hook
def map_body(context, body):
    """A batch is a list, whose length stands in front."""
    return b"\x01" + body if context.operation.path == "/v1/txs/batch" else body


@schemathesis.hook
def before_call(context, case, kwargs):
    """Gives an invalid request a recent `at`, because `state.pruned` would hide its own error."""
    at = str((case.query or {}).get("at", ""))
    if case.meta.generation.mode.is_negative and at.isascii() and at.isdigit():
        latest = items("blocks?limit=1")[0]["height"]
        if int(at) < latest - 500:  # A node keeps 1,000 states.
            case.query["at"] = latest
