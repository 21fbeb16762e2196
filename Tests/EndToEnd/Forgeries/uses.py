"""Decides when a change to one operation's response repeats a change to another's.

Two changes have the same use if the same client code consumes them.
"""

from collections.abc import Hashable
from functools import cache
from typing import Any, NamedTuple

from changes import Change
from world import World

CONNECTING = "/v1/chain", "/v1/genesis", "/v1/epochs/{id}/proof"


class Use(NamedTuple):
    key: Hashable
    is_shared: bool  # One trial settles it. Otherwise only a refusal does.


def common_use(change: Change, caller: Hashable) -> Use:
    """`caller` identifies the code that handles a failed request, and might assume a default."""
    if change.kind == "error":
        turn = change.request.turn if change.route == "/v1/txs" else 0
        return Use((change.route, change.detail, turn, change.route in CONNECTING or caller), True)
    if change.path[:1] == ("proof",) and not change.hides_records:
        # One verifier checks every proof, but it might skip the records of some kind.
        is_record = change.kind == "value" and change.path[1:2] == ("records",)
        return Use((change.kind, change.field if is_record else names(change)), not is_record)
    is_shared = change.route in CONNECTING and change.kind not in ("value", "height")
    return Use((change.kind, change.route, change.has_proof, change.field), is_shared)


def swift_use(change: Change, caller: Hashable, world: World) -> Use:
    """Swift decodes a whole response, or refuses it, before any operation sees a field."""
    if not change.path or change.hides_records:
        return common_use(change, caller)
    if change.path[0] == "proof":
        return Use((change.kind, names(change)), True)
    if change.kind == "value":
        return common_use(change, caller)
    if change.has_proof:  # An operation that read these fields would show a changed value too.
        return Use((change.kind, change.kind == "gap" and change.route), True)
    if change.kind in ("gap", "case"):
        return Use(
            (change.kind, change.route, change.field, change.route in CONNECTING or caller), True
        )
    is_optional = change.kind == "omission" and change.path[-1] in optional_fields(world)
    if is_optional or change.kind in ("repeat", "order"):  # The decoder lets these pass.
        return Use((change.kind, names(change)[-2:]), True)
    return Use((change.kind, change.route), True)


def names(change: Change) -> tuple[str, ...]:
    return tuple(step for step in change.path if isinstance(step, str))


@cache
def optional_fields(world: World) -> set[str]:
    """The names that some schema allows to be absent or null."""

    def search(schema: Any) -> set[str]:
        if not isinstance(schema, dict):
            return set().union(*map(search, schema)) if isinstance(schema, list) else set()
        properties, required = schema.get("properties", {}), schema.get("required", [])
        own = {
            key for key, each in properties.items() if key not in required or "null" in str(each)
        }
        return own | search(list(schema.values()))

    return search(world.openapi["components"])
