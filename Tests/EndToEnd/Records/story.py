"""Follows a community's records past the 90 days for which the state keeps a proposal.

The chapters share one chain. Validator 1 keeps all blocks and the others prune. Validator 3 is
restored from a backup. Validator 4 is jailed, and later exceeds its archive budget.
"""

import approvals
import archive
import bulk_mail
import committees
import community
import feeds
import integrators
import mail
import minutes
import moments
import notifications
import oversight
import programs
import reports
import statements
from harness.dao import DAO
from harness.steps import play

CHAPTERS = (
    community.launch,
    feeds.parse_empty_feeds,
    community.trade_and_stake,
    integrators.filter_events,
    integrators.filter_the_stream,
    integrators.allow_only_configured_origins,
    community.propose,
    feeds.list_deadlines,
    community.vote,
    feeds.keep_titles_as_text,
    notifications.defuse_chat_messages,
    notifications.retry_transient_failures,
    notifications.resume_after_a_crash,
    notifications.refuse_bad_input,
    notifications.remind_once,
    community.lose_a_key_and_a_validator,
    community.decide,
    feeds.report_results,
    notifications.report_every_trigger,
    archive.outlive_the_state,
    archive.outlive_the_blocks,
    archive.find_a_voters_ballot,
    archive.reject_forgeries,
    notifications.report_a_gap,
    integrators.read_block_ranges,
    integrators.list_holders,
    statements.balance_every_account,
    statements.explain_movements,
    statements.select_periods,
    statements.keep_memos_as_text,
    statements.overwrite_only_statements,
    statements.reject_an_unbalanced_statement,
    statements.keep_the_treasury_on_a_pruned_node,
    reports.report_from_a_pruned_node,
    archive.restore_a_backup,
    archive.join_by_snapshot,
    archive.evict_over_budget,
)
LONG = {archive.restore_a_backup, archive.join_by_snapshot, archive.evict_over_budget}
# These need exact control of the clock and the tally, so they share a chain with one validator.
MEMBER_CHAPTERS = (
    minutes.launch,
    moments.announce_a_second_call_and_an_extension,
    moments.outlast_a_rate_limit,
    moments.keep_links_behind_proxies,
    minutes.name_candidates_and_disclose_a_tie,
    minutes.export_ballots,
    minutes.list_a_budgets_payments,
    reports.compare_a_budget_with_its_spending,
    reports.add_up_pages,
    reports.reject_an_unbalanced_report,
    mail.send_a_test_message,
    mail.keep_titles_out_of_headers,
    mail.deliver_at_least_once,
    mail.defer_one_recipient,
    mail.drop_expired_mail,
    mail.protect_the_password,
    mail.refuse_bad_input,
    committees.report_motions_to_active_members,
    committees.report_an_election_and_its_term,
    committees.resume_with_an_older_progress_file,
)
# These have a chain whose elected committees must wait.
OVERSIGHT_CHAPTERS = (
    oversight.launch,
    oversight.only_approve_until_the_wait_ends,
    oversight.tell_approvers_when_a_motion_is_due,
    oversight.group_routine_payments,
    oversight.pay_a_held_payroll_once,
    oversight.unite_the_objectors_to_a_replaced_motion,
    oversight.expire_after_the_window,
    oversight.suspend_the_board,
)
APPROVAL_CHAPTERS = (
    approvals.launch,
    approvals.report_a_funding_round,
    approvals.report_an_election_with_an_empty_seat,
    approvals.report_a_poll,
    approvals.fetch_them_from_a_peer,
)
# These have a chain with exactly two notifications.
DELIVERY_CHAPTERS = (
    programs.launch,
    programs.pipe_titles_as_text,
    programs.retry_a_failed_program,
    programs.stop_without_a_program,
    programs.accept_a_program_that_reads_nothing,
    programs.reach_chats_through_apprise,
    bulk_mail.stay_within_recipient_limits,
    bulk_mail.recognize_a_limit_by_its_enhanced_code,
    bulk_mail.isolate_a_full_mailbox,
    bulk_mail.defer_the_rest_after_a_failure,
    bulk_mail.outlast_a_refused_sender,
    bulk_mail.pass_a_mailbox_that_blocks_the_queue,
    bulk_mail.drop_mail_to_an_unknown_mailbox,
    bulk_mail.save_the_back_off,
    bulk_mail.resume_the_queue_of_release_0_6,
)

if __name__ == "__main__":
    with DAO("delivery") as net:
        play(DELIVERY_CHAPTERS, net)
    with DAO("version-6") as net:
        play([committees.report_a_dissolution], net)
    with DAO("approvals") as net:
        play(APPROVAL_CHAPTERS, net)
    with DAO("oversight") as net:
        play(OVERSIGHT_CHAPTERS, net, long=OVERSIGHT_CHAPTERS[-2:])
    with DAO("lapse") as net:
        play([oversight.renew_a_lapsed_wait], net, long={oversight.renew_a_lapsed_wait})
    with DAO("members") as net:
        play(MEMBER_CHAPTERS, net, long={committees.report_an_election_and_its_term})
    with DAO("records") as net:
        play(CHAPTERS, net, long=LONG)
