"""The devnet commands on a stopped devnet, and after the manual's restart from a snapshot."""

import time
import unittest

from cli import long
from harness.devnet import DAY_MS, DEVNET, Devnet, home


class StoppedDevnet(unittest.TestCase):
    def create(self, flags: str) -> Devnet:
        net = self.enterContext(Devnet("stopped"))
        net.output(f"devnet up --no-start --ports {net.first_port} {flags}")
        return net

    def assert_says(self, net: Devnet, command: str, code: int, pattern: str) -> None:
        result = net.attempt(command)
        self.assertEqual(result.returncode, code, result)
        self.assertRegex(result.stderr, pattern)

    def test_the_faucet_says_how_to_start_it(self) -> None:
        net = self.create("--validators 1")
        self.assert_says(net, "devnet faucet alice", 5, "hint: start the devnet: .* devnet up")

    def test_a_warp_is_reported_and_applies_at_the_next_start(self) -> None:
        net = self.create("--validators 1")
        self.assert_says(net, "devnet warp 7d", 0, "advanced the clocks by 7d; .* devnet up")
        net.output("devnet up")
        self.assertGreater(net.get("blocks/latest")["timeMs"], 1000 * time.time() + 6 * DAY_MS)

    def test_a_warp_under_mainnet_rules_is_refused(self) -> None:
        net = self.create("--rules mainnet")
        self.assert_says(net, "devnet warp 7d", 6, "hint: start the devnet: .* devnet up")


class RestartedDevnet(unittest.TestCase):
    @long
    def test_it_warps_under_mainnet_rules(self):
        net = self.enterContext(Devnet("restarted"))
        net.up(rules="mainnet")
        net.output("devnet kill 3 4")
        last = net.height()
        net.output(f"snapshot create last.snapshot --home {home(1)}")
        net.output(
            f"genesis continue last.snapshot --genesis {DEVNET}/genesis.json"
            " --without validator3,validator4 --write-to new.json"
        )
        net.output("devnet kill 1 2")
        for node in (1, 2):
            net.output(f"snapshot restore last.snapshot --genesis new.json --home {home(node)}")
        net.output("devnet start 1 2")
        net.wait_for_block(last + 2)
        epoch = net.get("status")["epoch"]
        net.output("devnet warp 5h")
        self.assertGreater(net.get("status")["epoch"], epoch)
