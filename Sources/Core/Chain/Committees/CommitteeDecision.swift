import Codec
import Cryptography

/// Replaces the members of an elected committee, and creates it if it does not exist.
public enum CommitteeDecision: CanonicalCodable, Hashable, Sendable {
    case appoint(Appointment)
    /// Must be the only decision of a draft, whose discussion is the nomination period.
    case elect(ElectionPlan)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = .appoint(try reader.read())
        case 1: self = .elect(try reader.read())
        case let tag: throw .unknownTag(type: "CommitteeDecision", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .appoint(let appointment): writer.write(Tag(0), appointment)
        case .elect(let plan): writer.write(Tag(1), plan)
        }
    }

    public var actionType: ActionType {
        switch self {
        case .appoint: .appointCommittee
        case .elect: .electCommittee
        }
    }

    public var name: String { actionType.rawValue }

    public var committee: Address {
        switch self {
        case .appoint(let appointment): appointment.committee
        case .elect(let plan): Committee.address(electedAs: plan.name)
        }
    }
}

/// The members of an elected committee, as a proposal or the genesis names them.
public struct Appointment: CanonicalCodable, Hashable, Sendable {
    public let name: String
    public let roster: Roster
    /// Milliseconds from the seating; 0 for no limit.
    public let term: UInt64

    public init(name: String, roster: Roster, term: UInt64 = 0) {
        (self.name, self.roster, self.term) = (name, roster, term)
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        name = try reader.readString(limit: Committee.nameBytesMax)
        (roster, term) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeString(name)
        writer.write(roster, term)
    }

    public var committee: Address { Committee.address(electedAs: name) }
}
