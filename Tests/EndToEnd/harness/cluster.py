"""Real validators from a genesis ceremony, each a child process that the test controls."""

import json
import time
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

from .api import Json
from .binary import ALTHING
from .expect import equal
from .node import Node
from .sandbox import Result, Sandbox

PASSWORD = "a password for operator trials"

# Downtime for half an epoch jails a validator for ten minutes. To avoid that, lengthen the epoch
# or give the validator over a third of the stake, so that the chain waits for it.
PARAMETERS = {
    "consensus.blockInterval": "200ms",
    "consensus.idleInterval": "200ms",
    "consensus.retryInterval": "1s",
    "consensus.epochLength": 16,
    "staking.warmUp": "0s",
}
SETTINGS = {
    "disk.keep": "small",
    "snapshots.interval": 16,
    "signer.watchMilliseconds": 0,
    "p2p.connectionsPerHost": 16,
    "p2p.connectionsPerSubnet": 16,
}


class Cluster(Sandbox):
    def __init__(self, name: str, binary: Path = ALTHING) -> None:
        super().__init__(name, binary)
        self.genesis = self.directory / "genesis.json"
        self.settings: Json = dict(SETTINGS)
        self.nodes: list[Node] = []
        self.validators: list[Node] = []
        self.accounts: dict[str, str] = {}  # Addresses by key name.
        self.hashes: dict[int, str] = {}  # The blocks that `assert_safe` has seen.
        self.clock_offset = 0
        self.environment["ALTHING_HOME"] = str(self.directory / "wallet")
        self.environment["ALTHING_PASSWORD"] = PASSWORD

    def found(
        self,
        stakes: tuple[int, ...] = (100_000,) * 4,
        *,
        kind: str = "main",
        age_days: int = 0,
        parameters: Json | None = None,
        settings: Json | None = None,
        protocol: int | str | None = None,
        treasury: int = 0,
        edit_genesis: Callable[[], object] = lambda: None,
    ) -> list[Node]:
        """Creates the genesis and returns the validators v1, v2, ... without starting them.

        Each has a funded operator key of the same name; `alice` is funded too. `kind` is `main`,
        `rehearsal` (mainnet rules with `warp`) or `dev`, which alone allows under four validators.
        """
        self.settings |= settings or {}
        if kind != "main":
            self.settings["development.conditions"] = self.directory / "conditions.json"
            self.warp(0)
        launch = datetime.now(UTC) - timedelta(days=age_days)
        flags = ["--kind dev --rules mainnet" if kind == "rehearsal" else f"--kind {kind}"]
        flags += [f"--set {k}={v}" for k, v in (PARAMETERS | (parameters or {})).items()]
        flags += [f"--protocol-version {protocol}"] if protocol else []
        flags += [f"--treasury {treasury}alt"] if treasury else []
        self.output(f"genesis new --chain-id operators --time {launch:%FT%TZ} {' '.join(flags)}")
        self.validators = [Node(self, f"v{n + 1}") for n in range(len(stakes))]
        self.nodes += self.validators
        for name in ["alice", *(node.name for node in self.validators)]:
            self.accounts[name] = self.run(f"keys new {name} --unencrypted")["address"]
            self.output(f"genesis add-account {self.accounts[name]} 1000000alt")
        for node, stake in zip(self.validators, stakes, strict=True):
            node.init("")
            node.output(
                f"genesis entry --keys wallet --operator {node.name} --moniker {node.name} "
                f"--self-bond {stake}alt --endpoint {node.peer} --output {node.name}.entry"
            )
            self.output(f"genesis add-validator {node.name}.entry")
        edit_genesis()
        for node in self.validators:
            node.output("init --genesis genesis.json")
        return self.validators

    def follower(self, name: str, settings: Json | None = None) -> Node:
        """Creates another node without starting it."""
        node = Node(self, name)
        node.init()
        node.configure(settings or {})
        self.nodes.append(node)
        return node

    def start(self, *nodes: Node) -> None:
        """Starts the nodes (default: all stopped ones) together and waits for a new block."""
        nodes = nodes or tuple(node for node in self.nodes if not node.running)
        for node in nodes:
            node.start(wait=False)
        for node in nodes:
            node.wait_blocks(1)

    def running(self) -> list[Node]:
        return [node for node in self.nodes if node.running]

    def height(self) -> int:
        return max(node.height() for node in self.running())

    def warp(self, seconds: float) -> None:
        """Advances every node's clock, for example to end a jail period. Not for kind `main`."""
        assert "development.conditions" in self.settings, "a main chain cannot warp"
        self.clock_offset += int(1000 * seconds)
        conditions = {
            "since": int(1000 * time.time()),
            "clockOffsetMilliseconds": self.clock_offset,
            "places": [],
        }
        draft = self.directory / "conditions.new"
        draft.write_text(json.dumps(conditions))
        draft.replace(self.settings["development.conditions"])

    def attempt(
        self, command: str, *arguments: object, node: Node | None = None, **options: Any
    ) -> Result:
        """Runs the CLI against a node (default: the first running one)."""
        if node := node or next(iter(self.running()), None):
            options["env"] = {"ALTHING_NODE": node.api} | options.get("env", {})
        return super().attempt(command, *arguments, **options)

    def send(self, command: str, sender: str, node: Node | None = None) -> Json:
        return self.run(f"{command} --from {sender} --yes", node=node)

    def follow(self, node: Node) -> None:
        """Pins the node's chain in the CLI's home, as a member does after a restart."""
        self.output(f"genesis follow --genesis-hash {node.status()['genesisHash']}", node=node)

    def assert_safe(self) -> None:
        """No double-signing, no halt, and no block that differs between nodes or between calls."""
        assert self.running(), "no node is running"
        for node in self.running():
            equal(node.wait("the API", node.status)["halt"], None)
            equal(node.get("offences")["items"], [])
            for block in node.get("blocks?limit=100")["items"]:
                known = self.hashes.setdefault(block["height"], block["hash"])
                assert block["hash"] == known, f"{node.name} forked at block {block['height']}"
        for node in self.nodes:
            if node.process:
                assert b"cast conflicting votes" not in node.log_file.read_bytes(), node.log_file
