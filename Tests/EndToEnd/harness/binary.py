"""Locates the binary under test, and installs the programs that tests run beside it."""

import os
import subprocess
from pathlib import Path

REPOSITORY = Path(__file__).resolve().parents[3]


def locate(build: str) -> Path:
    return Path(os.environ.get("ALTHING") or REPOSITORY / build / "althing").resolve()


ALTHING = locate(".build/dev/release")
OPTIMISED = locate(".build/release")  # For benchmarks.


def require(*packages: str) -> None:
    subprocess.run([REPOSITORY / "Tools/requirements", *packages], check=True)
