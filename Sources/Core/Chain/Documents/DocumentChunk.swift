import Codec
import Cryptography

/// A piece of a document with its proof, which `Document.has(_:at:)` checks.
public struct DocumentChunk: CanonicalCodable, Hashable, Sendable {
    /// The longest document has 40 chunks.
    public static let siblingsMax = 6
    /// Both lengths, the bytes and the siblings.
    public static let encodedBytesMax = 3 + Document.chunkBytes + 1 + 32 * siblingsMax

    public let bytes: [UInt8]
    /// From the leaf upwards.
    public let siblings: [Digest]

    public init(bytes: [UInt8], siblings: [Digest]) {
        self.bytes = bytes
        self.siblings = siblings
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        bytes = try reader.readByteVector(limit: Document.chunkBytes)
        siblings = try reader.readList(limit: DocumentChunk.siblingsMax, minimumElementSize: 32)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeByteVector(bytes)
        writer.writeList(siblings)
    }

    var digest: Digest { Digest(.documentLeaf, bytes) }
}

/// A document with all its bytes, as its author and its readers have it.
public struct WholeDocument: Sendable {
    public let document: Document
    public let chunks: [DocumentChunk]

    /// - Returns: nil for more bytes than a proposal may have.
    public init?(name: String, bytes: [UInt8]) {
        guard bytes.count <= Document.bytesMax else { return nil }
        let pieces = stride(from: 0, to: bytes.count, by: Document.chunkBytes).map {
            Array(bytes[$0..<min($0 + Document.chunkBytes, bytes.count)])
        }
        let leaves = pieces.map { Digest(.documentLeaf, $0) }
        document = Document(
            name: name, length: UInt32(bytes.count),
            root: MerkleTree.root(leaves: leaves, node: .documentNode))
        chunks = pieces.enumerated().map { index, piece in
            DocumentChunk(
                bytes: piece,
                siblings: MerkleTree.siblings(of: index, leaves: leaves, node: .documentNode))
        }
    }
}
