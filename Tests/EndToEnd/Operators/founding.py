"""The founding ceremony of FoundADAO.md, and its production layout."""

import json
import os
import pty
import re
import select
import socket
import ssl
import subprocess
import time
from contextlib import closing
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from fractions import Fraction
from http.client import HTTPSConnection
from urllib.parse import urlsplit

from harness.binary import REPOSITORY
from harness.expect import equal
from harness.nginx import serve
from harness.node import Node
from signer_harness import Signer, assert_refused, wait_active, wait_standby
from trials import trial

CREATE = "genesis create"
ANSWERS = (
    "--name Harbour --members members.csv --treasury 50000 --turnout 30% --time now "
    "--page https://dao.example.org"
)
LINKS = "genesis-invitations.csv"


def read(cluster, name):
    return (cluster.directory / name).read_text()


def secrets(cluster):
    """The links without their page and genesis hash."""
    return re.findall(r"secret=([\w-]+)", read(cluster, LINKS))


def write_members(cluster, alice=9000, guests=(1000,), titles="name,address,amount"):
    if not cluster.accounts:
        cluster.accounts["alice"] = cluster.run("keys new alice --unencrypted")["address"]
    rows = [titles, f"Alice,{cluster.accounts['alice']},{alice}"]
    rows += [f"Guest {n},,{amount}" for n, amount in enumerate(guests)]
    (cluster.directory / "members.csv").write_text("\n".join(rows))


def instructions(node):
    """The two commands of operators.txt, as this node's operator would complete them."""
    text = read(node.cluster, "operators.txt").replace("\\\n", "")
    text = text.replace("NAME.json", "entries/NAME.json").replace("NAME", node.name)
    return re.findall(r"^ +althing (.*)", text.replace("HOST:26656", node.peer), re.MULTILINE)


def prepare(cluster, *names):
    nodes = [Node(cluster, name) for name in names]
    for node in nodes:
        cluster.output(instructions(node)[0])
    cluster.nodes += nodes
    return nodes


def launch(nodes, summary, extra=""):
    digest = re.search(r"^hash +(\w+)", summary, re.MULTILINE)[1]
    for node in nodes:
        flags = instructions(node)[1].removeprefix("node start").replace("HASH", digest)
        flags += f" {extra}"
        node.start(f"{flags} --set api.listen={node.host} --set signer.watchMilliseconds=0", False)


def converse(cluster, *dialogue):
    """Answers each expected question at a terminal, and kills the command at the answer None."""
    ours, theirs = pty.openpty()
    process = subprocess.Popen(
        [cluster.binary, *CREATE.split()],
        stdin=theirs,
        stdout=theirs,
        stderr=theirs,
        cwd=cluster.directory,
        env=cluster.environment,
    )
    cluster.processes.append(process)
    for question, answer in dialogue:
        seen = b""
        while question.encode() not in seen:
            assert select.select([ours], [], [], 60)[0], (question, seen)
            seen += os.read(ours, 4096)
        if answer is None:
            process.kill()
        else:
            os.write(ours, f"{answer}\n".encode())
    process.wait(60)
    os.close(ours)
    os.close(theirs)


@trial
def founding_minimum_yes(cluster):
    """At no accepted turnout can the operators' Yes votes alone pass a spend."""
    write_members(cluster, guests=())
    answers = ANSWERS.split(" --page")[0]
    for turnout in ("6.25", "7.9", "10", "30", "100"):
        summary = cluster.output(f"{CREATE} {answers.replace('30%', f'{turnout}%')}")
        assert "safeguards" in summary and "must stake over" in " ".join(summary.split()), summary
        bonds = 4 * Fraction(re.search(r"--self-bond ([\d.]+)", read(cluster, "operators.txt"))[1])
        parameters = json.loads(read(cluster, "draft.json"))["parameters"]
        for track in ("spendSmall", "spendMedium", "spendLarge", "constitution"):
            percent = Fraction(parameters[f"gov.{track}MinYes"].removesuffix("%"))
            assert 100 * bonds / (bonds + 8100) < percent, (turnout, track)


@trial(gate=True)
def ten_commands(cluster):
    write_members(cluster)
    converse(
        cluster,
        ("Community name", "Café Harbour"),
        ("Token symbol", "HBR"),
        ("Member list", "members.csv"),
        ("Treasury", None),
    )
    converse(
        cluster,
        ("members' 10000 HBR", "50000"),
        ("expect to vote", "3%"),
        ("at least 6.25%", "30%"),
        ("Yearly inflation", ""),
        ("Launch time", "now"),
        ("validators", ""),
        ("URL", "https://dao.example.org"),
        ("Next: send draft.json", ""),
    )
    nodes = prepare(cluster, "v1", "v2", "v3", "v4")
    for endpoint in ["http://node.example.org:26656", "::1", "node.example.org", "'a b:1'"]:
        command = f"{instructions(nodes[0])[0]} --endpoint {endpoint}"
        cluster.expect_error(command, "endpoint.invalid")
    summary = cluster.output(CREATE)
    for text in ["cafe-harbour (main)", "15% of the stake (1242 HBR at launch)", "24% can empty"]:
        assert text in summary, summary
    launch(nodes, summary)
    nodes[0].wait_height(1)
    equal(int(nodes[0].get("gov/params/gov.committeeDelay")["value"]), 3 * 86_400_000)
    for end in ("Min", "Max"):
        rate = nodes[0].get(f"gov/params/staking.inflation{end}")["value"]
        equal(Fraction(int(rate["numerator"]), int(rate["denominator"])), Fraction(2, 100))
    link = re.search(r"https://[^\s\"]+", read(cluster, LINKS))[0]
    (cluster.directory / "link").write_text(link)
    cluster.send("invite accept --link-file link --validator v1", "alice")
    cluster.send("gov propose text Bylaws", "v1")
    nodes[0].wait("the vote", lambda: nodes[0].get("gov/proposals/1")["status"] == "voting")
    cluster.send("gov vote 1 yes", "alice")
    # Until the opening delay ends, a poll also counts the stake from the invitation.
    equal(cluster.run("gov show 1")["tally"]["yes"], str(8_100_000_000 + 996_890_000))


@trial
def corrections(cluster):
    write_members(cluster, titles="Who,Where,Granted")
    columns = "--name-column Who --address-column 2 --amount-column Granted"
    cluster.expect_error(CREATE, "--name is missing")
    cluster.genesis.write_text("another chain")
    cluster.expect_error(f"{CREATE} {ANSWERS}", "file.exists")
    cluster.genesis.unlink()
    explanation = cluster.output(f"{CREATE} {ANSWERS} {columns}")
    assert "payment waits 3d" in " ".join(explanation.split()), explanation
    for flag in ["--set quorum=9%", "--set gov.textQuorum=1%", "--validators 3", "--kind x"]:
        assert cluster.attempt(f"{CREATE} {flag}").returncode in (1, 64), flag
    node, *_ = prepare(cluster, "v1", "v2", "v3")
    assert "3 of 4" in cluster.output(CREATE) and not cluster.genesis.exists()

    entry, command = read(cluster, "entries/v1.json"), instructions(node)[0]
    cluster.expect_error(command, "omit --new-key")
    command = command.replace("--new-key", "")
    cluster.output(f"{command} --self-bond 9999")
    assert "self-bond of 9999 ALT exceeds the planned" in cluster.attempt(CREATE).stderr
    cluster.output(command)
    equal(read(cluster, "entries/v1.json"), entry)

    prepare(cluster, "v4")
    cluster.output(CREATE)
    before, (secret,) = read(cluster, "genesis.json") + read(cluster, LINKS), secrets(cluster)
    assert_refused(cluster.attempt(f"{CREATE} --treasury 60000"), 6, "--replace")
    assert_refused(cluster.attempt(f"{CREATE} --kind test --replace"), 6, "another genesis")
    cluster.output(CREATE)
    equal(read(cluster, "genesis.json") + read(cluster, LINKS), before)

    cluster.output("genesis add-committee board --members alice,v1,v2 --threshold 2 --balance 5")
    assert "earlier genesis hash" in cluster.attempt("genesis check").stderr
    write_members(cluster, guests=(900, 100), titles="Who,Where,Granted")
    assert "board" in cluster.output(f"{CREATE} --replace")
    equal(secrets(cluster)[0], secret)
    equal(read(cluster, LINKS).count(cluster.output("genesis hash")), 2)

    # Links without a page cannot have been sent, so they are not stale.
    for command in [f"add-accounts members.csv {columns}", "collect entries", "check"]:
        result = cluster.attempt(f"genesis {command} --genesis draft.json", check=True)
    assert "earlier genesis hash" not in result.stderr


@trial(gate=True)
def greedy_entries(cluster):
    """An entry may take the planned self-bond and 20% commission, but no more."""
    write_members(cluster)
    cluster.output(f"{CREATE} {ANSWERS}")
    *_, node = prepare(cluster, "v1", "v2", "v3", "v4")
    command = instructions(node)[0].replace("--new-key", "")
    bond = Decimal(re.search(r"--self-bond ([\d.]+)", command)[1])
    over = bond + Decimal("0.000001")
    for flags, reason in {
        "--self-bond 2500000alt": f"self-bond of 2500000 ALT exceeds the planned {bond} ALT",
        f"--self-bond {over}alt": f"self-bond of {over} ALT exceeds the planned {bond} ALT",
        "--commission 100%": "commission of 100% exceeds 20%",
        "--commission 20.01%": "commission of 20.01% exceeds 20%",
    }.items():
        cluster.output(f"{command} {flags}")
        result = cluster.attempt(CREATE, check=True)
        assert f"skipped entries/v4.json: its {reason}" in result.stderr, result
        assert "3 of 4" in result.stdout and not cluster.genesis.exists(), result
    cluster.output(f"{command} --commission 20%")
    assert "v4 (20% commission)" in " ".join(cluster.output(CREATE).split())
    validators = json.loads(read(cluster, "genesis.json"))["validators"]
    equal([int(each["selfBond"]) for each in validators], [bond * 10**6] * 4)


@trial(gate=True)
def inflation(cluster):
    def plan(flags=""):
        """Returns the plan's text, and the draft's lowest and highest rate in percent."""
        text = " ".join(cluster.output(f"{CREATE} {flags}").split())
        parameters = json.loads(read(cluster, "draft.json"))["parameters"]
        rates = [parameters[f"staking.inflation{end}"] for end in ("Min", "Max")]
        return text, [Fraction(r[:-1]) if r.endswith("%") else 100 * Fraction(r) for r in rates]

    write_members(cluster)
    cluster.output(f"{CREATE} {ANSWERS}")
    bond = Decimal(re.search(r"--self-bond ([\d.]+)", read(cluster, "operators.txt"))[1])
    supply = 10_000 + 50_000 + 4 * bond
    ranged = "--set staking.inflationMin=7% --set staking.inflationMax=20%"
    for flags, words, rates in [
        ("", f"2% a year: at first up to {supply / 50} ALT a year", [2, 2]),
        ("--inflation 0", "none; stakers earn only fees", [0, 0]),
        ("--inflation 50%", f"50% a year: at first up to {supply / 2} ALT", [50, 50]),
        ("--inflation 2.5%", f"2.5% a year: at first up to {supply / 40} ALT", [2.5, 2.5]),
        ("", "2.5% a year", [2.5, 2.5]),  # The answer is remembered.
        (ranged, f"7% to 20% a year: at first up to {supply / 5} ALT", [7, 20]),
    ]:
        text, written = plan(flags)
        assert f"inflation {words}" in text, (words, text)
        equal(written, rates)
    for rate in ("2", "0.02", "50.01%"):
        assert_refused(cluster.attempt(f"{CREATE} --inflation {rate}"), 64, "genesis.inflation")
    # A later flag replaces the remembered range.
    equal(plan("--inflation 3%")[1], [3, 3])


@trial
def corrected_genesis(cluster):
    """One operator has started before the launch time, and one without a quorum."""
    write_members(cluster)
    cluster.output(f"{CREATE} {ANSWERS} --time {datetime.now(UTC) + timedelta(days=3):%FT%TZ}")
    early, eager, *others = nodes = prepare(cluster, "v1", "v2", "v3", "v4")
    launch([early], cluster.output(CREATE))
    early.wait_problem("genesis")
    early.stop()
    launch([eager], cluster.output(f"{CREATE} --time now --replace"))
    eager.wait("a view", lambda: eager.status()["view"] > 0)
    eager.stop()

    def start(node, flags=""):
        digest = cluster.output("genesis hash")
        return node.attempt(f"node start --genesis genesis.json --genesis-hash {digest} {flags}")

    summary = cluster.output(f"{CREATE} --treasury 60000 --replace")
    before = read(cluster, "v1/genesis.json")
    assert_refused(start(early), 6, "with --replace-genesis")
    assert_refused(early.attempt("node start --replace-genesis"), 64, "needs --genesis")
    equal(read(cluster, "v1/genesis.json"), before)
    launch([early, eager], summary, "--replace-genesis")
    launch(others, summary)
    for node in nodes:
        node.wait_height(1)
        equal(node.status()["genesisHash"], cluster.output("genesis hash"))
    cluster.assert_safe()

    early.stop()
    before = read(cluster, "v1/genesis.json")
    cluster.output(f"{CREATE} --treasury 70000 --replace")
    assert_refused(start(early, "--replace-genesis"), 6, "has blocks up to")
    equal(read(cluster, "v1/genesis.json"), before)


@trial
def changed_lists(cluster):
    guests = cluster.directory / "guests.csv"
    guests.write_text("name,address,amount\nAnn,,9000\nBo,,1000")
    first = f"{CREATE} {ANSWERS} --members guests.csv --address-column none"
    assert "most of the votes" in cluster.attempt(first, check=True).stderr
    write_members(cluster)
    guests.write_text(read(cluster, "members.csv"))
    cluster.expect_error(CREATE, "the list has addresses")
    result = cluster.attempt(f"{CREATE} --members members.csv", check=True)
    assert "1 by invitation" in result.stdout and "most of the votes" not in result.stderr
    assert "address-column" not in read(cluster, "founding.json")


@trial(gate=True)
def nothing_unsaid(cluster):
    members = cluster.directory / "members.csv"

    def register(count):
        rows = (f"{n},Member {n},m{n}@example.org" for n in range(1, count + 1))
        members.write_text("\n".join(["Member no.,Name,Email", *rows]))

    def create(flags=""):
        result = cluster.attempt(f"{CREATE} {flags}", check=True)
        return " ".join((result.stdout + result.stderr).split())

    register(13)
    first = f"{CREATE} {ANSWERS} --address-column none"
    cluster.expect_error(f"{first} --equal-amount 1000", "for equal shares, pass")
    first += " --amount-column none"
    cluster.expect_error(first, "--equal-amount is missing")
    cluster.expect_error(f"{first} --equal-amount 1000 --treasury 50.000", "ambiguous")
    told = create(f"{first.removeprefix(CREATE)} --equal-amount 1000 --web-host Wendy")
    for text in ["hold 13000 ALT", "must stake over 57.7%", "Wendy must serve the web app"]:
        assert text in told, told
    create("--set treasury=7000alt")
    assert "treasury 9000 ALT" in create("--treasury 9000")

    nodes = prepare(cluster, "v1", "v2", "v3")
    issued = read(cluster, "operators.txt")
    register(14)
    assert "self-bond of" not in create() and read(cluster, "operators.txt") == issued
    register(40)
    told = create()
    assert "no longer fits" in told and "0 of 4" in told, told
    for node in nodes:
        cluster.output(instructions(node)[0].replace("--new-key", ""))
    cluster.output(f"{instructions(Node(cluster, 'v4'))[0]} --commission 20%")
    told = create()
    for text in ["v4: 20% commission", "v1: 5% commission"]:
        assert text in told, told
    equal(read(cluster, LINKS).count("https://dao.example.org"), 40)


@trial
def web_host(cluster):
    """Follows web-host.txt, and opens an invitation link through the generated configuration."""

    def rules(configuration):
        lines = configuration[configuration.index("ssl_protocols") :].splitlines()
        return [line for line in lines if not line.strip().startswith("#")]

    write_members(cluster)
    cluster.output(f"{CREATE} {ANSWERS}")
    nodes = prepare(cluster, "v1", "v2", "v3", "v4")
    launch(nodes, cluster.output(CREATE))
    web, digest = Node(cluster, "web"), cluster.output("genesis hash")
    cluster.nodes.append(web)
    steps = read(cluster, "web-host.txt").replace("HASH", digest)
    *setup, _ = re.findall(r"^ +althing (.*)", steps, re.MULTILINE)
    for command in setup:
        cluster.output(command)
    web.start(f"--set api.listen={web.host} --set p2p.listen={web.peer}", False)
    web.wait_height(1)
    settings = read(cluster, "web/althing.toml")
    assert 'keep = "archive"' in settings, settings

    site = read(cluster, "web-nginx.conf")
    packaged = (REPOSITORY / "Tools/packaging/nginx.conf").read_text()
    equal(rules(site), rules(packaged))
    manual = (REPOSITORY / "Sources/Manual/Operators/ServeAPublicAPI.md").read_text()
    for limit in ("worker_rlimit_nofile 16384;", "worker_connections 16384;"):
        assert all(limit in text for text in (steps, packaged, manual)), limit
    secure, plain = serve(cluster, site.replace("127.0.0.1:7070", web.host), "dao.example.org")
    link = re.search(r"https://[^\s\"]+", read(cluster, LINKS))[0]
    tls = ssl.create_default_context(cafile=cluster.directory / "tls.pem")
    expected = {urlsplit(link).path or "/": 200, "/v1/status": 200, "/metrics": 404}
    for path, status in expected.items():
        with closing(HTTPSConnection("127.0.0.1", secure, context=tls, timeout=60)) as connection:
            connection.request("GET", path, headers={"Host": "dao.example.org"})
            equal((path, connection.getresponse().status), (path, status))
    tls.set_alpn_protocols(["h2", "http/1.1"])
    with tls.wrap_socket(socket.socket(), server_hostname="127.0.0.1") as connection:
        connection.connect(("127.0.0.1", secure))
        equal(connection.selected_alpn_protocol(), "h2")
    (cluster.directory / "link").write_text(link)
    accept = "invite accept --link-file link --validator v1 --from alice --yes"
    cluster.output(f"{accept} --node http://127.0.0.1:{plain}")


@trial
def secret_files(cluster):
    write_members(cluster)
    cluster.output(f"{CREATE} {ANSWERS}")
    prepare(cluster, "v1", "v2", "v3", "v4")
    cluster.output(CREATE)
    entry = instructions(Node(cluster, "v5"))[0]
    prove = "validator prove --node-home v1 --genesis draft.json --operator v1"
    for name in [LINKS, "v1/signer/consensus.json"]:
        before = read(cluster, name)
        cluster.expect_error(f"{entry} --output {name}", "file.exists")
        cluster.expect_error(f"{prove} --write-to {name}", "file.exists")
        equal(read(cluster, name), before)
    # --new-key would fail if a refused run had created the key.
    assert "consensusKey" in cluster.output(f"{entry} --output /dev/stdout")

    assert_refused(cluster.attempt(f"{CREATE} --kind test --replace"), 6, "move or rename")
    lost = secrets(cluster)
    (cluster.directory / LINKS).unlink()
    cluster.expect_error(CREATE, f"{LINKS} is missing")
    cluster.output(f"{CREATE} --replace")
    assert secrets(cluster) != lost


@trial
def interruptions(cluster):
    write_members(cluster, guests=[100] * 300)
    cluster.output(f"{CREATE} {ANSWERS}")
    prepare(cluster, "v1", "v2", "v3", "v4")
    for name in ["draft.json", "operators.txt", LINKS, "genesis.json"]:
        for output in [name, LINKS, "genesis.json"]:
            (cluster.directory / output).unlink(missing_ok=True)
        with cluster.background(CREATE) as process:
            while process.poll() is None and not (cluster.directory / name).exists():
                time.sleep(0.0005)
            process.kill()
        saved = secrets(cluster) if (cluster.directory / LINKS).exists() else None
        assert re.search("invitations +300 open", cluster.output(CREATE))
        assert saved in (None, secrets(cluster))
        equal(len(secrets(cluster)), 300)
        equal(read(cluster, LINKS).count("https://dao.example.org"), 300)
        equal(read(cluster, LINKS).count(cluster.output("genesis hash")), 300)


@trial
def community_sizes(cluster):
    nodes = []
    for amount, treasury, turnout in [(1, 10, "6.25%"), (1000, 10**9, "100%"), (10**8, 1, "20%")]:
        write_members(cluster, amount, [amount] * 11)
        for entry in cluster.directory.glob("entries/*"):
            entry.unlink()
        cluster.output(f"{CREATE} {ANSWERS} --treasury {treasury} --turnout {turnout}")
        for node in nodes:
            cluster.output(instructions(node)[0].replace("--new-key", ""))
        nodes = nodes or prepare(cluster, "v1", "v2", "v3", "v4")
        cluster.output(f"{CREATE} --replace")
        electorate = cluster.run("genesis check -o json")["electorate"]
        equal(electorate["voters"], 5)
        assert int(electorate["stakeCapacity"]) > int(electorate["unstakedAmount"])


@trial
def remote_signer_and_service(cluster):
    write_members(cluster)
    cluster.output(f"{CREATE} {ANSWERS} --set consensus.idleInterval=500ms")
    others = prepare(cluster, "v2", "v3", "v4")
    signer = Signer(cluster, "--genesis draft.json").start()
    primary, standby = pair = [Node(cluster, "v1"), Node(cluster, "standby")]
    cluster.nodes += pair
    for node in pair:
        node.init("")
        signer.allow(node)
    cluster.accounts["v1"] = operator = cluster.run("keys new v1 --home laptop")["address"]
    cluster.output(
        f"validator prove --node-home v1 --genesis draft.json --operator {operator} "
        "--write-to proof.json"
    )
    bond = re.search(r"--self-bond (\S+)", read(cluster, "operators.txt"))[1]
    entry = (
        f"genesis entry --genesis draft.json --proof proof.json --self-bond {bond} --moniker v1 "
        f"--endpoint {primary.peer} --output entries/v1.json"
    )
    cluster.expect_error(f"{entry} --operator alice", "staking.bad_proof")
    cluster.output(f"{entry} --operator v1 --keys laptop")
    key = json.loads(read(cluster, "entries/v1.json"))["consensusKey"]
    assert key not in read(cluster, "v1/signer/consensus.json")

    summary = cluster.output(f"{CREATE} --time {datetime.now(UTC) + timedelta(seconds=30):%FT%TZ}")
    install = "init --genesis genesis.json --genesis-hash"
    assert_refused(primary.attempt(f"{install} {'0' * 64}"), 6, "genesis.other")
    for node in pair:
        node.output(f"{install} {cluster.output('genesis hash')}")
    # The systemd unit passes only --home, and `systemctl start` waits for this message.
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
        primary.env["NOTIFY_SOCKET"] = str(cluster.directory / "notify")
        manager.bind(primary.env["NOTIFY_SOCKET"])
        manager.settimeout(60)
        primary.start()
        while b"READY=1" not in manager.recv(4096):
            pass
    equal(primary.height(), 0)
    standby.start()
    launch(others, summary)
    primary.wait_height(1)
    wait_active(primary)
    wait_standby(standby)
    signer.output("promote standby")
    wait_active(standby)
    cluster.assert_safe()
