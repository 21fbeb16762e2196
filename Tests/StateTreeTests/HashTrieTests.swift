import Codec
import Cryptography
import Testing

@testable import StateTree

@Suite struct HashTrieTests {
    @Test(arguments: [(12, 4), (14, 4), (16, 4), (18, 22), (40, 22), (60, 22)])
    func `a full bucket splits, and collapses around its last leaf`(bits: Int, limit: Int) {
        var tree = HashTree()
        let keys = keyHashes(limit + 1, sharing: bits)
        for key in keys.dropLast() { tree.apply([(key, key)]) }
        #expect(tree.hashes.buckets().count == 1)
        tree.apply([(keys[limit], keys[limit])])
        #expect(tree.hashes.buckets().map(\.bits) == [Int](repeating: bits + 2, count: 4))
        tree.expectLegacyProofs(of: keys)

        for key in keys.dropFirst() { tree.apply([(key, nil)]) }
        #expect(tree.hashes.depth == HashTrie.depthMin)
        tree.apply([(keys[0], nil)])
        #expect(tree.hashes.encoded() == HashTrie.empty.encoded())
    }

    @Test(arguments: [62, 64, 248])
    func `the deepest bucket holds any number of leaves`(bits: Int) {
        var tree = HashTree()
        tree.apply(keyHashes(40, sharing: bits).map { ($0, $0) })
        #expect(tree.hashes.buckets().map(\.bits) == [62])
        #expect(tree.root == tree.expectedRoot)
    }

    @Test(arguments: [0, 1, 2, 40], [0, 12, 64])
    func `a trie that was saved in shards gives the same proofs`(count: Int, bits: Int) throws {
        var tree = HashTree()
        let keys = keyHashes(count + 3, sharing: bits)
        tree.apply(keys.prefix(count).map { ($0, $0) })
        let shards = try tree.hashes.descendants(bits: 8).map {
            try HashTrie(decoding: $0.encoded())
        }
        let joined = StateTree(hashes: HashTrie(joining: shards[...]), leaves: tree.current.leaves)
        #expect(joined.hashes.hash == tree.hashes.hash)
        #expect(SubtreeHash(joining: shards.map(\.hash)[...]) == tree.hashes.hash)
        tree.expectLegacyProofs(of: keys, in: joined)

        tree.apply(keys.map { ($0, keys[0]) })
        #expect(joined.hashes(after: tree.leaves).hash.digest == tree.root)
    }

    @Test func `a trie that is deeper than any prefix is refused`() throws {
        let leaves = keyHashes(23, sharing: 64).map { TreeLeaf(key: $0, value: $0) }
        let deepest = StateTree(leaves).hashes
        #expect(try HashTrie(decoding: deepest.encoded()).depth == 62)
        let deeper = HashTrie(joining: [deepest, .empty, .empty, .empty])
        #expect(throws: DecodeError.invalidValue(type: "HashTrie")) {
            try HashTrie(decoding: deeper.encoded())
        }
    }
}
