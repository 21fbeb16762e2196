"""Polls, funding rounds and elections that are counted by approval."""

from chain import (
    ALT,
    API,
    HOSTILE,
    Fixture,
    advance,
    check_approval_count,
    check_everything,
    check_expiry,
    check_governance,
    check_members,
    net,
    propose,
)
from harness.expect import equal

# Two bids are alike, so that only their order tells their payments apart.
BIDS = (("roof", "erin", 5), ("door", "frank", 4), ("gate", "frank", 4), ("bell", "ivan", 1))


def follows_approval_ballots(f: Fixture) -> None:
    poll = propose("poll Venues --option hall --option park --winners 2 --option", HOSTILE)
    ticks = f"SELECT option, votes FROM approvals WHERE proposal = {poll} ORDER BY 1, 2"
    with f.database.indexer(API) as indexer:

        def vote(ballot: str, voter: str) -> list[tuple[int, int]]:
            net.output(f"gov vote {poll} {ballot} --from {voter}")
            indexer.wait_for_block(net.height())
            check_approval_count(f.database, net.get(f"gov/proposals/{poll}"))
            return [(row["option"], row["votes"]) for row in f.database.rows(ticks)]

        (_, power), _ = vote("--for 1,2", "alice")
        # Bob's power leaves both of his representative's options.
        (_, rest), second, (third, own) = vote("--for 3", "bob")
        equal((second, third, rest + own), ((1, rest), 2, power))
        equal(vote("--for 2,3", "alice"), [(1, rest), (2, own), (2, rest)])
        equal(vote("no", "bob"), [(1, rest), (2, rest)])
        vote("--for 1,3", "validator1")
        advance(poll, "executed")
        indexer.wait_for_block(net.height())
    check_governance(f.database)
    equal(
        f.database.execute("SELECT label FROM approval_options WHERE won ORDER BY option"),
        f"hall\n{HOSTILE}",
    )


def follows_a_reopened_funding_round(f: Fixture) -> None:
    rows = "".join(f"{label},{name},{amount}\n" for label, name, amount in BIDS)
    (net.directory / "bids.csv").write_text(f"name,address,amount\n{rows}")
    # Both rounds execute in one block.
    paid, streamed = (propose(f"round 9alt --csv bids.csv {over}") for over in ("", "--over 1h"))
    won = f"SELECT label FROM approval_options WHERE proposal = {paid} AND won ORDER BY option"
    for number in (paid, streamed):
        net.output(f"gov vote {number} --for door,gate,bell --from validator1")
    advance(streamed, "queued")
    f.database.index(API)
    equal(f.database.execute(won).split(), ["door", "gate", "bell"])
    # The reopened votes drop the bell. The roof is ticked now, but is not a finalist.
    for number in (paid, streamed):
        net.output(f"gov petition reopen {number} --from validator1")
        net.output(f"gov vote {number} --for roof,door,gate --from validator1")
    f.database.index(API)
    check_governance(f.database)
    advance(streamed, "queued")
    f.database.index(API)
    equal(f.database.execute(won).split(), ["door", "gate"])
    equal(f.database.rows("TABLE bid_payments"), [])
    advance(streamed, "executed")
    net.output("stream claim 1 --from frank")
    f.database.index(API)
    check_everything(f.database)

    winners = [(label, net.address(name), amount * ALT) for label, name, amount in BIDS[1:3]]
    found = f.database.rows(
        "SELECT label, recipient, p.amount, stream, streamed_over::text "
        "FROM bid_payments p JOIN approval_options o USING (proposal, option, asset, amount) "
        "WHERE recipient = account ORDER BY proposal, option"
    )
    equal(
        [tuple(row.values()) for row in found],
        [(*bid, None, "00:00:00") for bid in winners]
        + [(*bid, stream, "01:00:00") for stream, bid in enumerate(winners, 1)],
    )
    for row in found[len(winners) :]:
        stream = net.get(f"streams/{row['stream']}")
        equal((stream["recipient"], int(stream["total"])), (row["recipient"], row["amount"]))


def follows_an_approval_election(f: Fixture) -> None:
    plan = "election council --seats 3 --threshold 2 --term 30d --nominations 10m"
    number = int(net.output(f"gov propose {plan} -q --from dave"))
    for name in ("dave", "erin", "frank", "ivan"):
        net.output(f"gov stand {number} --from {name}")
    f.database.index(API)
    net.output(f"gov stand {number} --withdraw --from dave")
    advance(number, "voting")
    net.output(f"gov vote {number} --for erin,ivan --from validator1")
    net.output(f"gov vote {number} --for erin,frank --from alice")
    net.output(f"gov vote {number} --for ivan --from carol")
    f.database.index(API)
    check_governance(f.database)
    advance(number, "queued")
    advance(number, "executed")
    f.database.index(API)
    check_governance(f.database)
    check_members(f.database)
    won = f"SELECT account FROM approval_options WHERE proposal = {number} AND won ORDER BY option"
    equal(f.database.execute(won).split(), [net.address("erin"), net.address("ivan")])

    # From version 7, a waiting motion expires with its execution window.
    net.output("send council 10alt --from alice")
    with f.database.indexer(API) as indexer:
        motion = net.output("send judy 1alt -q --as council --from erin")
        indexer.wait_for_block(net.height())
        net.output(f"committee approve {motion} --from ivan")
        indexer.wait_for_block(net.height())
        unknown = f"SELECT FROM motions WHERE id = {motion} AND expires_at IS NULL"
        indexer.wait_for("the expiry", lambda: not f.database.rows(unknown))
    check_expiry(f.database, motion)
