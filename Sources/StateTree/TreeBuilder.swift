import Codec
import Cryptography

/// Makes the tree of a whole state from its chunks, from left to right. It holds no more than the
/// branches on the way to the last leaf, and reads nothing.
public struct TreeBuilder: Sendable {
    private let version: UInt64
    /// The leaf whose depth the next one decides.
    private var last: TreeLeaf?
    /// The branches above it, the root first.
    private var open: [TreeBranch] = []
    private var nodes: NodeList

    /// - Parameter version: of all nodes.
    public init(version: UInt64) {
        self.version = version
        nodes = NodeList(version: version)
    }

    /// - Returns: the nodes that no later chunk can change.
    /// - Precondition: the chunk lies to the right of those before.
    public mutating func add(_ chunk: StateChunk) -> [StoredNode] {
        for leaf in chunk.leaves {
            if let last {
                precondition(last.key < leaf.key, "leaves come in the order of their keys")
                place(last, keeping: last.key.commonBits(with: leaf.key) / 4 + 1)
            }
            last = leaf
        }
        defer { nodes = NodeList(version: version) }
        return (0..<nodes.count).map { nodes[$0] }
    }

    /// The last nodes and the root, as the changes of a first commit that has no values.
    public mutating func finish() -> StateChanges {
        var tree = TreeRoot.empty
        if let last {
            if open.isEmpty { nodes.append(root: last) } else { place(last, keeping: 1) }
            let hash = open.first.map { nodes.append($0, at: .empty) }
            tree = TreeRoot(hash: hash ?? last.hash, nodeVersion: version)
        }
        nodes.close()
        return StateChanges(
            version: version, writeList: WriteList([]), nodeList: nodes, stale: [],
            tree: tree)
    }

    /// Puts a leaf into the deepest branch that it shares with a neighbour, and closes all branches
    /// but those that the next leaf lies below.
    private mutating func place(_ leaf: TreeLeaf, keeping count: Int) {
        while open.count < count { open.append(TreeBranch()) }
        var child = TreeChild.leaf(leaf)
        while true {
            let depth = open.count - 1
            open[depth][leaf.key.nibble(at: depth)] = child
            guard open.count > count else { return }
            let path = (0..<depth).reduce(TreePath.empty) { $0.appending(leaf.key.nibble(at: $1)) }
            child = .branch(hash: nodes.append(open.removeLast(), at: path), version: version)
        }
    }
}
