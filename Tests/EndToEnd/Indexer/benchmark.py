"""Loads four validators with Tools/benchmark, then backfills their chain from one of them."""

import argparse
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import chain
import postgres
from chain import ALTHING, API

BENCHMARK = os.environ.get("BENCHMARK") or ALTHING.with_name("benchmark")

# Tools/benchmark runs `althing node start --home HOME` and deletes HOME afterwards.
KEEP_HOMES = """#!/bin/sh
home=$(dirname "$0")/$(basename "$4")
[ -d "$home" ] || cp -a "$4" "$home"
exec {althing} node start --home "$home"
"""


def finalize(directory: Path, is_quick: bool) -> float:
    """Returns finalized transfers per second."""
    wrapper = directory / "althing"
    wrapper.write_text(KEEP_HOMES.format(althing=shlex.quote(str(ALTHING))))
    wrapper.chmod(0o755)
    options = ["--only", "throughput", "-o", "json"] + ["--quick"] * is_quick
    result = postgres.run(BENCHMARK, "--althing", wrapper, *options)
    assert result.returncode == 0, result.stderr
    figures = json.loads(result.stdout)["figures"]
    return next(float(f["value"]) for f in figures if f["name"] == "finalized transfers/s")


def memory_mib(pid: int | str, field: str) -> int:
    return int(re.search(rf"{field}:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())[1]) >> 10


def cpu_seconds(pid: int | str) -> float:
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def backfill(database: postgres.Database, node_pid: int) -> tuple[float, list[int]]:
    """Returns transactions per second, and peak memory after a quarter of them and after all."""
    total = sum(block["transactions"] for block in chain.items("blocks"))
    start, node_before, peaks, count = time.monotonic(), cpu_seconds(node_pid), [], 0
    with database.indexer(API) as indexer:
        indexer.wait_for_log("Started")
        for target in (total // 4, total):
            while count < target:
                assert indexer.process.poll() is None, indexer.log.read_text()
                assert time.monotonic() < start + 300, "timed out"
                time.sleep(0.5)  # Polling competes for the CPU.
                count = int(database.execute("SELECT sum(transaction_count) FROM blocks"))
            peaks.append(memory_mib(indexer.process.pid, "VmHWM"))
            print(f"peak memory after {count:,} transactions: {peaks[-1]} MiB")
        seconds = time.monotonic() - start
        session = database.execute("SELECT pid FROM pg_locks WHERE locktype = 'advisory'")
        for name, used in (
            ("node", cpu_seconds(node_pid) - node_before),
            ("indexer", cpu_seconds(indexer.process.pid)),
            ("PostgreSQL", cpu_seconds(session)),
        ):
            print(f"CPU time per transaction, {name}: {used / total * 1e6:.0f} µs")
    size = int(database.execute("SELECT pg_database_size(current_database())"))
    print(f"database size per transaction: {size // total:,} bytes")
    assert int(database.execute("SELECT count(*) FROM transactions")) == total
    assert database.balances() == chain.balances(database.height())
    return total / seconds, peaks


def measure(home: Path) -> tuple[float, list[int]]:
    command = [ALTHING, "node", "start", "--home", home, "--set=log.level=critical"]
    command.append(f"--set=api.listen={API.removeprefix('http://')}")
    with postgres.cluster() as cluster, subprocess.Popen(command) as node:
        try:
            postgres.wait_for("the node", chain.height)
            return backfill(cluster.create_database(), node.pid)
        finally:
            node.terminate()


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--quick", action="store_true", help="52,000 transfers, not 400,000")
    with tempfile.TemporaryDirectory(prefix="althing-indexer-") as directory:
        finalized = finalize(Path(directory), parser.parse_args().quick)
        print(f"finalized by four validators: {finalized:,.0f} transactions/s", flush=True)
        backfilled, (early_peak, peak) = measure(Path(directory) / "validator1")
    print(f"backfilled: {backfilled:,.0f} transactions/s ({backfilled / finalized:.2f} times)")
    if backfilled <= finalized:
        sys.exit("failed: backfill is slower than finalization")
    # Page sizes vary, so the peak takes a while to settle.
    if peak > 1.5 * early_peak:
        sys.exit("failed: memory grows with the chain")
