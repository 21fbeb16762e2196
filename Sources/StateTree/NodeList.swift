import Codec
import Cryptography

/// A tree node to store.
public struct StoredNode: Hashable, Sendable {
    public let key: NodeKey
    public let bytes: [UInt8]
}

/// The new tree nodes of one version, in a few pieces of memory as a `WriteList` is.
public struct NodeList: Sendable {
    private let version: UInt64
    /// As the database has them. Between the rows, a patch is followed by its whole branch, and a
    /// branch by the hashes of its quarters.
    public private(set) var rows: RowList
    private var paths: [TreePath] = []
    /// Where each node ends in the rows' bytes, with what follows it.
    private var ends: [Int] = []
    /// Whether some node is a `TreePatch`.
    public private(set) var hasPatches = false
    private var index = HashIndex()

    /// - Parameter changeCount: how many changes of keys the nodes come from.
    init(version: UInt64, changeCount: Int = 0) {
        self.version = version
        // This is a guess that spares the list its first doublings; it grows where it must.
        rows = RowList(rowCapacity: changeCount, byteCapacity: 160 * changeCount)
    }

    public var count: Int { rows.count }

    public subscript(place: Int) -> StoredNode {
        StoredNode(key: key(at: place), bytes: rows.value(at: place))
    }

    public func key(at place: Int) -> NodeKey { NodeKey(version: version, path: paths[place]) }

    /// Where in the rows' bytes a node is as `TreeReader.nodesWithHashes` gives it.
    public func valueWithHashes(at place: Int) -> Range<Int> {
        rows.places[place].value.lowerBound..<ends[place]
    }

    /// - Returns: the branch's hash.
    mutating func append(
        _ branch: consuming TreeBranch, as patch: TreePatch? = nil, at path: TreePath
    ) -> Digest {
        let key = NodeKey(version: version, path: path)
        branch.hashQuarters()
        if let patch {
            rows.append(key: { key.encode(into: &$0) }, value: { patch.encode(branch, into: &$0) })
            rows.append(inNoRow: branch.bytes)
            hasPatches = true
        } else {
            rows.append(key: { key.encode(into: &$0) }, value: branch.encoding, in: branch.bytes)
        }
        paths.append(path)
        ends.append(rows.bytes.count)
        return branch.hash
    }

    mutating func append(root leaf: TreeLeaf) {
        precondition(count == 0, "a tree of one leaf has no other node")
        rows.append(NodeKey(version: version, path: .empty).bytes, TreeNode.leaf(leaf).encoded())
        paths.append(.empty)
        ends.append(rows.bytes.count)
    }

    /// Makes room for a tree that changes everywhere as in its first sixteenth, and a little more.
    /// Doubling would copy megabytes several times over.
    mutating func expectSixteenfold() { rows.reserve(byteCount: 19 * rows.bytes.count) }

    /// Orders the nodes as their keys are, so that a database adds each behind the last one, and
    /// lets `node(at:)` find them.
    ///
    /// - Precondition: those of one level came in the order of their paths.
    mutating func close() {
        // The levels are the first bits of numbers that are sorted stably.
        let order = paths.map { UInt64($0.count) << 57 }.sortedIndices()
        rows.arrange(order)
        paths = order.map { paths[$0] }
        ends = order.map { ends[$0] }
        index = HashIndex(capacity: paths.count)
        for path in paths { index.append(path.quickHash) }
    }

    private func place(of path: TreePath) -> Int? {
        index.number(of: path.quickHash) { paths[$0] == path }
    }

    func node(at path: TreePath) -> [UInt8]? { place(of: path).map { rows.value(at: $0) } }

    func nodeWithHashes(at path: TreePath) -> [UInt8]? {
        place(of: path).map { rows.bytes.copy(valueWithHashes(at: $0)) }
    }
}
