"""A node that records an operation's responses, and replays them with one replaced."""

import hashlib
import json
import re
from typing import NamedTuple

from harness import api, proxy
from world import World


class Request(NamedTuple):
    method: str
    url: str  # What follows /v1/.
    is_late: bool  # Whether a transaction was submitted before.
    turn: int  # Tells POST requests apart, whose bodies vary from run to run.


class Response(NamedTuple):
    status: int
    body: bytes


def transaction_hash(signed: bytes) -> bytes:
    return hashlib.sha256(b"alt.txid.v1".ljust(16, b"\0") + signed).hexdigest().encode()


class MockNode(proxy.Server):
    """Only a recording changes the chain, so every replay starts from the same state."""

    def __init__(self, world: World) -> None:
        super().__init__(self.serve)
        self.world, self.openapi = world, world.get("openapi.json")
        self.record()

    def record(self) -> None:
        self.replay()
        self.is_recording, self.executed = True, self.submitted
        self.responses: dict[Request, Response] = {}
        self.heights = {False: self.world.height()}  # By `is_late`.

    def replay(self, request: Request | None = None, response: Response | None = None) -> None:
        self.is_recording, self.forged = False, {request: response}
        self.submitted: list[bytes] = []
        self.posts: list[str] = []

    def route(self, url: str) -> str:
        """The OpenAPI path. Literal segments sort before placeholders."""
        path = f"/v1/{url.partition('?')[0]}"
        routes = sorted(self.openapi["paths"])
        return next(each for each in routes if re.fullmatch(re.sub("{.*?}", "[^/]+", each), path))

    def reads_state(self, url: str) -> bool:
        parameters = self.openapi["paths"][self.route(url)].get("get", {}).get("parameters", [])
        return any(each["name"] == "at" for each in parameters)

    def fetch(self, url: str, height: int, **options: object) -> Response:
        if self.reads_state(url) and not re.search("[?&]at=", url):
            url += f"{'&' if '?' in url else '?'}at={height}"
        with api.request(f"{self.world.node}/v1/{url}", **options) as response:
            return Response(response.status, response.read())

    def serve(self, http: proxy.Request) -> None:
        url = http.path.removeprefix("/v1/")
        for signed in self.submitted[-1:] if not self.is_recording else []:
            url = url.replace(*(transaction_hash(x).decode() for x in (signed, self.executed[-1])))
        is_submission = url.partition("?")[0] == "txs"
        url = "txs?wait=final" if is_submission else url
        request = Request(http.command, url, bool(self.submitted), self.posts.count(url))
        if http.command == "POST":
            self.posts.append(url)
        if is_submission:
            self.submitted.append(http.body)
            if not self.is_recording:  # The honest receipt also answers any further submission.
                self.responses.setdefault(request, self.responses[Request("POST", url, False, 0)])
        if request not in self.responses:
            self.responses[request] = self.forward(request, http)
        status, body = self.forged.get(request) or self.responses[request]
        if self.submitted:  # Clients choose a random expiry, so each run has another hash.
            body = body.replace(*map(transaction_hash, (self.executed[-1], self.submitted[-1])))
        kind = "json" if body.startswith(b"{") else "octet-stream"
        http.reply(status, body, {"Content-Type": f"application/{kind}"})

    def forward(self, request: Request, http: proxy.Request) -> Response:
        if request.is_late not in self.heights:
            self.heights[True] = self.world.height()
        is_own = self.submitted and http.body == self.submitted[-1]
        return self.fetch(
            request.url,
            self.heights[request.is_late],
            method=request.method,
            data=self.executed[-1] if is_own else http.body or None,
            headers={"Content-Type": http.headers["Content-Type"] or "application/json"},
        )


def json_response(value: object, status: int = 200) -> Response:
    return Response(status, json.dumps(value).encode())
