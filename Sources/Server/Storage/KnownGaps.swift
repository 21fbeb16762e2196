/// Stretches of state keys in which there is nothing but what was deleted.
///
/// The ledger takes the first entry of many lines, like that of lanes that expire, and deletes it.
/// RocksDB keeps a mark in the place of each for a while, and a search from the line's beginning
/// walks over all of them, in every block. It goes on where the last one came to instead.
struct KnownGaps: Sendable {
    /// Nothing is there with lower <= key < end.
    struct Gap: Equatable, Sendable {
        var lower: [UInt8]
        var end: [UInt8]
    }

    /// Beside the lines, only a walk over so many earns a place here.
    static let skippedMin: UInt64 = 32
    static let countMax = 64
    /// So many first bytes of a key say what kind of record it has.
    static let kindBytes = 3

    /// Where the keys of a kind end; nil unless they begin at `key`.
    static func end(ofLineAt key: [UInt8]) -> [UInt8]? {
        guard key.count == kindBytes, let last = key.lastIndex(where: { $0 < .max }) else {
            return nil
        }
        return key[..<last] + [key[last] + 1]
    }

    /// Ascending; they neither overlap nor touch.
    private(set) var gaps: [Gap] = []

    /// Where a search for the first key from `lower` on may begin.
    func start(from lower: [UInt8]) -> [UInt8] {
        guard let index = index(of: lower) else { return lower }
        return gaps[index].end
    }

    /// The gap that a key is in.
    private func index(of key: [UInt8]) -> Int? {
        let next = firstIndex(above: key)
        guard next > 0, key.lexicographicallyPrecedes(gaps[next - 1].end) else { return nil }
        return next - 1
    }

    /// The first gap that begins above a key.
    private func firstIndex(above key: [UInt8]) -> Int {
        var (low, high) = (0, gaps.count)
        while low < high {
            let middle = (low + high) / 2
            if key.lexicographicallyPrecedes(gaps[middle].lower) {
                high = middle
            } else {
                low = middle + 1
            }
        }
        return low
    }

    /// Takes in that nothing is there with lower <= key < end.
    mutating func add(from lower: [UInt8], to end: [UInt8]) {
        guard lower.lexicographicallyPrecedes(end) else { return }
        var gap = Gap(lower: lower, end: end)
        gaps.removeAll { other in
            guard !other.end.lexicographicallyPrecedes(gap.lower),
                !gap.end.lexicographicallyPrecedes(other.lower)
            else { return false }
            if other.lower.lexicographicallyPrecedes(gap.lower) { gap.lower = other.lower }
            if gap.end.lexicographicallyPrecedes(other.end) { gap.end = other.end }
            return true
        }
        // What is forgotten is found again; a busy line is soon back.
        if gaps.count >= Self.countMax { gaps.removeAll() }
        gaps.insert(gap, at: firstIndex(above: gap.lower))
    }

    /// Takes in that there is an entry at `key`.
    mutating func fill(_ key: [UInt8]) {
        guard let index = index(of: key) else { return }
        let behind = Gap(lower: key + [0], end: gaps[index].end)
        gaps[index].end = key
        if behind.lower.lexicographicallyPrecedes(behind.end), gaps.count < Self.countMax {
            gaps.insert(behind, at: index + 1)
        }
        if gaps[index].lower == key { gaps.remove(at: index) }
    }

    /// Takes in that the entry at `key` is gone: the gap before it goes on to the next one.
    mutating func clear(_ key: [UInt8]) {
        let next = firstIndex(above: key)
        guard next > 0, gaps[next - 1].end == key else { return }
        gaps[next - 1].end = key + [0]
        guard next < gaps.count, gaps[next].lower == gaps[next - 1].end else { return }
        gaps[next - 1].end = gaps[next].end
        gaps.remove(at: next)
    }
}
