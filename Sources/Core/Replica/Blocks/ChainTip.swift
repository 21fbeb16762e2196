import Chain

/// How far the chain is for this node: the last final block, and the last one whose state is
/// committed, which is never beyond it.
struct ChainTip: Sendable {
    private(set) var finalized: BlockSummary
    private(set) var committed: BlockSummary
    /// After the last final block.
    private(set) var pace: Pace

    /// - Parameter block: whose state the disk holds.
    init(at block: BlockSummary) {
        finalized = block
        committed = block
        pace = Pace(after: block)
    }

    /// An epoch begins, on the last block of the one before.
    mutating func begin(on base: BlockSummary) {
        precondition(base.hash == finalized.hash, "an epoch builds on the final boundary")
        committed = base
        finalized = base
    }

    mutating func finalize(_ header: Header, intervalMilliseconds: UInt64) {
        finalized = header.summary
        pace.note(blockAt: header.timestamp, intervalMilliseconds: intervalMilliseconds)
    }

    mutating func commit(_ height: Height) {
        if height == finalized.height { committed = finalized }
    }

    /// A range of blocks was fetched and executed.
    ///
    /// - Returns: whether its last block is beyond what was known to be final.
    mutating func replay(through header: Header) -> Bool {
        // Blocks may have been committed one by one while the range was at work.
        if header.height > committed.height { committed = header.summary }
        guard committed.height > finalized.height else { return false }
        finalized = committed
        pace = Pace(after: committed)
        return true
    }
}
