"""A remote signer process, faulty networks to put around it, and checks of its nodes."""

import ctypes
import json
import os
import select
import socket
import socketserver
import subprocess
import threading
import time
from collections import deque
from contextlib import suppress

from harness.api import fetch
from harness.expect import equal, wait_for
from harness.ports import new_port

# The chain stalls without v1, so v1 resumes in the very view in which it was interrupted.
NEEDED = {"stakes": (200_000, 100_000, 100_000, 100_000)}
# The chain continues without v1, and no epoch ends to jail it.
SPARE = {"parameters": {"consensus.epochLength": 40_000}}


class Signer:
    def __init__(self, cluster, flags="", name="signer", host="127.0.0.1"):
        self.cluster, self.name, self.port = cluster, name, new_port()
        self.home = cluster.directory / name
        self.host, self.wrapper = host, []
        self.process = self.monitor = None
        self.address = self.output(
            f"init --genesis genesis.json --listen {host}:{self.port} {flags}"
        )
        self.id = self.address.split("@")[0]

    @classmethod
    def import_keys(cls, node, file="exported.key", **options):
        """Moves a stopped validator's keys to a new signer."""
        node.cluster.output(f"validator export {file} --node-home {node.home}")
        signer = cls(node.cluster, f"--import {file}", **options)
        signer.allow(node)
        return signer

    @classmethod
    def migrate(cls, node):
        return cls.import_keys(node).start()

    @property
    def resume_command(self):
        return f"validator resume --node-home {self.home}"

    def attempt(self, command, **options):
        return self.cluster.attempt(f"signer {command} --home {self.home}", **options)

    def output(self, command):
        return self.attempt(command, check=True).stdout.strip()

    def connect(self, node, address=None):
        """Returns the node's client ID."""
        address = address or self.address
        return self.cluster.output(f"signer connect {address} --node-home {node.home}")

    def allow(self, node):
        client = self.connect(node)
        self.output(f"allow {node.name} {client}")
        return client

    def configure(self, failover):
        """Also enables `health` and `metrics`, from the next start."""
        self.monitor = self.monitor or f"{self.host}:{new_port()}"
        self.output(f"configure --failover {failover} --metrics-listen {self.monitor}")

    def status(self, flags=""):
        return json.loads(self.output(f"status {flags}"))

    def active(self):
        return json.loads((self.home / "signer.json").read_text())["active"]

    def health(self):
        return json.loads(fetch(f"http://{self.monitor}/healthz")[1])

    def problems(self):
        return {problem["cause"]: problem for problem in self.health()["problems"]}

    def wait_problem(self, cause):
        return wait_for(f"{cause} on {self.name}", lambda: self.problems().get(cause))

    def metrics(self):
        return fetch(f"http://{self.monitor}/metrics")[1]

    def metric(self, name):
        samples = dict(line.rsplit(" ", 1) for line in self.metrics().splitlines())
        return float(samples[f"althing_signer_{name}"])

    def start(self, *flags):
        arguments = [self.cluster.binary, "signer", "start", "--home", self.home, *flags]
        self.process = self.cluster.spawn(self.name, self.wrapper + arguments)

        def listening():
            assert self.process.poll() is None, f"{self.name} exited"
            with socket.create_connection((self.host, self.port)):
                return True

        wait_for(self.name, listening)
        return self

    def stop(self):
        self.process.terminate()
        return self.process.wait(120)

    def kill(self):
        self.process.kill()
        self.process.wait(120)


class Link(socketserver.ThreadingTCPServer):
    """Relays a stopped node's future connections to its signer. Use it in a `with` statement."""

    allow_reuse_address = daemon_threads = True

    def __init__(self, node, signer):
        port = new_port()
        super().__init__(("127.0.0.1", port), None)
        self.target = ("127.0.0.1", signer.port)
        self.losses = deque()  # For each coming reply, whether to lose it and disconnect.
        self.delay = 0  # Seconds, in each direction.
        self.passing = threading.Event()
        self.heal()
        signer.connect(node, f"{signer.id}@127.0.0.1:{port}")
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def __exit__(self, *_):
        self.heal()
        self.shutdown()
        self.server_close()

    def black_hole(self):
        """Holds all data and disconnects until `heal`, so that old requests arrive late."""
        self.passing.clear()

    def heal(self):
        self.passing.set()

    def lose_replies(self, losses):
        self.losses.extend(losses)
        wait_for("the lost replies", lambda: not self.losses)

    def finish_request(self, node, _):
        self.passing.wait()
        with suppress(OSError), socket.create_connection(self.target) as signer:
            for end in (node, signer):
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while True:
                source = select.select([node, signer], [], [])[0][0]
                self.passing.wait()
                data = source.recv(65536)
                if not data or (source is signer and self.losses and self.losses.popleft()):
                    return
                time.sleep(self.delay)
                (node if source is signer else signer).sendall(data)


class Router:
    """Moves the test into a private network for a `with` statement. Needs root."""

    CLONE_NEWNET = 0x4000_0000
    libc = ctypes.CDLL(None)

    def __init__(self, cluster):
        self.cluster, self.hosts, self.rules = cluster, {}, []

    def __enter__(self):
        self.outside = os.open("/proc/self/ns/net", os.O_RDONLY)
        assert self.libc.unshare(self.CLONE_NEWNET) == 0, "network namespaces need root"
        self.ip(["link set lo up"])
        with open("/proc/sys/net/ipv4/ip_forward", "w") as forwarding:
            forwarding.write("1")
        return self

    def __exit__(self, *_):
        assert self.libc.setns(self.outside, self.CLONE_NEWNET) == 0
        os.close(self.outside)

    @staticmethod
    def ip(commands, wrapper=()):
        script = "".join(f"{command}\n" for command in commands)
        subprocess.run([*wrapper, "ip", "-batch", "-"], input=script, text=True, check=True)

    def add_host(self, name):
        """Returns the new host's IP address, and the command that runs a program on it."""
        pid = self.cluster.spawn("hosts", ["unshare", "--net", "sleep", "infinity"]).pid
        namespace, subnet = f"/proc/{pid}/ns/net", f"10.77.{len(self.hosts) + 1}"
        wait_for(name, lambda: not os.path.samefile(namespace, "/proc/self/ns/net"))
        wrapper = ["nsenter", f"--net={namespace}"]
        self.ip([f"link add name {name} type veth peer name line netns {pid}"])
        self.ip([f"address add {subnet}.1/24 dev {name}", f"link set dev {name} up"])
        self.ip([f"address add {subnet}.2/24 dev line", "link set dev line up"], wrapper)
        self.ip(["link set lo up", f"route add default via {subnet}.1"], wrapper)
        self.hosts[name] = f"{subnet}.2"
        return self.hosts[name], wrapper

    def partition(self, node, others):
        """Drops packets silently, in both directions."""
        pairs = [(self.hosts[node.name], self.hosts[other.name]) for other in others]
        rules = [f"from {a} to {b} blackhole" for pair in pairs for a, b in (pair, pair[::-1])]
        self.ip(f"rule add {rule}" for rule in rules)
        self.rules += rules

    def heal(self):
        self.ip(f"rule del {rule}" for rule in self.rules)
        self.rules = []


def add_standby(signer):
    standby = signer.cluster.follower("standby")
    signer.allow(standby)
    return standby


def wait_active(node):
    node.wait(
        "the validator's identity",
        lambda: node.status()["nodeID"] == node.validator("v1")["networkKey"],
    )
    node.wait_voting("v1")
    node.wait("healthy voting", lambda: (health := node.health())["voting"] and health["healthy"])
    equal(node.health()["role"], "validator")


def wait_own_identity(node):
    own = json.loads((node.home / "network.json").read_text())["publicKey"]
    node.wait("its own identity", lambda: node.status()["nodeID"] == own)
    assert own != node.validator("v1")["networkKey"]


def wait_standby(node):
    wait_own_identity(node)
    node.wait_blocks(2)
    expected = {"role": "standby", "healthy": True, "shouldVote": False, "voting": False}
    node.wait("a healthy standby", lambda: node.health().items() >= expected.items())


def assert_unharmed(cluster, operator="v1"):
    cluster.assert_safe()
    validator = cluster.validators[1].validator(operator)
    equal((validator["jail"], validator["downtimes"]), (None, []))


def assert_refused(result, status, text):
    assert result.returncode == status and text in result.stderr, result
