/// Merkle roots over lists: leaves and nodes have different tags and the count is bound in, so that
/// no list passes for another.
///
/// `root = H(node, count ‖ top)`; a level of odd length hands its last digest up unchanged. The
/// empty list has the root `Digest.zero`.
public enum MerkleTree {
    public static func root(leaves: [Digest], node: Domain) -> Digest {
        guard !leaves.isEmpty else { return .zero }
        var level = leaves
        while level.count > 1 {
            level = above(level, node)
        }
        return root(top: level[0], count: leaves.count, node)
    }

    /// What proves a leaf, from the leaf upwards. A level that hands it up unchanged adds nothing.
    public static func siblings(of index: Int, leaves: [Digest], node: Domain) -> [Digest] {
        precondition(leaves.indices.contains(index), "a proof is of a leaf of the list")
        var (level, index) = (leaves, index)
        var siblings: [Digest] = []
        while level.count > 1 {
            if index ^ 1 < level.count { siblings.append(level[index ^ 1]) }
            (level, index) = (above(level, node), index / 2)
        }
        return siblings
    }

    /// The root that a leaf and its siblings lead to; nil if there is no such place, or if it has
    /// another number of siblings.
    public static func root(
        of leaf: Digest, at index: Int, among count: Int, siblings: [Digest], node: Domain
    ) -> Digest? {
        guard index >= 0, index < count else { return nil }
        var (digest, index, width) = (leaf, index, count)
        var siblings = siblings[...]
        while width > 1 {
            if index ^ 1 < width {
                guard let other = siblings.popFirst() else { return nil }
                digest = index % 2 == 0 ? Digest(node, digest, other) : Digest(node, other, digest)
            }
            (index, width) = (index / 2, width - width / 2)
        }
        return siblings.isEmpty ? root(top: digest, count: count, node) : nil
    }

    private static func above(_ level: [Digest], _ node: Domain) -> [Digest] {
        var next: [Digest] = []
        next.reserveCapacity((level.count + 1) / 2)
        var index = 0
        while index + 1 < level.count {
            next.append(Digest(node, level[index], level[index + 1]))
            index += 2
        }
        if index < level.count {
            next.append(level[index])
        }
        return next
    }

    private static func root(top: Digest, count: Int, _ node: Domain) -> Digest {
        var hasher = TaggedHasher(node)
        hasher.update(UInt64(count))
        hasher.update(top)
        return hasher.finalize()
    }
}
