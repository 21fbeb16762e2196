import Codec
import Cryptography

/// A committee's members, and how many of them must approve a motion.
public struct Roster: CanonicalCodable, Hashable, Sendable {
    public static let membersMax = 16

    public let members: [Address]
    public let threshold: UInt8

    public init(_ members: [Address], threshold: UInt8) {
        self.members = members
        self.threshold = threshold
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        members = try reader.readList(limit: Self.membersMax, minimumElementSize: 32)
        threshold = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeList(members)
        writer.write(threshold)
    }

    public var isWellFormed: Bool {
        threshold >= 1 && threshold <= members.count && members.count <= Self.membersMax
            && Set(members).count == members.count
    }
}
