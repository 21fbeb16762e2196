import Codec
import Cryptography
import Host
import StateTree

/// What one version replaced, as rows of the `changes` column (<doc:StorageLayout>).
///
/// A row's key is its era, its `Part` and its version within the era. One part's rows are therefore
/// adjacent, and one range deletion prunes an era. Each value holds packed rows.
struct Changeset {
    struct Entry {
        let key: [UInt8]
        let keyHash: Digest
        let old: [UInt8]?
        let isRemoval: Bool
    }

    enum Part {
        /// The old hashes of the changed shards.
        case shardHashes
        /// The old hashes of a shard's changed groups, then its changed keys and their old values.
        case shard(Int)
        /// The keys that were created or removed, of the same kind as this key. Range scans need
        /// them, because shards scatter neighbouring keys.
        case created(like: [UInt8]), removed(like: [UInt8])

        func rowKey(_ version: UInt64) -> [UInt8] {
            var writer = ByteWriter()
            writer.write((version / eraVersions).bigEndian)
            switch self {
            case .shardHashes: writer.write(UInt8(0))
            case .shard(let shard): writer.write(UInt8(1), UInt8(shard))
            case .created(let key): writer.write((2 << 24 | kind(of: key)).bigEndian)
            case .removed(let key): writer.write((3 << 24 | kind(of: key)).bigEndian)
            }
            writer.write(UInt8(version % eraVersions))
            return writer.bytes
        }
    }

    static let eraVersions: UInt64 = 64
    /// A shard has 16 groups. A past proof hashes the leaves of one group.
    static let groupBits = HashTrie.depthMin - TreeStore.shardBits

    let version: UInt64
    /// Sorted by key.
    var entries: [Entry] = []

    static func group(of prefix: KeyPrefix) -> Int {
        prefix.index(bits: HashTrie.depthMin) % (1 << groupBits)
    }

    private static func kind(of key: [UInt8]) -> UInt32 {
        UInt32(BytesKey.firstWord(of: key) >> (64 - 8 * KnownGaps.kindBytes))
    }

    /// - Parameter before: the hashes of the previous version.
    func write(over before: HashTrie, to batch: borrowing WriteBatch) {
        var rest = entries.map(\.keyHash.leadingWord).sortedIndices()[...]
        var shards: [Int] = []
        while let first = rest.first {
            let shard = entries[first].keyHash.index(bits: TreeStore.shardBits)
            let own = rest.prefix { entries[$0].keyHash.index(bits: TreeStore.shardBits) == shard }
            let row = shardRow(own, over: before.descendant(shard, bits: TreeStore.shardBits))
            batch.put(.changes, Part.shard(shard).rowKey(version), row)
            shards.append(shard)
            rest = rest[own.endIndex...]
        }
        var hashes = ByteWriter()
        Self.pack(shards, of: before, bits: TreeStore.shardBits, into: &hashes)
        batch.put(.changes, Part.shardHashes.rowKey(version), hashes.take())
        write(entries.filter { $0.old == nil }, as: Part.created, to: batch)
        write(entries.filter(\.isRemoval), as: Part.removed, to: batch)
    }

    private func shardRow(_ own: ArraySlice<Int>, over before: HashTrie) -> [UInt8] {
        let groups = own.map {
            Self.group(of: KeyPrefix(of: entries[$0].keyHash, bits: HashTrie.depthMin))
        }
        var writer = ByteWriter(capacity: 160 * own.count)
        let changed = (0..<1 << Self.groupBits).filter(groups.contains)
        Self.pack(changed, of: before, bits: Self.groupBits, into: &writer)
        for (index, group) in zip(own, groups) {
            let old = entries[index].old
            writer.writeByteVector(entries[index].key)
            writer.writeLength(1 + (old?.count ?? 0))
            writer.write(UInt8(group << 1 | (old == nil ? 0 : 1)))
            writer.writeBytes(old ?? [])
        }
        return writer.take()
    }

    private static func pack(
        _ indices: [Int], of trie: HashTrie, bits: Int, into writer: inout ByteWriter
    ) {
        writer.writeByteVector(indices.map { UInt8($0) })
        writer.writeLength(SubtreeHash.byteCount * indices.count)
        for index in indices { trie.descendant(index, bits: bits).hash.encode(into: &writer) }
    }

    private func write(
        _ entries: [Entry], as part: ([UInt8]) -> Part, to batch: borrowing WriteBatch
    ) {
        var rest = entries[...]
        while let first = rest.first?.key {
            let own = rest.prefix { Self.kind(of: $0.key) == Self.kind(of: first) }
            var writer = ByteWriter()
            for entry in own { writer.pack(entry.key, []) }
            batch.put(.changes, part(first).rowKey(version), writer.take())
            rest = rest[own.endIndex...]
        }
    }

    /// Restores what a version replaced, and deletes its changeset.
    static func undo(_ version: UInt64, in rows: DatabaseSnapshot, to batch: borrowing WriteBatch) {
        let summary = Part.shardHashes.rowKey(version)
        guard let hashes = rows.get(.changes, summary).flatMap(RowList.init(packed:)),
            hashes.count == 1
        else { rows.database.failRead("no history for version \(version)") }
        let reader = ChangeReader(rows: rows, after: version - 1, through: version)
        var rowKeys: Set = [summary]
        for shard in hashes.key(at: 0).map({ Int($0) }) {
            rowKeys.insert(Part.shard(shard).rowKey(version))
            reader.forEachChange(around: KeyPrefix(index: shard, bits: TreeStore.shardBits)) {
                key, old in
                batch.set(key, to: old)
                let list = old == nil ? Part.created(like: key) : .removed(like: key)
                rowKeys.insert(list.rowKey(version))
            }
        }
        for key in rowKeys { batch.delete(.changes, key) }
    }
}
