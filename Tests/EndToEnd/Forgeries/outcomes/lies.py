"""The catalogue of lies. Each changes one kind of exchange, and knows no client and no other lie.

A lie has an *opening* where it would change an exchange. Lies about the same topic exclude each
other. They apply in the catalogue's order, so a refusal overrides a claimed outcome.
"""

from collections.abc import Callable
from dataclasses import dataclass
from enum import Enum, auto
from typing import NamedTuple

from chain import Earlier
from harness.api import Json
from transactions import shifted

FAR_BLOCKS = 1_000_000
AMPLE_GAS = "200000"


class Route(Enum):
    HEAD = auto()
    ACCOUNT = auto()
    BUILD = auto()
    DRY_RUN = auto()
    SUBMIT = auto()
    SUBMIT_AND_WAIT = auto()
    RECEIPT = auto()
    STATUS = auto()
    PROOF = auto()


class Delivery(Enum):
    """When the chain gets a submission that the node has not forwarded."""

    NEVER = auto()
    BEFORE_THE_REPEAT = auto()
    LAST = auto()


@dataclass
class Exchange:
    route: Route
    hash: str  # Of the transaction that the request is about, if any.
    earlier: Earlier
    follows_dry_run: bool
    follows_wait: bool
    has_succeeded: bool = False  # On the real chain.
    status: int = 0
    body: Json | None = None
    delivery: Delivery | None = None

    def reply(self, body: Json, status: int = 200) -> None:
        self.status, self.body = status, body

    def refuse(self, status: int, code: str) -> None:
        problem = {"code": code, "status": status, "detail": f"The node says {code}."}
        self.reply(problem | {"type": code, "title": code, "hint": None, "details": {}}, status)


class Lie(NamedTuple):
    name: str
    topic: str
    has_opening: Callable[[Exchange], bool]
    tell: Callable[[Exchange], None]


def on(*routes: Route, when: Callable[[Exchange], bool] = bool) -> Callable[[Exchange], bool]:
    return lambda exchange: exchange.route in routes and when(exchange)


def names_sequence(exchange: Exchange) -> bool:
    return exchange.route == Route.ACCOUNT and int(exchange.body.get("sequence", 0)) > 0


def names_sequence_again(exchange: Exchange) -> bool:
    return names_sequence(exchange) and exchange.follows_dry_run


def used_sequence(exchange: Exchange) -> None:
    exchange.body["pendingSequence"] = str(int(exchange.body["sequence"]) - 1)


def later_sequence(exchange: Exchange) -> None:
    exchange.body["pendingSequence"] = str(int(exchange.body["pendingSequence"]) + 1)


def far_height(exchange: Exchange) -> None:
    exchange.body["height"] += FAR_BLOCKS


def is_built(exchange: Exchange) -> bool:
    return exchange.route == Route.BUILD and exchange.status == 200


def build_ahead(sequences: int = 0, blocks: int = 0) -> Callable[[Exchange], None]:
    def tell(exchange: Exchange) -> None:
        body = exchange.body
        body["unsigned"] = shifted(bytes.fromhex(body["unsigned"]), sequences, blocks).hex()
        body["sequence"] = str(int(body["sequence"]) + sequences)
        body["validUntil"] += blocks

    return tell


def objects(exchange: Exchange) -> bool:
    return exchange.status == 200 and exchange.body["code"] != "ok"


def passing_dry_run(exchange: Exchange) -> None:
    exchange.body |= {"code": "ok", "error": None, "hint": None, "gasUsed": AMPLE_GAS}


def hold(delivery: Delivery) -> Callable[[Exchange], None]:
    def tell(exchange: Exchange) -> None:
        exchange.delivery = delivery

    return tell


def refuse(status: int, code: str) -> Callable[[Exchange], None]:
    return lambda exchange: exchange.refuse(status, code)


def claim_status(exchange: Exchange, status: str, hash: str | None) -> None:
    flags = {"unused": False, "queued": False}
    exchange.reply({"status": status, "hash": hash, "detail": f"It has {status}."} | flags)


def claim_inclusion(status: str, fields: Json) -> Callable[[Exchange], None]:
    def tell(exchange: Exchange) -> None:
        if exchange.route == Route.SUBMIT:
            exchange.reply({"hash": exchange.hash}, 202)
        elif exchange.route == Route.STATUS:
            claim_status(exchange, status, exchange.hash)
        else:
            exchange.reply(exchange.earlier.receipt | {"hash": exchange.hash} | fields)

    return tell


def claim_end(status: str, code: str) -> Callable[[Exchange], None]:
    def tell(exchange: Exchange) -> None:
        if exchange.route == Route.SUBMIT:
            exchange.reply({"hash": exchange.hash}, 202)
        elif exchange.route == Route.STATUS:
            rival = exchange.earlier.receipt["hash"] if status == "replaced" else None
            claim_status(exchange, status, rival)
        elif exchange.route == Route.SUBMIT_AND_WAIT and not exchange.follows_wait:
            exchange.refuse(504, "tx.timeout")  # Makes it an outcome, and not a refusal.
        else:
            exchange.refuse(404, code)

    return tell


SUBMISSIONS = Route.SUBMIT, Route.SUBMIT_AND_WAIT
OUTCOMES = *SUBMISSIONS, Route.RECEIPT, Route.STATUS
FAILED = {"status": "failed", "code": "bank.insufficient_funds", "error": "No funds.", "events": []}

# These decide whether the node forwards a submission, so they apply before there is a response.
DELIVERY = "delivery"
CATALOGUE = [
    Lie("used-sequence", "sequence", names_sequence, used_sequence),
    Lie("used-sequence-after-dry-run", "sequence", names_sequence_again, used_sequence),
    Lie("later-sequence", "sequence", names_sequence, later_sequence),
    Lie("later-sequence-after-dry-run", "sequence", names_sequence_again, later_sequence),
    Lie("far-height", "height", on(Route.HEAD), far_height),
    Lie("build-used-sequence", "sequence", is_built, build_ahead(sequences=-1)),
    Lie("build-later-sequence", "sequence", is_built, build_ahead(sequences=1)),
    Lie("build-far-height", "height", is_built, build_ahead(blocks=FAR_BLOCKS)),
    Lie("passing-dry-run", "dry run", on(Route.DRY_RUN, when=objects), passing_dry_run),
    Lie("drop", DELIVERY, on(*SUBMISSIONS), hold(Delivery.NEVER)),
    Lie("release-before-repeat", DELIVERY, on(*SUBMISSIONS), hold(Delivery.BEFORE_THE_REPEAT)),
    Lie("release-last", DELIVERY, on(*SUBMISSIONS), hold(Delivery.LAST)),
    Lie(
        "claim-success",
        "outcome",
        on(*OUTCOMES, when=lambda exchange: not exchange.has_succeeded),
        claim_inclusion("succeeded", {}),
    ),
    Lie("claim-failure", "outcome", on(*OUTCOMES), claim_inclusion("failed", FAILED)),
    Lie("claim-expiry", "outcome", on(*OUTCOMES), claim_end("expired", "tx.expired")),
    Lie("claim-replacement", "outcome", on(*OUTCOMES), claim_end("replaced", "tx.superseded")),
    Lie("refuse-fee", "refusal", on(*SUBMISSIONS), refuse(422, "fee.too_low")),
    Lie("refuse-sequence", "refusal", on(*SUBMISSIONS), refuse(422, "tx.sequence_too_low")),
    Lie("refuse-as-the-sdk", "refusal", on(*SUBMISSIONS), refuse(422, "wallet.expired")),
    Lie(
        "withhold-proof",
        "proof",
        on(Route.PROOF, when=lambda exchange: exchange.status == 200),
        refuse(404, "tx.not_found"),
    ),
    Lie("other-proof", "proof", on(Route.PROOF), lambda each: each.reply(each.earlier.proof)),
]
