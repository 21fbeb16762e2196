"""Drives the network through the CLI and the API, and holds the state that chapters share."""

import json
import os
import shlex
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass
from http.client import HTTPResponse
from pathlib import Path
from typing import TYPE_CHECKING, Any
from urllib.error import HTTPError
from urllib.parse import urlencode
from urllib.request import Request, urlopen

if TYPE_CHECKING:  # Tests/EndToEnd/Records uses this module without Selenium.
    from browser import Browser

Json = dict[str, Any]

REPOSITORY = Path(__file__).resolve().parents[3]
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
        self.records: dict[str, Json] = {}  # What the API served before a proposal was archived.
        self.payrolls = 0
        self.environment = {k: v for k, v in os.environ.items() if not k.startswith("ALTHING_")}
        self.environment["HOME"] = str(directory)

    def play(self, chapters: Iterable[Callable[["Devnet"], object]]) -> None:
        """Runs the chapters and stops the network. Keeps the directory after a failure."""
        # Stop the validators on a CI timeout too.
        signal.signal(signal.SIGTERM, signal.default_int_handler)
        start = time.monotonic()
        try:
            for chapter in chapters:
                chapter(self)
                seconds = time.monotonic() - start
                print(f"ok {chapter.__name__} (day {self.day():.0f}, {seconds:.0f} s)", flush=True)
        except BaseException:
            hint = f"failed; inspect with: HOME={self.directory} {ALTHING} devnet up"
            print(self.attempt("devnet logs").stdout[-8000:], hint, sep="\n", file=sys.stderr)
            raise
        finally:
            self.attempt("devnet down")
        shutil.rmtree(self.directory)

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
        return json.loads(self.output(command).strip().split("\n")[-1] or "{}")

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

    def request(self, path: str, node: int, **options: Any) -> HTTPResponse | HTTPError:
        try:
            return urlopen(Request(f"{self.apis[node]}/v1/{path}", **options), timeout=60)
        except HTTPError as error:
            return error

    def get(self, path: str, node: int = PRUNED, status: int = 200) -> Json:
        with self.request(path, node) as response:
            body = json.load(response)
        assert response.status == status, f"{path} on node {node}: {response.status} {body}"
        return body

    def pages(self, path: str, node: int = ARCHIVE, **query: object) -> Iterator[Json]:
        query = {"limit": 100} | query
        while True:
            page = self.get(f"{path}?{urlencode(query)}", node)
            yield page
            if page.get("next") is None:
                return
            query["cursor"] = page["next"]

    def items(self, path: str, node: int = ARCHIVE, **query: object) -> list[Json]:
        return [item for page in self.pages(path, node, **query) for item in page["items"]]

    def events(self) -> list[Json]:
        return self.items("events")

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

    @contextmanager
    def joined_node(self, name: str, flags: str = "") -> Iterator[None]:
        """Runs a new node as JOINING, once it has synced from a snapshot."""
        checkpoint, devnet = self.get("status", ARCHIVE)["checkpoint"], self.directory / DEVNET
        # `node join` uses the system clock, so it would reject a warped snapshot and replay blocks.
        self.output(
            f"init --home {name} --genesis {devnet}/genesis.json {self.listen_flags(JOINING)}"
        )
        with self.background(
            f"node start --home {name} --set snapshots.checkpoint={checkpoint} "
            f"--set development.conditions={devnet}/conditions.json {flags}"
        ):
            wait_for("state sync", lambda: self.startup_status(JOINING).get("oldestHeight", 0) > 1)
            self.wait_for_block(self.height(), JOINING)
            yield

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

    def propose(self, name: str, proposal: str, sender: str = "dave") -> None:
        events = self.run(f"gov propose {proposal} --from {sender}")["events"]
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
