"""The chain that the tests share, and comparisons of an index with its node."""

from dataclasses import dataclass

from harness import api, postgres
from harness.devnet import Devnet
from harness.expect import equal, wait_for
from harness.postgres import Database

HOSTILE = "'); DROP TABLE blocks; -- $$ $1 %s \\u0000 \\\\\" þing 🗳 \\"
ALT = 1_000_000
U64_MAX = 2**64 - 1
OPTIONS = ("yes", "no", "abstain", "veto")
POLL, RANKED, SPEND, ELECTION, RATIFICATION = 1, 2, 3, 4, 5

net = Devnet("indexer")
API = net.node


@dataclass
class Fixture:
    cluster: postgres.Cluster
    database: Database  # Follows the chain from genesis.


def propose(proposal: str, *arguments: str) -> int:
    number = int(net.output(f"gov propose {proposal}", *arguments, "-q", "--from", "dave"))
    advance(number, "voting", minutes=0)
    return number


def advance(number: int, status: str, minutes: int = 11) -> None:
    if minutes:
        net.output(f"devnet warp {minutes}m")
    wait_for(status, lambda: net.get(f"gov/proposals/{number}")["status"] == status)


def check_balances(database: Database) -> None:
    height, balances = database.height(), database.balances()
    equal(balances, api.balances(API, height))
    # /v1/balances may share a mistake with the movements; accounts are read from the state.
    for (account, asset), amount in balances.items():
        held = net.get(f"accounts/{account}?at={height}")["balances"]
        equal([amount], [int(entry["amount"]) for entry in held if entry["asset"] == asset])


def check_blocks(database: Database) -> None:
    blocks = net.items("blocks/range", to=database.height(), **{"from": 1})
    equal(
        database.rows(
            'SELECT hash, extract(epoch FROM time) * 1000 "timeMs" FROM blocks ORDER BY height'
        ),
        [{key: item["block"][key] for key in ("hash", "timeMs")} for item in blocks],
    )
    fields = ("hash", "sender", "code", "fee", "events")
    equal(
        database.rows(
            "SELECT hash, sender, code, fee::text, events FROM transactions ORDER BY height, index"
        ),
        [{key: tx[key] for key in fields} for item in blocks for tx in item["transactions"]],
    )
    equal(
        database.rows(
            'SELECT tx, kind, sender "from", recipient "to", asset, amount::text, proposal '
            "FROM movements WHERE height > 0 ORDER BY height, index"
        ),
        [movement for item in blocks for movement in item["movements"]],
    )


def check_governance(database: Database) -> None:
    proposals = net.items("gov/proposals")
    fields = ("id", "status", "title", "actions", "options", "winner", "winners")
    equal(
        database.rows(f"SELECT {', '.join(fields)} FROM proposals ORDER BY id DESC"),
        [{key: proposal.get(key) for key in fields} for proposal in proposals],
    )
    for number in (proposal["id"] for proposal in proposals):
        expected = [
            {"proposal": number, "power": int(ballot["power"]), "own_power": int(ballot["own"])}
            | {key: ballot.get(key) for key in ("voter", "height", "reason")}
            | {key: ballot.get(key) for key in ("ranks", "allocation", "approved")}
            | {key: int(ballot["amounts"][key]) for key in OPTIONS}
            for ballot in net.items(f"gov/proposals/{number}/votes")
        ]
        equal(
            database.rows(f"SELECT * FROM ballots WHERE proposal = {number} ORDER BY voter"),
            sorted(expected, key=lambda ballot: ballot["voter"]),
        )
    sums = ", ".join(f"sum({option})" for option in OPTIONS)
    equal(
        database.execute(f"SELECT {sums} FROM ballots WHERE proposal = {POLL}"),
        database.execute(f"SELECT {', '.join(OPTIONS)} FROM proposals WHERE id = {POLL}"),
    )
    for proposal in proposals:
        check_approval_count(database, proposal)
        if "election" in proposal:
            check_candidates(database, proposal)


def check_approval_count(database: Database, proposal: dict) -> None:
    count = proposal["tally"].get("approval", {"votes": []})
    equal(
        database.rows(
            "SELECT votes::text, qualified, won, (SELECT coalesce(sum(votes), 0)::text recount "
            "FROM approvals a WHERE (a.proposal, a.option) = (o.proposal, o.option)) "
            f"FROM approval_options o WHERE proposal = {proposal['id']} ORDER BY option"
        ),
        [
            {"votes": votes, "recount": votes, "qualified": option in count["qualified"]}
            | {"won": option in proposal.get("winners", [])}
            for option, votes in enumerate(count["votes"])
        ],
    )


def check_candidates(database: Database, proposal: dict) -> None:
    listed, where = proposal["election"]["candidates"], f"WHERE proposal = {proposal['id']}"
    equal(
        database.rows(
            "SELECT candidate account, deposit::text, votes::text, seated FROM candidates "
            f"{where} ORDER BY number"
        ),
        [{key: each[key] for key in each.keys() - {"profile"}} for each in listed],
    )
    recount = database.rows(
        f"SELECT candidate, sum(votes)::text FROM allocations {where} GROUP BY 1"
    )
    equal({r["candidate"]: r["sum"] for r in recount}, {c["account"]: c["votes"] for c in listed})


def check_members(database: Database) -> None:
    equal(
        {tuple(row.values()) for row in database.rows("TABLE committee_members")},
        {(c["address"], m["account"]) for c in net.items("committees") for m in c["members"]},
    )


def check_expiry(database: Database, motion: str) -> None:
    expiry = (
        f"SELECT (extract(epoch FROM expires_at) * 1000)::bigint FROM motions WHERE id = {motion}"
    )
    equal(database.execute(expiry), str(net.get(f"motions/{motion}")["expiresMs"]))


def check_everything(database: Database) -> None:
    check_balances(database)
    check_blocks(database)
    check_governance(database)
