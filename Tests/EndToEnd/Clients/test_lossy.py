"""A user on a bad network does what the errors and hints say, and pays exactly once."""

import re
import unittest
from pathlib import Path

from addresses import address
from cli import net, quiet
from harness.lossy import LossyProxy
from harness.steps import IS_LONG

# Each seed loses both a request and a response among its first submissions.
SEEDS = [7, 1, 4, 8] if IS_LONG else [7]
ATTEMPTS_MAX = 200
NETWORK_ERROR = re.compile(r"error\[(node\.unreachable|http\.504)\]")
SUGGESTED_CHECK = re.compile(r"hint: .*althing tx (wait|status) (\w{64})")


class User:
    def __init__(self, proxy):
        self.proxy = proxy

    def attempt(self, *words):
        return net.attempt(*words, "--node", self.proxy.address)

    def pay(self, *words):
        for _ in range(ATTEMPTS_MAX):
            result = self.attempt(*words)
            if result.returncode == 0 or "already been paid in full" in result.stderr:
                return
            if "repeat this command" in result.stderr:
                continue
            if check := SUGGESTED_CHECK.search(result.stderr):
                if self.was_executed(*check.groups()):
                    return
            else:
                # Nothing warns that the payment may have been made, so the user tries again.
                assert NETWORK_ERROR.search(result.stderr), result
        raise AssertionError(f"no success in {ATTEMPTS_MAX} attempts: {result}")

    def was_executed(self, command, transaction):
        for _ in range(ATTEMPTS_MAX):
            result = self.attempt(
                "tx", command, transaction, *["--timeout=1s"] * (command == "wait")
            )
            if "unknown" in result.stdout + result.stderr:
                # The advice is to ask a node that has every block, which this one has.
                return False
            if result.returncode == 0 and "pending" not in result.stdout:
                assert command == "wait" or "succeeded" in result.stdout, result
                return True
        raise AssertionError(f"no outcome in {ATTEMPTS_MAX} attempts: {result}")


class LossyNetworkTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        quiet("send", quiet("keys", "new", "lossy", "--unencrypted"), "3000alt", "--from", "alice")

    def user(self, seed, rate):
        proxy = self.enterContext(LossyProxy(net.node, seed, rate))
        proxy.submission_rate = 0.7
        return User(proxy)

    def check_paid_once(self, payees, proxy):
        # A second payment that is still pending would be final before this one.
        quiet("send", "alice", "1alt", "--from", "lossy")
        for payee in payees:
            (balance,) = net.get(f"accounts/{payee}")["balances"]
            self.assertEqual(balance["amount"], "1000000", payee)
        self.assertLessEqual({"request lost", "response lost"}, set(proxy.submissions))

    def test_single_payments(self):
        # With a short timeout, or without waiting, the outcome is left to the user.
        variants = [["--wait", "none"], ["--timeout", "1ms"], []] * (4 if IS_LONG else 1)
        for seed in SEEDS:
            with self.subTest(seed=seed):
                user = self.user(seed, rate=0.1)
                payees = [address(10_000 + 100 * seed + n) for n in range(len(variants))]
                for payee, flags in zip(payees, variants, strict=True):
                    user.pay("send", payee, "1alt", "--from", "lossy", *flags)
                self.check_paid_once(payees, user.proxy)

    def test_list_of_several_transactions(self):
        for seed in SEEDS:
            with self.subTest(seed=seed):
                user = self.user(seed, rate=0.05)
                payees = [address(20_000 + 1000 * seed + n) for n in range(260 if IS_LONG else 130)]
                Path("lossy.csv").write_text("".join(f"{payee},1\n" for payee in payees))
                user.pay("send", "--csv", "lossy.csv", "--from", "lossy")
                self.check_paid_once(payees, user.proxy)
