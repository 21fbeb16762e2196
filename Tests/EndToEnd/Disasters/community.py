"""The drill's DAO, whose books must balance from the first genesis on, across every restart."""

from harness import api
from harness.api import Json
from harness.cluster import SETTINGS, Cluster
from harness.dao import ARCHIVE, PRUNED, books
from harness.expect import equal

DAY = 86_400


class Community:
    def __init__(self, cluster: Cluster) -> None:
        """Makes the second validator prune, and grants a stream from the treasury."""
        self.cluster = cluster
        self.archive, self.pruned, *_ = cluster.validators
        # With `items`, these are what `harness.dao.books` reads.
        self.apis = {ARCHIVE: self.archive.api, PRUNED: self.pruned.api}
        self.directory, self.output = cluster.directory, cluster.output
        self.allocations = api.balances(self.archive.api, 0)
        self.pruned.configure({key: SETTINGS[key] for key in ("disk.keep", "snapshots.interval")})
        self.pruned.restart()
        # The CLI adopts the warped clock from its home directory.
        (cluster.directory / "wallet/conditions.json").symlink_to("../conditions.json")
        self.pass_days_until(self.approve("vesting alice 5alt --over 365d"), "executed")
        (self.stream,) = self.items("streams")
        self.pruned.wait_pruned()

    def items(self, path: str, **query: object) -> list[Json]:
        return api.items(self.archive.api, path, **query)

    def status(self, proposal: int) -> str:
        return self.archive.get(f"gov/proposals/{proposal}")["status"]

    def balance(self, name: str) -> int:
        (native,) = self.archive.get(f"accounts/{self.cluster.accounts[name]}")["balances"]
        return int(native["amount"])

    def approve(self, proposal: str) -> int:
        """Submits a proposal, casts two operators' votes, and returns its number."""
        events = self.cluster.send(f"gov propose {proposal}", "v1")["events"]
        number = next(event["proposal"] for event in events if "proposer" in event)
        self.pass_days_until(number, "voting")
        for voter in "v1", "v2":
            self.cluster.send(f"gov vote {number} yes", voter)
        return number

    def pass_days(self, days: int) -> None:
        target = self.time() + days * DAY
        self.cluster.warp(days * DAY)
        self.archive.wait("the warp", lambda: self.time() >= target)
        self.archive.wait_blocks(2)

    def time(self) -> int:
        return self.archive.get("blocks/latest")["timeMs"] // 1000

    def pass_days_until(self, proposal: int, status: str) -> None:
        for _ in range(30):
            if self.status(proposal) == status:
                return
            self.pass_days(1)
        equal(self.status(proposal), status)

    def balance_the_books(self) -> None:
        self.pass_days(1)
        self.cluster.send(f"stream claim {self.stream['id']}", "alice")
        block = self.archive.get("blocks/latest")
        height, period = block["height"], {"untilMs": block["timeMs"] + 1}
        balances = books.state_balances(self, height)
        (supply,) = self.archive.get(f"supply?at={height}")["items"]
        equal(balances.total(), int(supply["supply"]))

        for node in self.archive, self.pruned:  # The period must not end between two pages.
            node.wait_height(height + 1)
        for key in sorted({*self.allocations, *balances}):
            found = books.statement(self, key[0], **period)
            equal((key, found["missing"], found["opening"]["height"]), (key, [], 0))
            assert "unrecorded" not in {item["kind"] for item in found["items"]}, key
            total = self.allocations.get(key, 0) + books.total(found["items"])
            equal((key, total), (key, balances[key]))

        for account in books.TREASURY, books.CONSOLIDATED:
            expected = books.statement(self, account, **period)
            equal(books.statement(self, account, PRUNED, **period), expected)
        books.export(self, "treasury", PRUNED)
