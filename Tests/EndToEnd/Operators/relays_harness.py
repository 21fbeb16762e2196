"""An isolated internet of network namespaces, with the relays of the guide "Hide a validator"."""

import ctypes
import os
import re
import signal
import socket
import subprocess
from contextlib import contextmanager

from harness.binary import REPOSITORY, require
from harness.expect import wait_for

GUIDE = REPOSITORY / "Sources/Manual/Operators/HideAValidator.md"
PEER_PORT, SOCKS_PORT = 26656, 1080
# The addresses of this process, which has one bridge for each network.
OWN_PUBLIC, OWN_PRIVATE = "192.0.2.254", "10.0.0.254"

CLONE_NEWNS, CLONE_NEWNET = 0x20000, 0x40000000
libc = ctypes.CDLL(None)


def from_guide(language):
    (block,) = re.findall(f"```{language}\n(.*?)```", GUIDE.read_text(), re.DOTALL)
    return block


def shell(script, wrapper=()):
    return subprocess.check_output([*wrapper, "sh", "-ec", script], text=True)


def isolate(cluster, records):
    """Moves this process into namespaces that no packet can leave, and serves DNS there."""
    os.environ["RUNLEVEL"] = "1"  # Keeps the packages from starting their services.
    require("iproute2", "nftables", "tcpdump", "dnsmasq-base", "haproxy", "dante-server")
    assert libc.unshare(CLONE_NEWNS | CLONE_NEWNET) == 0, "namespaces need root (CAP_SYS_ADMIN)"
    shell(f"""mount --make-rprivate /
        mkdir -p /run/netns
        mount -t tmpfs none /run/netns
        echo nameserver {OWN_PUBLIC} > /run/netns/.resolver
        mount --bind /run/netns/.resolver /etc/resolv.conf
        ip link set lo up
        ip link add name public up type bridge
        ip link add name private up type bridge
        ip address add {OWN_PUBLIC}/32 dev public
        ip address add {OWN_PRIVATE}/24 dev private
        ip route add default dev public""")
    flags = ["--no-daemon", "--conf-file=/dev/null", "--no-resolv", "--no-hosts", "--local=/#/"]
    flags += [f"--host-record={name},{address}" for name, address in records]
    cluster.spawn("dns", ["dnsmasq", "--log-queries", *flags])
    wait_for("DNS", lambda: socket.gethostbyname(records[0][0]))


class Host:
    """A machine with a direct route to every public address."""

    def __init__(self, name, public, private=None):
        self.name, self.public, self.private = name, public, private
        self.wrapper = ["ip", "netns", "exec", name]
        shell(f"ip netns add {name}")
        self.attach("public", f"{public}/32")
        if private:
            self.attach("private", f"{private}/24")
        self.run("ip link set lo up; ip route add default dev public")

    def attach(self, bridge, address):
        link = f"name {self.name}-{bridge} up master {bridge}"
        shell(f"ip link add {link} type veth peer name {bridge} netns {self.name}")
        self.run(f"ip address add {address} dev {bridge}; ip link set {bridge} up")

    def run(self, script):
        return shell(script, self.wrapper)

    def firewall(self, **rules):
        """Replaces all rules. The keywords are `input` and `output`."""
        chains = "".join(
            f"chain {hook} {{ type filter hook {hook} priority 0; {rule}; }}; "
            for hook, rule in rules.items()
        )
        self.run(f"nft 'flush ruleset; table ip trial {{ {chains} }}'")

    @contextmanager
    def entered(self):
        """Sockets that are created meanwhile belong to this host."""
        with open("/proc/thread-self/ns/net") as own, open(f"/run/netns/{self.name}") as other:
            assert libc.setns(other.fileno(), CLONE_NEWNET) == 0
            try:
                yield
            finally:
                assert libc.setns(own.fileno(), CLONE_NEWNET) == 0


class Relay(Host):
    def __init__(self, cluster, name, public, private):
        super().__init__(name, public, private)
        self.cluster = cluster
        for program in ("haproxy", "dante"):
            text = from_guide(program).replace("198.51.100.1", public)
            text = re.sub(r"10\.0\.0\.1\b", private, text)
            (cluster.directory / f"{name}.{program}").write_text(text)
        self.start()

    def start(self):
        name = self.name
        commands = [f"haproxy -db -f {name}.haproxy", f"danted -f {name}.dante -p {name}.pid"]
        self.processes = [
            self.cluster.spawn(name, [*self.wrapper, "setsid", *command.split()])
            for command in commands
        ]

        def listening():
            assert all(process.poll() is None for process in self.processes), f"{name} exited"
            return all(self.run(f"ss -Hltn sport {port}") for port in (PEER_PORT, SOCKS_PORT))

        wait_for(name, listening)

    @contextmanager
    def killed(self):
        for process in self.processes:
            os.killpg(process.pid, signal.SIGKILL)  # Dante forks its workers.
            process.wait()
        yield
        self.start()

    @contextmanager
    def black_holed(self):
        self.firewall(input="drop", output="drop")
        yield
        self.firewall()

    def forwards(self, host, port):
        """Whether a SOCKS5 request for this name or IPv4 address succeeds."""
        is_name = host[-1].isalpha()
        target = (
            bytes([3, len(host)]) + host.encode() if is_name else b"\1" + socket.inet_aton(host)
        )
        with socket.create_connection((self.private, SOCKS_PORT), timeout=60) as proxy:
            try:
                proxy.sendall(b"\5\1\0")
                proxy.recv(2)
                proxy.sendall(b"\5\1\0" + target + port.to_bytes(2))
                return proxy.recv(10).startswith(b"\5\0")
            except ConnectionError:
                return False
