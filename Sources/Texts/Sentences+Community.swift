extension Sentences {
    /// The part of `ofLedger` about managed streams, vesting, invitations and profiles.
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
            - Its funder can check with `althing invite list`, and create a new one.
        invitation.not_funder
            Only the account that funded invitation {id} can cancel it.
            - `althing invite list` shows your invitations.
        invitation.not_payer
            An invitation must be accepted by the first action, and must pay the fee.
            - Open its link, or use `althing invite accept`.
        account.profile
            The profile's {field} is invalid.
            - The name must be a single line, and the link an https URL in ASCII.

        """
}
