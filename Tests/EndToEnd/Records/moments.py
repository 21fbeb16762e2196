"""Webhooks, the feed and the calendar report the same moments."""

import itertools
import shlex

import feedparser
from feeds import deadlines, entries
from harness import api
from harness.dao import ALT, ARCHIVE, DAO
from harness.expect import equal, wait_for
from harness.nginx import start_nginx
from harness.ports import is_listening, new_port
from harness.proxy import Request, serve
from notifications import replay, webhook

TITLE = "Lottery =?utf-8?Q?=0D=0ABcc:_thief?= " + "🗳" * 30


def announce_a_second_call_and_an_extension(net: DAO) -> None:
    quorum = next(p for p in net.get("chain")["parameters"] if p["name"] == "gov.textQuorum")[
        "value"
    ]
    total = int(net.get("staking")["bonded"])
    half = total * quorum["numerator"] // quorum["denominator"] // 2 // ALT
    net.run(f"stake delegate validator1 {half}alt --from bob")
    with webhook() as hook:

        def expect(*kinds: str) -> None:
            before = len(hook.posts)
            net.run(f"{hook.command} --since 0 --once")
            equal(hook.field("type")[before:], list(kinds))
            titles = [entry.title for entry in entries(net)]
            for headline in hook.field("headline")[before:]:
                assert f"{headline}, {TITLE}" in titles, titles

        net.propose("poll", f"text {shlex.quote(TITLE)}")
        net.wait_for_vote("poll")
        net.run("gov vote 1 yes --from bob")
        expect("voteOpened")
        events = [deadlines(net)[1]]
        net.skip(3.5)
        expect("voteClosing")
        equal(deadlines(net)[1], events[0])
        net.skip(0.6)
        expect("secondCall")
        events.append(deadlines(net)[1])
        net.skip(3.55)
        expect("voteClosing")
        net.run("gov vote 1 no --from bob")
        expect("voteExtended")
        events.append(deadlines(net)[1])
        assert events[-1].start.strftime("%F %R UTC") in hook.posts[-1]["text"], hook.posts
        for vote in ("yes", "yes=50%,no=50%"):
            net.run(f"gov vote 1 {vote} --from bob")
        expect()  # Flipping the outcome again and again floods nobody.
        net.skip(1.1)
        expect("proposalRejected")
    for old, new in itertools.pairwise(events):
        assert old["UID"] == new["UID"] and old.start < new.start, events
        assert old["SEQUENCE"] < new["SEQUENCE"], events


def outlast_a_rate_limit(net: DAO) -> None:
    """Each limit outlasts the HTTP client's own retries."""
    limited = ["/v1/chain", "/v1/events"]
    log = net.directory / "background.log"

    def respond(request: Request) -> None:
        warnings = log.read_text().count("429; retrying")
        if request.path.startswith(tuple(limited[warnings:])):
            return request.reply(429, b"<html>Too Many Requests</html>", {"Retry-After": "0"})
        return request.relay(net.node)

    expected = replay(net, "").posts
    with (
        webhook() as hook,
        serve(respond) as node,
        net.background(f"{hook.command} --since 0 --node {node}") as process,
    ):
        wait_for("all posts", lambda: hook.posts == expected or process.poll() is not None)
        equal((hook.posts, process.poll()), (expected, None))


def keep_links_behind_proxies(net: DAO) -> None:
    _, front = start_nginx(net, "localhost", net.hosts[ARCHIVE])
    site, local = f"http://127.0.0.1:{front}", new_port()
    with net.background(f"open --no-browser --port {local} --node {site}"):
        wait_for("`althing open`", lambda: is_listening(local))
        for origin in (site, f"http://127.0.0.1:{local}"):
            feed = feedparser.parse(f"{origin}/v1/gov/feed.atom")
            equal({entry.link for entry in feed.entries}, {f"{site}/#/proposals/1"})
            assert "BEGIN:VCALENDAR" in api.fetch(f"{origin}/v1/gov/calendar.ics")[1]
