/// The last values that were set, oldest forgotten first.
struct RecentValues<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private let capacity: Int
    private var young: [Key: Value] = [:]
    private var old: [Key: Value] = [:]

    /// Remembers at least the last `capacity` keys and at most twice as many.
    init(capacity: Int) {
        self.capacity = capacity
    }

    subscript(key: Key) -> Value? { young[key] ?? old[key] }

    mutating func set(_ key: Key, to value: Value) {
        young[key] = value
        guard young.count >= capacity else { return }
        old = young
        young = [:]
    }
}
