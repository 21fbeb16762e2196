"""Reports a suite's progress, and what it leaves to `check --long`."""

import sys
import time
from collections.abc import Callable, Collection, Iterable

IS_LONG = "--long" in sys.argv
START = time.monotonic()


def step(text: str) -> None:
    print(f"-- {text} ({time.monotonic() - START:.0f} s)", flush=True)


def long_step(text: str) -> bool:
    """Returns whether to run the step."""
    step(text if IS_LONG else f"only with --long: {text}")
    return IS_LONG


def play(chapters: Iterable[Callable], *arguments: object, long: Collection[Callable] = ()) -> None:
    """Calls each chapter with the arguments. Those in `long` run only with --long."""
    for chapter in chapters:
        name = chapter.__name__.replace("_", " ")
        if chapter not in long:
            step(name)
        elif not long_step(name):
            continue
        chapter(*arguments)
