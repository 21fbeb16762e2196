import Cryptography

/// Why a `CommunityAction` or `CommunityDecision` fails.
public enum CommunityRejection: Error, Hashable, Sendable {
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
    case discussionLength
    case urgentAction
    case isDraft(ProposalID)
    case notRevisable(ProposalID)
    case tooManyRevisions(ProposalID)
    case commentEmpty
    case commentsClosed(ProposalID)
    case unknownComment(number: UInt64)
    case options
    case optionLabel(number: UInt64)
    case notRanked(ProposalID)
    case rankingRequired(ProposalID)
    case rankingIncomplete
    case approvalNotAlone
    case approvalOptions
    case approvalLabel(number: UInt64)
    case bidAboveBudget(number: UInt64)
    case notApproval(ProposalID)
    case approvalRequired(ProposalID)
    case approvalInvalid(options: UInt64)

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
        case .discussionLength: Reason("gov.discussion_length")
        case .urgentAction: Reason("gov.urgent_action")
        case .isDraft(let id): Reason("gov.is_draft", ["proposal": .proposal(id)])
        case .notRevisable(let id): Reason("gov.not_revisable", ["proposal": .proposal(id)])
        case .tooManyRevisions(let id):
            Reason("gov.too_many_revisions", ["proposal": .proposal(id)])
        case .commentEmpty: Reason("gov.comment_empty")
        case .commentsClosed(let id): Reason("gov.comments_closed", ["proposal": .proposal(id)])
        case .unknownComment(let number): Reason("gov.unknown_comment", ["number": .number(number)])
        case .options: Reason("gov.options")
        case .optionLabel(let number): Reason("gov.option_label", ["number": .number(number)])
        case .notRanked(let id): Reason("gov.not_ranked", ["proposal": .proposal(id)])
        case .rankingRequired(let id): Reason("gov.ranking_required", ["proposal": .proposal(id)])
        case .rankingIncomplete: Reason("gov.ranking_incomplete")
        case .approvalNotAlone: Reason("approval.not_alone")
        case .approvalOptions: Reason("approval.options")
        case .approvalLabel(let number): Reason("approval.label", ["number": .number(number)])
        case .bidAboveBudget(let number):
            Reason("approval.bid_above_budget", ["number": .number(number)])
        case .notApproval(let id): Reason("approval.not_approval", ["proposal": .proposal(id)])
        case .approvalRequired(let id): Reason("approval.required", ["proposal": .proposal(id)])
        case .approvalInvalid(let count): Reason("approval.ballot", ["options": .number(count)])
        }
    }

    var mayBeCuredByWaiting: Bool {
        if case .isDraft = self { return true }
        return if case .aboveAllowance = self { true } else { false }
    }
}
