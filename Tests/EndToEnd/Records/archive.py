"""The governance archive on each kind of node."""

import json
import shutil

from harness.dao import (
    ARCHIVE,
    CRASHING,
    DAO,
    JOINING,
    PRUNED,
    SLASHED,
    books,
    records,
)
from harness.devnet import home
from harness.expect import equal, wait_for
from harness.proxy import serve


def check_all(net: DAO, node: int) -> None:
    for name in net.records:
        records.check(net, name, node)


def outlive_the_state(net: DAO) -> None:
    votes = f"accounts/{net.address('bob')}/votes"
    before = net.items(votes)
    net.skip(91)
    check_all(net, ARCHIVE)
    equal(net.items(votes), before)
    for flag in ("--no-verify", "--verify"):
        assert "Repair the pier" in net.output(f"gov list -o table {flag}")
    assert "Repair the pier" in str(net.get("search?q=Repair", ARCHIVE))
    unfunded = net.proposal("unfunded")
    equal((unfunded["title"], "text" in unfunded["archive"]["missing"]), ("", True))


def find_a_voters_ballot(net: DAO) -> None:
    for ballot in net.records["pier"]["/votes"]:
        equal(net.get(f"gov/proposals/1/votes/{ballot['voter']}")["ballot"], ballot)
        equal(net.items("gov/proposals", voter=ballot["voter"])[-1]["mine"]["ballot"], ballot)


def outlive_the_blocks(net: DAO) -> None:
    height = net.height()
    net.run("devnet warp 2d")
    for node in (PRUNED, CRASHING):
        wait_for("pruning", lambda node=node: net.get("status", node)["oldestHeight"] > height)
    check_all(net, PRUNED)
    # A pruned node must not suggest that a paid file can be paid again.
    result = net.attempt(f"tx submit paid.hex --node {net.apis[PRUNED]}")
    assert result.returncode != 0 and "may have been executed" in result.stderr, result


def reject_forgeries(net: DAO) -> None:
    """The forged response is consistent with its own `proof.archived`, but not with the receipt."""
    root = net.proposal("pier")["documents"][0]["root"].encode()
    for old, new in ((b"the pier", b"the pony"), (root, root[::-1])):

        def forge(body: bytes, old: bytes = old, new: bytes = new) -> bytes:
            if b'"archived"' not in body:
                return body
            forged = body.replace(old, new).replace(old.hex().encode(), new.hex().encode())
            assert json.loads(forged)["proof"]["archived"] != json.loads(body)["proof"]["archived"]
            return forged

        with serve(lambda request, forge=forge: request.relay(net.node, forge)) as node:
            receipt = net.run(f"gov show 1 --verify --node {node}")
        assert "text" in receipt["archive"]["missing"] and new.decode() not in str(receipt), receipt


def restore_a_backup(net: DAO) -> None:
    """The node restarts alone, so no peer can supply what the backup lacks."""
    net.run(f"backup create saved --home {home(CRASHING)}")
    treasury = books.statement(net, books.TREASURY)["items"]
    net.run("devnet kill all")
    shutil.rmtree(net.directory / home(CRASHING) / "data")
    net.run(f"backup restore saved --home {home(CRASHING)}")
    net.run(f"devnet start {CRASHING}")
    net.wait_for_block(1, CRASHING)
    check_all(net, CRASHING)
    restored = books.statement(net, books.TREASURY, CRASHING)
    equal((restored["missing"], restored["items"][:10]), ([], treasury[:10]))
    net.run(f"devnet start {ARCHIVE} {PRUNED} {SLASHED}")
    net.catch_up()


def join_by_snapshot(net: DAO) -> None:
    """Its only peer prunes. From the archive node, it could replay so short a chain instead."""
    peer = f"{net.get('status', PRUNED)['nodeID']}@{net.peers[PRUNED]}"
    flags = f"--set p2p.peers={peer} --set p2p.outboundConnections=0 --set p2p.address=none"
    with net.joined_node("joining", flags):
        check_all(net, JOINING)
        table = net.output(f"gov show 1 -o table --node {net.apis[JOINING]}")
        assert "from a peer and unverified" in table, table
        for account in ("treasury", "bob"):
            books.check_the_missing_range(net, account, JOINING)
        assert net.run(f"query report --node {net.apis[JOINING]}")["missing"]


def evict_over_budget(net: DAO) -> None:
    def restart_with(budget: str) -> None:
        net.configure(SLASHED, "archive.budget", budget)
        net.run(f"devnet kill {SLASHED}")
        net.run(f"devnet start {SLASHED}")
        net.catch_up()

    def missing(name: str) -> set[str]:
        return set(records.coverage(net, name, SLASHED)["missing"])

    wait_for("the archive", lambda: not missing("pier") and not missing("statue"))
    restart_with("1MiB")  # Enough for one attachment.
    wait_for("eviction", lambda: "documents" in missing("statue"))
    equal(missing("pier"), set())

    restart_with("0")
    wait_for("eviction", lambda: missing("pier") >= {"documents", "comments", "ballots"})
    node = f"--verify --node {net.apis[SLASHED]}"
    pier = net.run(f"gov show 1 {node}")
    for key in ("title", "body", "actions", "result", "dryRun"):
        equal(pier[key], net.records["pier"][""][key])
    assert "missing on this node" in net.output(f"gov show 1 -o table {node}")
    assert "0 of 2 comments available" in net.output(f"gov comments 1 -o table {node}")
