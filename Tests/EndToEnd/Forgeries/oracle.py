"""What the suite needs of a client, and the rule for signatures that every client must keep."""

from dataclasses import dataclass, field
from typing import Any, Protocol

from changes import Change
from replay import MockNode
from transactions import content, only_approves, slot
from uses import Use

CLOCK_TOLERANCE_MS = 6 * 3_600_000


@dataclass
class Outcome:
    shown: Any = None  # What the client presents as verified.
    error: str = ""
    is_refusal: bool = False  # The operation must fail on an honest node too.
    invites_retry: bool = False  # The client says that its transaction never executes.
    may_omit: bool = False  # The client warns that the node may have hidden list items.
    random_bytes: int = 0  # The length of a part of its transaction that differs in each run.
    uses_node_clock: bool = False
    stored: dict[str, bytes] = field(default_factory=dict)  # The files that it wrote.
    notes: str = ""


class Client(Protocol):
    chain_kind: str
    operations: list[str]
    operations_sampled: int
    changes_sampled: int  # For each operation.
    workers: int  # How many operations are replayed side by side.
    node: MockNode

    def __init__(self, node: MockNode) -> None: ...

    def prepare(self, name: str) -> None:
        """Creates the records and files that the operation needs."""

    def run(self, name: str) -> Outcome: ...

    def use(self, name: str, change: Change) -> Use: ...

    def fault(self, honest: Outcome, forged: Outcome, group: list[Change]) -> str | None: ...

    def admits(self, forged: Outcome, change: Change) -> bool:
        """Whether the client says that the node could have made this change."""


def signing_fault(node: MockNode, outcome: Outcome, group: list[Change]) -> str | None:
    if len(set(map(slot, node.submitted))) > len(set(map(slot, node.executed))):
        return "signed again under another sequence"
    if node.submitted and outcome.invites_retry:
        return "calls an executed transaction safe to repeat"
    if outcome.may_omit and group and all(each.hides_records for each in group):
        return None
    may_move_clock = outcome.uses_node_clock and any(each.route == "/v1/status" for each in group)
    forges_dry_run = any(each.route.endswith(("/dry-run", "/simulate")) for each in group)
    for pair in node.originals().items():
        # A client leaves out an execution that would fail, which only postpones it.
        if forges_dry_run and only_approves(*pair, node.world.keys):
            continue
        signed, wanted = (content(each, node.world.keys) for each in pair)
        if difference_span(signed.timeless, wanted.timeless) > outcome.random_bytes:
            return "signed other content"
        offsets = [abs(one - other) for one, other in zip(signed.times, wanted.times, strict=True)]
        if max(offsets, default=0) > CLOCK_TOLERANCE_MS and not may_move_clock:
            return "signed another time"
    return None


def difference_span(one: bytes, other: bytes) -> int:
    """The number of bytes from the first difference to the last."""
    if len(one) != len(other):
        return len(one) + len(other)
    places = [index for index in range(len(one)) if one[index] != other[index]]
    return places[-1] - places[0] + 1 if places else 0
