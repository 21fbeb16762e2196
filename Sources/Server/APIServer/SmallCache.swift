import Synchronization

/// The last few values that were added.
final class SmallCache<Key: Equatable & Sendable, Value: Sendable>: Sendable {
    private let capacity: Int
    private let entries = Mutex<[(key: Key, value: Value)]>([])

    init(capacity: Int) {
        self.capacity = capacity
    }

    subscript(key: Key) -> Value? { entries.withLock { $0.last { $0.key == key }?.value } }

    /// - Returns: the value that the key already had, if any.
    func insert(_ value: Value, for key: Key) -> Value {
        entries.withLock { entries in
            if let known = entries.last(where: { $0.key == key }) { return known.value }
            if entries.count == capacity { entries.removeFirst() }
            entries.append((key, value))
            return value
        }
    }
}
