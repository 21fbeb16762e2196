"""An elected board's motions wait for three days, while holders hear of them and can object."""

import json
from datetime import UTC, datetime

import feedparser
from committees import news
from harness.api import Json
from harness.dao import ALT, ARCHIVE, DAO
from harness.devnet import DAY_MS
from harness.expect import equal, wait_for
from mail import mailbox
from notifications import webhook

PAYROLL = "send --csv wages.csv --memo May --as board --from alice"
WAGES = {"erin": 30, "frank": 20}


def launch(net: DAO, protocol: int | None = None) -> None:
    net.default_node = ARCHIVE
    net.up(
        "gov.committeeDelay=3d",
        "gov.peoplePeriod=1h",
        "gov.peopleDelay=1s",
        "gov.spendSmallPeriod=7d",
        "gov.spendSmallDelay=1s",
        protocol=protocol,
    )
    # Only together do they have 3 % of the voting power.
    stake = int(net.get("staking")["bonded"]) // 50 // ALT
    for holder in ("carol", "dave"):
        net.run(f"stake delegate validator1 {stake}alt --from {holder}")
    net.propose("board", "appoint board --members alice,bob --threshold 2")
    net.wait_for_vote("board")
    net.run(f"gov vote {net.proposals['board']} yes --from validator1")
    advance(net, 0.1, "board", "executed")
    net.run("send board 1000alt --from alice")


def advance(net: DAO, days: float, proposal: str, status: str) -> None:
    net.skip(days)
    path = f"gov/proposals/{net.proposals[proposal]}"
    wait_for(f"{proposal} to be {status}", lambda: net.get(path)["status"] == status)


def approve(net: DAO, payment: str) -> Json:
    """Opens and approves a motion, which starts its wait."""
    number = net.output(f"send {payment} --as board --from alice -q")
    net.run(f"committee approve {number} --from bob")
    return net.get(f"motions/{number}")


def funds(net: DAO, account: str = "board") -> int:
    return sum(int(each["amount"]) for each in net.run(f"account show {account}")["balances"])


def notes(net: DAO, command: str) -> str:
    return net.attempt(command, check=True).stderr


def execute_due(net: DAO) -> list[int]:
    lines = net.output("committee execute-due board --from bob").splitlines()
    events = [event for line in lines for event in json.loads(line)["events"]]
    return [event["motion"] for event in events if event["type"] == "motionEnded"]


def minute(time_ms: int) -> str:
    return datetime.fromtimestamp(time_ms / 1000, UTC).strftime("%F %R")


def only_approve_until_the_wait_ends(net: DAO) -> None:
    opened = notes(net, "send erin 5alt --memo Rent --as board --from alice")
    assert "1 more approval and a wait of 3d" in opened, opened
    equal(net.output("committee waiting"), "")
    net.expect_error("committee object 1 --from carol", "motion.not_waiting")
    approved = notes(net, "committee approve 1 --from bob")
    wait = net.get("motions/1")["wait"]
    equal(wait["endMs"] - wait["startMs"], 3 * DAY_MS)
    for text in (f"waiting until {minute(wait['endMs'])}", "committee execute 1"):
        assert text in approved and "was executed" not in approved, approved
    listed = net.output("committee waiting -o table")
    for text in ("board", "Rent", "5 ALT", "erin", f"waiting until {minute(wait['endMs'])}"):
        assert text in listed, listed
    net.expect_error("committee execute 1 --from bob", "motion.waiting")
    equal((execute_due(net), funds(net)), ([], 1000 * ALT))


def tell_approvers_when_a_motion_is_due(net: DAO) -> None:
    with webhook() as member, webhook() as holder, mailbox(net) as box:
        equal(news(net, member, "--watch bob"), ["unusualMotionWaiting"])
        assert "a new payee" in member.posts[0]["text"], member.posts
        net.skip(3.01)
        equal(news(net, holder, "--watch carol"), [])
        equal([news(net, member, "--watch bob") for _ in range(2)], [["motionDue"], []])
        net.run(f"{box.command} --once --watch alice")
    (text,) = box.texts()
    lapse = minute(net.get("motions/1")["wait"]["lapseMs"])
    assert text.startswith("Ready to run: motion 1") and lapse in text, text
    net.expect_error("committee object 1 --from carol", "motion.not_waiting")
    equal((execute_due(net), execute_due(net), funds(net)), ([1], [], 995 * ALT))


def group_routine_payments(net: DAO) -> None:
    # Routine payments are grouped by the hour in which their waits began.
    hour = DAY_MS // 24
    net.skip((hour - net.get("status")["timeMs"] % hour) / DAY_MS)
    first, second, large = (
        approve(net, each) for each in ("erin 6alt", "erin 4alt", "ivan 400alt")
    )
    erin, ivan = net.address("erin"), net.address("ivan")
    expected = {
        f"Check before it runs: motion {large['id']} of committee board": (
            "a quarter or more",
            "a new payee",
            "Pays 400 ALT",
            ivan,
            f"object until {minute(large['wait']['endMs'])}",
        ),
        "Routine payments: 2 motions of committee board": (
            "Pays 10 ALT",
            erin,
            f"object until {minute(first['wait']['endMs'])}",
        ),
    }
    with webhook() as hook, mailbox(net) as box:
        equal(news(net, hook), ["unusualMotionWaiting"])
        posts = hook.field("text")
        net.skip(1 / 24)
        equal(news(net, hook), ["motionWaiting"])
        posts += hook.field("text")
        equal(news(net, hook), [])
        net.run(f"{box.command} --once")
    entries = feedparser.parse(f"{net.node}/v1/gov/feed.atom").entries
    feed = [f"{each.title} {each.summary}" for each in entries if "of committee" in each.title]
    for texts in (posts, box.texts(), feed):
        equal(len(texts), len(expected))
        for text, (headline, details) in zip(sorted(texts), expected.items(), strict=True):
            plain = text.replace("\u200b", "")
            assert plain.startswith(headline) and all(each in plain for each in details), text

    net.run(f"committee withdraw {large['id']} --from alice")
    net.skip(3)
    equal((execute_due(net), funds(net)), ([first["id"], second["id"]], 985 * ALT))


def pay_a_held_payroll_once(net: DAO) -> None:
    def rerun(state: str) -> None:
        result = net.attempt(PAYROLL)
        assert result.returncode != 0 and state in result.stderr, result
        assert "been paid in" not in result.stderr, result
        equal(net.get(f"committees/{board}")["queue"], [motion])
        equal((execute_due(net), funds(net)), ([], 985 * ALT))

    def object_to_it(holder: str) -> tuple[str, int | None]:
        told = notes(net, f"committee object {motion} --reason 'Too much.' --from {holder}")
        return told, net.get(f"motions/{motion}")["wait"]["heldBy"]

    (net.directory / "wages.csv").write_text("".join(f"{n},{w}\n" for n, w in WAGES.items()))
    board, before = net.address("board"), {name: funds(net, name) for name in WAGES}
    motion = int(net.output(f"{PAYROLL} -q"))
    net.run(f"committee approve {motion} --from bob")
    rerun("so its rows are queued")

    since = net.height()
    told, hold = object_to_it("carol")
    assert hold is None and "more in Yes votes will hold" in told, told
    told, hold = object_to_it("dave")
    assert "motions are held" in told, told
    net.proposals["objection"] = hold
    equal([each["id"] for each in net.items("gov/proposals", status="voting")], [hold])
    ballots = net.items(f"gov/proposals/{hold}/votes")
    equal([ballot["reason"] for ballot in ballots], ["Too much."] * 2)
    with webhook() as hook:
        assert {"voteOpened", "motionsHeld"} <= set(news(net, hook, f"--since {since}")), hook.posts

    net.run(f"gov vote {hold} no --from validator1")
    net.skip(6.5)  # Without the hold, the wait would have lapsed.
    net.expect_error(f"committee execute {motion} --from bob", "motion.held")
    rerun(f"held by proposal {hold}, so its rows are queued")
    advance(net, 0.6, "objection", "rejected")
    equal(execute_due(net), [motion])
    net.expect_error(PAYROLL, "bulk.already_paid")
    equal({name: (funds(net, name) - before[name]) / ALT for name in WAGES}, WAGES)


def expire_after_the_window(net: DAO) -> None:
    before, number = funds(net), approve(net, "erin 8alt")["id"]
    net.skip(6.1)
    equal(net.get(f"motions/{number}")["status"], "expired")
    equal((execute_due(net), funds(net)), ([], before))


def renew_a_lapsed_wait(net: DAO) -> None:
    """Until protocol version 6, a motion outlives its wait. This needs a new chain."""
    launch(net, protocol=6)
    number = approve(net, "erin 8alt")["id"]
    net.skip(6.1)
    warning = notes(net, "committee execute-due board --from bob")
    assert f"motion {number} is in need of a new wait" in warning, warning
    net.expect_error(f"committee execute {number} --from bob", "motion.needs_wait")
    assert "waiting until" in notes(net, f"committee approve {number} --from bob")
    net.skip(3.01)
    equal(execute_due(net), [number])


def unite_the_objectors_to_a_replaced_motion(net: DAO) -> None:
    def voters(proposal: int) -> set[str]:
        return {ballot["voter"] for ballot in net.items(f"gov/proposals/{proposal}/votes")}

    first = approve(net, "ivan 500alt")["id"]
    net.run(f"committee object {first} --from carol")
    net.skip(25 / 24)
    net.run(f"committee withdraw {first} --from alice")
    second = approve(net, "ivan 500alt")["id"]
    net.run(f"committee object {second} --from dave")
    wait = net.get(f"motions/{second}")["wait"]
    older, newer = wait["suspensions"]
    equal((wait["heldBy"], wait["suspension"]), (older, newer))
    carol, dave = net.address("carol"), net.address("dave")
    equal((voters(older), voters(newer)), ({carol, dave}, {dave}))
    net.run(f"committee withdraw {second} --from alice")
    net.proposals["replacement"] = newer
    for proposal in (older, newer):
        net.run(f"gov vote {proposal} no --from validator1")
    advance(net, 7.1, "replacement", "rejected")


def suspend_the_board(net: DAO) -> None:
    before, number = funds(net), approve(net, "ivan all")["id"]
    with webhook() as hook:
        news(net, hook)
        net.propose("suspension", "suspend board")
        net.wait_for_vote("suspension")
        net.run(f"committee object {number} --from validator1")
        advance(net, 7.1, "suspension", "executed")
        assert "committeeSuspended" in news(net, hook), hook.posts
    equal((net.get(f"motions/{number}")["status"], funds(net)), ("voided", before))
    net.expect_error("send erin 1alt --as board --from alice", "committee.suspended")
    assert "SUSPENDED" in net.output("committee show board -o table")
