"""`althing notify` against a real SMTP server."""

import email
import email.policy
import json
import logging
import ssl
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from typing import TypeVar

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult
from harness.api import Json
from harness.dao import DAO
from harness.expect import equal
from harness.nginx import self_sign
from harness.ports import new_port
from harness.proxy import serve
from moments import TITLE
from notifications import replay, webhook

PASSWORD = "p@ss: wörd"
OK, DISCONNECT = "250 OK", ""
HEADERS = "From To Subject Date Message-ID MIME-Version Content-Type Content-Transfer-Encoding"
PAUSE_SECONDS = 30 * 60

Box = TypeVar("Box", bound="Mailbox")

logging.getLogger("mail.log").disabled = True  # Failed handshakes are intended.


class Mailbox:
    """Answers each message with the next of the given replies, and then with OK."""

    def __init__(self, *replies: str) -> None:
        self.replies = iter(replies)
        self.messages, self.logins = [], []
        self.command = self.recipient = ""
        self.other, self.other_reply, self.other_messages = "other@example.org", OK, []

    def authenticate(self, _server, _session, _envelope, _mechanism, login) -> AuthResult:
        self.logins.append(login)
        return AuthResult(success=tuple(login) == (b"dao", PASSWORD.encode()), handled=False)

    async def handle_RCPT(self, _server, _session, envelope, address, _options) -> str:
        reply = self.other_reply if address == self.other else OK
        if reply == OK:
            envelope.rcpt_tos.append(address)
        return reply

    async def handle_DATA(self, server, session, envelope) -> str:
        if envelope.rcpt_tos == [self.other]:
            self.other_messages.append(envelope.content)
            return OK
        equal((session.authenticated, envelope.rcpt_tos), (True, [self.recipient]))
        assert all(len(line) <= 78 for line in envelope.content.split(b"\r\n"))
        self.messages.append(email.message_from_bytes(envelope.content, policy=email.policy.strict))
        if (reply := next(self.replies, OK)) == DISCONNECT:
            server.transport.abort()
        return reply

    def texts(self) -> list[str]:
        return [each.get_content().replace("\u200b", "").strip() for each in self.messages]


def mailbox(
    net: DAO, *replies: str, tls: str | None = "STARTTLS"
) -> AbstractContextManager[Mailbox]:
    return mail_server(net, Mailbox(*replies), tls)


@contextmanager
def mail_server(net: DAO, box: Box, tls: str | None = "STARTTLS") -> Iterator[Box]:
    self_sign(net.directory)
    net.environment["SSL_CERT_FILE"] = str(net.directory / "tls.pem")
    (net.directory / "password").write_text(f"\ufeff{PASSWORD}\r\n")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(net.directory / "tls.pem", net.directory / "tls.key")
    port = new_port()
    box.recipient = f"members-{port}@example.org"
    box.command = (
        f"notify --smtp {'smtps' if tls == 'TLS' else 'smtp'}://127.0.0.1:{port} --smtp-user dao "
        f"--smtp-password-file password --mail-from dao@example.org --mail-to {box.recipient}"
    )
    server = Controller(
        box,
        "127.0.0.1",
        port,
        server_hostname="localhost",
        ready_timeout=120,
        authenticator=box.authenticate,
        auth_require_tls=tls == "STARTTLS",
        ssl_context=context if tls == "TLS" else None,
        tls_context=context if tls == "STARTTLS" else None,
    )
    server.start()
    try:
        yield box
    finally:
        server.stop()


@contextmanager
def saved_progress(net: DAO) -> Iterator[Json]:
    """Edits the progress file of the latest run."""
    file = max(net.directory.glob(".althing/*/notify/*.json"), key=lambda f: f.stat().st_mtime_ns)
    progress = json.loads(file.read_text())
    yield progress
    file.write_text(json.dumps(progress))


def age_the_queue(net: DAO, seconds: int = PAUSE_SECONDS) -> None:
    with saved_progress(net) as progress:
        for message in progress.get("deferred", []):
            if "failedAt" in message:
                message["failedAt"] -= seconds


def send_a_test_message(net: DAO) -> None:
    for tls, flag in (("TLS", ""), ("STARTTLS", ""), (None, "--smtp-plaintext")):
        with mailbox(net, tls=tls) as box, webhook() as hook:
            net.run(f"{box.command} {hook.command.removeprefix('notify')} {flag} --test")
        equal((hook.field("type"), hook.texts()), (["test"], box.texts()))
        equal(box.messages[0]["To"], box.recipient)


def keep_titles_out_of_headers(net: DAO) -> None:
    """The chain refuses line breaks in titles, so a hostile node supplies them."""

    def forge(body: bytes) -> bytes:
        return body.replace(b"Lottery", rb"x\r\nBcc: thief\r\n\r\n.\r\nRSET\r\nLottery")

    with mailbox(net) as box, serve(lambda request: request.relay(net.node, forge)) as node:
        net.run(f"{box.command} --since 0 --once --no-verify --node {node}")
    for message in box.messages:
        equal(message.keys(), HEADERS.split())
        assert message["Date"].datetime and not set("\r\n") & set(message["Subject"])
    subject = box.messages[0]["Subject"].replace("\u200b", "")
    assert "Bcc: thief" in subject and subject.endswith(TITLE), subject


def deliver_at_least_once(net: DAO) -> None:
    expected = replay(net, "")
    first, second, third, *rest = expected.texts()
    with mailbox(net, "451 Later", DISCONNECT, OK, "554 Spam", OK, "554 No", "554 No") as box:
        with webhook() as hook:
            both = f"{box.command} {hook.command.removeprefix('notify')}"
            net.expect_error(f"{both} --since 0", "554 No")
        equal(hook.posts, expected.posts)  # A failing destination does not hold up the other.
        for _ in range(2):
            net.run(f"{box.command} --once")
    bare = [f"{headline}." for headline in expected.field("headline")]
    equal(box.texts(), [*[first] * 3, second, bare[1], third, bare[2], third, *rest])
    equal(len({message["Message-ID"] for message in box.messages}), len(expected.posts))


def defer_one_recipient(net: DAO) -> None:
    expected = replay(net, "").texts()
    with mailbox(net) as box:
        command = f"{box.command} --mail-to {box.other} --since 0 --once"
        box.other_reply = "452 Mailbox full"
        net.expect_error(f"{box.command} --mail-to {box.other} --test", "every recipient")
        box.messages.clear()
        for _ in range(2):
            net.run(command)
        equal((box.texts(), box.other_messages), (expected, []))
        for refusal in ("530 Authentication required", "550 relay not permitted"):
            box.other_reply, box.logins = refusal, []
            age_the_queue(net)
            net.run(command)
            equal(len(box.logins), 1)
        box.other_reply, box.logins = OK, []
        age_the_queue(net)
        (net.directory / "password").write_text("wrong")
        net.expect_error(command, "535")
        equal(len(box.logins), 1)
        (net.directory / "password").write_text(PASSWORD)
        for _ in range(2):
            net.run(command)
    late = [email.message_from_bytes(each)["Message-ID"] for each in box.other_messages]
    equal(late, [message["Message-ID"] for message in box.messages])


def drop_expired_mail(net: DAO) -> None:
    with mailbox(net) as box:
        command = f"{box.command} --mail-to {box.other} --since 0 --once"
        box.other_reply = "452 Mailbox full"
        net.run(command)
        with saved_progress(net) as progress:
            progress["deferred"][0]["expiry"] = 0
        net.run(command)
        age_the_queue(net)
        box.other_reply = OK
        net.run(command)
    late = [email.message_from_bytes(each)["Message-ID"] for each in box.other_messages]
    equal(late, [message["Message-ID"] for message in box.messages[1:]])


def protect_the_password(net: DAO) -> None:
    with mailbox(net, tls=None) as stripped:
        net.expect_error(f"{stripped.command} --test", "STARTTLS")
    with mailbox(net) as impostor:
        del net.environment["SSL_CERT_FILE"]
        net.expect_error(f"{impostor.command} --test", "certificate")
    equal(stripped.logins + impostor.logins, [])


def refuse_bad_input(net: DAO) -> None:
    with mailbox(net) as box:
        net.expect_error(f"{box.command} --test --mail-to 'a@b\r\nBcc: c@d'", "plain address")
        net.expect_error(f"{box.command} --test --smtp {net.node}", "--smtp must")
        (net.directory / "password").write_text("wrong")
        net.expect_error(f"{box.command} --since 0", "535")
    equal(box.messages, [])
