"""Account keys in a real ssh-agent, from key files and from SoftHSM."""

import os
import re
import socket
import socketserver
import struct
import subprocess
import threading
import unittest
from pathlib import Path

from addresses import address
from cli import net, run, value
from harness.expect import wait_for

DRIVER = "/usr/lib/softhsm/libsofthsm2.so"
SIGN = 13


def string(data):
    return struct.pack(">I", len(data)) + data


def strings(data):
    while data:
        end = 4 + int.from_bytes(data[:4], "big")
        yield data[4:end]
        data = data[end:]


def receive(connection):
    size = int.from_bytes(connection.recv(4, socket.MSG_WAITALL), "big")
    return connection.recv(size, socket.MSG_WAITALL)


class HardwareKeys(unittest.TestCase):
    def start_agent(self, name):
        self.path = net.directory / f"{name}.sock"
        self.environment = {
            "PATH": os.environ["PATH"],
            "SSH_AUTH_SOCK": str(self.path),
            "SSH_ASKPASS": str(net.directory / "pin"),
            "SSH_ASKPASS_REQUIRE": "force",
            "SOFTHSM2_CONF": str(net.directory / "softhsm.conf"),
        }
        self.agent = net.spawn("agent", ["ssh-agent", "-D", "-a", self.path], self.environment)
        wait_for("the agent", self.path.exists)

    def stop_agent(self):
        self.agent.terminate()
        self.agent.wait()

    def tool(self, command):
        return subprocess.check_output(["sh", "-ec", command], env=self.environment, text=True)

    def add_key(self, name, kind):
        self.tool(f"ssh-keygen -q -N '' -t {kind} -f {name}; ssh-add -q {name}")

    def intercept(self, name):
        """Returns the socket of a proxy whose signing replies come from `self.change`."""

        def ask(request):
            with socket.socket(socket.AF_UNIX) as agent:
                agent.connect(str(self.path))
                agent.sendall(string(request))
                return receive(agent)

        def handle(connection, *_):
            request = receive(connection)
            connection.sendall((self.change if request[0] == SIGN else string)(ask(request)))

        self.change = string
        server = self.enterContext(socketserver.UnixStreamServer(f"{name}.proxy", handle))
        threading.Thread(target=server.serve_forever, args=[0.05], daemon=True).start()
        self.addCleanup(server.shutdown)
        return f"{name}.proxy"

    def move_account(self, name, keys):
        run("keys new --unencrypted", name)
        run("send --from alice", name, "200alt")
        run(f"account authority --keys {keys} --threshold 1 --from {name} --yes")

    def test_a_p256_key_in_softhsm(self):
        Path("tokens").mkdir()
        Path("softhsm.conf").write_text(f"directories.tokendir = {net.directory}/tokens\n")
        Path("pin").write_text("#!/bin/sh\necho 1234\n")
        Path("pin").chmod(0o700)
        self.start_agent("hsm")
        self.tool(f"""softhsm2-util --init-token --free --label card --pin 1234 --so-pin 5678
            openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out card.pem
            softhsm2-util --import card.pem --token card --label card --id 01 --pin 1234
            rm card.pem; ssh-add -q -s {DRIVER}""")
        linked = value("keys link card --agent", self.path)
        self.assertEqual((linked["address"], linked["publicKey"][:5]), (None, "p256:"))
        run("keys new --unencrypted paper")
        self.move_account("holder", "card,paper")
        self.assertIn("may need a touch", run("send bob 1alt --from holder --key card").stderr)
        # About half of all signatures have a high s.
        for _ in range(8):
            run("send bob 1alt --from holder --key card --write-to -")
        for command in ("keys list", "account list", "stake list"):
            run(command)
        net.expect_error("keys export card", "keys.linked")
        net.expect_error("send card 1alt --from alice", "keys.no_address")
        net.expect_error("account authority --keys card --from holder", "confirm.required")
        Path("tokens").rename("unplugged")
        self.assertNotIn("may need a touch", run("send bob 1alt --from holder").stderr)
        pay = "send bob 1alt --from holder --key card"
        run(pay, code=6)
        Path("unplugged").rename("tokens")
        for command in re.findall(r"`(.*?)`", run(pay, code=6).stderr):
            self.tool(command.replace("DRIVER", DRIVER))
        run(pay)
        self.stop_agent()
        net.expect_error(pay, "agent.unreachable")

    def test_an_ed25519_key_among_several_signs_a_file(self):
        self.start_agent("several")
        net.expect_error(f"keys link stick --agent {self.path}", "agent.key_missing")
        self.add_key("first", "ed25519")
        self.add_key("second", "ecdsa")
        net.expect_error(f"keys link stick --agent {self.path}", "agent.several_keys")
        fingerprint = self.tool("ssh-keygen -lf first").split()[1]
        link = f"keys link stick --agent {self.path} --fingerprint {fingerprint}"
        self.assertIn("SSH_AUTH_SOCK", run(link, SSH_AUTH_SOCK=str(self.path)).stderr)
        run("send stick 5alt --from alice")
        self.tool("ssh-add -qD")
        net.expect_error("send bob 1alt --from stick", "agent.key_missing")
        run("send bob 1alt --from stick --save stick.json")
        self.tool("ssh-add -q first")
        run("tx sign stick.json --key stick --yes")
        run("tx wait", value("tx submit stick.json")["hash"])

    def test_only_valid_replies_are_used(self):
        self.start_agent("odd")
        self.add_key("odd", "ecdsa")
        link = f"keys link odd --agent {self.intercept('odd')}"

        def with_numbers(edit):
            def change(reply):
                kind, numbers = strings(reply[5:])
                body = b"".join(string(edit(number)) for number in strings(numbers))
                return string(reply[:1] + string(string(kind) + string(body)))

            return change

        for self.change in (
            lambda reply: string(reply)[:-1],
            lambda reply: string(reply[:-1]),
            lambda _: b"\xff" * 8,
            with_numbers(lambda number: number[:-1]),
            with_numbers(lambda number: b"\1" * 8 + number),
            with_numbers(lambda _: b"\xff" * 32),
        ):
            net.expect_error(link, "agent.invalid_reply")
        self.change = with_numbers(lambda number: bytes(3) + number)
        run(link)

    def test_a_payroll_resumes_after_a_refusal(self):
        self.start_agent("wages")
        self.add_key("wages", "ecdsa")
        run("keys link wages --agent", self.intercept("wages"))
        self.move_account("employer", "wages")
        staff = [address(number) for number in range(8000, 8070)]
        Path("wages.csv").write_text("address,amount\n" + "".join(f"{a},1\n" for a in staff))
        replies = [lambda _: string(b"\5"), string]
        self.change = lambda reply: replies.pop()(reply)
        net.expect_error("send --csv wages.csv --from employer", "agent.refused")
        self.change = string
        self.assertIn("resuming", run("send --csv wages.csv --from employer").stderr)
        paid = {net.get(f"accounts/{each}")["balances"][0]["amount"] for each in staff}
        self.assertEqual(paid, {"1000000"})

    def test_a_silent_agent_times_out(self):
        with socket.socket(socket.AF_UNIX) as silent:
            silent.bind("silent.sock")
            silent.listen()
            net.expect_error("keys link silent --agent silent.sock", "agent.timeout")
