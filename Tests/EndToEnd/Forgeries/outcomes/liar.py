"""A proxy that tells the chosen lies, and notes which others would have had an opening."""

import json
import re
from collections.abc import Collection
from urllib.parse import urlsplit

from chain import Account
from harness.proxy import Request
from lies import CATALOGUE, DELIVERY, SUBMISSIONS, Delivery, Exchange, Route
from transactions import transaction_hash

# A node may end a wait early. Otherwise a transaction that cannot execute costs ten seconds.
WAIT_MILLISECONDS = 700
ROUTES = {
    "/v1/status": Route.HEAD,
    "/v1/txs": Route.SUBMIT,
    "/v1/txs/build": Route.BUILD,
    "/v1/txs/simulate": Route.DRY_RUN,
    "/v1/txs(/(?P<hash>[0-9a-f]{64}))?/status": Route.STATUS,
    "/v1/txs/(?P<hash>[0-9a-f]{64})": Route.RECEIPT,
    "/v1/txs/(?P<hash>[0-9a-f]{64})/proof": Route.PROOF,
}


class Liar:
    def __init__(self, account: Account) -> None:
        self.account, self.chain = account, account.chain
        self.routes = ROUTES | {f"/v1/accounts/{account.address}": Route.ACCOUNT}
        self.signed: dict[str, bytes] = {}  # Every submission, by hash.
        self.held: dict[str, Delivery] = {}
        self.begin(())

    def begin(self, lies: Collection[str]) -> None:
        """Starts a command."""
        self.lies = lies
        self.openings: set[str] = set()
        self.seen: set[Route] = set()

    def release(self, *deliveries: Delivery) -> None:
        for hash, delivery in list(self.held.items()):
            if delivery in deliveries:
                self.chain.submit(self.signed[hash])

    def respond(self, request: Request) -> None:
        if not (exchange := self.exchange_of(request)):
            return request.relay(self.chain.node)
        self.tell(exchange, is_delivery=True)
        if exchange.delivery:
            self.hold(exchange)
        else:
            self.forward(request, exchange)
        if exchange.hash:
            status = self.chain.get(f"txs/{exchange.hash}/status")["status"]
            exchange.has_succeeded = status == "succeeded"
        self.tell(exchange, is_delivery=False)
        self.seen.add(exchange.route)
        body = json.dumps(exchange.body).encode()
        request.reply(exchange.status, body, {"Content-Type": "application/json"})

    def exchange_of(self, request: Request) -> Exchange | None:
        url = urlsplit(request.path)
        matches = ((re.fullmatch(path, url.path), route) for path, route in self.routes.items())
        match, route = next((each for each in matches if each[0]), (None, None))
        if not match:
            return None
        hash = match.groupdict().get("hash") or ""
        if route == Route.SUBMIT:
            hash = transaction_hash(request.body).decode()
            self.signed[hash] = request.body
            route = Route.SUBMIT_AND_WAIT if "wait=final" in url.query else route
        elif route == Route.STATUS and not hash:
            # The body may be a copy whose last byte counts zero signatures.
            copies = (
                h for h, signed in self.signed.items() if signed.startswith(request.body[:-1])
            )
            hash = next(copies, transaction_hash(request.body).decode())
        follows = Route.DRY_RUN in self.seen, Route.SUBMIT_AND_WAIT in self.seen
        return Exchange(route, hash, self.account.earlier, *follows)

    def tell(self, exchange: Exchange, is_delivery: bool) -> None:
        lies = [lie for lie in CATALOGUE if (lie.topic == DELIVERY) == is_delivery]
        possible = [lie for lie in lies if lie.has_opening(exchange)]
        self.openings.update(lie.name for lie in possible)
        for lie in possible:
            if lie.name in self.lies:
                lie.tell(exchange)

    def hold(self, exchange: Exchange) -> None:
        """Responds as if the transaction were in the mempool."""
        self.held[exchange.hash] = exchange.delivery
        if exchange.route == Route.SUBMIT:
            exchange.reply({"hash": exchange.hash}, 202)
        else:
            exchange.refuse(504, "tx.timeout")

    def forward(self, request: Request, exchange: Exchange) -> None:
        if exchange.route in SUBMISSIONS and self.lies:
            request.path = re.sub(r"timeout=\d+", f"timeout={WAIT_MILLISECONDS}", request.path)
        with request.forward(self.chain.node) as response:
            exchange.reply(json.load(response), response.status)
