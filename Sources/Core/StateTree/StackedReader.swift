import Codec
import Cryptography

/// The state after blocks that are not final: a reader and the changes of the blocks above it.
public struct StackedReader<Base: StateReader>: StateReader {
    public let base: Base
    /// Oldest first, each made over the ones before.
    public let changes: [StateChanges]

    public init(base: Base, changes: [StateChanges]) {
        for index in changes.indices.dropFirst() {
            precondition(
                changes[index - 1].version < changes[index].version, "the oldest changes are first")
        }
        self.base = base
        self.changes = changes
    }

    public var root: Digest { changes.last?.root ?? base.root }

    public var tree: StateTree { changes.reduce(into: base.tree) { $0.stack($1) } }

    public func value(for key: [UInt8]) -> [UInt8]? {
        let (hashed, kind) = (BytesKey(key), WriteList.kindBit(of: key))
        // By index: a copy of each layer would cost more than the look into it.
        for index in changes.indices.reversed() where changes[index].writeList.kinds & kind != 0 {
            guard let place = changes[index].writeList.place(of: hashed) else { continue }
            return changes[index].writeList.value(at: place)
        }
        return base.value(for: key)
    }

    public func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? {
        let kinds = WriteList.kindBits(from: lower, to: upper)
        var lower = lower
        var below = base.firstEntry(from: lower, to: upper)
        while true {
            var least: StateWrite?
            // The newest write of the least key wins.
            for index in changes.indices.reversed()
            where changes[index].writeList.kinds & kinds != 0 {
                guard let write = changes[index].writeList.first(from: lower, to: upper) else {
                    continue
                }
                if let other = least, !precedes(write.key, other.key) { continue }
                least = write
            }
            guard let write = least else { return below }
            if let entry = below, precedes(entry.key, write.key) { return entry }
            if let value = write.value { return StateEntry(key: write.key, value: value) }
            lower = successor(of: write.key)
            if below?.key == write.key {
                below = base.firstEntry(from: lower, to: upper)
            }
        }
    }
}

extension StackedReader: Sendable where Base: Sendable {}
