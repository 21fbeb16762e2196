"""The genesis ceremony of "Run a DAO", and the founders' stake and vesting."""

import csv
import json
import re
import shutil
import time
from contextlib import ExitStack

from community import Community, Member
from harness.api import Json
from harness.dao import ALT, ARCHIVE, NODES, PRUNED, in_parallel, records
from harness.devnet import DEVNET, home
from harness.expect import equal

COMMUNITY = "Harbour"
MEMBERS = 300
FOUNDERS = 100  # These members have an address at genesis; the others have a genesis invitation.
VESTING_FOUNDERS = 10
ALLOCATION = 500
PATRONS = "alice bob carol dave erin frank grace heidi ivan judy".split()
# `devnet warp` produces blocks with transactions from the faucet, whose seed is public.
FAUCET = "alth19xqkxcg8ppfmk3sjkjdryxl3vmjh5naqswyr8msgqf4fgm0rm3fqemnzmn"


def write_the_spreadsheet(net: Community) -> None:
    net.members = in_parallel(net.new_member, (f"member{n}" for n in range(FOUNDERS)))
    rows = [
        [
            "Name",
            "Email",
            "Address",
            "Amount",
            "Stake",
            "Validator",
            "Vesting",
            "Cliff",
            "Vesting amount",
        ]
    ]
    vesting = ["60%", "validator2", f"{net.days - 5}d", "6 weeks", "80%"]
    for n in range(MEMBERS + 1):  # The last person never joins.
        address = net.members[n].address if n < FOUNDERS else ""
        terms = vesting if n < VESTING_FOUNDERS else [""] * len(vesting)
        rows.append([f"member{n}", f"member{n}@example.org", address, ALLOCATION, *terms])
    for name in PATRONS:
        address = net.run(f"keys new {name} --unencrypted --home {DEVNET}")["address"]
        rows.append([name, "", address, 1_000_000, "0%", "", "", "", ""])
    rows.append(["faucet", "", FAUCET, 1_000_000, "0%", "", "", "", ""])
    with open(net.directory / "members.csv", "w", encoding="utf-8-sig", newline="") as file:
        csv.writer(file).writerows(rows)


def hold_the_ceremony(net: Community) -> None:
    # Only a dev chain can warp. Its blocks and epochs are as short as mainnet bounds allow.
    net.output(
        f"genesis new --chain-id harbour --kind dev --rules mainnet --treasury 1000000alt "
        f"--set community.name={COMMUNITY} --set gov.committeeDelay=3d "
        "--set consensus.blockInterval=20ms --set consensus.epochLength=16"
    )
    (net.directory / "entries").mkdir()
    for node in NODES:
        name, keep = f"validator{node}", "small" if node == PRUNED else "archive"
        net.run(f"keys new {name} --unencrypted --home {DEVNET}")
        net.output(
            f"init --home {home(node)} --moniker {name} --keep {keep} {net.listen_flags(node)}"
        )
        net.output(
            f"genesis entry --home {home(node)} --keys {DEVNET} --operator {name} --moniker {name} "
            f"--self-bond 100000alt --endpoint {net.peers[node]} --output entries/{name}.json"
        )
    net.output("genesis collect entries --balance 1000alt")
    net.output(f"genesis add-accounts members.csv --stake 90% --home {DEVNET}")
    net.output(f"genesis links --page {net.apis[PRUNED]}")
    net.output("genesis check")
    assert not re.search(r"member\d|example.org", (net.directory / "genesis.json").read_text())


def launch(net: Community) -> None:
    write_the_spreadsheet(net)
    hold_the_ceremony(net)
    genesis_hash = net.output("genesis hash")
    net.run(f"node config set snapshots.interval 160 --home {home(PRUNED)}")
    start = f"node start --genesis genesis.json --genesis-hash {genesis_hash}"
    with ExitStack() as validators:
        for node in NODES:
            validators.enter_context(net.background(f"{start} --home {home(node)}"))
        for node in NODES:
            net.wait_for_block(1, node)
    resume_as_a_devnet(net)
    equal(net.get("status")["genesisHash"], genesis_hash)
    equal(net.get("chain")["rules"], "mainnet")
    net.initial_supply = int(net.run("query supply")["supply"])


def resume_as_a_devnet(net: Community) -> None:
    """`devnet up` cannot import a genesis, so this adds the files that DevnetFounder writes."""
    directory, now = net.directory / DEVNET, int(time.time() * 1000)
    shutil.copy(net.directory / "genesis.json", directory)
    (directory / "client.toml").write_text(f'node = "{net.apis[ARCHIVE]}"\n')
    for name, content in {
        "conditions.json": {"since": now, "clockOffsetMilliseconds": 0, "places": []},
        "devnet.json": {"changed": now, "running": [], "lost": [], "violations": []},
    }.items():
        (directory / name).write_text(json.dumps(content))
    net.run("devnet up")
    net.environment["ALTHING_NODE"] = net.apis[PRUNED]


def vote_on_day_one(net: Community) -> None:
    others = FOUNDERS - VESTING_FOUNDERS
    equal(
        net.balances([member.address for member in net.members]),
        [100 * ALT] * VESTING_FOUNDERS + [50 * ALT] * others,
    )
    net.approve("charter", f"text 'Adopt the charter?' {records.attach(net, 'charter')}")
    comment = f"gov comment {net.proposals['charter']}"
    net.run(f"{comment} 'Can we amend it later?' --from alice")
    net.run(f"{comment} 'Yes, by another vote.' --reply-to 1 --from dave")
    before = int(net.proposal("charter")["tally"]["yes"])
    vote = f"gov vote {net.proposals['charter']} yes"
    in_parallel(net.run, (f"{vote} --from {member.sender}" for member in net.members))
    power = int(net.proposal("charter")["tally"]["yes"]) - before
    equal(power, (300 * VESTING_FOUNDERS + 450 * others) * ALT)


def vesting_streams(net: Community) -> list[tuple[Member, Json]]:
    streams = {stream["recipient"]: stream for stream in net.get("streams?limit=100")["items"]}
    return [(member, streams[member.address]) for member in net.members[:VESTING_FOUNDERS]]


def vest_nothing_before_the_cliff(net: Community) -> None:
    for _, stream in vesting_streams(net):
        amounts = stream["total"], stream["vesting"]["staked"], stream["claimable"]
        equal([int(amount) for amount in amounts], [400 * ALT, 300 * ALT, 0])


def claim_vested_tokens(net: Community) -> None:
    for member, stream in vesting_streams(net):
        equal(net.payout(f"stream claim {stream['id']}", member.sender), 100 * ALT)
        assert int(net.get(f"accounts/{member.address}")["bonded"]) > 300 * ALT
