import Codec
import Cryptography

/// What a proposal decides, as a closed list of plain values: hashed, shown, voted on and executed
/// as the same bytes. What the ledger does with each is in a file of its name there.
public indirect enum Decision: CanonicalCodable, Hashable, Sendable {
    case setParameter(ParameterChange)
    case spend(TreasurySpend)
    case stream(StreamPlan)
    case recallStream(StreamID)
    case createAsset(AssetCreation)
    case mint(AssetMint)
    /// Lets the holders of what a slash cut claim it.
    case returnStake(EscrowID)
    case pause(ModulePause)
    case resume(PausableModule)
    /// Drops another proposal that is queued.
    case cancelQueued(ProposalID)
    case upgrade(UpgradePlan)
    /// Drops the scheduled upgrade to a version before it is active.
    case cancelUpgrade(Digest)
    /// The treasury acts as an account would.
    case contract(ContractAction)
    /// For so many milliseconds.
    case pauseContract(Address, duration: UInt64)
    case resumeContract(Address)
    case community(CommunityDecision)
    case committee(CommitteeDecision)
    /// What only an account asks for: it has a place on the wire, so that a refusal can name it.
    case misplaced(Action)

    /// Those of `Action` are below.
    static let tags: ClosedRange<UInt32> = 32...63
    static let contractTag: UInt32 = 45

    /// Proposals do not nest: inside one, the actions that propose are unknown, so that the depth
    /// of what a stranger sends is bounded by the format itself.
    public init(from reader: inout ByteReader) throws(DecodeError) {
        let tag = try reader.readULEB128()
        guard tag != Action.submitProposalTag, tag != Action.proposeWithDocumentsTag else {
            throw .unknownTag(type: "Action", tag: UInt64(tag))
        }
        guard tag != Action.communityTag else {
            self = .misplaced(.community(try CommunityAction(from: &reader, mayPropose: false)))
            return
        }
        self =
            Decision.tags.contains(tag)
            ? try Decision(tag: tag, from: &reader)
            : .misplaced(try Action(tag: tag, from: &reader, mayOpenMotion: false))
    }

    /// One of a proposal, behind its tag.
    init(tag: UInt32, from reader: inout ByteReader) throws(DecodeError) {
        switch tag {
        case 32: self = .setParameter(try reader.read())
        case 33: self = .spend(try reader.read())
        case 34: self = .stream(try reader.read())
        case 35: self = .recallStream(try reader.read())
        case 36: self = .createAsset(try reader.read())
        case 37: self = .mint(try reader.read())
        case 38: self = .returnStake(try reader.read())
        case 40: self = .pause(try reader.read())
        case 41: self = .resume(try reader.read())
        case 42: self = .cancelQueued(try reader.read())
        case 43: self = .upgrade(try reader.read())
        case 44: self = .cancelUpgrade(try reader.read())
        case Decision.contractTag: self = .contract(try reader.read())
        case 46: self = try reader.read(Self.pauseContract)
        case 47: self = .resumeContract(try reader.read())
        case 48: self = .community(try reader.read())
        case 49: self = .committee(try reader.read())
        default: throw .unknownTag(type: "Action", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .setParameter(let change): writer.write(Tag(32), change)
        case .spend(let spend): writer.write(Tag(33), spend)
        case .stream(let plan): writer.write(Tag(34), plan)
        case .recallStream(let stream): writer.write(Tag(35), stream)
        case .createAsset(let creation): writer.write(Tag(36), creation)
        case .mint(let mint): writer.write(Tag(37), mint)
        case .returnStake(let escrow): writer.write(Tag(38), escrow)
        case .pause(let pause): writer.write(Tag(40), pause)
        case .resume(let module): writer.write(Tag(41), module)
        case .cancelQueued(let proposal): writer.write(Tag(42), proposal)
        case .upgrade(let plan): writer.write(Tag(43), plan)
        case .cancelUpgrade(let version): writer.write(Tag(44), version)
        case .contract(let action): writer.write(Tag(Decision.contractTag), action)
        case .pauseContract(let contract, let duration): writer.write(Tag(46), contract, duration)
        case .resumeContract(let contract): writer.write(Tag(47), contract)
        case .community(let decision): writer.write(Tag(48), decision)
        case .committee(let decision): writer.write(Tag(49), decision)
        case .misplaced(let action): writer.write(action)
        }
    }

    public var actionType: ActionType {
        switch self {
        case .setParameter: .setParameter
        case .spend: .spend
        case .stream: .stream
        case .recallStream: .recallStream
        case .createAsset: .createAsset
        case .mint: .mint
        case .returnStake: .returnStake
        case .pause: .pause
        case .resume: .resume
        case .cancelQueued: .cancelQueued
        case .upgrade: .upgrade
        case .cancelUpgrade: .cancelUpgrade
        case .contract(let action): action.actionType
        case .pauseContract: .pauseContract
        case .resumeContract: .resumeContract
        case .community(let decision): decision.actionType
        case .committee(let decision): decision.actionType
        case .misplaced(let action): action.actionType
        }
    }

    /// As the API and refusals call it.
    public var name: String {
        if case .misplaced(let action) = self { return action.name }
        return actionType.rawValue
    }

    /// The first rules whose nodes can decode it. Some fields have values that came later.
    public var revision: Revision {
        if case .misplaced(let action) = self { return action.revision }
        if case .stream(let plan) = self, plan.isRelative { return .three }
        if case .pause(let pause) = self { return pause.module.revision }
        if case .resume(let module) = self { return module.revision }
        return actionType.definition.since
    }
}
