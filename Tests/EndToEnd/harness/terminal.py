"""Runs a command in a pseudo-terminal, and returns what a person would see there."""

import os
import pty
import re
import subprocess
import termios
from collections.abc import Sequence
from contextlib import suppress

from .sandbox import Sandbox


def start(
    sandbox: Sandbox, words: Sequence, columns: int = 80, colour: bool = False
) -> tuple[subprocess.Popen, int]:
    """Returns the process and the terminal's controlling end."""
    ours, theirs = pty.openpty()
    termios.tcsetwinsize(theirs, (50, columns))
    environment = sandbox.environment | {"TERM": "xterm", "NO_COLOR": "" if colour else "1"}
    environment["PATH"] = f"{sandbox.binary.parent}:{environment['PATH']}"
    process = subprocess.Popen(
        words, stdin=theirs, stdout=theirs, stderr=theirs, cwd=sandbox.directory, env=environment
    )
    sandbox.processes.append(process)
    os.close(theirs)
    return process, ours


def read(terminal: int, until: str | None = None) -> str:
    """Reads up to some text, or until the command ends."""
    data = b""
    with suppress(OSError):  # Linux reports the end as EIO.
        while not (until and until.encode() in data) and (part := os.read(terminal, 4096)):
            data += part
    return data.decode(errors="replace")


def run(sandbox: Sandbox, words: Sequence, columns: int = 80, colour: bool = False) -> str:
    process, terminal = start(sandbox, words, columns, colour)
    text = read(terminal)
    os.close(terminal)
    process.wait()
    return screen(text)


def screen(text: str) -> str:
    """Applies the CLI's two ways to redraw. Colours stay in the text."""
    lines: list[str] = []
    for line in text.replace("\r\n", "\n").removesuffix("\n").split("\n"):
        if erased := re.match(r"\r\x1b\[(\d+)A\x1b\[J", line):
            del lines[-int(erased[1]) :]
        lines.append(re.sub(r".*\r(\x1b\[\d+A)?\x1b\[[JK]", "", line))
    return "\n".join(lines)
