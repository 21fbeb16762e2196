import Codec
import Cryptography

/// Actions on budgets, grants, vesting, invitations and profiles (<doc:Community>).
public enum CommunityAction: CanonicalCodable, Hashable, Sendable {
    /// With `paidBefore`, it fails unless the stream has paid exactly that much so far.
    case payFromStream(StreamID, to: Address, AssetBalance, paidBefore: Amount?)
    case closeStream(StreamID)
    case delegateFromStream(StreamID, validator: Address, amount: Amount)
    /// The lifetime is in milliseconds.
    case createInvitation(key: PublicKey, amount: Amount, lifetime: UInt64)
    case cancelInvitation(InvitationID)
    /// Must be the first action of a transaction whose fee payer is the invitation.
    case acceptInvitation(InvitationID)
    /// An empty profile removes the sender's profile.
    case setProfile(PublicProfile)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = try reader.read(Self.payFromStream)
        case 1: self = .closeStream(try reader.read())
        case 2: self = try reader.read(Self.delegateFromStream)
        case 3: self = try reader.read(Self.createInvitation)
        case 4: self = .cancelInvitation(try reader.read())
        case 5: self = .acceptInvitation(try reader.read())
        case 6: self = .setProfile(try reader.read())
        case let tag: throw .unknownTag(type: "CommunityAction", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .payFromStream(let id, let recipient, let funds, let paidBefore):
            writer.write(Tag(0), id, recipient, funds, paidBefore)
        case .closeStream(let id): writer.write(Tag(1), id)
        case .delegateFromStream(let id, let validator, let amount):
            writer.write(Tag(2), id, validator, amount)
        case .createInvitation(let key, let amount, let lifetime):
            writer.write(Tag(3), key, amount, lifetime)
        case .cancelInvitation(let id): writer.write(Tag(4), id)
        case .acceptInvitation(let id): writer.write(Tag(5), id)
        case .setProfile(let profile): writer.write(Tag(6), profile)
        }
    }

    public var name: String {
        switch self {
        case .payFromStream: "payFromStream"
        case .closeStream: "closeStream"
        case .delegateFromStream: "delegateFromStream"
        case .createInvitation: "createInvitation"
        case .cancelInvitation: "cancelInvitation"
        case .acceptInvitation: "acceptInvitation"
        case .setProfile: "setProfile"
        }
    }

    var pausableModule: PausableModule? {
        switch self {
        case .payFromStream, .delegateFromStream: .streams
        case .createInvitation, .acceptInvitation: .transfers
        case .closeStream, .cancelInvitation, .setProfile: nil
        }
    }

    var activity: Activity {
        switch self {
        case .payFromStream, .closeStream: .transfers
        case .createInvitation, .cancelInvitation, .acceptInvitation: .transfers
        case .delegateFromStream: .stake
        case .setProfile: .votes
        }
    }
}
