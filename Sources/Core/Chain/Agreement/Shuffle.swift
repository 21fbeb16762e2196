import Cryptography

/// Orders that a seed decides, so that everybody who knows it has the same.
public enum Shuffle {
    /// The numbers below `count`: Fisher–Yates over the words of `H("alt.shuffle.v1", seed ‖ round
    /// ‖ counter)`; words that would favour small indices are skipped.
    public static func order(of count: Int, seed: Digest, round: UInt64 = 0) -> [UInt16] {
        var order = (0..<count).map { UInt16($0) }
        var words = ShuffleWords(seed: seed, round: round)
        for index in stride(from: count - 1, to: 0, by: -1) {
            let bound = UInt64(index + 1)
            // 2^64 mod bound: the words below `0 − that` are a multiple of bound many.
            let excess = (0 &- bound) % bound
            var word = words.next()
            while excess != 0 && word >= 0 &- excess {
                word = words.next()
            }
            order.swapAt(index, Int(word % bound))
        }
        return order
    }
}

/// The words of a shuffle's stream, four from each digest.
private struct ShuffleWords {
    let seed: Digest
    let round: UInt64
    var counter: UInt64 = 0
    var waiting: [UInt64] = []

    mutating func next() -> UInt64 {
        if waiting.isEmpty {
            var hasher = TaggedHasher(.shuffle)
            hasher.update(seed)
            hasher.update(round)
            hasher.update(counter)
            counter += 1
            let words = hasher.finalize().words
            waiting = [words.w3, words.w2, words.w1, words.w0]
        }
        return waiting.removeLast()
    }
}
