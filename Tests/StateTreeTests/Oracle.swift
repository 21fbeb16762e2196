import Codec
import Cryptography
import LegacyStorage
import Testing

@testable import StateTree

/// The definition of the root, written once more over all leaves sorted by key hash, and sharing
/// nothing with the tree but the hash function.
func oracleRoot(_ leaves: [(key: Digest, value: Digest)]) -> Digest {
    let sorted = leaves.map { (bits: bits(of: $0.key), leaf: $0) }
        .sorted { $0.bits.lexicographicallyPrecedes($1.bits) }
    return oracleRoot(sorted[...], depth: 0)
}

private func oracleRoot(
    _ leaves: ArraySlice<(bits: [UInt8], leaf: (key: Digest, value: Digest))>, depth: Int
) -> Digest {
    guard let first = leaves.first else { return Digest([UInt8](repeating: 0, count: 32)) }
    if leaves.count == 1 {
        return Digest(.treeLeaf, first.leaf.key.bytes + first.leaf.value.bytes)
    }
    let middle = leaves.firstIndex { $0.bits[depth] == 1 } ?? leaves.endIndex
    let left = oracleRoot(leaves[..<middle], depth: depth + 1)
    let right = oracleRoot(leaves[middle...], depth: depth + 1)
    return Digest(.treeNode, left.bytes + right.bytes)
}

private func bits(of digest: Digest) -> [UInt8] {
    digest.bytes.flatMap { byte in (0..<8).map { byte >> (7 - $0) & 1 } }
}

func oracleRoot(of entries: [StateEntry]) -> Digest {
    oracleRoot(
        entries.map { (key: Digest(.stateKey, $0.key), value: Digest(.stateValue, $0.value)) })
}

/// The sibling hashes on the path to a prefix, the highest first.
func oracleProof(of prefix: KeyPrefix, in entries: [StateEntry]) -> [UInt8] {
    let leaves = entries.map {
        (key: Digest(.stateKey, $0.key), value: Digest(.stateValue, $0.value))
    }
    .sorted { $0.key < $1.key }.map { (bits: bits(of: $0.key), leaf: $0) }
    let path = bits(of: prefix.firstHash)
    return (0..<prefix.bits).flatMap { depth in
        let sibling = Array(path[..<depth]) + [1 - path[depth]]
        return oracleRoot(leaves.filter { $0.bits.starts(with: sibling) }[...], depth: depth + 1)
            .bytes
    }
}

/// Marsaglia's xorshift64: the same numbers for the same seed.
struct XorShift {
    private var state: UInt64

    init(seed: UInt64) {
        precondition(seed != 0, "xorshift has no way out of zero")
        state = seed
    }

    mutating func next() -> UInt64 {
        state ^= state << 13
        state ^= state >> 7
        state ^= state << 17
        return state
    }

    /// A number of 0..<bound.
    mutating func next(below bound: Int) -> Int {
        Int(next() % UInt64(bound))
    }

    mutating func bytes(_ count: Int) -> [UInt8] {
        (0..<count).map { _ in UInt8(truncatingIfNeeded: next() >> 24) }
    }

    mutating func shuffle<Element>(_ elements: inout [Element]) {
        for index in stride(from: elements.count - 1, to: 0, by: -1) {
            elements.swapAt(index, next(below: index + 1))
        }
    }
}

/// A tree over key hashes that the test chooses, beside the legacy tree with the same history.
struct HashTree {
    private(set) var hashes = HashTrie.empty
    private var stored = MemoryLeaves()
    private var values: [Digest: Digest] = [:]
    private var legacy = LegacyTree()
    private var version: UInt64 = 0

    var current: StateTree { StateTree(hashes: hashes, leaves: stored) }
    var root: Digest { hashes.hash.digest }
    var expectedRoot: Digest { oracleRoot(values.map { (key: $0.key, value: $0.value) }) }
    var leaves: [TreeLeaf] { values.map { TreeLeaf(key: $0.key, value: $0.value) }.sortedByKey() }

    /// Applies one batch, and expects the legacy root and the legacy proofs of the changed keys.
    mutating func apply(_ changes: [(Digest, Digest?)]) {
        let sorted = changes.map { TreeLeaf(key: $0, value: $1) }.sortedByKey()
        hashes = current.hashes(after: sorted)
        stored.apply(sorted)
        version += 1
        legacy.apply(changes.map { LegacyTree.Change(key: $0, value: $1) }, version: version)
        for (key, value) in changes { values[key] = value }
        #expect(root == legacy.root, "version \(version)")
        expectLegacyProofs(of: sorted.map(\.key))
    }

    /// - Parameter other: a tree with the same leaves, to prove the keys in instead.
    func expectLegacyProofs(of keys: [Digest], in other: StateTree? = nil) {
        let tree = other ?? current
        let wrong = keys.filter { tree.prove(keyHash: $0).encoded() != legacy.proof(keyHash: $0) }
        #expect(wrong.isEmpty, "version \(version)")
    }
}

extension HashTrie {
    /// The prefixes of the buckets that have leaves.
    func buckets(under prefix: KeyPrefix = .whole) -> [KeyPrefix] {
        guard !isBucket else { return hash.isEmpty ? [] : [prefix] }
        return (0..<4).flatMap { self[$0].buckets(under: prefix.quarter($0)) }
    }

    /// The depth of the deepest bucket, in bits.
    var depth: Int { buckets().map(\.bits).max() ?? 0 }
}

/// Up to 256 distinct key hashes that share exactly their first `bits` bits, at most 248.
func keyHashes(_ count: Int, sharing bits: Int) -> [Digest] {
    (0..<count).map { number in
        (0..<8).filter { number >> $0 & 1 == 1 }
            .reduce(Digest(.stateKey, [0])) { digest($0, turning: bits + $1) }
    }
}

/// A digest whose bits are those of `base` with bit `index` turned.
func digest(_ base: Digest, turning index: Int) -> Digest {
    var bytes = base.bytes
    bytes[index / 8] ^= 0x80 >> UInt8(index % 8)
    return Digest(bytes)
}
