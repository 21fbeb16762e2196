import Cryptography

extension StateKeyRange {
    public static func expiredStreams(at now: Timestamp) -> StateKeyRange {
        StateKeyRange(.streamExpiry).before(now.advanced(by: 1))
    }

    public static func expiredInvitations(at now: Timestamp) -> StateKeyRange {
        StateKeyRange(.invitationExpiry).before(now.advanced(by: 1))
    }

    public static func invitations(of funder: Address) -> StateKeyRange {
        StateKeyRange(.invitationOfFunder, funder)
    }

    /// Profiles and received vote delegations. Both kinds of key start with the account.
    public static func delegates(after account: Address?) -> [StateKeyRange] {
        [StateKeyKind.profile, .received].map { kind in
            let all = StateKeyRange(kind)
            guard let account else { return all }
            let lower = StateKeyRange(kind, account).upper
            return StateKeyRange(lower: lower, upper: all.upper)
        }
    }
}
