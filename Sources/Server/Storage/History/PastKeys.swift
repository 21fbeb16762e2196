import Codec
import StateTree

/// Finds the keys that a past state may have in a range: today's keys and those removed since,
/// less those created since.
///
/// Each search reads the key lists of all later versions. So it covers a window of keys, which
/// grows while a scan continues.
struct PastKeys {
    private struct Window {
        let lower: [UInt8]
        let end: [UInt8]
        let size: Int
        let keys: [[UInt8]]
    }

    private static let sizeMin = 16
    private static let sizeMax = 65_536
    /// A query may scan other ranges between the entries of a list.
    private static let windowsMax = 8

    private let newest: StoredValues
    private let changes: ChangeReader
    /// The most recently used comes last.
    private var windows: [Window] = []

    init(newest: StoredValues, changes: ChangeReader) {
        (self.newest, self.changes) = (newest, changes)
    }

    /// No key of the past state lies between `lower` and the result.
    mutating func firstCandidate(from lower: [UInt8], to upper: [UInt8]) -> [UInt8]? {
        guard BytesKey.precedes(lower, upper) else { return nil }
        let known = windows.lastIndex {
            !BytesKey.precedes(lower, $0.lower) && !BytesKey.precedes($0.end, lower)
        }
        var window =
            known.map { windows.remove(at: $0) } ?? read(from: lower, to: upper, size: Self.sizeMin)
        defer { windows = (windows + [window]).suffix(Self.windowsMax) }
        while true {
            let keys = window.keys
            let index = firstIndex(of: keys.count) { !BytesKey.precedes(keys[$0], lower) }
            if index < keys.count {
                return BytesKey.precedes(keys[index], upper) ? keys[index] : nil
            }
            guard BytesKey.precedes(window.end, upper) else { return nil }
            window = read(from: window.end, to: upper, size: min(8 * window.size, Self.sizeMax))
        }
    }

    private func read(from lower: [UInt8], to upper: [UInt8], size: Int) -> Window {
        // By key: the version that first removed it.
        var (removals, end) = ([BytesKey: UInt64](), lower)
        while removals.count < size, end != upper {
            let limit = min(size, 128)
            let page = newest.entries(from: end, to: upper, limit: limit)
            for entry in page { removals[BytesKey(entry.key)] = .max }
            end = page.count == limit ? page[limit - 1].key + [0] : upper
        }
        changes.forEachKey(Changeset.Part.removed, from: lower, to: end) { key, version in
            guard BytesKey.precedes(key.bytes, end) else { return }
            removals[key] = min(version, removals[key] ?? .max)
            guard removals.count > 2 * size else { return }
            // A whole vote's ballots may be gone, so removed keys shorten the window too.
            end = removals.keys.map(\.bytes).sorted(by: BytesKey.precedes)[size]
            removals = removals.filter { BytesKey.precedes($0.key.bytes, end) }
        }
        // For a few keys, looking up their values is cheaper than reading these lists.
        if removals.count >= Self.sizeMin {
            changes.forEachKey(Changeset.Part.created, from: lower, to: end) { key, version in
                if let removal = removals[key], version < removal { removals[key] = nil }
            }
        }
        let keys = removals.keys.map(\.bytes).sorted(by: BytesKey.precedes)
        return Window(lower: lower, end: end, size: size, keys: keys)
    }
}
