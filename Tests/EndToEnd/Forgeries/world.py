"""A chain with at least two of every kind of record, so that one can stand in for another."""

import json
import shutil
import threading
from concurrent.futures import ThreadPoolExecutor
from functools import cached_property

from harness.api import Json
from harness.devnet import Devnet
from harness.expect import wait_for

# Each script has its own senders, so the scripts run side by side.
SCRIPTS = [
    """stake delegate validator1 100alt --from alice
    stake undelegate validator1 5alt --from alice
    stake mode validator1 paying --from alice
    token create gold 1000 --minter me --from alice
    account describe --name Alice --from alice
    account grant ivan --may pay,stake,claim,vote --until 30d --daily 5alt --from alice
    account grant judy --may vote --until 30d --daily 1alt --from alice
    gov represent add bob=60% --from alice
    invite create 5alt --page https://example.org --to invited.csv --from alice""",
    """committee create crew --members bob,carol,dave --threshold 2 --from bob
    send crew 100alt --from bob
    send erin 1alt --as crew --from bob
    send erin 2alt --as crew --from bob
    send erin 3alt --as crew --from bob
    committee create desk --members bob,carol --threshold 2 --from bob
    send desk 100alt --from bob
    send erin 4alt --as desk --from bob
    committee approve 4 --no-execute --from carol
    invite create 5alt --page https://example.org --to others.csv --from bob""",
    """contract deploy vesting --keeper me --from frank
    contract deploy vesting --from frank
    account guardians carol,dave --needed 2 --delay 7d --from grace
    account recover grace --keys heidi --from carol
    account authority --keys grace,heidi --threshold 1 --from grace""",
    """gov propose spend bob 5alt --title Roof --body Slate --attach files/plan.txt --from erin
    gov propose choice Logo --option raven --option oak --from erin
    gov propose param staking.inflationMin=8% --discuss 1d --from heidi
    gov propose election board --seats 1 --threshold 1 --term 90d --nominations 2d --from dave
    gov stand 4 --name Erin --from erin
    gov comment 1 Why? --from erin
    gov vote 1 yes --unread --reason Leaks --from validator1
    gov vote 2 --rank oak,raven,none --from validator1""",
]
# Only a dev chain can finish a vote and prune its proposal within a test.
EXECUTED = """gov propose vesting alice 50alt --over 730d --from ivan
    gov propose grant bob --milestone design=20alt --reviewer carol --expires 90d --from judy
    gov vote 5 yes --from validator1
    gov vote 6 yes --from validator1
    gov propose text Picnic? --from frank
    gov propose election panel --seats 1 --threshold 1 --term 90d --nominations 2h --from carol
    gov stand 8 --name Erin --from erin
    devnet warp 181m
    devnet warp 10s
    devnet warp 61m
    gov propose spend bob 6alt --title Gutter --attach files/plan.txt --from erin"""
PARAMETERS = [
    "consensus.blockInterval=20ms",
    "consensus.idleInterval=10s",  # A node keeps only the last 1,000 states.
    "consensus.retryInterval=5s",
    "staking.unbonding=21d",
    "staking.warmUp=0s",
]
# No vote or timelock may end before a test moves the clock.
DEV_PARAMETERS = [
    *(f"gov.{track}Period=3h" for track in ("spendSmall", "spendLarge", "param", "protocol")),
    *(f"gov.{track}Period=3h" for track in ("spendMedium", "fast", "constitution")),
    *(f"gov.{track}Period=1d" for track in ("text", "people")),
    "gov.paramDelay=1h",
    "gov.executionWindow=14d",  # A failed execution must stay open to retries.
    "consensus.epochLength=24",  # A validator is jailed at the end of an epoch.
]


class World(Devnet):
    def __init__(self, kind: str) -> None:
        super().__init__("forgeries")
        self.kind, self.lock, self.is_closed = kind, threading.Lock(), False
        self.is_dev = kind in ("dev", "version 6")

    def close(self) -> None:
        self.is_closed = True
        super().close()

    def populate(self) -> None:
        if self.is_dev:
            self.start_devnet()
        else:
            self.start_testnet()
        self.openapi = self.get("openapi.json")
        (self.directory / "files").mkdir()
        (self.directory / "files/plan.txt").write_text("Replace the slates.")
        with ThreadPoolExecutor() as pool:
            list(pool.map(self.play, SCRIPTS))
        self.old_height = self.height()
        self.play("send bob 900alt --from alice")
        if self.is_dev:
            self.play(EXECUTED)
        wait_for("the streams", lambda: len(self.items("streams")) == 2)

        def listed(path: str, field: str) -> list[str]:
            return [str(item[field]) for item in self.items(path)]

        self.keys = {json.loads(key)["publicKey"] for key in self.output("keys list").splitlines()}
        accounts = [self.address(name) for name in ("alice", "bob", "grace")]
        streams = sorted(self.items("streams"), key=lambda each: each["recipient"] != accounts[0])
        committees = sorted(self.items("committees"), key=lambda each: each["name"])
        contracts = sorted(self.items("contracts"), key=lambda each: not each["keeper"])
        # By the path segment that precedes them.
        self.subjects = {
            "accounts": accounts,
            "assets": listed("assets", "asset"),
            "codes": [contracts[0]["code"]],
            "committees": [each["address"] for each in committees],
            "contracts": [each["address"] for each in contracts],
            "epochs": ["0"],
            "escrows": ["1"],
            "invitations": listed(f"accounts/{accounts[0]}/invitations", "key"),
            "motions": ["1", "4"],
            "params": ["staking.unbonding", "gov.depositBase"],
            "proposals": sorted(listed("gov/proposals", "id")),
            "streams": [str(each["id"]) for each in streams],
            "tables": ["1"],
            "validators": listed("validators", "operator"),
            "votes": [self.address("validator1"), accounts[0]],
        }

    @cached_property
    def help(self) -> Json:
        return json.loads(self.output("--experimental-dump-help"))

    def start_devnet(self) -> None:
        # If one validator had a quorum, nobody would be jailed for missing votes.
        settings = [f"--set={each}" for each in PARAMETERS + DEV_PARAMETERS]
        self.output(f"devnet up --no-start --validators 2 --ports {self.first_port}", *settings)
        if self.kind == "version 6":
            for file in self.home.glob("**/genesis.json"):
                file.write_text(json.dumps(json.loads(file.read_text()) | {"protocolVersion": "6"}))
        self.output("devnet up")

    def start_testnet(self) -> None:
        """Reuses a devnet's keys and validators with a genesis of another kind."""
        self.up(*PARAMETERS, "consensus.epochLength=240", rules="mainnet")
        self.output("devnet down")
        self.environment["ALTHING_HOME"] = str(self.home)
        genesis = json.loads((self.home / "genesis.json").read_text()) | {"kind": "test"}
        if self.kind == "version 4":
            genesis["protocolVersion"] = "4"
        del genesis["rules"]
        for account in genesis["accounts"]:
            del account["name"]
        (self.directory / "genesis.json").write_text(json.dumps(genesis))
        for name in "alice", "bob":
            self.output(f"genesis add-vesting {name} 100000alt --over 730d")
        shutil.copy(self.directory / "genesis.json", self.home)
        for node in self.home.glob("validator*"):
            shutil.copy(self.directory / "genesis.json", node)
            shutil.rmtree(node / "data")
            (node / "data").mkdir()
            (node / "signer/signed-votes").write_text("")
            watch = "--set=signer.watchMilliseconds=0"
            self.spawn(node.name, [self.binary, "node", "start", "--home", node, watch])
        self.wait_for_block(1)

    def play(self, script: str) -> None:
        for line in script.splitlines():
            if "devnet warp" not in line:
                self.output(line, "--yes")
                continue
            # A warp waits for blocks, which an idle chain is slow to produce.
            with self.background(line) as warp:
                while warp.poll() is None:
                    self.tick()

    def tick(self) -> None:
        """Produces a block."""
        self.output("send judy 1alt --from ivan --yes")
