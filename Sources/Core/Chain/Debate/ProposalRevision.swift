import Codec
import Cryptography

/// One version of a draft (<doc:Community#Drafts>). Revision 1 is the original.
public struct ProposalRevision: HashChainEntry {
    /// The original and eight changes.
    public static let countMax: UInt64 = 9

    public let number: UInt64
    public let previous: Digest
    public let height: Height
    public let time: Timestamp
    public let content: ProposalContent
    public let documents: [Document]

    public init(
        number: UInt64, previous: Digest, height: Height, time: Timestamp,
        content: ProposalContent, documents: [Document]
    ) {
        self.number = number
        self.previous = previous
        self.height = height
        self.time = time
        self.content = content
        self.documents = documents
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (number, previous, height, time) = try reader.read()
        // Content has an optional last field, so it needs a length.
        content = try ProposalContent(
            decoding: try reader.readByteVector(limit: Limits.stateValueBytesMax))
        documents = try .read(from: &reader)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(number, previous, height, time)
        writer.writeByteVector(content.encoded())
        writer.writeList(documents)
    }

    public var contentHash: Digest { content.hash(with: documents) }

    public var hash: Digest {
        var writer = ByteWriter()
        writer.write(number, previous, height, time, contentHash)
        return Digest(.proposalRevision, writer.bytes)
    }
}
