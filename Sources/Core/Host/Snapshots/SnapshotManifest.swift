import Chain
import Codec
import Cryptography
import StateTree

/// Says which state a snapshot has and where it is cut into chunks (<doc:Snapshots>).
///
/// Nobody need trust it. The finalization shows that the header is final, each chunk proves itself
/// against the header's root, and the cuts leave no key out.
public struct SnapshotManifest: CanonicalCodable, Hashable, Sendable {
    /// How many snapshots a node keeps: one that is being fetched outlives the making of the next.
    public static let keptCount = 2

    /// Of the block that the state is after.
    public let header: Header
    public let finalization: Certificate
    /// The part of the state that each chunk has.
    public let prefixes: [KeyPrefix]
    /// The name of its set of chunks. It is the same on all nodes, whose finalizations may differ.
    public let id: Digest

    /// - Precondition: the prefixes cover every key once, from left to right.
    public init(header: Header, finalization: Certificate, prefixes: [KeyPrefix]) {
        self.header = header
        self.finalization = finalization
        self.prefixes = prefixes
        id = Digest(.snapshot, header.hash.bytes + prefixes.map { UInt8($0.bits) })
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        let (header, finalization): (Header, Certificate) = try reader.read()
        let lengths = try reader.readByteVector(limit: ChunkBitmap.countMax)
        guard let prefixes = KeyPrefix.tiling(lengths) else {
            throw .invalidValue(type: "SnapshotManifest")
        }
        self.init(header: header, finalization: finalization, prefixes: prefixes)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(header, finalization)
        writer.writeByteVector(prefixes.map { UInt8($0.bits) })
    }

    public var height: Height { header.height }

    /// The entries of a chunk; nil if it is none of this snapshot.
    public func open(_ chunk: Chunk) -> StateChunk? {
        guard prefixes.indices.contains(chunk.index) else { return nil }
        return StateChunk(
            bytes: chunk.bytes, proof: chunk.proof, at: prefixes[chunk.index],
            under: header.stateRoot)
    }
}
