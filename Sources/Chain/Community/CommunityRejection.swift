import Cryptography

/// Why an action or decision on a managed stream, vesting, an invitation or a profile fails.
public enum CommunityRejection: Hashable, Sendable {
    case milestones
    case ownReviewer
    case streamLifetime
    case notManager(StreamID)
    case notClaimable(StreamID)
    case fixedRecipient(StreamID, Address)
    case streamExpired(StreamID)
    case aboveAllowance(StreamID, available: AssetBalance)
    case paidDiffers(StreamID, paid: AssetBalance)
    case notVesting(StreamID)
    case allStaked(StreamID)
    case irrevocable(StreamID)
    case otherAdvance(StreamID)
    case invitationTooSmall(minimum: Amount)
    case invitationLifetime
    case invitationExists(InvitationID)
    case invitationEnded(InvitationID)
    case notFunder(InvitationID)
    case invitationNotPayer
    case profile(field: String)

    var reason: Reason {
        switch self {
        case .milestones: Reason("stream.milestones")
        case .ownReviewer: Reason("stream.own_reviewer")
        case .streamLifetime: Reason("stream.lifetime")
        case .notManager(let id): Reason("stream.not_manager", ["stream": .stream(id)])
        case .notClaimable(let id): Reason("stream.not_claimable", ["stream": .stream(id)])
        case .fixedRecipient(let id, let account):
            Reason("stream.fixed_recipient", ["stream": .stream(id), "account": .account(account)])
        case .streamExpired(let id): Reason("stream.expired", ["stream": .stream(id)])
        case .aboveAllowance(let id, let left):
            Reason(
                "stream.above_allowance",
                ["stream": .stream(id), "available": .amount(left.amount, of: left.asset)])
        case .paidDiffers(let id, let paid):
            Reason(
                "stream.paid_differs",
                ["stream": .stream(id), "paid": .amount(paid.amount, of: paid.asset)])
        case .notVesting(let id): Reason("stream.not_vesting", ["stream": .stream(id)])
        case .allStaked(let id): Reason("stream.all_staked", ["stream": .stream(id)])
        case .irrevocable(let id): Reason("stream.irrevocable", ["stream": .stream(id)])
        case .otherAdvance(let id): Reason("stream.other_advance", ["stream": .stream(id)])
        case .invitationTooSmall(let minimum):
            Reason("invitation.too_small", ["minimum": .amount(minimum)])
        case .invitationLifetime: Reason("invitation.lifetime")
        case .invitationExists(let id): Reason("invitation.exists", ["id": .number(id.value)])
        case .invitationEnded(let id): Reason("invitation.ended", ["id": .number(id.value)])
        case .notFunder(let id): Reason("invitation.not_funder", ["id": .number(id.value)])
        case .invitationNotPayer: Reason("invitation.not_payer")
        case .profile(let field): Reason("account.profile", ["field": .word(field)])
        }
    }

    var mayBeCuredByWaiting: Bool {
        if case .aboveAllowance = self { true } else { false }
    }
}
