"""Chain restarts under mainnet rules: amendments, going back, and what members keep."""

import csv
import io
import json
import shutil

from harness.api import items, request
from harness.expect import equal
from harness.proxy import serve
from trials import trial

ALT = 1_000_000
DAY = 86_400
# Only v1 runs: it is a quorum alone.
SOLE = (9_000_000, 1_000, 1_000, 1_000)
FAST = {"consensus.blockInterval": "20ms", "consensus.idleInterval": "20ms"}
BECH32 = "qpzry9x8gf2tvdw0s3jn54khce6mua7l"


def address(number):
    data, check = [number >> 5 * i & 31 for i in reversed(range(51))] + [0], 1
    for value in [3, 3, 3, 3, 0, 1, 12, 20, 8, *data, *[0] * 6]:
        top, check = check >> 25, (check & 0x1FFFFFF) << 5 ^ value
        for i, term in enumerate((0x3B6A57B2, 0x26508E6D, 0x1EA119FA, 0x3D4233DD, 0x2A1462B3)):
            check ^= term * (top >> i & 1)
    data += [(check ^ 0x2BC830A3) >> 5 * i & 31 for i in reversed(range(6))]
    return "alth1" + "".join(BECH32[value] for value in data)


class Payroll:
    """Takes three transactions."""

    command = "send --csv payroll.csv --memo March --from alice --yes"

    def __init__(self, cluster):
        self.cluster, self.payees = cluster, [address(n + 1) for n in range(140)]
        rows = "".join(f"{payee},7\n" for payee in self.payees)
        (cluster.directory / "payroll.csv").write_text("address,amount\n" + rows)

    def pay(self):
        """Returns the heights of its transactions."""
        lines = self.cluster.output(self.command).splitlines()
        return [int(json.loads(line)["height"]) for line in lines]

    def assert_paid_once(self, node):
        held = {each["account"]: each["amount"] for each in items(node.api, "balances")}
        equal({held.get(payee) for payee in self.payees}, {str(7 * ALT)})


def export(node, flags=""):
    (node.cluster.directory / "last.snapshot").unlink(missing_ok=True)
    return json.loads(node.output(f"snapshot create last.snapshot {flags}"))


def restart(cluster, nodes, flags=""):
    """Continues from last.snapshot, and returns the output of `genesis continue`."""
    made = cluster.run(f"genesis continue last.snapshot {flags} --write-to new.json")
    (cluster.directory / "new.json").replace(cluster.genesis)
    cluster.hashes.clear()
    for node in nodes:
        for _ in range(2):  # Repeating it changes nothing.
            node.output("snapshot restore last.snapshot --genesis genesis.json --yes")
    cluster.start(*nodes)
    return made


def follow(cluster, made):
    cluster.output(f"genesis follow --genesis-hash {made['hash']}")


def replace_key(node):
    """Returns the flag for `genesis continue`."""
    file = f"{node.name}-key.json"
    node.cluster.output(
        f"genesis replace-key last.snapshot --validator {node.name} --node-home {node.home} "
        f"--write-to {file}"
    )
    return f"--replace-key {file}"


def statement(cluster, account):
    """The command fails unless the entries lead from the opening to the closing balance."""
    return list(csv.DictReader(io.StringIO(cluster.output(f"account history {account} --csv -"))))


@trial(gate=True)
def go_back_with_amendments(cluster):
    node, *_ = cluster.found(SOLE, kind="rehearsal", settings={"disk.keep": "archive"})
    volume = cluster.directory / "volume"
    (node.home / "data").replace(volume)
    (node.home / "data").symlink_to(volume)
    cluster.start(node)
    cluster.output("invite create 50alt --count 1 --to links.csv --from alice --yes")
    cluster.send("gov propose text --title Kept --body Text", "alice")
    cluster.send("gov comment 1 Before", "v1")
    payroll = Payroll(cluster)
    first, *_ = payroll.pay()
    cluster.send("gov comment 1 Dropped", "v1")
    cluster.output("account show alice --verify")
    node.stop()

    # The new chain must not halt where the old one did.
    node.configure({"node.haltHeight": int(export(node)["height"]) + 1})
    export(node, f"--height {first}")
    cluster.expect_error("genesis continue last.snapshot --cancel 9 --write-to x", "proposal 9")
    flags = f"--retire v2 --pause contracts=1d --cancel 1 {replace_key(node)}"
    made = restart(cluster, [node], flags)
    assert (node.home / "data").is_symlink() and (volume / "db").is_dir()
    shown = cluster.output("genesis check")
    assert all(word in shown for word in ("retires", "new key", "pauses", "cancels")), shown
    equal(node.validator("v2")["status"], "leaving")
    equal(node.get("gov/proposals/1")["status"], "cancelled")
    equal([each["text"] for each in items(node.api, "gov/proposals/1/comments")], ["Before"])

    # No client follows without the hash, or reveals it first.
    refused = [cluster.attempt(each) for each in ("account show alice --verify", "genesis follow")]
    assert "genesis follow" in refused[0].stderr and "dropped" in refused[1].stderr, refused
    assert all(each.returncode and made["hash"][:8] not in each.stderr for each in refused)
    cluster.expect_error(f"genesis follow --genesis-hash {'0' * 64}", "genesis.other_chain")
    with request(f"{node.api}/v1/genesis") as response:
        forged = response.read().replace(b"\x04alth", b"\x04ALTH")
    with serve(lambda asked: asked.reply(200, forged)) as dishonest:
        cluster.expect_error(f"genesis follow --node {dishonest}", "genesis.invalid")
    cluster.expect_error(payroll.command, "light.restarted")
    follow(cluster, made)

    # These use the undone batches' sequences, so only the restart's state shows what was paid.
    for _ in range(3):
        cluster.send("send v1 1alt --verify", "alice")
    equal(len(payroll.pay()), 2)
    payroll.assert_paid_once(node)
    equal([row["kind"] for row in statement(cluster, "alice")].count("transfer"), 140 + 3)

    link = next(csv.DictReader((cluster.directory / "links.csv").open(encoding="utf-8-sig")))
    (cluster.directory / "link").write_text(link["link"])
    accept = "invite accept --link-file link --from v3 --yes"
    cluster.expect_error(accept, "confirm.needed")
    cluster.output(f"{accept} --genesis-hash {made['hash']}")

    node.stop()
    export(node)
    follow(cluster, restart(cluster, [node]))
    cluster.expect_error(payroll.command, "bulk.already_paid")
    shutil.rmtree(volume / "restarts")
    cluster.expect_error(payroll.command, "bulk.unknown")
    payroll.assert_paid_once(node)
    equal([row["kind"] for row in statement(cluster, "alice")].count("transfer"), 140 + 3)
    statement(cluster, "treasury")
    report = cluster.run("query report")
    equal((report["opening"]["height"], report["missing"]), (0, []))


@trial
def withdrawn_motion_reopens(cluster):
    node, *_ = cluster.found(SOLE, kind="rehearsal", settings={"disk.keep": "archive"})
    cluster.start(node)
    cluster.output("committee create crew --members alice,v1 --threshold 2 --from alice --yes")
    cluster.send("send crew 50alt", "alice")
    (cluster.directory / "list.csv").write_text(f"address,amount\n{address(1)},7\n")
    pay = "send --csv list.csv --memo March --as crew --from alice --yes"
    cluster.output(pay)
    opened = node.status()["height"]
    cluster.send("committee withdraw 1", "alice")
    cluster.output(pay)
    node.stop()
    export(node, f"--height {opened}")
    follow(cluster, restart(cluster, [node]))
    equal(node.get("motions/1")["status"], "open")
    cluster.expect_error(pay, "bulk.unknown")


@trial
def half_lost_and_unjailed(cluster):
    first, second, *lost = cluster.found(kind="rehearsal")
    cluster.start()
    first.wait_height(20)
    for node in *lost, first, second:
        node.kill()
    export(first)
    made = restart(cluster, [first, second], "--without v3,v4")
    assert "could halt the chain again 4d" in made["warnings"][0], made
    for node in lost:
        cluster.send("validator unjail", node.name)
    for _ in range(8):
        cluster.warp(DAY / 4)
        first.wait_blocks(16)
    cluster.assert_safe()
    export(first)  # Its time is now ahead of this machine's.
    first.output("snapshot verify last.snapshot")


@trial
def all_keys_lost(cluster):
    nodes = cluster.found()
    cluster.start()
    nodes[0].wait_height(20)
    for node in nodes:
        node.kill()
        (node.home / "signer/consensus.json").unlink()
    export(nodes[0])
    restart(cluster, nodes, " ".join(map(replace_key, nodes)))
    nodes[0].wait_blocks(48)
    cluster.send("send v1 1alt", "alice")
    for node in nodes:
        node.wait_voting()
    cluster.assert_safe()


@trial
def server_lost(cluster):
    """A backup has the old key, but no signing record."""
    node, *_ = cluster.found(SOLE, kind="rehearsal")
    cluster.start(node)
    node.output("backup create backup")
    node.kill()
    shutil.rmtree(node.home)
    node.output("backup restore backup")
    node.output("snapshot create s")
    (cluster.directory / "s").replace(cluster.directory / "last.snapshot")
    restart(cluster, [node], replace_key(node))
    node.wait_blocks(20)


@trial
def go_back_before_a_lost_record(cluster):
    node, *_ = cluster.found((100_000,), kind="dev", settings={"disk.keep": "archive"})
    cluster.start(node)
    node.wait_height(40)
    node.stop()
    (node.home / "signer/signed-votes").unlink()
    node.start("--i-lost-state").wait_blocks(2)
    node.stop()
    export(node, "--height 5")
    cluster.output("genesis continue last.snapshot --write-to new.json")
    switch = "snapshot restore last.snapshot --genesis new.json --yes"
    record = node.home / "signer/signed-votes"
    before = record.read_bytes()
    assert "--never-voted-on-new-chain" in node.attempt(switch, check=True).stderr
    equal(record.read_bytes(), before)
    node.output(f"{switch} --never-voted-on-new-chain")
    node.start()
    node.wait_blocks(20)


@trial
def exploit_noticed_late(cluster):
    """Replays from the genesis, from a backup, and from an earlier restart."""
    parameters = FAST | {"consensus.epochLength": 500}
    settings = {"disk.keep": "archive", "snapshots.interval": 0}
    node, *_ = cluster.found(SOLE, kind="rehearsal", parameters=parameters, settings=settings)
    cluster.start(node)
    node.output("backup create backup")
    payroll = Payroll(cluster)
    first, *_ = payroll.pay()
    root = node.get(f"blocks/{first}")["stateRoot"]
    for height in range(500, 5_001, 500):
        node.wait_height(first + height)
    node.stop()
    cluster.output("snapshot create old.snapshot --home backup")
    for flags in ("--from old.snapshot", ""):
        equal(export(node, f"--height {first} {flags}")["stateRoot"], root)

    follow(cluster, restart(cluster, [node], "--pause assets=7d"))
    later, _ = payroll.pay()
    payroll.assert_paid_once(node)
    root = node.get(f"blocks/{later}")["stateRoot"]
    for height in (500, 1_100):
        node.wait_height(later + height)
    equal(export(node, f"--height {later}")["stateRoot"], root)


@trial
def replay_stops_at_halt_height(cluster):
    node, *_ = cluster.found(SOLE, kind="rehearsal")
    cluster.start(node)
    node.wait_height(15)
    node.stop()
    height = int(json.loads(node.output("db rollback --blocks 10"))["height"])
    node.configure({"node.haltHeight": height + 4})
    node.start(wait=False)
    equal(node.wait_exit(), 6)
    equal(int(export(node)["height"]), height + 4)
    node.configure({"node.haltHeight": 0})
    node.start().wait_height(height + 12)
