import Chain
import Cryptography
import StateTree

public struct CommitteeView: Hashable, Sendable {
    public let address: Address
    public let committee: Committee
    public var tenure: Tenure?
    /// Nil for a self-governed committee, and before version 6.
    public var oversight: CommitteeOversight?
    /// How long its approved motions wait, in milliseconds.
    public var delay: UInt64 = 0

    /// The motions whose wait has begun and not lapsed, oldest first.
    public func waitingMotions(at now: Timestamp) -> [MotionID] {
        guard let oversight else { return [] }
        return oversight.waits.filter { !oversight.hasLapsed($0, at: now) }.map(\.motion).sorted()
    }
}

public struct MotionView: Hashable, Sendable {
    /// While it is open, without the votes that a change of a member's rights has voided.
    public let motion: Motion
    /// Nil after a dissolution.
    public let committee: Committee?
    public let status: MotionStatus
    /// Whether a peer supplied the record, and the state has no hash of it.
    public var isUnverified = false
    /// Nil unless the motion is open, and its committee is elected under version 6.
    public var oversight: CommitteeOversight?
    /// How long it must wait once it is approved, in milliseconds.
    public var delay: UInt64 = 0

    /// Why the motion could not run yet, even with enough approvals.
    public func obstacle(at now: Timestamp) -> Rejection? {
        oversight?.obstacle(to: motion.id, delay: delay, at: now).map(Rejection.committee)
    }
}

/// Queries of committees and motions. All but the lists read single keys, and so can be proven.
public enum CommitteeQueries {
    /// Committees in one list.
    public static let limitMax = 100

    public enum Filter: Hashable, Sendable {
        case all, elected
        case member(Committee.Member)
    }

    public static func committee(_ address: Address, over reader: some StateReader)
        -> CommitteeView?
    {
        let state = State(over: reader)
        guard let committee = Committees.find(address, in: state) else { return nil }
        let hasTenure = committee.isElected && Tenures.areRecorded(in: state)
        let (oversight, delay) = oversight(of: committee, at: address, in: state)
        return CommitteeView(
            address: address, committee: committee,
            tenure: hasTenure ? Tenures.find(address, in: state) : nil, oversight: oversight,
            delay: delay)
    }

    /// The committees with a wait, a hold or a suspension. Only votes create elected committees.
    public static func overseen(over reader: some StateReader) -> [CommitteeView] {
        State(over: reader).entries(in: .oversights, limit: .max)
            .compactMap { committee(Address(Array($0.key.suffix(32))), over: reader) }
    }

    /// Whether an election that opened now would need a ratification only on demand.
    ///
    /// - Parameter now: in chain time.
    public static func isRegular(
        _ plan: ElectionPlan, at now: Timestamp, over reader: some StateReader
    ) -> Bool {
        let state = State(over: reader)
        return Ratifications.isRegular(plan, at: now, Decisions.parameters(in: state), in: state)
    }

    private static func oversight(of committee: Committee, at address: Address, in state: State)
        -> (CommitteeOversight?, delay: UInt64)
    {
        guard committee.isElected, Oversight.isRecorded(in: state) else { return (nil, 0) }
        return (Oversight.record(of: address, in: state), state.read(.committees(.delay)) ?? 0)
    }

    /// Ordered by address.
    public static func committees(
        _ filter: Filter, after: Address? = nil, limit: Int, over reader: some StateReader
    ) -> [CommitteeView] {
        let range: StateKeyRange =
            switch filter {
            case .all: .committees
            case .elected: .electedCommittees
            case .member(let member): .memberships(of: member)
            }
        let lower = range.lower + (after.map { $0.bytes + [0] } ?? [])
        return reader.entries(from: lower, to: range.upper, limit: min(max(limit, 0), limitMax))
            .compactMap { committee(Address(Array($0.key.suffix(32))), over: reader) }
    }

    /// Nil for a motion that never existed or has left its committee's history.
    ///
    /// - Parameter now: in chain time.
    public static func motion(_ id: MotionID, at now: Timestamp, over reader: some StateReader)
        -> MotionView?
    {
        let state = State(over: reader)
        guard var motion = try? Motions.record(id, in: state) else { return nil }
        let committee = Committees.find(motion.committee, in: state)
        let status = motion.status(in: committee, at: now) {
            committee?.isElected == true
                && MotionWaits.isKeptOpen(motion, Upgrades.recordedRevision(in: state), in: state)
        }
        guard status == .open, let committee else {
            return MotionView(motion: motion, committee: committee, status: status)
        }
        motion.votes = Motions.validVotes(on: motion, in: state)
        let (oversight, delay) = oversight(of: committee, at: motion.committee, in: state)
        return MotionView(
            motion: motion, committee: committee, status: status, oversight: oversight, delay: delay
        )
    }

    /// The view of a motion that has left its committee's history; nil if the state refutes it.
    ///
    /// - Parameter needsHash: whether to refuse a motion that ended before version 5.
    public static func motion(
        restoredFrom record: ArchivedMotion, needsHash: Bool, over reader: some StateReader
    ) -> MotionView? {
        let (motion, hash) = (record.motion, recordHash(of: record.motion.id, over: reader))
        // A restart from a snapshot undoes the later motions, but keeps the archive.
        guard let end = motion.end, motion.id <= lastMotion(over: reader),
            hash.map({ $0 == motion.recordHash }) ?? !needsHash
        else { return nil }
        return MotionView(
            motion: motion, committee: Committees.find(motion.committee, in: State(over: reader)),
            status: end.status, isUnverified: hash == nil && record.isFetched)
    }

    /// Nil unless the motion ended under version 5 or later.
    public static func recordHash(of id: MotionID, over reader: some StateReader) -> Digest? {
        State(over: reader).read(.committees(.endedMotion(id)))
    }

    /// Up to 64 KiB; nil once the motion has an `end`.
    public static func content(of id: MotionID, over reader: some StateReader) -> MotionContent? {
        State(over: reader).read(.committees(.motionContent(id)))
    }

    /// 0 before the first motion.
    public static func lastMotion(over reader: some StateReader) -> MotionID {
        Motions.nextID(in: State(over: reader)).lowered(by: 1)
    }

    public static func candidates(of id: ProposalID, over reader: some StateReader) -> CandidateList
    {
        Nominations.list(of: id, in: State(over: reader))
    }
}
