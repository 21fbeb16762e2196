"""Notifications, the feed and the calendar report elections, motions and terms."""

import json

import feedparser
import icalendar
from harness import api
from harness.dao import DAO
from harness.expect import equal, wait_for
from harness.proxy import serve
from mail import mailbox
from notifications import Webhook, webhook

TITLE = "<b>March</b>; @everyone"


def news(net: DAO, hook: Webhook, flags: str = "") -> list[str]:
    hook.posts.clear()
    net.run(f"{hook.command} --once --remind 0s {flags}")
    return hook.field("type")


def feed(net: DAO, query: str = "") -> list[str]:
    parsed = feedparser.parse(f"{net.node}/v1/gov/feed.atom{query}")
    assert not parsed.bozo, parsed.bozo_exception
    return [entry.title for entry in parsed.entries]


def calendar(net: DAO, query: str = "") -> list[str]:
    body = api.fetch(f"{net.node}/v1/gov/calendar.ics{query}")[1]
    return [str(event["SUMMARY"]) for event in icalendar.Calendar.from_ical(body).walk("VEVENT")]


def report_motions_to_active_members(net: DAO) -> None:
    net.run("committee create crew --members alice,bob,carol --threshold 2 --from alice")
    net.run("send crew 5alt --from alice")
    alice, bob, crew = (f"?account={net.address(name)}" for name in ("alice", "bob", "crew"))
    since = f"--since {net.height()}"
    net.run("send dave 5alt --as crew --from alice --memo", TITLE)
    for query, is_listed in ((alice, True), (crew, True), (bob, False), ("", False)):
        equal(f"Open for approval: motion 1, {TITLE}" in feed(net, query), is_listed)
        equal(f"Expires: motion 1, {TITLE}" in calendar(net, query), is_listed)
    net.get("gov/feed.atom?account=nobody", status=400)
    with mailbox(net) as box:
        net.run(f"{box.command} {since} --once --watch crew")
    equal([text.endswith(f"Title: {TITLE}") for text in box.texts()], [True])

    with webhook() as member, webhook() as listed:
        equal(news(net, member, f"{since} --watch bob"), [])
        net.run("committee approve 1 --from bob")
        equal(news(net, member, "--watch bob"), ["motionEnded"])
        equal((member.field("headline"), member.field("title")), (["Executed: motion 1"], [TITLE]))
        assert f"Executed: motion 1, {TITLE}" in feed(net, bob)
        equal(news(net, listed, f"{since} --watch carol"), [])

        # Bob hears of his removal although the state has forgotten him, and then of nothing.
        net.run("committee set-members crew --members alice,carol --threshold 1 --from alice")
        net.run("committee approve 2 --from carol")
        net.run("committee set-members crew --members alice --threshold 1 --from alice")
        motion = ["motionOpened", "motionEnded"]
        equal(news(net, member, "--watch bob"), [*motion, "committeeChanged"])
        assert "no longer a member" in member.posts[-1]["text"], member.posts


def report_a_dissolution(net: DAO) -> None:
    """Committees could dissolve until protocol version 6."""
    net.up(protocol=6)
    net.run("committee create crew --members alice,carol --threshold 2 --from alice")
    since = f"--since {net.height()}"
    net.move_to_dissolve("crew", "alice")
    net.run("committee approve 1 --from carol")
    with webhook() as member, webhook() as outsider:
        news(net, member, f"{since} --watch carol")
        equal(member.field("headline")[-1], "A committee dissolved")
        equal(news(net, outsider, f"{since} --watch bob"), [])


def report_an_election_and_its_term(net: DAO) -> None:
    with webhook() as hook:
        news(net, hook)
        net.propose("election", "election board --seats 1 --term 81d --nominations 1h")
        number = net.proposals["election"]
        equal(news(net, hook), ["nominationsOpened"])
        assert f"Nominations end: proposal {number}, Elect the committee board" in calendar(net)
        for step in ("--from carol", "--withdraw --from carol", "--from bob"):
            net.run(f"gov stand {number} {step}")

        # Spares the test 32 candidates.
        def displace(body: bytes) -> bytes:
            return body.replace(b'"displaced":false', b'"displaced":true')

        with serve(lambda request: request.relay(net.node, displace)) as node:
            equal(news(net, hook, f"--watch carol --node {node}"), ["candidateDisplaced"])
        net.skip(0.05)
        net.wait_for_vote("election")
        net.run(f"gov vote {number} --for bob --from validator1")
        net.skip(0.05)
        wait_for("the seating", lambda: net.proposal("election")["status"] == "executed")
        expected = ["committeeChanged", "proposalExecuted", "proposalPassed", "voteOpened"]
        equal(sorted(news(net, hook)), expected)
        assert "Term ends: committee board" in set(calendar(net)) - set(feed(net))
        net.skip(1.1)
        equal((news(net, hook), news(net, hook)), (["termEnding"], []))
        assert "Term ends: committee board" in feed(net)

        net.propose("successor", "election board --term 81d --nominations 1h")
        number = net.proposals["successor"]
        net.run(f"gov stand {number} --from carol")
        net.skip(0.05)
        net.wait_for_vote("successor")
        net.run(f"gov vote {number} --for carol --from validator1")
        net.skip(0.05)
        wait_for("the seating", lambda: net.proposal("successor")["status"] == "executed")
        passed = news(net, hook).index("proposalPassed")
        assert f"New members: {net.address('carol')}." in hook.posts[passed]["text"], hook.posts


def resume_with_an_older_progress_file(net: DAO) -> None:
    with webhook() as hook:
        equal(news(net, hook), [])
        file = max(net.directory.glob(".althing/*/notify/*.json"), key=lambda f: f.stat().st_mtime)
        cursor = json.loads(file.read_text())["cursor"]
        file.write_text(json.dumps({"cursor": cursor, "reminded": []}))
        net.propose("motto", "text Motto --discuss 1h")
        equal(news(net, hook), ["draftPublished"])
