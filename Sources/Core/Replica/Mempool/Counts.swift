/// A number for each key, which takes no room while it is 0.
struct Counts<Key: Hashable & Sendable, Count: BinaryInteger & Sendable>: Sendable {
    private var counts: [Key: Count] = [:]

    subscript(key: Key) -> Count { counts[key] ?? 0 }

    mutating func add(_ count: Count, to key: Key) {
        counts[key, default: 0] += count
    }

    /// - Precondition: so much was added.
    mutating func subtract(_ count: Count, from key: Key) {
        guard let place = counts.index(forKey: key) else {
            preconditionFailure("what is subtracted was added: \(key)")
        }
        counts.values[place] -= count
        if counts.values[place] == 0 { counts.remove(at: place) }
    }
}
