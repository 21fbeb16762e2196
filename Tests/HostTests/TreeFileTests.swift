import Codec
import Cryptography
import StateTree
import Testing

@testable import Host
@testable import Simulator

@Suite struct TreeFileTests {
    private static func digest(_ byte: UInt8) -> [UInt8] { Array(repeating: byte, count: 32) }

    private static let leaves = [
        TreeLeaf(key: Digest(digest(1)), value: Digest(digest(2))),
        TreeLeaf(key: Digest(digest(3)), value: nil),
    ]
    private static let leafChecksum: UInt64 = 0x9EF6_4E19_BF82_BE80
    private static let leafName = "9ef64e19bf82be80.leaves"
    private static let leafBytes = digest(1) + digest(2)

    /// A node with four buckets: a leaf, two empty ones and a branch.
    private static let trieBytes: [UInt8] = [
        digest(4), [0, 1], digest(5), [1, 0], digest(0), [0, 0], digest(0), [0, 0], digest(6),
        [0, 0],
    ].flatMap { $0 }

    private static let indexBytes: [UInt8] = [
        // The shard, the version and the leaf file.
        [0xAB], [2, 1, 0, 0, 0, 0, 0, 0], [1], [9, 0, 0, 0, 0, 0, 0, 0],
        // The pending changes.
        [2], digest(1), digest(2), digest(3), digest(0),
        // The hashes and the checksum.
        trieBytes, [0xCA, 0xA4, 0x99, 0xD0, 0x87, 0xF8, 0x12, 0xCA],
    ].flatMap { $0 }

    @Test(
        arguments: [
            (0, 0), (1, 0x6BE3_062C_677A_C530), (8, 0x2F66_3E9A_828F_5503),
            (21, 0xA2F7_ADEB_9CF0_BE8A), (64, 0x7CE7_59C2_02EE_18C6),
        ] as [(Int, UInt64)])
    func `the checksum matches its golden vectors`(count: Int, checksum: UInt64) {
        #expect(treeChecksum(Array(100..<200), count: count) == checksum)
    }

    @Test func `a leaf file matches its golden vector, which omits removals`() {
        let files = VirtualTreeFiles()
        #expect(LeafFile(writing: Self.leaves, to: files)?.count == 1)
        #expect(files.contents == [Self.leafName: Self.leafBytes])
        #expect(LeafFile(checksum: Self.leafChecksum, in: files)?.allLeaves() == [Self.leaves[0]])
    }

    @Test func `an index file matches its golden vector`() throws {
        let files = VirtualTreeFiles()
        let index = ShardIndex(
            shard: 0xAB, version: 258, leafFile: 9, pending: Self.leaves,
            hashes: try HashTrie(decoding: Self.trieBytes))
        #expect(index.write(to: files))
        #expect(files.contents == ["ab.index": Self.indexBytes])
        #expect(ShardIndex.read(0xAB, from: files)?.encoded() == index.encoded())
    }

    @Test func `an index under another shard's name is rejected`() {
        #expect(ShardIndex.read(0xAC, from: VirtualTreeFiles(["ac.index": Self.indexBytes])) == nil)
    }

    @Test func `every flipped bit, truncation and zero fill is detected`() {
        func damaged(_ bytes: [UInt8], as name: String) -> [VirtualTreeFiles] {
            var all = bytes.indices.map { Array(bytes[..<$0]) }
            all.append(bytes.map { _ in 0 })
            for bit in 0..<8 * bytes.count {
                var flipped = bytes
                flipped[bit / 8] ^= 1 << UInt8(bit % 8)
                all.append(flipped)
            }
            return all.map { VirtualTreeFiles([name: $0]) }
        }
        let indexes = damaged(Self.indexBytes, as: "ab.index")
        #expect(indexes.allSatisfy { ShardIndex.read(0xAB, from: $0) == nil })
        let leaves = damaged(Self.leafBytes, as: Self.leafName)
        #expect(leaves.allSatisfy { LeafFile(checksum: Self.leafChecksum, in: $0) == nil })
    }

    @Test func `a lookup finds leaves whose prefix spans several blocks`() throws {
        // Groups of 24 keys share their leading word, and a block holds 16.
        let leaves = (0..<120 as Range<UInt8>).map {
            let key: [UInt8] = [($0 / 24 + 1) * 32] + Self.digest(0).dropFirst(2) + [$0]
            return TreeLeaf(key: Digest(key), value: Digest(Self.digest(1)))
        }
        let file = try #require(LeafFile(writing: leaves, to: VirtualTreeFiles()))
        for bits in 1...5 {
            for index in 0..<1 << bits {
                let prefix = KeyPrefix(index: index, bits: bits)
                #expect(file.leaves(under: prefix) == leaves.filter { prefix.contains($0.key) })
            }
        }
    }
}
