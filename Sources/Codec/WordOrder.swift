extension Array {
    /// The elements in the order of a number of each; those with the same one stay in theirs.
    ///
    /// - Complexity: O(n) for numbers that are spread as hashes are, whose first bits put nearly
    ///   all in their places; O(n log n) for any others.
    public func sorted(byWord word: (Element) -> UInt64) -> [Element] {
        let bits = Swift.min(Int.bitWidth - count.leadingZeroBitCount, 16)
        let words = map(word)
        var ends = [Int](repeating: 0, count: 1 << bits + 1)
        for word in words { ends[Int(word >> (64 - bits)) + 1] += 1 }
        for bucket in 1..<ends.count { ends[bucket] += ends[bucket - 1] }
        var order = [Int](repeating: 0, count: count)
        for (index, word) in words.enumerated() {
            let bucket = Int(word >> (64 - bits))
            order[ends[bucket]] = index
            ends[bucket] += 1
        }
        for (start, end) in zip([0] + ends, ends) where end - start > 1 {
            order[start..<end].sort { words[$0] < words[$1] }
        }
        return order.map { self[$0] }
    }
}
