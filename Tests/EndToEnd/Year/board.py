"""An elected board runs twelve payrolls through a lost phone, an objection, an election and a raid.

Each of its motions waits for three days.
"""

import hashlib
import json
from collections.abc import Callable, Iterator
from contextlib import contextmanager

import operations
import phones
import web
from community import Community
from harness.api import Json
from harness.dao import ALT, ARCHIVE, PRUNED, in_parallel
from harness.devnet import DAY_MS
from harness.expect import equal

CANDIDATES = "ada bjorn cleo dagny emil freya gunnar hilda ingrid".split()
FIRST_BOARD = "ada bjorn cleo dagny emil".split()
SECOND_BOARD = "ada bjorn dagny freya gunnar".split()
PHONE_OWNERS = "ada bjorn cleo".split()
TREASURER = "dagny"
THRESHOLD = 4  # Opening a motion is the treasurer's approval, so it needs three more.
DEPOSIT = 100
BUDGET = 800  # On the spend-S track.
STAFF = 40
WAGE = 1
PAYROLLS = 12
INVOICES = 3
UNSPENT = BUDGET - PAYROLLS * STAFF * WAGE - INVOICES


def seed(name: str) -> str:
    return hashlib.sha256(name.encode()).hexdigest()


def statement(name: str) -> str:
    return f"{name.title()} keeps open books."


def nominate(net: Community, election: str, candidates: list[str], term: str) -> None:
    plan = f"--seats 5 --threshold {THRESHOLD} --term {term} --nominations 1d"
    net.propose(election, f"election board {plan}")
    for name in candidates:
        profile = f"--name {name.title()} --statement '{statement(name)}'"
        net.run(f"gov stand {net.proposals[election]} {profile} --from {name}")


def execute(net: Community, proposal: str, sender: str = "dave") -> None:
    net.run("devnet warp 9d8h")  # Seven days of voting, two of timelock, and a margin.
    equal(net.proposal(proposal)["status"], "executed")
    net.run(f"gov claim {net.proposals[proposal]} --from {sender}")


def hold_election(
    net: Community,
    election: str,
    winners: list[str],
    runner_up: str,
    conclude: Callable[[int], object],
) -> None:
    """`conclude` takes the election from its ballots to the seating."""
    net.run("devnet warp 25h")
    net.wait_for_vote(election)
    number = net.proposals[election]
    losers = [net.address(name) for name in CANDIDATES if name not in winners]
    ballots = {f"validator{node}": winners for node in (1, 2, 3)}
    ballots["validator4"] = [*winners[:2], runner_up]
    ballots |= {member.sender: losers for member in net.members[:20]}
    in_parallel(
        net.run,
        (
            f"gov vote {number} --for {','.join(names)} --from {voter}"
            for voter, names in ballots.items()
        ),
    )
    web.elect(net, number, [name.title() for name in winners], *map(statement, CANDIDATES))
    addresses = {net.address(name) for name in winners}
    candidates = net.get(f"gov/proposals/{number}")["election"]["candidates"]
    ballot = net.get(f"gov/proposals/{number}/votes/{net.web_member}")["ballot"]
    equal({candidates[index]["account"] for index in ballot["approved"]}, addresses)
    cast = net.items(f"gov/proposals/{number}/votes", PRUNED)
    for index, candidate in enumerate(candidates):
        recount = sum(int(each["power"]) for each in cast if index in each["approved"])
        equal(int(candidate["votes"]), recount)

    conclude(number)
    equal(net.proposal(election)["status"], "executed")
    net.run(f"gov claim {number} --from dave")
    seated = net.get(f"committees/{net.address('board')}")["members"]
    equal({member["account"] for member in seated}, addresses)
    standing = "Lost" if "finalists" in net.proposal(election)["tally"] else "Below the line"
    web.read(net, number, "The winners were seated", "5 of 5 seats filled", standing)
    phones.claim_deposit(net, net.phones["ada"])
    for name in CANDIDATES[1:]:
        equal((name, net.payout(f"gov claim {number}", name)), (name, DEPOSIT * ALT))


def open_motion(net: Community, command: str) -> int:
    return int(net.output(f"{command} --as board --from {TREASURER} -q"))


def approve(net: Community, motion: int, approvers: str) -> None:
    for name in approvers.split():
        net.run(f"committee approve {motion} --from {name}")


def execute_due(net: Community) -> list[Json]:
    """As the treasurer's cron job would. Returns the events."""
    lines = net.output(f"committee execute-due board --from {TREASURER}").splitlines()
    return [event for line in lines for event in json.loads(line)["events"]]


def await_objections(net: Community, motion: int) -> None:
    wait = net.get(f"motions/{motion}")["wait"]
    equal((wait["endMs"] - wait["startMs"], execute_due(net)), (3 * DAY_MS, []))
    net.run("devnet warp 3d1h")
    assert net.get(f"motions/{motion}")["due"]


def payroll_command(net: Community) -> str:
    return f"stream pay {net.stream('board budget')} --csv board.csv --memo '{memo(net)}'"


def memo(net: Community) -> str:
    return f"Payroll {net.board_payrolls}"


def rerun_payroll(net: Community) -> None:
    """After a long wait, only the archive node still has the transaction that opened the motion."""
    flags = f"--as board --from {TREASURER} --node {net.apis[ARCHIVE]}"
    net.expect_error(f"{payroll_command(net)} {flags}", "bulk.already_paid")


@contextmanager
def payroll(net: Community) -> Iterator[int]:
    """Opens the next payroll's motion, and requires the body to get it paid exactly once."""
    staff = net.member_addresses()[:STAFF]
    (net.directory / "board.csv").write_text("".join(f"{address},{WAGE}\n" for address in staff))
    before = net.balances(staff)
    net.board_payrolls += 1
    motion = open_motion(net, payroll_command(net))
    yield motion
    equal(net.get(f"motions/{motion}")["status"], "executed")
    rerun_payroll(net)
    equal(net.balances(staff), [balance + WAGE * ALT for balance in before])


def run_payrolls(net: Community, count: int, approvers: str) -> None:
    for _ in range(count):
        with payroll(net) as motion:
            approve(net, motion, approvers)
            equal(net.run("committee waiting")["unusual"], [])
            await_objections(net, motion)
            execute_due(net)


def payroll_review(net: Community) -> list[str]:
    return [memo(net), f"{STAFF * WAGE} ALT", *net.member_addresses()[:STAFF]]


def approve_by_phone(net: Community, name: str, is_last: bool = False) -> None:
    result = "A member can execute it from" if is_last else "Motion approved"
    phones.approve(net, net.phones[name], payroll_review(net), result)


def execute_by_phone(net: Community, name: str, motion: int) -> None:
    await_objections(net, motion)
    phones.execute(net, net.phones[name], payroll_review(net))


def suspension_of(net: Community, motion: int, name: str) -> int:
    net.proposals[name] = net.get(f"motions/{motion}")["wait"]["suspension"]
    return net.proposals[name]


def submit_directly(net: Community, name: str) -> Json:
    """Clients refuse a replaced key themselves, so this sends a signed file to the node."""
    file = json.loads((net.directory / name).read_text())
    (signature,) = file["signatures"]
    signed = bytes.fromhex(file["transaction"] + "01" + signature[2:])  # Without the key's kind.
    headers = {"Content-Type": "application/octet-stream"}
    with net.request("txs", PRUNED, data=signed, headers=headers) as response:
        return json.load(response)


def elect_five_of_nine(net: Community) -> None:
    for name in CANDIDATES:
        net.run(f"keys import {name} --unencrypted", stdin=seed(name))
        net.run(f"send {name} 200alt --from judy")
    net.run("account guardians bob,carol --delay 1d --from ada")
    net.phones = {name: phones.set_up(net, seed(name)) for name in PHONE_OWNERS}
    nominate(net, "first board", CANDIDATES[1:], term="120d")
    phones.stand(net, net.phones["ada"], {"Display name": "Ada", "Statement": statement("ada")})
    hold_election(net, "first board", FIRST_BOARD, "freya", lambda _: net.run("devnet warp 9d8h"))


def fund_the_board(net: Community) -> None:
    net.approve("board budget", f"budget board {BUDGET}alt --expires 365d")
    execute(net, "board budget")


def approve_a_payroll_by_phone(net: Community) -> None:
    with payroll(net) as motion:
        approve_by_phone(net, "ada")
        approve_by_phone(net, "bjorn")
        approve_by_phone(net, "cleo", is_last=True)
        execute_by_phone(net, "bjorn", motion)


def recover_from_a_lost_phone(net: Community) -> None:
    with payroll(net) as motion:
        net.run(f"committee approve {motion} --from ada --save old-key.json")
        approve_by_phone(net, "ada")  # By whoever found the phone.
        lost, net.phones["ada"] = net.phones["ada"], phones.set_up(net, seed("replacement"))
        net.run("keys import replacement --unencrypted", stdin=seed("replacement"))
        for guardian in ("bob", "carol"):
            net.run(f"account recover ada --keys replacement --from {guardian}")
        net.run("devnet warp 25h")
        phones.fail_to_approve(net, lost, motion)
        equal(submit_directly(net, "old-key.json")["code"], "tx.wrong_signers")
        equal(net.get(f"motions/{motion}")["approvals"], [net.address(TREASURER)])

        phones.add_account(net, net.phones["ada"], "ada")
        approve_by_phone(net, "bjorn")
        approve_by_phone(net, "cleo")
        approve_by_phone(net, "ada", is_last=True)
        execute_by_phone(net, "ada", motion)


def outlast_an_objection(net: Community) -> None:
    """The member in the browser objects, a large holder joins, and the others vote No."""
    with payroll(net) as motion:
        approve(net, motion, "bjorn cleo emil")
        texts = [memo(net), f"Pays {STAFF * WAGE} ALT", "Object by"]
        web.object_to(net, motion, texts, "You propose to suspend", "Your Yes vote is recorded")
        number = suspension_of(net, motion, "objection")
        equal(net.get(f"motions/{motion}")["wait"]["heldBy"], None)
        net.run(f"committee object {motion} --from validator4")
        net.run(f"gov vote {number} no --from validator1,validator2,validator3")
        net.run("devnet warp 4d")
        operations.restart(net)
        net.expect_error(f"committee execute {motion} --from {TREASURER}", "motion.held")
        rerun_payroll(net)
        equal(execute_due(net), [])
        web.read(net, number, "waiting motions are held")
        net.run("devnet warp 3d8h")
        equal(net.proposal("objection")["status"], "rejected")
        execute_due(net)
    web.claim_deposit(net, number)


def run_routine_payrolls(net: Community) -> None:
    run_payrolls(net, 5, "bjorn cleo emil")


def replace_two_members(net: Community) -> None:
    """Holders reopen the vote, which confirms its winners. The old board keeps paying."""
    invoice = f"stream pay {net.stream('board budget')} emil"

    def conclude(election: int) -> None:
        invoices = [open_motion(net, f"{invoice} 1alt") for _ in range(INVOICES)]
        for motion in invoices:
            approve(net, motion, "bjorn cleo emil")
        await_objections(net, invoices[-1])
        equal([e["motion"] for e in execute_due(net) if e["type"] == "motionEnded"], invoices)
        net.run("devnet warp 4d8h")
        web.petition_to_reopen(net, election)
        net.run(f"gov petition reopen {election} --from validator4")
        equal(net.proposal("second board")["status"], "voting")
        net.run(f"gov vote {election} no --from validator4")
        # The reopened vote takes seven days, and so postpones the end of the timelock.
        net.run("devnet warp 7d1h")
        equal(net.proposal("second board")["status"], "queued")
        leftover = open_motion(net, f"{invoice} 50alt")
        approve(net, leftover, "bjorn cleo emil")
        net.run("devnet warp 2d8h")
        equal(net.get(f"motions/{leftover}")["status"], "voided")

    nominate(net, "second board", CANDIDATES[1:], term="365d")
    phones.stand(net, net.phones["ada"], {})
    hold_election(net, "second board", SECOND_BOARD, "cleo", conclude)


def continue_the_budget(net: Community) -> None:
    with payroll(net) as motion:
        for name in ("cleo", "emil"):
            net.expect_error(f"committee approve {motion} --from {name}", "committee.not_member")
        approve(net, motion, "freya gunnar")
        approve_by_phone(net, "ada", is_last=True)
        execute_by_phone(net, "ada", motion)
    net.devices.close()
    run_payrolls(net, 2, "bjorn freya gunnar")


def stop_a_raid(net: Community) -> None:
    """Four members pay the rest of the budget to an accomplice, until holders suspend the board."""
    budget, before = net.stream("board budget"), net.balance("ingrid")
    loot = UNSPENT + STAFF * WAGE
    motion = open_motion(net, f"stream pay {budget} ingrid {loot}alt --memo Consulting")
    approve(net, motion, "bjorn freya gunnar")
    net.run("devnet warp 2d")
    warnings = ["a quarter or more", "a new payee"]
    shown = net.attempt("committee waiting -o table", check=True).stderr
    assert all(warning in shown for warning in warnings), shown
    net.run(f"committee object {motion} --from validator1")
    number = suspension_of(net, motion, "suspension")
    texts = [f"Pays {loot} ALT", *warnings]
    web.object_to(net, motion, texts, f"You vote Yes on proposal {number}", "Vote recorded")
    net.run(f"committee object {motion} --from validator2")
    net.run(f"gov vote {number} veto --from validator4")
    net.run("devnet warp 2d")
    net.expect_error(f"committee execute {motion} --from {TREASURER}", "motion.held")
    execute(net, "suspension", sender="validator1")
    equal((net.get(f"motions/{motion}")["status"], net.balance("ingrid")), ("voided", before))
    again = f"stream pay {budget} ingrid 1alt --as board --from {TREASURER}"
    net.expect_error(again, "committee.suspended")


def resume_after_the_suspension(net: Community) -> None:
    for days in (30, 29):  # On a busy machine, one warp would approach the command timeout.
        net.run(f"devnet warp {days}d")
    run_payrolls(net, 1, "bjorn freya gunnar")
    equal(net.board_payrolls, PAYROLLS)
    motion = open_motion(net, f"stream close {net.stream('board budget')}")
    approve(net, motion, "bjorn freya gunnar")
    await_objections(net, motion)
    events = execute_due(net)
    equal([int(e["returned"]) for e in events if e["type"] == "streamClosed"], [UNSPENT * ALT])


def read_the_first_payroll(net: Community) -> None:
    """The state has forgotten the motion, and this node has pruned its blocks."""
    motions = f"committees/{net.address('board')}/motions"
    first = net.items(motions, PRUNED, archived=1)[-1]
    assert first["id"] not in [motion["id"] for motion in net.items(motions, PRUNED)], first
    assert first["endedHeight"] < net.get("status", PRUNED)["oldestHeight"], first
    motion = net.run(f"committee motion {first['id']} --verify --node {net.apis[PRUNED]}")
    equal((motion["title"], len(motion["actions"])), ("Payroll 1", STAFF))
    equal(set(motion["approvals"]), {net.address(name) for name in (TREASURER, *PHONE_OWNERS)})


CHAPTERS = (
    elect_five_of_nine,
    fund_the_board,
    approve_a_payroll_by_phone,
    recover_from_a_lost_phone,
    outlast_an_objection,
    run_routine_payrolls,
    replace_two_members,
    continue_the_budget,
    stop_a_raid,
    resume_after_the_suspension,
)
