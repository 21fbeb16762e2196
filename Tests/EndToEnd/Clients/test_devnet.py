"""The devnet commands still work after the manual's restart from a snapshot."""

import unittest

from cli import long
from harness.devnet import DEVNET, Devnet, home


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
