"""Loads four validators with Tools/benchmark, then backfills their chain from one of them."""

import argparse
import json
import os
import re
import shlex
import sys
import time
from pathlib import Path

from harness import api, postgres
from harness.binary import OPTIMISED
from harness.expect import wait_for
from harness.ports import new_host
from harness.sandbox import Sandbox, cpu_seconds

BENCHMARK = os.environ.get("BENCHMARK") or OPTIMISED.with_name("benchmark")

# Tools/benchmark runs `althing node start --home HOME` and deletes HOME afterwards.
KEEP_HOMES = """#!/bin/sh
home=$(dirname "$0")/$(basename "$4")
[ -d "$home" ] || cp -a "$4" "$home"
exec {althing} node start --home "$home"
"""


def finalize(directory: Path, is_quick: bool) -> float:
    """Returns finalized transfers per second."""
    wrapper = directory / "althing"
    wrapper.write_text(KEEP_HOMES.format(althing=shlex.quote(str(OPTIMISED))))
    wrapper.chmod(0o755)
    options = ["--only", "throughput", "-o", "json"] + ["--quick"] * is_quick
    result = postgres.run(BENCHMARK, "--althing", wrapper, *options)
    assert result.returncode == 0, result.stderr
    figures = json.loads(result.stdout)["figures"]
    return next(float(f["value"]) for f in figures if f["name"] == "finalized transfers/s")


def memory_mib(pid: int | str, field: str) -> int:
    return int(re.search(rf"{field}:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())[1]) >> 10


def backfill(database: postgres.Database, node: str, node_pid: int) -> tuple[float, list[int]]:
    """Returns transactions per second, and peak memory after a quarter of them and after all."""
    total = sum(block["transactions"] for block in api.items(node, "blocks"))
    start, node_before, peaks, count = time.monotonic(), cpu_seconds(node_pid), [], 0
    with database.indexer(node) as indexer:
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
    assert database.balances() == api.balances(node, database.height())
    return total / seconds, peaks


def measure(sandbox: Sandbox) -> tuple[float, list[int]]:
    host = new_host()
    command = f"node start --home validator1 --set=log.level=critical --set=api.listen={host}"
    with postgres.cluster() as cluster, sandbox.background(command) as node:
        wait_for("the node", lambda: api.get(f"http://{host}", "status")["height"])
        return backfill(cluster.create_database(), f"http://{host}", node.pid)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--quick", action="store_true", help="52,000 transfers, not 400,000")
    with Sandbox("indexer", OPTIMISED) as sandbox:
        finalized = finalize(sandbox.directory, parser.parse_args().quick)
        print(f"finalized by four validators: {finalized:,.0f} transactions/s", flush=True)
        backfilled, (early_peak, peak) = measure(sandbox)
    print(f"backfilled: {backfilled:,.0f} transactions/s ({backfilled / finalized:.2f} times)")
    if backfilled <= finalized:
        sys.exit("failed: backfill is slower than finalization")
    # Page sizes vary, so the peak takes a while to settle.
    if peak > 1.5 * early_peak:
        sys.exit("failed: memory grows with the chain")
