"""Injects a plan's faults, and audits the chain. Only this module knows what really happened."""

import shutil
import signal
import time
from pathlib import Path

import bug
from community import DAY, Community
from crew import Crew
from faults import Faults
from harness.api import items
from harness.expect import DEADLINE_SECONDS, equal, wait_for
from harness.node import Node

ALT = 1_000_000
CLOCK_SECONDS = {"slow": -8, "fast": 8, "step": 3600}
PARAMETERS = {
    "consensus.blockInterval": "150ms",
    "consensus.idleInterval": "150ms",
    "consensus.leaderTimeoutExtra": "500ms",
    "consensus.advanceTimeoutExtra": "500ms",
}
LONG_EPOCHS = {"consensus.epochLength": 3600}  # No epoch ends, so nobody is jailed.


class Hosts:
    """The machines, as far as their operators can act on them."""

    def __init__(self, faults: Faults) -> None:
        self.down = {}  # Node -> whether its operator can bring the host back.
        self.faults = faults

    def repair(self, node):
        """Returns whether the host is up."""
        if self.down.get(node):
            del self.down[node]
            node.start(wait=False)
        return node not in self.down


class World:
    def __init__(self, cluster, kind, is_drill):
        self.cluster, self.kind, self.faults = cluster, kind, Faults(cluster)
        self.hosts = Hosts(self.faults)
        self.nodes = cluster.found(
            kind=kind,
            parameters=PARAMETERS | (LONG_EPOCHS if kind == "main" else {}),
            settings={"disk.keep": "archive", "snapshots.interval": 0},
            treasury=1000,
        )
        self.payee = cluster.run("keys new payee --unencrypted")["address"]
        self.payments = []  # Heights and amounts that no restart may undo.
        self.crew = Crew(cluster, self.hosts)
        for node in self.nodes:
            self.faults.attach(node)
        cluster.start()
        self.community = Community(cluster) if is_drill else None
        self.crew.back_up(self.nodes)

    def named(self, names):
        return [node for node in self.nodes if node.name in names]

    def play(self, plan):
        self.cluster.record(f"# {plan}")
        crew, hosts = self.crew, self.hosts
        crew.mistakes, self.faults.seed = set(plan.mistakes), plan.interruptions
        good = {"before": self.pay()}
        crew.rotate(self.named(plan.rotations), plan.switch_key)
        good["after"] = self.pay()
        if plan.exploit:
            self.pay()
        self.cluster.assert_safe()

        for node in self.named(plan.duplicate_key):
            self.duplicate_key(node)
        if plan.migrations:
            self.migrate(self.named(plan.migrations))
        if plan.clock_step:
            self.step_clocks()
        for node in self.named(plan.second_start):
            self.start_twice(node)

        if plan.moved_stake:
            source = plan.long_outages[0]
            target = next(node.name for node in self.nodes if node.name not in plan.long_outages)
            self.cluster.send(f"stake delegate {source} 1000alt", "alice")
            self.cluster.send(f"stake redelegate {source} {target} all", "alice")
        for node in self.named(plan.clocks):
            self.faults.set_clock(node, CLOCK_SECONDS[plan.clocks[node.name]])
        if plan.exploit:
            crew.halt(self.cluster.height() + 20)
        for node in self.named(plan.lost_disks + plan.short_outages + plan.long_outages):
            node.kill()
            if node.name in plan.lost_disks:
                shutil.rmtree(node.home)
            else:
                hosts.down[node] = node.name in plan.short_outages
        self.lose_keys(self.named(plan.lost_keys))
        if plan.halting_bug:
            self.survive_a_halting_bug()

        crew.restore_homes()
        if plan.exploit:
            self.payments = [each for each in self.payments if each[0] <= good[plan.exploit]]
            crew.restart(good[plan.exploit], "--pause transfers=12h" if plan.pause else "")
        crew.recover()
        if plan.pause:
            self.cluster.expect_error(f"send {self.payee} 1alt --from alice --yes", "paused")
        if hosts.down:
            hosts.down = dict.fromkeys(hosts.down, True)
            for node in list(hosts.down):
                hosts.repair(node)
            crew.recover()
        crew.renew_backups()
        self.cluster.assert_safe()
        if self.community:
            self.community.balance_the_books()

    def start_twice(self, node: Node) -> None:
        """The operator moves `data` aside and starts the node, forgetting that it still runs."""
        data, aside = node.home / "data", node.home / "data.old"
        data.rename(aside)
        self.expect_refusal(node.home, "in use by another process")
        assert not (data / "db/LOCK").exists(), "a refused start created a database"
        self.crew.stop([node])
        shutil.rmtree(data, ignore_errors=True)  # The first node may write its markers there.
        aside.rename(data)
        node.output("db check")
        node.start()
        self.crew.recover()

    def duplicate_key(self, node: Node) -> None:
        """The original votes on after a disk snapshot. Then the operator keeps only the copy."""
        twin = Node(self.cluster, f"twin{next(self.crew.numbers)}")
        node.process.send_signal(signal.SIGSTOP)
        shutil.copytree(node.home, twin.home, symlinks=True)
        node.process.send_signal(signal.SIGCONT)
        addresses = {"p2p.listen": twin.peer, "api.listen": twin.host}
        twin.configure(addresses | {"signer.watchMilliseconds": 10_000})
        # Peers keep one connection for a network key, so beside the original it may hear nothing.
        node.wait_blocks(12)
        node.kill()
        self.expect_refusal(twin.home, "node.keyInUse")
        # The original settings have no startup check, so only the home can remember the duplicate.
        shutil.copy(node.home / "althing.toml", twin.home)
        shutil.rmtree(node.home)
        twin.home.rename(node.home)
        node.start(wait=False)
        equal(node.wait_exit(), 70)
        assert "Listening for peers" not in node.log(), "the restart forgot the duplicate key"
        self.crew.recover()

    def migrate(self, nodes: list[Node]) -> None:
        self.cluster.assert_safe()
        homes, last = [node.home for node in nodes], max(self.cluster.hashes)
        self.crew.migrate(nodes)
        for node, home in zip(nodes, homes, strict=True):
            self.expect_refusal(home, "validator.exported")
            equal(node.get(f"blocks/{last}")["hash"], self.cluster.hashes[last])
        self.crew.recover()

    def step_clocks(self) -> None:
        """A `dev` chain follows the step, and stalls once it is corrected. Others ignore it."""
        restarts, is_main = len(self.crew.restarts), self.kind == "main"
        for offset in CLOCK_SECONDS["step"], 0:
            for node in self.nodes:
                self.faults.set_clock(node, offset)
            for node in self.nodes:
                if is_main == bool(offset):
                    node.wait_problem("clock")
                    equal(node.health()["healthy"], False)
                if is_main or offset:
                    node.wait_blocks(5)
                if is_main:
                    assert node.get("blocks/latest")["timeMs"] < 1000 * (time.time() + 30)
        self.crew.recover()
        equal(len(self.crew.restarts) > restarts, not is_main)

    def expect_refusal(self, home: Path, message: str) -> None:
        name = f"refused{next(self.crew.numbers)}"
        process = self.cluster.spawn(name, [self.cluster.binary, "node", "start", "--home", home])
        process.wait(DEADLINE_SECONDS)
        log = (self.cluster.directory / f"{name}.log").read_text()
        assert process.returncode and message in log, log[-2000:]

    def lose_keys(self, nodes: list[Node]) -> None:
        for node in nodes:
            node.kill()
        for node in nodes:
            (node.home / "signer/signed-votes").unlink()
            for home in node.home, self.crew.backups[node]:
                (home / "signer/consensus.json").unlink()
            node.start()

    # Remedy for ALT-29.
    def survive_a_halting_bug(self) -> None:
        cluster, crew, community = self.cluster, self.crew, self.community
        fatal = community.approve("create-asset gold --mintable")
        community.pass_days_until(fatal, "queued")
        # A dry run would also crash, so the faulty release arrives as the timelock ends.
        crew.stop(self.nodes)
        cluster.binary = bug.plant(cluster.binary, cluster.directory / "faulty")
        cluster.warp(3 * DAY)
        for _ in range(2):  # Restarting the nodes does not help.
            for node in self.nodes:
                node.binary = cluster.binary
                node.start(wait=False)
            wait_for("the loss of the quorum", lambda: not self.has_quorum())
            equal({node.wait_exit() for node in self.nodes if not node.running}, {-signal.SIGILL})
            crew.stop(self.nodes)

        crew.stop_crash_loop()
        crew.restart(amendments=f"--cancel {fatal}")
        crew.recover()
        community.pass_days(3)
        equal((community.status(fatal), len(community.items("assets"))), ("cancelled", 1))
        before = community.balance("v1")
        cluster.send(f"gov claim {fatal}", "v1")
        assert community.balance("v1") > before, "the deposit was not refunded"

    def has_quorum(self) -> bool:
        """Counts power, because after a restart one validator can hold more than a third."""
        if not (running := self.cluster.running()):
            return False
        # A lagging node may still report the seats of the previous epoch.
        observer = max(running, key=lambda node: node.status()["height"])
        seats = [seat for node in running if (seat := observer.validator(node.name)["seat"])]
        power = sum(int(seat["power"]) for seat in seats)
        return bool(seats) and 3 * power > 2 * int(seats[0]["totalPower"])

    def pay(self):
        """Returns a height that every node has."""
        amount = 2 ** len(self.payments)
        height = int(self.cluster.send(f"send {self.payee} {amount}alt", "alice")["height"])
        self.payments.append((height, amount * ALT))
        for node in self.nodes:
            node.wait_height(height)
        return height

    def audit(self):
        self.pay()
        for node in self.nodes:
            equal(node.status()["genesisHash"], self.crew.genesis)
            node.wait("full health", lambda node=node: node.health()["healthy"])
            node.wait_blocks(2)
            # A pruning node keeps a block's state for only a few seconds, so a read can fail.
            balances, supply = node.wait("the books", lambda node=node: latest_books(node))
            equal(sum(balances.values()), supply)
            equal(balances[self.payee], sum(amount for _, amount in self.payments))
            # The export fails unless its entries lead from the opening to the closing balance.
            for account in "treasury", self.payee:
                self.cluster.output(f"account history {account} --csv -", node=node)
            equal(node.validator()["jail"], None)
            node.output("db check")
        self.cluster.assert_safe()


def latest_books(node: Node) -> tuple[dict[str, int], int]:
    """The balances by account and the supply, at the same block."""
    height = node.height()
    held = items(node.api, "assets/0/holders", at=height)
    (supply,) = node.get(f"supply?at={height}")["items"]
    return {each["account"]: int(each["balance"]) for each in held}, int(supply["supply"])
