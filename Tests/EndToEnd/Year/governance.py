"""Yes/no proposals on every track, from submission to receipt."""

import web
from community import Community
from harness.dao import ALT, records
from harness.devnet import DAY_MS
from harness.expect import equal, wait_for

# The fast track has its own chapter.
PROPOSALS = {
    "text": "text 'Meet every year?'",
    "spend-S": "spend carol 500alt",
    "spend-M": "spend carol 5000alt",
    "spend-L": "spend carol 20000alt",
    "param": "param staking.minDelegation=2alt",
    "people": "param staking.maxValidators=30",
    "protocol": "param block.gasLimit=50000000",
    "constitution": "param gov.depositPeriod=10d",
}


def pause_on_the_fast_track(net: Community) -> None:
    # The vote ends as soon as it passes, so a fourth ballot would be too late.
    net.approve("fast", "pause transfers 1d", "validator1 validator2 validator3")
    equal(net.proposal("fast")["track"], "fast")
    net.run("devnet warp 2h")
    net.expect_error("send judy 1alt --from ivan", "paused")
    net.warp_to(1.5)
    equal(net.payout("send judy 1alt", "ivan"), -ALT)


def propose_on_the_other_tracks(net: Community) -> None:
    for track, proposal in PROPOSALS.items():
        net.approve(track, proposal)
        equal(net.proposal(track)["track"], track)
    net.approve("stream", f"stream bob 3000alt --over {net.days - 50}d")
    net.approve("second call", "spend judy 5000alt", "alice")


def vote_in_the_browser(net: Community) -> None:
    before = int(net.proposal("text")["tally"]["yes"])
    web.vote_yes(net, net.proposals["text"])
    power = net.ballot_power("text", net.web_member)
    assert power > 375 * ALT, power  # The stake from joining, with its rewards.
    equal(int(net.proposal("text")["tally"]["yes"]), before + power)


def vote_on_a_pruned_snapshot(net: Community) -> None:
    before = net.proposal("constitution")
    wait_for("pruning", lambda: net.get("status")["oldestHeight"] > before["history"][-1]["height"])
    net.run(f"gov vote {before['id']} abstain --from alice")
    assert int(net.proposal("constitution")["tally"]["abstain"]) >= 100_000 * ALT


def verify_execution(net: Community) -> None:
    net.warp_to(59)
    tally = net.run(f"gov show {net.proposals['second call']} --verify")["tally"]
    assert tally["secondCall"]["decisive"], tally
    for name, number in net.proposals.items():
        proposal = net.proposal(name)
        equal((name, proposal["status"]), (name, "executed"))
        equal(net.payout(f"gov claim {number}", "dave"), int(proposal["deposit"]["required"]))
    equal(net.balance("carol"), 1_025_500 * ALT)
    for name, value in {
        "staking.minDelegation": 2 * ALT,
        "staking.maxValidators": 30,
        "block.gasLimit": 50_000_000,
        "gov.depositPeriod": 10 * DAY_MS,
    }.items():
        equal(int(net.get(f"gov/params/{name}")["value"]), value)


def retain_a_proposal(net: Community) -> None:
    for name in ("charter", "bids"):
        records.remember(net, name)
    for day, is_receipt in ((89, False), (91, True)):
        net.warp_to(day)
        proposal = net.proposal("fast")
        equal((proposal["status"], proposal["isReceipt"]), ("executed", is_receipt))
        equal(len(net.get(f"gov/proposals/{proposal['id']}/votes")["items"]), 3)
