"""Runs a 300-member DAO on four real validators for a year under mainnet rules.

The chapters share one chain and run in the order of CHAPTERS. Validator 1 is the archive node,
validator 2 prunes and serves the CLI and the web app, validator 3 crashes, and validator 4 is
slashed. One member and three of the board use browsers, and the others use the CLI.
"""

import argparse

import audit
import board
import debate
import elections
import founding
import funding
import governance
import membership
import operations
import staking
from community import Community
from harness.browser import Browser
from harness.dao import NODES
from harness.expect import equal
from harness.steps import play

DAYS_MIN = 255  # The board's chapters start on day 91 and take about 160 days.


def finish_the_year(net: Community) -> None:
    while net.day() < net.days:
        for _ in range(2):
            net.warp_to(min(net.day() + 30, net.days))
            if net.day() < net.days - 3:  # The budget has not expired.
                funding.run_the_payroll(net)
        equal([net.validator(node)["status"] for node in NODES], ["active"] * len(NODES))
        operations.restart(net)
    operations.prune_blocks(net)


CHAPTERS = (
    founding.launch,
    founding.vote_on_day_one,
    governance.pause_on_the_fast_track,
    staking.stake,
    membership.accept_the_invitations,
    membership.delegate_the_founders_votes,
    funding.resume_a_killed_bulk_payment,
    elections.create_the_candidates,
    debate.discuss_a_draft,
    debate.revise_while_a_node_is_down,
    debate.comment_on_the_revision,
    staking.finish_the_warm_up,
    operations.prune_blocks,
    founding.vest_nothing_before_the_cliff,
    debate.join_by_snapshot,
    elections.rank_the_bids,
    elections.elect_a_committee,
    membership.use_the_delegate_directory,
    governance.propose_on_the_other_tracks,
    governance.vote_in_the_browser,
    operations.submit_a_saved_transaction,
    operations.restart,
    staking.slash_and_unjail,
    governance.vote_on_a_pruned_snapshot,
    debate.read_after_pruning,
    staking.unbond,
    elections.pay_only_the_winners,
    governance.verify_execution,
    funding.claim_part_of_the_stream,
    funding.fund_the_community,
    funding.run_the_payroll,
    governance.retain_a_proposal,
    *board.CHAPTERS,
    finish_the_year,
    debate.read_the_receipt,
    board.read_the_first_payroll,
    founding.claim_vested_tokens,
    funding.claim_the_rest_of_the_stream,
    funding.settle_the_community_funds,
    audit.reconcile_the_supply,
    audit.balance_the_books,
    audit.sum_the_movements_in_sql,
    audit.read_the_charter_on_a_new_node,
    audit.check_the_databases,
)
BOARD_ONLY = (
    founding.launch,
    membership.admit_only_the_web_member,
    *board.CHAPTERS,
    operations.prune_blocks,
    board.read_the_first_payroll,
)


def main() -> None:
    parser = argparse.ArgumentParser(prog="Tests/EndToEnd/Year/check", description=__doc__)
    parser.add_argument("--days", type=int, default=365, help="chain days to run (default: 365)")
    parser.add_argument(
        "--board", action="store_true", help="run only the elected board's chapters"
    )
    arguments = parser.parse_args()
    if arguments.days < DAYS_MIN:
        parser.error(f"--days must be at least {DAYS_MIN} to cover every chapter")
    with Browser() as browser, Community(arguments.days, browser) as net:
        play(BOARD_ONLY if arguments.board else CHAPTERS, net)


if __name__ == "__main__":
    main()
