import Codec

/// How far the chain's own time is behind the time of its headers.
public struct ChainClock: CanonicalCodable, Hashable, Sendable {
    /// How long the chain has stood still, in milliseconds; it never falls.
    public let stood: UInt64

    public init(stood: UInt64) {
        self.stood = stood
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        stood = try reader.readUInt64()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(stood)
    }
}
