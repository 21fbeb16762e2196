extension [UInt64] {
    /// The indices in the order of their numbers; those of equal ones stay in theirs. It takes
    /// numbers and no elements, since the compiler would not specialise so long a function.
    ///
    /// - Complexity: O(n) for numbers that are spread as hashes are, whose first bits put nearly
    ///   all in their places; O(n log n) for any others.
    public func sortedIndices() -> [Int] {
        let bits = Swift.min(Int.bitWidth - count.leadingZeroBitCount, 16)
        var ends = [Int](repeating: 0, count: 1 << bits + 1)
        for word in self { ends[Int(word >> (64 - bits)) + 1] += 1 }
        for bucket in 1..<ends.count { ends[bucket] += ends[bucket - 1] }
        var order = [Int](repeating: 0, count: count)
        for (index, word) in enumerated() {
            let bucket = Int(word >> (64 - bits))
            order[ends[bucket]] = index
            ends[bucket] += 1
        }
        for (start, end) in zip([0] + ends, ends) where end - start > 1 {
            // Most such buckets have two numbers, or one key's many.
            guard (start + 1..<end).contains(where: { self[order[$0 - 1]] > self[order[$0]] })
            else { continue }
            order[start..<end].sort { self[$0] < self[$1] }
        }
        return order
    }
}
