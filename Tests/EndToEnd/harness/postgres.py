"""A private PostgreSQL cluster and althing-indexer. `Indexer/check build` provides both.

with postgres.cluster() as cluster:
    database = cluster.create_database()
    with database.indexer(node_url) as indexer:  # Follows the node in the background.
        indexer.wait_for_block(100)
    database.index(node_url)  # Catches up and exits.
    database.balances()  # {(account, asset): amount} after block database.height()
"""

import json
import os
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .binary import REPOSITORY
from .expect import wait_for

INDEXER = REPOSITORY / ".build/indexer/release/althing-indexer"
PASSWORD = "hunter2-test"
ENVIRONMENT = {k: v for k, v in os.environ.items() if not k.startswith("PG")}
ENVIRONMENT |= {"PGCLIENTENCODING": "UTF8", "PGPASSWORD": PASSWORD}
# PostgreSQL refuses to run as root.
OWNER = {"user": "postgres", "group": "postgres"} if os.geteuid() == 0 else {}


def program(name: str) -> Path:
    found = list(Path("/usr/lib/postgresql").glob(f"*/bin/{name}"))
    assert found, "PostgreSQL is missing. Install it with: Tests/EndToEnd/Indexer/check build"
    return max(found)


def run(*arguments: str | Path, **options: Any) -> subprocess.CompletedProcess[str]:
    options.setdefault("env", ENVIRONMENT)
    return subprocess.run(arguments, capture_output=True, text=True, **options)


@dataclass
class Database:
    conninfo: str

    def execute(self, sql: str) -> str:
        result = run(program("psql"), "-XAtq", "-d", self.conninfo, "-c", sql)
        assert result.returncode == 0, f"{sql}\n{result.stderr}"
        return result.stdout.strip()

    def rows(self, query: str) -> list[dict]:
        return json.loads(self.execute(f"SELECT json_agg(q) FROM ({query}) q") or "[]")

    def height(self) -> int:
        """Returns 0 before the first commit."""
        if not self.execute("SELECT to_regclass('indexer')"):
            return 0
        return int(self.execute("SELECT height FROM indexer") or 0)

    def balances(self) -> dict[tuple[str, int], int]:
        return {(r["account"], r["asset"]): r["amount"] for r in self.rows("TABLE balances")}

    def index(self, node: str, status: int = 0, flags: str = "", **variables: str) -> str:
        """Runs the indexer with --once and returns its log."""
        options = ("--node", node, "--database", self.conninfo, "--once", *flags.split())
        result = run(INDEXER, *options, timeout=600, env=ENVIRONMENT | variables)
        assert result.returncode == status, f"exit status {result.returncode}\n{result.stderr}"
        assert PASSWORD not in result.stdout + result.stderr
        return result.stderr

    @contextmanager
    def indexer(self, node: str) -> Iterator["Indexer"]:
        """Follows the node, and ends with SIGKILL."""
        command = [INDEXER, "--database", self.conninfo]
        environment = ENVIRONMENT | {"ALTHING_NODE": node}
        with (
            tempfile.NamedTemporaryFile() as log,
            subprocess.Popen(command, env=environment, stderr=log) as process,
        ):
            try:
                yield Indexer(self, process, Path(log.name))
            finally:
                process.kill()


@dataclass
class Indexer:
    database: Database
    process: subprocess.Popen
    log: Path

    def wait_for(self, description: str, condition: Callable[[], object]) -> None:
        wait_for(description, lambda: self.process.poll() is not None or condition())
        assert self.process.poll() is None, f"the indexer exited:\n{self.log.read_text()}"
        assert PASSWORD not in self.log.read_text()

    def wait_for_log(self, text: str) -> None:
        self.wait_for(text, lambda: text in self.log.read_text())

    def wait_for_block(self, height: int) -> None:
        self.wait_for(f"block {height}", lambda: self.database.height() >= height)
        self.wait_for("governance", lambda: not self.database.rows("TABLE indexer_queue"))


class Cluster:
    """Listens only on a Unix socket in its own directory, so it needs no port."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.admin = Database(f"host={directory} user=postgres")
        self.process: subprocess.Popen | None = None
        self.database_count = 0
        if OWNER:
            shutil.chown(directory, **OWNER)
        options = "-D data -U postgres -E UTF8 --no-locale --no-sync".split()
        result = run(program("initdb"), *options, cwd=directory, **OWNER)
        assert result.returncode == 0, result.stderr
        (directory / "data/pg_hba.conf").write_text("local all postgres trust\nlocal all all md5\n")

    def start(self) -> None:
        log = self.directory / "log"
        command = [program("postgres"), "-D", "data", "-k", self.directory, "-h", ""]
        with log.open("a") as output:
            self.process = subprocess.Popen(
                command, cwd=self.directory, env=ENVIRONMENT, stderr=output, **OWNER
            )

        def is_ready() -> bool:
            assert self.process.poll() is None, log.read_text()
            return run(program("pg_isready"), "-d", self.admin.conninfo).returncode == 0

        wait_for("PostgreSQL", is_ready)

    def stop(self, crash: bool = True) -> None:
        """A crash skips the checkpoint, so the next start recovers from the write-ahead log."""
        if self.process:
            self.process.send_signal(signal.SIGQUIT if crash else signal.SIGINT)
            self.process.wait()

    def create_database(self, options: str = "") -> Database:
        """The owner is an unprivileged role with a password."""
        self.database_count += 1
        name = f"althing{self.database_count}"
        self.admin.execute(f"CREATE DATABASE {name} OWNER indexer {options}")
        return Database(f"host={self.directory} dbname={name} user=indexer")


@contextmanager
def cluster() -> Iterator[Cluster]:
    # The postgres user may be unable to enter root's $TMPDIR.
    with tempfile.TemporaryDirectory(prefix="althing-pg-", dir="/tmp" if OWNER else None) as path:
        server = Cluster(Path(path))
        try:
            server.start()
            server.admin.execute(f"CREATE ROLE indexer LOGIN PASSWORD '{PASSWORD}'")
            yield server
        finally:
            server.stop()
