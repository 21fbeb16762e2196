"""The packed SDK's exports, their members and its error codes. OpenAPI gives its `API` types."""

import json
import shutil
import subprocess
import tempfile
from pathlib import Path

from harness.binary import REPOSITORY
from interface import DEMAND, Interface


def observe(checkout: Path) -> str:
    subprocess.run([REPOSITORY / ".ci/tools", "lint"], check=True)
    compiler = Path(shutil.which("tsc")).resolve().parents[1]
    with tempfile.TemporaryDirectory() as work:
        tarball = subprocess.check_output([checkout / "Tools/sdk/pack", work], text=True).strip()
        subprocess.run(["tar", "-xzf", tarball, "-C", work], check=True)
        script = Path(__file__).with_name("sdk.mjs")
        return subprocess.check_output(["node", script, compiler, f"{work}/package"], text=True)


def parse(exports: str) -> Interface:
    interface = Interface()
    for subject, members in json.loads(exports).items():
        interface.add(subject, *members)
        # Callers write these.
        if subject.endswith(("Options", "Draft")):
            interface.add(subject, *(DEMAND + each for each in members if each[-1] != "?"))
    return interface
