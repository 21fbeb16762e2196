"""An interface as a set of facts, and the records in which releases keep theirs.

A record has a line for each subject, such as a command, and an indented line for each of its facts.
It omits what an earlier release has promised, except for demands.
"""

import sys
from collections import defaultdict
from collections.abc import Callable, Iterator
from pathlib import Path

RELEASED = Path(__file__).resolve().parents[1] / "Released"
# A fact with this prefix is a demand on the caller, which may be dropped but not added.
DEMAND = "requires "


def order(release: str) -> tuple[int, ...]:
    return tuple(map(int, release.split(".")))


def releases() -> list[str]:
    """Includes a release that is recorded, but whose network is not stored yet."""
    files = [*RELEASED.glob("*/network.tar.xz"), *RELEASED.glob("*/promises/protocol.txt")]
    return sorted({file.relative_to(RELEASED).parts[0] for file in files}, key=order)


def record_file(release: str, kind: str) -> Path:
    return RELEASED / release / "promises" / f"{kind}.txt"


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

    def write(self, file: Path, earlier: list["Interface"]) -> None:
        lines = []
        for subject, facts in sorted(self.facts.items()):
            known = [each.facts[subject] for each in earlier if subject in each.facts]
            new = {f for f in facts if f.startswith(DEMAND) or not any(f in k for k in known)}
            if new or not known:
                lines += [subject, *(f"    {fact}" for fact in sorted(new))]
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text("".join(f"{line}\n" for line in lines))

    def breaks(self, records: dict[str, "Interface"]) -> Iterator[tuple[str, str]]:
        """Each broken promise, with its subject. The records are by release, oldest first."""
        for record in records.values():
            for subject, facts in record.facts.items():
                if not self.knows(subject):
                    yield "removed", subject
                    continue
                for fact in sorted(facts):
                    if not fact.startswith(DEMAND) and not self.has(subject, fact):
                        yield f"lacks `{fact}`", subject
        *_, latest = records.values()
        for subject, facts in self.facts.items():
            if any(subject in record.facts for record in records.values()):
                for fact in sorted(facts - latest.facts.get(subject, set())):
                    if fact.startswith(DEMAND):
                        yield f"now {fact}", subject
