import Codec
import Cryptography

/// A rule that a genesis breaks, with the place in the file.
public struct GenesisProblem: Error, Hashable, Sendable, CustomStringConvertible {
    /// As in `validators[2].selfBond`; empty for the whole.
    public let path: String
    public let message: String

    public init(_ path: String, _ message: String) {
        self.path = path
        self.message = message
    }

    public var description: String { path.isEmpty ? message : "\(path): \(message)" }
}

/// An account that has something from the first block on.
public struct GenesisAccount: CanonicalCodable, Hashable, Sendable {
    public static let nameBytesMax = 32
    public static let balancesMax = 16

    public let address: Address
    public let balances: [AssetBalance]
    /// Development chains only, whose keys are public.
    public let name: String?

    public init(address: Address, balances: [AssetBalance], name: String? = nil) {
        self.address = address
        self.balances = balances
        self.name = name
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        address = try Address(from: &reader)
        balances = try reader.readList(limit: GenesisAccount.balancesMax, minimumElementSize: 16)
        name = try reader.readBool() ? reader.readString(limit: GenesisAccount.nameBytesMax) : nil
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(address)
        writer.writeList(balances)
        writer.write(name != nil)
        if let name {
            writer.writeString(name)
        }
    }
}

/// Who signs for an account of the genesis, in place of the key that its address may be made of.
public struct GenesisAuthority: CanonicalCodable, Hashable, Sendable {
    public let address: Address
    public let custody: Custody

    public init(address: Address, custody: Custody) {
        self.address = address
        self.custody = custody
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (address, custody) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(address, custody)
    }
}

/// Stake of somebody else behind a validator from the first block on.
public struct GenesisDelegation: CanonicalCodable, Hashable, Sendable {
    public let delegator: Address
    /// The operator's address.
    public let validator: Address
    /// In base units of the native asset; new tokens, beside the delegator's balance.
    public let amount: Amount

    public init(delegator: Address, validator: Address, amount: Amount) {
        self.delegator = delegator
        self.validator = validator
        self.amount = amount
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (delegator, validator, amount) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(delegator, validator, amount)
    }
}

/// What a chain starts from (<doc:StateAndEncoding#Genesis>). Its hash is over this value's
/// encoding, so that the form of the file does not matter; the hash is bound into every signature
/// made on the chain.
///
/// A decoded or parsed genesis has the right form and nothing more: `check` says what is wrong.
public struct Genesis: CanonicalCodable, Hashable, Sendable {
    /// 100,000 members, and room for operators and committees. Invitations count as accounts.
    public static let accountsMax = 101_000
    public static let delegationsMax = 100_000
    /// The first value is the default, and the only one before version 7.
    public static let selfBondMultiples: ClosedRange<UInt64> = 20...100

    public var chainID: ChainID
    /// The rules that the chain begins with.
    public var revision: Revision
    /// The most stake that a validator can carry, in multiples of its self-bond. No vote changes
    /// it, because lowering it would hand consensus to whoever bonds the most.
    public var selfBondMultiple = Genesis.selfBondMultiples.lowerBound
    public var time: Timestamp
    /// Of addresses in text: `alth`.
    public var prefix: String
    public var nativeAsset: Asset
    public var parameters: Parameters
    public var accounts: [GenesisAccount]
    public var treasury: [AssetBalance]
    public var validators: [GenesisEntry]
    public var delegations: [GenesisDelegation]
    /// In the order of the accounts.
    public var authorities: [GenesisAuthority] = []
    public var vesting: [GenesisVesting] = []
    public var community = PublicProfile()
    /// Numbered from 1 in this order.
    public var invitations: [GenesisInvitation] = []
    /// Elected committees, whose terms count from the genesis time.
    public var committees: [Appointment] = []
    /// Nil for a chain that begins with nothing but this file.
    public var continuation: Continuation?

    public init(
        chainID: ChainID, revision: Revision, time: Timestamp, prefix: String,
        nativeAsset: Asset, parameters: Parameters, accounts: [GenesisAccount] = [],
        treasury: [AssetBalance] = [], validators: [GenesisEntry] = [],
        delegations: [GenesisDelegation] = []
    ) {
        self.chainID = chainID
        self.revision = revision
        self.time = time
        self.prefix = prefix
        self.nativeAsset = nativeAsset
        self.parameters = parameters
        self.accounts = accounts
        self.treasury = treasury
        self.validators = validators
        self.delegations = delegations
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (chainID, time) = try reader.read()
        prefix = try reader.readString(limit: Genesis.prefixBytesMax)
        (nativeAsset, parameters) = try reader.read()
        accounts = try reader.readList(limit: Genesis.accountsMax, minimumElementSize: 34)
        treasury = try reader.readList(
            limit: GenesisAccount.balancesMax, minimumElementSize: 16)
        validators = try reader.readList(limit: Limits.validatorsMax, minimumElementSize: 236)
        delegations = try reader.readList(limit: Genesis.delegationsMax, minimumElementSize: 72)
        // Revision one stands nowhere, so that its files keep their hashes.
        revision = .one
        guard reader.remaining > 0 else { return }
        let name = try reader.readString(limit: UpgradePlan.nameBytesMax)
        guard let named = Revision(name: name), named > .one || reader.remaining > 0 else {
            throw .invalidValue(type: "Revision")
        }
        revision = named
        if named.hasSelfBondMultiple { selfBondMultiple = try reader.read() }
        guard reader.remaining > 0 else { return }
        // A genesis that continues a chain has no accounts, so that one place serves both.
        guard !accounts.isEmpty else {
            continuation = try Continuation(from: &reader)
            return
        }
        authorities = try reader.readList(limit: accounts.count, minimumElementSize: 38)
        guard authorities.isEmpty || reader.remaining > 0 else { return }
        vesting = try reader.readList(limit: GenesisVesting.countMax, minimumElementSize: 64)
        community = try reader.read()
        if reader.remaining > 0 {
            invitations = try reader.readList(limit: Genesis.accountsMax, minimumElementSize: 48)
            guard !invitations.isEmpty || reader.remaining > 0 else {
                throw .invalidValue(type: "Genesis.invitations")
            }
        }
        if reader.remaining > 0 {
            committees = try reader.readList(limit: Genesis.committeesMax, minimumElementSize: 11)
            guard !committees.isEmpty else { throw .invalidValue(type: "Genesis.committees") }
        }
        guard hasCommunitySection else { throw .invalidValue(type: "Genesis.community") }
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(chainID, time)
        writer.writeString(prefix)
        writer.write(nativeAsset, parameters)
        writer.writeList(accounts)
        writer.writeList(treasury)
        writer.writeList(validators)
        writer.writeList(delegations)
        if revision > .one || continuation != nil || !authorities.isEmpty || hasCommunitySection {
            writer.writeString(revision.name)
        }
        if revision.hasSelfBondMultiple { writer.write(selfBondMultiple) }
        if !authorities.isEmpty || hasCommunitySection { writer.writeList(authorities) }
        if hasCommunitySection {
            writer.writeList(vesting)
            writer.write(community)
            if !invitations.isEmpty || !committees.isEmpty { writer.writeList(invitations) }
            if !committees.isEmpty { writer.writeList(committees) }
        }
        continuation?.encode(into: &writer)
    }

    /// What everybody compares.
    public var hash: Digest { Digest(.genesis, encoding: self) }

    /// Main, test or development: as the parameters were made for.
    public var kind: ChainKind { parameters.kind }

    /// The block that the first block builds on.
    public var summary: BlockSummary {
        BlockSummary(hash: hash, height: height, view: .zero, timestamp: time)
    }

    /// That of `summary`, without the work of its hash.
    public var height: Height { continuation?.height.advanced(by: 1) ?? .genesis }

    /// The epoch of the first block.
    public var firstEpoch: Epoch { continuation?.firstEpoch ?? .zero }

    /// Where the first validators listen, or nothing for one that tells nobody.
    public var endpoints: [String] {
        continuation?.seats.map(\.endpoint) ?? validators.map(\.endpoint)
    }

    public var facts: ChainFacts {
        ChainFacts(
            chainID: chainID, genesisHash: hash, time: time, kind: kind, prefix: prefix)
    }

    /// All tokens of the native asset, or nil above 2^63 − 1.
    public var supply: Amount? {
        var amounts = accounts.flatMap(\.balances).map(\.amount)
        amounts += treasury.map(\.amount)
        amounts += validators.map(\.selfBond)
        amounts += delegations.map(\.amount)
        amounts += vesting.map(\.unstaked)
        amounts += invitations.map(\.amount)
        guard let sum = amounts.sum, sum.value <= Limits.supplyMax else { return nil }
        return sum
    }

    /// The stake behind each validator, in the order of `validators`, or nil on overflow.
    public var bonds: [Amount]? {
        var delegated: [Address: Amount] = [:]
        for delegation in delegations {
            let sum = (delegated[delegation.validator] ?? .zero).adding(delegation.amount)
            guard let sum else { return nil }
            delegated[delegation.validator] = sum
        }
        var bonds: [Amount] = []
        for entry in validators {
            let bond = entry.selfBond.adding(delegated[entry.operatorAddress] ?? .zero)
            guard let bond else { return nil }
            bonds.append(bond)
        }
        return bonds
    }

    /// The first validators, of epochs 0 and 1: power is self-bond and delegations.
    ///
    /// - Throws: what `check` reports too.
    public func validatorSet() throws(ValidatorSetError) -> ValidatorSet {
        if let continuation { return try ValidatorSet(continuation.seats.map(\.validator)) }
        guard let bonds else { throw .powerOverflow(limit: Limits.totalPowerMax) }
        return try ValidatorSet(
            zip(validators, bonds).map { Validator(key: $0.consensusKey, power: $1.value) })
    }

    /// The lists in one order, whatever order they were collected in: accounts by address,
    /// validators by operator, delegations by delegator and validator.
    public var sorted: Genesis {
        var result = self
        result.accounts.sort { $0.address < $1.address }
        result.authorities.sort { $0.address < $1.address }
        result.vesting.sort { $0.encoded().lexicographicallyPrecedes($1.encoded()) }
        result.invitations.sort { $0.key < $1.key }
        result.committees.sort { $0.name.utf8.lexicographicallyPrecedes($1.name.utf8) }
        result.validators.sort { $0.operatorAddress < $1.operatorAddress }
        result.delegations.sort {
            $0.delegator != $1.delegator
                ? $0.delegator < $1.delegator : $0.validator < $1.validator
        }
        return result
    }
}
