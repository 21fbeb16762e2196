"""Runs real nodes on loopback under mainnet rules, and registers the trials that use them.

@trial(gate=True)
def restart(cluster):
    first, *_ = cluster.found()
    cluster.start()
    first.restart()
    first.wait_voting()
"""

import json
import os
import shlex
import subprocess
import time
from datetime import UTC, datetime, timedelta
from http.client import HTTPException
from pathlib import Path
from urllib.error import HTTPError
from urllib.request import ProxyHandler, Request, build_opener

REPOSITORY = Path(__file__).resolve().parents[3]
ALTHING = Path(os.environ.get("ALTHING") or REPOSITORY / ".build/release/althing").resolve()
PORTS_PER_CLUSTER = 100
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
TRIALS = {}  # Suite name -> trial name -> (function, whether the gate runs it).


def trial(function=None, *, gate=False, name=None):
    """Registers a function that takes a Cluster. Its suite is its module's name up to any `_`."""

    def register(function):
        suite = TRIALS.setdefault(function.__module__.split("_")[0], {})
        suite[name or function.__name__] = function, gate
        return function

    return register(function) if function else register


def equal(found, expected):
    assert found == expected, f"expected {expected}, found {found}"


def wait_for(description, condition, seconds=120):
    """Returns the condition's first true value. An unreachable server counts as false."""
    deadline = time.monotonic() + seconds
    while True:
        try:
            if last := condition():
                return last
        except (OSError, HTTPException) as error:
            last = error
        assert time.monotonic() < deadline, f"timed out waiting for {description}: {last}"
        time.sleep(0.2)


def fetch(url, headers=None):
    """Returns the status and the body text."""
    try:
        response = build_opener(ProxyHandler({})).open(Request(url, None, headers or {}), None, 30)
    except HTTPError as error:
        response = error
    with response:
        return response.status, response.read().decode()


class Node:
    """A home directory and its process. `binary`, `env` and `user` apply from the next start."""

    def __init__(self, cluster, name, binary=None, env=None):
        self.cluster, self.name = cluster, name
        self.binary, self.env, self.user = binary or cluster.binary, env or {}, None
        self.home = cluster.directory / name
        self.log_file = cluster.directory / f"{name}.log"
        self.log_start = 0
        self.peer, self.host = (f"127.0.0.1:{cluster.port()}" for _ in range(2))
        self.api = f"http://{self.host}"
        self.process = None

    def init(self, flags="--genesis genesis.json"):
        addresses = f"--peer-address {self.peer} --api-address {self.host}"
        self.output(f"init --moniker {self.name} {addresses} {flags}")
        self.configure(self.cluster.settings)

    def attempt(self, command, **options):
        """Runs a command with this node's binary, environment, user, API and `--home`."""
        own = {"node": self, "binary": self.binary, "env": self.env, "user": self.user}
        return self.cluster.attempt(f"{command} --home {self.home}", **own | options)

    def output(self, command):
        return self.attempt(command, check=True).stdout.strip()

    def configure(self, settings):
        for key, value in settings.items():
            self.output(f"node config set {key} {shlex.quote(str(value))}")

    @property
    def running(self):
        return self.process is not None and self.process.poll() is None

    def start(self, flags="", wait=True):
        assert not self.running, f"{self.name} is already running"
        self.log_start = self.log_file.stat().st_size if self.log_file.exists() else 0
        arguments = [self.binary, "node", "start", "--home", self.home, *shlex.split(flags)]
        self.process = self.cluster.spawn(self.name, arguments, self.env, self.user)
        if wait:
            self.wait("the API", self.status)
        return self

    def stop(self):
        self.process.terminate()
        return self.wait_exit()

    def kill(self):
        self.process.kill()
        self.wait_exit()

    def restart(self, flags=""):
        self.stop()
        self.start(flags)

    def wait_exit(self):
        return self.process.wait(120)

    def log(self):
        """The output since the last start."""
        return self.log_file.read_bytes()[self.log_start :].decode(errors="replace")

    def get(self, path):
        status, body = fetch(f"{self.api}/v1/{path}")
        if status != 200:
            raise HTTPException(f"{path} on {self.name}: {status} {body}")
        return json.loads(body)

    def status(self):
        return self.get("status")

    def height(self):
        return self.wait("the API", self.status)["height"]

    def health(self):
        return json.loads(fetch(f"{self.api}/healthz")[1])

    def problems(self):
        return {problem["cause"]: problem for problem in self.health()["problems"]}

    def peer_address(self):
        """The value that another node's `p2p.peers` takes."""
        return f"{self.status()['nodeID']}@{self.peer}"

    def validator(self, operator=None):
        return self.get(f"validators/{self.cluster.accounts[operator or self.name]}")

    def wait(self, description, condition, seconds=120):
        """Like `wait_for`, but fails as soon as the node exits."""

        def checked():
            assert self.running, f"{self.name} exited:\n{self.log()[-2000:]}"
            return condition()

        return wait_for(f"{description} on {self.name}", checked, seconds)

    def wait_height(self, height):
        self.wait(f"block {height}", lambda: self.height() >= height)

    def wait_blocks(self, count):
        self.wait_height(self.height() + count)

    def wait_pruned(self):
        self.wait("pruning", lambda: self.status().get("oldestHeight", 0) > 1)

    def wait_problem(self, cause):
        return self.wait(cause, lambda: self.problems().get(cause))

    def has_vote(self, operator, after):
        """Whether the operator's validator signed the latest block, and that is above `after`."""
        seat, block = self.validator(operator)["seat"], self.get(f"blocks/{self.height()}")
        if not seat or block["height"] <= after or block["epoch"] != seat["epoch"]:
            return False
        signers = (block.get("finalization") or {}).get("signers", [])
        return seat["index"] in [block["proposer"], *signers]

    def wait_voting(self, operator=None):
        start = self.cluster.height() + 2  # Earlier votes may still be in flight.
        self.wait("a vote", lambda: self.has_vote(operator, after=start))


class Cluster:
    """One trial's directory, ports and processes. Commands run in that directory."""

    def __init__(self, directory, first_port):
        self.directory = directory
        self.genesis = directory / "genesis.json"
        self.binary = ALTHING
        self.settings = dict(SETTINGS)
        self.nodes, self.validators, self.processes = [], [], []
        self.accounts = {}  # Key name -> address.
        self.hashes = {}  # Height -> block hash, as `assert_safe` has seen them.
        self.clock_offset = 0
        self.ports = iter(range(first_port, first_port + PORTS_PER_CLUSTER))
        self.environment = {
            key: value
            for key, value in os.environ.items()
            if not key.startswith("ALTHING_") and not key.lower().endswith("_proxy")
        } | {
            "HOME": str(directory),
            "ALTHING_HOME": str(directory / "wallet"),
            "ALTHING_NODE": f"http://127.0.0.1:{self.port()}",
            "ALTHING_PASSWORD": PASSWORD,
        }

    def port(self):
        return next(self.ports)

    def found(
        self,
        stakes=(100_000,) * 4,
        *,
        kind="main",
        age_days=0,
        parameters=None,
        settings=None,
        protocol=None,
    ):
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
        self.output(f"genesis new --chain-id operators --time {launch:%FT%TZ} {' '.join(flags)}")
        self.validators = [Node(self, f"v{n + 1}") for n in range(len(stakes))]
        self.nodes += self.validators
        for name in ["alice", *(node.name for node in self.validators)]:
            self.accounts[name] = self.run(f"keys new {name} --unencrypted")["address"]
            self.output(f"genesis add-account {name} 1000000alt")
        for node, stake in zip(self.validators, stakes, strict=True):
            node.init("")
            node.output(
                f"genesis entry --keys wallet --operator {node.name} --moniker {node.name} "
                f"--self-bond {stake}alt --endpoint {node.peer} --output {node.name}.entry"
            )
            self.output(f"genesis add-validator {node.name}.entry")
        for node in self.validators:
            node.output("init --genesis genesis.json")
        return self.validators

    def follower(self, name, settings=None, *, binary=None, env=None):
        """Creates another node without starting it."""
        node = Node(self, name, binary, env)
        node.init()
        node.configure(settings or {})
        self.nodes.append(node)
        return node

    def start(self, *nodes):
        """Starts the nodes (default: all stopped ones) together and waits for a new block."""
        nodes = nodes or [node for node in self.nodes if not node.running]
        for node in nodes:
            node.start(wait=False)
        for node in nodes:
            node.wait_blocks(1)

    def running(self):
        return [node for node in self.nodes if node.running]

    def height(self):
        return max(node.height() for node in self.running())

    def warp(self, seconds):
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

    def process_options(self, env, user):
        options = {"cwd": self.directory, "env": self.environment | (env or {})}
        return options | {"stdin": subprocess.DEVNULL, "user": user, "group": user}

    def spawn(self, name, arguments, env=None, user=None):
        """Starts a process that logs to NAME.log and ends with the trial."""
        self.record(f"$ {shlex.join(map(str, arguments))} &")
        with open(self.directory / f"{name}.log", "a") as log:
            options = self.process_options(env, user)
            self.processes.append(subprocess.Popen(arguments, stdout=log, stderr=log, **options))
        return self.processes[-1]

    def attempt(self, command, node=None, *, binary=None, env=None, user=None, check=False):
        """Runs the CLI against a node (default: the first running one)."""
        node = node or next(iter(self.running()), None)
        env = ({"ALTHING_NODE": node.api} if node else {}) | (env or {})
        self.record(f"$ althing {command}")
        result = subprocess.run(
            [binary or self.binary, *shlex.split(command)],
            capture_output=True,
            text=True,
            timeout=180,
            **self.process_options(env, user),
        )
        self.record(f"exit {result.returncode}: {result.stdout}{result.stderr}")
        if check:
            assert result.returncode == 0, f"althing {command}\n{result.stdout}{result.stderr}"
        return result

    def output(self, command, node=None, **options):
        return self.attempt(command, node, check=True, **options).stdout.strip()

    def run(self, command, node=None, **options):
        """Requires success and parses the last line of output."""
        return json.loads(self.output(command, node, **options).split("\n")[-1] or "{}")

    def send(self, command, sender, node=None):
        return self.run(f"{command} --from {sender} --yes", node)

    def expect_error(self, command, code, node=None):
        result = self.attempt(command, node)
        assert result.returncode != 0 and code in result.stdout + result.stderr, result
        return result

    def record(self, text):
        with open(self.directory / "commands.log", "a") as log:
            print(f"{datetime.now(UTC):%T}", text.rstrip(), file=log)

    def assert_safe(self):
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

    def close(self):
        for process in self.processes:
            process.terminate()
        for process in self.processes:
            try:
                process.wait(10)
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait()
