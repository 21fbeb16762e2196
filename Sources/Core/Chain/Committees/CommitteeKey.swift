import Cryptography

extension StateKeyRange {
    public static let committees = StateKeyRange(.committee)
    public static let electedCommittees = StateKeyRange(.elected)
    public static let motions = StateKeyRange(.motion)
    public static let candidateLists = StateKeyRange(.candidates)
    public static let oversights = StateKeyRange(.oversight)
    public static let fundedSuspensions = StateKeyRange(.fundedSuspension)
    public static let slotlessSnapshots = StateKeyRange(.slotlessSnapshot)

    public static func holds(of committee: Address, after height: Height) -> StateKeyRange {
        StateKeyRange(.hold, committee).from(height.advanced(by: 1))
    }

    public static func memberships(of member: Committee.Member) -> StateKeyRange {
        StateKeyRange(.membership, member.account, member.isActive)
    }

    public static func expiredMotions(at now: Timestamp) -> StateKeyRange {
        StateKeyRange(.motionExpiry).before(now.advanced(by: 1))
    }
}
