"""The real chain, and a fresh account on it for each run."""

import hashlib
import shutil
from typing import NamedTuple, Self

from harness import api
from harness.api import Json
from harness.devnet import Devnet
from harness.expect import wait_for
from harness.sandbox import Result

UNIT = 1_000_000
PARAMETERS = [
    "consensus.blockInterval=100ms",
    "consensus.idleInterval=1s",
    "consensus.retryInterval=5s",
    "consensus.epochLength=20000",  # Every run's light client starts from the genesis.
]


class Earlier(NamedTuple):
    """A real transaction of the account, from which a node can forge others."""

    receipt: Json
    proof: Json


class Chain(Devnet):
    def __init__(self) -> None:
        super().__init__("outcomes")

    def start(self) -> None:
        self.up(*PARAMETERS, rules="mainnet")
        self.genesis_hash = self.get("status")["genesisHash"]

    def submit(self, signed: bytes) -> None:
        """A refusal is not an error."""
        headers = {"Content-Type": "application/octet-stream"}
        api.request(f"{self.node}/v1/txs", data=signed, headers=headers).close()

    def status(self, signed: bytes) -> Json:
        return api.post(self.node, "txs/status", signed)


class Account:
    """A home with the keys `me` and `payee`. It has already created a 1-of-2 multisig of both."""

    def __init__(self, chain: Chain, name: str, funder: str) -> None:
        self.chain, self.funder = chain, funder
        self.secret, other = (hashlib.sha256(f"{name} {n}".encode()).hexdigest() for n in (0, 1))
        self.home = chain.directory / "homes" / self.secret[:16]
        keys = [
            chain.run(f"keys import {key} --unencrypted --home", self.home, stdin=secret)
            for key, secret in (("me", self.secret), ("payee", other))
        ]
        self.address, self.payee = (key["address"] for key in keys)
        self.keys = sorted(key["publicKey"] for key in keys)
        chain.output(f"send {self.address} 10alt --from {funder} --yes")
        hash = self.prepare("account create --keys me,payee --threshold 1 --from me --yes")["hash"]
        proof = wait_for("a receipt proof", lambda: chain.get(f"txs/{hash}/proof"))
        self.earlier = Earlier(chain.get(f"txs/{hash}"), proof)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        shutil.rmtree(self.home)

    def attempt(self, command: str, node: str) -> Result:
        return self.chain.attempt(command, "--home", self.home, "--node", node)

    def prepare(self, command: str) -> Json:
        return self.chain.run(command, "--home", self.home)

    def pay_someone_else(self) -> None:
        """Uses the next sequence, as from another device."""
        home = self.home / "elsewhere"
        shutil.copytree(self.home / "keys", home / "keys", dirs_exist_ok=True)
        recipient = self.chain.address(self.funder)
        self.chain.output(f"send {recipient} 0.1alt --from me --yes --home", home)

    def settle(self) -> int:
        """Waits until every transaction that can execute has done so. Returns the next sequence."""

        def settled() -> Json | None:
            state = self.chain.get(f"accounts/{self.address}")
            return state if state["sequence"] == state["pendingSequence"] else None

        return int(wait_for(f"the transactions of {self.address}", settled)["sequence"])

    def payments(self) -> int:
        """How often the payee has received the payment of 1 ALT."""
        balances = self.chain.get(f"accounts/{self.payee}")["balances"]
        return sum(int(each["amount"]) for each in balances) // UNIT
