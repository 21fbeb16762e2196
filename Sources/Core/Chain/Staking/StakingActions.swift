import Codec
import Cryptography

/// A consensus key with the proof that its secret is known: a signature over
/// `GenesisEntry.proofBytes`.
public struct ProvenKey: CanonicalCodable, Hashable, Sendable {
    public let key: PublicKey
    public let proof: Signature

    public init(key: PublicKey, proof: Signature) {
        self.key = key
        self.proof = proof
    }

    /// Proves the possession of a key.
    public init(
        _ key: borrowing SigningKey, chainID: ChainID, operatorAddress: Address
    ) {
        self.key = key.publicKey
        proof = key.sign(
            GenesisEntry.proofBytes(
                chainID: chainID, operatorAddress: operatorAddress, key: key.publicKey))
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (key, proof) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(key, proof)
    }

    public func isValid(chainID: ChainID, operatorAddress: Address) -> Bool {
        key.isValid(
            proof,
            for: GenesisEntry.proofBytes(
                chainID: chainID, operatorAddress: operatorAddress, key: key))
    }
}

/// Who a validator is and where its node listens.
public struct ValidatorProfile: CanonicalCodable, Hashable, Sendable {
    public static let websiteBytesMax = 128
    public static let contactBytesMax = 128

    public var networkKey: PublicKey
    /// `host:port`, or empty.
    public var endpoint: String
    /// The name that people see.
    public var moniker: String
    /// May be empty.
    public var website: String
    /// May be empty.
    public var contact: String

    public init(
        networkKey: PublicKey, endpoint: String, moniker: String, website: String = "",
        contact: String = ""
    ) {
        self.networkKey = networkKey
        self.endpoint = endpoint
        self.moniker = moniker
        self.website = website
        self.contact = contact
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        networkKey = try PublicKey(from: &reader)
        endpoint = try reader.readString(limit: GenesisEntry.endpointBytesMax)
        moniker = try reader.readString(limit: GenesisEntry.monikerBytesMax)
        website = try reader.readString(limit: ValidatorProfile.websiteBytesMax)
        contact = try reader.readString(limit: ValidatorProfile.contactBytesMax)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(networkKey)
        writer.writeString(endpoint)
        writer.writeString(moniker)
        writer.writeString(website)
        writer.writeString(contact)
    }

    /// What two monikers have in common that people take for the same name: capitals of ASCII and
    /// spaces tell nobody apart.
    public static func likeness(of moniker: String) -> String {
        let bytes = moniker.utf8.filter { $0 != UInt8(ascii: " ") }
        return String(
            decoding: bytes.map { (65...90).contains($0) ? $0 + 32 : $0 }, as: UTF8.self)
    }

    public enum Field: String, Sendable {
        case networkKey, endpoint, moniker, website, contact
    }

    /// The first field that is not well formed; nil if all are.
    public func brokenField(_ revision: Revision) -> Field? {
        if !networkKey.isMainSubgroupPoint { return .networkKey }
        if !isEndpoint(endpoint, revision) { return .endpoint }
        if !isPlainText(moniker, bytesMax: GenesisEntry.monikerBytesMax) { return .moniker }
        return [(Field.website, website), (.contact, contact)].first { _, text in
            !text.isEmpty && !isPlainText(text, bytesMax: ValidatorProfile.websiteBytesMax)
        }?.0
    }
}

/// A new validator; the account that sends it becomes the operator.
public struct ValidatorDraft: CanonicalCodable, Hashable, Sendable {
    public let consensusKey: ProvenKey
    public let profile: ValidatorProfile
    /// In basis points.
    public let commission: UInt16
    /// The first deposit into its pool.
    public let selfBond: Amount

    public init(
        consensusKey: ProvenKey, profile: ValidatorProfile, commission: UInt16, selfBond: Amount
    ) {
        self.consensusKey = consensusKey
        self.profile = profile
        self.commission = commission
        self.selfBond = selfBond
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (consensusKey, profile, commission, selfBond) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(consensusKey, profile, commission, selfBond)
    }
}

/// What an operator changes; nil leaves it.
public struct ValidatorEdit: CanonicalCodable, Hashable, Sendable {
    public let profile: ValidatorProfile?
    /// In basis points.
    public let commission: UInt16?

    public init(profile: ValidatorProfile? = nil, commission: UInt16? = nil) {
        self.profile = profile
        self.commission = commission
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (profile, commission) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(profile, commission)
    }
}

/// What accounts do with stake. Every action acts on the sender's own stake, or on the validator
/// whose operator the sender is.
public indirect enum StakingAction: CanonicalCodable, Hashable, Sendable {
    case createValidator(ValidatorDraft)
    case editValidator(ValidatorEdit)
    case unjail
    /// Gives up for good: the self-bond unbonds.
    case leave
    case rotateKey(ProvenKey)
    case delegate(validator: Address, amount: Amount)
    case undelegate(from: StakePlace, amount: StakeAmount)
    /// Takes back an exit before it is paid.
    case cancel(BucketID, amount: StakeAmount)
    case redelegate(from: StakePlace, to: Address, amount: StakeAmount)
    case setMode(validator: Address, StakeMode)
    /// Pays the rewards of all positions that are paid them.
    case claim
    /// Pays what a slash had cut of the sender's stake, after holders decided to return it.
    case claimReturn(EscrowID)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = .createValidator(try reader.read())
        case 1: self = .editValidator(try reader.read())
        case 2: self = .unjail
        case 3: self = .leave
        case 4: self = .rotateKey(try reader.read())
        case 5: self = try reader.read(Self.delegate)
        case 6: self = try reader.read(Self.undelegate)
        case 7: self = try reader.read(Self.cancel)
        case 8: self = try reader.read(Self.redelegate)
        case 9: self = try reader.read(Self.setMode)
        case 10: self = .claim
        case 11: self = .claimReturn(try reader.read())
        case let tag: throw .unknownTag(type: "StakingAction", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .createValidator(let draft): writer.write(Tag(0), draft)
        case .editValidator(let edit): writer.write(Tag(1), edit)
        case .unjail: writer.writeULEB128(2)
        case .leave: writer.writeULEB128(3)
        case .rotateKey(let key): writer.write(Tag(4), key)
        case .delegate(let validator, let amount): writer.write(Tag(5), validator, amount)
        case .undelegate(let place, let amount): writer.write(Tag(6), place, amount)
        case .cancel(let bucket, let amount): writer.write(Tag(7), bucket, amount)
        case .redelegate(let place, let validator, let amount):
            writer.write(Tag(8), place, validator, amount)
        case .setMode(let validator, let mode): writer.write(Tag(9), validator, mode)
        case .claim: writer.writeULEB128(10)
        case .claimReturn(let escrow): writer.write(Tag(11), escrow)
        }
    }

    public var actionType: ActionType {
        switch self {
        case .createValidator: .createValidator
        case .editValidator: .editValidator
        case .unjail: .unjail
        case .leave: .leaveValidator
        case .rotateKey: .rotateKey
        case .delegate: .delegate
        case .undelegate: .undelegate
        case .cancel: .cancelUnbonding
        case .redelegate: .redelegate
        case .setMode: .setStakeMode
        case .claim: .claimStake
        case .claimReturn: .claimReturn
        }
    }

    public var name: String { actionType.rawValue }
}
