"""HTTP requests. `node` is a base URL, and `path` is what follows /v1/."""

import json
from collections.abc import Iterator
from http.client import HTTPException, HTTPResponse
from typing import Any
from urllib.error import HTTPError
from urllib.parse import urlencode
from urllib.request import ProxyHandler, Request, build_opener

Json = dict[str, Any]

_opener = build_opener(ProxyHandler({}))


def request(url: str, **options: Any) -> HTTPResponse | HTTPError:
    """Returns the response, whatever its status."""
    try:
        return _opener.open(Request(url, **options), timeout=120)
    except HTTPError as error:
        return error


def fetch(url: str, headers: dict[str, str] | None = None) -> tuple[int | None, str]:
    """Returns the status and the body."""
    with request(url, headers=headers or {}) as response:
        return response.status, response.read().decode()


def get(node: str, path: str, status: int = 200) -> Json:
    found, body = fetch(f"{node}/v1/{path}")
    if found != status:
        raise HTTPException(f"{path} on {node}: {found} {body}")
    return json.loads(body)


def post(node: str, path: str, body: bytes | Json) -> Json:
    headers = {"Content-Type": "application/octet-stream"}
    if isinstance(body, dict):
        body, headers = json.dumps(body).encode(), {"Content-Type": "application/json"}
    with request(f"{node}/v1/{path}", data=body, headers=headers) as response:
        assert not isinstance(response, HTTPError), f"{path}: {response} {response.read()!r}"
        return json.load(response)


def pages(node: str, path: str, **query: object) -> Iterator[Json]:
    query = {"limit": 100} | query
    while True:
        page = get(node, f"{path}?{urlencode(query)}")
        yield page
        if page.get("next") is None:
            return
        query["cursor"] = page["next"]


def items(node: str, path: str, **query: object) -> list[Json]:
    return [item for page in pages(node, path, **query) for item in page["items"]]


def balances(node: str, height: int, limit: int = 100) -> dict[tuple[str, int], int]:
    """By account and asset."""
    listed = items(node, "balances", height=height, limit=limit)
    return {(item["account"], item["asset"]): int(item["amount"]) for item in listed}
