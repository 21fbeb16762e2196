"""Ranked proposals that the members decide alone: three bids, and two committee slates."""

import web
from community import Community, Member
from harness.api import Json
from harness.dao import ALT, in_parallel
from harness.expect import equal

BIDS = {"oak": 900, "pine": 700, "steel": 800}
SLATES = {"north": "alice,erin,frank", "south": "bob,heidi,ivan"}
COMMITTEE_BUDGET = 900
COMMITTEE_EXPENSE = 10


def choice(net: Community, question: str, options: dict[str, str]) -> str:
    for label, proposal in options.items():
        dry_run = net.output(f"gov propose {proposal} --from dave --dry-run -o json")
        (net.directory / f"{label}.json").write_text(dry_run)
    return f"choice '{question}' " + " ".join(f"--option {label}={label}.json" for label in options)


def bids_proposal(net: Community, prices: dict[str, int]) -> str:
    options = {label: f"spend {label} {price}alt" for label, price in prices.items()}
    return choice(net, "Who rebuilds the pier?", options)


def create_the_candidates(net: Community) -> None:
    for label in BIDS:
        net.run(f"keys new {label} --unencrypted")
    for slate, signers in SLATES.items():
        net.run(f"account create --keys {signers} --threshold 2 --name {slate} --from alice")
        net.run(f"send {slate} 10alt --from alice")


def hold_vote(net: Community, name: str, grace: str, overrides: list[str], in_browser: str) -> Json:
    """Grace votes for the CLI members, some override her, and a recount checks the tally."""
    net.wait_for_vote(name)
    number = net.proposals[name]
    net.run(f"gov vote {number} --rank {grace} --from grace")
    represented = int(net.proposal(name)["tally"]["yes"])

    def override(member: Member, ranking: str) -> tuple[str, int]:
        net.run(f"gov vote {number} --rank {ranking} --from {member.sender}")
        return ranking, net.ballot_power(name, member.address)

    ballots = in_parallel(override, net.members, overrides)
    ballots.append((grace, represented - sum(power for _, power in ballots)))
    web.rank(net, number, in_browser)
    ballots.append((in_browser, net.ballot_power(name, net.web_member)))
    assert all(power >= 300 * ALT for _, power in ballots), ballots
    proposal = net.run(f"gov show {number} --verify")
    labels = [option["label"] for option in proposal["options"]] + ["none"]
    tally = proposal["tally"]["ranked"]
    equal([[int(cell) for cell in row] for row in tally["matrix"]], recount(labels, ballots))
    return tally


def recount(labels: list[str], ballots: list[tuple[str, int]]) -> list[list[int]]:
    orders = [(ranking.split(","), power) for ranking, power in ballots]
    return [
        [sum(power for order, power in orders if order.index(a) < order.index(b)) for b in labels]
        for a in labels
    ]


def rank_the_bids(net: Community) -> None:
    # Every bid would pass alone. Pine has the fewest first choices, but beats each rival.
    overrides = ["steel,pine,oak,none"] * 110 + ["pine,oak,none,steel"] * 60
    tally = hold_vote(net, "bids", "oak,pine,steel,none", overrides, "pine,steel,none,oak")
    equal((tally["qualified"], tally["leader"]), ([0, 1, 2], 1))


def elect_a_committee(net: Community) -> None:
    term = f"{COMMITTEE_BUDGET}alt --over {net.days - 35}d --expires {net.days - 30}d"
    options = {slate: f"budget {slate} {term}" for slate in SLATES}
    net.propose("committee", choice(net, "Who runs the regatta?", options))
    overrides = ["north,none,south"] * 20
    tally = hold_vote(net, "committee", "south,north,none", overrides, "south,none,north")
    equal((tally["qualified"], tally["leader"]), ([0, 1], 1))


def pay_only_the_winners(net: Community) -> None:
    equal([net.balance(label) for label in BIDS], [0, BIDS["pine"] * ALT, 0])
    web.read(net, net.proposals["bids"], "“pine” won the ranked vote")
    budget = net.stream("committee")
    equal(int(net.get(f"streams/{budget}")["total"]), COMMITTEE_BUDGET * ALT)
    before = net.balance("ivan")
    payment = f"stream pay {budget} ivan {COMMITTEE_EXPENSE}alt"
    net.expect_error(f"{payment} --from north", "stream.not_manager")
    net.run(f"{payment} --from south")
    equal(net.balance("ivan"), before + COMMITTEE_EXPENSE * ALT)
