"""Plants a crash in a copy of the binary, so that the product needs no test hook."""

import platform
import re
import shutil
import subprocess
from pathlib import Path

# The protocol witness of `AssetCreation.perform`. Calls to it are dynamic, so never inlined.
SYMBOL = re.compile(r"^(\w+) [tT] \S*13AssetCreationV\S*7perform\S*TW$", re.MULTILINE)
TRAPS = {"x86_64": b"\x0f\x0b", "aarch64": bytes(4)}  # ud2 and udf; both raise SIGILL.


def plant(binary, copy):
    """The copy crashes when a proposal creates an asset."""
    if not shutil.which("objdump"):
        subprocess.run([Path(__file__).parents[3] / "Tools/requirements", "binutils"], check=True)
    addresses = SYMBOL.findall(subprocess.check_output(["nm", binary], text=True))
    assert len(addresses) == 1, f"{binary} has {len(addresses)} symbols like {SYMBOL.pattern}"
    section = subprocess.check_output(["objdump", "-h", "-j", ".text", binary], text=True)
    _, start, _, offset = section.partition(" .text ")[2].split()[:4]
    shutil.copy(binary, copy)
    with open(copy, "r+b") as file:
        file.seek(int(addresses[0], 16) - int(start, 16) + int(offset, 16))
        file.write(TRAPS[platform.machine()])
    return copy
