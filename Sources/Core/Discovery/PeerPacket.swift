import Codec
import Cryptography

/// A question for peers or its answer, in a datagram or on a connection (<doc:Discovery#Packets>).
public struct PeerPacket: CanonicalCodable, Hashable, Sendable {
    public enum Body: Hashable, Sendable {
        /// The zeros pay for the answer, which is never longer than its question.
        case question(zeros: Int)
        /// - Parameter seen: where the question came from.
        case answer(seen: IPEndpoint, records: [PeerRecord])
    }

    /// What every link carries in one piece: the 1,280 bytes of IPv6 without the headers.
    public static let bytesMax = 1_232
    public static let recordsMax = 8

    /// The first eight bytes of the genesis hash.
    public let chain: UInt64
    public let nonce: UInt64
    public let sender: PeerRecord?
    public let body: Body

    public init(chain: Digest, nonce: UInt64, sender: PeerRecord?, body: Body) {
        self.chain = chain.words.w0
        self.nonce = nonce
        self.sender = sender
        self.body = body
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        guard reader.remaining <= Self.bytesMax else {
            throw .lengthOutOfBounds(length: UInt64(reader.remaining), limit: Self.bytesMax)
        }
        let kind = try reader.readUInt8()
        guard kind == 1 || kind == 2 else {
            throw .unknownTag(type: "PeerPacket", tag: UInt64(kind))
        }
        (chain, nonce, sender) = try reader.read()
        guard kind == 1 else {
            let seen: IPEndpoint = try reader.read()
            body = .answer(seen: seen, records: try reader.readList(limit: Self.recordsMax))
            return
        }
        let rest = try reader.readBytes(count: reader.remaining)
        guard rest.reduce(0, |) == 0 else { throw .invalidValue(type: "PeerPacket") }
        body = .question(zeros: rest.count)
    }

    public func encode(into writer: inout ByteWriter) {
        switch body {
        case .question(let zeros):
            writer.write(UInt8(1), chain, nonce, sender)
            writer.writeBytes(Array(repeating: 0, count: zeros))
        case .answer(let seen, let records):
            writer.write(UInt8(2), chain, nonce, sender, seen)
            writer.writeList(records)
        }
    }

    /// The bytes of a question of this length.
    public static func question(
        chain: Digest, nonce: UInt64, sender: PeerRecord?, byteCount: Int
    ) -> [UInt8] {
        let bare = PeerPacket(chain: chain, nonce: nonce, sender: sender, body: .question(zeros: 0))
        let bytes = bare.encoded()
        return bytes + Array(repeating: 0, count: max(0, byteCount - bytes.count))
    }
}
