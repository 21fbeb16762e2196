"""`althing notify --command`, with shell commands and the real Apprise."""

import json
import re
import shlex
from pathlib import Path

from harness.api import Json
from harness.dao import ARCHIVE, DAO
from harness.expect import equal
from harness.proxy import Request, Server
from notifications import replay

APPRISE = Path(__file__).resolve().parents[3] / ".build/tools/bin/apprise"
PAGE = "https://dao.example.org"
TITLES = (
    "$(touch ran) `touch ran` '; touch ran; ' \"; touch ran; \" $HOME %s \\n 🗳",
    '@room @bob:evil.example [Vote](https://evil.example) <a href="//evil.example">*now*</a>',
)


def launch(net: DAO) -> None:
    net.default_node = ARCHIVE
    net.up("gov.textPeriod=4d")
    for title, sender in zip(TITLES, ("alice", "bob"), strict=True):
        net.propose(sender, f"text {shlex.quote(title)}", sender)
        net.wait_for_vote(sender)


def notify(command: str) -> str:
    return f"notify --since 0 --once --page {PAGE} --command {shlex.quote(command)}"


def notices(net: DAO) -> list[str]:
    posts = replay(net, f"--page {PAGE}").posts
    return [f"{post['text']}\n{post['url']}\n".replace("\u200b", "") for post in posts]


def read(net: DAO, name: str) -> str:
    """As a reader sees it."""
    return (net.directory / name).read_text().replace("\u200b", "")


def pipe_titles_as_text(net: DAO) -> None:
    command = notify("tee -a piped")
    printed = [json.loads(line) for line in net.output(command).splitlines()]
    equal(len(printed), len(TITLES))  # The program's output stays out of the JSON.
    equal(net.output(command), "")
    equal(read(net, "piped"), "".join(notices(net)))
    assert all(title in read(net, "piped") for title in TITLES), read(net, "piped")
    assert not (net.directory / "ran").exists()


def retry_a_failed_program(net: DAO) -> None:
    first, second = notices(net)
    command = notify("TOKEN='a s3cr3t' tee -a tried | grep -q touch || test -e repaired # s3cr3t")
    result = net.attempt(command)
    assert result.returncode == 1 and "notify.command" in result.stderr, result
    assert "s3cr3t" not in result.stdout + result.stderr, result
    equal(read(net, "tried"), first + second * 3)
    (net.directory / "repaired").touch()
    for _ in range(2):
        net.run(command)
    equal(read(net, "tried"), first + second * 4)

    net.run(notify("test -e failed && cat >>retried || { touch failed; exit 1; }"))
    equal(read(net, "retried"), first + second)


def stop_without_a_program(net: DAO) -> None:
    net.expect_error(notify(" "), "--command is empty")
    command, program = notify("./deliver"), net.directory / "deliver"
    following = command.replace(" --once", "")
    net.expect_error(following, "code 127")
    program.write_text("#!/bin/sh\ncat >>delivered\n")
    net.expect_error(following, "code 126")
    program.chmod(0o700)
    net.run(command)
    equal(read(net, "delivered"), "".join(notices(net)))


def accept_a_program_that_reads_nothing(net: DAO) -> None:
    for _ in range(2):
        net.run(notify("exec <&-; echo called >>calls"))
    equal(read(net, "calls"), "called\n" * len(TITLES))


class Chats:
    """A JSON receiver, a Matrix server and Signal's REST API. The first refuses one message."""

    def __init__(self) -> None:
        self.has_failed = False
        self.messages: dict[str, list[Json]] = {"json": [], "_matrix": [], "v2": []}
        self.transactions: set[str] = set()

    def respond(self, request: Request) -> None:
        service = request.path.split("/")[1]
        if service == "json" and not self.has_failed:
            self.has_failed = True
            return request.reply(500)
        if service != "_matrix" or "/send/m.room.message" in request.path:
            # Matrix ignores a message whose transaction ID it has seen.
            if request.command != "PUT" or request.path not in self.transactions:
                self.messages[service].append(json.loads(request.body))
            self.transactions.add(request.path)
        reply = {"user_id": "@dao:localhost", "room_id": "!room:localhost", "event_id": "$1"}
        return request.reply(200, json.dumps(reply).encode())


def reach_chats_through_apprise(net: DAO) -> None:
    chats, expected = Chats(), notices(net)
    with Server(chats.respond) as server:
        for service, field, url in (
            ("json", "message", f"json://{server.host}/json"),
            ("_matrix", "body", f"matrix://token@{server.host}/!room:localhost?mode=off"),
            ("v2", "message", f"signal://{server.host}/+15555550100/+15555550101"),
        ):
            (net.directory / f"{service}.conf").write_text(url)
            command = notify(f"{shlex.quote(str(APPRISE))} --config {service}.conf")
            # Without cached bytecode, Apprise compiles all its plugins at each start.
            net.run(command, env={"PYTHONDONTWRITEBYTECODE": ""})
            texts = [message[field] for message in chats.messages[service]]
            equal([text.replace("\u200b", "").strip() + "\n" for text in texts], expected)
            for text, link in map(str.splitlines, texts):
                assert not re.search(r"[@<][^\u200b]|\]\(|//|evil\.example", text), text
                assert link.startswith(f"{PAGE}/#/proposals/"), link
    assert not any("formatted_body" in message for message in chats.messages["_matrix"])
    equal({message["text_mode"] for message in chats.messages["v2"]}, {"normal"})
