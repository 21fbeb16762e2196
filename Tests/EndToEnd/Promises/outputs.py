"""The exit codes, error codes and JSON fields of the commands in session.txt."""

import json
import re
from collections.abc import Iterator

from interface import Interface


def parse(transcript: str) -> Interface:
    interface = Interface(satisfies)
    for command, (code, stdout, stderr) in json.loads(transcript).items():
        errors = re.findall(r"^error\[(.*?)\]", stderr, re.M)
        interface.add(command, f"exit {code}", *(f"error {error}" for error in errors))
        for line in stdout.splitlines():
            interface.add(command, *fields(json.loads(line), ""))
    return interface


def satisfies(present: str, promised: str) -> bool:
    """A field that was null may have gained a value."""
    return promised.endswith(": null") and present.startswith(promised.removesuffix("null"))


def fields(value: object, path: str) -> Iterator[str]:
    """List items are grouped by `type`, so that one event's field cannot hide another's loss."""
    if isinstance(value, dict):
        if path:
            yield f"{path}: object"
        for key, child in value.items():
            # Timing decides whether a block has its own certificate. OpenAPI describes that field.
            if key != "finalization":
                yield from fields(child, f"{path}.{key}")
    elif isinstance(value, list):
        yield f"{path}: array"
        for item in value:
            kind = item.get("type", "") if isinstance(item, dict) else ""
            yield from fields(item, f"{path}[{kind}]")
    else:
        names = {type(None): "null", bool: "boolean", str: "string"}
        yield f"{path}: {names.get(type(value), 'number')}"
