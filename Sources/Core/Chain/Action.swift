import Codec
import Cryptography

/// What an account asks of the ledger, as a closed list of plain values. What holders decide
/// together is a `Decision`.
public enum Action: CanonicalCodable, Hashable, Sendable {
    case transfer(to: Address, asset: AssetID, amount: Amount)
    indirect case submitProposal(ProposalDraft)
    case addDeposit(proposal: ProposalID, amount: Amount)
    indirect case castBallot(BallotCast)
    case cancelProposal(ProposalID)
    case claimDeposit(ProposalID)
    case staking(StakingAction)
    /// Takes what is due of a stream.
    case claimStream(StreamID)
    indirect case representation(RepresentationAction)
    /// Tries once more to execute a decision whose execution failed.
    case executeProposal(ProposalID)
    indirect case signPetition(PetitionSignature)
    indirect case contract(ContractAction)
    case token(TokenAction)
    case account(AccountAction)
    indirect case proposeWithDocuments(ProposalDraft, [Document])
    indirect case community(CommunityAction)
    indirect case committee(CommitteeAction)
    /// What only a proposal decides: it has a place on the wire, so that a refusal can name it.
    case misplaced(Decision)

    static let submitProposalTag: UInt32 = 1
    static let proposeWithDocumentsTag: UInt32 = 14
    static let communityTag: UInt32 = 15

    public init(from reader: inout ByteReader) throws(DecodeError) {
        try self.init(from: &reader, mayOpenMotion: true)
    }

    init(from reader: inout ByteReader, mayOpenMotion: Bool) throws(DecodeError) {
        let tag = try reader.readULEB128()
        self =
            Decision.tags.contains(tag)
            ? .misplaced(try Decision(tag: tag, from: &reader))
            : try Action(tag: tag, from: &reader, mayOpenMotion: mayOpenMotion)
    }

    /// One of an account, behind its tag.
    init(tag: UInt32, from reader: inout ByteReader, mayOpenMotion: Bool) throws(DecodeError) {
        switch tag {
        case 0:
            self = .transfer(
                to: try reader.read(), asset: try reader.read(), amount: try reader.read())
        case Action.submitProposalTag: self = .submitProposal(try reader.read())
        case 2: self = try reader.read(Self.addDeposit)
        case 3: self = .castBallot(try reader.read())
        case 4: self = .cancelProposal(try reader.read())
        case 5: self = .claimDeposit(try reader.read())
        case 6: self = .staking(try reader.read())
        case 7: self = .representation(try reader.read())
        case 8: self = .executeProposal(try reader.read())
        case 9: self = .signPetition(try reader.read())
        case 10: self = .claimStream(try reader.read())
        case 11: self = .contract(try reader.read())
        case 12: self = .token(try reader.read())
        case 13: self = .account(try reader.read())
        case Action.proposeWithDocumentsTag:
            self = .proposeWithDocuments(try reader.read(), try .read(from: &reader))
        case Action.communityTag: self = .community(try reader.read())
        case 16: self = .committee(try CommitteeAction(from: &reader, mayOpenMotion: mayOpenMotion))
        default: throw .unknownTag(type: "Action", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .transfer(let to, let asset, let amount): writer.write(Tag(0), to, asset, amount)
        case .submitProposal(let draft): writer.write(Tag(Action.submitProposalTag), draft)
        case .addDeposit(let proposal, let amount): writer.write(Tag(2), proposal, amount)
        case .castBallot(let ballot): writer.write(Tag(3), ballot)
        case .cancelProposal(let proposal): writer.write(Tag(4), proposal)
        case .claimDeposit(let proposal): writer.write(Tag(5), proposal)
        case .staking(let action): writer.write(Tag(6), action)
        case .representation(let action): writer.write(Tag(7), action)
        case .executeProposal(let proposal): writer.write(Tag(8), proposal)
        case .signPetition(let signature): writer.write(Tag(9), signature)
        case .claimStream(let stream): writer.write(Tag(10), stream)
        case .contract(let action): writer.write(Tag(11), action)
        case .token(let action): writer.write(Tag(12), action)
        case .account(let action): writer.write(Tag(13), action)
        case .proposeWithDocuments(let draft, let documents):
            writer.write(Tag(Action.proposeWithDocumentsTag), draft)
            writer.writeList(documents)
        case .community(let action): writer.write(Tag(Action.communityTag), action)
        case .committee(let action): writer.write(Tag(16), action)
        case .misplaced(let decision): writer.write(decision)
        }
    }

    /// What it proposes, with documents or without; nil for any other action.
    public var proposalDraft: ProposalDraft? {
        if case .submitProposal(let draft) = self { return draft }
        if case .proposeWithDocuments(let draft, _) = self { return draft }
        if case .community(let action) = self { return action.submission?.draft }
        return nil
    }

    public var actionType: ActionType {
        switch self {
        case .transfer: .transfer
        case .submitProposal: .submitProposal
        case .addDeposit: .addDeposit
        case .castBallot: .castBallot
        case .cancelProposal: .cancelProposal
        case .claimDeposit: .claimDeposit
        case .staking(let action): action.actionType
        case .representation: .setRepresentatives
        case .executeProposal: .executeProposal
        case .signPetition: .signPetition
        case .claimStream: .claimStream
        case .contract(let action): action.actionType
        case .token(let action): action.actionType
        case .account(let action): action.actionType
        case .proposeWithDocuments: .proposeWithDocuments
        case .community(let action): action.actionType
        case .committee(let action): action.actionType
        case .misplaced(let decision): decision.actionType
        }
    }

    /// What a refusal calls it. Receipts store these names, so one differs from the API's.
    public var name: String {
        actionType == .setRepresentatives ? "representation" : actionType.rawValue
    }

    /// Nil for a misplaced decision, which no account may sign.
    private var definition: ActionDefinition? {
        if case .misplaced = self { return nil }
        return actionType.definition
    }

    /// The first rules whose nodes can decode it; no block of older ones may have it.
    public var revision: Revision {
        if case .misplaced(let decision) = self { return decision.revision }
        let since = actionType.definition.since
        if case .committee(.open(let content, _)) = self {
            return content.actions.map(\.revision).reduce(since, max)
        }
        return proposalDraft?.decisions.map(\.revision).reduce(since, max) ?? since
    }

    /// What a session key needs for it; nil for what only signers may do.
    public var permission: Session.Permission? { definition?.permission }

    public var isAllowedInMotion: Bool { definition?.places.contains(.motion) ?? false }

    /// Whether it lets a key or a guardian act for the sender, and so needs a `rightsVersion`.
    public var changesRights: Bool { definition?.traits.contains(.changesRights) ?? false }
}
