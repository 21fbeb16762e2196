import Chain
import Codec
import Cryptography
import StateTree

/// An ended motion, as nodes keep it outside the state (<doc:RecordsReference#Governance-archive>).
public struct ArchivedMotion: CanonicalCodable, Hashable, Sendable {
    public let motion: Motion
    /// Nil if the node lacks it.
    public var encodedContent: [UInt8]?
    /// Whether the record came from a peer.
    public var isFetched = false

    public init(_ motion: Motion, encodedContent: [UInt8]?) {
        (self.motion, self.encodedContent) = (motion, encodedContent)
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (motion, isFetched) = try reader.read()
        if try reader.readBool() {
            encodedContent = try reader.readByteVector(limit: Limits.transactionBytesMax)
        }
        guard let end = motion.end, end.status != .open else {
            throw .invalidValue(type: "ArchivedMotion")
        }
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(motion, isFetched, encodedContent != nil)
        if let encodedContent { writer.writeByteVector(encodedContent) }
    }

    /// Nil unless the stored content is that of `motion`, which may come from the state.
    public func content(of motion: Motion) -> MotionContent? {
        guard let encodedContent, Digest(.motion, encodedContent) == motion.contentHash,
            let content = try? MotionContent(decoding: encodedContent),
            content.committee == motion.committee, content.title == motion.title,
            encodedContent.count == motion.contentBytes
        else { return nil }
        return content
    }
}
