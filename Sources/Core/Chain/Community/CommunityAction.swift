import Codec
import Cryptography

/// Actions for debate, ranked votes, funding, invitations and profiles (<doc:Community>).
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
    /// With a discussion of more than 0 milliseconds, the proposal starts as a draft.
    case propose(ProposalSubmission, discussion: UInt64)
    case revise(ProposalID, ProposalSubmission)
    case comment(CommentPost)
    case castRanking(RankingCast)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        try self.init(from: &reader, mayPropose: true)
    }

    /// - Parameter mayPropose: false inside a proposal, which bounds the depth of decoding.
    init(from reader: inout ByteReader, mayPropose: Bool) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = try reader.read(Self.payFromStream)
        case 1: self = .closeStream(try reader.read())
        case 2: self = try reader.read(Self.delegateFromStream)
        case 3: self = try reader.read(Self.createInvitation)
        case 4: self = .cancelInvitation(try reader.read())
        case 5: self = .acceptInvitation(try reader.read())
        case 6: self = .setProfile(try reader.read())
        case 7 where mayPropose: self = try reader.read(Self.propose)
        case 8 where mayPropose: self = try reader.read(Self.revise)
        case 9: self = .comment(try reader.read())
        case 10: self = .castRanking(try reader.read())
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
        case .propose(let submission, let discussion): writer.write(Tag(7), submission, discussion)
        case .revise(let id, let submission): writer.write(Tag(8), id, submission)
        case .comment(let post): writer.write(Tag(9), post)
        case .castRanking(let cast): writer.write(Tag(10), cast)
        }
    }

    public var submission: ProposalSubmission? {
        if case .propose(let submission, _) = self { return submission }
        if case .revise(_, let submission) = self { return submission }
        return nil
    }

    public var actionType: ActionType {
        switch self {
        case .payFromStream: .payFromStream
        case .closeStream: .closeStream
        case .delegateFromStream: .delegateFromStream
        case .createInvitation: .createInvitation
        case .cancelInvitation: .cancelInvitation
        case .acceptInvitation: .acceptInvitation
        case .setProfile: .setProfile
        case .propose: .propose
        case .revise: .reviseProposal
        case .comment: .comment
        case .castRanking: .castRanking
        }
    }

    public var name: String { actionType.rawValue }

    var pausableModule: PausableModule? {
        switch self {
        case .payFromStream, .delegateFromStream: .streams
        case .createInvitation, .acceptInvitation: .transfers
        case .closeStream, .cancelInvitation, .setProfile: nil
        case .propose, .revise, .comment, .castRanking: nil
        }
    }

    var activity: Activity {
        switch self {
        case .payFromStream, .closeStream: .transfers
        case .createInvitation, .cancelInvitation, .acceptInvitation: .transfers
        case .delegateFromStream: .stake
        case .setProfile, .propose, .revise, .comment, .castRanking: .votes
        }
    }
}
