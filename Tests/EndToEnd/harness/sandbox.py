"""Runs the CLI and other child processes in a private directory, and cleans up after them."""

import json
import os
import shlex
import shutil
import signal
import subprocess
import tempfile
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Self

from .api import Json
from .binary import ALTHING
from .ports import new_host

Environment = dict[str, str | None]  # None unsets a variable.
Result = subprocess.CompletedProcess[str]

COMMAND_SECONDS_MAX = 900  # Warping a month takes minutes.


class Sandbox:
    """Use it in a `with` statement. A failure prints the logs and keeps the directory."""

    def __init__(self, name: str, binary: Path = ALTHING) -> None:
        assert binary.exists(), f"no binary at {binary}. Run Tools/build, or set ALTHING."
        self.binary = binary
        self.directory = Path(tempfile.mkdtemp(prefix=f"althing-{name}-"))
        self.processes: list[subprocess.Popen] = []
        self.environment = {
            key: value
            for key, value in os.environ.items()
            if not key.startswith("ALTHING_") and not key.lower().endswith("_proxy")
        }
        # An unused port keeps commands away from the developer's own node.
        self.environment |= {"HOME": str(self.directory), "ALTHING_NODE": f"http://{new_host()}"}

    def __enter__(self) -> Self:
        signal.signal(signal.SIGTERM, signal.default_int_handler)  # Clean up on a CI timeout too.
        return self

    def __exit__(self, failure: type[BaseException] | None, *_: object) -> None:
        try:
            if failure:
                self.print_logs()
        finally:
            self.close()
        if not failure:
            shutil.rmtree(self.directory)

    def attempt(
        self,
        command: str,
        *arguments: object,
        check: bool = False,
        stdin: str = "",
        binary: Path | None = None,
        env: Environment | None = None,
        user: int | None = None,
    ) -> Result:
        """Runs the CLI. Splits `command` as a shell would, and appends `arguments` unsplit."""
        words = [*shlex.split(command), *map(str, arguments)]
        self.record(line := f"$ althing {shlex.join(words)}")
        result = subprocess.run(
            [binary or self.binary, *words],
            input=stdin,
            capture_output=True,
            text=True,
            timeout=COMMAND_SECONDS_MAX,
            **self._options(env, user),
        )
        self.record(outcome := f"exit {result.returncode}: {result.stdout}{result.stderr}")
        assert result.returncode == 0 or not check, f"{line}\n{outcome}"
        return result

    def output(self, command: str, *arguments: object, **options: Any) -> str:
        """Requires success."""
        return self.attempt(command, *arguments, check=True, **options).stdout.strip()

    def run(self, command: str, *arguments: object, **options: Any) -> Json:
        """Requires success and parses the last line of output."""
        return json.loads(self.output(command, *arguments, **options).split("\n")[-1] or "{}")

    def expect_error(self, command: str, code: str) -> None:
        result = self.attempt(command)
        assert result.returncode != 0 and code in result.stdout + result.stderr, result

    def spawn(
        self,
        name: str,
        arguments: Sequence,
        env: Environment | None = None,
        user: int | None = None,
    ) -> subprocess.Popen:
        """Starts any program, which logs to NAME.log and ends with the sandbox."""
        self.record(f"$ {shlex.join(map(str, arguments))} &")
        with open(self.directory / f"{name}.log", "a") as log:
            process = subprocess.Popen(
                arguments,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                **self._options(env, user),
            )
        self.processes.append(process)
        return process

    @contextmanager
    def background(self, command: str, **env: str) -> Iterator[subprocess.Popen]:
        """Runs the CLI for the duration of a `with` statement."""
        process = self.spawn("background", [self.binary, *shlex.split(command)], env)
        try:
            yield process
        finally:
            stop(process)

    def record(self, text: str) -> None:
        with open(self.directory / "commands.log", "a") as log:
            print(time.strftime("%T", time.gmtime()), text.rstrip(), file=log)

    def print_logs(self) -> None:
        for log in sorted([*self.directory.glob("*.log"), *self.directory.glob("**/logs/*")]):
            lines = log.read_text(errors="replace").splitlines()[-8:]
            print(f"--- {log.name}", *(line[:300] for line in lines), sep="\n")
        print(f"failed; the full logs are in {self.directory}", flush=True)

    def close(self) -> None:
        stop(*self.processes)

    def _options(self, env: Environment | None, user: int | None) -> dict[str, Any]:
        env = {k: v for k, v in (self.environment | (env or {})).items() if v is not None}
        return {"cwd": self.directory, "env": env, "user": user, "group": user}


def stop(*processes: subprocess.Popen) -> None:
    for process in processes:
        process.terminate()
    for process in processes:
        try:
            process.wait(30)
        except subprocess.TimeoutExpired:
            process.kill()
            process.wait()


def cpu_seconds(pid: int | str) -> float:
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")
