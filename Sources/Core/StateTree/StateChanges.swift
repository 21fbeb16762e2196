import Cryptography

/// What one block does to the state: everything that is written when the block is final, and what
/// the blocks above it read until then.
public struct StateChanges: Sendable {
    /// All that the changes of a version follow from.
    struct Origin: Equatable {
        let root: Digest
        /// With those that change nothing.
        let writes: WriteList
    }

    /// The version that was made: the block's height.
    public let version: UInt64
    /// Values that differ from before; a nil value was there and is removed.
    public let writeList: WriteList
    /// In the order of `writeList`.
    public let keyHashes: [Digest]
    /// The same changes as hashes, sorted by key hash.
    public let leaves: [TreeLeaf]
    /// The tree's hashes after the changes.
    public let hashes: HashTrie
    /// Nil for a tree that was built from its leaves.
    var origin: Origin?

    /// The state root after the changes.
    public var root: Digest { hashes.hash.digest }

    /// - Complexity: O(writes).
    public var writes: [StateWrite] { writeList.all }
}

extension StateChanges {
    /// The first commit of a state whose values and leaves are already stored.
    public init(version: UInt64, staged hashes: HashTrie) {
        self.init(
            version: version, writeList: WriteList([]), keyHashes: [], leaves: [], hashes: hashes)
    }
}
