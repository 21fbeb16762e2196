import Consensus

/// Decides when a starting validator has listened long enough for another host with its key
/// (<doc:VoteDurability#Duplicate-key-detection>).
struct StartupWatch: Sendable {
    private let milliseconds: UInt64
    private let earliestEnd: Instant
    /// Since when a validator has been connected without a block arriving.
    private var quietSince: Instant?
    private var observedBlocks = 0
    private(set) var isOver: Bool

    init(milliseconds: UInt64, at now: Instant) {
        self.milliseconds = milliseconds
        earliestEnd = now.advanced(byMilliseconds: milliseconds)
        isOver = milliseconds == 0
    }

    var isConclusive: Bool { observedBlocks >= Replica.watchedBlocksMin }

    /// - Parameter isEvidence: whether the block is new and could reveal another host's vote.
    mutating func observeBlock(isEvidence: Bool) {
        guard !isOver else { return }
        quietSince = nil
        if isEvidence { observedBlocks += 1 }
    }

    /// - Parameters:
    ///   - isListening: whether the node is connected to a validator and not syncing.
    ///   - isAlone: whether the validator is a quorum, so that nobody else produces blocks.
    mutating func update(at now: Instant, isListening: Bool, isAlone: Bool, _ timing: Timing) {
        quietSince = isListening ? quietSince ?? now : nil
        // An idle chain needs two views for a block if one of them is this validator's turn.
        let gap = 2 * (timing.idleInterval + timing.leaderTimeout)
        let isStalled = quietSince.map {
            $0.advanced(byMilliseconds: max(gap, milliseconds)) <= now
        }
        if now >= earliestEnd, isConclusive || isAlone || isStalled == true { isOver = true }
    }
}
