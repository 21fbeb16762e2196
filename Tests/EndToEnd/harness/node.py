"""One node of a Cluster."""

import json
import shlex
import subprocess
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, Self

from .api import Json, fetch, get
from .expect import DEADLINE_SECONDS, T, wait_for
from .ports import new_host
from .sandbox import Environment, Result

if TYPE_CHECKING:
    from .cluster import Cluster


class Node:
    """A home directory and its process. `binary`, `env` and `user` apply from the next start."""

    def __init__(self, cluster: "Cluster", name: str, peer: str = "", host: str = "") -> None:
        self.cluster, self.name, self.binary = cluster, name, cluster.binary
        self.env: Environment = {}
        self.user: int | None = None
        self.wrapper: list[str] = []  # A command that runs the node, such as `ip netns exec`.
        self.home = cluster.directory / name
        self.log_file = cluster.directory / f"{name}.log"
        self.log_start = 0
        self.peer, self.host = peer or new_host(), host or new_host()
        self.api = f"http://{self.host}"
        self.process: subprocess.Popen | None = None

    def init(self, flags: str = "--genesis genesis.json") -> None:
        addresses = f"--peer-address {self.peer} --api-address {self.host}"
        self.output(f"init --moniker {self.name} {addresses} {flags}")
        self.configure(self.cluster.settings)

    def attempt(self, command: str, **options: Any) -> Result:
        """Runs a command with this node's binary, environment, user, API and `--home`."""
        own = {"node": self, "binary": self.binary, "env": self.env, "user": self.user}
        return self.cluster.attempt(f"{command} --home {self.home}", **own | options)

    def output(self, command: str) -> str:
        return self.attempt(command, check=True).stdout.strip()

    def configure(self, settings: Json) -> None:
        for key, value in settings.items():
            self.output(f"node config set {key} {shlex.quote(str(value))}")

    @property
    def running(self) -> bool:
        return self.process is not None and self.process.poll() is None

    def start(self, flags: str = "", wait: bool = True) -> Self:
        assert not self.running, f"{self.name} is already running"
        self.log_start = self.log_file.stat().st_size if self.log_file.exists() else 0
        arguments = [self.binary, "node", "start", "--home", self.home, *shlex.split(flags)]
        self.process = self.cluster.spawn(self.name, self.wrapper + arguments, self.env, self.user)
        if wait:
            self.wait("the API", self.status)
        return self

    def stop(self) -> int:
        self.process.terminate()
        return self.wait_exit()

    def kill(self) -> None:
        self.process.kill()
        self.wait_exit()

    def restart(self, flags: str = "") -> None:
        self.stop()
        self.start(flags)

    def resume_alone(self) -> None:
        """Resumes signing without another node's evidence: the default node does not respond."""
        env = {"ALTHING_NODE": None, "ALTHING_HOME": str(self.cluster.directory / "offline")}
        self.cluster.output(f"profile set --node http://{new_host()}", env=env)
        self.cluster.output(f"validator resume --node-home {self.home} --yes", env=env)

    def wait_exit(self) -> int:
        return self.process.wait(DEADLINE_SECONDS)

    def log(self) -> str:
        """The output since the last start."""
        return self.log_file.read_bytes()[self.log_start :].decode(errors="replace")

    def get(self, path: str) -> Json:
        return get(self.api, path)

    def status(self) -> Json:
        return self.get("status")

    def height(self) -> int:
        return self.wait("the API", self.status)["height"]

    def health(self) -> Json:
        return json.loads(fetch(f"{self.api}/healthz")[1])

    def problems(self) -> dict[str, Json]:
        return {problem["cause"]: problem for problem in self.health()["problems"]}

    def peer_address(self) -> str:
        """The value that another node's `p2p.peers` takes."""
        return f"{self.status()['nodeID']}@{self.peer}"

    def validator(self, operator: str | None = None) -> Json:
        return self.get(f"validators/{self.cluster.accounts[operator or self.name]}")

    def wait(self, description: str, condition: Callable[[], T | None]) -> T:
        """Like `wait_for`, but fails as soon as the node exits."""

        def checked() -> T | None:
            assert self.running, f"{self.name} exited:\n{self.log()[-2000:]}"
            return condition()

        return wait_for(f"{description} on {self.name}", checked)

    def wait_height(self, height: int) -> None:
        self.wait(f"block {height}", lambda: self.height() >= height)

    def wait_blocks(self, count: int) -> None:
        self.wait_height(self.height() + count)

    def wait_pruned(self) -> None:
        self.wait("pruning", lambda: self.status().get("oldestHeight", 0) > 1)

    def wait_problem(self, cause: str) -> Json:
        return self.wait(cause, lambda: self.problems().get(cause))

    def has_vote(self, operator: str | None, after: int) -> bool:
        """Whether the operator's validator signed the latest block, and that is above `after`."""
        seat, block = self.validator(operator)["seat"], self.get(f"blocks/{self.height()}")
        if not seat or block["height"] <= after or block["epoch"] != seat["epoch"]:
            return False
        signers = (block.get("finalization") or {}).get("signers", [])
        return seat["index"] in [block["proposer"], *signers]

    def wait_voting(self, operator: str | None = None) -> None:
        start = self.cluster.height() + 2  # Earlier votes may still be in flight.
        self.wait("a vote", lambda: self.has_vote(operator, after=start))
