"""A chain under mainnet rules, whose pace and clock the drill controls."""

from contextlib import contextmanager

from harness import api
from harness.cluster import Cluster
from harness.dao import ARCHIVE, PRUNED
from Operators.restart import DAY, FAST

EPOCH = 16
EPOCHS_PER_DAY = 4  # An epoch earns at most six hours of rewards and stake activation.
IDLE_DELAY_MS = 200


class Chain(Cluster):
    def launch(self):
        self.archive, self.pruned, *_ = self.found(
            kind="rehearsal",
            parameters=FAST | {"consensus.epochLength": EPOCH},
            settings={"snapshots.interval": 50 * EPOCH},
            treasury=10_000_000,
        )
        self.archive.configure({"disk.keep": "archive"})
        # The CLI adopts the warped clock from its home directory.
        (self.directory / "wallet/conditions.json").symlink_to("../conditions.json")
        # With `items`, these are what `harness.dao.books` reads.
        self.node, self.apis = (
            self.archive.api,
            {ARCHIVE: self.archive.api, PRUNED: self.pruned.api},
        )
        self.start()
        self.node_ids = [node.status()["nodeID"] for node in self.validators]
        self.set_delay(IDLE_DELAY_MS)

    def items(self, path, **query):
        return api.items(self.node, path, **query)

    def set_delay(self, milliseconds):
        """Network latency slows the blocks, which saves CPU time while members act."""
        self.places = [
            {"node": node, "group": 0, "delayMilliseconds": milliseconds} for node in self.node_ids
        ]
        self.warp(0)

    @contextmanager
    def full_speed(self):
        self.set_delay(0)
        yield
        self.set_delay(IDLE_DELAY_MS)

    def wait_height(self, height):
        for node in self.running():
            node.wait_height(height)

    def pass_days(self, days):
        with self.full_speed():
            for _ in range(days * EPOCHS_PER_DAY):
                self.warp(DAY / EPOCHS_PER_DAY)
                self.wait_height(self.height() + EPOCH)
                # A busy machine can get a running validator jailed.
                for node in self.running():
                    if node.validator()["status"] == "jailed":
                        self.attempt(f"validator unjail --from {node.name} --yes")

    def proposal_status(self, number):
        return self.archive.get(f"gov/proposals/{number}")["status"]

    def approve(self, proposal):
        """Submits a proposal, casts the two lasting operators' votes, and returns its number."""
        events = self.send(f"gov propose {proposal}", "v1")["events"]
        number = next(event["proposal"] for event in events if "proposer" in event)
        self.pass_days_until(number, "voting")
        for voter in "v1", "v2":
            self.send(f"gov vote {number} yes", voter)
        return number

    def pass_days_until(self, proposal, status):
        for _ in range(15):
            if self.proposal_status(proposal) == status:
                return
            self.pass_days(1)
        raise AssertionError(f"proposal {proposal} is {self.proposal_status(proposal)}")

    def balance(self, name):
        return int(self.archive.get(f"accounts/{self.accounts[name]}")["balances"][0]["amount"])

    def time(self):
        return self.archive.get("blocks/latest")["timeMs"] / 1000
