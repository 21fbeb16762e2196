import Codec
import Cryptography

/// Actions for committees, motions and elections (<doc:Committees>).
public enum CommitteeAction: CanonicalCodable, Hashable, Sendable {
    /// Creates a self-governed committee.
    case create(name: String, Roster)
    /// Only in a motion of a self-governed committee.
    case setMembers(Roster)
    /// Only as the last action in a motion of a self-governed committee.
    case dissolve
    case resign(committee: Address)
    /// Counts as the author's approval. The lifetime is in milliseconds.
    case open(MotionContent, lifetime: UInt64)
    case approve(MotionID, contentHash: Digest)
    case reject(MotionID, contentHash: Digest)
    case execute(MotionID, contentHash: Digest)
    case withdraw(MotionID)
    /// Nominates the sender, or raises the sender's deposit to this total.
    case stand(ProposalID, deposit: Amount)
    case withdrawCandidacy(ProposalID)
    case castAllocation(AllocationCast)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        try self.init(from: &reader, mayOpenMotion: true)
    }

    /// - Parameter mayOpenMotion: false inside a motion or proposal, which bounds the depth.
    init(from reader: inout ByteReader, mayOpenMotion: Bool) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0:
            self = .create(
                name: try reader.readString(limit: Committee.nameBytesMax), try reader.read())
        case 1: self = .setMembers(try reader.read())
        case 2: self = .dissolve
        case 3: self = .resign(committee: try reader.read())
        case 4 where mayOpenMotion: self = try reader.read(Self.open)
        case 5: self = try reader.read(Self.approve)
        case 6: self = try reader.read(Self.reject)
        case 7: self = try reader.read(Self.execute)
        case 8: self = .withdraw(try reader.read())
        case 9: self = try reader.read(Self.stand)
        case 10: self = .withdrawCandidacy(try reader.read())
        case 11: self = .castAllocation(try reader.read())
        case let tag: throw .unknownTag(type: "CommitteeAction", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .create(let name, let roster):
            writer.write(Tag(0))
            writer.writeString(name)
            writer.write(roster)
        case .setMembers(let roster): writer.write(Tag(1), roster)
        case .dissolve: writer.write(Tag(2))
        case .resign(let committee): writer.write(Tag(3), committee)
        case .open(let content, let lifetime): writer.write(Tag(4), content, lifetime)
        case .approve(let id, let hash): writer.write(Tag(5), id, hash)
        case .reject(let id, let hash): writer.write(Tag(6), id, hash)
        case .execute(let id, let hash): writer.write(Tag(7), id, hash)
        case .withdraw(let id): writer.write(Tag(8), id)
        case .stand(let id, let deposit): writer.write(Tag(9), id, deposit)
        case .withdrawCandidacy(let id): writer.write(Tag(10), id)
        case .castAllocation(let cast): writer.write(Tag(11), cast)
        }
    }

    public var actionType: ActionType {
        switch self {
        case .create: .createCommittee
        case .setMembers: .setMembers
        case .dissolve: .dissolveCommittee
        case .resign: .resign
        case .open: .openMotion
        case .approve: .approveMotion
        case .reject: .rejectMotion
        case .execute: .executeMotion
        case .withdraw: .withdrawMotion
        case .stand: .stand
        case .withdrawCandidacy: .withdrawCandidacy
        case .castAllocation: .castAllocation
        }
    }

    public var name: String { actionType.rawValue }
}
