import Codec
import Cryptography

/// The state's commitment: a Jellyfish Merkle tree of radix 16 over SHA-256.
///
/// The root is a function of the keys and values alone, never of their history. With
/// `keyHash = H(stateKey, key)` and `valueHash = H(stateValue, value)` over the binary tree of key
/// hashes: an empty range has the root `Digest.zero`; a range with one leaf has
/// `H(treeLeaf, keyHash ‖ valueHash)`, at whatever depth; any other range has
/// `H(treeNode, left ‖ right)`, even where one side is empty.
///
/// Nodes are stored in steps of four binary levels (`TreeNode`) under the version that wrote them.
/// An update reads each node that it touches once, writes it once at the new version, and lists the
/// old one as stale, unless the new one is a patch on it. A branch always has two leaves or more
/// below, so that a removal collapses upward.
///
/// The design is that of "Jellyfish Merkle Tree" (Gao, Hu, Wu, 2021); kept otherwise here: leaves
/// stand inside their branch instead of in nodes of their own.
public enum StateTree {
    /// The root of a reader's state.
    public static func root(of reader: some TreeReader) -> Digest {
        reader.root.hash
    }

    /// The changes that `writes` make to the reader's state at `version`, which is above every
    /// version of the reader's nodes. Writes that change nothing are left out of the result.
    ///
    /// - Parameter mayPatch: whether nodes may be a `TreePatch`, which release 0.1 cannot read.
    /// - Precondition: `writes` is sorted by key, each key once.
    public static func apply(
        _ writes: [StateWrite], version: UInt64, over reader: some TreeReader,
        mayPatch: Bool = false
    ) -> StateChanges {
        apply(list: WriteList(writes), version: version, over: reader, mayPatch: mayPatch)
    }

    /// The same for the writes of an `Overlay`.
    ///
    /// - Parameter earlier: changes that are the result if they came of the same arguments.
    public static func apply(
        list writes: WriteList, version: UInt64, over reader: some TreeReader,
        mayPatch: Bool = false, earlier: StateChanges? = nil
    ) -> StateChanges {
        let origin = StateChanges.Origin(tree: reader.root, writes: writes, mayPatch: mayPatch)
        if let earlier, earlier.version == version, earlier.origin == origin { return earlier }
        let bytes = writes.rows.bytes
        let changes = (0..<writes.count).map { place in
            let write = writes.write(at: place)
            return TreeChange(
                key: keyHash(in: bytes, write.key),
                value: write.value.map { valueHash(in: bytes, $0) }, write: place)
        }
        let update = update(changes, version: version, over: reader, mayPatch: mayPatch)
        return StateChanges(
            version: version, writeList: writes.filtered(update.isEffective),
            nodeList: update.nodes, stale: update.stale, tree: update.root, origin: origin)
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

    /// The same on hashes; `changes` may come in any order.
    static func update(
        _ changes: [TreeChange], version: UInt64, over reader: some TreeReader,
        mayPatch: Bool = false
    ) -> TreeUpdate {
        // The first words order nearly all, and the second sort then only compares neighbours.
        var sorted = changes.map { $0.key.words.w0.bigEndian }.sortedIndices().map { changes[$0] }
        sorted.sort { $0.key < $1.key }
        var update = TreeUpdate(
            reader: reader, version: version, changes: sorted, mayPatch: mayPatch)
        update.run()
        update.nodes.close()
        return update
    }

    /// The node at `key`, which the tree above it names.
    static func load(_ key: NodeKey, from reader: some TreeReader) -> TreeNode {
        guard let node = reader.decodedNode(key) else {
            preconditionFailure("a node that the tree names decodes, with its base if any: \(key)")
        }
        return node
    }
}

/// A new value hash for a key hash, or nil to remove it.
struct TreeChange: Sendable {
    let key: Digest
    let value: Digest?
    /// Which write this is.
    let write: Int
}

/// One update in progress. The recursion is at most 64 nibbles deep.
struct TreeUpdate {
    /// The ledger has its reader as `any`, so generic code would not be specialised.
    private let reader: any TreeReader
    private let version: UInt64
    private let changes: [TreeChange]
    private let mayPatch: Bool
    private var branches = TouchedBranches()
    private(set) var isEffective: [Bool]
    var nodes: NodeList
    private(set) var stale: [NodeKey] = []
    private(set) var root: TreeRoot

    init(reader: some TreeReader, version: UInt64, changes: [TreeChange], mayPatch: Bool) {
        self.reader = reader
        self.version = version
        self.changes = changes
        self.mayPatch = mayPatch
        isEffective = [Bool](repeating: false, count: changes.count)
        nodes = NodeList(version: version, changeCount: changes.count)
        root = reader.root
    }

    mutating func run() {
        guard !changes.isEmpty else { return }
        for index in 1..<changes.count {
            precondition(changes[index - 1].key != changes[index].key, "key hashes are distinct")
        }
        let before = rootChild()
        if let old = root.nodeVersion {
            precondition(old < version, "versions grow: \(old), then \(version)")
        }
        if case .branch = before, let key = reader.rootKey {
            branches = TouchedBranches(root: key, changes: changes, reader: reader)
        }
        let after = update(before, at: .empty, 0..<changes.count)
        guard after != before else { return }
        switch (before, reader.rootKey) {
        case (.leaf, let key?): stale.append(key)
        case (.empty, _), (.branch, _), (.leaf, nil): break
        }
        switch after {
        case .empty:
            root = .empty
        case .leaf(let leaf):
            nodes.append(root: leaf)
            root = TreeRoot(hash: leaf.hash, nodeVersion: version)
        case .branch(let hash, let version):
            root = TreeRoot(hash: hash, nodeVersion: version)
        }
    }

    /// The whole tree as a child of nothing.
    private func rootChild() -> TreeChild {
        guard let key = reader.rootKey else { return .empty }
        switch StateTree.load(key, from: reader) {
        case .leaf(let leaf): return .leaf(leaf)
        case .branch: return .branch(hash: root.hash, version: key.version)
        }
    }

    /// What `child` at `path` becomes by the changes of `range`, all of which lie below `path`.
    private mutating func update(_ child: TreeChild, at path: TreePath, _ range: Range<Int>)
        -> TreeChild
    {
        switch child {
        case .empty:
            return rebuild(nil, at: path, range)
        case .leaf(let leaf):
            return rebuild(leaf, at: path, range)
        case .branch(_, let version):
            return update(branchAt: NodeKey(version: version, path: path), range) ?? child
        }
    }

    /// Nil if the branch stays as it is.
    private mutating func update(branchAt key: NodeKey, _ range: Range<Int>) -> TreeChild? {
        var (branch, base) = branches.next(at: key.path.count)
        guard update(&branch, at: key.path, range) else { return nil }
        if base != key.version { stale.append(key) }
        let isBusy = version - key.version <= TreePatch.restMax
        if mayPatch, isBusy, let patch = TreePatch(of: branch, base: base) {
            return .branch(
                hash: nodes.append(consume branch, as: patch, at: key.path), version: version)
        }
        stale.append(NodeKey(version: base, path: key.path))
        if let child = branch.collapsed { return child }
        return finish(consume branch, at: key.path)
    }

    /// Updates the children that have changes; whether any of them is another now.
    private mutating func update(
        _ branch: inout TreeBranch, at path: TreePath, _ range: Range<Int>
    ) -> Bool {
        var isChanged = false
        changes.forEachNibble(in: range, at: path.count) { nibble, part in
            let old = branch[nibble]
            let new = update(old, at: path.appending(nibble), part)
            if new != old {
                branch[nibble] = new
                isChanged = true
            }
            if path.count == 0, part.lowerBound == 0, 8 * part.count <= range.count {
                nodes.expectSixteenfold()
            }
        }
        return isChanged
    }

    private mutating func finish(_ branch: consuming TreeBranch, at path: TreePath) -> TreeChild {
        .branch(hash: nodes.append(branch, at: path), version: version)
    }

    /// The changes of `range` over a place that held at most one leaf.
    private mutating func rebuild(_ old: TreeLeaf?, at path: TreePath, _ range: Range<Int>)
        -> TreeChild
    {
        // Most writes give a leaf another value, which needs no list.
        if range.count == 1, let old, old.key == changes[range.lowerBound].key {
            let change = changes[range.lowerBound]
            isEffective[change.write] = old.value != change.value
            return change.value.map { .leaf(TreeLeaf(key: old.key, value: $0)) } ?? .empty
        }
        var leaves: [TreeLeaf] = []
        leaves.reserveCapacity(range.count + 1)
        var waiting = old
        for index in range {
            let change = changes[index]
            if let leaf = waiting, leaf.key < change.key {
                leaves.append(leaf)
                waiting = nil
            }
            var before: Digest?
            if let leaf = waiting, leaf.key == change.key {
                before = leaf.value
                waiting = nil
            }
            isEffective[change.write] = before != change.value
            if let value = change.value {
                leaves.append(TreeLeaf(key: change.key, value: value))
            }
        }
        if let leaf = waiting {
            leaves.append(leaf)
        }
        return build(leaves, 0..<leaves.count, at: path)
    }

    /// A new subtree of sorted leaves.
    private mutating func build(_ leaves: [TreeLeaf], _ range: Range<Int>, at path: TreePath)
        -> TreeChild
    {
        if range.isEmpty { return .empty }
        if range.count == 1 { return .leaf(leaves[range.lowerBound]) }
        var branch = TreeBranch()
        var start = range.lowerBound
        while start < range.upperBound {
            let nibble = leaves[start].key.nibble(at: path.count)
            var end = start + 1
            while end < range.upperBound, leaves[end].key.nibble(at: path.count) == nibble {
                end += 1
            }
            branch[nibble] = build(leaves, start..<end, at: path.appending(nibble))
            start = end
        }
        return finish(branch, at: path)
    }
}
