"""Chain restarts under mainnet rules: amendments, going back, and what members keep."""

import csv
import io
import json
import re
import shutil
import time

from harness.api import items, request
from harness.expect import equal, wait_for
from harness.proxy import serve
from procedures_operator import Operator, error_code
from signer_harness import Signer, assert_refused
from trials import trial

ALT = 1_000_000
DAY = 86_400
# Only v1 runs: it is a quorum alone.
SOLE = (9_000_000, 1_000, 1_000, 1_000)
FAST = {"consensus.blockInterval": "20ms", "consensus.idleInterval": "20ms"}
BECH32 = "qpzry9x8gf2tvdw0s3jn54khce6mua7l"


def address(number):
    # Addresses that begin alike would be refused as lookalikes.
    number = number * 3**200 % 2**255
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


def derive(cluster, file, flags=""):
    """Continues from last.snapshot, and returns the command that switches a node."""
    cluster.output(f"genesis continue last.snapshot {flags} --write-to {file}")
    return f"snapshot restore last.snapshot --genesis {file} --yes"


def warnings(node, command):
    return "\n".join(re.findall("warning: .*", node.attempt(command, check=True).stderr))


def resume_command(node):
    return f"validator resume --node-home {node.home} --genesis {node.home}/genesis.json"


def resume(node):
    """Confirms that the key never voted on the restarted chain, and returns the summary."""
    return node.cluster.output(f"{resume_command(node)} --yes -o table")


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
def moved_stake(cluster):
    """Stake that has just left a removed validator keeps its power only by choice."""
    node, *_ = cluster.found(SOLE, kind="rehearsal", settings={"disk.keep": "archive"})
    cluster.start(node)
    cluster.send("stake delegate v2 5000alt", "alice")
    cluster.warp(DAY)
    node.wait_blocks(48)
    start = time.monotonic()
    cluster.send("stake redelegate v2 v3 all", "alice")
    node.stop()
    export(node)
    command = "genesis continue last.snapshot --write-to new.json"
    for option in ("--without", "--retire"):
        refused = cluster.attempt(f"{command} {option} v2")
        assert_refused(refused, 64, "genesis.moved_stake")
        for text in ("ALT to v3", "--keep-moved-stake", "--no-keep-moved-stake"):
            assert text in refused.stderr, refused
        assert not (cluster.directory / "new.json").exists()
    derive(cluster, "unrelated.json", "--without v4")

    saved, powers = node.home.rename(cluster.directory / "saved"), {}
    for choice in ("keep", "no-keep"):
        shutil.copytree(saved, node.home)
        node.output(derive(cluster, f"{choice}.json", f"--without v2 --{choice}-moved-stake"))
        node.start().wait_blocks(48)
        powers[choice] = int(node.validator("v3")["seat"]["power"])
        node.stop()
        shutil.rmtree(node.home)
    equal(powers["keep"], (1_000 + 5_000) * ALT)
    # Otherwise it activates like new stake, by a tenth of all power per day.
    regained = sum(SOLE) * (time.monotonic() - start) / (10 * DAY)
    assert 1_000 <= powers["no-keep"] / ALT < min(1_000 + regained, 6_000), powers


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


# Remedy for ALT-38.
@trial
def go_back_before_a_lost_record(cluster):
    node, *_ = cluster.found((100_000,), kind="dev", settings={"disk.keep": "archive"})
    cluster.start(node)
    node.wait_height(40)
    node.stop()
    (node.home / "signer/signed-votes").unlink()
    node.resume_alone()
    node.start().wait_blocks(2)
    node.stop()
    export(node, "--height 5")
    cluster.output("genesis continue last.snapshot --write-to new.json")
    switch = "snapshot restore last.snapshot --genesis new.json --yes"
    record = node.home / "signer/signed-votes"
    before = record.read_bytes()
    assert resume_command(node) in warnings(node, switch)
    cluster.expect_error(resume_command(node), "confirm.needed")
    equal(record.read_bytes(), before)
    resume(node)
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


@trial(gate=True)
def two_validators_restored(cluster):
    """Neither can resume without the other, so only a restart brings them back."""
    first, second, *lost = nodes = cluster.found()
    cluster.start()
    for node in lost:
        node.output(f"backup create {node.name}-backup")
    for node in nodes:
        node.kill()
    for node in lost:
        shutil.rmtree(node.home)
        node.output(f"backup restore {node.name}-backup")
    export(first)
    switch = derive(cluster, "new.json")

    assert "signing record" not in warnings(first, switch)
    early = cluster.attempt("validator resume --node-home v2 --genesis new.json --yes")
    assert_refused(early, 6, "first run `althing snapshot restore")
    second.output(switch)
    assert "nothing was changed" in resume(second)
    for node in lost:
        assert resume_command(node) in warnings(node, switch)
    refused = lost[0].attempt("node start").stderr
    for node in lost:
        resume(node)
    equal(warnings(lost[0], switch), "")
    cluster.start()
    for node in lost:
        node.wait_voting()
    cluster.assert_safe()
    # `--node` cannot help, because the new chain waits for both.
    equal(error_code(refused), "signer.record_missing")
    assert "--genesis" in refused or "snapshot restore" in refused, refused


@trial
def resume_names_the_restart(cluster):
    """The advice must come while the command waits, not when it gives up."""
    first, _, *lost = cluster.found()
    cluster.start()
    for node in lost:
        node.kill()
    log = cluster.directory / "background.log"
    with cluster.background(f"validator resume --node-home v3 --node {first.api} --yes") as process:
        wait_for("the advice", lambda: "restart the chain instead" in log.read_text())
        assert process.poll() is None and "error[" not in log.read_text(), log.read_text()


def rotate_and_go_back(cluster):
    """Returns the stopped validator, and the archived key that last.snapshot seats."""
    node, *_ = cluster.found(SOLE, kind="rehearsal", settings={"disk.keep": "archive"})
    cluster.start(node)
    good, operator = node.height(), Operator(node, trusted=node)
    operator.rotate()
    operator.wait_switched()
    cluster.output(f"validator switch-key --node-home {node.home}")
    node.stop()
    export(node, f"--height {good}")
    (archived,) = node.home.glob("signer/old-*.json")
    return node, archived


@trial
def go_back_past_rotation(cluster):
    node, archived = rotate_and_go_back(cluster)
    switch = derive(cluster, "new.json")
    warned = warnings(node, switch)
    assert str(archived) in warned and resume_command(node) in warned, warned
    assert "snapshot restore" in node.start().wait_problem("key_missing")["advice"]
    node.stop()
    assert resume_command(node) in warnings(node, switch)
    resume(node)
    equal(warnings(node, switch), "")
    cluster.start(node)
    cluster.follow(node)

    operator = Operator(node, trusted=node)
    operator.rotate()
    operator.wait_switched()
    node.wait_voting()
    cluster.assert_safe()


@trial
def go_back_past_a_deleted_key(cluster):
    node, archived = rotate_and_go_back(cluster)
    archived.unlink()
    assert "genesis replace-key" in warnings(node, derive(cluster, "first.json"))
    switch = derive(cluster, "second.json", replace_key(node))
    equal(warnings(node, f"{switch} --replace-genesis"), "")
    node.start().wait_blocks(40)
    cluster.assert_safe()


def mistaken_restart(cluster):
    """Excludes the only running validator. Returns it, and the command that corrects this."""
    node, *_ = cluster.found(SOLE, kind="rehearsal", settings={"disk.keep": "archive"})
    cluster.start(node)
    cluster.send("gov propose text --title Kept --body Text", "alice")
    cluster.send("gov comment 1 Before", "v1")
    cluster.send("send v2 7alt --memo Rent", "alice")
    node.stop()
    export(node)
    node.output(derive(cluster, "first.json", "--without v1"))
    node.start().stop()
    return node, derive(cluster, "second.json", "--without v2")


def assert_records_kept(node):
    node.cluster.start(node)
    node.cluster.follow(node)
    equal([each["text"] for each in items(node.api, "gov/proposals/1/comments")], ["Before"])
    rows = statement(node.cluster, "alice")
    equal([row["memo"] for row in rows if row["kind"] == "transfer"], ["Rent"])
    assert rows[0]["height"] == "0" and "missing" not in [row["kind"] for row in rows], rows
    node.stop()


@trial
def corrected_restart(cluster):
    node, correct = mistaken_restart(cluster)
    installed = node.home / "genesis.json"
    mistaken = installed.read_bytes()
    assert_refused(node.attempt(correct), 6, "with --replace-genesis")
    equal(installed.read_bytes(), mistaken)
    equal(warnings(node, f"{correct} --replace-genesis"), "")
    assert "has no effect" in warnings(node, f"{correct} --replace-genesis")
    assert_records_kept(node)

    corrected = installed.read_bytes()
    too_late = derive(cluster, "third.json", "--without v3")
    assert_refused(node.attempt(f"{too_late} --replace-genesis"), 6, "has blocks up to")
    equal(installed.read_bytes(), corrected)
    assert_records_kept(node)


@trial
def doctor_names_the_correction(cluster):
    node, correct = mistaken_restart(cluster)
    peer = cluster.validators[1]
    peer.output(correct)
    report = node.attempt(f"doctor --node {peer.start().api} -o table").stdout
    assert "snapshot restore" in report and "--replace-genesis" in report, report


@trial
def interrupted_correction(cluster):
    node, correct = mistaken_restart(cluster)
    correct += " --replace-genesis"
    old = cluster.output("genesis hash --genesis first.json")[:8]
    saved = node.home.rename(cluster.directory / "saved")
    moved = [f"data/chain-{old}", f"data/chain-{old}/db"]
    for sign in ["data/db.new", *moved, f"genesis-{old}.json", "data/discarded"]:
        shutil.copytree(saved, node.home)
        with cluster.background(f"{correct} --home {node.home}") as process:
            while process.poll() is None and not (node.home / sign).exists():
                time.sleep(0.0002)
            process.kill()
        node.output(correct)
        assert_records_kept(node)
        shutil.rmtree(node.home)


@trial
def signer_resumes_on_restart(cluster):
    node, *_ = cluster.found(SOLE, kind="rehearsal")
    signer = Signer.migrate(node)
    node.start().wait_blocks(20)
    node.stop()
    signer.kill()
    (signer.home / "signed-votes").unlink()
    export(node)
    switch = derive(cluster, "new.json")
    node.output(switch)
    assert_refused(cluster.attempt(f"{resume_command(node)} --yes"), 6, "on the signer's machine")

    assert_refused(signer.attempt("resume --genesis new.json"), 6, "confirm.needed")
    assert_refused(signer.attempt("resume --yes"), 64, "--genesis")
    refused = signer.attempt("resume --genesis genesis.json --yes")
    assert_refused(refused, 6, "is not a restart")
    assert_refused(signer.attempt("start"), 6, "signer.record_missing")
    cluster.output(f"{signer.resume_command} --genesis new.json --yes")
    signer.start()
    equal(warnings(node, switch), "")
    node.start().wait_blocks(20)
    cluster.assert_safe()


@trial
def signer_keeps_mark_of_new_chain(cluster):
    """A record that was resumed on the new chain disproves the operator's confirmation."""
    node, peer, *_ = nodes = cluster.found(parameters={"consensus.epochLength": 40_000})
    signer = Signer.migrate(node)
    cluster.start()
    for each in nodes:
        each.stop()
    export(node)
    restart(cluster, nodes)
    node.wait_voting()
    signer.kill()
    record = signer.home / "signed-votes"
    record.unlink()
    signer.output(f"resume --node {peer.api} --yes")
    before = record.read_bytes()
    refused = signer.attempt("resume --genesis genesis.json --yes")
    assert_refused(refused, 6, "signer.resumed_on_chain")
    equal(record.read_bytes(), before)
    signer.start()
    node.wait_voting()
    cluster.assert_safe()


@trial
def doctor_ignores_dropped_epochs(cluster):
    """A copy's record has later epochs than the new chain, but none of the new chain's votes."""
    node, peer, *_ = cluster.found(SOLE, kind="rehearsal", settings={"disk.keep": "archive"})
    node.start().wait_height(100)
    dropped = node.status()["epoch"]
    node.stop()
    export(node, "--height 5")
    switch = derive(cluster, "new.json")
    for each in node, peer:
        each.output(switch)
    shutil.copytree(node.home, cluster.directory / "copy")
    cluster.start(node, peer)

    def verdict(home):
        report = cluster.attempt(f"doctor --home {home} --node {peer.api} -o table").stdout
        # At the start of an epoch, no block has a vote to compare.
        return re.search(r"^\w+ +record +(matches|the chain has votes)", report, re.MULTILINE)

    equal(node.wait("a verdict", lambda: verdict("copy"))[1], "the chain has votes")
    equal(node.wait("a verdict", lambda: verdict(node.home))[1], "matches")
    assert node.status()["epoch"] < dropped, "the new chain has overtaken the dropped one"
