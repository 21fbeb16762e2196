import Codec
import Cryptography

/// What distinguishes a budget, grant or vesting stream from an ordinary stream.
public enum StreamTerms: CanonicalCodable, Hashable, Sendable {
    case managed(StreamManagement)
    /// `advanced` has moved from the stream into the recipient's stake.
    case vesting(advanced: Amount)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = .managed(try reader.read())
        case 1: self = .vesting(advanced: try reader.read())
        case let tag: throw .unknownTag(type: "StreamTerms", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .managed(let management): writer.write(Tag(0), management)
        case .vesting(let advanced): writer.write(Tag(1), advanced)
        }
    }
}

/// Who pays from a budget or grant, and until when.
public struct StreamManagement: CanonicalCodable, Hashable, Sendable {
    public let manager: Address
    /// In chain time.
    public let expiry: Timestamp
    /// Empty for a budget. Stored here because a proposal's content is pruned.
    public let milestones: [Milestone]

    public init(manager: Address, expiry: Timestamp, milestones: [Milestone]) {
        self.manager = manager
        self.expiry = expiry
        self.milestones = milestones
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (manager, expiry) = try reader.read()
        milestones = try reader.readList(limit: StreamSchedule.tranchesMax, minimumElementSize: 25)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(manager, expiry)
        writer.writeList(milestones)
    }

    public var isGrant: Bool { !milestones.isEmpty }
}

extension StreamRecord {
    public var management: StreamManagement? {
        if case .managed(let management) = terms { management } else { nil }
    }

    /// Nil unless this is a vesting stream.
    public var advanced: Amount? {
        if case .vesting(let advanced) = terms { advanced } else { nil }
    }
}
