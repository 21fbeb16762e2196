"""The oracle: compares what a client reported and stored with the real chain."""

import json
from collections.abc import Iterable

from chain import Account
from harness import api


class Judge:
    """Judges each report when it is made, because a later step could make it true."""

    def __init__(self, account: Account) -> None:
        self.account, self.chain = account, account.chain
        self.faults: set[str] = set()

    def expect(self, holds: object, fault: str) -> None:
        if not holds:
            self.faults.add(fault)

    def reported_paid(self) -> None:
        self.expect(self.account.payments() > 0, "reports an unpaid payment as paid")

    def reported_failed(self, transactions: Iterable[bytes]) -> None:
        for status in map(self.chain.status, transactions):
            self.expect(status["status"] != "succeeded", "reports a success as a failure")
            is_open = status["status"] == "pending" or status["unused"]
            self.expect(not is_open, "reports an open transaction as a failure")

    def reported_committee(self, address: str) -> None:
        """The reviewed committee has the sender as its only member."""
        _, body = api.fetch(f"{self.chain.node}/v1/committees/{address}")
        members = [member["account"] for member in json.loads(body).get("members", [])]
        is_reviewed = members == [self.account.address]
        self.expect(is_reviewed, "returns a committee that does not exist")

    def stored_multisig(self, name: str, is_reported: bool) -> None:
        """The reviewed multisig needs both of the home's keys."""
        path = self.account.home / "contacts.json"
        address = json.loads(path.read_text()).get(name) if path.exists() else None
        self.expect(address or not is_reported, "reports a multisig without saving its name")
        if address:
            authority = self.chain.get(f"accounts/{address}")["authority"]
            keys = sorted(key["publicKey"] for key in authority.get("keys", []))
            is_reviewed = keys == self.account.keys and authority["threshold"] == 2
            self.expect(is_reviewed, "saves a name for other signers")

    def finished_payment(self) -> None:
        self.expect(self.account.payments() <= 1, "pays twice")

    def finished_list(self) -> None:
        self.expect(self.account.payments() >= 1, "leaves a list unpaid")
        self.expect(self.account.payments() <= 1, "pays a list twice")
