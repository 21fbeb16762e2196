"""Tests althing-indexer against one chain. The tests run in order, as that chain ages.

The chain starts with protocol version 6, whose history must stay indexed, and then upgrades.
"""

import itertools
import json
import re
import ssl
import time
from collections.abc import Callable
from contextlib import AbstractContextManager

import approvals
from chain import (
    API,
    ELECTION,
    HOSTILE,
    OPTIONS,
    POLL,
    RANKED,
    RATIFICATION,
    SPEND,
    U64_MAX,
    Fixture,
    advance,
    check_balances,
    check_blocks,
    check_everything,
    check_expiry,
    check_governance,
    check_members,
    net,
    propose,
)
from harness import api, postgres
from harness.binary import REPOSITORY
from harness.cluster import Cluster
from harness.expect import equal, wait_for
from harness.nginx import self_sign
from harness.postgres import PASSWORD, Database
from harness.proxy import Request, serve
from harness.steps import play

COMMITTEE_TABLES = ("committees", "committee_members", "motions", "motion_votes", "candidates")
APPROVAL_VIEWS = ("approval_options", "approvals", "bid_payments")


def proxy(edit: Callable[[str, dict], int | None]) -> AbstractContextManager[str]:
    """Serves short pages. `edit` may change a response's body, or return another status."""

    def respond(request: Request) -> None:
        request.path = request.path.replace("limit=100", "limit=3")
        with request.forward(API) as response:
            body = json.load(response)
        status = edit(request.path.removeprefix("/v1/"), body) or response.status
        request.reply(status, json.dumps(body).encode(), {"Retry-After": "1"})

    return serve(respond)


def contains(log: str, text: str) -> None:
    assert text in log, f"expected '{text}' in:\n{log}"


def blocks_in(path: str, body: dict) -> list[dict]:
    return body["items"] if path.startswith("blocks/range") else []


def governance(database: Database) -> list[dict]:
    proposals = database.rows("SELECT to_jsonb(p) - 'archive' FROM proposals p ORDER BY id")
    candidates = database.rows("TABLE candidates ORDER BY proposal, number")
    options = database.rows("TABLE approval_options ORDER BY proposal, option")
    return (
        proposals + candidates + options + database.rows("TABLE ballots ORDER BY proposal, voter")
    )


def follows_a_live_chain(f: Fixture) -> None:
    alice = net.address("alice")
    with f.database.indexer(API) as indexer:
        net.output("send bob 5alt --from alice --memo", HOSTILE)
        gold = net.output("token create gold 1000 -q --from erin")
        net.output(f"send bob 600{gold} --from erin --save overdraft.json")
        net.output(f"send carol 600{gold} --from erin")
        net.output("tx submit overdraft.json --force")
        for name in ("alice", "bob", "carol"):
            net.output(f"stake delegate validator1 1000alt --from {name}")
        for name in ("bob", "carol"):
            net.output(f"gov represent add {alice}=100% --from {name}")
        net.output("devnet warp 10m")
        poll = {"title": HOSTILE, "body": f"\0{HOSTILE}\0", "actions": []}
        (net.directory / "poll.json").write_text(json.dumps(poll))
        propose("custom --file poll.json")
        propose("choice Logo --option oak --option raven")
        propose("spend frank 7alt")
        net.output(f"gov vote {POLL} no --reason first --from alice")
        net.output(f"gov vote {POLL} yes=60%,abstain=40% --from alice --reason", HOSTILE)
        net.output(f"gov vote {RANKED} --rank oak,none,raven --from alice")
        indexer.wait_for_block(net.height())
        represented = f"SELECT power - own_power FROM ballots WHERE voter = '{alice}' ORDER BY 1"
        before = int(f.database.execute(f"{represented} LIMIT 1"))

        net.output(f"gov vote {POLL} veto --from bob")
        net.output(f"gov vote {POLL} no --from carol")
        net.output(f"gov vote {POLL} yes --from validator1")
        net.output(f"gov vote {RANKED} --rank oak=raven,none --from bob")
        net.output(f"gov vote {RANKED} abstain --from bob")
        net.output(f"gov vote {RANKED} --rank raven,oak,none --from validator1")
        net.output(f"gov vote {SPEND} yes --from validator1")
        indexer.wait_for_block(net.height())
        check_governance(f.database)
        poll, ranked = map(int, f.database.execute(represented).split())
        assert poll < ranked < before, (poll, ranked, before)

        advance(SPEND, "queued")
        net.output("devnet warp 11m")
        wait_for("execution", lambda: all(p["result"] for p in net.items("gov/proposals")))
        indexer.wait_for_block(net.height())
    check_everything(f.database)
    equal(f.database.execute("SELECT count(error) FROM transactions WHERE code <> 'ok'"), "1")
    equal(f.database.execute("SELECT proposal FROM movements WHERE kind = 'spend'"), str(SPEND))
    equal(f.database.execute(f"SELECT winner FROM proposals WHERE id = {RANKED}"), "1")


def stores_hostile_text_and_extreme_values(f: Fixture) -> None:
    equal(f.database.execute("SELECT memo FROM transactions WHERE memo <> ''"), HOSTILE)
    body = f.database.execute(f"SELECT body FROM proposals WHERE id = {POLL}")
    equal(body, f"\ufffd{HOSTILE}\ufffd")

    def edit(path, body):
        for item in blocks_in(path, body):
            mint = {"kind": "novel", "to": "whale", "asset": 2**32 - 1, "amount": str(U64_MAX)}
            item["movements"].append(mint)
            for tx in item["transactions"]:
                tx.update(memo="00ff", memoText=None, sequence=str(U64_MAX), error="\0\x1b")

    database = f.cluster.create_database()
    with proxy(edit) as url:
        database.index(url)
    equal(database.balances()["whale", 2**32 - 1], U64_MAX * database.height())
    equal(
        database.rows("SELECT DISTINCT memo, memo_bytes, sequence, error FROM transactions"),
        [{"memo": None, "memo_bytes": "\\x00ff", "sequence": U64_MAX, "error": "\ufffd\x1b"}],
    )


def survives_kill_nine(f: Fixture) -> None:
    database = f.cluster.create_database()
    countdown = 0

    def kill(path, body):
        nonlocal countdown
        countdown -= 1
        if countdown <= 0:
            indexer.process.kill()

    # Each run gets one request further, so kills land in every phase.
    with proxy(kill) as url:
        for requests in range(2, 100):
            countdown = requests
            with database.indexer(url) as indexer:
                equal(indexer.process.wait(60), -9)
            if database.height():
                equal(database.balances(), api.balances(API, database.height()))
            else:
                equal(database.balances(), {})
            if len(database.rows("TABLE proposals")) == 3:
                break
    check_everything(database)


def survives_crashes_between_rows_and_cursor(f: Fixture) -> None:
    database = f.database
    database.execute(
        "CREATE FUNCTION stall() RETURNS trigger LANGUAGE plpgsql "
        "AS 'BEGIN PERFORM pg_sleep(600) FROM stalling; RETURN NULL; END';"
        "CREATE TRIGGER stall BEFORE UPDATE ON indexer EXECUTE FUNCTION stall();"
        # Crash recovery empties an unlogged table, which ends the stalling.
        "CREATE UNLOGGED TABLE stalling AS SELECT 1"
    )
    net.output("send bob 1alt --from alice")
    stalled = "SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
    with database.indexer(API) as indexer:
        indexer.wait_for("a stall", lambda: database.execute(stalled))
        killed = database.execute(stalled)
    with database.indexer(API) as indexer:
        indexer.wait_for("a new stall", lambda: database.execute(stalled) not in ("", killed))
        check_blocks(database)
        for crash in (True, False):
            f.cluster.stop(crash)
            net.output("send bob 1alt --from alice")
            indexer.wait_for_log("Cannot connect to PostgreSQL")
            f.cluster.start()
            indexer.wait_for_block(net.height())
    check_everything(database)


def retries_node_outages_and_rate_limits(f: Fixture) -> None:
    # Statuses are taken from the end.
    failures = {
        "balances": [429],
        "blocks/range": [429, None, None, 503, None],
        "gov/proposals/1/votes": [502],
    }
    database = f.cluster.create_database()
    with proxy(lambda path, _: (failures.get(path.split("?")[0]) or [None]).pop()) as url:
        contains(database.index(url), "HTTP 503")
    assert not any(failures.values()), failures
    with database.indexer(API.replace("//", f"//user:{PASSWORD}@")) as indexer:
        net.output("devnet kill 1")
        indexer.wait_for_log("Cannot reach the node")
        net.output("devnet start 1")
        net.output("send bob 1alt --from alice")
        indexer.wait_for_block(net.height())
    check_everything(database)
    with proxy(lambda _, body: body.update(height=1)) as url, database.indexer(url) as indexer:
        indexer.wait_for_log("behind the index")


def connects_like_the_cli(f: Fixture) -> None:
    self_sign(net.directory)
    certificate = str(net.directory / "tls.pem")
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate, net.directory / "tls.key")
    with serve(lambda request: request.relay(API), tls=tls) as url:
        contains(f.database.index(url, status=1), "SSL_CERT_FILE")
        f.database.index(url, SSL_CERT_FILE=certificate)
    with serve(lambda request: request.reply(403)) as url:
        f.database.index(API, http_proxy=url, no_proxy="", NO_PROXY="")


def outlasts_an_idle_transaction_timeout(f: Fixture) -> None:
    delays = [3]

    def delay(path: str, _: dict) -> None:
        if path.startswith("balances") and delays:
            time.sleep(delays.pop())

    database = f.cluster.create_database()
    with proxy(delay) as url:
        log = database.index(url, PGOPTIONS="-c idle_in_transaction_session_timeout=2s")
    contains(log, "Retrying")
    check_blocks(database)


def refuses_inconsistent_history(f: Fixture) -> None:
    before = f.database.height()
    wait_for("a full page", lambda: net.height() >= before + 3)
    for route, damage, message in (
        ("status", lambda b: b.update(genesisHash="00" * 32), "another chain"),
        ("status", lambda b: b.update(height=before), "the hashes differ"),
        ("status", lambda b: b.clear(), "Unexpected response"),
        ("blocks", lambda b: b["items"][0].update(parentHash="00" * 32), "the hashes differ"),
        ("blocks", lambda b: b["items"][-1].update(parentHash="00" * 32), "the hashes differ"),
        ("blocks", lambda b: b.update(items=b["items"][::2]), "would leave a gap"),
        ("blocks", lambda b: b["items"][-1].update(movements=None), "no movements"),
        ("blocks", lambda b: 404, "current release"),
    ):

        def edit(path, body, route=route, damage=damage):
            return damage(body) if path.startswith(route) else None

        with proxy(edit) as url:
            contains(f.database.index(url, status=1), message)
        equal(f.database.height(), before)
    check_blocks(f.database)


def tables(database: Database, *names: str) -> list[list[dict]]:
    return [database.rows(f"TABLE {name} ORDER BY 1, 2, {name}") for name in names]


def attributes_motions_to_their_committee(f: Fixture) -> None:
    net.output("committee create crew --members alice,bob,carol --threshold 2 --from alice")
    net.output("send crew 2000alt --from alice")
    for command in (
        "send frank 9alt",
        "stake delegate validator1 1000.000007alt",
        "gov propose election board --seats 3 --term 30d --nominations 10m",
    ):
        motion = net.output(f"{command} -q --as crew --from alice --memo", HOSTILE)
        net.output(f"committee approve {motion} --from bob")
    for name in ("dave", "erin", "frank", "ivan", "judy"):
        net.output(f"gov stand {ELECTION} --from {name}")
    f.database.index(API)
    net.output(f"gov stand {ELECTION} --withdraw --from dave")
    net.output("devnet warp 10m")
    net.output(f"gov watch {ELECTION} --until voting")
    net.output(f"gov vote {ELECTION} --for 4=20%,1=40%,2=40% --as crew --from alice")
    for vote in ("reject", "approve"):
        net.output(f"committee {vote} 4 --from carol")
    f.database.index(API)

    crew, frank = net.address("crew"), net.address("frank")
    for query in (
        f"SELECT sender FROM movements JOIN motions ON tx = ended_tx WHERE recipient = '{frank}'",
        f"SELECT proposer FROM proposals WHERE id = {ELECTION}",
        f"SELECT voter FROM ballots WHERE proposal = {ELECTION}",
    ):
        equal(f.database.execute(query), crew)
    equal(
        f.database.execute("SELECT title, actions -> 0 ->> 'amount' FROM motions WHERE id = 1"),
        f"{HOSTILE}|9000000",
    )
    equal(f.database.execute("SELECT count(*), every(approves) FROM motion_votes"), "8|t")


def follows_elections_and_members(f: Fixture) -> None:
    net.output(f"gov vote {ELECTION} --for 1,2,3 --from validator1,alice")
    f.database.index(API)
    net.output(f"gov vote {ELECTION} no --from bob")
    net.output("send frank 1alt --as crew --from alice")
    net.output("committee resign crew --from carol")
    net.output("send frank 2alt --as crew --from alice")
    advance(ELECTION, "queued")
    net.output(f"gov petition reopen {ELECTION} --from validator1")
    net.output("devnet warp 11m")
    advance(RATIFICATION, "voting", minutes=0)
    net.output(f"gov vote {RATIFICATION} yes --from validator1")
    advance(RATIFICATION, "queued")
    advance(ELECTION, "executed")
    f.database.index(API)
    net.output(f"gov claim {ELECTION} --from judy")
    f.database.index(API)

    check_everything(f.database)
    check_members(f.database)
    statuses = f.database.execute("SELECT status FROM motions ORDER BY id").split()
    equal(statuses, ["executed"] * 4 + ["voided", "open"])


def follows_waits_and_suspensions(f: Fixture) -> None:
    net.output("send board 10alt --from alice")
    motion = net.output("send judy 1alt -q --as board --from erin").strip()
    net.output(f"committee approve {motion} --from frank")
    f.database.index(API)
    check_expiry(f.database, motion)
    suspension = net.output("gov propose suspend board -q --from alice").strip()
    net.output(f"gov vote {suspension} yes --from validator1,alice")
    advance(int(suspension), "queued")
    advance(int(suspension), "executed")
    f.database.index(API)
    equal(f.database.execute(f"SELECT status FROM motions WHERE id = {motion}"), "voided")


def follows_a_dissolution_and_the_upgrade(f: Fixture) -> None:
    net.output("committee create club --members alice,bob --threshold 2 --from alice")
    net.move_to_dissolve("club", "alice")
    net.output(f"committee approve {net.output('committee queue club -q')} --from bob")
    upgrade = propose("upgrade")
    net.output(f"gov vote {upgrade} yes --from validator1")
    advance(upgrade, "executed")
    wait_for("version 7", lambda: net.get("upgrade")["number"] == 7)
    f.database.index(API)
    equal(f.database.execute("SELECT name FROM committees WHERE dissolved_height > 0"), "club")
    check_members(f.database)
    check_everything(f.database)


def older_index(f: Fixture, version: int) -> Database:
    """A copy in an older schema that has already passed all blocks. Its owner has added a view."""
    name, sources = f"version{version}", REPOSITORY / "Tools/indexer/Sources/Indexer"
    scripts = ("committees.sql", "schema.sql", "schema2.sql")[: version + 1]
    f.database.execute(f"CREATE SCHEMA {name}")
    old = Database(f"{f.database.conninfo} options=-csearch_path={name}")
    old.execute(
        "SET check_function_bodies = off;"
        + "".join((sources / script).read_text() for script in scripts)
        + "CREATE VIEW own AS TABLE ballots"
    )
    layout = old.rows(
        "SELECT table_name, string_agg(column_name, ',') FROM information_schema.columns "
        f"WHERE table_schema = '{name}' AND table_name NOT IN ('balances', 'allocations', 'own') "
        "AND column_name NOT IN ('power', 'schema_version') GROUP BY 1"
    )
    for table, columns in map(dict.values, layout):
        old.execute(f"INSERT INTO {table} ({columns}) SELECT {columns} FROM public.{table}")
    return old


def upgrades_the_first_schema(f: Fixture) -> None:
    old = older_index(f, 1)
    before = tables(old, "own")
    old.execute("CREATE TABLE motions ()")
    contains(old.index(API, status=1), '"motions" already exists')
    old.execute("DROP TABLE motions")
    contains(old.index(API), "Upgrading")
    assert "Upgrading" not in old.index(API)
    added = (*COMMITTEE_TABLES, "allocations", *APPROVAL_VIEWS)
    equal(tables(old, "own", *added), before + tables(f.database, *added))


def upgrades_the_second_schema(f: Fixture) -> None:
    old = older_index(f, 2)
    old.execute("CREATE VIEW shares AS TABLE allocations")
    # Release 0.6 does not recognise the count of an approval election.
    old.execute(f"UPDATE candidates SET votes = NULL WHERE proposal <> {ELECTION}")
    before = tables(old, "own")
    contains(old.index(API), "Upgrading")
    assert "Upgrading" not in old.index(API)
    kept = (*COMMITTEE_TABLES, *APPROVAL_VIEWS)
    equal(tables(old, "own", "shares", *kept), before + tables(f.database, "allocations", *kept))
    equal(governance(old), governance(f.database))


def refuses_a_second_instance(f: Fixture) -> None:
    with f.database.indexer(API) as indexer:
        indexer.wait_for_log("Indexed block")
        contains(f.database.index(API, status=1), "Another althing-indexer")
        f.database.execute("CREATE SCHEMA other")
        other = Database(f"{f.database.conninfo} options=-csearch_path=other")
        contains(other.index(API), "Started with")
        indexer.wait_for_block(net.height())


def explains_bad_settings_without_the_password(f: Fixture) -> None:
    contains(f.database.index(API, status=1, PGPASSWORD=PASSWORD + "x"), "authentication failed")
    local = f"/althing1?host={f.cluster.directory}"
    Database(f"postgresql://indexer@{local}").index(API)
    for conninfo in (f"postgresql://indexer:{PASSWORD}@{local}", f"password={PASSWORD}"):
        contains(Database(conninfo).index(API, status=64), "cannot have a password")
    login = API.replace("//", f"//user:{PASSWORD}@")
    contains(f.database.index(login, status=64), "cannot have a password")
    for conninfo in (
        f"{f.database.conninfo} {PASSWORD}",
        f"postgresql://indexer:{PASSWORD}%zz@{local}",
        f"postgresql://indexer:a@{PASSWORD}@{local}",
        f"postgresql://indexer:{PASSWORD}/a@{local}",
    ):
        contains(Database(conninfo).index(API, status=64), "--database must be")
    contains(f.database.index(f.database.conninfo, status=64), "--node must be")
    unquoted = [*f.database.conninfo.split(), f"password={PASSWORD}"]
    log = postgres.run(postgres.INDEXER, "--node", API, "--database", *unquoted).stderr
    assert "Quote" in log and PASSWORD not in log, log
    latin = f.cluster.create_database("ENCODING 'LATIN1' TEMPLATE template0")
    contains(latin.index(API, status=1), "UTF8")
    f.database.execute("UPDATE indexer SET schema_version = 4")
    contains(f.database.index(API, status=1), "newer schema")
    f.database.execute("UPDATE indexer SET schema_version = 3")


def matches_the_manual(f: Fixture) -> None:
    manual = (REPOSITORY / "Sources/Manual/Developers/Indexer.md").read_text()
    for query in re.findall(r"```sql\n(.*?)```", manual, re.DOTALL):
        assert f.database.execute(query), query
    sections = {text.split()[0]: text for text in manual.split("\n### ")}
    for column in f.database.rows(
        "SELECT * FROM information_schema.columns "
        "WHERE table_schema = 'other' AND table_name <> 'indexer_queue'"
    ):
        contains(sections[column["table_name"]], f"`{column['column_name']}`")


def without_archive(path: str, body: dict) -> None:
    if "/votes" in path:
        body.update(items=[], next=None, ballot=None)
    elif path.startswith("gov/proposals"):
        for proposal in body.get("items", [body]):
            proposal.update(title="", body="", actions=[], opensAtMs=None)
            proposal["tally"].pop("approval", None)
            proposal["archive"] = {"missing": ["text", "timeline", "ballots"], "unverified": []}
    # A vote that is changed within its block.
    for tx in itertools.chain(*(item["transactions"] for item in blocks_in(path, body))):
        casts = [event for event in tx["events"] if event["type"] == "ballotCast"]
        tx["events"][:0] = [cast | {"power": dict.fromkeys(OPTIONS, "1")} for cast in casts]


def indexes_archived_proposals(f: Fixture) -> None:
    expected = governance(f.database)
    net.output("devnet warp 2h")
    wait_for("receipts", lambda: all(p["isReceipt"] for p in net.items("gov/proposals")))
    late = f.cluster.create_database()
    with proxy(without_archive) as url:
        f.database.index(url)
        late.index(url)
    equal(governance(f.database), expected)
    equal(late.rows("SELECT DISTINCT title FROM proposals"), [{"title": None}])
    powers = f"SELECT proposal, voter, height, {', '.join(OPTIONS)} FROM ballots ORDER BY 1, 2"
    equal(late.rows(powers), f.database.rows(powers))
    late.index(API)
    equal(governance(late), expected)


def starts_on_a_pruned_node(f: Fixture) -> None:
    net.output("devnet down")
    net.configure(1, "disk.keep", "small")
    net.configure(1, "snapshots.interval", "10")
    net.output("devnet up")
    # This index stopped after the votes had ended.
    stopped = Database(f"{f.database.conninfo} options=-csearch_path=other")
    wait_for("pruning", lambda: net.get("status")["oldestHeight"] > stopped.height() + 1)
    contains(stopped.index(API, status=1), "has pruned the blocks")

    overtaken = []

    def prune_during_download(path, body):
        if path.startswith("balances") and "cursor" in path and not overtaken:
            overtaken.append(path)
            body.update(detail="", details={"oldestHeight": "1"})
            return 410

    database = f.cluster.create_database()
    with proxy(prune_during_download) as url, database.indexer(url) as indexer:
        indexer.wait_for_log("Started")
        net.output("send judy 3alt --from ivan")
        indexer.wait_for_block(net.height())
    assert overtaken
    assert int(database.execute("SELECT opening_height FROM indexer")) > stopped.height()
    equal(database.execute("SELECT count(*) FROM transactions"), "1")
    check_balances(database)
    equal(governance(database), governance(f.database))
    # As with the committees of a genesis, no event in this index announces them.
    for query in (
        "SELECT * FROM committees WHERE dissolved_height IS NULL ORDER BY 1",
        "TABLE committee_members ORDER BY 1, 2",
        "SELECT m, member FROM motions m JOIN motion_votes ON motion = id WHERE status = 'open'",
    ):
        equal(database.rows(query), f.database.rows(query))


def follows_a_confirmed_restart(f: Fixture) -> None:
    check_a_restart(f, protocol=6, motion="open")
    check_a_restart(f, protocol=None, motion="voided")


def check_a_restart(f: Fixture, protocol: int | None, motion: str) -> None:
    database = f.cluster.create_database()
    with Cluster("indexer-restart") as chain:
        (node,) = chain.found(
            (100_000,), kind="dev", settings={"disk.keep": "archive"}, protocol=protocol
        )
        chain.start()
        chain.send("committee create crew --members alice,v1 --threshold 2", "alice")
        chain.send("send crew 100alt", "alice")
        chain.send("gov propose text --title Kept --body Text", "alice")
        chain.send("send v1 5alt --as crew", "alice")
        node.wait_height(40)
        kept = node.height()
        chain.send("committee approve 1", "v1")
        chain.send("gov propose text --title Dropped --body Text", "alice")
        database.index(node.api)
        node.stop()
        node.output(f"snapshot create last.snapshot --height {kept}")
        new = chain.run("genesis continue last.snapshot --write-to new.json")["hash"]
        node.output("snapshot restore last.snapshot --genesis new.json --yes")
        chain.start()
        chain.follow(node)
        chain.send("send v1 1alt", "alice")

        for flags in ("", f"--genesis-hash {'0' * 64}"):
            log = database.index(node.api, status=1, flags=flags)
            assert f"restarted after block {kept}" in log and new not in log, log
        database.index(node.api, flags=f"--genesis-hash {new}")
        database.index(node.api)
        equal(database.balances(), api.balances(node.api, database.height()))
        equal(database.execute("SELECT title FROM proposals"), "Kept")
        equal(database.execute("SELECT status FROM motions"), motion)
        equal(node.get("motions/1")["status"], motion)
        equal(database.execute("SELECT count(*) FROM motion_votes"), "1")
        equal(database.execute("SELECT count(*) FROM committee_members"), "2")


TESTS = (
    follows_a_live_chain,
    stores_hostile_text_and_extreme_values,
    survives_kill_nine,
    survives_crashes_between_rows_and_cursor,
    retries_node_outages_and_rate_limits,
    connects_like_the_cli,
    outlasts_an_idle_transaction_timeout,
    refuses_inconsistent_history,
    attributes_motions_to_their_committee,
    follows_elections_and_members,
    follows_waits_and_suspensions,
    follows_a_dissolution_and_the_upgrade,
    approvals.follows_approval_ballots,
    approvals.follows_a_reopened_funding_round,
    approvals.follows_an_approval_election,
    upgrades_the_first_schema,
    upgrades_the_second_schema,
    refuses_a_second_instance,
    explains_bad_settings_without_the_password,
    matches_the_manual,
    indexes_archived_proposals,
    starts_on_a_pruned_node,
    follows_a_confirmed_restart,
)

# Short epochs let the node pay rewards and prune. Votes end only when the clock is advanced.
PARAMETERS = (
    "consensus.blockInterval=50ms",
    "consensus.idleInterval=200ms",
    "consensus.epochLength=20",
    "gov.textPeriod=10m",
    "gov.spendSmallPeriod=10m",
    "gov.peoplePeriod=10m",
    "gov.peopleDelay=10m",
    "gov.spendSmallDelay=10m",
    "gov.protocolPeriod=10m",
    "gov.protocolDelay=1s",
    "gov.petitionPeriod=10m",
    "gov.committeeDelay=1s",
)

if __name__ == "__main__":
    with net, postgres.cluster() as cluster:
        net.up(*PARAMETERS, protocol=6)
        play(TESTS, Fixture(cluster, cluster.create_database()))
