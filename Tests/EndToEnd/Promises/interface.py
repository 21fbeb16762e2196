"""An interface as a set of facts, and the file that records it.

A record has a line for each subject, such as a command, and an indented line for each of its facts.
"""

import sys
from collections import defaultdict
from collections.abc import Callable, Iterator
from pathlib import Path

# A fact with this prefix is a demand on the caller, which may be dropped but not added.
DEMAND = "requires "


class Interface:
    def __init__(self, satisfies: Callable[[str, str], bool] = str.__eq__) -> None:
        """`satisfies(present, promised)` accepts a fact that changed compatibly."""
        self.facts: dict[str, set[str]] = defaultdict(set)
        self.satisfies = satisfies

    def add(self, subject: str, *facts: str) -> None:
        self.facts[subject].update(facts)

    def knows(self, subject: str) -> bool:
        return subject in self.facts

    def has(self, subject: str, fact: str) -> bool:
        present = self.facts.get(subject, ())
        return fact in present or any(self.satisfies(each, fact) for each in present)

    @classmethod
    def read(cls, file: Path) -> "Interface":
        interface, subject = cls(), ""
        try:
            lines = file.read_text("utf-8-sig").splitlines()
        except (OSError, UnicodeError) as error:
            sys.exit(f"error: cannot read {file} as UTF-8 text ({error}). Restore it from Git.")
        for line in lines:
            if line[:1].isspace() and line.strip():
                interface.add(subject, line.strip())
            elif line.strip():
                interface.add(subject := line.strip())
        return interface

    def write(self, file: Path) -> None:
        lines = []
        for subject, facts in sorted(self.facts.items()):
            lines += [subject, *(f"    {fact}" for fact in sorted(facts))]
        file.write_text("".join(f"{line}\n" for line in lines))

    def breaks(self, record: "Interface") -> Iterator[tuple[str, str]]:
        """Each broken promise, with its subject."""
        for subject, facts in record.facts.items():
            if not self.knows(subject):
                yield "removed", subject
                continue
            for fact in sorted(facts):
                if not fact.startswith(DEMAND) and not self.has(subject, fact):
                    yield f"lacks `{fact}`", subject
            for fact in sorted(self.facts.get(subject, set()) - facts):
                if fact.startswith(DEMAND):
                    yield f"now {fact}", subject
