import Codec
import Cryptography

/// A tree node to store.
public struct StoredNode: Hashable, Sendable {
    public let key: NodeKey
    public let bytes: [UInt8]
}

/// What one block does to the state: everything that is written when the block is final, and what
/// the blocks above it read until then.
public struct StateChanges: Sendable {
    /// The version that was made: the block's height.
    public let version: UInt64
    /// Values that differ from before, sorted by key; a nil value was there and is removed.
    public let writes: [StateWrite]
    /// New tree nodes, all of this version, in the order of their keys' bytes.
    public let nodes: [StoredNode]
    /// Nodes of older versions that this version no longer uses.
    public let stale: [NodeKey]
    /// The tree after the changes.
    public let tree: TreeRoot

    /// Which kinds of keys the writes have (`kindBit`).
    let kinds: UInt128
    private let indexByKey: [BytesKey: Int]
    private let indexByPath: [TreePath: Int]

    /// The state root after the changes.
    public var root: Digest { tree.hash }

    init(
        version: UInt64, writes: [StateWrite], nodes: [StoredNode], stale: [NodeKey],
        tree: TreeRoot
    ) {
        self.version = version
        self.writes = writes
        self.nodes = nodes
        self.stale = stale
        self.tree = tree
        var indexByKey: [BytesKey: Int] = [:]
        indexByKey.reserveCapacity(writes.count)
        var kinds: UInt128 = 0
        for (index, write) in writes.enumerated() {
            indexByKey[BytesKey(write.key)] = index
            kinds |= Self.kindBit(of: write.key)
        }
        self.kinds = kinds
        var indexByPath: [TreePath: Int] = [:]
        indexByPath.reserveCapacity(nodes.count)
        for (index, node) in nodes.enumerated() {
            precondition(node.key.version == version, "a new node has the version that made it")
            indexByPath[node.key.path] = index
        }
        self.indexByKey = indexByKey
        self.indexByPath = indexByPath
    }

    /// Keys that begin with the same three bytes have the same bit. Most reads that find nothing in
    /// a block's changes are of a kind of record that the block has not written at all.
    static func kindBit(of key: [UInt8]) -> UInt128 {
        key.count < 3 ? 1 : 1 << ((19 * Int(key[0]) + Int(key[1]) + Int(key[2])) & 127)
    }

    /// The bits of all keys that can have lower <= key < upper.
    static func kindBits(from lower: [UInt8], to upper: [UInt8]) -> UInt128 {
        guard lower.count >= 3, upper.count >= 3, lower[0] == upper[0], lower[1] == upper[1],
            lower[2] == upper[2] || upper.count == 3 && Int(upper[2]) == Int(lower[2]) + 1
        else { return .max }
        return kindBit(of: lower)
    }

    /// The write at `key`, if there is one.
    func write(for key: BytesKey) -> StateWrite? {
        indexByKey[key].map { writes[$0] }
    }

    func node(at path: TreePath) -> [UInt8]? {
        indexByPath[path].map { nodes[$0].bytes }
    }

    /// The first write with lower <= key < upper.
    func firstWrite(from lower: [UInt8], to upper: [UInt8]) -> StateWrite? {
        var low = 0
        var high = writes.count
        while low < high {
            let middle = low + (high - low) / 2
            if precedes(writes[middle].key, lower) {
                low = middle + 1
            } else {
                high = middle
            }
        }
        guard low < writes.count, precedes(writes[low].key, upper) else { return nil }
        return writes[low]
    }
}
