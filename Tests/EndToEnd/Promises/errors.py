"""Error codes, and the CLI's exit code for each, from the source: few are easy to provoke."""

import re
from pathlib import Path

from interface import Interface

CODE = r'"([a-z]+\.(?!json|toml)[a-z0-9_.]+)"'
CALL = re.compile(rf"\bCommandError\(\s*{CODE}")
# The ledger's and the node's codes, and those that the CLI passes to a helper.
DEFINED = re.compile(rf"\b(?:(?:Reason|Refusal)\(|ProblemKind\(\s*\d+,|code:|missing:)\s*{CODE}")
# A code that has moved into any other argument still counts.
PASSED = re.compile(rf"\w[:,(]\s*{CODE}")
EXIT = re.compile(r"\bexit:(.*)", re.S)


class Errors(Interface):
    passed: set[str]

    def knows(self, subject: str) -> bool:
        return subject in self.facts or subject in self.passed

    def has(self, subject: str, fact: str) -> bool:
        """The exit code of a helper's error is unknown."""
        return super().has(subject, fact) or not self.facts.get(subject)


def observe(checkout: Path) -> str:
    directories = ("Sources", "Tools/genesis", "Tools/keys")
    files = sorted(file for top in directories for file in checkout.glob(f"{top}/**/*.swift"))
    return "\n".join(file.read_text() for file in files if "Simulator" not in file.parts[-4:])


def parse(source: str) -> Interface:
    cases = re.search(r"enum Exit: Int32[^}]*", source)[0]
    exits = dict(re.findall(r"case (\w+) = (\d+)", cases))
    interface = Errors()
    interface.passed = {f"error {code}" for code in PASSED.findall(source)}
    interface.add("exit codes", *exits.values())
    for code in DEFINED.findall(source):
        interface.add(f"error {code}")
    for call in CALL.finditer(source):
        argument = EXIT.search(own_arguments(source, call.end()))
        names = re.findall(r"(?<![\w)])\.(\w+)", argument[1]) if argument else ["failed"]
        interface.add(f"error {call[1]}", *(f"exit {exits[n]}" for n in names if n in exits))
    return interface


def own_arguments(source: str, start: int) -> str:
    """The rest of a call's arguments, without string literals and nested parentheses."""
    stack, kept = ["("], []
    for token in re.compile(r'\\.|"""|.', re.S).finditer(source, start):
        text, top = token[0], stack[-1]
        if text == top != "(" or (top, text) == ("(", ")"):
            stack.pop()
            if not stack:
                break
        elif text == "\\(" or (top == "(" and text in ("(", '"', '"""')):
            stack.append(text.lstrip("\\"))
        elif len(stack) == 1:
            kept.append(text)
    return "".join(kept)
