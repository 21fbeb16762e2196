import Cryptography

/// What one block does to the state: everything that is written when the block is final, and what
/// the blocks above it read until then.
public struct StateChanges: Sendable {
    /// All that the changes of a version follow from.
    struct Origin: Equatable {
        let tree: TreeRoot
        /// With those that change nothing.
        let writes: WriteList
        let mayPatch: Bool
    }

    /// The version that was made: the block's height.
    public let version: UInt64
    /// Values that differ from before; a nil value was there and is removed.
    public let writeList: WriteList
    /// New tree nodes, all of this version, in the order of their keys' bytes.
    public let nodeList: NodeList
    /// Nodes of older versions that this version no longer uses.
    public let stale: [NodeKey]
    /// The tree after the changes.
    public let tree: TreeRoot
    /// Nil for a tree that was built from its leaves.
    var origin: Origin?

    /// The state root after the changes.
    public var root: Digest { tree.hash }

    /// - Complexity: O(writes).
    public var writes: [StateWrite] { writeList.all }

    /// - Complexity: O(nodes).
    public var nodes: [StoredNode] { (0..<nodeList.count).map { nodeList[$0] } }
}
