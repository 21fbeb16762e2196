import Chain
import Cryptography

// A gas limit near a whole block fits only at the start of one. Left to the price order, such a
// transaction could wait indefinitely after one better offer per block, and never pay.
extension Mempool {
    private static let skipsMax: UInt64 = 2

    /// Call this with each finalized block.
    public mutating func noteUsage(of header: Header) {
        guard header.gasUsed > header.gasLimit / 2 else { return }
        lastBusyHeight = max(lastBusyHeight, header.height)
    }

    /// Moves to the front the bulky candidate that has been next in its lane for longest, if the
    /// last two blocks skipped it and were half empty. A fuller block resets the count, so that this
    /// is no way around the fee market.
    ///
    /// - Returns: whether there is one.
    public func promoteOverdue(in candidates: inout [Verified<SignedTransaction>]) -> Bool {
        guard bulkyCount > 0 else { return false }
        var oldest: (index: Int, since: Height)?
        for (index, candidate) in candidates.enumerated() {
            guard let entry = entries[candidate.value.id], entry.isBulky,
                let queue = lanes[entry.lane], queue.readyID == candidate.value.id,
                queue.readySince < oldest?.since ?? Height(.max)
            else { continue }
            oldest = (index, queue.readySince)
        }
        guard let (index, since) = oldest,
            max(since, lastBusyHeight).advanced(by: Self.skipsMax) <= height
        else { return false }
        candidates.insert(candidates.remove(at: index), at: 0)
        return true
    }
}
