"""`althing notify` against a mock webhook."""

import itertools
import json
import re
import tempfile
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from community import TITLES
from harness.api import Json
from harness.dao import (
    DAO,
    PRUNED,
    SLASHED,
    in_parallel,
)
from harness.expect import equal, wait_for
from harness.proxy import Request, serve

SECRET = "s3cr3t"
HANG = 0
RETRY_AFTER = 2
NOTICES = 8  # One draft, and the opening of every proposal except the unfunded one.


class Webhook:
    """Responds with the given statuses, and then with 204."""

    def __init__(self, statuses: tuple[int, ...]) -> None:
        self.statuses = iter(statuses)
        self.posts: list[Json] = []
        self.times: list[float] = []
        self.closed = threading.Event()
        self.command = self.path = self.url = ""

    def respond(self, request: Request) -> None:
        equal((request.command, request.headers["Content-Type"]), ("POST", "application/json"))
        self.path = request.path
        self.times.append(time.monotonic())
        self.posts.append(json.loads(request.body))
        if (status := next(self.statuses, 204)) == HANG:
            self.closed.wait()
        elif status == 404:
            request.reply(status, f"no_service at {request.path}".encode())
        else:
            request.reply(
                status, headers={"Retry-After": str(RETRY_AFTER)} if status == 429 else {}
            )

    def field(self, name: str, kind: str | None = None) -> list:
        return [post[name] for post in self.posts if kind in (None, post.get("type"))]

    def texts(self) -> list[str]:
        """As a reader sees them."""
        return [text.replace("\u200b", "") for text in self.field("text")]

    def pauses(self) -> list[float]:
        return [later - earlier for earlier, later in itertools.pairwise(self.times)]


@contextmanager
def webhook(*statuses: int) -> Iterator[Webhook]:
    hook = Webhook(statuses)
    with serve(hook.respond) as address, tempfile.NamedTemporaryFile("w") as file:
        hook.url = f"{address}/{SECRET}?thread_id=1"
        print(hook.url, file=file, flush=True)
        hook.command = f"notify --webhook-file {file.name}"
        yield hook
        hook.closed.set()


def replay(net: DAO, flags: str, *statuses: int) -> Webhook:
    with webhook(*statuses) as hook:
        net.run(f"{hook.command} --since 0 --once {flags}")
    return hook


def defuse_chat_messages(net: DAO) -> None:
    page = f"{net.apis[PRUNED]}/".ljust(256, "a")
    slack, discord = in_parallel(
        lambda name: replay(net, f"--format {name} --page {page}"), ("slack", "discord")
    )
    for hook, key, limit in ((slack, "text", 4_000), (discord, "content", 2_000)):
        equal(len(hook.posts), NOTICES)
        assert min(hook.pauses()) >= 1, hook.pauses()
        for message in hook.field(key):
            text, link = message.split("\n")
            assert len(message.encode("utf-16-le")) // 2 <= limit, message
            assert not re.search("@[^\u200b]|://|example\\.org|\u202e", text), text
            assert link.startswith(f"{page}/#/proposals/"), link
    equal(slack.field("mrkdwn"), [False] * NOTICES)
    assert not re.search("[<>]|&(?!amp;|lt;|gt;)", "".join(slack.field("text")))
    equal(discord.field("allowed_mentions"), [{"parse": []}] * NOTICES)
    equal(discord.path, f"/{SECRET}?thread_id=1&wait=true")
    source = "".join(discord.field("content"))
    assert not re.search(r"[<>*`\[\]]", re.sub(r"\\.", "", source)), source
    assert TITLES["mentions"] in re.sub(r"\\(.)", r"\1", source).replace("\u200b", ""), source


def retry_transient_failures(net: DAO) -> None:
    hook = replay(net, "", 429, 204, 503)
    first, second, *rest = replay(net, "").posts
    equal(hook.posts, [first, first, second, second, *rest])
    assert hook.pauses()[0] >= RETRY_AFTER and hook.pauses()[2] >= 1, hook.pauses()

    with webhook(204, 404) as hook:
        result = net.attempt(f"{hook.command} --since 0")
        assert result.returncode != 0 and "webhook.failed" in result.stderr, result
        assert "no_service" in result.stderr, result
        assert SECRET not in result.stdout + result.stderr, result
        net.run(f"{hook.command} --once")
    equal(hook.posts, [first, second, second, *rest])


def resume_after_a_crash(net: DAO) -> None:
    expected = replay(net, "").posts
    with webhook(204, 204, HANG) as hook:
        with net.background(f"{hook.command} --since 0") as process:
            wait_for("the third post", lambda: len(hook.posts) == 3)
            net.expect_error(f"{hook.command} --once", "notify.running")
            process.kill()
        for _ in range(2):
            net.run(f"{hook.command} --since 0 --once")
    equal(hook.posts, expected[:3] + expected[2:])


def refuse_bad_input(net: DAO) -> None:
    (net.directory / "webhook.txt").write_text("not-a-url")
    net.expect_error("notify --webhook-file webhook.txt --once", "webhook.address")
    with webhook() as hook:
        net.expect_error(f"{hook.command} --once --remind soon", "notify.remind")
        net.expect_error(f"{hook.command} --once --since 999999", "--since")
        (net.directory / "webhook.txt").write_text(f"{hook.url}\nsecond")
        net.expect_error("notify --webhook-file webhook.txt --once", "webhook.address")
        (net.directory / "webhook.txt").write_text(f"\ufeff{hook.url}\r\n")
        result = net.attempt("notify --webhook-file webhook.txt --once -o table")
        progress = Path(re.search(r"saved in (\S+)", result.stderr)[1])
        progress.write_text(progress.read_text()[:-3])
        net.expect_error(f"{hook.command} --once", "notify.progress")
    equal(hook.posts, [])


def remind_once(net: DAO) -> None:
    """Follows the chain live, through a node that is unavailable for a while."""
    polls = sorted(net.proposals[name] for name in ("venue", *TITLES))
    following, outage = threading.Event(), threading.Event()

    def respond(request: Request) -> None:
        if request.path.startswith("/v1/events"):
            following.set()
        return request.reply(502) if outage.is_set() else request.relay(net.node)

    with webhook() as hook, serve(respond) as node:
        with net.background(f"{hook.command} --node {node}"):
            wait_for("the first poll", following.is_set)
            outage.set()
            equal(hook.posts, [])
            net.skip(4.2)  # Polls last five days, and spending votes seven.
            outage.clear()
            # The notifier has saved its progress once it polls again.
            wait_for("reminders", lambda: len(hook.posts) >= len(polls))
            following.clear()
            wait_for("the next poll", following.is_set)
        net.run(f"{hook.command} --once")
    equal(hook.field("proposal", "voteClosing"), polls)
    equal(replay(net, "--remind 0s").field("id", "voteClosing"), [])


def report_every_trigger(net: DAO) -> None:
    hook, numbers, ivan = replay(net, "--watch ivan"), net.proposals, net.address("ivan")
    equal(set(hook.field("proposal", "voteOpened")), set(numbers.values()) - {numbers["unfunded"]})
    equal(hook.field("proposal", "proposalExecuted"), [numbers["venue"], numbers["pier"]])
    for kind in ("draftPublished", "proposalPassed"):
        equal(hook.field("proposal", kind), [numbers["pier"]])
    rejected = {numbers[name] for name in ("statue", *TITLES)}
    equal(set(hook.field("proposal", "proposalRejected")), rejected)
    equal(hook.field("account", "validatorJailed"), [net.validator(SLASHED)["operator"]])
    equal(hook.field("account", "accountRecovery"), [ivan] * 3)  # Two votes and their agreement.
    equal(set(hook.field("account", "keyChange")), {ivan})
    equal(len(set(hook.field("id"))), len(hook.posts))

    def shorten_pages(request: Request) -> None:
        if request.path.startswith("/v1/events"):
            request.path += "&limit=1"
        request.relay(net.node)

    with serve(shorten_pages) as node:
        equal(replay(net, f"--watch ivan --node {node}").posts, hook.posts)


def report_a_gap(net: DAO) -> None:
    # Pruning could overtake the notifier between two pages of 256 blocks, and leave a second gap.
    wait_for(
        "less than a page of blocks",
        lambda: net.height() - net.get("status", PRUNED)["oldestHeight"] < 200,
    )
    with webhook() as hook:
        for _ in range(2):
            net.run(f"{hook.command} --since 0 --once --node {net.apis[PRUNED]}")
    equal(hook.field("type"), ["gap"])
