import Codec

/// Which chunks of a set somebody has. Chunk i is bit i mod 8 of byte i / 8.
public struct ChunkBitmap: CanonicalCodable, Hashable, Sendable {
    /// The chunks that a set has at most.
    public static let countMax = 100_000

    private var bytes: [UInt8] = []

    public init() {}

    /// - Precondition: each index is below `countMax`.
    public init(_ indices: some Sequence<Int>) {
        for index in indices { insert(index) }
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        bytes = try reader.readByteVector(limit: Self.countMax / 8)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeByteVector(bytes)
    }

    public var count: Int { bytes.reduce(0) { $0 + $1.nonzeroBitCount } }

    public func contains(_ index: Int) -> Bool {
        index >= 0 && index / 8 < bytes.count && bytes[index / 8] >> UInt8(index % 8) & 1 == 1
    }

    public mutating func insert(_ index: Int) {
        precondition((0..<Self.countMax).contains(index), "a set has no chunk \(index)")
        while bytes.count <= index / 8 { bytes.append(0) }
        bytes[index / 8] |= 1 << UInt8(index % 8)
    }

    public mutating func remove(_ index: Int) {
        if contains(index) { bytes[index / 8] ^= 1 << UInt8(index % 8) }
    }
}
