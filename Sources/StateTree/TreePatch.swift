import Codec

/// A stored node that has only the children in which a branch differs from an earlier, whole node
/// at its path: its base.
///
/// In a large tree a busy key changes one child of each branch above it, block after block, and the
/// other fifteen would be most of what a node writes. No patch stands on another, so a reader needs
/// two rows at most. The base is stale when the last patch on it is.
///
/// Encoding: 0 u16 ‖ places u16 (bit i: child i follows) ‖ leaves u16 (bit i: it is a leaf) ‖ the
/// base's version u64, then those children as a `TreeNode` has them.
struct TreePatch {
    static let headByteCount = 14
    /// A branch that has rested for longer is written whole: it will have left the caches before
    /// its next change, and then cost two reads.
    static let restMax: UInt64 = 64

    let places: Int
    let leaves: Int
    let base: UInt64

    /// Of what has changed in a branch; nil if a child is of another kind now, or if it saves less
    /// than two thirds of the bytes.
    init?(of branch: borrowing TreeBranch, base: UInt64) {
        (places, leaves, self.base) = (branch.changed, branch.changed & branch.leaves, base)
        guard places != 0, places != 0xFFFF, 3 * byteCount <= branch.encoding.count else {
            return nil
        }
    }

    /// Nil unless the bytes begin with a patch.
    init?(startOf bytes: [UInt8]) {
        guard bytes.count >= Self.headByteCount, bytes[0] == 0, bytes[1] == 0 else { return nil }
        places = Int(bytes[2]) | Int(bytes[3]) << 8
        leaves = Int(bytes[4]) | Int(bytes[5]) << 8
        base = bytes[word: 6]
        guard places != 0, bytes.count >= byteCount else { return nil }
    }

    var byteCount: Int {
        Self.headByteCount + TreeBranch.byteCount(ofChildren: places, leaves: leaves)
    }

    func encode(_ branch: borrowing TreeBranch, into writer: inout ByteWriter) {
        writer.write(UInt16(0), UInt16(places), UInt16(leaves), base)
        for place in 0..<16 where places >> place & 1 == 1 {
            writer.writeBytes(branch.bytes, in: branch.range(of: place))
        }
    }

    /// Whether `bytes` hold the patch alone. A `NodeList` has the whole branch after it.
    func needsBase(_ bytes: [UInt8]) -> Bool { bytes.count == byteCount }

    /// The branch that it stands for; nil if its base is missing or does not fit it.
    ///
    /// - Parameters:
    ///   - bytes: that begin with it.
    ///   - baseNode: evaluated only if `needsBase`.
    func branch(_ bytes: [UInt8], over baseNode: @autoclosure () -> [UInt8]?) -> TreeBranch? {
        guard needsBase(bytes) else {
            return TreeBranch(stored: bytes.copy(byteCount..<bytes.count), changed: places)
        }
        guard var branch = TreeBranch(stored: baseNode() ?? []),
            places & ~branch.taken == 0, places & branch.leaves == leaves
        else { return nil }
        var start = Self.headByteCount
        for place in 0..<16 where places >> place & 1 == 1 {
            let isLeaf = leaves >> place & 1 == 1
            branch[place] = TreeChild(in: bytes, at: start, isLeaf: isLeaf)
            start += branch.range(of: place).count
        }
        return branch
    }
}

extension TreeReader {
    /// The node at `key`, whole; nil if it is missing or damaged.
    func decodedNode(_ key: NodeKey) -> TreeNode? {
        guard let bytes = node(key) else { return nil }
        guard let patch = TreePatch(startOf: bytes) else { return try? TreeNode(decoding: bytes) }
        guard patch.needsBase(bytes) else { return nil }
        let base = NodeKey(version: patch.base, path: key.path)
        return patch.branch(bytes, over: node(base)).map { .branch($0) }
    }
}
