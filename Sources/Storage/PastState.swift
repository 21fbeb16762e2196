import Chain
import Host
import StateTree

/// The state as it was after an earlier block.
///
/// The column `history` has what a key held before each change, so a value then is in the key's
/// first row above that height, or still the newest one. A search looks at the keys that are there
/// now and at those that are gone, whose rows stand by the length of the key.
public struct PastState: CommittedState {
    public let height: Height
    public let root: TreeRoot
    private let snapshot: Snapshot
    /// The lengths of the keys that have a history, ascending.
    private let lengths: [Int]

    init(_ snapshot: Snapshot, at height: Height, _ root: TreeRoot) {
        self.snapshot = snapshot
        self.height = height
        self.root = root
        lengths = snapshot.lengthsOfHistory()
    }

    public func node(_ key: NodeKey) -> [UInt8]? { snapshot.node(key) }

    public func value(for key: [UInt8]) -> [UInt8]? {
        var later = snapshot.rows(
            .history, from: HistoryKey.bytes(key, version: height.value + 1),
            to: HistoryKey.bytes(key, version: .max))
        guard let row = later.next() else { return snapshot.value(for: key) }
        return HistoryRow(Row(key: row.key, value: row.value), path: snapshot.database)
            .value(after: height.value)
    }

    public func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? {
        var first = firstKept(from: lower, to: upper)
        for length in lengths {
            first = firstChanged(length, from: lower, to: first?.key ?? upper) ?? first
        }
        return first
    }

    /// Among the keys that are there now.
    private func firstKept(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? {
        guard lower.lexicographicallyPrecedes(upper) else { return nil }
        var rows = snapshot.rows(.flat, from: lower, to: upper)
        while let row = rows.next() {
            if let value = value(for: row.key) { return StateEntry(key: row.key, value: value) }
        }
        return nil
    }

    /// Among the keys of a length that changed since.
    private func firstChanged(
        _ length: Int, from lower: [UInt8], to upper: [UInt8]
    ) -> StateEntry? {
        var start = HistoryKey.prefix(length) + lower
        while let key = snapshot.firstKeyOfHistory(from: start, length: length),
            key.lexicographicallyPrecedes(upper)
        {
            if !key.lexicographicallyPrecedes(lower), let value = value(for: key) {
                return StateEntry(key: key, value: value)
            }
            start = HistoryKey.bytes(key, version: .max) + [0]
        }
        return nil
    }
}

extension Snapshot {
    fileprivate func lengthsOfHistory() -> [Int] {
        var lengths: [Int] = []
        var start = HistoryKey.prefix(0)
        while true {
            var rows = rows(
                .history, from: start, to: HistoryKey.prefix(StateLimits.keyBytesMax + 1))
            guard let row = rows.next() else { return lengths }
            let length = HistoryKey.stateKey(row.key).count
            lengths.append(length)
            start = HistoryKey.prefix(length + 1)
        }
    }

    /// The state key of the first row from `start` on, if it has the length.
    fileprivate func firstKeyOfHistory(from start: [UInt8], length: Int) -> [UInt8]? {
        var rows = rows(.history, from: start, to: HistoryKey.prefix(length + 1))
        return rows.next().map { HistoryKey.stateKey($0.key) }
    }
}
