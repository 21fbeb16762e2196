import Chain

/// Where final blocks have left the lanes that they moved, for a door whose state lags behind.
struct FinalLanes: Sendable {
    private struct End {
        let nextSequence: UInt64
        /// The highest `validUntil` seen: above it the state forgets a lane other than 0.
        let validUntil: Height
    }

    private var ends: RecentValues<Mempool.Lane, End>

    init(capacity: Int) {
        ends = RecentValues(capacity: capacity)
    }

    /// The sequence that a lane goes on with in a block of this height, as far as it is known.
    func nextSequence(of lane: Mempool.Lane, at height: Height) -> UInt64 {
        end(of: lane, at: height)?.nextSequence ?? 0
    }

    private func end(of lane: Mempool.Lane, at height: Height) -> End? {
        guard let end = ends[lane], lane.number == 0 || end.validUntil >= height else {
            return nil
        }
        return end
    }

    /// A final block of this height contains a transaction.
    mutating func advance(_ lane: Mempool.Lane, by transaction: Transaction, at height: Height) {
        let old = end(of: lane, at: height)
        ends.set(
            lane,
            to: End(
                nextSequence: max(old?.nextSequence ?? 0, transaction.sequence &+ 1),
                validUntil: max(old?.validUntil ?? .genesis, transaction.validUntil)))
    }
}
