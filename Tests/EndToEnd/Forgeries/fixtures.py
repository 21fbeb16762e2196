"""The records and files that only some commands need. Each is created when a command names it."""

import json
from collections.abc import Callable
from functools import cache, cached_property
from pathlib import Path
from string import Formatter
from typing import Self

from Clients.addresses import address
from harness import api
from harness.api import Json
from harness.devnet import DAY_MS
from world import World

TICKS_MAX = 200


class Fixtures:
    """A `property` is new for each command. A `cached_property` is shared."""

    def __init__(self, world: World) -> None:
        self.world, self.files = world, world.directory / "files"

    @classmethod
    @cache
    def of(cls, world: World) -> Self:
        return cls(world)

    def fill(self, arguments: str, node: str) -> str:
        values = self.world.subjects | {"node": node}
        if "{hook_file}" in arguments:
            values["hook_file"] = self.new_file("url", f"{node}/hook")
        for _, name, *_ in Formatter().parse(arguments):
            if name and name.partition("[")[0] not in values:
                values[name] = getattr(self, name)
        return arguments.format(**values)

    def do(self, command: str) -> str:
        """Returns the ID of what the command created."""
        return self.world.output(f"{command} --yes --quiet")

    def new_file(self, suffix: str, text: str | None = None) -> str:
        name = f"files/{len(list(self.files.iterdir()))}.{suffix}"
        if text is not None:
            (self.world.directory / name).write_text(text)
        return name

    def tick_until(self, description: str, condition: Callable[[], object]) -> None:
        for _ in range(TICKS_MAX):
            if condition():
                return
            self.world.tick()
        raise AssertionError(f"{TICKS_MAX} blocks passed without {description}")

    # Transactions

    @property
    def final_hash(self) -> str:
        return self.do("send bob 2alt --from alice")

    @property
    def signed_file(self) -> str:
        self.do(f"send bob 3alt --from alice --write-to {(file := self.new_file('hex'))}")
        return file

    @cached_property
    def multisig(self) -> str:
        self.do("account create --keys carol,dave --threshold 2 --name vault --from carol")
        self.do("send vault 100alt --from carol")
        return "vault"

    @property
    def half_signed_file(self) -> str:
        file = self.new_file("json")
        self.do(f"send bob 4alt --from {self.multisig} --key carol --save {file}")
        return file

    @property
    def fully_signed_file(self) -> str:
        self.do(f"tx sign {(file := self.half_signed_file)} --key dave")
        return file

    @property
    def two_copies(self) -> str:
        first = self.half_signed_file
        second = self.new_file("json", (self.world.directory / first).read_text())
        self.do(f"tx sign {second} --key dave")
        return f"{first} {second}"

    @property
    def short_list(self) -> str:
        return self.new_file("csv", "address,amount\nerin,1\nfrank,2\n")

    @property
    def long_list(self) -> str:
        """Two transactions: a node may not move a row from one to the other, or repeat either."""
        rows = "".join(f"{address(number)},1\n" for number in range(65))
        return self.new_file("csv", f"address,amount\n{rows}")

    @property
    def paid_list(self) -> str:
        self.do(f"send --csv {(file := self.short_list)} --memo Paid --from heidi")
        return file

    # Accounts and contracts

    @property
    def link_file(self) -> str:
        file = self.new_file("csv")
        self.do(f"invite create 50alt --page https://example.org --to {file} --from heidi")
        invitations = self.world.items(f"accounts/{self.world.address('heidi')}/invitations")
        self.world.keys |= {each["key"] for each in invitations}
        return file

    @property
    def invitation(self) -> str:
        return self.world.output("invite list --from alice --quiet").split()[0]

    @property
    def ambiguous_symbol(self) -> str:
        """Its second token is the last in the asset list, which a `gap` change drops."""
        self.do("send bob 1gold --from alice")  # Only the second token may cause the refusal.
        self.do("token create gold 1000 --from frank")
        self.do(f"send alice 5{self.world.items('assets')[-1]['symbol']} --from frank")
        return "gold"

    @property
    def paused_contract(self) -> str:
        """Paused under version 6, on a chain that has since upgraded to the newest version."""
        contract = self.world.subjects["contracts"][1]
        pause = {"type": "pauseContract", "contract": contract, "duration": 7 * DAY_MS}
        number = self.propose_removed(pause)
        self.do(f"gov vote {number} yes --from validator1,validator2")
        self.passed("upgrade")
        self.tick_until("the upgrade", lambda: self.world.get("chain")["protocolVersion"] > 6)
        assert self.world.get(f"contracts/{contract}")["pausedUntil"], "the pause did not last"
        return contract

    @property
    def vesting_grant(self) -> str:
        contract = self.world.subjects["contracts"][0]
        self.do(f"contract call {contract} grant bob now +1d +2d false --pay 1alt --from frank")
        return f"{contract} grantOf 1"

    @cached_property
    def treasury_contract(self) -> str:
        return self.do("contract deploy vesting --keeper treasury --from frank")

    @property
    def committee_with_due_motion(self) -> str:
        address = self.do("committee create payers --members erin,judy --threshold 2 --from erin")
        self.do(f"send {address} 5alt --from erin")
        motion = self.do(f"send frank 1alt --as {address} --from erin")
        self.do(f"committee approve {motion} --no-execute --from judy")
        return address

    @cached_property
    def elected_committee(self) -> str:
        """Its motions wait for a day."""
        self.queued("appoint council --members erin --threshold 1", "param gov.committeeDelay=1d")
        self.world.play("devnet warp 22h\ndevnet warp 10s")  # The people track votes for a day.
        self.do("send council 50alt --from erin")
        return "council"

    @property
    def waiting_motion(self) -> str:
        return self.do(f"send frank 1alt --as {self.elected_committee} --from erin")

    @property
    def contested_motion(self) -> str:
        """A replay cannot change over time, so the suspension must already be open."""
        motion = self.waiting_motion
        path = f"gov/proposals/{self.do('gov propose suspend council --from grace')}"
        self.tick_until("the vote", lambda: self.world.get(path)["status"] == "voting")
        return motion

    @property
    def with_waiting_motion(self) -> str:
        """Adds no argument."""
        return self.waiting_motion and ""

    # Proposals

    @property
    def unfunded_proposal(self) -> str:
        return self.do("gov propose text Someday? --deposit 30alt --from validator3")

    @property
    def revised_draft(self) -> str:
        draft = self.do("gov propose text First --discuss 1d --from validator3")
        self.do(f"gov propose text Second --revises {draft} --from validator3")
        return draft

    @property
    def attached_proposal(self) -> str:
        """A replay cannot change over time, so the node must already know that peers have it."""
        self.world.output("gov attach 1 files/plan.txt")
        return "1"

    @property
    def proposal_file(self) -> str:
        action = {"type": "spend", "payments": [{"recipient": "carol", "amount": "5alt"}]}
        return self.new_file("json", json.dumps({"title": "Gardeners", "actions": [action]}))

    @property
    def bid_list(self) -> str:
        rows = "roof,bob,5\nwell,carol,6\ngate,dave,4\n"
        return self.new_file("csv", f"name,address,amount\n{rows}")

    def funding_round(self) -> str:
        """Its bids have different counts, so that one cannot stand in for another."""
        number = self.do(f"gov propose round 12alt --csv {self.bid_list} --from judy")
        self.do(f"gov vote {number} --for roof,well --from validator1")
        self.do(f"gov vote {number} --for roof --from validator2")
        return number

    @cached_property
    def open_round(self) -> str:
        return self.funding_round()

    @property
    def executed_round(self) -> str:
        number = self.funding_round()
        self.world.play("devnet warp 181m\ndevnet warp 61m")
        assert self.world.get(f"gov/proposals/{number}")["status"] == "executed", "no bid won"
        return number

    def propose_removed(self, action: Json) -> str:
        """Has the node build a proposal whose action the CLI no longer offers."""
        proposal = {"type": "submitProposal", "title": "Old", "body": "", "actions": [action]}
        proposal |= {"conditions": [], "deposit": "100000000"}
        intent = {"sender": self.world.address("alice"), "actions": [proposal]}
        built = api.post(self.world.node, "txs/build", intent)
        shared = {"format": "althing-transaction-1", "transaction": built["unsigned"]}
        shared |= {"genesisHash": self.world.get("chain")["genesisHash"], "signatures": []}
        self.do(f"tx sign {(file := self.new_file('json', json.dumps(shared)))} --key alice")
        self.world.output("tx wait", self.world.output(f"tx submit {file} --quiet"))
        return str(built["simulation"]["proposals"][0]["id"])

    def queued(self, *proposals: str) -> str:
        """Returns the last one's number."""
        for proposal in proposals:
            number = self.do(f"gov propose {proposal} --from alice")
            self.do(f"gov vote {number} yes --from validator1,validator2")
        self.world.play("devnet warp 181m")
        return number

    def passed(self, *proposals: str) -> str:
        number = self.queued(*proposals)
        self.world.play("devnet warp 61m")
        return number

    @property
    def executed_proposal(self) -> str:
        return self.passed("spend bob 1alt")

    @cached_property
    def queued_proposal(self) -> str:
        return self.queued("param staking.minDelegation=2alt")

    @property
    def failed_proposal(self) -> str:
        """An earlier spend uses up the outflow limit, which grows after the automatic retries."""
        self.do(funding := "send treasury 500gold-1 --from alice")
        number = self.passed("spend bob 140gold-1", "spend carol 140gold-1")
        path = f"gov/proposals/{number}"
        self.tick_until("the retries", lambda: self.world.get(path)["failure"]["attempts"] == 4)
        self.do(funding)
        return number

    def stream(self, proposal: str) -> str:
        self.passed(proposal)
        return max(each["id"] for each in self.world.items("streams"))

    @cached_property
    def budget(self) -> str:
        return self.stream("budget bob 50alt --expires 90d")

    @property
    def recallable_stream(self) -> str:
        return self.stream("stream bob 50alt --over 365d")

    @cached_property
    def mintable_asset(self) -> str:
        self.passed("create-asset tin --mintable")
        return "tin"

    @property
    def paused_module(self) -> str:
        self.passed("pause contracts 1d")
        return "contracts"

    @property
    def scheduled_upgrade(self) -> str:
        self.passed(f"upgrade future {'ab' * 32} --from-epoch 900 --until-epoch 950")
        return "future"

    # Validators

    @property
    def node_home(self) -> str:
        """Of a node that never starts."""
        home = self.new_file("node")
        moniker, genesis = f"node{Path(home).stem}", self.world.home / "genesis.json"
        self.world.output(f"init --home {home} --moniker {moniker} --genesis", genesis)
        return home

    @property
    def next_key_proof(self) -> str:
        file, operator = self.new_file("json"), self.world.address("validator4")
        home = self.world.home / "validator4"
        self.world.output(
            f"validator prove --next --operator {operator} --write-to", file, "--node-home", home
        )
        return file

    @property
    def rotated_home(self) -> str:
        """The validator is new, so no validator set contains its first key."""
        home = self.node_home
        self.do(f"validator create --node-home {home} --self-bond 1000alt --from erin")
        self.do(f"validator rotate-key --node-home {home} --from erin")
        return home

    @cached_property
    def absent_operator(self) -> str:
        self.do(f"validator create --node-home {self.node_home} --self-bond 1000alt --from dave")
        return "dave"

    def wait_for_jail(self) -> None:
        path = f"validators/{self.world.address(self.absent_operator)}"
        self.tick_until("the jail", lambda: self.world.get(path)["jail"])

    @property
    def jailed_operator(self) -> str:
        """Its jail period has ended."""
        self.wait_for_jail()
        self.world.play("devnet warp 5m")
        return self.absent_operator

    @property
    def escrow(self) -> str:
        """Downtime is slashed from the third offence. A proposal has three minutes to name it."""
        self.wait_for_jail()
        earlier = {each["id"] for each in self.world.items("staking/escrows")}
        for _ in range(3):
            self.do(f"validator unjail --from {self.jailed_operator}")
            self.wait_for_jail()
            if new := {each["id"] for each in self.world.items("staking/escrows")} - earlier:
                return new.pop()
        raise AssertionError("three offences were not slashed")

    @property
    def refunded_operator(self) -> str:
        self.queued(f"return-stake {self.escrow}")
        self.world.play("devnet warp 22h\ndevnet warp 10s")  # The people track votes for a day.
        return self.absent_operator
