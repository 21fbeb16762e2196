"""`althing notify` with a `--mail-to` for each member: recipient limits and deferred mail."""

import email
import math
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager

from harness.dao import DAO
from harness.expect import equal
from mail import OK, PAUSE_SECONDS, Mailbox, age_the_queue, mail_server, saved_progress
from programs import TITLES

NOTICES = len(TITLES)
BATCH = 50
GREYLISTED = "450 4.2.0 Greylisted"
QUOTA = "550 5.4.5 Daily sending quota exceeded"


class Provider(Mailbox):
    """Counts each member's copies of each message."""

    def __init__(self) -> None:
        super().__init__()
        self.members: list[str] = []
        self.limit, self.over_limit = math.inf, ""
        self.refusals: dict[str, str] = {}  # Replies to RCPT, by recipient.
        self.late_refusals: dict[str, str] = {}  # Replies to the message, by recipient.
        self.copies: Counter[tuple[str, str]] = Counter()

    async def handle_RCPT(self, _server, _session, envelope, address, _options) -> str:
        if len(envelope.rcpt_tos) >= self.limit:
            return self.over_limit
        if address not in self.refusals:
            envelope.rcpt_tos.append(address)
        return self.refusals.get(address, OK)

    async def handle_DATA(self, _server, _session, envelope) -> str:
        for address in self.late_refusals.keys() & envelope.rcpt_tos:
            return self.late_refusals[address]
        self.messages.append(message := email.message_from_bytes(envelope.content))
        self.copies.update((address, message["Message-ID"]) for address in envelope.rcpt_tos)
        return OK

    def expect_one_copy_each(self, without: list[str] | tuple[()] = ()) -> None:
        equal([copy for copy, count in self.copies.items() if count > 1], [])
        received = Counter(address for address, _ in self.copies)
        equal([each for each in self.members if received[each] != NOTICES], list(without))


@contextmanager
def provider(net: DAO, size: int) -> Iterator[Provider]:
    with mail_server(net, Provider(), tls=None) as box:
        others = [f"member{number}@example.org" for number in range(1, size)]
        box.members = [box.recipient, *others]
        box.command += "".join(f" --mail-to {address}" for address in others)
        box.command += " --smtp-plaintext --since 0 --once"
        yield box


def logins_of_a_run(net: DAO, box: Provider) -> int:
    box.logins.clear()
    net.run(box.command)
    return len(box.logins)


def stay_within_recipient_limits(net: DAO) -> None:
    # Below BATCH, each full message costs one more login, which finds the limit.
    for limit, logins_max in ((100, 3), (20, 13)):
        for code in ("452", "552"):
            with provider(net, 130) as box:
                box.limit, box.over_limit = limit, f"{code} Too many recipients"
                assert logins_of_a_run(net, box) <= logins_max * NOTICES, len(box.logins)
                equal(logins_of_a_run(net, box), 0)
            box.expect_one_copy_each()
            equal({message["To"] for message in box.messages}, {"undisclosed-recipients:;"})
            assert not any("member" in str(message.items()) for message in box.messages)


def recognize_a_limit_by_its_enhanced_code(net: DAO) -> None:
    for code in ("550 5.5.3", "451 4.5.3"):
        with provider(net, 30) as box:
            box.limit, box.over_limit = 20, f"{code} Too many recipients"
            net.run(box.command)
        box.expect_one_copy_each()


def isolate_a_full_mailbox(net: DAO) -> None:
    """Its reply has the same code as a recipient limit."""
    for reply, is_retried in (("452 4.2.2 Mailbox full", True), ("552 5.2.2 Mailbox full", False)):
        with provider(net, 130) as box:
            full = box.members[70]
            box.refusals[full] = reply
            assert logins_of_a_run(net, box) <= 6 * NOTICES, len(box.logins)
            box.expect_one_copy_each(without=[full])
            box.refusals.clear()
            net.run(box.command)
        box.expect_one_copy_each(without=[] if is_retried else [full])


def defer_the_rest_after_a_failure(net: DAO) -> None:
    for stage, reply in (
        ("late_refusals", "451 4.3.0 Try again later"),
        ("late_refusals", QUOTA),
        ("refusals", QUOTA),
    ):
        with provider(net, BATCH + 5) as box:
            rest = box.members[BATCH:]
            setattr(box, stage, dict.fromkeys(rest, reply))
            equal([logins_of_a_run(net, box) for _ in range(2)], [2 * NOTICES, 1])
            box.expect_one_copy_each(without=rest)
            setattr(box, stage, {})
            age_the_queue(net)
            net.run(box.command)
        box.expect_one_copy_each()


def outlast_a_refused_sender(net: DAO) -> None:
    for stage, reply in (
        ("refusals", "550 5.7.1 Hourly sending limit exceeded"),
        ("refusals", "553 5.1.8 Sender address rejected"),
        ("late_refusals", "554 5.7.1 Hourly sending limit exceeded"),
    ):
        with provider(net, BATCH + 2) as box:
            setattr(box, stage, dict.fromkeys(box.members[BATCH:], reply))
            for _ in range(2):
                net.run(box.command)
            setattr(box, stage, {})
            age_the_queue(net)
            net.run(box.command)
        box.expect_one_copy_each()


def pass_a_mailbox_that_blocks_the_queue(net: DAO) -> None:
    with provider(net, 3) as box:
        box.refusals = dict.fromkeys(box.members[1:], GREYLISTED)
        net.run(box.command)
        box.refusals, box.late_refusals = {}, {box.members[1]: "452 4.2.2 Mailbox full"}
        for _ in range(2):
            net.run(box.command)
            age_the_queue(net)
    box.expect_one_copy_each(without=[box.members[1]])


def drop_mail_to_an_unknown_mailbox(net: DAO) -> None:
    with provider(net, 3) as box:
        unknown = box.members[1]
        for reply in (GREYLISTED, "550 5.1.1 No such user"):
            box.refusals[unknown] = reply
            net.run(box.command)
    with saved_progress(net) as progress:
        equal(progress["deferred"], [])
    box.expect_one_copy_each(without=[unknown])


def save_the_back_off(net: DAO) -> None:
    """Each run is a new process, as under cron."""
    with provider(net, 3) as box:
        box.refusals[box.members[1]] = GREYLISTED
        net.run(box.command)
        equal(logins_of_a_run(net, box), 1)
        age_the_queue(net, PAUSE_SECONDS - 300)
        equal(logins_of_a_run(net, box), 0)
        age_the_queue(net, 300)
        equal([logins_of_a_run(net, box) for _ in range(2)], [1, 0])
        box.refusals.clear()
        age_the_queue(net, -86_400)  # The clock was a day ahead, and has been corrected.
        net.run(box.command)
    box.expect_one_copy_each()


def resume_the_queue_of_release_0_6(net: DAO) -> None:
    with provider(net, 2) as box:
        net.run(box.command)
        late, recipients = box.members[1], ",\r\n ".join(box.members)
        message = f"To: {recipients}\r\nMessage-ID: <old@example.org>\r\n\r\nA vote opened.\r\n"
        with saved_progress(net) as progress:
            expiry = int(time.time()) + 86_400
            progress["deferred"] = [{"recipient": late, "messages": [message], "expiry": expiry}]
        box.copies.clear()
        for _ in range(2):
            net.run(box.command)
    equal(box.copies, {(late, "<old@example.org>"): 1})
