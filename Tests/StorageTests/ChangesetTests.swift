import Codec
import Cryptography
import Host
import StateTree
import Testing

@testable import Storage

@Suite struct ChangesetTests {
    /// - Parameter hash: the start of the key's hash, which selects its shard and group.
    private static func entry(
        _ key: [UInt8], hash: [UInt8], old: [UInt8]?, isRemoval: Bool = false
    ) -> Changeset.Entry {
        let digest = Digest(hash + [UInt8](repeating: 0, count: 30))
        return Changeset.Entry(key: key, keyHash: digest, old: old, isRemoval: isRemoval)
    }

    @Test func `changeset rows match their golden vectors`() throws {
        // A shard with a single leaf has that leaf's hash.
        let leaf = [UInt8](repeating: 0xAA, count: 32) + [1]
        var groups = [HashTrie](repeating: .empty, count: 4_096)
        groups[0x123] = HashTrie(bucket: try SubtreeHash(decoding: leaf))
        let entries = [
            Self.entry([1, 0, 0, 7], hash: [0x12, 0x3F], old: [0xBB, 0xCC]),
            Self.entry([2, 0, 0, 8], hash: [0x12, 0x30], old: [], isRemoval: true),
            Self.entry([5, 0, 4, 1], hash: [0xFE, 0xF0], old: nil),
            Self.entry([5, 0, 4, 2], hash: [0x12, 0x00], old: nil),
        ]
        let model = try ModelStore()
        let database = try model.store().database
        let batch = WriteBatch(database)
        Changeset(version: 133, entries: entries)
            .write(over: HashTrie(joining: groups[...]), to: batch)
        Changeset(version: 192).write(over: .empty, to: batch)
        database.write(batch, sync: false)
        let empty = String(repeating: "00", count: 33)
        let expected = [
            "0000000000000002 00 05: 02 12fe 42 \(leaf.hex) \(empty)",
            "0000000000000002 01 12 05: 02 0003 42 \(empty) \(leaf.hex)"
                + "04 05000402 01 00  04 02000008 01 07  04 01000007 03 07bbcc",
            "0000000000000002 01 fe 05: 01 0f 21 \(empty)  04 05000401 01 1e",
            "0000000000000002 02 050004 05: 04 05000401 00  04 05000402 00",
            "0000000000000002 03 020000 05: 04 02000008 00",
            "0000000000000003 00 00: 00 00",
        ]
        let rows = try model.rows(.changes).map { "\($0.key.hex):\($0.value.hex)" }
        #expect(rows == expected.map { $0.filter { $0 != " " } })
    }

    @Test func `packed rows decode only if they are whole`() {
        let long = [UInt8](repeating: 9, count: 130)
        let bytes: [UInt8] = [1, 7, 0x82, 0x01] + long
        #expect(RowList(packed: bytes)?.rows == [Row(key: [7], value: long)])
        #expect((1..<bytes.count).allSatisfy { RowList(packed: Array(bytes[..<$0])) == nil })
        #expect(RowList(packed: [UInt8](repeating: 0xFF, count: 12)) == nil)
    }
}
