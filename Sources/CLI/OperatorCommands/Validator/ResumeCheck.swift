import API
import Chain
import Terminal

/// Whether a key whose record ends too early can go on from the view in which a node says that the
/// chain is.
///
/// The key must not have voted more than a few views beyond, or it could contradict itself there.
/// It left each view with votes of a quorum, so one of two things is enough:
/// - a block that was made after the key had stopped: its quorum and that one have an honest member
///   in common, which never goes back to an earlier view;
/// - where no block comes, votes of all others in the view at work. Any one that is missing may be
///   the one that knows of a later view.
struct ResumeCheck {
    enum Verdict: Equatable {
        /// Blocks come.
        case moving
        /// None comes, and all others are there.
        case standing
        /// Neither can be told yet.
        case waiting
        /// These do not take part, and the chain stands still.
        case missing([String])
        /// Another host votes with the key now.
        case inUse
    }

    /// Clocks of machines differ, and a block may be made ahead of its time.
    private static let clockMilliseconds: UInt64 = 2_000

    /// When the key's node was known to be stopped.
    let stoppedBy: Timestamp
    /// The highest block that the node or its peers had then.
    let height: Height
    /// The index of the key in the present set; nil if it has no seat there.
    let seat: UInt16?
    /// Whether that is the only seat, so that a stall proves that nobody uses the key.
    var isAlone = false

    /// - Parameter status: what the node says of itself.
    func judge(_ status: StatusJSON) -> Verdict {
        if status.standstill == nil, isNew(status.height, status.timeMs) { return .moving }
        if isAlone, status.standstill != nil, status.validator.index == nil { return .standing }
        guard let missing = status.standstill?.missing else { return .waiting }
        let others = missing.filter { $0.index != seat }
        guard others.isEmpty else {
            return .missing(others.map { printable($0.moniker) })
        }
        return seat != nil && missing.isEmpty ? .inUse : .standing
    }

    /// Whether the key's node had stopped before a block was made. A slow clock makes old blocks
    /// look new, and so does a peer that releases them one by one; each test covers the other.
    func isNew(_ height: Height, _ time: Timestamp) -> Bool {
        height > self.height && time >= stoppedBy.advanced(by: Self.clockMilliseconds)
    }

    /// Whether another host votes with the key. A vote for an earlier block may be the stopped
    /// node's own, recorded late.
    ///
    /// - Parameter blocks: new blocks of the seat's epoch.
    func isInUse(in blocks: [BlockJSON]) -> Bool {
        guard let seat, let first = blocks.map(\.view).min() else { return false }
        return blocks.compactMap { $0.latestVote(of: seat) }.contains { $0 >= first }
    }
}

extension BlockJSON {
    /// The latest view of this block's epoch in which the block shows a vote of the seat.
    func latestVote(of seat: UInt16) -> View? {
        if self.proposer == seat || self.finalization?.signers.contains(seat) == true {
            return self.view
        }
        return self.participation?.last { $0.epoch == self.epoch && $0.signers.contains(seat) }?
            .view
    }
}
