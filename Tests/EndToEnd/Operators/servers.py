"""Ordinary server conditions: full disks, containers, volumes, mail servers and restarts."""

import json
import os
import re
import shutil
import socketserver
import subprocess
import threading
from contextlib import contextmanager

from harness.expect import equal, wait_for
from harness.ports import new_host
from harness.proxy import serve
from trials import trial

PARAMETERS = {"consensus.epochLength": 100_000, "consensus.idleInterval": "1s"}
USER = 10001


def sole_validator(cluster):
    settings = {"disk.keep": "archive"}
    (node,) = cluster.found((100_000,), kind="dev", parameters=PARAMETERS, settings=settings)
    cluster.start()
    return node


def unshared(cluster, flags, script):
    """Runs a script in new namespaces, with the binary as $0."""
    # Root needs no user namespace, and gets none in a chroot.
    user = ["--map-root-user"] if os.geteuid() else []
    result = subprocess.run(
        ["unshare", *user, flags, "bash", "-ec", script, cluster.binary],
        cwd=cluster.directory,
        env=cluster.environment,
        capture_output=True,
        text=True,
        timeout=240,
    )
    equal((result.returncode, result.stderr[-2000:] if result.returncode else ""), (0, ""))
    return result.stdout


@contextmanager
def tcp_server(handle):
    handler = type("Handler", (socketserver.StreamRequestHandler,), {"handle": handle})
    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), handler) as server:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"127.0.0.1:{server.server_address[1]}"
        finally:
            server.shutdown()


@trial(gate=True)
def full_disk(cluster):
    node, *_ = cluster.found()
    node.start().kill()
    script = """
        mkdir disk; mount -t tmpfs -o size=300m tmpfs disk; cp -a v1 disk; ulimit -c 0
        for command in "db stats" "db check" "db rollback" "backup create saved" "node start"; do
            cat /dev/zero >>disk/fill || true
            "$0" $command --home disk/v1 2>&1 || echo "exit $?"
        done
        "$0" db prune --keep small --home disk/v1 >&2
        "$0" db check --home disk/v1 >&2
    """
    output = unshared(cluster, "-m", script)
    assert output.count("exit 74") == output.count("db prune --keep small") == 5, output


@trial
def read_only_rescue(cluster):
    """The disk turns read-only under the running node, which has the only copy of its blocks."""
    node = sole_validator(cluster)
    node.restart()  # Moves blocks from the write-ahead log into tables.
    cluster.send("send v1 7alt", "alice")
    node.wait_blocks(1)
    cluster.assert_safe()
    height = node.height()
    node.kill()
    script = """
        freeze() { mount --bind "$1" "$1"; mount -o remount,bind,ro "$1"; ! touch "$1/probe"; }
        freeze v1 2>/dev/null; mkdir scratch; export TMPDIR=$PWD/scratch
        "$0" db check --home v1 >check.json
        "$0" snapshot create last.snapshot --home v1 >snapshot.json
        "$0" backup create saved --home v1 >&2
        freeze saved 2>/dev/null
        "$0" backup restore saved --home restored >&2
        "$0" doctor --home v1 >doctor.json || [ $? = 1 ]
        "$0" validator export moving.key --node-home v1 2>&1
    """
    output = unshared(cluster, "-m", script)
    assert "v1 is read-only" in output and "Disable its service" in output, output
    equal(list((cluster.directory / "scratch").iterdir()), [])
    report = (cluster.directory / "doctor.json").read_text()
    assert "read-only" in report.lower(), report

    shutil.rmtree(node.home)  # Nothing may still link to the failed disk.
    last = json.loads((cluster.directory / "snapshot.json").read_text())["height"]
    assert int(last) >= height
    cluster.output("snapshot verify last.snapshot --home restored")
    for home in ("saved", "restored"):
        cluster.output(f"db check --home {home}")
        equal(cluster.run(f"snapshot create {home}.snapshot --home {home}")["height"], last)
    new = cluster.follower("new")
    cluster.output("validator import moving.key --node-home new")
    new.start().wait_height(int(last) + 2)
    cluster.assert_safe()


@trial(gate=True)
def second_start_changes_nothing(cluster):
    """An operator moves `data` aside and starts a follower that still runs."""
    sole_validator(cluster)
    node = cluster.follower("follower")
    (node.home / "signer/consensus.json").unlink()
    cluster.start(node)
    moved = (node.home / "data").rename(node.home / "data.old")
    refused = node.attempt("node start")
    assert refused.returncode == 74 and "in use by another process" in refused.stderr, refused
    assert not (node.home / "data/db/CURRENT").exists()
    node.stop()
    cluster.start(node)  # Syncs again, as the operator intended.
    node.stop()
    shutil.rmtree(node.home / "data")
    moved.rename(node.home / "data")
    node.output("db check")
    cluster.start(node)


@trial(gate=True)
def open_file_limit(cluster):
    (node,) = cluster.found((100_000,), kind="dev")
    node.wrapper = ["prlimit", "--nofile=127"]
    equal(node.start(wait=False).wait_exit(), 6)
    for text in ("node.open_files", "127 files", "at least 128", "LimitNOFILE"):
        assert text in node.log(), node.log()
    node.wrapper = ["prlimit", "--nofile=64:128"]  # The node raises its soft limit.
    cluster.start()


@trial
def prune_on_a_nearly_full_disk(cluster):
    parameters = {"consensus.epochLength": 16}
    parameters |= {"consensus.blockInterval": "20ms", "consensus.idleInterval": "20ms"}
    settings = {"disk.keep": "archive", "snapshots.interval": 16}
    (node,) = cluster.found((100_000,), kind="dev", parameters=parameters, settings=settings)
    node.start().wait_height(700)
    node.stop()
    # Opening the database takes the free space below the level at which pruning reclaims some.
    script = """
        mkdir disk; mount -t tmpfs -o size=200m tmpfs disk; cp -a v1 disk
        fallocate -l 68m disk/room; cat /dev/zero >disk/fill || true; rm disk/room
        "$0" db prune --keep small --yes --home disk/v1
        "$0" db check --home disk/v1 >&2
    """
    result = json.loads(unshared(cluster, "-m", script))
    assert int(result["oldestBlock"]) > 600 and result["bytes"] < result["bytesBefore"], result


@trial
def doctor_reads_environment(cluster):
    """A container sets the API's address in a variable, which overrides the settings file."""
    node = sole_validator(cluster)
    cluster.start()
    node.output(f"node config set api.listen {new_host()}")
    moved = {"ALTHING_API_LISTEN": node.api.removeprefix("http://")}
    for environment, is_found in ({}, False), (moved, True):
        result = cluster.attempt(f"doctor --home {node.home} -o table", env=environment)
        assert bool(re.search(r"(?m)^WRONG +node ", result.stdout)) != is_found, result.stdout


@trial
def doctor_leads_to_the_right_genesis(cluster):
    node = sole_validator(cluster)
    other = cluster.follower("other")

    def cure(home, check):
        findings = map(json.loads, home.attempt(f"doctor --node {node.api}").stdout.splitlines())
        wrong = {each["check"]: each["cure"] for each in findings if each["state"] == "wrong"}
        return wrong.get(check)

    def paste(line):
        environment = cluster.environment | {"PATH": f"{cluster.binary.parent}:{os.defpath}"}
        done = subprocess.run(["bash", "-c", line], cwd=cluster.directory, env=environment)
        return done.returncode

    cluster.start()
    other.stop()
    equal(cure(other, "database"), None)
    cluster.output(f"genesis set treasury=7alt --genesis {other.home}/genesis.json")
    assert "data aside" in cure(other, "database")
    line = cure(other, "genesis").partition(": ")[2]
    assert paste(line.replace("FILE", "missing.json")) != 0
    equal(paste(line.replace("FILE", "genesis.json")), 0)
    equal((cure(other, "genesis"), cure(other, "database")), (None, None))


@trial
def container(cluster):
    node = sole_validator(cluster)
    other = cluster.follower("other")
    cluster.start()

    def record():
        result = node.attempt(f"doctor --node {other.api}", env={"TMPDIR": "/missing"})
        return next(line for line in result.stdout.splitlines() if '"record"' in line)

    assert "matches the votes" in record()
    votes = node.home / "signer/signed-votes"
    votes.rename(node.home / "votes")
    votes.mkdir()
    assert "not checked" in record()
    votes.rmdir()
    (node.home / "votes").rename(votes)

    script = f"""
        ALTHING_API_LISTEN={new_host()} "$0" doctor --home v1 || true
        mkdir volume; mount -t tmpfs tmpfs volume; mkdir volume/lost+found volume/.part
        "$0" backup create volume --home v1
        "$0" backup restore volume --home restored
        mkdir small; mount -t tmpfs -o size=4k tmpfs small
        "$0" backup create small --home v1 2>&1 || echo "exit $?"
    """
    output = unshared(cluster, "-mpf", script)
    assert "process 0" not in output and "not visible here" in output, output
    assert "No space left on device" in output and "exit 74" in output, output


@trial(gate=True)
def volumes(cluster):
    node = sole_validator(cluster)
    node.stop()
    size = json.loads(node.output("db stats"))["bytes"]
    (node.home / "data").rename(cluster.directory / "volume")
    (node.home / "data").symlink_to(cluster.directory / "volume")
    assert json.loads(node.output("db stats"))["bytes"] > size / 2
    settled = node.home / "unconfirmed" / ("ab" * 32)
    settled.parent.mkdir(exist_ok=True)
    settled.write_text("entry")
    node.output("backup create saved")
    shutil.rmtree(node.home / "data/db")
    settled.unlink()
    node.output("backup restore saved")
    assert not settled.exists(), "a settled transaction returned to the journal"
    node.output("db prune --keep small --yes")
    assert (node.home / "data").is_symlink()
    if os.geteuid() != 0:
        return print("skipped without root: a root-owned home")

    cluster.directory.chmod(0o755)
    node.binary, node.user = shutil.copy(cluster.binary, cluster.directory), USER
    subprocess.run(["chown", "-RL", f"{USER}:{USER}", node.home], check=True)
    assert "home.denied" in node.attempt("db check", user=None).stderr
    os.chown(node.home, 0, USER)
    node.home.chmod(0o2755)
    assert "home.denied" in node.attempt("db check").stderr
    node.home.chmod(0o2775)
    node.output("db check")


@trial
def unwritable_tree(cluster):
    node = sole_validator(cluster)
    node.stop()
    tree = node.home / "data/db/tree"
    shutil.rmtree(tree, ignore_errors=True)
    tree.touch()
    assert "tree files" in node.attempt("doctor -q").stdout
    node.start()
    equal(node.wait_problem("tree_unwritable")["severity"], "critical")
    assert "tree_unwritable" in node.attempt("doctor -q").stdout
    tree.unlink()
    node.restart()
    assert "tree_unwritable" not in node.problems()


@trial
def lost_blocks(cluster):
    node = sole_validator(cluster)
    partial, complete = cluster.follower("partial"), cluster.follower("complete")
    cluster.start(partial)
    node.output("backup create saved")
    partial.wait_height(goal := node.height() + 3)
    partial.stop()
    node.wait_blocks(2)
    node.stop()
    (node.home / "data/db").rename(cluster.directory / "db")
    node.output("backup restore saved")
    node.start()
    partial.start()
    node.wait_height(goal)
    equal((node.status()["halt"] or {}).get("kind"), "lostBlocks")

    # A peer with all blocks ends the report.
    (cluster.directory / "db").rename(complete.home / "data/db")
    complete.start()
    node.wait("the report to end", lambda: node.status()["halt"] is None)


@trial
def follower_lacks_last_blocks(cluster):
    """The validator knows more finalizations of lost blocks than it requests at once."""
    node, follower = sole_validator(cluster), cluster.follower("follower")
    cluster.start(follower)
    node.output("backup create saved")
    follower.wait_height(goal := node.height() + 3)
    follower.stop()
    node.wait_blocks(12)
    node.stop()
    shutil.rmtree(node.home / "data/db")
    node.output("backup restore saved")
    node.start()
    follower.start()
    node.wait_height(goal)
    halt = node.status()["halt"]
    assert halt["kind"] == "lostBlocks" and "genesis continue" in halt["advice"], halt

    for each in node, follower:
        each.stop()
    node.output("snapshot create last.snapshot")
    cluster.output("genesis continue last.snapshot --write-to restart.json")
    for each in node, follower:
        each.output("snapshot restore last.snapshot --genesis restart.json")
    cluster.start(node, follower)
    follower.wait_height(goal + 5)


@trial
def relay_refusal(cluster):
    def refuse(self):
        self.request.recv(99)
        self.request.send(b"\5\0")
        self.request.recv(300)
        self.request.send(b"\5\2\0\1" + bytes(6))

    (node,) = cluster.found((100_000,), kind="dev")
    with tcp_server(refuse) as relay:
        node.env = {"ALTHING_P2P_RELAYS": relay, "ALTHING_P2P_KNOWN": new_host()}
        node.start()
        node.wait("a failed dial", lambda: "Cannot connect to a peer" in node.log())
    line = next(line for line in node.log().splitlines() if "Cannot connect to a peer" in line)
    assert "not allowed" in line and relay in line, line


@trial(gate=True)
def mail(cluster):
    delivered = []

    def exchange(self):
        def say(text):
            self.wfile.write(text.encode() + b"\r\n")

        say("220 mail.test")
        recipients = []
        for line in self.rfile:
            if line.startswith(b"EHLO"):
                say("250-mail.test\r\n250 AUTH GSSAPI LOGIN")
            elif line.startswith(b"AUTH LOGIN"):
                for prompt in ("VXNlcm5hbWU6", "UGFzc3dvcmQ6"):
                    say(f"334 {prompt}")
                    reply = self.rfile.readline()
                say("235 ok" if reply.strip() == b"c2VjcmV0" else "535 wrong password")
            elif line.startswith(b"RCPT"):
                recipients.append(line.decode().strip()[9:-1])
                say("550 no such user" if b"gone" in line else "250 ok")
            elif line.startswith(b"DATA"):
                say("354 continue")
                while self.rfile.readline() not in (b".\r\n", b""):
                    pass
                delivered.append(recipients)
                say("250 queued")
            elif line.startswith(b"QUIT"):
                return say("221 bye")
            else:
                say("250 ok" if line.startswith(b"MAIL") else "502 unsupported")

    sole_validator(cluster)
    password = cluster.directory / "password"
    password.write_text("secret")
    with tcp_server(exchange) as server:
        plain = f"notify --test --smtp smtp://{server} --smtp-plaintext --mail-from dao@example.org"
        login = f"{plain} --smtp-user dao@example.org --smtp-password-file password"
        everyone = " ".join(f"--mail-to {name}@example.org" for name in ("a", "gone", "b"))
        for command in (plain, login):
            result = cluster.attempt(f"{command} {everyone}", check=True)
            assert "to gone@example.org" in result.stderr, result
        equal(delivered, [["a@example.org", "b@example.org"]] * 2)
        cluster.expect_error(f"{login} --mail-to gone@example.org", "to gone@example.org")
        password.write_text("wrong")
        equal(cluster.attempt(f"{login} {everyone}").returncode, 64)


@trial
def notifier_restart(cluster):
    node, lost = cluster.found((300_000, 100_000), kind="dev", parameters=PARAMETERS)
    cluster.start(node)
    posts = []

    def receive(request):
        posts.append(json.loads(request.body))
        request.reply(204)

    def progress():
        (file,) = (cluster.directory / "wallet/notify").glob("*.json")
        return int(json.loads(file.read_text())["cursor"].split(".")[0])

    with serve(receive) as hook:
        (cluster.directory / "hook").write_text(hook)
        command = f"notify --webhook-file hook --node {node.api}"
        cluster.output(f"{command} --once")
        kept = json.loads(node.output("snapshot create old.snapshot"))["height"]
        with cluster.background(command) as notifier:
            wait_for("a block that will be dropped", lambda: progress() > int(kept) + 1)
            node.stop()
            cluster.output(
                "genesis continue old.snapshot --genesis genesis.json --write-to new.json "
                f"--without {cluster.accounts[lost.name]}"
            )
            node.output("snapshot restore old.snapshot --genesis new.json --yes")
            cluster.start(node)
            equal(notifier.wait(60), 6)
        equal([post["type"] for post in posts], ["chainChanged"])
        assert node.status()["genesisHash"][:16] not in json.dumps(posts)
        assert "genesis follow" in (cluster.directory / "background.log").read_text()
        cluster.expect_error(f"{command} --once", "light.restarted")
        shutil.rmtree(cluster.directory / "wallet/light")
        cluster.output("account show alice")  # Trust on first use confirms nothing.
        cluster.expect_error(f"{command} --once", "light.restarted")
        cluster.output(f"genesis follow --genesis-hash {node.status()['genesisHash']}")
        for _ in range(2):
            cluster.output(f"{command} --once")
    types = [post["type"] for post in posts if post["type"] != "validatorJailed"]
    equal(types, ["chainChanged", "chainRestarted"])
    assert f"after block {kept} were dropped" in posts[1]["text"], posts
