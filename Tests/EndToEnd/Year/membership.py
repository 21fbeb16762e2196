"""Invitations, profiles and vote delegation."""

import csv
import json
from collections import Counter

import web
from community import Community, Member
from founding import FOUNDERS, MEMBERS
from harness.api import Json
from harness.dao import ALT, ARCHIVE, NODES, in_parallel
from harness.expect import equal

STATEMENT = "I vote for open accounts."


def invitations(net: Community) -> list[Json]:
    with open(net.directory / "genesis-invitations.csv", encoding="utf-8-sig") as file:
        return list(csv.DictReader(file))


def admit_only_the_web_member(net: Community) -> None:
    net.web_member = web.accept_invitation(net, invitations(net)[0]["link"])
    net.warp_to(14.25)  # The opening delay.


def accept_the_invitations(net: Community) -> None:
    net.run(f"account describe --name Grace --statement '{STATEMENT}' --from grace")
    grace = net.address("grace")
    *rows, in_browser, _ = invitations(net)  # The last invitation expires.

    def accept(number: int, row: Json) -> Member:
        member = net.new_member(row["Name"])
        link = net.directory / "members" / member.name / "link.txt"
        link.write_text(row["link"])
        net.run(
            f"invite accept --link-file {link} --from {member.sender} "
            f"--validator validator{number % len(NODES) + 1} --representative {grace}"
        )
        return member

    net.web_member = web.accept_invitation(net, in_browser["link"])
    bonded = int(net.get(f"accounts/{net.web_member}")["bonded"])
    # A quarter is kept. The conversion to pool shares can round the rest down.
    assert bonded in (375 * ALT - 1, 375 * ALT), bonded
    net.members += in_parallel(accept, range(len(rows)), rows)
    equal(len(set(net.member_addresses())), MEMBERS)
    equal(net.run("gov delegates")["profile"]["name"], "Grace")
    listed = net.output(
        f"invite list --links genesis-invitations.csv --from treasury --node {net.apis[ARCHIVE]}"
    )
    statuses = Counter(json.loads(line)["status"] for line in listed.splitlines())
    equal(statuses, {"accepted": MEMBERS - FOUNDERS, "open": 1})


def delegate_the_founders_votes(net: Community) -> None:
    command = f"gov represent add {net.address('grace')}=100% --topic treasury"
    in_parallel(net.run, (f"{command} --from {member.sender}" for member in net.members[:FOUNDERS]))


def use_the_delegate_directory(net: Community) -> None:
    def representatives() -> set[str]:
        topics = net.get(f"accounts/{net.web_member}/representatives")["topics"]
        return {each["account"] for topic in topics for each in topic["representatives"]}

    equal(representatives(), set())
    web.delegate_votes(net, "Grace", STATEMENT, voted_on=net.proposal("bids")["title"])
    equal(representatives(), {net.address("grace")})
