import Cryptography

/// The leaves of one version of the tree. The tree verifies everything that it reads here.
public protocol LeafReader: Sendable {
    /// The leaves of a bucket, sorted by key.
    func leaves(under prefix: KeyPrefix) -> [TreeLeaf]

    /// Ends the process, because these leaves do not match their hash.
    func failDamaged(under prefix: KeyPrefix) -> Never
}

/// Leaves in memory, grouped so that an insertion moves few others.
struct MemoryLeaves: LeafReader {
    private var groups: [Int: [TreeLeaf]] = [:]

    mutating func apply(_ changes: [TreeLeaf]) {
        for change in changes {
            groups[change.key.index(bits: HashTrie.depthMin), default: []].apply(change)
        }
    }

    func leaves(under prefix: KeyPrefix) -> [TreeLeaf] {
        let group = groups[prefix.index(bits: HashTrie.depthMin)] ?? []
        return Array(group[group.range(under: prefix)])
    }

    func failDamaged(under prefix: KeyPrefix) -> Never {
        preconditionFailure("changes are applied to the state that they were made over: \(prefix)")
    }
}
