import Codec
import Cryptography

/// Events of debate, ranked votes, managed streams, invitations and profiles.
///
/// Invitations emit no `transferred` events: a history that showed their addresses would invite
/// payments to accounts that no longer exist.
public enum CommunityEvent: CanonicalCodable, Hashable, Sendable {
    case streamPaid(StreamID, manager: Address, recipient: Address, AssetBalance)
    /// Closed, expired, recalled or fully paid.
    case streamClosed(StreamID, manager: Address, recipient: Address, returned: AssetBalance)
    case invitationCreated(InvitationID, funder: Address, key: PublicKey, Amount)
    /// The amount is what the member received after the fee.
    case invitationAccepted(InvitationID, funder: Address, key: PublicKey, member: Address, Amount)
    /// Cancelled or expired.
    case invitationReturned(InvitationID, funder: Address, key: PublicKey, Amount)
    case profileChanged(Address)
    indirect case commented(ProposalComment)
    /// A draft was submitted or revised.
    indirect case revised(ProposalRevision)
    case optionWon(ProposalID, option: UInt8)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = try reader.read(Self.streamPaid)
        case 1: self = try reader.read(Self.streamClosed)
        case 2: self = try reader.read(Self.invitationCreated)
        case 3: self = try reader.read(Self.invitationAccepted)
        case 4: self = try reader.read(Self.invitationReturned)
        case 5: self = .profileChanged(try reader.read())
        case 6: self = .commented(try reader.read())
        case 7: self = .revised(try reader.read())
        case 8: self = try reader.read(Self.optionWon)
        case let tag: throw .unknownTag(type: "CommunityEvent", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .streamPaid(let id, let manager, let recipient, let funds):
            writer.write(Tag(0), id, manager, recipient, funds)
        case .streamClosed(let id, let manager, let recipient, let funds):
            writer.write(Tag(1), id, manager, recipient, funds)
        case .invitationCreated(let id, let funder, let key, let amount):
            writer.write(Tag(2), id, funder, key, amount)
        case .invitationAccepted(let id, let funder, let key, let member, let amount):
            writer.write(Tag(3), id, funder, key, member, amount)
        case .invitationReturned(let id, let funder, let key, let amount):
            writer.write(Tag(4), id, funder, key, amount)
        case .profileChanged(let account): writer.write(Tag(5), account)
        case .commented(let comment): writer.write(Tag(6), comment)
        case .revised(let revision): writer.write(Tag(7), revision)
        case .optionWon(let id, let option): writer.write(Tag(8), id, option)
        }
    }

    var accounts: [Address] {
        switch self {
        case .streamPaid(_, let first, let second, _), .streamClosed(_, let first, let second, _),
            .invitationAccepted(_, let first, _, let second, _):
            first == second ? [first] : [first, second]
        case .invitationCreated(_, let account, _, _), .invitationReturned(_, let account, _, _),
            .profileChanged(let account):
            [account]
        case .commented(let comment): [comment.header.author]
        case .revised(let revision): [revision.content.proposer]
        case .optionWon: []
        }
    }
}
