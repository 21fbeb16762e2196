import Chain
import Cryptography

/// What an account asks for, or what a proposal decides: both are called actions here.
public enum ActionJSON: Codable, Sendable {
    // What accounts ask for.
    case transfer(to: AddressJSON, asset: AssetID, amount: Amount)
    case submitProposal(
        title: String, body: String, actions: [ActionJSON], conditions: [ConditionJSON],
        deposit: Amount)
    case addDeposit(proposal: ProposalID, amount: Amount)
    case castBallot(
        proposal: ProposalID, contentHash: Digest, weights: WeightsJSON, reason: String)
    case cancelProposal(proposal: ProposalID)
    case claimDeposit(proposal: ProposalID)
    case executeProposal(proposal: ProposalID)
    case signPetition(proposal: ProposalID, kind: Name<PetitionKind>)
    case setRepresentatives(topic: Name<TopicGroup>, representatives: [RepresentativeJSON])
    case claimStream(stream: StreamID)
    case setAuthority(keys: [WeightedKeyJSON], threshold: UInt32)

    // The same with stake; commissions are in basis points. Release 0.1 left out the proofs that
    // the secrets of consensus keys are known.
    case createValidator(
        consensusKey: PublicKey, proof: Nullable<Signature>, profile: ProfileJSON,
        commission: UInt16, selfBond: Amount)
    /// null leaves it.
    case editValidator(profile: Nullable<ProfileJSON>, commission: Nullable<UInt16>)
    case unjail
    case leaveValidator
    case rotateKey(consensusKey: PublicKey, proof: Nullable<Signature>)
    case delegate(validator: AddressJSON, amount: Amount)
    case undelegate(from: PlaceJSON, amount: StakeAmountJSON)
    case cancelUnbonding(
        validator: AddressJSON, exitEpoch: Epoch, origin: Nullable<OriginJSON>,
        amount: StakeAmountJSON)
    case redelegate(from: PlaceJSON, to: AddressJSON, amount: StakeAmountJSON)
    case setStakeMode(validator: AddressJSON, mode: Name<StakeMode>)
    case claimStake
    case claimReturn(escrow: EscrowID)

    // The same with tokens.
    case createToken(
        name: String, symbol: String, decimals: UInt8, minter: Nullable<AddressJSON>,
        amount: Amount)
    case mintToken(asset: AssetID, amount: Amount, recipient: AddressJSON)
    case burnToken(asset: AssetID, amount: Amount)
    case setMinter(asset: AssetID, minter: Nullable<AddressJSON>)

    // The same with contracts; in a proposal the treasury asks for it.
    case storeCode(image: BytesJSON)
    case createContract(
        code: Digest, keeper: Nullable<AddressJSON>, arguments: BytesJSON,
        payments: [CallPaymentJSON], depositMax: Amount)
    case callContract(
        contract: AddressJSON, code: Nullable<Digest>, method: String, arguments: BytesJSON,
        payments: [CallPaymentJSON], depositMax: Amount)
    case migrateContract(
        contract: AddressJSON, code: Digest, arguments: BytesJSON, depositMax: Amount)
    case setKeeper(contract: AddressJSON, keeper: Nullable<AddressJSON>)

    // What proposals decide.
    /// What is expected is null if it does not matter what the value replaces.
    case setParameter(
        name: String, value: ParameterValueJSON, expected: Nullable<ParameterValueJSON>,
        text: String, expectedText: Nullable<String>)
    case spend(payments: [PaymentJSON])
    case stream(recipient: AddressJSON, asset: AssetID, schedule: ScheduleJSON)
    case recallStream(stream: StreamID)
    case createAsset(
        name: String, symbol: String, decimals: UInt8, mintAuthority: String,
        supply: [AllotmentJSON])
    case mint(asset: AssetID, amount: Amount, recipient: AddressJSON)
    case returnStake(escrow: EscrowID)
    case upgrade(name: String, version: Digest, firstEpoch: Epoch, lastEpoch: Epoch)
    case cancelUpgrade(version: Digest)
    /// The duration is in milliseconds.
    case pause(module: Name<PausableModule>, duration: Number)
    case resume(module: Name<PausableModule>)
    case cancelQueued(proposal: ProposalID)
    case pauseContract(contract: AddressJSON, duration: Number)
    case resumeContract(contract: AddressJSON)

    case unknown([String: AnyJSON])

    enum CodingKeys: String, CodingKey, CaseIterable {
        case transfer, submitProposal, addDeposit, castBallot, cancelProposal, claimDeposit
        case executeProposal, signPetition, setRepresentatives, claimStream, createValidator
        case editValidator, unjail, leaveValidator, rotateKey, delegate, undelegate
        case cancelUnbonding, redelegate, setStakeMode, claimStake, claimReturn, setParameter
        case spend, stream, recallStream, createAsset, mint, returnStake, upgrade, cancelUpgrade
        case pause, resume, cancelQueued, createToken, mintToken, burnToken, setMinter, storeCode
        case createContract, callContract, migrateContract, setKeeper, pauseContract
        case resumeContract, setAuthority, unknown = "*"
    }
}

extension Decoder {
    func container(
        keyedBy keys: ActionJSON.CodingKeys.Type
    ) throws -> KeyedDecodingContainer<ActionJSON.CodingKeys> { try form(keys) }
}

extension Encoder {
    func container(
        keyedBy keys: ActionJSON.CodingKeys.Type
    ) -> KeyedEncodingContainer<ActionJSON.CodingKeys> { form(keys) }
}

/// What must be true when a proposal is executed.
public enum ConditionJSON: Codable, Sendable {
    case treasuryAtLeast(asset: AssetID, amount: Amount)
    case heightAtMost(height: Height)
    case executed(proposal: ProposalID)
    case unknown([String: AnyJSON])

    enum CodingKeys: String, CodingKey, CaseIterable {
        case treasuryAtLeast, heightAtMost, executed, unknown = "*"
    }

    init(_ condition: ProposalCondition) {
        switch condition {
        case .treasuryAtLeast(let asset, let amount):
            self = .treasuryAtLeast(asset: asset, amount: amount)
        case .heightAtMost(let height): self = .heightAtMost(height: height)
        case .executed(let id): self = .executed(proposal: id)
        }
    }
}

extension Decoder {
    func container(
        keyedBy keys: ConditionJSON.CodingKeys.Type
    ) throws -> KeyedDecodingContainer<ConditionJSON.CodingKeys> { try form(keys) }
}

extension Encoder {
    func container(
        keyedBy keys: ConditionJSON.CodingKeys.Type
    ) -> KeyedEncodingContainer<ConditionJSON.CodingKeys> { form(keys) }
}

// MARK: Parts of actions

/// How a ballot splits its power, in basis points.
public struct WeightsJSON: Codable, Hashable, Sendable {
    public let yes: UInt16
    public let no: UInt16
    public let abstain: UInt16
    public let veto: UInt16

    init(_ weights: BallotWeights) {
        yes = weights.yes
        no = weights.no
        abstain = weights.abstain
        veto = weights.veto
    }
}

/// Who votes with a part of another one's stake; the weight in basis points.
public struct RepresentativeJSON: Codable, Sendable {
    public let account: AddressJSON
    public let weight: UInt16
}

public struct PaymentJSON: Codable, Sendable {
    public let recipient: AddressJSON
    public let asset: AssetID
    public let amount: Amount
}

/// What an account gets of a new asset.
public struct AllotmentJSON: Codable, Sendable {
    public let recipient: AddressJSON
    public let amount: Amount
}

/// Where stake rests, or rested, that an action names.
public struct PlaceJSON: Codable, Sendable {
    public let validator: AddressJSON
    /// Of stake that moved and is still liable for the validator that it left.
    public let origin: OriginJSON?

    init(_ place: StakePlace, _ chain: ChainDescription) {
        validator = chain.text(place.validator)
        if case .lot(let id) = place {
            origin = OriginJSON(id.origin, chain)
        } else {
            origin = nil
        }
    }
}

public struct OriginJSON: Codable, Sendable {
    public let validator: AddressJSON
    public let exitEpoch: Epoch

    init(_ origin: StakeOrigin, _ chain: ChainDescription) {
        validator = chain.text(origin.validator)
        exitEpoch = origin.exit
    }
}

/// A number of base units, or `all`.
public struct StakeAmountJSON: TextForm, Hashable {
    public static var form: String { "an amount, or all" }
    public static var schema: AnyJSON { ["type": "string", "pattern": "^([0-9]+|all)$"] }
    public static var example: String { "all" }
    /// nil for all.
    public let tokens: Amount?

    init(_ amount: StakeAmount) {
        switch amount {
        case .all: tokens = nil
        case .tokens(let amount): tokens = amount
        }
    }

    public init?(form text: String) {
        tokens = Amount(form: text)
        guard tokens != nil || text == "all" else { return nil }
    }

    public var formText: String { tokens?.formText ?? "all" }
}

public struct ProfileJSON: Codable, Sendable {
    public let networkKey: PublicKey
    public let endpoint: String
    public let moniker: String
    public let website: String
    public let contact: String

    init(_ profile: ValidatorProfile) {
        networkKey = profile.networkKey
        endpoint = profile.endpoint
        moniker = profile.moniker
        website = profile.website
        contact = profile.contact
    }
}
