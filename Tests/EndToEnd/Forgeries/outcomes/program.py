"""Runs program.mjs, which answers each line of JSON with another."""

import json
import subprocess
from pathlib import Path

from chain import Chain
from harness.api import Json


class Program:
    def __init__(self, chain: Chain, sdk: Path) -> None:
        self.process = subprocess.Popen(
            ["node", Path(__file__).with_name("program.mjs"), sdk],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
            env=chain.environment,
        )
        chain.processes.append(self.process)

    def call(self, operation: str, **fields: object) -> Json:
        print(json.dumps(fields | {"operation": operation}), file=self.process.stdin, flush=True)
        return json.loads(self.process.stdout.readline())
