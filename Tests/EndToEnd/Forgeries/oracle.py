"""What the suite needs of a client, and the rule for signatures that every client must keep."""

import re
import struct
from dataclasses import dataclass
from typing import Any, NamedTuple, Protocol

from changes import Change
from replay import MockNode

TIME = re.compile(rb".{5}\x01\x00\x00", re.DOTALL)  # Milliseconds, from 2004 to 2039.
CLOCK_TOLERANCE_MS = 6 * 3_600_000
SIGNATURE_BYTES = 96  # With its key.


@dataclass
class Outcome:
    shown: Any = None  # What the client presents as verified.
    error: str = ""
    invites_retry: bool = False  # The client says that its transaction never executes.
    may_differ: bool = False  # The actions are random, or the client warns that some are missing.
    stored: str = ""
    notes: str = ""


class Client(Protocol):
    chain_kind: str
    operations: list[str]
    operations_sampled: int
    changes_sampled: int  # For each operation.

    def __init__(self, node: MockNode) -> None: ...

    def run(self, name: str) -> Outcome: ...

    def fault(self, honest: Outcome, forged: Outcome, change: Change) -> str | None: ...


class Signed(NamedTuple):
    slot: tuple[int, int]
    content: bytes  # Without the times, and the fee and expiry height that a node may influence.
    times: list[int]


def decode(signed: bytes, keys: set[str]) -> Signed:
    start, head = 1 + signed[0], struct.Struct("<32sQH24x")
    sender, sequence, lane = head.unpack_from(signed, start)
    rest = signed[start + head.size :]
    while rest[-SIGNATURE_BYTES:][:32].hex() in keys:
        rest = rest[:-SIGNATURE_BYTES]
    times = [int.from_bytes(each, "little") for each in TIME.findall(rest)]
    return Signed((lane, sequence), sender + TIME.sub(b"", rest), times)


def signing_fault(node: MockNode, outcome: Outcome) -> str | None:
    wanted = [decode(each, node.world.keys) for each in node.executed]
    signed = [decode(each, node.world.keys) for each in node.submitted]
    if len({each.slot for each in signed}) > len({each.slot for each in wanted}):
        return "signed again under another sequence"
    if signed and outcome.invites_retry:
        return "calls an executed transaction safe to repeat"
    times = {each.content: each.times for each in wanted}
    for each in [] if outcome.may_differ else signed:
        if each.content not in times:
            return "signed other content"
        pairs = zip(each.times, times[each.content], strict=True)
        if any(abs(one - other) > CLOCK_TOLERANCE_MS for one, other in pairs):
            return "signed another time"
    return None
