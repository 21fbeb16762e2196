"""A remote signer whose consensus key is behind a real SSH agent."""

import os
import re
import shutil
import signal
import statistics
import subprocess
import time
from contextlib import contextmanager
from pathlib import Path

from failover import HOLD_SECONDS, start
from harness.api import fetch
from harness.binary import REPOSITORY
from harness.expect import equal, wait_for
from health import wait_reported, wait_resolved
from health_harness import Prometheus
from signer import rotate, wait_key
from signer_harness import NEEDED, SPARE, Signer, assert_refused, assert_unharmed, wait_active
from trials import trial

DRIVER = "/usr/lib/softhsm/libsofthsm2.so"


def unit_script(setting):
    unit = Path(REPOSITORY / "Tools/packaging/althing-agent.service").read_text()
    return re.search(rf"^{setting}=sh -c '(.*)'$", unit, re.M)[1].replace("$$", "$")


class Agent:
    """Holds the key of a file."""

    path = os.environ["PATH"]

    def __init__(self, cluster):
        self.cluster, self.socket = cluster, cluster.directory / "agent.sock"
        self.environment = {"PATH": self.path, "SSH_AUTH_SOCK": str(self.socket)}
        self.generate()
        self.start()

    def shell(self, command):
        subprocess.run(
            ["sh", "-ec", command],
            cwd=self.cluster.directory,
            env=self.environment,
            check=True,
            capture_output=True,
            start_new_session=True,
        )

    def generate(self):
        self.shell("ssh-keygen -q -N '' -t ed25519 -f consensus")

    def load(self):
        self.shell("ssh-add consensus")

    def start(self):
        self.socket.unlink(missing_ok=True)
        command = ["env", "sh", "-c", unit_script("ExecStart")]
        self.process = self.cluster.spawn("agent", command, self.environment)
        wait_for("the agent", self.socket.exists)
        self.load()

    def kill(self):
        self.process.kill()
        self.process.wait()


class SoftHSM(Agent):
    """Loads its key with the packaged unit's command, into an agent that can serve it."""

    path = f"{REPOSITORY}/.build/tools/openssh/bin:{Agent.path}"

    def generate(self):
        subprocess.run([REPOSITORY / ".ci/tools", "hsm"], check=True)
        directory = self.cluster.directory
        (directory / "tokens").mkdir()
        (directory / "softhsm.conf").write_text(f"directories.tokendir = {directory}/tokens\n")
        (directory / "pin").write_text("1234\n")
        # Vendors install their drivers outside /usr/lib, often behind a symbolic link.
        (directory / "driver.so").symlink_to(shutil.copy(DRIVER, directory))
        self.environment |= {
            "SOFTHSM2_CONF": str(directory / "softhsm.conf"),
            "CREDENTIALS_DIRECTORY": str(directory),
            "DRIVER": str(directory / "driver.so"),
        }
        self.shell("""softhsm2-util --init-token --free --label hsm --pin 1234 --so-pin 5678
            openssl genpkey -algorithm ed25519 -out key.pem
            softhsm2-util --import key.pem --token hsm --label key --id 01 --pin 1234
            rm key.pem""")

    def load(self):
        self.shell(unit_script("ExecStartPost"))


def move_to(agent, signer, node):
    key = signer.output(f"link-key --agent {agent.socket}")
    equal(rotate(node), key)
    wait_key(node, key)
    return key


@contextmanager
def without_reload(node):
    """A reload would take the API down."""
    before = node.log().count("Stopping the node")
    yield
    equal(node.log().count("Stopping the node"), before)


def assert_key_problem(node, text):
    problem = node.wait_problem("signer_key")
    assert problem["severity"] == "critical" and text in problem["message"], problem
    assert "signer_down" not in node.problems()


def survive_outage(cluster, kind):
    """The chain needs v1, so a vote that was refused instead of retried would stall it forever."""
    node = cluster.found(**NEEDED)[0]
    signer = Signer.import_keys(node)
    signer.configure("manual")
    signer.start()
    cluster.start()
    agent = kind(cluster)
    key = move_to(agent, signer, node)
    again = cluster.attempt(f"validator rotate-key --node-home {node.home} --from v1", node=node)
    assert_refused(again, 6, "link-key")
    equal(signer.status("--unlock")["keys"][1:], [key])

    with without_reload(node):
        agent.kill()
        equal(signer.wait_problem("agent")["severity"], "critical")
        assert_key_problem(node, str(agent.socket))
        node.wait("the stall", lambda: node.status()["standstill"])
        agent.start()
        node.wait_blocks(2)
        wait_active(node)
    wait_for("the signer's recovery", lambda: "agent" not in signer.problems())
    equal(signer.metric("refusals_total"), 0)
    assert_unharmed(cluster)


@trial(gate=True)
def software_agent(cluster):
    survive_outage(cluster, Agent)


@trial
def softhsm(cluster):
    survive_outage(cluster, SoftHSM)


@trial
def node_follows_without_agent(cluster):
    """The outage spans epochs. As one of only four validators, v1 keeps its seat when jailed."""
    node = cluster.found()[0]
    signer = Signer.migrate(node)
    cluster.start()
    agent = Agent(cluster)
    move_to(agent, signer, node)
    with without_reload(node):
        agent.kill()
        assert_key_problem(node, str(agent.socket))
        goal = node.height() + 40
        while node.status()["height"] < goal:  # Unlike `height`, this fails if the API is down.
            time.sleep(0.05)
        equal(fetch(f"{node.api}/readyz")[0], 200)
        equal(node.health()["voting"], False)
        agent.start()
        node.wait("the recovery", lambda: "signer_key" not in node.problems())
        node.wait_voting()
    cluster.assert_safe()


@trial
def missing_pending_key(cluster):
    """No epoch ends, so the validator still votes with its sealed key."""
    node = cluster.found(**SPARE)[0]
    signer = Signer.import_keys(node)
    signer.configure("manual")
    signer.start()
    prometheus = Prometheus(cluster)
    cluster.start()
    agent = Agent(cluster)
    key = signer.output(f"link-key --agent {agent.socket}")
    equal(rotate(node), key)
    wait_active(node)
    with without_reload(node):
        agent.shell("ssh-add -D")
        assert_key_problem(node, f"does not have the key {key}")
        wait_reported(prometheus, node, "signer_key")
        assert key in signer.wait_problem("agent")["message"]
        node.wait_voting()
        assert node.health()["voting"]
        agent.load()
        wait_resolved(prometheus, node, "signer_key")
    assert_unharmed(cluster)


@trial
def hung_agent_causes_no_failover(cluster):
    signer, node, _ = start(cluster, "automatic", NEEDED)
    agent = Agent(cluster)
    move_to(agent, signer, node)
    agent.process.send_signal(signal.SIGSTOP)
    signer.wait_problem("agent")
    with without_reload(node):
        time.sleep(HOLD_SECONDS + 10)
    node.wait_problem("signer_key")
    agent.process.send_signal(signal.SIGCONT)
    wait_active(node)
    node.wait_blocks(20)
    equal((signer.active(), signer.metric("failovers_total")), (node.name, 0))
    cluster.assert_safe()


@trial
def finality(cluster):
    """Prints the median finality with a sealed key and with a software agent, on one chain."""
    node = cluster.found(**NEEDED)[0]
    signer = Signer.migrate(node)
    cluster.start()

    def median():
        samples = []
        for _ in range(100):
            node.wait_blocks(1)
            samples.append(node.status()["finalityMs"])
        return statistics.median(samples)

    wait_active(node)
    sealed = median()
    move_to(Agent(cluster), signer, node)
    print(f"median finality: {sealed} ms with a sealed key, {median()} ms with an agent")
    assert_unharmed(cluster)
