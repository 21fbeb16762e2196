"""Enumerates combinations of lies, from none up to three.

A lie without an opening changes nothing, so that run would only repeat a smaller one. The search
therefore extends a combination only with lies that had an opening in its run. It still reaches
every combination whose lies all take effect, in the order in which they first do.
"""

import hashlib
from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

from lies import CATALOGUE

LIES_MAX = 3
TOPICS = {lie.name: lie.topic for lie in CATALOGUE}

Combination = frozenset[str]


class Trial(NamedTuple):
    lies: Combination
    openings: set[str]
    faults: set[str]
    transcript: list[str]


def describe(lies: Combination) -> str:
    return ",".join(name for name in TOPICS if name in lies) or "none"


def search(
    try_all: Callable[[list[Combination]], Iterable[Trial]], seed: str, width: int | None
) -> Iterator[Trial]:
    """Tries at most `width` combinations of each size."""

    # A rank, unlike a shuffle, keeps the rest of the sample if timing adds or removes an opening.
    def rank(lies: Combination) -> bytes:
        return hashlib.sha256(f"{seed} {describe(lies)}".encode()).digest()

    combinations = [Combination()]
    for _ in range(LIES_MAX + 1):
        openings = {}
        for trial in try_all(combinations):
            openings[trial.lies] = trial.openings
            yield trial
        combinations = sorted(extensions(openings), key=rank)[:width]


def extensions(openings: dict[Combination, set[str]]) -> set[Combination]:
    larger = {
        lies | {name}
        for lies, names in openings.items()
        for name in names
        if TOPICS[name] not in {TOPICS[each] for each in lies}
    }
    return {lies for lies in larger if all(n in openings.get(lies - {n}, {n}) for n in lies)}
