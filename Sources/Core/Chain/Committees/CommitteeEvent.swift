import Codec
import Cryptography

/// Events of committees, motions and nominations. Their deposits emit `transferred` events.
public enum CommitteeEvent: CanonicalCodable, Hashable, Sendable {
    /// A committee was created or seated, changed its members, or lost one by resignation.
    case membersChanged(MembershipChange)
    case dissolved(committee: Address)
    case motionOpened(
        MotionID, committee: Address, author: Address, contentHash: Digest, expiry: Timestamp,
        title: String)
    case motionVoted(MotionID, committee: Address, member: Address, approves: Bool)
    /// Precedes the events of an executed motion's actions. For a voided motion, it marks the
    /// refund of the deposit.
    case motionEnded(MotionID, committee: Address, MotionStatus)
    /// A nomination, or a raise of the candidate's deposit to this total.
    case nominated(ProposalID, candidate: Address, deposit: Amount)
    case candidacyEnded(ProposalID, candidate: Address, wasDisplaced: Bool)
    /// - Parameter until: in chain time.
    case motionWaiting(MotionID, committee: Address, until: Timestamp)
    /// A suspension has enough Yes votes to hold motions.
    case motionsHeld(ProposalID, committee: Address)
    /// - Parameter until: in chain time.
    case suspended(committee: Address, until: Timestamp, voided: [MotionID])

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = .membersChanged(try reader.read())
        case 1: self = .dissolved(committee: try reader.read())
        case 2:
            self = .motionOpened(
                try reader.read(), committee: try reader.read(), author: try reader.read(),
                contentHash: try reader.read(), expiry: try reader.read(),
                title: try reader.readString(limit: MotionContent.titleBytesMax))
        case 3: self = try reader.read(Self.motionVoted)
        case 4: self = try reader.read(Self.motionEnded)
        case 5: self = try reader.read(Self.nominated)
        case 6: self = try reader.read(Self.candidacyEnded)
        case 7: self = try reader.read(Self.motionWaiting)
        case 8: self = try reader.read(Self.motionsHeld)
        case 9:
            self = .suspended(
                committee: try reader.read(), until: try reader.read(),
                voided: try reader.readList(limit: Committee.queueMax, minimumElementSize: 8))
        case let tag: throw .unknownTag(type: "CommitteeEvent", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .membersChanged(let change): writer.write(Tag(0), change)
        case .dissolved(let committee): writer.write(Tag(1), committee)
        case .motionOpened(let id, let committee, let author, let hash, let expiry, let title):
            writer.write(Tag(2), id, committee, author, hash, expiry)
            writer.writeString(title)
        case .motionVoted(let id, let committee, let member, let approves):
            writer.write(Tag(3), id, committee, member, approves)
        case .motionEnded(let id, let committee, let status):
            writer.write(Tag(4), id, committee, status)
        case .nominated(let id, let candidate, let deposit):
            writer.write(Tag(5), id, candidate, deposit)
        case .candidacyEnded(let id, let candidate, let wasDisplaced):
            writer.write(Tag(6), id, candidate, wasDisplaced)
        case .motionWaiting(let id, let committee, let end):
            writer.write(Tag(7), id, committee, end)
        case .motionsHeld(let id, let committee): writer.write(Tag(8), id, committee)
        case .suspended(let committee, let end, let voided):
            writer.write(Tag(9), committee, end)
            writer.writeList(voided)
        }
    }

    var accounts: [Address] {
        switch self {
        case .membersChanged(let change):
            [change.committee] + change.roster.members + change.removed
        case .motionOpened(_, let committee, let member, _, _, _),
            .motionVoted(_, let committee, let member, _):
            [committee, member]
        case .dissolved(let account), .motionEnded(_, let account, _),
            .nominated(_, let account, _), .candidacyEnded(_, let account, _),
            .motionWaiting(_, let account, _), .motionsHeld(_, let account),
            .suspended(let account, _, _):
            [account]
        }
    }
}

/// A committee's new members, and the members and motions that the change removed.
public struct MembershipChange: CanonicalCodable, Hashable, Sendable {
    public let committee: Address
    public let name: String
    public let isElected: Bool
    public let roster: Roster
    /// In chain time.
    public let termEnd: Timestamp?
    public let removed: [Address]
    public let voided: [MotionID]

    public init(of address: Address, from old: Committee, to roster: Roster) {
        (committee, self.roster) = (address, roster)
        (name, isElected, termEnd) = (old.name, old.isElected, old.termEnd)
        removed = old.roster.members.filter { !roster.members.contains($0) }
        voided = old.queue.map(\.motion)
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        committee = try reader.read()
        name = try reader.readString(limit: Committee.nameBytesMax)
        (isElected, roster, termEnd) = try reader.read()
        removed = try reader.readList(limit: Roster.membersMax, minimumElementSize: 32)
        voided = try reader.readList(limit: Committee.queueMax, minimumElementSize: 8)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(committee)
        writer.writeString(name)
        writer.write(isElected, roster, termEnd)
        writer.writeList(removed)
        writer.writeList(voided)
    }
}
