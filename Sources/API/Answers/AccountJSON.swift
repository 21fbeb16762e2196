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

    init(_ authority: Authority?) {
        switch authority {
        case nil: self = .unsigned
        case .rights: preconditionFailure("the view of an account has the keys of its rights")
        case .key(let key): self = .key(publicKey: key)
        case .threshold(let keys, let threshold):
            self = .threshold(
                keys: keys.map { WeightedKeyJSON(publicKey: $0.key, weight: $0.weight) },
                threshold: threshold)
        case .module(let id): self = .module(module: AuthorityJSON.name(ofModule: id))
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

public struct WeightedKeyJSON: Codable, Sendable {
    public let publicKey: PublicKey
    public let weight: UInt32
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

    /// - Parameter signer: the key of an account that signs in other lanes than 0 alone.
    public init(
        _ account: AccountView, balances: [BalanceJSON], signer: PublicKey?,
        pendingSequence: UInt64?, lanes: Int, _ chain: ChainDescription
    ) {
        let authority = account.authority ?? signer.map { .key($0) }
        address = chain.text(account.address)
        exists = authority != nil || !account.balances.isEmpty || account.bonded > .zero
        sequence = Digits(account.sequence)
        self.balances = balances
        self.authority = AuthorityJSON(authority)
        bonded = account.bonded
        self.pendingSequence = Digits(max(pendingSequence ?? 0, account.sequence))
        self.lanes = Number(lanes)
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
