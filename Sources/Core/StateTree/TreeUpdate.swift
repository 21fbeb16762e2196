import Cryptography

/// Computes the hashes of a tree after some changes. The recursion is at most 256 levels deep.
struct TreeUpdate {
    private let tree: StateTree
    private let changes: [TreeLeaf]
    /// The indices of the changes that had no effect.
    private(set) var ineffective: [Int] = []

    init(_ tree: StateTree, changes: [TreeLeaf]) {
        for index in changes.indices.dropFirst() {
            precondition(changes[index - 1].key < changes[index].key, "key hashes ascend")
        }
        self.tree = tree
        self.changes = changes
    }

    /// - Precondition: all changes lie under the prefix, which ends above `HashTrie.depthMin`.
    mutating func run(at prefix: KeyPrefix) -> HashTrie {
        let old = tree.hashes.descendant(prefix.index(bits: prefix.bits), bits: prefix.bits)
        return update(old, at: prefix, changes.indices)
    }

    private mutating func update(_ old: HashTrie, at prefix: KeyPrefix, _ range: Range<Int>)
        -> HashTrie
    {
        guard !range.isEmpty else { return old }
        guard !old.isBucket else { return update(bucket: old.hash, at: prefix, range) }
        let quarters = changes.quarters(of: range, depth: prefix.bits)
        let new = HashTrie(
            InlineArray<4, HashTrie> { update(old[$0], at: prefix.quarter($0), quarters[$0]) })
        let collapses = prefix.bits < HashTrie.depthMin ? new.hash.isEmpty : !new.hash.isBranch
        return collapses ? HashTrie(bucket: new.hash) : new
    }

    private mutating func update(bucket: SubtreeHash, at prefix: KeyPrefix, _ range: Range<Int>)
        -> HashTrie
    {
        let (old, depth) = (bucket.isEmpty ? [] : tree.bucket(at: prefix), prefix.bits)
        var new = old
        for index in range where !new.apply(changes[index]) { ineffective.append(index) }
        let splits = new.count > HashTrie.bucketLeavesMax(depth: depth)
        let hashes = Self.hashes(old, old.indices, new, splits ? 0..<0 : new.indices, depth: depth)
        guard hashes.old == bucket else { tree.leaves.failDamaged(under: prefix) }
        return splits ? HashTrie(new, new.indices, depth: depth) : HashTrie(bucket: hashes.new)
    }

    /// Hashes what two versions share once, so verifying the old leaves costs only one more path.
    private static func hashes(
        _ old: [TreeLeaf], _ oldRange: Range<Int>, _ new: [TreeLeaf], _ newRange: Range<Int>,
        depth: Int
    ) -> (old: SubtreeHash, new: SubtreeHash) {
        let offset = newRange.lowerBound - oldRange.lowerBound
        let isSame =
            oldRange.count == newRange.count && oldRange.allSatisfy { old[$0] == new[$0 + offset] }
        guard !isSame, oldRange.count > 1, newRange.count > 1 else {
            let hash = SubtreeHash(old, oldRange, depth: depth)
            return (hash, isSame ? hash : SubtreeHash(new, newRange, depth: depth))
        }
        let before = old.halves(of: oldRange, depth: depth)
        let after = new.halves(of: newRange, depth: depth)
        let left = hashes(old, before.left, new, after.left, depth: depth + 1)
        let right = hashes(old, before.right, new, after.right, depth: depth + 1)
        return (SubtreeHash(left.old, right.old), SubtreeHash(left.new, right.new))
    }
}
