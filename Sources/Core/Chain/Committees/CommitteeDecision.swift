import Codec
import Cryptography

/// Seats an elected committee, which creates it if it does not exist, or suspends one.
public enum CommitteeDecision: CanonicalCodable, Hashable, Sendable {
    case appoint(Appointment)
    /// Must be the only decision of a draft, whose discussion is the nomination period.
    case elect(ElectionPlan)
    /// Must be its proposal's only decision.
    case suspend(name: String)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = .appoint(try reader.read())
        case 1: self = .elect(try reader.read())
        case 2: self = .suspend(name: try reader.readString(limit: Committee.nameBytesMax))
        case let tag: throw .unknownTag(type: "CommitteeDecision", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .appoint(let appointment): writer.write(Tag(0), appointment)
        case .elect(let plan): writer.write(Tag(1), plan)
        case .suspend(let name):
            writer.write(Tag(2))
            writer.writeString(name)
        }
    }

    public var actionType: ActionType {
        switch self {
        case .appoint: .appointCommittee
        case .elect: .electCommittee
        case .suspend: .suspendCommittee
        }
    }

    public var name: String { actionType.rawValue }

    public var committee: Address {
        switch self {
        case .appoint(let appointment): appointment.committee
        case .elect(let plan): Committee.address(electedAs: plan.name)
        case .suspend(let name): Committee.address(electedAs: name)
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

extension Decision {
    /// The committee that this appoints or elects.
    public var seatedCommittee: Address? {
        guard case .committee(let decision) = self, decision.actionType != .suspendCommittee else {
            return nil
        }
        return decision.committee
    }
}
