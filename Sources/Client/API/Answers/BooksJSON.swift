import Chain
import Cryptography
import Ledger

public struct MovementJSON: Codable, Sendable {
    public let kind: String
    public let asset: AssetID
    public let amount: Amount
    /// Null outside any transaction.
    @Nullable public var tx: Digest?
    /// Null for minted tokens.
    @Nullable public var from: AddressJSON?
    /// Null for burned tokens.
    @Nullable public var to: AddressJSON?
    @Nullable public var proposal: ProposalID?

    init(_ movement: Movement, in block: FinalizedBlock, _ chain: ChainDescription) {
        (kind, asset, amount) = (movement.kind.name, movement.asset, movement.amount)
        tx = movement.transaction.flatMap { block.receipts.dropFirst(Int($0)).first?.transactionID }
        from = movement.from.map { chain.text($0) }
        to = movement.to.map { chain.text($0) }
        proposal = movement.proposal
    }
}

extension Movement.Kind {
    private static let names = allCases.map { "\($0)" }

    package var name: String { Self.names[Int(rawValue)] }
}

public struct BalanceSheetJSON: Listing {
    public struct Item: Codable, Sendable {
        public let account: AddressJSON
        public let asset: AssetID
        public let amount: Amount
    }

    public let height: Height
    public let items: [Item]
    public let next: String?

    public init(
        _ balances: [(BalanceID, Amount)], at height: Height, next: String?,
        _ chain: ChainDescription
    ) {
        (self.height, self.next) = (height, next)
        items = balances.map { Item(account: chain.text($0.account), asset: $0.asset, amount: $1) }
    }
}

public struct TreasuryDayJSON: Codable, Sendable {
    /// Midnight UTC.
    public let day: TimeJSON
    public let dayMs: Timestamp
    public let income: Amount
    public let spending: Amount
    /// At the end of the day.
    public let balance: Amount

    public init(_ flow: TreasuryFlow) {
        (day, dayMs) = flow.time.told
        (income, spending, balance) = (flow.income, flow.spending, flow.balance)
    }
}

public struct OutflowLimitJSON: Codable, Sendable {
    /// The largest track that counts against the limit.
    public let track: Name<Track>
    public let limit: Digits<UInt128>
    /// In the last 30 days.
    public let used: Digits<UInt128>

    public init(_ view: OutflowView) {
        (track, limit, used) = (Name(view.track), Digits(view.limit), Digits(view.used))
    }
}
