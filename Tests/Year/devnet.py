"""Drives the network through the CLI and the API, and holds the state that chapters share."""

import json
import os
import shlex
import subprocess
import time
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.error import HTTPError
from urllib.request import urlopen

from browser import Browser

Json = dict[str, Any]

REPOSITORY = Path(__file__).resolve().parents[2]
ALTHING = Path(os.environ.get("ALTHING") or REPOSITORY / ".build/release/althing").resolve()
DEVNET = ".althing/devnet"
ALT = 1_000_000
DAY_MS = 86_400_000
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


def equal(found: object, expected: object) -> None:
    assert found == expected, f"expected {expected}, found {found}"


def wait_for(description: str, condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + 120
    while not condition():
        assert time.monotonic() < deadline, f"timed out waiting for {description}"
        time.sleep(0.2)


def in_parallel(action: Callable, *arguments: Iterable) -> list:
    """Like `map`. Members who act at the same time share blocks, which shortens the run."""
    with ThreadPoolExecutor(4) as pool:
        return list(pool.map(action, *arguments))


@dataclass
class Member:
    """A member who uses the CLI, with a keystore of their own."""

    name: str
    address: str

    @property
    def sender(self) -> str:
        """The arguments that follow `--from`."""
        return f"me --home members/{self.name}"


class Devnet:
    def __init__(self, directory: Path, days: int, first_port: int) -> None:
        self.directory = directory
        self.days = days
        self.initial_supply = 0
        self.peers = {n: f"127.0.0.1:{first_port + n}" for n in (*NODES, JOINING)}
        self.hosts = {n: f"127.0.0.1:{first_port + 100 + n}" for n in self.peers}
        self.apis = {n: f"http://{host}" for n, host in self.hosts.items()}
        self.proxy_port = first_port
        self.proposals: dict[str, int] = {}
        self.streams: dict[str, int] = {}
        self.members: list[Member] = []
        self.web_member = ""  # The address of the member whose key is in the browser.
        self.browser: Browser | None = None
        self.comments: list[tuple[str, str, int | None]] = []  # Author, text and parent.
        self.debate_hashes: Json = {}
        self.payrolls = 0
        self.environment = {k: v for k, v in os.environ.items() if not k.startswith("ALTHING_")}
        self.environment["HOME"] = str(directory)

    def attempt(self, command: str) -> subprocess.CompletedProcess[str]:
        arguments = [str(ALTHING), *shlex.split(command)]
        return subprocess.run(
            arguments,
            cwd=self.directory,
            env=self.environment,
            input="",
            capture_output=True,
            text=True,
        )

    def output(self, command: str) -> str:
        result = self.attempt(command)
        assert result.returncode == 0, f"althing {command}\n{result.stdout}{result.stderr}"
        return result.stdout

    def run(self, command: str) -> Json:
        """Requires success and returns the last line of output."""
        lines = self.output(command).splitlines()
        return json.loads(lines[-1]) if lines else {}

    @contextmanager
    def background(self, command: str) -> Iterator[subprocess.Popen]:
        with (
            open(self.directory / "background.log", "a") as log,
            subprocess.Popen(
                [str(ALTHING), *shlex.split(command)],
                cwd=self.directory,
                env=self.environment,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
            ) as process,
        ):
            try:
                yield process
            finally:
                process.terminate()

    def expect_error(self, command: str, code: str) -> None:
        result = self.attempt(command)
        assert result.returncode != 0 and code in result.stdout + result.stderr, result

    def get(self, path: str, node: int = PRUNED, status: int = 200) -> Json:
        try:
            response = urlopen(f"{self.apis[node]}/v1/{path}", timeout=60)
        except HTTPError as error:
            response = error
        with response:
            body = json.load(response)
        assert response.status == status, f"{path} on node {node}: {response.status} {body}"
        return body

    def events(self) -> Iterator[Json]:
        cursor = "0.0"
        while cursor:
            page = self.get(f"events?since={cursor}&limit=100", ARCHIVE)
            yield from page["items"]
            cursor = page["next"]

    def height(self, node: int = ARCHIVE) -> int:
        return self.get("status", node)["height"]

    def startup_status(self, node: int) -> Json:
        """Empty while the node starts, or restarts after state sync."""
        try:
            return self.get("status", node)
        except OSError:
            return {}

    def wait_for_block(self, height: int, node: int) -> None:
        wait_for(f"block {height}", lambda: self.startup_status(node).get("height", 0) >= height)

    def listen_flags(self, node: int) -> str:
        return f"--peer-address {self.peers[node]} --api-address {self.hosts[node]}"

    def day(self) -> float:
        return (self.get("status")["timeMs"] - self.get("chain")["genesisTimeMs"]) / DAY_MS

    def warp_to(self, day: float) -> None:
        if (remaining := day - self.day()) > 0:
            self.run(f"devnet warp {int(24 * remaining) + 1}h")
        assert self.day() >= day

    def catch_up(self) -> int:
        """Waits until every node has the newest block and the same state root for it."""
        height = max(self.height(node) for node in NODES)
        wait_for(f"block {height}", lambda: all(self.height(node) >= height for node in NODES))
        roots = {self.get(f"blocks/{height}", node)["stateRoot"] for node in NODES}
        assert len(roots) == 1, f"state roots differ at block {height}: {roots}"
        return height

    def new_member(self, name: str) -> Member:
        return Member(name, self.run(f"keys new me --unencrypted --home members/{name}")["address"])

    def member_addresses(self) -> list[str]:
        return [member.address for member in self.members] + [self.web_member]

    def address(self, account: str) -> str:
        return self.run(f"account show {account}")["address"]

    def balances(self, addresses: list[str]) -> list[int]:
        return [native_balance(self.get(f"accounts/{address}")) for address in addresses]

    def balance(self, account: str) -> int:
        return native_balance(self.run(f"account show {account}"))

    def payout(self, command: str, account: str) -> int:
        """Returns what the command pays to its sender, before the fee."""
        before = self.balance(account)
        fee = int(self.run(f"{command} --from {account}")["fee"])
        return self.balance(account) - before + fee

    def validator(self, node: int) -> Json:
        return self.run(f"validator show validator{node}")

    def proposal(self, name: str) -> Json:
        return self.run(f"gov show {self.proposals[name]}")

    def ballot_power(self, name: str, voter: str) -> int:
        return int(self.get(f"gov/proposals/{self.proposals[name]}/votes/{voter}")["power"])

    def stream(self, name: str) -> int:
        """Returns the ID of the only stream that the named proposal created."""
        if name not in self.streams:
            streams = self.get("streams?limit=100")["items"]
            (self.streams[name],) = (
                s["id"] for s in streams if s["proposal"] == self.proposals[name]
            )
        return self.streams[name]

    def propose(self, name: str, proposal: str) -> None:
        events = self.run(f"gov propose {proposal} --from dave")["events"]
        self.proposals[name] = next(event["proposal"] for event in events if "proposer" in event)

    def wait_for_vote(self, name: str) -> None:
        wait_for(f"the {name} vote", lambda: self.proposal(name)["status"] == "voting")

    def approve(self, name: str, proposal: str, voters: str = "@validators") -> None:
        self.propose(name, proposal)
        self.wait_for_vote(name)
        for voter in voters.split():
            self.run(f"gov vote {self.proposals[name]} yes --from {voter}")
        tally = self.proposal(name)["tally"]
        assert tally["passing"] or tally["secondCall"]["met"], tally


def native_balance(account: Json) -> int:
    return sum(int(entry["amount"]) for entry in account["balances"] if entry["asset"] == 0)


def home(node: int) -> str:
    return f"{DEVNET}/validator{node}"
