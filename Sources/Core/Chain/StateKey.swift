import Codec
import Cryptography

/// The parts of the state. A number is never used again for another part.
public enum StateModule: UInt16, CaseIterable, Sendable {
    case chain = 0
    case accounts = 1
    case bank = 2
    case parameters = 3
    case staking = 4
    case governance = 5
    case contracts = 6
}

/// The schema: every key that the state has, except those of `KeyLink`, with its value's type.
///
/// As bytes: the module (u16, little-endian), one byte for the kind within the module, then the
/// key's own fields. Integers inside keys are big-endian, so that the order of the bytes is the
/// order of the numbers.
public enum StateKey: Hashable, Sendable {
    // Chain.
    /// `ChainFacts`: what genesis fixed for ever.
    case chainFacts
    /// `Epoch`: that of the next block.
    case currentEpoch
    /// `EpochRecord`.
    case epoch(Epoch)
    /// `ChainClock`; absent while the chain has never stood still.
    case chainClock
    /// `RevisionHistory`; absent until a block has the rules of a later revision than one.
    case revisions

    // Accounts.
    /// `Account`.
    case account(Address)
    /// `LaneTable`: the live lanes other than 0.
    case lanes(Address)
    /// `Presence`: an account whose lanes are looked at after a height.
    case laneExpiry(Height, Address)
    /// `Rights`.
    case rights(Address)
    /// `SessionRecord`.
    indirect case session(Address, AccountKey)
    /// `Presence`: an account whose planned or agreed signers are looked at from a time on.
    case rightsDue(Timestamp, Address)

    // Bank.
    /// `Amount`; absent for zero.
    case balance(Address, AssetID)
    /// `Asset`.
    case asset(AssetID)
    /// `Amount`: the sum of all balances of an asset.
    case supply(AssetID)
    /// `Amount` of the native asset: the deposit for a balance of another one.
    case balanceDeposit(Address, AssetID)
    /// `Amount` of the native asset: the deposit for an account's session keys (0),
    /// representatives (1) or profile (2).
    case recordDeposit(Address, kind: UInt8)

    // Parameters.
    /// `Parameters`.
    case parameters

    // Staking.
    /// `ValidatorRecord`, by the operator's address.
    case validator(Address)
    /// `Address`: the operator whose consensus key this is.
    case operatorOfKey(PublicKey)
    /// `StoredValidatorSet`.
    case validatorSet(Epoch)
    /// `Digest`: the hash of an epoch's set, without reading the set.
    case validatorSetHash(Epoch)
    /// `Amount`: what the pools of all validators have.
    case bondedTotal
    /// `OffenceRecord`, by the consensus key that signed the two votes.
    case offence(PublicKey)
    /// Pools, positions and what is remembered of them.
    case staking(StakingKey)

    // Governance.
    /// `ProposalID`: the last one given.
    case lastProposal
    /// `Proposal`.
    case proposal(ProposalID)
    /// `ProposalContent`.
    case proposalContent(ProposalID)
    /// `Amount`: what an account deposited.
    case deposit(ProposalID, Address)
    /// `Ballot`.
    case ballot(ProposalID, Address)
    /// `ProposalID`: a vote that ends at a time.
    case closing(Timestamp, ProposalID)
    /// `ProposalID`: a deposit stage that ends at a time.
    case expiry(Timestamp, ProposalID)
    /// `ProposalID`: a decision that is executed from a time on.
    case execution(Timestamp, ProposalID)
    /// `ProposalID`: a proposal that waits for a place of its track, greatest deposit first.
    case waiting(Track, deposit: Amount, ProposalID)
    /// `UInt64`: how many proposals of a track are in voting; absent for none.
    case openCount(Track)
    /// `ProposalID`: the proposals of a status, newest first.
    case proposalOfStatus(ProposalStatus, ProposalID)
    /// `Amount`: what the escrow owes for deposits; absent for nothing.
    case depositsTotal
    /// Dry runs, failed executions, petitions.
    case proposals(ProposalKey)
    /// Representatives, what they were lent, and what counting keeps.
    case representation(RepresentationKey)
    /// `PauseTable`: what is paused; absent for nothing.
    case pauses
    case treasury(TreasuryKey)
    case streams(StreamKey)
    case assets(AssetKey)
    case upgrades(UpgradeKey)
    case community(CommunityKey)
    case committees(CommitteeKey)

    case contracts(ContractKey)

    public var module: StateModule {
        switch self {
        case .chainFacts, .currentEpoch, .epoch, .chainClock, .revisions: .chain
        case .account, .lanes, .laneExpiry, .rights, .session, .rightsDue: .accounts
        case .balance, .asset, .supply, .balanceDeposit, .recordDeposit: .bank
        case .parameters: .parameters
        case .validator, .operatorOfKey, .validatorSet, .validatorSetHash, .bondedTotal,
            .offence, .staking:
            .staking
        case .lastProposal, .proposal, .proposalContent, .deposit, .ballot, .closing, .expiry,
            .execution, .waiting, .openCount, .proposalOfStatus, .depositsTotal, .proposals,
            .representation, .pauses, .treasury, .streams, .assets, .upgrades, .community,
            .committees:
            .governance
        case .contracts: .contracts
        }
    }

    /// The key as the state tree takes it.
    public var bytes: [UInt8] { writer.bytes }

    /// The least bytes above the key's: where a scan continues after it.
    public var successor: [UInt8] {
        var writer = writer
        writer.appendZero()
        return writer.bytes
    }

    private var writer: StateKeyWriter {
        var writer = StateKeyWriter(module)
        switch self {
        case .chainFacts: writer.kind(0)
        case .currentEpoch: writer.kind(1)
        case .epoch(let epoch): writer.kind(2, epoch)
        case .chainClock: writer.kind(3)
        case .revisions: writer.kind(4)
        case .account(let address): writer.kind(0, address)
        case .lanes(let address): writer.kind(1, address)
        case .rights(let address): writer.kind(3, address)
        case .session(let address, let key): writer.kind(4, address, key)
        case .rightsDue(let time, let address): writer.kind(5, time, address)
        case .laneExpiry(let height, let address): writer.kind(2, height, address)
        case .balance(let address, let asset): writer.kind(0, address, asset)
        case .asset(let asset): writer.kind(1, asset)
        case .supply(let asset): writer.kind(2, asset)
        case .balanceDeposit(let address, let asset): writer.kind(3, address, asset)
        case .recordDeposit(let address, let kind): writer.kind(4, address, kind)
        case .parameters: writer.kind(0)
        case .validator(let address): writer.kind(0, address)
        case .operatorOfKey(let key): writer.kind(1, key)
        case .validatorSet(let epoch): writer.kind(2, epoch)
        case .validatorSetHash(let epoch): writer.kind(3, epoch)
        case .bondedTotal: writer.kind(6)
        case .offence(let key): writer.kind(7, key)
        case .staking(let key): key.write(into: &writer)
        case .proposals(let key): key.write(into: &writer)
        case .representation(let key): key.write(into: &writer)
        case .pauses: writer.kind(39)
        case .treasury(let key): key.write(into: &writer)
        case .streams(let key): key.write(into: &writer)
        case .assets(let key): key.write(into: &writer)
        case .upgrades(let key): key.write(into: &writer)
        case .community(let key): key.write(into: &writer)
        case .committees(let key): key.write(into: &writer)
        case .contracts(let key): key.write(into: &writer)
        case .lastProposal: writer.kind(0)
        case .proposal(let id): writer.kind(1, id)
        case .proposalContent(let id): writer.kind(2, id)
        case .deposit(let id, let account): writer.kind(3, id, account)
        case .ballot(let id, let account): writer.kind(4, id, account)
        case .closing(let time, let id): writer.kind(5, time, id)
        case .expiry(let time, let id): writer.kind(6, time, id)
        case .execution(let time, let id): writer.kind(7, time, id)
        case .waiting(let track, let deposit, let id):
            // The complement, so that the greatest deposit comes first.
            writer.kind(8, UInt64(track.rawValue), ~deposit.value, id)
        case .openCount(let track): writer.kind(9, UInt64(track.rawValue))
        case .proposalOfStatus(let status, let id):
            writer.kind(10, UInt64(status.rawValue), ~id.value)
        case .depositsTotal: writer.kind(11)
        }
        return writer
    }
}

/// The half-open range of keys of one kind: what a scan of the state walks over.
public struct StateKeyRange: Hashable, Sendable {
    public let lower: [UInt8]
    public let upper: [UInt8]

    /// All keys of a kind within a module that begin with these fields.
    public init<each Field: StateKeyField>(
        _ module: StateModule, kind: UInt8, _ fields: repeat each Field
    ) {
        var writer = StateKeyWriter(module)
        writer.kind(kind, repeat each fields)
        self.init(prefix: writer.bytes)
    }

    /// The same without a pack, which the compiler does not specialise.
    init(_ module: StateModule, kind: UInt8, _ account: Address) {
        var writer = StateKeyWriter(module)
        writer.kind(kind, account)
        self.init(prefix: writer.bytes)
    }

    private init(prefix: [UInt8]) {
        precondition(prefix[2] < .max, "a kind has a successor")
        lower = prefix
        var end = lower
        while end.last == .max { end.removeLast() }
        end[end.count - 1] += 1
        upper = end
    }

    /// The keys of the range whose next field is at least `first`.
    func from(_ first: some StateKeyField) -> StateKeyRange {
        var writer = ByteWriter()
        first.append(to: &writer)
        return StateKeyRange(lower: lower + writer.bytes, upper: upper)
    }

    /// The keys of the range whose next field is below `end`.
    func before(_ end: some StateKeyField) -> StateKeyRange {
        StateKeyRange(lower: lower, upper: from(end).lower)
    }

    init(lower: [UInt8], upper: [UInt8]) {
        self.lower = lower
        self.upper = upper
    }

    /// From a key (inclusive) to a key (exclusive).
    public init(from lower: StateKey, to upper: StateKey) {
        self.lower = lower.bytes
        self.upper = upper.bytes
    }

    /// What of the range comes after a key that is in it: the next page of a list.
    public func after(_ key: StateKey) -> StateKeyRange {
        StateKeyRange(lower: key.successor, upper: upper)
    }

    public static let rightsDue = StateKeyRange(.accounts, kind: 5)

    public static func sessions(of account: Address) -> StateKeyRange {
        StateKeyRange(.accounts, kind: 4, account)
    }

    public static func balances(of account: Address) -> StateKeyRange {
        StateKeyRange(.bank, kind: 0, account)
    }

    public static func recordDeposits(of account: Address) -> StateKeyRange {
        StateKeyRange(.bank, kind: 4, account)
    }

    public static let allContents = StateKeyRange(.governance, kind: 2)
    public static let allBallots = StateKeyRange(.governance, kind: 4)

    public static let balances = StateKeyRange(.bank, kind: 0)
    public static let balanceDeposits = StateKeyRange(.bank, kind: 3)
    public static let recordDeposits = StateKeyRange(.bank, kind: 4)
    public static let validators = StateKeyRange(.staking, kind: 0)
    public static let validatorSets = StateKeyRange(.staking, kind: 2)
    public static let offences = StateKeyRange(.staking, kind: 7)
}

/// The value of a key whose presence is all that it says.
public struct Presence: CanonicalCodable, Hashable, Sendable {
    public init() {}

    public init(from reader: inout ByteReader) throws(DecodeError) {}

    public func encode(into writer: inout ByteWriter) {}
}
