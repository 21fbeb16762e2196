import Cryptography

/// The state schema of committees, motions and elections; see `StateKey`.
public indirect enum CommitteeKey: Hashable, Sendable {
    /// `Committee`.
    case committee(Address)
    /// `Committee.Seating`.
    case elected(Address)
    /// `Address`: a committee, by member. Active memberships have their own range, which other
    /// accounts cannot fill.
    case membership(Committee.Member, committee: Address)
    /// `MotionID`: the last one assigned.
    case lastMotion
    /// `Motion`.
    case motion(MotionID)
    /// `MotionContent`, until the motion ends.
    case motionContent(MotionID)
    /// `MotionID`.
    case motionExpiry(Timestamp, MotionID)
    /// `CandidateList`; absent without candidates.
    case candidates(ProposalID)
    /// `Tenure`.
    case tenure(Address)
    /// `VoteOrder`: the last vote that filled a vacancy.
    case filledVacancy(Address)
    /// `SeatingTerms`, for as long as the proposal has content.
    case seatingTerms(ProposalID)
    /// `Digest`: the ended motion's `recordHash`.
    case endedMotion(MotionID)
    /// `UInt64`: `gov.committeeDelay`; absent for 0. Released clients could not decode it as a part
    /// of the parameters.
    case delay
    /// `OversightRole`, for as long as the proposal has content.
    case role(ProposalID)
    /// `CommitteeOversight`; absent if empty.
    case oversight(Address)
    /// `SuspensionVote`: a suspension that holds motions, by its committee and opening.
    case hold(Address, Height, ProposalID)
    /// `ProposalID`: a suspension that waits to open, greatest deposit first.
    case fundedSuspension(deposit: Amount, ProposalID)
    /// `ProposalID`: an open or queued vote without a slot, by the height whose stake votes on it.
    case slotlessSnapshot(Height, ProposalID)

    func write(into writer: inout StateKeyWriter) {
        switch self {
        case .committee(let address): writer.kind(128, address)
        case .elected(let address): writer.kind(129, address)
        case .membership(let member, let committee):
            writer.kind(130, member.account, UInt8(member.isActive ? 1 : 0), committee)
        case .lastMotion: writer.kind(131)
        case .motion(let id): writer.kind(132, id)
        case .motionContent(let id): writer.kind(133, id)
        case .motionExpiry(let time, let id): writer.kind(134, time, id)
        case .candidates(let id): writer.kind(135, id)
        case .tenure(let address): writer.kind(136, address)
        case .filledVacancy(let address): writer.kind(137, address)
        case .seatingTerms(let id): writer.kind(138, id)
        case .endedMotion(let id): writer.kind(139, id)
        case .delay: writer.kind(140)
        case .role(let id): writer.kind(141, id)
        case .oversight(let address): writer.kind(142, address)
        case .hold(let address, let height, let id): writer.kind(143, address, height, id)
        case .fundedSuspension(let deposit, let id): writer.kind(144, ~deposit.value, id)
        case .slotlessSnapshot(let height, let id): writer.kind(145, height, id)
        }
    }
}

extension StateKeyRange {
    public static let committees = StateKeyRange(.governance, kind: 128)
    public static let electedCommittees = StateKeyRange(.governance, kind: 129)
    public static let motions = StateKeyRange(.governance, kind: 132)
    public static let candidateLists = StateKeyRange(.governance, kind: 135)
    public static let oversights = StateKeyRange(.governance, kind: 142)
    public static let fundedSuspensions = StateKeyRange(.governance, kind: 144)
    public static let slotlessSnapshots = StateKeyRange(.governance, kind: 145)

    public static func holds(of committee: Address, after height: Height) -> StateKeyRange {
        StateKeyRange(.governance, kind: 143, committee).from(height.advanced(by: 1))
    }

    public static func memberships(of member: Committee.Member) -> StateKeyRange {
        StateKeyRange(.governance, kind: 130, member.account, UInt8(member.isActive ? 1 : 0))
    }

    public static func expiredMotions(at now: Timestamp) -> StateKeyRange {
        StateKeyRange(.governance, kind: 134).before(now.advanced(by: 1))
    }
}
