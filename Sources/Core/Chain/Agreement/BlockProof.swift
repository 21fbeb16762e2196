import Codec
import Cryptography

/// What shows that a block is final to somebody who knows its epoch's validators
/// (<doc:Proofs#Verify-a-response>).
public struct BlockProof: CanonicalCodable, Hashable, Sendable {
    /// As many as a node finds between a block and the next one with a finalization of its own.
    public static let descendantsMax = 1_024

    public let header: Header
    /// From the block's child to the one that the finalization names; none if that is the block.
    public let descendants: [Header]
    public let finalization: Certificate

    public init(header: Header, descendants: [Header] = [], finalization: Certificate) {
        self.header = header
        self.descendants = descendants
        self.finalization = finalization
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        header = try Header(from: &reader)
        descendants = try reader.readList(
            limit: BlockProof.descendantsMax, minimumElementSize: 300)
        finalization = try Certificate(from: &reader)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(header)
        writer.writeList(descendants)
        writer.write(finalization)
    }
}
