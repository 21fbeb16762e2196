import Codec

/// A tree node to store.
public struct StoredNode: Hashable, Sendable {
    public let key: NodeKey
    public let bytes: [UInt8]
}

/// The new tree nodes of one version, in a few pieces of memory as a `WriteList` is.
public struct NodeList: Sendable {
    private let version: UInt64
    /// As the database has them.
    public private(set) var rows: RowList
    private var paths: [TreePath] = []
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

    mutating func append(_ node: TreeNode, at path: TreePath) {
        let key = NodeKey(version: version, path: path)
        rows.append(key: { key.encode(into: &$0) }, value: { node.encode(into: &$0) })
        paths.append(path)
    }

    /// Orders the nodes as their keys are, so that a database adds each behind the last one, and
    /// lets `node(at:)` find them.
    ///
    /// - Precondition: those of one level came in the order of their paths.
    mutating func close() {
        // The levels are the first bits of numbers that are sorted stably.
        let order = paths.map { UInt64($0.count) << 57 }.sortedIndices()
        rows.arrange(order)
        paths = order.map { paths[$0] }
        index = HashIndex(capacity: paths.count)
        for path in paths { index.append(path.quickHash) }
    }

    func node(at path: TreePath) -> [UInt8]? {
        index.number(of: path.quickHash) { paths[$0] == path }.map { rows.value(at: $0) }
    }
}
