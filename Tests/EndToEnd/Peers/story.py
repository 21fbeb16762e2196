"""The story of Tests/EndToEnd/Peers/check. This process's network namespace is the router."""

import os
import shutil
import socket
import subprocess
import time
from pathlib import Path

from harness.binary import REPOSITORY
from harness.cluster import Cluster
from harness.node import Node
from harness.steps import play

GENESIS = REPOSITORY / "Genesis/devnet.json"
# Each half is a /20, so that one rule parts them.
LOWER, UPPER = list(range(1, 16)), list(range(17, 32))
HALVES = ("10.77.0.0/20", "10.77.16.0/20")
# The genesis names the only validator at a loopback address, which helps nobody here.
KNOWN, VALIDATOR = LOWER[0], UPPER[-1]

machines = {}


def run(*words, **options):
    subprocess.run([str(word) for word in words], check=True, text=True, **options)


def address(node):
    return f"10.77.{node}.2"


def make(cluster, node, genesis):
    name = f"node{node}"
    run("ip", "-batch", "-", input=f"""netns add {name}
        link add {name} type veth peer name line netns {name}
        address add 10.77.{node}.1/24 dev {name}
        link set {name} up\n""")
    run("ip", "-netns", name, "-batch", "-", input=f"""link set lo up
        address add {address(node)}/24 dev line
        link set line up
        route add default via 10.77.{node}.1\n""")
    machines[node] = Node(cluster, name, "0.0.0.0:26700", f"{address(node)}:7070")
    machines[node].wrapper = ["ip", "netns", "exec", name]
    machines[node].init(f"--genesis '{genesis}'")


def start(node):
    machines[node].start(f"--set p2p.known={address(KNOWN)}:26700", wait=False)


def peers(node):
    """The nodes that it is connected to."""
    found = [(int(peer["address"].split(".")[2]), peer["direction"] == "inbound")
             for peer in machines[node].get("peers?limit=100")["items"]]
    called = {other for other, is_inbound in found if not is_inbound}
    assert len(called) <= 12, f"node {node} has called {called}"
    return {other for other, _ in found}


def wait(what, nodes, holds, since=None):
    since = since or time.monotonic()
    for node in nodes:
        machines[node].wait(what, lambda: holds(node))
    print(f"-- {what}: {time.monotonic() - since:.0f} s", flush=True)


def partition(change):
    for one, other in (HALVES, reversed(HALVES)):
        # The router itself goes on reaching everybody.
        for node in LOWER if one == HALVES[0] else UPPER:
            run("ip", "rule", change, "iif", f"node{node}", "to", other, "blackhole")


def blocks_reach(nodes, what):
    above = machines[VALIDATOR].height()
    wait(what, nodes, lambda node: machines[node].height() > above)


def discover(cluster):
    cluster.settings = {}  # Discovery must work with the default connection limits.
    # Without the published keys beside it a genesis makes a node that only follows.
    plain = shutil.copy(GENESIS, cluster.genesis)
    for node in LOWER + UPPER:
        make(cluster, node, GENESIS if node == VALIDATOR else plain)

    began = time.monotonic()
    for node in LOWER + UPPER:
        start(node)
    wait("each of 30 nodes has 8 peers", LOWER + UPPER, lambda node: len(peers(node)) >= 8, began)
    blocks_reach(LOWER + UPPER, "blocks reach all")

    # A machine with two addresses answers from the one that was asked; the socket takes no other.
    second = f"10.77.{KNOWN}.3"
    run("ip", "-netns", f"node{KNOWN}", "address", "add", f"{second}/24", "dev", "line")
    with socket.socket(type=socket.SOCK_DGRAM) as asker:
        asker.settimeout(2)
        asker.connect((second, 26700))
        head = bytes.fromhex(machines[KNOWN].get("status")["genesisHash"])[:8] + os.urandom(8)
        wait("a question in a datagram is answered", [KNOWN],
             lambda _: asker.send((b"\1" + head).ljust(1232, b"\0"))
             and asker.recv(2000).startswith(b"\2" + head))


def survive_partitions(_):
    partition("add")
    wait("two halves notice that they are apart", LOWER, lambda node: peers(node) <= set(LOWER))
    wait("the other half too", UPPER, lambda node: peers(node) <= set(UPPER))
    partition("delete")
    blocks_reach(LOWER + UPPER, "blocks reach all after the partition")

    # Nobody is told: the lines go dead first.
    partition("add")
    for node in LOWER:
        machines[node].kill()
    wait("the half that is left has 12 peers each, and no others", UPPER,
         lambda node: len(found := peers(node)) >= 12 and found <= set(UPPER))
    blocks_reach(UPPER, "blocks reach them")

    # It listens elsewhere now, so only its file of peers can bring it back.
    node = UPPER[0]
    assert machines[node].stop() == 0
    machines[node].configure({"p2p.listen": "0.0.0.0:26701"})
    start(node)
    wait("a node that starts again without its known address has 8 peers", [node],
         lambda node: len(peers(node)) >= 8)


run("mount", "-t", "tmpfs", "run", "/run")
Path("/proc/sys/net/ipv4/ip_forward").write_text("1")
with Cluster("peers") as cluster:
    play((discover, survive_partitions), cluster, long={survive_partitions})
