"""Lists the single changes to a recording. They follow from the JSON and from OpenAPI."""

import json
import re
from collections.abc import Iterator
from functools import cache, reduce
from operator import getitem
from typing import Any, NamedTuple

from harness.api import Json
from harness.binary import REPOSITORY
from harness.devnet import DAY_MS
from replay import SUBMISSION, MockNode, Request, Response, json_response, problem
from world import World

Path = tuple[str | int, ...]
Edit = tuple[str, Any]  # The kind, and the new value.

MISSING = object()
RECORDS = "proof", "records"
CLIENT_FILES = (
    "Sources/CLI/**/*.swift",
    "Sources/Client/AlthingClient/**/*.swift",
    "Sources/Client/WebApp/www/js/client/**/*.js",
    "Sources/Client/WebApp/www/js/model/**/*.js",
    "Tools/sdk/src/*.js",
)
RECENT_MS = range(10**12, 10**13)


class Change(NamedTuple):
    request: Request
    route: str
    kind: str
    detail: str
    new: Any  # Without a path, the whole response.
    path: Path = ()
    field: tuple[str, ...] = ()  # The path with a form for each index, so it fits any response.

    def __str__(self) -> str:
        return f"{self.route} {self.kind} {self.detail}"

    @property
    def has_proof(self) -> bool:
        return "proof=1" in self.request.url

    @property
    def hides_records(self) -> bool:
        """No proof shows that a list is complete, so a client cannot always notice this."""
        is_record = self.kind == "gap" and self.path[:2] in ((), RECORDS)
        return self.has_proof and (is_record or self.kind == "subject")


def changes(node: MockNode) -> Iterator[Change]:
    """Call it before the node prunes the recorded states."""
    routes = {request: node.route(request.url) for request in node.responses}
    # Every proof repeats the records that describe the chain.
    chain_records = {
        (form(record),)
        for request, (_, body) in node.responses.items()
        if request.url == "chain?proof=1"
        for record in json.loads(body)["proof"]["records"]
    }
    for request in sorted(routes, key=lambda each: (routes[each], each)):
        route, body = routes[request], node.responses[request].body
        for kind, detail, response in replacements(request, node):
            yield Change(request, route, kind, detail, response)
        for path, field, value in fields(json.loads(body)) if body.startswith(b"{") else []:
            if route != "/v1/chain" and field[:2] == RECORDS and field[2:3] in chain_records:
                continue
            name = ".".join(map(str, path))
            removal = "gap" if isinstance(path[-1], int) else "omission"
            yield Change(request, route, removal, name, MISSING, path, field)
            if isinstance(value, dict):
                yield Change(request, route, "addition", name, True, (*path, "forged"), field)
            for kind, new in edits(value, node.world):
                # Each name of an enumeration leads to other code.
                variant = (*field, new) if kind == "case" else field
                yield Change(request, route, kind, f"{name}={new!r:.40}", new, path, variant)


def forge(node: MockNode, group: list[Change]) -> dict[Request, Response]:
    """No path in the group may contain another."""
    edited = {each.request for each in group if each.path}
    documents = {request: json.loads(node.responses[request].body) for request in edited}
    # Removing a list item moves those after it, so they change first.
    for change in sorted(group, key=lambda each: (each.request, each.path), reverse=True):
        if change.path:
            parent = reduce(getitem, change.path[:-1], documents[change.request])
            if change.new is MISSING:
                del parent[change.path[-1]]
            else:
                parent[change.path[-1]] = change.new
    return {each.request: each.new for each in group if not each.path} | {
        request: json_response(document, node.responses[request].status)
        for request, document in documents.items()
    }


def replacements(request: Request, node: MockNode) -> Iterator[tuple[str, str, Response]]:
    if request.url == SUBMISSION:
        yield from (("error", code, problem(code, 409)) for code in rejections())
    else:
        yield "error", "request.not_found", problem("request.not_found", 404)
    status, body = node.responses[request]
    for index in (len(body) // 2, len(body) - 1) if body and not body.startswith(b"{") else ():
        flipped = body[:index] + bytes([body[index] ^ 1]) + body[index + 1 :]
        yield "byte", "last" if index == len(body) - 1 else "middle", Response(status, flipped)
    if node.reads_state(request.url):
        height = node.heights[request.stage]
        old = max(node.world.old_height, height - 900)  # A node keeps 1,000 states.
        yield "height", str(old), node.fetch(re.sub(r"\bat=\d+&?", "", request.url), old)
        for url in other_subjects(request.url, node.world.subjects):
            yield "subject", url, node.fetch(url, height)
    if node.route(request.url) == "/v1/assets" and "proof=1" in request.url and status == 200:
        yield "gap", "last asset", json_response(without_last_asset(json.loads(body)))


def without_last_asset(page: Json) -> Json:
    """An asset has several records, and a client notices when only some of them are missing."""
    key = re.compile(f".{{6}}{int(page['items'].pop()['asset']):016x}")
    records = page["proof"]["records"]
    records[:] = [each for each in records if not key.fullmatch(each["key"])]
    return page


@cache
def rejections() -> list[str]:
    """The error codes for a transaction that some client handles, and one of each other family."""
    sources = "".join(file.read_text() for each in CLIENT_FILES for file in REPOSITORY.glob(each))
    named = re.findall(r"""["']((?:tx|pool|fee)\.[a-z_]+)["']""", sources)
    return sorted({*named, "tx.other", "pool.other", "fee.other"})


def other_subjects(url: str, subjects: dict[str, list[str]]) -> Iterator[str]:
    for match in re.finditer(r"(?=\b(\w+)[/=]([\w.-]+))", url):
        known = subjects.get(match[1]) or subjects["accounts"] * match[2].startswith("alth1")
        for other in [each for each in known if each != match[2]][:1]:
            yield url[: match.start(2)] + other + url[match.end(2) :]


def fields(value: Any, path: Path = (), field: Path = ()) -> Iterator[tuple[Path, Path, Any]]:
    """Every field at any depth. Of the items of a list, only one of each form."""
    if isinstance(value, list):
        children = {form(item): (index, item) for index, item in enumerate(value)}
    else:
        children = {each[0]: each for each in value.items()} if isinstance(value, dict) else {}
    for name, (step, child) in children.items():
        yield (*path, step), (*field, name), child
        yield from fields(child, (*path, step), (*field, name))


def form(item: Any) -> str:
    if not isinstance(item, dict):
        return "[]"
    record_kind = "proof" in item and item.get("key", "")[:6]
    types = sorted((name, type(each).__name__) for name, each in item.items())
    return str([record_kind, item.get("type"), types])


def edits(value: Any, world: World) -> Iterator[Edit]:
    match value:
        case None:
            yield "type", 1
        case bool():
            yield from [("value", not value), ("type", json.dumps(value))]
        case int():
            yield "value", value - 700 * DAY_MS if value in RECENT_MS else value + 1
            yield "type", str(value)
        case str():
            cases = next((names[:6] for names in enumerations(world) if value in names), [])
            others = [each for each in cases if each != value] or [other_text(value, world)]
            yield "value", others[0]
            yield from (("case", other) for other in others[1:])
            yield "type", int(value) if re.fullmatch(r"\d{1,15}", value) else [value]
        case [first, *rest]:
            yield "repeat", [first, *value]
            yield from [("order", value[::-1])] if rest else []


def other_text(text: str, world: World) -> str:
    if text.startswith("alth1"):
        return [each for each in world.subjects["accounts"] if each != text][-1]
    if re.fullmatch(r"\d{1,19}", text):
        return str(int(text) * 2 + 49_000_000)
    if re.fullmatch(r"[\da-f]{2,}", text):
        return f"{text[:-1]}{int(text[-1], 16) ^ 1:x}"
    return f"{text}x"


@cache
def enumerations(world: World) -> list[list[str]]:
    schemas = json.dumps(world.openapi["components"])
    return [json.loads(each) for each in re.findall(r'"enum": (\[.*?\])', schemas)]
