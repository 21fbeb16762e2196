"""Assertions that hold now, or eventually."""

import time
from collections.abc import Callable
from http.client import HTTPException
from typing import TypeVar

T = TypeVar("T")

# Only detects a hang, so it allows for a very busy machine.
DEADLINE_SECONDS = 240


def equal(found: object, expected: object) -> None:
    assert found == expected, f"expected {expected}, found {found}"


def wait_for(description: str | Callable[[], object], condition: Callable[[], T | None]) -> T:
    """Returns the condition's first true value. An unreachable server counts as false.

    To report the state at the deadline, pass a function as the description.
    """
    start = time.monotonic()
    last: object
    while True:
        # Read before the attempt, so that a stalled test process gets one more.
        waited = time.monotonic() - start
        try:
            if value := condition():
                return value
            last = value
        except (OSError, HTTPException) as error:
            last = error
        if waited > DEADLINE_SECONDS:
            text = description() if callable(description) else description
            raise AssertionError(f"a wait timed out: {text} (last result: {last})")
        time.sleep(min(0.05 + waited / 5, 0.5))
