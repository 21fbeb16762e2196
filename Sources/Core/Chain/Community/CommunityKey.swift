import Cryptography

/// The state schema of the community features; see `StateKey`.
public indirect enum CommunityKey: Hashable, Sendable {
    /// `StreamID`: a managed stream, by its expiry.
    case streamExpiry(Timestamp, StreamID)
    /// `StreamID`: the vesting stream from which an account has staked tokens.
    case advance(Address)
    /// `InvitationID`: the last one assigned.
    case lastInvitation
    /// `Invitation`.
    case invitation(InvitationID)
    /// `InvitationID`.
    case invitationExpiry(Timestamp, InvitationID)
    /// `InvitationID`, by funder and key. Links use this, because they exist before the number.
    case invitationOfFunder(Address, PublicKey)
    /// `PublicProfile`. The community's profile is that of the treasury.
    case profile(Address)
    /// `ProposalID`: a draft, by the end of its discussion.
    case draftEnd(Timestamp, ProposalID)
    /// `DryRun`: the latest one of an option, by the option's index.
    case optionDryRun(ProposalID, UInt8)
    /// `Digest`: the signers that an option's manager or reviewer had at submission.
    case slate(ProposalID, Address)
    /// `UInt64`: a signature to cancel the new winner of a reopened vote. It is stored and pruned
    /// with the proposal's other signatures.
    case secondCancellation(ProposalID, Address)

    func write(into writer: inout StateKeyWriter) {
        switch self {
        case .streamExpiry(let time, let id): writer.kind(112, time, id)
        case .advance(let account): writer.kind(113, account)
        case .lastInvitation: writer.kind(114)
        case .invitation(let id): writer.kind(115, id)
        case .invitationExpiry(let time, let id): writer.kind(116, time, id)
        case .invitationOfFunder(let funder, let key): writer.kind(117, funder, key)
        case .profile(let account): writer.kind(118, account)
        case .draftEnd(let time, let id): writer.kind(119, time, id)
        case .optionDryRun(let id, let option): writer.kind(120, id, option)
        case .slate(let id, let account): writer.kind(121, id, account)
        case .secondCancellation(let id, let signer): writer.kind(37, id, UInt8(2), signer)
        }
    }
}

extension StateKeyRange {
    public static func expiredStreams(at now: Timestamp) -> StateKeyRange {
        StateKeyRange(.governance, kind: 112).before(now.advanced(by: 1))
    }

    public static func expiredInvitations(at now: Timestamp) -> StateKeyRange {
        StateKeyRange(.governance, kind: 116).before(now.advanced(by: 1))
    }

    public static func invitations(of funder: Address) -> StateKeyRange {
        StateKeyRange(.governance, kind: 117, funder)
    }

    /// Profiles and received vote delegations. Both kinds of key start with the account.
    public static func delegates(after account: Address?) -> [StateKeyRange] {
        [118, 18].map { (kind: UInt8) in
            let all = StateKeyRange(.governance, kind: kind)
            guard let account else { return all }
            let lower = StateKeyRange(.governance, kind: kind, account).upper
            return StateKeyRange(lower: lower, upper: all.upper)
        }
    }
}
