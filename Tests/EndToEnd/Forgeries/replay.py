"""A node that records an operation's responses, and replays them with some replaced."""

import json
import re
from typing import NamedTuple

from harness import api, proxy
from transactions import slot, transaction_hash
from world import World

SUBMISSION = "txs?wait=final"


class Request(NamedTuple):
    stage: int  # How many transactions were submitted before.
    url: str  # What follows /v1/.
    method: str
    turn: int  # Tells POST requests apart, whose bodies vary from run to run.


class Response(NamedTuple):
    status: int
    body: bytes


class MockNode(proxy.Server):
    """Only a recording changes the chain, so every replay starts from the same state."""

    def __init__(self, world: World) -> None:
        super().__init__(self.serve)
        self.world, self.paths = world, world.openapi["paths"]
        self.state_routes = {
            route
            for route, methods in self.paths.items()
            if any(each["name"] == "at" for each in methods.get("get", {}).get("parameters", []))
        }
        self.record()

    def record(self) -> None:
        self.replay()
        self.is_recording, self.executed = True, self.submitted
        self.responses: dict[Request, Response] = {}
        self.receipts: dict[int, Response] = {}
        self.probes: dict[str, Response] = {}
        self.recorded_requests = 0
        self.heights = {0: self.world.height()}  # By stage.

    def replay(self, forged: dict[Request, Response] | None = None) -> None:
        self.is_recording, self.forged = False, forged or {}
        self.submitted: list[bytes] = []
        self.posts: list[str] = []
        self.requests = 0

    def route(self, url: str) -> str:
        """The OpenAPI path. Literal segments sort before placeholders."""
        path = f"/v1/{url.partition('?')[0]}"
        routes = sorted(self.paths)
        return next(each for each in routes if re.fullmatch(re.sub("{.*?}", "[^/]+", each), path))

    def reads_state(self, url: str) -> bool:
        return self.route(url) in self.state_routes

    def fetch(self, url: str, height: int, **options: object) -> Response:
        if self.reads_state(url) and not re.search("[?&]at=", url):
            url += f"{'&' if '?' in url else '?'}at={height}"
        with api.request(f"{self.world.node}/v1/{url}", **options) as response:
            return Response(response.status, response.read())

    def serve(self, http: proxy.Request) -> None:
        if not http.path.startswith("/v1/"):
            is_webhook = http.command == "POST"
            return http.reply(200) if is_webhook else http.reply(*self.probe(http.path))
        self.requests += 1
        self.recorded_requests += self.is_recording
        url = http.path.removeprefix("/v1/")
        url = SUBMISSION if url.partition("?")[0] == "txs" else url
        # The CLI chooses a random expiry, so its transactions have other hashes in each run.
        for own, original in self.originals().items():
            url = url.replace(transaction_hash(own).decode(), transaction_hash(original).decode())
        request = Request(self.stage(), url, http.command, self.posts.count(url))
        if http.command == "POST":
            self.posts.append(url)
        if url == SUBMISSION:
            self.submitted.append(http.body)
        status, body = self.forged.get(request) or self.honest_response(request, http)
        for own, original in reversed(self.originals().items()):
            body = body.replace(transaction_hash(original), transaction_hash(own))
        kind = "json" if body.startswith(b"{") else "octet-stream"
        http.reply(status, body, {"Content-Type": f"application/{kind}"})

    def probe(self, path: str) -> Response:
        """Health and metrics have no proofs, so they are replayed unchanged."""
        if path not in self.probes:
            with api.request(self.world.node + path) as response:
                self.probes[path] = Response(response.status, response.read())
        return self.probes[path]

    def stage(self) -> int:
        return min(len(set(map(slot, self.submitted))), len(set(map(slot, self.executed))))

    def originals(self) -> dict[bytes, bytes]:
        """The recorded transaction for each submitted one. The last stands in for any extra."""
        slots = list(dict.fromkeys(map(slot, self.submitted)))
        recorded = list({slot(each): each for each in self.executed}.values())
        return {
            each: recorded[min(slots.index(slot(each)), len(recorded) - 1)]
            for each in (self.submitted if recorded else [])
        }

    def honest_response(self, request: Request, http: proxy.Request) -> Response:
        if request.url == SUBMISSION and not self.is_recording:
            return self.receipts.get(self.stage()) or problem("pool.full", 503)
        if request not in self.responses:
            if request.stage not in self.heights:
                self.heights[request.stage] = self.world.height()
            self.responses[request] = self.fetch(
                request.url,
                self.heights[request.stage],
                method=request.method,
                data=self.originals().get(http.body, http.body) or None,
                headers={"Content-Type": http.headers["Content-Type"] or "application/json"},
            )
        if request.url == SUBMISSION:
            self.receipts[self.stage()] = self.responses[request]
        return self.responses[request]


def json_response(value: object, status: int = 200) -> Response:
    return Response(status, json.dumps(value).encode())


def problem(code: str, status: int) -> Response:
    texts = dict.fromkeys(["code", "title", "type", "detail"], code)
    return json_response(texts | {"status": status, "details": {}, "hint": None}, status)
