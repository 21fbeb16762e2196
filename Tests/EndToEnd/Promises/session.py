"""Runs each session on a new chain, and keeps what the CLI, the node and a remote signer say."""

import json
from collections import Counter
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from string import Template

from harness.api import fetch
from harness.cluster import Cluster
from harness.expect import wait_for
from harness.ports import lease_block, new_host

# Only `warp` ends a vote or a timelock, so every run shows a proposal in the same status.
PARAMETERS = {
    f"gov.{track}{step}": "10m"
    for track in "text fast spendSmall spendMedium spendLarge param people constitution".split()
    for step in ("Period", "Delay")
} | {
    "staking.unbonding": "1d",
    "treasury": "1000000alt",
    "consensus.blockInterval": "20ms",
    "consensus.idleInterval": "500ms",
    "consensus.epochLength": 10_000,
}


@dataclass
class Session:
    transcript: str = ""
    openapi: str = ""
    metrics: str = ""


def observe() -> Session:
    session = Session()
    results = run("session-6.txt", Session(), protocol=6) | run("session.txt", session)
    session.transcript = json.dumps(results)
    return session


def run(script: str, session: Session, protocol: int | None = None) -> dict[str, tuple]:
    """Returns each command's exit code and output."""
    results, seen = {}, Counter()
    with Cluster("promises") as cluster, ExitStack() as cleanup:
        cleanup.callback(cluster.attempt, "devnet down")
        # v1 is a quorum by itself. v2 only receives a redelegation and signs a petition.
        node, _ = cluster.found(
            (900_000, 1_000), kind="dev", parameters=PARAMETERS, protocol=protocol
        )
        cluster.start(node)
        session.openapi = fetch(f"{node.api}/v1/openapi.json")[1]
        variables = {name: new_host() for name in ("unused", "signer_host", "signer_monitor")}
        variables["devnet_ports"] = str(lease_block())
        for line in Path(__file__).with_name(script).read_text().splitlines():
            command, _, file = Template(line).safe_substitute(variables).partition(" > ")
            match command.split(maxsplit=2):
                case [] | ["#", *_]:
                    pass
                case ["warp", minutes]:
                    cluster.warp(60 * int(minutes))
                    node.wait_blocks(5)
                case ["scrape", "node"]:
                    session.metrics += fetch(f"{node.api}/metrics")[1]
                case ["scrape", "signer"]:
                    session.metrics += scrape_signer(cluster, variables["signer_monitor"])
                case ["write", name, rows]:
                    (cluster.directory / name).write_text("\n".join(rows.split()))
                case ["+", *_]:
                    output = cluster.output(command[1:])
                    if file:
                        (cluster.directory / file).write_text(output)
                case [name, "=", command]:
                    variables[name] = cluster.output(command)
                case [first, *_]:
                    # An unexpected failure would make the remaining results meaningless.
                    result = cluster.attempt(f"{command.lstrip('! ')} -o json", check=first != "!")
                    if file:
                        (cluster.directory / file).write_text(result.stdout)
                    seen[line] += 1
                    name = line + f" ({seen[line]})" * (seen[line] > 1)
                    results[name] = result.returncode, result.stdout, result.stderr
    return results


def scrape_signer(cluster: Cluster, monitor: str) -> str:
    with cluster.background("signer start --home signer"):
        return wait_for("the signer's metrics", lambda: fetch(f"http://{monitor}/metrics")[1])
