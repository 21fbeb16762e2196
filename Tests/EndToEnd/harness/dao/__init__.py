"""A devnet with named proposals and a role for each node, which Records and Year share."""

from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from http.client import HTTPResponse
from typing import Any
from urllib.error import HTTPError

from .. import api
from ..api import Json
from ..devnet import Devnet
from ..expect import wait_for

ALT = 1_000_000
NODES = ARCHIVE, PRUNED, CRASHING, SLASHED = 1, 2, 3, 4
JOINING = 5  # Not a validator.

# The API does not list module accounts. StateAndEncoding.md, "Addresses", derives them.
MODULES = {
    "treasury": "alth1s0nr95nzzpfq3gamcf86v9vtas8x3hj5nt7ljssl44xexy4903wsp7pju7",
    "bondedPool": "alth1h8vw0gjnsaxxjzzjncesvxzsaa4vdkmtkk5lr9x3g0mgtt54k2qqhy956n",
    "depositEscrow": "alth1l0uddg76mk4ghg9ymdhqgevuqp22s657xyzkygcs2gtemch58ndqqewvv4",
    "slashEscrow": "alth19y8jrgjgkzpwa7jc9men3ez87ymuvhnwr8zlf33673ena6a0wpdscc37cw",
    "feeCollector": "alth13df3t2x6eeeu2yqlqnfnek3hv00dwlrg9nz5rta7c070qhnhkjnsnlvuke",
    "deposits": "alth1g40844r9cth0wuunr88r0hz07t3k00c5rmfv3uqc0hr2xlmu4ecq5j6w7u",
}


def in_parallel(action: Callable, *arguments: Iterable) -> list:
    """Like `map`. Members who act at the same time share blocks, which shortens the run."""
    with ThreadPoolExecutor(4) as pool:
        return list(pool.map(action, *arguments))


class DAO(Devnet):
    default_node = PRUNED

    def __init__(self, name: str) -> None:
        super().__init__(name)
        self.proposals: dict[str, int] = {}
        self.records: dict[str, Json] = {}  # What the API served before a proposal was archived.

    def request(self, path: str, node: int, **options: Any) -> HTTPResponse | HTTPError:
        return api.request(f"{self.apis[node]}/v1/{path}", **options)

    def events(self) -> list[Json]:
        return self.items("events")

    def listen_flags(self, node: int) -> str:
        return f"--peer-address {self.peers[node]} --api-address {self.hosts[node]}"

    @contextmanager
    def joined_node(self, name: str, flags: str = "") -> Iterator[None]:
        """Runs a new node as JOINING, once it has synced from a snapshot."""
        checkpoint, devnet = self.get("status", ARCHIVE)["checkpoint"], self.home
        # `node join` uses the system clock, so it would reject a warped snapshot and replay blocks.
        self.output(
            f"init --home {name} --genesis {devnet}/genesis.json {self.listen_flags(JOINING)}"
        )
        with self.background(
            f"node start --home {name} --set snapshots.checkpoint={checkpoint} "
            f"--set development.conditions={devnet}/conditions.json {flags}"
        ):
            wait_for("state sync", lambda: self.get("status", JOINING).get("oldestHeight", 0) > 1)
            self.wait_for_block(self.height(), JOINING)
            yield

    def catch_up(self) -> int:
        """Waits until every node has the newest block and the same state root for it."""
        height = max(self.height(node) for node in NODES)
        wait_for(f"block {height}", lambda: all(self.height(node) >= height for node in NODES))
        roots = {self.get(f"blocks/{height}", node)["stateRoot"] for node in NODES}
        assert len(roots) == 1, f"state roots differ at block {height}: {roots}"
        return height

    def validator(self, node: int) -> Json:
        return self.run(f"validator status validator{node}")

    def proposal(self, name: str) -> Json:
        return self.run(f"gov show {self.proposals[name]}")

    def propose(self, name: str, proposal: str, sender: str = "dave") -> None:
        events = self.run(f"gov propose {proposal} --from {sender}")["events"]
        self.proposals[name] = next(event["proposal"] for event in events if "proposer" in event)

    def wait_for_vote(self, name: str) -> None:
        path = f"gov/proposals/{self.proposals[name]}"
        node = self.environment["ALTHING_NODE"]  # The next command must see the vote too.
        wait_for(f"the {name} vote", lambda: api.get(node, path)["status"] == "voting")
