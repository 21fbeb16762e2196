import Chain
import Cryptography
import Ledger

public struct BalanceJSON: Codable, Sendable {
    public let asset: AssetID
    public let symbol: String
    public let decimals: UInt8
    public let amount: Amount

    public init(_ balance: AssetBalance, of asset: Asset?) {
        self.asset = balance.asset
        symbol = asset?.symbol ?? ""
        decimals = asset?.decimals ?? 0
        amount = balance.amount
    }
}

public struct SupplyJSON: Codable, Sendable {
    public let asset: AssetID
    public let symbol: String
    public let decimals: UInt8
    public let supply: Amount

    public init(_ view: AssetView) {
        asset = view.id
        symbol = view.asset.symbol
        decimals = view.asset.decimals
        supply = view.supply
    }
}

public struct TreasuryJSON: Codable, Sendable {
    public let address: AddressJSON
    public let balances: [BalanceJSON]

    public init(balances: [BalanceJSON], _ chain: ChainDescription) {
        address = chain.text(ModuleID.treasury.address)
        self.balances = balances
    }
}

/// Who may sign for an account.
public enum AuthorityJSON: Codable, Sendable {
    case key(publicKey: PublicKey)
    case threshold(keys: [WeightedKeyJSON], threshold: UInt32)
    case module(module: String)
    /// `unknown`: the account has signed nothing yet.
    case unsigned
    case unknown([String: AnyJSON])

    enum CodingKeys: String, CodingKey, CaseIterable {
        case key, threshold, module, unsigned = "unknown", unknown = "*"
    }

    init(_ authority: Authority?, _ rights: Rights?) {
        switch authority {
        case nil: self = .unsigned
        case .rights: self = rights.map { AuthorityJSON($0.custody.signers) } ?? .unsigned
        case .key(let key): self = .key(publicKey: key)
        case .threshold(let keys, let threshold): self.init(SignerSet(keys, threshold: threshold))
        case .module(let id): self = .module(module: AuthorityJSON.name(ofModule: id))
        }
    }

    /// One Ed25519 key of weight 1 is `key`, as it is for an account that never changed.
    public init(_ signers: SignerSet) {
        if let key = signers.keys.first?.key.ed25519, signers == SignerSet(key) {
            self = .key(publicKey: key)
        } else {
            self = .threshold(keys: signers.json, threshold: signers.threshold)
        }
    }

    /// Nil where the node names no keys, or kinds that are newer than this program.
    public var signers: SignerSet? {
        switch self {
        case .key(let key): SignerSet(key)
        case .threshold(let keys, let threshold): try? SignerSet(json: keys, threshold)
        case .module, .unsigned, .unknown: nil
        }
    }

    private static func name(ofModule id: UInt16) -> String {
        switch ModuleID(rawValue: id) {
        case .treasury: "treasury"
        case .bondedPool: "bondedPool"
        case .depositEscrow: "depositEscrow"
        case .slashEscrow: "slashEscrow"
        case .feeCollector: "feeCollector"
        case nil where id == ContractRecord.moduleID: "contract"
        case nil where id == InvitationID.moduleID: "invitation"
        case nil where id == Committee.moduleID: "committee"
        case nil: id == StreamID.moduleID ? "stream" : String(id)
        }
    }
}

extension Decoder {
    func container(
        keyedBy keys: AuthorityJSON.CodingKeys.Type
    ) throws -> KeyedDecodingContainer<AuthorityJSON.CodingKeys> { try form(keys) }
}

extension Encoder {
    func container(
        keyedBy keys: AuthorityJSON.CodingKeys.Type
    ) -> KeyedEncodingContainer<AuthorityJSON.CodingKeys> { form(keys) }
}

public struct AccountJSON: Codable, Sendable {
    public let address: AddressJSON
    /// Whether the chain knows anything of the account.
    public let exists: Bool
    /// The next sequence of lane 0.
    public let sequence: Digits<UInt64>
    public let balances: [BalanceJSON]
    public let authority: AuthorityJSON
    /// What the account has bonded with all validators.
    public let bonded: Amount
    /// The next free sequence of lane 0, what waits in this node's mempool counted.
    public let pendingSequence: Digits<UInt64>
    /// Live lanes other than 0.
    public let lanes: Number
    @Nullable public var guardians: GuardiansJSON?
    /// A wallet shows these two first: each takes the account away unless its signers stop it.
    @Nullable public var change: PlannedChangeJSON?
    @Nullable public var recovery: RecoveryJSON?
    /// The session keys that have not ended.
    public let sessions: [SessionJSON]?
    /// What a change of rights must name as its `rightsVersion`; absent for 0.
    public var rightsVersion: Number?

    /// - Parameter signer: the key of an account that signs in other lanes than 0 alone.
    public init(
        _ account: AccountView, balances: [BalanceJSON], signer: PublicKey?,
        pendingSequence: UInt64?, lanes: Int, after status: NodeStatus, _ chain: ChainDescription
    ) {
        let authority = account.authority ?? signer.map { .key($0) }
        address = chain.text(account.address)
        exists = authority != nil || !account.balances.isEmpty || account.bonded > .zero
        sequence = Digits(account.sequence)
        self.balances = balances
        self.authority = AuthorityJSON(authority, account.rights)
        bonded = account.bonded
        self.pendingSequence = Digits(max(pendingSequence ?? 0, account.sequence))
        self.lanes = Number(lanes)
        let (time, dates) = (status.timestamp, DeadlineDates(after: status))
        sessions = account.sessions.filter { time < $0.session.until }
            .map { SessionJSON($0, at: time) }
        guard let rights = account.rights else { return }
        rightsVersion = rights.version > 0 ? Number(rights.version) : nil
        guardians = rights.custody.guardians.map { GuardiansJSON($0, chain) }
        change = rights.planned.map { PlannedChangeJSON($0, chain, dates) }
        recovery = RecoveryJSON(rights, now: time.lowered(by: status.stood), chain, dates)
    }
}

public struct LaneJSON: Codable, Sendable {
    public let lane: UInt16
    public let sequence: Digits<UInt64>
    /// The next free sequence, what waits in this node's mempool counted.
    public let pendingSequence: Digits<UInt64>
    /// The last height that knows the lane; then it begins at 0 again. Its next use moves it.
    public let validUntil: Height

    public init(_ lane: LaneView, pendingSequence: UInt64?) {
        self.lane = lane.number
        sequence = Digits(lane.nextSequence)
        self.pendingSequence = Digits(max(pendingSequence ?? 0, lane.nextSequence))
        validUntil = lane.validUntil
    }
}
