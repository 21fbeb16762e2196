"""Streams, budgets, grants, vesting by proposal and bulk payments."""

import signal
from urllib.parse import urlsplit

import board
from community import Community
from elections import COMMITTEE_BUDGET, COMMITTEE_EXPENSE
from harness.dao import ALT, PRUNED
from harness.expect import equal, wait_for
from harness.proxy import Request, serve

STAFF = 40
WAGE = 5


def claim_part_of_the_stream(net: Community) -> None:
    paid = net.payout(f"stream claim {net.stream('stream')}", "bob")
    assert 0 < paid < 3_000 * ALT, paid
    equal(int(net.get(f"streams/{net.stream('stream')}")["claimed"]), paid)


def fund_the_community(net: Community) -> None:
    net.run("account create --keys alice,bob,carol --threshold 2 --name crew --from alice")
    net.run("send crew 10alt --from alice")
    net.warp_to(61)  # The proposals execute on day 75.
    over, expires = f"--over {net.days - 80}d", f"--expires {net.days - 77}d"
    milestones = "--milestone design=500alt --milestone launch=1500alt"
    proposals = {
        "budget": f"budget crew 9000alt {over} {expires}",
        "grant": f"grant frank {milestones} --reviewer erin {expires}",
        "vesting": f"vesting heidi 2000alt {over} --cliff 11d",
    }
    for name, proposal in proposals.items():
        net.approve(name, proposal, "grace")  # She has only the members' delegated votes.
    net.warp_to(84)
    for name in proposals:
        equal((name, net.proposal(name)["status"]), (name, "executed"))
        net.run(f"gov claim {net.proposals[name]} --from dave")
    before = net.balance("frank")
    net.run(f"stream approve {net.stream('grant')} design --from erin")
    equal(net.balance("frank"), before + 500 * ALT)
    equal(
        net.payout(f"stake delegate validator1 1500alt --stream {net.stream('vesting')}", "heidi"),
        0,
    )


def run_the_payroll(net: Community) -> None:
    staff = net.member_addresses()[:STAFF]
    (net.directory / "payroll.csv").write_text("".join(f"{a},{WAGE}\n" for a in staff))
    expected = [balance + WAGE * ALT for balance in net.balances(staff)]
    net.payrolls += 1
    budget = net.stream("budget")
    command = f"stream pay {budget} --csv payroll.csv --memo 'Month {net.payrolls}' --from crew"
    net.run(command)
    net.expect_error(command, "bulk.already_paid")
    equal(net.balances(staff), expected)


def resume_a_killed_bulk_payment(net: Community) -> None:
    members = net.member_addresses()
    (net.directory / "dividend.csv").write_text("".join(f"{a},1\n" for a in members))
    before = net.balances(members)
    command = "send --csv dividend.csv --memo Dividend --from judy"

    def kill_before_the_first_receipt(request: Request) -> None:
        if urlsplit(request.path).path != "/v1/txs":
            return request.relay(net.apis[PRUNED])
        with request.forward(net.apis[PRUNED]):
            client.kill()

    with (
        serve(kill_before_the_first_receipt) as proxy,
        net.background(f"{command} --node {proxy}") as client,
    ):
        equal(client.wait(120), -signal.SIGKILL)
    wait_for("the first batch", lambda: net.balances(members) != before)
    equal(sum(net.balances(members)) - sum(before), 64 * ALT)
    net.run(command)
    equal(net.balances(members), [balance + ALT for balance in before])


def claim_the_rest_of_the_stream(net: Community) -> None:
    stream = net.get(f"streams/{net.stream('stream')}")
    equal(
        int(stream["claimed"]) + net.payout(f"stream claim {net.stream('stream')}", "bob"),
        3_000 * ALT,
    )
    equal(net.balance(stream["account"]), 0)


def settle_the_community_funds(net: Community) -> None:
    events = [e for e in net.events() if e["type"] in ("streamClosed", "invitationReturned")]
    equal(
        {e["stream"]: int(e["returned"]) for e in events if "stream" in e},
        {
            net.stream("committee"): (COMMITTEE_BUDGET - COMMITTEE_EXPENSE) * ALT,
            net.stream("budget"): (9_000 - net.payrolls * STAFF * WAGE) * ALT,
            net.stream("board budget"): board.UNSPENT * ALT,
            net.stream("grant"): 1_500 * ALT,
        },
    )
    equal([int(e["amount"]) for e in events if "invitation" in e], [500 * ALT])
    equal(net.payout(f"stream claim {net.stream('vesting')}", "heidi"), 500 * ALT)
    assert int(net.run("account show heidi")["bonded"]) > 1_500 * ALT
    equal(net.get("streams")["items"], [])
