extension Sentences {
    /// The part of `ofLedger` about the community features.
    static let ofCommunity = """
        stream.milestones
            A grant needs 1 to 16 milestones with distinct labels, in one asset and in date order.
            - A label is one line of at most 64 bytes.
        stream.own_reviewer
            The recipient of a grant cannot be its reviewer.
            - Choose another reviewer, or propose a budget.
        stream.lifetime
            A budget or grant must expire after its schedule ends, and within ten years.
            - Leave time for the last payment, such as 30 days.
        stream.not_manager
            The sender does not manage stream {stream}.
            - `stream show` shows its manager or reviewer, if it has one.
        stream.not_claimable
            Stream {stream} is a budget or grant, so it cannot be claimed.
            - Its manager pays with `stream pay` or `stream approve`.
        stream.fixed_recipient
            Stream {stream} is a grant that can only pay {account}.
            - Use `stream approve`.
        stream.expired
            Stream {stream} has expired.
            - Its remaining funds return to the treasury. Propose a new one.
        stream.above_allowance
            Stream {stream} has only {available} available.
            - Use a smaller amount. `stream show` shows the schedule.
        stream.paid_differs
            Stream {stream} has paid {paid} so far, which is not what this payment expects.
            - It may already have been made. Check `stream show`.
        stream.not_vesting
            Stream {stream} is not a vesting stream, or has fully vested.
            - Claim the tokens, then delegate them from your balance.
        stream.all_staked
            All remaining tokens of stream {stream} are staked.
            - Unbond them with `stake undelegate`, and claim after the unbonding period.
        stream.irrevocable
            Stream {stream} is a vesting stream and cannot be recalled.
            - Only ordinary streams, budgets and grants can be recalled.
        stream.other_advance
            You have already staked from stream {stream}, and can use only one stream at a time.
            - Unbond that stake, or wait until that stream has fully vested.
        invitation.too_small
            An invitation must hold at least {minimum}.
            - This covers the minimum delegation and the new member's fees.
        invitation.lifetime
            An invitation must expire in the future, and within 180 days.
            - Use a duration such as 30d.
        invitation.exists
            Your invitation {id} already uses this key.
            - Generate a new key for each invitation.
        invitation.ended
            Invitation {id} is not open: it may be accepted, cancelled or expired.
            - Check with `althing invite list`; for a genesis invitation, add `--from treasury`.
        invitation.not_funder
            Only the account that funded invitation {id} can cancel it.
            - `althing invite list` shows your invitations. Nobody can cancel a genesis invitation.
        invitation.not_payer
            An invitation must be accepted by the first action, and must pay the fee.
            - Open its link, or use `althing invite accept`.
        account.profile
            The profile's {field} is invalid.
            - The name must be a single line, and the link an https URL in ASCII.
        gov.discussion_length
            A discussion must last between 1 hour and 14 days.
            - Use a duration such as 5d.
        gov.urgent_action
            Fast-track actions and slashing refunds cannot be drafts or ranked options.
            - Submit them as an ordinary proposal.
        gov.charter_not_alone
            A charter amendment must be its proposal's only action, and cannot be a ranked option.
            - Submit the other actions in a separate proposal.
        gov.is_draft
            Proposal {proposal} is a draft, so its content can still change.
            - Wait until its discussion ends before you sponsor it or name it in a condition.
        gov.not_revisable
            Proposal {proposal} is not a draft, or is in the last fifth of its discussion.
            - Submit a new proposal. Withdrawing this one with `gov cancel` can cost your deposit.
        gov.too_many_revisions
            Proposal {proposal} has already been revised 8 times.
            - Submit a new proposal. Withdrawing this one with `gov cancel` can cost your deposit.
        gov.comment_empty
            The comment is empty.
            - Write 1 to 4,096 bytes of text.
        gov.comments_closed
            Proposal {proposal} has been pruned and accepts no more comments.
            - Submit a new proposal to continue the debate.
        gov.unknown_comment
            There is no comment {number} to reply to.
            - `gov comments` shows the comment numbers.
        gov.options
            A ranked proposal needs 2 to 8 options, and each action must belong to one.
            - Check the options and their action counts.
        gov.option_label
            The label of option {number} is invalid or a duplicate.
            - Use up to 64 bytes without `,`, `=` or outer spaces, and not none, rest or #1 to #8.
        gov.not_ranked
            Proposal {proposal} has no options to rank.
            - Vote yes, no, abstain or veto.
        gov.ranking_required
            Proposal {proposal} has several options, so it accepts no Yes, No or split votes.
            - Rank the options, abstain or veto. To reject all options, rank `none` first.
        gov.ranking_incomplete
            The ranking is incomplete.
            - Rank every option and `none` from 1, without gaps. Nothing may tie with `none`.
        approval.not_alone
            An approval poll or a funding round must be its proposal's only action.
            - Submit the other actions in a separate proposal.
        approval.options
            A poll needs 2 to 32 options and at most as many winners. A round needs 1 to 32 bids.
            - Check the list, and allow at least one winner.
        approval.label
            The label of option {number} is invalid or a duplicate.
            - Use 1 to 64 bytes without outer spaces, and do not start with `#`.
        approval.bid_above_budget
            Bid {number} exceeds the budget, so it could never win.
            - Raise the budget, or remove the bid.
        approval.not_approval
            Proposal {proposal} is not an approval vote.
            - `gov show` says how to vote on it.
        approval.required
            Proposal {proposal} is an approval vote, so it accepts no plain Yes or split votes.
            - Name every option that you accept with `gov vote --for`, or vote no or abstain.
        approval.ballot
            A ballot must approve 1 to {options} distinct options, in ascending order.
            - To approve none of them, vote no.
        approval.none_approved
            no option had enough approval

        """
}
