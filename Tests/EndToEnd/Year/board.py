"""An elected board runs a payroll through a lost phone and a second election."""

import hashlib
import json
from collections.abc import Callable, Iterator
from contextlib import contextmanager

import phones
import web
from community import Community
from harness.api import Json
from harness.dao import ALT, PRUNED, in_parallel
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
WAGES = {"April": 4, "May": 5, "June": 6}
INVOICES = 12  # As many executed motions as the state remembers.
UNSPENT = BUDGET - STAFF * sum(WAGES.values()) - INVOICES


def seed(name: str) -> str:
    return hashlib.sha256(name.encode()).hexdigest()


def statement(name: str) -> str:
    return f"{name.title()} keeps open books."


def nominate(net: Community, election: str, candidates: list[str]) -> None:
    plan = f"--seats 5 --threshold {THRESHOLD} --term 365d --nominations 1d"
    net.propose(election, f"election board {plan}")
    for name in candidates:
        profile = f"--name {name.title()} --statement '{statement(name)}'"
        net.run(f"gov stand {net.proposals[election]} {profile} --from {name}")


def execute(net: Community, proposal: str) -> None:
    net.run("devnet warp 9d8h")  # Seven days of voting, two of timelock, and a margin.
    equal(net.proposal(proposal)["status"], "executed")
    net.run(f"gov claim {net.proposals[proposal]} --from dave")


def hold_election(
    net: Community,
    election: str,
    winners: list[str],
    runner_up: str,
    meanwhile: Callable[[], None] = lambda: None,
) -> None:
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
    shares = net.get(f"gov/proposals/{number}/votes/{net.web_member}")["ballot"]["allocation"]
    equal({each["candidate"]: each["weight"] for each in shares}, dict.fromkeys(addresses, 2_000))

    equal(net.get(f"gov/proposals/{number}")["election"]["restructures"], False)
    meanwhile()
    execute(net, election)
    seated = net.get(f"committees/{net.address('board')}")["members"]
    equal({member["account"] for member in seated}, addresses)
    web.read(net, number, "The winners were seated", "Candidates: 9")
    phones.claim_deposit(net, net.phones["ada"])
    for name in CANDIDATES[1:]:
        refund = DEPOSIT if name in (*winners, runner_up) else DEPOSIT * 4 // 5
        equal((name, net.payout(f"gov claim {number}", name)), (name, refund * ALT))


def open_motion(net: Community, command: str) -> int:
    net.run(f"{command} --as board --from {TREASURER}")
    (motion,) = net.get(f"committees/{net.address('board')}")["queue"]
    return motion


@contextmanager
def payroll(net: Community, month: str) -> Iterator[int]:
    """Opens the month's motion, and requires the body to get it paid exactly once."""
    staff, wage = net.member_addresses()[:STAFF], WAGES[month]
    (net.directory / "board.csv").write_text("".join(f"{address},{wage}\n" for address in staff))
    before, budget = net.balances(staff), net.stream("board budget")
    motion = open_motion(net, f"stream pay {budget} --csv board.csv --memo {month}")
    yield motion
    equal(net.get(f"motions/{motion}")["status"], "executed")
    equal(net.balances(staff), [balance + wage * ALT for balance in before])


def pay_invoices(net: Community, count: int, approvers: str) -> None:
    for _ in range(count):
        motion = open_motion(net, f"stream pay {net.stream('board budget')} emil 1alt")
        for name in approvers.split():
            net.run(f"committee approve {motion} --from {name}")
        equal(net.get(f"motions/{motion}")["status"], "executed")


def approve_by_phone(net: Community, name: str, month: str, result: str = "approved") -> None:
    review = [month, f"{STAFF * WAGES[month]} ALT", *net.member_addresses()[:STAFF]]
    phones.approve(net, net.phones[name], review, f"Motion {result}")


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
        net.run(f"keys import {name} --unencrypted --seed {seed(name)}")
        net.run(f"send {name} 200alt --from judy")
    net.run("account guardians bob,carol --delay 1d --from ada")
    net.phones = {name: phones.set_up(net, seed(name)) for name in PHONE_OWNERS}
    nominate(net, "first board", CANDIDATES[1:])
    phones.stand(net, net.phones["ada"], {"Display name": "Ada", "Statement": statement("ada")})
    hold_election(net, "first board", FIRST_BOARD, runner_up="freya")


def fund_the_board(net: Community) -> None:
    net.approve("board budget", f"budget board {BUDGET}alt --expires 365d")
    execute(net, "board budget")


def approve_a_payroll_by_phone(net: Community) -> None:
    with payroll(net, "April"):
        approve_by_phone(net, "ada", "April")
        approve_by_phone(net, "bjorn", "April")
        approve_by_phone(net, "cleo", "April", "executed")


def recover_from_a_lost_phone(net: Community) -> None:
    with payroll(net, "May") as motion:
        net.run(f"committee approve {motion} --from ada --save old-key.json")
        approve_by_phone(net, "ada", "May")  # By whoever found the phone.
        lost, net.phones["ada"] = net.phones["ada"], phones.set_up(net, seed("replacement"))
        net.run(f"keys import replacement --unencrypted --seed {seed('replacement')}")
        for guardian in ("bob", "carol"):
            net.run(f"account recover ada --keys replacement --from {guardian}")
        net.run("devnet warp 25h")
        phones.fail_to_approve(net, lost, motion)
        equal(submit_directly(net, "old-key.json")["code"], "tx.wrong_signers")
        equal(net.get(f"motions/{motion}")["approvals"], [net.address(TREASURER)])

        phones.add_account(net, net.phones["ada"], "ada")
        approve_by_phone(net, "bjorn", "May")
        approve_by_phone(net, "cleo", "May")
        approve_by_phone(net, "ada", "May", "executed")


def replace_two_members(net: Community) -> None:
    leftovers = []

    def keep_paying() -> None:
        pay_invoices(net, INVOICES // 2, "bjorn cleo emil")
        leftovers.append(open_motion(net, f"stream pay {net.stream('board budget')} emil 50alt"))

    nominate(net, "second board", CANDIDATES[1:])
    phones.stand(net, net.phones["ada"], {})
    hold_election(net, "second board", SECOND_BOARD, runner_up="cleo", meanwhile=keep_paying)
    equal([net.get(f"motions/{motion}")["status"] for motion in leftovers], ["voided"])
    pay_invoices(net, INVOICES // 2, "bjorn freya gunnar")


def continue_the_budget(net: Community) -> None:
    with payroll(net, "June") as motion:
        for name in ("cleo", "emil"):
            net.expect_error(f"committee approve {motion} --from {name}", "committee.not_member")
        for name in ("freya", "gunnar"):
            net.run(f"committee approve {motion} --from {name}")
        approve_by_phone(net, "ada", "June", "executed")
    net.devices.close()

    motion = open_motion(net, f"stream close {net.stream('board budget')}")
    for name in ("bjorn", "freya", "gunnar"):
        events = net.run(f"committee approve {motion} --from {name}")["events"]
    equal([int(e["returned"]) for e in events if e["type"] == "streamClosed"], [UNSPENT * ALT])


def read_the_first_payroll(net: Community) -> None:
    """The state has forgotten the motion, and this node has pruned its blocks."""
    motions = f"committees/{net.address('board')}/motions"
    first = net.items(motions, PRUNED, archived=1)[-1]
    assert first["id"] not in [motion["id"] for motion in net.items(motions, PRUNED)], first
    assert first["endedHeight"] < net.get("status", PRUNED)["oldestHeight"], first
    motion = net.run(f"committee motion {first['id']} --verify --node {net.apis[PRUNED]}")
    equal((motion["title"], len(motion["actions"])), ("April", STAFF))
    equal(set(motion["approvals"]), {net.address(name) for name in (TREASURER, *PHONE_OWNERS)})


CHAPTERS = (
    elect_five_of_nine,
    fund_the_board,
    approve_a_payroll_by_phone,
    recover_from_a_lost_phone,
    replace_two_members,
    continue_the_budget,
)
