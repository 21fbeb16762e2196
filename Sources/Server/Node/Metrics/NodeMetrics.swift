import Chain
import Consensus
import Replica
import Synchronization

/// What the node counts, for `/metrics` and the logs.
final class NodeMetrics: Sendable {
    struct Values: Sendable {
        var blocks: UInt64 = 0
        /// Those that did not come from a range sync.
        var liveBlocks: UInt64 = 0
        var transactions: UInt64 = 0
        var timeouts: UInt64 = 0
        var skippedLeaders: UInt64 = 0
        var failedLeaders: UInt64 = 0
        var invalidProposals: UInt64 = 0
        var refusedVotes: UInt64 = 0
        var view = View.zero
        var finalizedView = View.zero
        var leader: UInt16 = 0
        var isSyncing = false
        var isWatching = false
        var beginsAt: Timestamp?
        var clockStep: UInt64 = 0
        /// Whether a recent checkpoint, or the node's own vote, vouches for its history.
        var isHistoryVerified = false
        var isStarted = false
        var networkHeight = Height.genesis
        /// Who votes in a view that has lasted long; nil while views follow one another.
        var presentSeats: [UInt16]?
        /// Who has voted in the view at work, as a node with a seat hears it.
        var voters: [UInt16] = []
        var mempoolCount = 0
        var mempoolByteCount = 0
        var offerToExceed: GasOffer?
        var compact = CompactCounts()
        var blockBytes: UInt64 = 0
        var lastBlock = LastBlock()
        var attendance = Attendance()
        /// Between the times of two blocks; from a block's time until it is final here; what the
        /// disk takes for the record of a vote.
        var blockIntervals = DurationCounts()
        var finality = DurationCounts()
        var voteSyncs = DurationCounts()
        var signerRequests = DurationCounts()
        /// How long the last blocks took until they were final here, in milliseconds.
        var finalityTimes: [UInt64] = []

        /// The middle one; nil before the first block that this node saw become final.
        var finalityTime: UInt64? {
            finalityTimes.isEmpty ? nil : finalityTimes.sorted()[finalityTimes.count / 2]
        }
    }

    /// What the last committed block was like.
    struct LastBlock: Sendable, Equatable {
        var timestamp: Timestamp?
        var transactions = 0
        var bytes: UInt64 = 0
        /// Views since the block before it that had none.
        var emptyViews: UInt64 = 0
        /// Validators that it proves to have voted twice.
        var offenders: [UInt16] = []
    }

    /// Who votes. It is known of a block once later ones have named the votes that came late.
    struct Attendance: Sendable, Equatable {
        var missing: [UInt16] = []
        /// Of this node's validator: how many blocks lack its vote since the start, and the last
        /// one that has it.
        var missedBlocks: UInt64 = 0
        var lastVotedHeight: Height?
        /// One bit for each of the last `window` blocks that it missed although it could vote.
        var recentMisses: UInt32 = 0
        static let window = 20
        /// Consecutive missed blocks, by seat.
        var streaks: [UInt16: Int] = [:]
    }

    private static let finalityTimesMax = 20

    private let values = Mutex(Values())

    var current: Values { values.withLock { $0 } }

    func update(_ change: (inout sending Values) -> Void) {
        values.withLock { change(&$0) }
    }

    func gaveUp(_ reason: GiveUp) {
        values.withLock { values in
            switch reason {
            case .timedOut: values.timeouts += 1
            case .skipped: values.skippedLeaders += 1
            case .failed: values.failedLeaders += 1
            }
        }
    }

    /// - Parameters:
    ///   - missing: who did not vote for an earlier block.
    ///   - seat: of this node's validator.
    func committed(_ block: Block, _ missing: MissingVotes?, seat: UInt16?, at now: Timestamp) {
        let header = block.header
        let bytes = block.body.transactions.reduce(UInt64(Limits.headerBytesMax)) {
            $0 + UInt64($1.encodedByteCount)
        }
        values.withLock { values in
            values.blocks += 1
            values.transactions += UInt64(block.body.transactions.count)
            values.blockBytes += bytes
            values.networkHeight = max(values.networkHeight, header.height)
            // What others had long ago says nothing of the chain's pace now.
            if !values.isSyncing {
                values.liveBlocks += 1
                if let last = values.lastBlock.timestamp {
                    values.blockIntervals.add(
                        milliseconds: header.timestamp.milliseconds(after: last))
                }
                let finality = now.milliseconds(after: header.timestamp)
                values.finality.add(milliseconds: finality)
                values.finalityTimes =
                    values.finalityTimes.suffix(NodeMetrics.finalityTimesMax - 1)
                    + [UInt64(clamping: finality)]
            }
            values.lastBlock = LastBlock(
                timestamp: header.timestamp, transactions: block.body.transactions.count,
                bytes: bytes,
                emptyViews: header.view.lowered(by: 1).lowered(by: header.parentView.value).value,
                offenders: block.body.evidence.map(\.evidence.signer))
            if let missing { values.attendance.note(missing, seat: seat) }
            if seat == nil || values.isSyncing || values.isWatching {
                values.attendance.recentMisses = 0
            }
        }
    }
}

/// Whose vote for a block nobody has named.
struct MissingVotes: Sendable {
    let height: Height
    let seats: [UInt16]
}

extension NodeMetrics.Attendance {
    /// Each epoch assigns the seats again, and nobody may inherit another validator's streak.
    mutating func moveStreaks(from old: ValidatorSet, to new: ValidatorSet) {
        streaks = streaks.reduce(into: [:]) { moved, streak in
            guard let key = old.validator(at: streak.key)?.key, let seat = new.index(of: key) else {
                return
            }
            moved[seat] = streak.value
        }
    }

    fileprivate mutating func note(_ votes: MissingVotes, seat: UInt16?) {
        missing = votes.seats
        streaks = missing.reduce(into: [:]) { [streaks] in $0[$1] = streaks[$1, default: 0] + 1 }
        guard let seat else { return }
        recentMisses = (recentMisses << 1) & (1 << Self.window - 1)
        if votes.seats.contains(seat) {
            missedBlocks += 1
            recentMisses |= 1
        } else {
            lastVotedHeight = votes.height
        }
    }
}

extension Timestamp {
    /// Milliseconds; negative if `earlier` is the later one, as a wrong clock has it.
    fileprivate func milliseconds(after earlier: Timestamp) -> Int64 {
        // Neither is negative, so that the difference has room.
        Int64(clamping: value) - Int64(clamping: earlier.value)
    }
}
