"""Notifications, the feed and exported ballots of a funding round, an election and a poll."""

from decimal import Decimal

import feedparser
from committees import news
from harness.dao import ARCHIVE, DAO, JOINING, records
from harness.expect import equal, wait_for
from minutes import export
from notifications import webhook

# A label can start a formula in a spreadsheet, and hold markup or a mention.
HOSTILE = "=1+1 <b>@everyone</b>"
BIDS = f"name,address,amount\nroof,erin,5\n{HOSTILE},frank,4\ngate,frank,4\nbell,ivan,1\n"


def launch(net: DAO) -> None:
    net.default_node = ARCHIVE
    net.up(
        *(f"gov.{track}Period=1h" for track in ("text", "spendSmall", "people")),
        *(f"gov.{track}Delay=1h" for track in ("spendSmall", "people")),
        "consensus.epochLength=20",
        "consensus.blockInterval=100ms",
        "consensus.idleInterval=200ms",
    )
    net.run("devnet down")
    net.configure(ARCHIVE, "disk.keep", "small")
    net.configure(ARCHIVE, "snapshots.interval", 20)
    net.run("devnet up")
    for name in ("alice", "bob"):
        net.run(f"stake delegate validator1 1000alt --from {name}")
    net.run(f"gov represent add {net.address('alice')}=100% --from bob")
    net.run("devnet warp 10m")


def advance(net: DAO, name: str, status: str) -> None:
    net.skip(1.1 / 24)
    wait_for(f"{name} to be {status}", lambda: net.proposal(name)["status"] == status)


def vote(net: DAO, name: str, **ballots: str) -> None:
    net.wait_for_vote(name)
    for voter, ballot in ballots.items():
        net.run(f"gov vote {net.proposals[name]} {ballot} --from {voter}")


def conclude(net: DAO, name: str, steps: dict[str, str], *results: str) -> None:
    """`steps` maps each coming status to its notice, which must state all `results`."""
    number = net.proposals[name]
    with webhook() as hook:
        news(net, hook)
        for status, kind in steps.items():
            advance(net, name, status)
            index = news(net, hook).index(kind)
            equal(hook.posts[index]["proposal"], number)
            feed = feedparser.parse(f"{net.node}/v1/gov/feed.atom")
            assert not feed.bozo, feed.bozo_exception
            headline = hook.posts[index]["headline"]
            (entry,) = (each for each in feed.entries if each.title.startswith(f"{headline},"))
            equal(entry.summary_detail.type, "text/plain")
            assert "@everyone" not in hook.posts[index]["text"], hook.posts
            for text in (hook.texts()[index], entry.summary):
                assert all(result in text for result in results), (results, text)
                assert "ratif" not in text, text
    records.remember(net, name)


def check_export(net: DAO, name: str, expected: dict[str, str], node: int = ARCHIVE) -> None:
    rows = export(net, f"gov votes {net.proposals[name]} --node {net.apis[node]}")
    equal(
        {row["voter"]: row["vote"] for row in rows},
        {net.address(voter): vote for voter, vote in expected.items()},
    )
    total = sum(Decimal(row["power"]) for row in rows)
    equal(total.scaleb(6), int(net.records[name][""]["tally"]["cast"]))


PASSING = {"queued": "proposalPassed", "executed": "proposalExecuted"}
ROUND_VOTES = {
    "validator1": f"for roof; '{HOSTILE}; gate; bell",
    "alice": "for gate",
    "bob": "no",
}


def report_a_funding_round(net: DAO) -> None:
    (net.directory / "bids.csv").write_text(BIDS)
    since = net.height()
    net.propose("round", "round 10alt --csv bids.csv")
    vote(net, "round", validator1="--for 1,2,3,4", alice="--for roof")
    vote(net, "round", alice="--for gate --reason 'It creaks.'", bob="no")
    with webhook() as hook:
        equal(news(net, hook, f"--since {since}"), ["voteOpened"])
    # The second bid qualifies, but no longer fits the budget.
    conclude(net, "round", PASSING, "3 of 4 bids won", "roof", "gate", "bell")
    equal(net.proposal("round")["winners"], [0, 2, 3])
    check_export(net, "round", ROUND_VOTES)


def report_an_election_with_an_empty_seat(net: DAO) -> None:
    net.propose("election", "election board --seats 3 --threshold 2 --term 365d --nominations 1h")
    for name in ("erin", "frank", "ivan"):
        net.run(f"gov stand {net.proposals['election']} --from {name}")
    advance(net, "election", "voting")
    vote(net, "election", validator1="--for erin,ivan", alice="--for frank,ivan")
    erin, frank, ivan = map(net.address, ("erin", "frank", "ivan"))
    conclude(net, "election", PASSING, "2 of 3 seats are filled.", f"Winners: {ivan}, {erin}.")
    expected = {"validator1": f"for {erin}; {ivan}", "alice": f"for {frank}; {ivan}"}
    check_export(net, "election", expected)


def report_a_poll(net: DAO) -> None:
    options = f"--option hall --option '{HOSTILE}' --option park"
    net.propose("poll", f"poll Venues {options} --winners 2")
    vote(net, "poll", validator1="--for 1,2,3", alice="--for 2,3", bob="abstain")
    conclude(net, "poll", {"executed": "proposalExecuted"}, "2 of 3 options won", HOSTILE, "park")
    expected = {"validator1": f"for hall; '{HOSTILE}; park", "alice": f"for {HOSTILE}; park"}
    check_export(net, "poll", expected | {"bob": "abstain"})


def fetch_them_from_a_peer(net: DAO) -> None:
    """The state has only receipts, and the peer has pruned the blocks with the ballots."""
    net.skip(1)
    wait_for("receipts", lambda: all(each["isReceipt"] for each in net.items("gov/proposals")))
    height = net.height()
    wait_for("pruning", lambda: net.get("status")["oldestHeight"] > height)
    peer = f"{net.get('status')['nodeID']}@{net.peers[ARCHIVE]}"
    with net.joined_node("joining", f"--set p2p.peers={peer}"):
        for node in (ARCHIVE, JOINING):
            for name in net.records:
                records.check(net, name, node)
            check_export(net, "round", ROUND_VOTES, node)
