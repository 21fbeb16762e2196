import Chain
import Codec
import Cryptography
import StateTree

/// The part of a state that records prove.
public struct ProvenState: Hashable, Sendable {
    public let root: Digest
    /// Sorted by key; a nil value is known to be absent.
    let entries: [StateWrite]

    init(_ records: [StateRecord], root: Digest) throws(LightClientError) {
        self.root = root
        entries = records.map { StateWrite(key: $0.key, value: $0.value) }
            .sorted { BytesKey.precedes($0.key, $1.key) }
        for (entry, next) in zip(entries, entries.dropFirst()) where entry.key == next.key {
            throw .repeatedRecord(key: entry.key)
        }
        for record in records where !record.holds(under: root) {
            throw .notInState(key: record.key)
        }
    }

    /// The value at a key that is proven; nil if it is not, or if there is none.
    public func proven<Value: CanonicalCodable>(
        _ key: StateKey, as type: Value.Type = Value.self
    ) -> Value? {
        guard let bytes = entry(for: key.bytes)?.value else { return nil }
        return try? Value(decoding: bytes)
    }

    /// What is known of a key; nil for nothing.
    public func entry(for key: [UInt8]) -> StateWrite? {
        let index = index(from: key)
        return index < entries.count && entries[index].key == key ? entries[index] : nil
    }

    /// The first value with lower <= key < upper among those that are proven. The state may have
    /// others between them: no proof shows that a list is complete.
    public func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? {
        for entry in entries[index(from: lower)...] {
            guard BytesKey.precedes(entry.key, upper) else { return nil }
            if let value = entry.value { return StateEntry(key: entry.key, value: value) }
        }
        return nil
    }

    /// How many keys of a range are proven to exist.
    public func count(in range: StateKeyRange) -> Int {
        entries[index(from: range.lower)..<index(from: range.upper)].count { $0.value != nil }
    }

    /// The first entry whose key is not below `key`.
    private func index(from key: [UInt8]) -> Int {
        var (low, high) = (0, entries.count)
        while low < high {
            let middle = (low + high) / 2
            if BytesKey.precedes(entries[middle].key, key) {
                low = middle + 1
            } else {
                high = middle
            }
        }
        return low
    }
}
