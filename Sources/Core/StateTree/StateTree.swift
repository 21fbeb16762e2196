import Codec
import Cryptography

/// The state's commitment: a sparse binary Merkle tree over SHA-256.
///
/// The root is a function of the keys and values alone, never of their history. With
/// `keyHash = H(stateKey, key)` and `valueHash = H(stateValue, value)` over the binary tree of key
/// hashes: an empty range has the root `Digest.zero`; a range with one leaf has
/// `H(treeLeaf, keyHash ‖ valueHash)`, at whatever depth; any other range has
/// `H(treeNode, left ‖ right)`, even where one side is empty.
///
/// The hashing is that of "Jellyfish Merkle Tree" (Gao, Hu, Wu, 2021); the storage differs. A value
/// of this type is one immutable version: a `HashTrie` in memory, over leaves that may be on disk.
/// Leaves are verified against the trie whenever they are read, so damaged storage cannot produce a
/// wrong root or proof.
public struct StateTree: Sendable {
    /// A large update is divided into 16 subtrees, which share no node.
    private static let partBits = 4
    /// Fewer writes are hashed before another thread would be of use.
    static let dividedWritesMin = 128

    public private(set) var hashes: HashTrie
    public let leaves: any LeafReader
    public var workers: any Workers = SerialWorkers()
    /// The changes that `leaves` does not include, oldest first.
    private var layers: [[TreeLeaf]] = []

    public init(hashes: HashTrie, leaves: some LeafReader) {
        self.hashes = hashes
        self.leaves = leaves
    }

    /// Builds a tree in memory from leaves with distinct keys.
    public init(_ leaves: [TreeLeaf]) {
        let sorted = leaves.sortedByKey()
        var memory = MemoryLeaves()
        memory.apply(sorted)
        self.init(hashes: HashTrie(sorted, sorted.indices, depth: 0), leaves: memory)
    }

    /// The changes that `writes` make to the reader's state. Writes without effect are left out.
    ///
    /// - Precondition: `writes` is sorted by key, each key once.
    public static func apply(
        _ writes: [StateWrite], version: UInt64, over reader: some StateReader
    ) -> StateChanges {
        apply(list: WriteList(writes), version: version, over: reader)
    }

    /// The same for the writes of an `Overlay`.
    ///
    /// - Parameter earlier: changes that are the result if they came of the same arguments.
    public static func apply(
        list writes: WriteList, version: UInt64, over reader: some StateReader,
        earlier: StateChanges? = nil
    ) -> StateChanges {
        let origin = StateChanges.Origin(root: reader.root, writes: writes)
        if let earlier, earlier.version == version, earlier.origin == origin { return earlier }
        return reader.tree.changes(from: origin, version: version)
    }

    private func changes(from origin: StateChanges.Origin, version: UInt64) -> StateChanges {
        let writes = origin.writes
        let bits = writes.count < Self.dividedWritesMin ? 0 : Self.partBits
        let workers: any Workers = bits == 0 ? SerialWorkers() : workers
        let hashed = workers.map(1 << bits) { part in
            Self.leaves(
                of: writes, (part * writes.count) >> bits..<((part + 1) * writes.count) >> bits)
        }
        let leaves = Array(hashed.joined())
        let order = leaves.keyOrder()
        let sorted = order.map { leaves[$0] }
        let parts = workers.map(1 << bits) {
            update(KeyPrefix(index: $0, bits: bits), with: sorted)
        }
        let hashes = HashTrie(joining: parts.map(\.hashes)[...])
        var isKept = [Bool](repeating: true, count: leaves.count)
        for index in parts.flatMap(\.ineffective) { isKept[order[index]] = false }
        return StateChanges(
            version: version, writeList: writes.filtered(isKept),
            keyHashes: leaves.indices.filter { isKept[$0] }.map { leaves[$0].key },
            leaves: order.filter { isKept[$0] }.map { leaves[$0] }, hashes: hashes, origin: origin)
    }

    private static func leaves(of writes: WriteList, _ places: Range<Int>) -> [TreeLeaf] {
        let bytes = writes.rows.bytes
        return places.map { place in
            let write = writes.write(at: place)
            return TreeLeaf(
                key: keyHash(in: bytes, write.key),
                value: write.value.map { valueHash(in: bytes, $0) })
        }
    }

    /// - Precondition: the changes are sorted by key, each key once.
    public func hashes(after changes: [TreeLeaf]) -> HashTrie {
        update(.whole, with: changes).hashes
    }

    /// The subtree at `prefix` after the changes, and the indices of those that had no effect.
    private func update(_ prefix: KeyPrefix, with changes: [TreeLeaf])
        -> (hashes: HashTrie, ineffective: [Int])
    {
        // Each job gets its own arrays, or the threads would contend for their reference counts.
        var tree = self
        if prefix != .whole { tree.layers = layers.map { Array($0[$0.range(under: prefix)]) } }
        let range = changes.range(under: prefix)
        var update = TreeUpdate(tree, changes: Array(changes[range]))
        return (update.run(at: prefix), update.ineffective.map { $0 + range.lowerBound })
    }

    /// - Precondition: the changes were made over this tree.
    mutating func stack(_ changes: StateChanges) {
        hashes = changes.hashes
        layers.append(changes.leaves)
    }

    /// The leaves of a bucket. The caller verifies their hash.
    func bucket(at prefix: KeyPrefix) -> [TreeLeaf] {
        var found = leaves.leaves(under: prefix)
        for index in layers.indices { found.apply(layers[index], under: prefix) }
        guard found.indices.dropFirst().allSatisfy({ found[$0 - 1].key < found[$0].key }) else {
            leaves.failDamaged(under: prefix)
        }
        return found
    }

    /// Ends the process if any leaf under the prefix, cut to `HashTrie.depthMin`, is damaged.
    public func verifyLeaves(around prefix: KeyPrefix) {
        let bits = min(prefix.bits, HashTrie.depthMin)
        let index = prefix.index(bits: bits)
        let found = bucket(at: KeyPrefix(index: index, bits: bits))
        let hash = SubtreeHash(found, found.indices, depth: bits)
        if hash != hashes.descendant(index, bits: bits).hash { leaves.failDamaged(under: prefix) }
    }

    public static func keyHash(_ key: [UInt8]) -> Digest { keyHash(in: key, key.indices) }

    public static func valueHash(_ value: [UInt8]) -> Digest { valueHash(in: value, value.indices) }

    private static func keyHash(in bytes: [UInt8], _ key: Range<Int>) -> Digest {
        precondition(key.count <= StateLimits.keyBytesMax, "a state key has at most 258 bytes")
        return Digest(.stateKey, bytes, in: key)
    }

    private static func valueHash(in bytes: [UInt8], _ value: Range<Int>) -> Digest {
        precondition(
            value.count <= StateLimits.valueBytesMax, "a state value has at most 64 KiB")
        return Digest(.stateValue, bytes, in: value)
    }
}
