// Protocol version 1 needs this leader order.

import Cryptography

/// The leaders of revision one (<doc:Leaders#Round-robin-schedule>): each validator leads exactly
/// one view in each round of n views, and the order is shuffled anew every round from the epoch's
/// seed. Power decides votes, not the number of turns.
public struct LeaderRounds: Sendable {
    private let seed: Digest
    private let count: Int
    /// The orders of the last two rounds that were asked for.
    private var cached: [(round: UInt64, order: [UInt16])] = []

    /// - Parameter count: how many validators there are, at least one.
    public init(seed: Digest, count: Int) {
        precondition(count >= 1, "a set has a validator")
        precondition(count <= Limits.validatorsMax, "an index fits its bound")
        self.seed = seed
        self.count = count
    }

    /// The index of the view's leader; view 0 has none and gives that of view 1.
    public mutating func leader(of view: View) -> UInt16 {
        let slot = view.lowered(by: 1).value
        switch count {
        case 1: return 0
        case 2:
            let bit = seed.words.w0 & 1
            return UInt16((view.value & 1) ^ bit)
        default:
            let round = slot / UInt64(count)
            return order(of: round)[Int(slot % UInt64(count))]
        }
    }

    private mutating func order(of round: UInt64) -> [UInt16] {
        if let known = cached.first(where: { $0.round == round }) {
            return known.order
        }
        let order = LeaderRounds.order(of: round, seed: seed, count: count)
        if cached.count == 2 {
            cached.removeFirst()
        }
        cached.append((round, order))
        return order
    }

    /// The order of a round of three validators or more. Where the same validator would lead the
    /// last view of a round and the first of the next, the first two of the next change places.
    public static func order(of round: UInt64, seed: Digest, count: Int) -> [UInt16] {
        var order = Shuffle.order(of: count, seed: seed, round: round)
        guard count >= 3, round > 0 else { return order }
        let previous = Shuffle.order(of: count, seed: seed, round: round - 1)
        if order[0] == previous[count - 1] {
            order.swapAt(0, 1)
        }
        return order
    }
}
