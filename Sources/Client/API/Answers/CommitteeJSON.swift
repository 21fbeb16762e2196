import Chain
import Cryptography
import Ledger

/// An account whose signers are other accounts.
public struct CommitteeJSON: Codable, Sendable {
    public struct Member: Codable, Sendable {
        public let account: AddressJSON
        /// Whether the member was elected or has acted. Show no task or notification before that.
        public let active: Bool
    }

    public let address: AddressJSON
    /// Unique if the committee is elected; otherwise self-declared.
    public let name: String
    public let elected: Bool
    public let members: [Member]
    public let threshold: UInt8
    /// Whether it has fewer members than its threshold.
    public let frozen: Bool
    public let termEnded: Bool
    /// Null for an unlimited term.
    @Nullable public var termEnd: TimeJSON?
    @Nullable public var termEndMs: Timestamp?
    /// The tracks, besides `people`, whose rules apply to a vote on its members.
    public let tracks: [Name<Track>]
    /// Vacant seats included. Both are absent until a vote seats it under protocol version 5.
    public let seats: UInt8?
    public let appointed: Bool?
    /// Who paid the deposit. Both are null for an elected committee.
    @Nullable public var creator: AddressJSON?
    @Nullable public var deposit: Amount?
    /// The open motions, oldest first.
    public let queue: [MotionID]
    /// How long its approved motions wait, in milliseconds. This and `waiting` are absent for a
    /// self-governed committee, and before protocol version 6.
    public let delay: Number?
    /// The open motions that have a wait, oldest first.
    public let waiting: [MotionID]?
    /// Absent unless it is suspended.
    public let suspendedUntil: TimeJSON?
    public let suspendedUntilMs: Timestamp?

    public init(_ view: CommitteeView, after status: NodeStatus, _ chain: ChainDescription) {
        let committee = view.committee
        (address, name, elected) = (chain.text(view.address), committee.name, committee.isElected)
        members = committee.members.map {
            Member(account: chain.text($0.account), active: $0.isActive)
        }
        (threshold, frozen) = (committee.threshold, committee.isFrozen)
        termEnded = committee.hasTermEnded(after: status)
        tracks = committee.tracks.map { Name($0) }
        (seats, appointed) = (view.tenure?.seats, view.tenure?.isAppointed)
        queue = committee.queue.map(\.motion)
        delay = view.oversight.map { _ in Number(view.delay) }
        waiting = view.oversight.map { _ in view.waitingMotions(at: status.chainTime) }
        let suspension = view.oversight?.suspendedUntil.flatMap { status.chainTime < $0 ? $0 : nil }
        (suspendedUntil, suspendedUntilMs) = suspension.map(DeadlineDates(after: status).date).told
        (termEnd, termEndMs) = committee.termEnd.map(DeadlineDates(after: status).date).told
        if case .selfGoverned(let account, let amount) = committee.control {
            (creator, deposit) = (chain.text(account), amount)
        }
    }
}

extension Committee {
    package func hasTermEnded(after status: NodeStatus) -> Bool {
        termEnd.map { $0 <= status.chainTime } ?? false
    }
}

extension NodeStatus {
    /// The latest block's time on the clock that stops during stalls.
    package var chainTime: Timestamp { timestamp.lowered(by: stood) }
}
