"""Pages every list route of $ALTHING_NODE with every filter, as a generic client would.

Usage: paging.py ACCOUNT CONTRACT. A new route or filter is picked up from /v1/openapi.json.
"""

import itertools
import os
import sys
from urllib.parse import urlencode

from harness import api

NODE = os.environ["ALTHING_NODE"]
ACCOUNT, CONTRACT = sys.argv[1:]
# Lists that gain items at the front with every block or epoch.
GROWING = {"/v1/blocks", "/v1/validators/{id}/uptime"}
PAGES_MAX = 30
COMMITTEE = api.get(NODE, "committees")["items"][0]["address"]
OWNERS = {"contracts": CONTRACT, "committees": COMMITTEE}


def get(path, **query):
    return api.get(NODE, f"{path.removeprefix('/v1/')}?{urlencode(query)}")


def values(route, parameter):
    """None leaves a filter out."""
    name = parameter["name"]
    if parameter["in"] == "path":
        owner = OWNERS.get(route.split("/")[2], ACCOUNT)
        numbers = {"asset": [0, 1], "id": [1, 2], "table": [0, 1]}
        return {"address": [owner], "key": ["00" * 32], **numbers}[name]
    samples = {
        "account": [ACCOUNT],
        "asset": [2],
        "code": [get(f"/v1/contracts/{CONTRACT}")["code"]],
        "contract": [CONTRACT],
        "from": [2],
        "height": [0, 5],
        "member": [ACCOUNT],
        "recipient": [stream["recipient"] for stream in get("/v1/streams")["items"]],
        "since": ["1"],
        "sinceMs": [get("/v1/blocks/3")["timeMs"]],
        "to": [5],
        "type": ["transferred,delegated"],
        "untilMs": [get("/v1/blocks/latest")["timeMs"]],
        "voter": [ACCOUNT],
    }
    return [None, *(parameter["schema"].get("enum") or samples[name])]


def paged(path, query, limit):
    """Leaves the filters in the query and adds the cursor."""
    items, cursors = [], []
    while len(items) < PAGES_MAX:
        page = get(path, **query, limit=limit, **({"cursor": cursors[-1]} if cursors else {}))
        for item in page["items"]:
            assert item not in items, f"{path} {query} repeats {item}"
        items += page["items"]
        if page.get("next") is None:
            break
        assert page["next"] not in cursors, f"{path} {query} never ends"
        cursors.append(page["next"])
    return items[:PAGES_MAX]


def check(route, arguments):
    query = {k: v for k, v in arguments.items() if v is not None and f"{{{k}}}" not in route}
    path = route.format(**arguments)
    # The chain is live, so a list may change between two requests.
    for _ in range(3):
        items = paged(path, query, 1)
        if route in GROWING or len(items) == len(paged(path, query, PAGES_MAX)):
            return len(items)
    raise AssertionError(f"{path} {query}: small pages and large pages differ")


lengths = []
for route, methods in get("/v1/openapi.json")["paths"].items():
    parameters = {p["name"]: p for p in methods.get("get", {}).get("parameters", [])}
    if not {"cursor", "limit"} <= parameters.keys():
        continue
    names = [name for name in parameters if name not in ("cursor", "limit", "at", "proof")]
    for choice in itertools.product(*(values(route, parameters[name]) for name in names)):
        lengths.append(check(route, dict(zip(names, choice, strict=True))))
long_lists = sum(length > 1 for length in lengths)
assert long_lists >= 15, f"only {long_lists} lists have a second page"
print(f"paged {len(lengths)} lists, {long_lists} of them with several pages")
