"""Choosing a list's columns, with flags or in a terminal, pays nobody twice."""

import os
import subprocess
import unittest
from pathlib import Path

from addresses import address
from cli import net, run


class ColumnTests(unittest.TestCase):
    def test_other_columns_of_a_paid_list_are_noticed(self):
        Path("wallets.csv").write_text(f"old,new,score,due\n{address(8300)},{address(8301)},2,1\n")

        def pay(addresses, amounts, *flags, code=0):
            command = f"send --address-column {addresses} --amount-column {amounts} --from erin"
            return run(command, "--csv", "wallets.csv", *flags, code=code).stderr

        self.assertNotIn("paid twice", pay("old", "due"))
        self.assertIn("bulk.already_paid", pay(1, 4, code=6))
        self.assertIn("bulk.already_paid", pay("old", "score", code=6))
        self.assertIn("line 2 may be paid twice", pay("new", "due", code=6))

    def test_another_name_column_of_an_invited_list_is_noticed(self):
        Path("roster.csv").write_text("Full name,Handle\nUna Berg,una_b\n")
        create = "invite create 5alt --csv roster.csv --from erin --to"
        run(create, "roster-1.csv", "--name-column=handle")
        self.assertIn("in full", run(create, "roster-1.csv", "--name-column=2", code=6).stderr)
        self.assertIn("line 2 may be paid twice", run(create, "roster-2.csv", code=6).stderr)

    def test_a_terminal_asks_for_missing_options(self):
        Path("asked.csv").write_text(
            "holder,posts,due,status\n" + f"{address(8302)},9,1.5000001,open\n" * 2
        )
        run("genesis new --chain-id asked --kind main --output asked.json")
        keyboard, terminal = os.openpty()
        self.addCleanup(os.close, keyboard)
        self.addCleanup(os.close, terminal)
        # A wrong column and the right one; then ignore the status, round down and add up.
        os.write(keyboard, b"7\n3\ny\ny\ny\n")
        subprocess.check_output(
            [net.binary, "genesis", "add-accounts", "asked.csv", "--genesis", "asked.json"],
            stdin=terminal,
            stderr=terminal,
            env=os.environ | {"HOME": str(net.directory)},
            timeout=60,
        )
        self.assertIn('"3000000"', Path("asked.json").read_text())
