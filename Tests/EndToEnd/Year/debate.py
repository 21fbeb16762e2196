"""A draft's comments and revisions, and what each kind of node serves of them."""

import re

import web
from community import Community, Member
from elections import BIDS, bids_proposal
from harness.dao import CRASHING, JOINING, NODES, PRUNED
from harness.expect import equal, wait_for
from staking import recover_after

COMMENTERS = 120  # More than one page of the API.


def comment(net: Community, member: Member, text: str, parent: int | None = None) -> None:
    reply = f"--reply-to {parent}" if parent else ""
    net.run(f"gov comment {net.proposals['bids']} '{text}' {reply} --from {member.sender}")
    net.comments.append((member.address, text, parent))


def read_thread(net: Community, node: int) -> list[tuple[str, str, int | None]]:
    thread = net.run(f"gov comments {net.proposals['bids']} {verified_on(net, node)}")
    equal(thread["count"], len(net.comments))
    return [(item["author"], item["text"], item["replyTo"]) for item in thread["items"]]


def verified_on(net: Community, node: int) -> str:
    return f"--verify --node {net.apis[node]}"


def check_the_diff(removed: str, added: str) -> None:
    # Compare whole words, because a random address can contain an amount's digits.
    before, after = (re.findall(r"\w+", text) for text in (removed, added))
    for old, new in (("June", "May"), ("950", str(BIDS["pine"]))):
        assert old in before and new not in before, removed
        assert new in after and old not in after, added


def check_the_archive(net: Community, node: int) -> None:
    equal(read_thread(net, node), net.comments)
    diff = net.run(f"gov diff {net.proposals['bids']} {verified_on(net, node)}")["diff"]
    check_the_diff(*(" ".join(line for line in diff if line[0] == mark) for mark in "-+"))


def check_the_web_app(net: Community) -> None:
    web.read_thread(net, net.proposals["bids"], [text for _, text, _ in net.comments])
    check_the_diff(*web.read_diff(net, net.proposals["bids"]))


def discuss_a_draft(net: Community) -> None:
    draft = bids_proposal(net, BIDS | {"pine": 950})
    net.propose("bids", f"{draft} --body 'Work starts in June.' --discuss 12d")
    equal(net.proposal("bids")["status"], "draft")
    comment(net, net.members[0], "Pine costs too much.")


def revise_while_a_node_is_down(net: Community) -> None:
    revision = f"{bids_proposal(net, BIDS)} --body 'Work starts in May.'"
    net.catch_up()
    net.run(f"devnet kill {CRASHING}")
    comment(net, net.members[1], "And the start is too late.", parent=1)
    net.run(f"gov propose {revision} --revises {net.proposals['bids']} --from dave")
    comment(net, net.members[0], "Better.")
    recover_after(net, "1h", CRASHING)
    check_the_archive(net, CRASHING)


def comment_on_the_revision(net: Community) -> None:
    check_the_web_app(net)
    text = "I read the changes — takk!"
    web.comment(net, net.proposals["bids"], text)
    net.comments.append((net.web_member, text, None))
    for number, member in enumerate(net.members[-COMMENTERS:]):
        comment(net, member, f"Berth {number} needs the pier.")


def join_by_snapshot(net: Community) -> None:
    number = net.proposals["bids"]
    with net.joined_node("joining"):
        for member in net.members[:2]:
            comment(net, member, "Remember to vote.")
        net.wait_for_block(net.height(PRUNED), JOINING)
        path = f"gov/proposals/{number}/comments"
        wait_for("the debate", lambda: len(net.items(path, JOINING)) == len(net.comments))
        check_the_archive(net, JOINING)
        web.read(net, number, f"{len(net.comments)} comments, verified and complete", node=JOINING)


def read_after_pruning(net: Community) -> None:
    proposal = net.proposal("bids")
    height = net.get(f"gov/proposals/{proposal['id']}/comments")["items"][0]["height"]
    wait_for("pruning", lambda: net.get("status")["oldestHeight"] > height)
    net.get(f"blocks/{height}", PRUNED, status=410)
    check_the_archive(net, PRUNED)
    check_the_web_app(net)
    assert not proposal["isReceipt"]
    net.debate_hashes = {key: proposal[key] for key in ("contentHash", "comments", "revisions")}


def read_the_receipt(net: Community) -> None:
    net.catch_up()
    receipt = net.run(f"gov show {net.proposals['bids']} --verify")
    equal((receipt["isReceipt"], receipt["body"]), (True, "Work starts in May."))
    equal({key: receipt[key] for key in net.debate_hashes}, net.debate_hashes)
    for node in NODES:
        check_the_archive(net, node)
    check_the_web_app(net)
