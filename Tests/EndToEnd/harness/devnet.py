"""A chain with funded accounts, run by `althing devnet`. Its nodes are numbered from 1."""

import json
import re
import shutil
from collections.abc import Callable

from . import api
from .api import Json
from .expect import equal, wait_for
from .ports import lease_block
from .sandbox import Sandbox

DEVNET = ".althing/devnet"
DAY_MS = 86_400_000


def home(node: int) -> str:
    return f"{DEVNET}/validator{node}"


class Devnet(Sandbox):
    default_node = 1  # For `get`.

    def __init__(self, name: str) -> None:
        super().__init__(name)
        self.home, self.first_port = self.directory / DEVNET, lease_block()
        ports = {n + 1: self.first_port + n for n in range(5)}  # Four validators and a spare.
        self.peers = {n: f"127.0.0.1:{port}" for n, port in ports.items()}
        self.hosts = {n: f"127.0.0.1:{port + 100}" for n, port in ports.items()}
        self.apis = {n: f"http://{host}" for n, host in self.hosts.items()}
        self.node = self.environment["ALTHING_NODE"] = self.apis[1]

    def up(self, *parameters: str, rules: str = "dev", protocol: int | None = None) -> None:
        """Starts as few validators as the rules allow. Each parameter is NAME=VALUE."""
        validators = 4 if rules == "mainnet" else 1
        command = f"devnet up --rules {rules} --validators {validators} --ports {self.first_port}"
        equal(self.run(command, *(f"--set={each}" for each in parameters))["node"], self.node)
        if protocol:
            self.edit_genesis(lambda genesis: genesis.update(protocolVersion=str(protocol)))

    def remove_genesis_names(self) -> None:
        """Restarts a new chain without account names, as on mainnet. The CLI keeps its keys."""

        def remove(genesis: Json) -> None:
            for account in genesis["accounts"]:
                del account["name"]

        self.edit_genesis(remove)

    def edit_genesis(self, edit: Callable[[Json], None]) -> None:
        """Discards the chain's blocks, and starts it again from the edited genesis."""
        self.output("devnet down")
        genesis = json.loads((self.home / "genesis.json").read_text())
        edit(genesis)
        for file in self.home.glob("**/genesis.json"):
            file.write_text(json.dumps(genesis))
        for node in self.home.glob("validator*"):
            shutil.rmtree(node / "data")
            (node / "data").mkdir()
            (node / "signer/signed-votes").write_text("")
        self.output("devnet up")

    def close(self) -> None:
        super().close()
        self.attempt("devnet down")

    def configure(self, node: int, key: str, value: object) -> None:
        self.run(f"node config set --home {home(node)}", key, value)

    def skip(self, days: float) -> None:
        """Advances the clocks in one step. `devnet warp` would produce four epochs a day."""
        path = self.home / "conditions.json"
        conditions = json.loads(path.read_text())
        conditions["clockOffsetMilliseconds"] += int(days * DAY_MS)
        path.with_suffix(".new").write_text(json.dumps(conditions))
        path.with_suffix(".new").replace(path)
        self.run("devnet warp 1s")

    def move_to_dissolve(self, committee: str, member: str) -> None:
        """Opens a motion that only version 6 accepts, and for which the CLI has no command."""
        file = self.directory / f"dissolve-{committee}.json"
        change = f"committee set-members {committee} --members {member} --threshold 1"
        self.output(f"{change} --motion-title Dissolve --from {member} --save {file}")
        saved = json.loads(file.read_text())
        # ActionEncoding.md: `setMembers` is 16 · 1, and `dissolveCommittee` is 16 · 2.
        action = rf"(?<={b'Dissolve'.hex()}01)100101\w{{64}}01"
        saved |= {"transaction": re.sub(action, "1002", saved["transaction"]), "signatures": []}
        file.write_text(json.dumps(saved))
        self.output(f"tx sign {file} --key {member}")
        self.output(f"tx wait {self.run(f'tx submit {file}')['hash']}")

    def address(self, account: str) -> str:
        return self.run(f"account show {account}")["address"]

    def get(self, path: str, node: int | None = None, status: int = 200) -> Json:
        return api.get(self.apis[node or self.default_node], path, status)

    def items(self, path: str, node: int = 1, **query: object) -> list[Json]:
        return api.items(self.apis[node], path, **query)

    def height(self, node: int = 1) -> int:
        return self.get("status", node)["height"]

    def wait_for_block(self, height: int, node: int = 1) -> None:
        wait_for(f"block {height} on node {node}", lambda: self.height(node) >= height)

    def wait_synced(self, node: int = 1) -> None:
        wait_for(f"node {node} to sync", lambda: not self.get("status", node)["syncing"])
