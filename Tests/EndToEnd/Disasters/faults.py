"""Wrong clocks and interrupted commands, both through the library in `faults.c`."""

import random
import signal
import subprocess
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from harness.cluster import Cluster
from harness.node import Node
from harness.sandbox import Environment, Result

# The largest distance between two kills of a command, in calls that change a file.
STRIDES = {
    "backup create": 60,
    "backup restore": 60,
    "genesis continue": 60,
    "snapshot create": 60,
    "snapshot restore": 60,
    "validator export": 10,
    "validator import": 20,
    "validator resume": 4,
}


class Faults:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster, self.library = cluster, cluster.directory / "faults.so"
        source = Path(__file__).with_suffix(".c")
        subprocess.run(["cc", "-shared", "-fPIC", "-o", self.library, source], check=True)
        self.seed = 0  # Of the interruptions; 0 disables them.
        self.runs: Counter[str] = Counter()
        self.kills: Counter[str] = Counter()

    def attach(self, node: Node) -> None:
        """Gives the node its own clock from its next start."""
        clock = self.cluster.directory / f"{node.name}.clock"
        node.env |= {"LD_PRELOAD": str(self.library), "CLOCK_OFFSET": str(clock)}

    def set_clock(self, node: Node, offset_seconds: int) -> None:
        """Shifts the system clock, because the health check ignores a development offset."""
        draft = self.cluster.directory / "clock.new"
        draft.symlink_to(str(offset_seconds))
        draft.replace(node.env["CLOCK_OFFSET"])

    def attempts(self, command: str) -> Iterator[Environment]:
        """An environment for each attempt. Each kill comes later, so the command ends up done."""
        name, point = " ".join(command.split()[:2]), 0
        self.runs[name] += 1
        generator = random.Random(f"{self.seed} {name} {self.runs[name]}")
        while True:
            point += generator.randint(1, STRIDES[name])
            yield {"LD_PRELOAD": str(self.library), "KILL_AT": str(point)} if self.seed else {}
            self.cluster.record(f"# killed at call {point}")
            self.kills[name] += 1

    def attempt(self, command: str, node: Node | None = None) -> Result:
        """Runs a procedure's command, and repeats it after each kill."""
        runner, env = (node, node.env) if node else (self.cluster, {})
        results = (runner.attempt(command, env=env | kill) for kill in self.attempts(command))
        return next(result for result in results if result.returncode != -signal.SIGKILL)

    def run(self, command: str, node: Node | None = None) -> None:
        result = self.attempt(command, node)
        assert result.returncode == 0, f"althing {command}: {result.stderr}"
