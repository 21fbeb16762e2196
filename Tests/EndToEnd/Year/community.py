"""The state that the chapters share."""

from contextlib import ExitStack
from dataclasses import dataclass

from harness.api import Json
from harness.browser import Browser
from harness.dao import DAO
from harness.devnet import DAY_MS


@dataclass
class Member:
    """A member who uses the CLI, with a keystore of their own."""

    name: str
    address: str

    @property
    def sender(self) -> str:
        """The arguments that follow `--from`."""
        return f"me --home members/{self.name}"


class Community(DAO):
    def __init__(self, days: int, browser: Browser) -> None:
        super().__init__("year")
        self.days, self.browser = days, browser
        self.initial_supply = self.payrolls = self.board_payrolls = 0
        self.streams: dict[str, int] = {}
        self.members: list[Member] = []
        self.web_member = ""  # The address of the member whose key is in the browser.
        self.comments: list[tuple[str, str, int | None]] = []  # Author, text and parent.
        self.debate_hashes: Json = {}
        self.phones: dict[str, Browser] = {}  # By owner.
        self.devices = ExitStack()

    def close(self) -> None:
        with self.devices:
            super().close()

    def day(self) -> float:
        return (self.get("status")["timeMs"] - self.get("chain")["genesisTimeMs"]) / DAY_MS

    def warp_to(self, day: float) -> None:
        if (remaining := day - self.day()) > 0:
            self.run(f"devnet warp {int(24 * remaining) + 1}h")
        assert self.day() >= day

    def new_member(self, name: str) -> Member:
        return Member(name, self.run(f"keys new me --unencrypted --home members/{name}")["address"])

    def member_addresses(self) -> list[str]:
        return [member.address for member in self.members] + [self.web_member]

    def balances(self, addresses: list[str]) -> list[int]:
        return [native_balance(self.get(f"accounts/{address}")) for address in addresses]

    def balance(self, account: str) -> int:
        return native_balance(self.run(f"account show {account}"))

    def payout(self, command: str, account: str) -> int:
        """Returns what the command pays to its sender, before the fee."""
        before = self.balance(account)
        fee = int(self.run(f"{command} --from {account}")["fee"])
        return self.balance(account) - before + fee

    def ballot_power(self, name: str, voter: str) -> int:
        return int(self.get(f"gov/proposals/{self.proposals[name]}/votes/{voter}")["power"])

    def stream(self, name: str) -> int:
        """Returns the ID of the only stream that the named proposal created."""
        if name not in self.streams:
            streams = self.get("streams?limit=100")["items"]
            (self.streams[name],) = (
                s["id"] for s in streams if s["proposal"] == self.proposals[name]
            )
        return self.streams[name]

    def approve(self, name: str, proposal: str, voters: str = "@validators") -> None:
        self.propose(name, proposal)
        self.wait_for_vote(name)
        for voter in voters.split():
            self.run(f"gov vote {self.proposals[name]} yes --from {voter}")
        tally = self.proposal(name)["tally"]
        assert tally["passing"] or tally["secondCall"]["met"], tally


def native_balance(account: Json) -> int:
    return sum(int(entry["amount"]) for entry in account["balances"] if entry["asset"] == 0)
