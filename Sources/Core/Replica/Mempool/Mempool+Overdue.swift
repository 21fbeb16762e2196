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

    /// Moves to the front a bulky candidate that the last two blocks, both half empty, have
    /// skipped. A fuller block resets the count, so that this is no way around the fee market.
    ///
    /// - Returns: whether there is one.
    public func promoteOverdue(in candidates: inout [Verified<SignedTransaction>]) -> Bool {
        guard bulkyCount > 0, lastBusyHeight.advanced(by: Self.skipsMax) <= height else {
            return false
        }
        let overdue = candidates.indices.compactMap { index -> (index: Int, since: Height)? in
            let id = candidates[index].value.id
            guard let entry = entries[id], entry.isBulky, let queue = lanes[entry.lane],
                queue.readyID == id,
                queue.readySince.advanced(by: Self.skipsMax) <= height
            else { return nil }
            return (index, queue.readySince)
        }
        // The best offer and the oldest alternate, so that neither kind can hold up the other.
        let chosen =
            height.value.isMultiple(of: 2) ? overdue.first : overdue.min { $0.since < $1.since }
        guard let index = chosen?.index else { return false }
        candidates.insert(candidates.remove(at: index), at: 0)
        return true
    }
}
