"""The Atom feed and the calendar, as independent parsers read them."""

import calendar
import re

import feedparser
import icalendar
from community import TITLES
from harness.dao import (
    ARCHIVE,
    DAO,
    PRUNED,
)
from harness.expect import equal


def entries(net: DAO, node: int = ARCHIVE) -> list[feedparser.FeedParserDict]:
    feed = feedparser.parse(f"{net.apis[node]}/v1/gov/feed.atom")
    assert not feed.bozo, feed.bozo_exception
    equal((feed.version, feed.encoding), ("atom10", "utf-8"))
    assert feed.feed.id and feed.feed.title and feed.feed.author and feed.feed.updated_parsed
    equal(len({entry.id for entry in feed.entries}), len(feed.entries))
    return feed.entries


def deadlines(net: DAO) -> dict[int, icalendar.Event]:
    with net.request("gov/calendar.ics", ARCHIVE) as response:
        equal(response.headers.get_content_type(), "text/calendar")
        body = response.read()
    # The parser tolerates long lines, bare line feeds and folds within a UTF-8 sequence.
    for line in body.split(b"\r\n"):
        assert len(line) <= 75 and "\n" not in line.decode(), line
    parsed = icalendar.Calendar.from_ical(body)
    equal([error for component in parsed.walk() for error in component.errors], [])
    events = parsed.walk("VEVENT")
    equal(len({event["UID"] for event in events}), len(events))
    return {proposal_in(event["URL"]): event for event in events}


def proposal_in(link: str) -> int:
    return int(link.split("/#/proposals/")[1])


def parse_empty_feeds(net: DAO) -> None:
    equal((entries(net), deadlines(net)), ([], {}))


def list_deadlines(net: DAO) -> None:
    net.wait_for_vote("statue")
    events = deadlines(net)
    for name, label, time in (
        ("pier", "Discussion ends", net.proposal("pier")["discussion"]["untilMs"]),
        ("statue", "Voting ends", net.proposal("statue")["endsAtMs"]),
        ("unfunded", "Deposit due", net.proposal("unfunded")["depositUntilMs"]),
    ):
        event = events[net.proposals[name]]
        equal((event["SUMMARY"].split(":")[0], event.start.timestamp()), (label, time // 1000))


def keep_titles_as_text(net: DAO) -> None:
    events = deadlines(net)
    equal(set(events), set(net.proposals.values()))
    newest = {proposal_in(entry.link): entry for entry in reversed(entries(net))}
    for name, title in TITLES.items():
        number = net.proposals[name]
        text = f"proposal {number}, " + re.sub("[\u202e\uffff]", " ", title)
        equal(newest[number].title, f"Voting is open: {text}")
        equal(newest[number].title_detail.type, "text/plain")
        equal(events[number]["SUMMARY"], f"Voting ends: {text}")


def report_results(net: DAO) -> None:
    net.catch_up()
    found = entries(net)
    steps = [entry for entry in reversed(found) if proposal_in(entry.link) == net.proposals["pier"]]
    equal(
        [(entry.category, calendar.timegm(entry.updated_parsed)) for entry in steps],
        [(step["status"], step["timeMs"] // 1000) for step in net.proposal("pier")["history"]],
    )
    equal([entry.id for entry in entries(net, PRUNED)], [entry.id for entry in found])
    equal(deadlines(net), {})
    url = f"{net.apis[ARCHIVE]}/v1/gov/feed.atom"
    equal(feedparser.parse(url, etag=feedparser.parse(url).etag).status, 304)
