import Codec
import Cryptography
import StateTree

/// What a shard keeps in memory, as of one version. Its file ends with a checksum.
struct ShardIndex: CanonicalCodable {
    let shard: UInt8
    let version: UInt64
    /// The checksum of its `LeafFile`, if it has one.
    let leafFile: UInt64?
    let pending: [TreeLeaf]
    let hashes: HashTrie

    static func name(_ shard: Int) -> String { [UInt8(shard)].hex + ".index" }

    func encode(into writer: inout ByteWriter) {
        writer.write(shard, version, leafFile)
        writer.writeList(pending)
        hashes.encode(into: &writer)
    }

    func write(to files: any TreeFiles) -> Bool {
        var bytes = encoded()
        bytes += treeChecksum(bytes, count: bytes.count).encoded()
        return files.write(bytes, as: Self.name(Int(shard)))
    }

    /// Nil if the file is missing or damaged.
    static func read(_ shard: Int, from files: any TreeFiles) -> ShardIndex? {
        guard var bytes = files.open(name(shard))?.readAll(), bytes.count >= 8,
            bytes[word: bytes.count - 8] == treeChecksum(bytes, count: bytes.count - 8)
        else { return nil }
        bytes.removeLast(8)
        guard let index = try? ShardIndex(decoding: bytes), index.shard == shard else { return nil }
        return index
    }
}

extension ShardIndex {
    init(from reader: inout ByteReader) throws(DecodeError) {
        (shard, version) = try reader.read()
        leafFile = try reader.readOptional(of: UInt64.self)
        pending = try reader.readList(
            limit: Int(UInt32.max), minimumElementSize: TreeLeaf.byteCount)
        hashes = try HashTrie(from: &reader)
    }
}
