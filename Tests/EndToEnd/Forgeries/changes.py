"""Lists the single changes to a recording. They follow from the JSON and from OpenAPI."""

import json
import re
from collections.abc import Callable, Iterator
from functools import cache, partial, reduce
from operator import getitem
from typing import Any, NamedTuple

from harness.binary import REPOSITORY
from harness.devnet import DAY_MS
from replay import MockNode, Request, Response, json_response

Path = tuple[str | int, ...]
Edit = tuple[str, Any]  # The kind, and the new value.

MISSING = object()
RECENT_MS = range(10**12, 10**13)


class Change(NamedTuple):
    request: Request
    route: str
    kind: str
    detail: str
    response: Callable[[], Response]

    def __str__(self) -> str:
        return f"{self.route} {self.kind} {self.detail}"


def changes(node: MockNode) -> Iterator[Change]:
    for request, (status, body) in sorted(node.responses.items()):
        route, height = node.route(request.url), node.heights[request.is_late]
        change = partial(Change, request, route)
        for code in rejections() if route == "/v1/txs" else ["request.not_found"]:
            yield change("error", code, partial(problem, code, 409 if route == "/v1/txs" else 404))
        if node.reads_state(request.url):
            old = max(node.world.old_height, height - 900)  # A node keeps 1,000 states.
            url = re.sub(r"\bat=\d+&?", "", request.url)
            yield change("height", str(old), partial(node.fetch, url, old))
            for url in other_subjects(request.url, node.world.subjects):
                yield change("subject", url, partial(node.fetch, url, height))
        for path, value in fields(json.loads(body)) if body.startswith(b"{") else []:
            for kind, new in edits(value, node):
                detail = ".".join(map(str, path)) + ("" if new is MISSING else f"={new!r:.40}")
                yield change(kind, detail, partial(edited, status, body, path, new))


@cache
def rejections() -> list[str]:
    """Every error code in the sources with which a node may refuse a transaction."""
    sources = "".join(file.read_text() for file in REPOSITORY.glob("Sources/**/*.swift"))
    return sorted(set(re.findall(r'"((?:tx|pool|fee)\.[a-z_]+)"', sources)))


def problem(code: str, status: int) -> Response:
    texts = dict.fromkeys(["code", "title", "type", "detail"], code)
    return json_response(texts | {"status": status, "details": {}, "hint": None}, status)


def other_subjects(url: str, subjects: dict[str, list[str]]) -> Iterator[str]:
    for match in re.finditer(r"(?=\b(\w+)[/=]([\w-]+))", url):
        known = subjects.get(match[1]) or subjects["accounts"] * match[2].startswith("alth1")
        for other in [each for each in known if each != match[2]][:1]:
            yield url[: match.start(2)] + other + url[match.end(2) :]


def fields(value: Any, path: Path = ()) -> Iterator[tuple[Path, Any]]:
    """Every field at any depth. Of the items of a list, only one of each form."""
    if isinstance(value, list):
        children = {form(item): (index, item) for index, item in enumerate(value)}.values()
    else:
        children = value.items() if isinstance(value, dict) else []
    for step, child in children:
        yield (*path, step), child
        yield from fields(child, (*path, step))


def form(item: Any) -> str:
    if not isinstance(item, dict):
        return ""
    record_kind = "proof" in item and item["key"][:6]
    return str([record_kind, item.get("type"), {name: type(each) for name, each in item.items()}])


def edits(value: Any, node: MockNode) -> Iterator[Edit]:
    yield "omission", MISSING
    match value:
        case None:
            yield "value", 1
        case bool():
            yield from [("value", not value), ("type", json.dumps(value))]
        case int():
            yield "value", value - 700 * DAY_MS if value in RECENT_MS else value + 1
            yield "type", str(value)
        case str():
            yield from (("value", other) for other in other_texts(value, node) if other != value)
            yield "type", int(value) if re.fullmatch(r"\d{1,15}", value) else [value]
        case dict():
            yield "addition", value | {"forged": True}
        case [first, *rest]:
            yield "repeat", [first, *value]
            yield from [("order", value[::-1])] if rest else []


def other_texts(text: str, node: MockNode) -> list[str]:
    if text.startswith("alth1"):
        return [each for each in node.world.subjects["accounts"] if each != text][-1:]
    if re.fullmatch(r"\d{1,19}", text):
        return [str(int(text) * 2 + 49_000_000)]
    if re.fullmatch(r"[\da-f]{2,}", text):
        return [f"{text[:-1]}{int(text[-1], 16) ^ 1:x}"]
    return next((names[:6] for names in enumerations(node) if text in names), [f"{text}x"])


@cache
def enumerations(node: MockNode) -> list[list[str]]:
    schemas = json.dumps(node.openapi["components"])
    return [json.loads(each) for each in re.findall(r'"enum": (\[.*?\])', schemas)]


def edited(status: int, body: bytes, path: Path, new: Any) -> Response:
    response = json.loads(body)
    parent = reduce(getitem, path[:-1], response)
    if new is MISSING:
        del parent[path[-1]]
    else:
        parent[path[-1]] = new
    return json_response(response, status)
