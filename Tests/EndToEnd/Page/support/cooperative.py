"""A chain without genesis names, whose members have profiles, a multisig and proposals."""

import base64
import json

from harness.api import Json
from harness.cluster import Cluster
from harness.expect import equal

MEMBERS = {"alice": "Alice Ash", "nora": "Nora Nyberg", "paul": "Paul Pereira"}
# A chain has the proposals of either `open_votes` or `fund_work`.
ELECTION, SPEND, DRAFT, UNFUNDED = range(1, 5)
BUDGET, GRANT, VESTING, TIMELOCKED, COUNCIL = range(1, 6)
PARAMETERS = {
    "community.name": "Harbour",
    "treasury": "20000000alt",
    "consensus.blockInterval": "20ms",
    "consensus.idleInterval": "5s",
    "consensus.retryInterval": "3s",
    "consensus.epochLength": 4_000,  # No epoch ends, so a busy machine jails nobody.
    "gov.peoplePeriod": "7d",
    "gov.spendSmallPeriod": "7d",
    "gov.spendSmallDelay": "2d",
    "staking.unbonding": "21d",  # It must outlast an election.
}


class Cooperative(Cluster):
    def __init__(self) -> None:
        super().__init__("cooperative")
        self.names: dict[str, str] = {}  # By address or public key.
        self.values: Json = {}  # Other identifiers that routes need.
        self.settings = {"signer.watchMilliseconds": 0, "p2p.connectionsPerHost": 16}

    def launch(self, kind: str, settings: Json) -> None:
        stakes = (100_000,) * (1 if kind == "dev" else 4)
        self.node = self.found(stakes, kind=kind, parameters=PARAMETERS)[0]
        assert not any("name" in each for each in json.loads(self.genesis.read_text())["accounts"])
        self.node.configure(settings)
        self.start()
        equal(self.node.get("chain")["kind"], "main" if kind == "main" else "dev")
        self.admit_members()

    def invite(self, page: str) -> str:
        """Returns an invitation link."""
        file = self.directory / f"links-{self.height()}.csv"
        self.send(f"invite create 3000alt --page {page} --to {file}", "alice")
        return file.read_text().split(",")[-1].strip()

    def admit_members(self) -> None:
        for key, name in MEMBERS.items():
            if key not in self.accounts:
                self.accounts[key] = self.run(f"keys new {key} --unencrypted")["address"]
                self.send(f"send {key} 50000alt", "alice")
            self.describe(key, name)
            self.names[self.run(f"keys show {key}")["publicKey"]] = name
            self.send("stake delegate v1 3000alt", key)
        self.send("account create --keys alice,nora,paul --threshold 2 --name board", "alice")
        self.accounts["board"] = self.run("account show board")["address"]
        self.send("send board 100alt", "alice")
        self.describe("board", "Harbour Board")
        self.send("gov represent add nora=100% --topic treasury", "alice")
        self.send("account guardians alice,nora --delay 7d", "paul")
        self.names |= {self.accounts[node.name]: node.name for node in self.validators}
        self.names[self.node.get("treasury")["address"]] = "Treasury"

    def describe(self, key: str, name: str) -> None:
        self.send(f"account describe --name '{name}' --statement 'For open books.'", key)
        self.names[self.accounts[key]] = name

    def fund_work(self) -> None:
        """Needs a `dev` chain: on a main chain, a timelock lasts at least an hour."""
        milestones = "--milestone design=200alt --milestone launch=800alt"
        for number, proposal in {
            BUDGET: "budget board 1200alt --over 365d --expires 395d --title Payroll",
            GRANT: f"grant paul {milestones} --reviewer alice --expires 180d --title Website",
            VESTING: "vesting alice 500alt --over 730d --title 'Harbour master'",
        }.items():
            self.approve(number, proposal)
        self.advance(7, VESTING, "queued")
        self.advance(2, VESTING, "executed")
        self.approve(TIMELOCKED, "spend nora 40alt --title 'Travel costs'")
        self.send("gov propose election council --seats 2 --threshold 2 --nominations 6d", "alice")
        for key in "nora", "paul":
            self.send(f"gov stand {COUNCIL}", key)
        self.advance(6, COUNCIL, "voting")
        self.advance(1, TIMELOCKED, "queued")
        self.values |= self.send(f"stream pay {BUDGET} nora 20alt --memo March", "board")
        self.send(f"stream approve {GRANT} design", "alice")

    def approve(self, number: int, proposal: str) -> None:
        self.send(f"gov propose {proposal}", "alice")
        self.send(f"gov vote {number} yes", "v1")

    def advance(self, days: int, number: int, status: str) -> None:
        self.warp(days * 86_400)
        self.node.wait(status, lambda: self.node.get(f"gov/proposals/{number}")["status"] == status)

    def open_votes(self) -> None:
        for key in "board", "paul":
            budget = f"gov propose budget {key} 300alt --over 365d --expires 395d"
            (self.directory / f"{key}.json").write_text(
                json.dumps(self.run(f"{budget} --from nora --dry-run"))
            )
        slates = "--option 'Slate A=board.json' --option 'Slate B=paul.json'"
        for sender, command in (
            ("nora", f"propose choice 'Board election' {slates}"),
            ("nora", f"vote {ELECTION} --rank 'Slate A,Slate B,none'"),
            ("nora", "propose budget paul 500alt --over 90d --expires 120d --title 'Fix the pier'"),
            ("nora", f"vote {SPEND} yes --reason Overdue."),
            ("paul", f"vote {SPEND} no"),
            ("paul", f"comment {SPEND} 'Why not 300?'"),
            ("nora", f"comment {SPEND} 'Oak costs more.' --reply-to 1"),
            ("board", f"comment {SPEND} 'We have three quotes.'"),
            ("alice", "propose spend nora 70alt --title Regatta --body 'In **May**.' --discuss 3d"),
            ("paul", "propose text 'Open on Sundays?' --deposit 30alt"),
        ):
            self.send(f"gov {command}", sender)

    def trade(self) -> None:
        self.send("token create gold 1000 --minter nora", "alice")
        pool = self.output("contract deploy pool gold-1 native --from alice -y -q")
        self.send(f"contract call {pool} add 0 --pay 500gold-1 --pay 500alt", "alice")
        self.send("committee create crew --members alice,nora,paul --threshold 2", "nora")
        listed = self.node.get("committees")["items"]
        crew = self.values["crew"] = next(each["address"] for each in listed if not each["elected"])
        self.names[crew] = "crew"
        self.send(f"send {crew} 20alt", "nora")
        self.send(f"send paul 5alt --as {crew}", "nora")
        self.send("stake undelegate v1 100alt", "alice")
        self.send("account recover paul --keys v4", "nora")
        self.send("tx build send paul 5alt --key nora --save payment.json", "board")
        file = base64.urlsafe_b64encode((self.directory / "payment.json").read_bytes()).decode()
        self.values |= self.send("send nora 3alt", "board") | {"pool": pool, "file": file}
