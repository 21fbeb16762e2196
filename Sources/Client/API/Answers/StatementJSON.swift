import Chain
import Cryptography
import Ledger

/// Base units that may be negative.
public struct SignedAmountJSON: TextForm, Hashable {
    public static var form: String { "an integer in decimal digits" }
    public static var schema: AnyJSON { ["type": "string", "pattern": "^-?[0-9]+$"] }
    public static var example: String { "0" }

    public let value: Int128

    init(_ value: Int128) {
        self.value = value
    }

    public init?(form text: String) {
        // A report's turnover can exceed any balance. Sums of 2^39 such values still fit.
        guard let value = Int128(text), value.magnitude < 1 << 88 else { return nil }
        self.value = value
    }

    public var formText: String { String(value) }

    package mutating func add(_ amount: Int128) { self = Self(value + amount) }
}

/// The opening balance plus all amounts equals the closing balance, and likewise for stake.
public struct StatementJSON: Listing {
    public let asset: AssetID
    /// The first 100 that the account has held.
    public let assets: [AssetID]
    /// Null if the node has nothing of the period.
    @Nullable public var opening: StatementPositionJSON?
    @Nullable public var closing: StatementPositionJSON?
    public let missing: [MissingBlocksJSON]
    public var items: [StatementEntryJSON]
    public var next: String?

    public init(
        _ page: AccountStatement, of asset: AssetID, next: String?, _ chain: ChainDescription
    ) {
        (self.asset, assets) = (asset, page.assets)
        missing = page.missing.map { MissingBlocksJSON($0) }
        items = page.entries.map { StatementEntryJSON($0, chain) }
        opening = page.opening.map { StatementPositionJSON($0) }
        closing = page.closing.map { StatementPositionJSON($0) }
        self.next = next
    }
}

public struct StatementPositionJSON: Codable, Sendable {
    public let height: Height
    public let balance: SignedAmountJSON
    /// Bonded and unbonding.
    public let stake: SignedAmountJSON
    /// The requested start or end of the period, if this is the position at that time.
    public var time: TimeJSON?

    init(_ position: AccountStatement.Position) {
        (height, balance, stake) = (position.height, .init(position.balance), .init(position.stake))
    }
}

public struct MissingBlocksJSON: Codable, Sendable {
    public let fromHeight: Height
    public let toHeight: Height
    public let until: TimeJSON
    public let untilMs: Timestamp

    init(_ gap: JournalGap) {
        (fromHeight, toHeight) = (gap.first, gap.last)
        (until, untilMs) = gap.until.told
    }
}

public struct StatementEntryJSON: Codable, Sendable {
    public let height: Height
    public let time: TimeJSON
    public let timeMs: Timestamp
    public let kind: String
    public let amount: SignedAmountJSON
    public let stakeChange: SignedAmountJSON
    /// After the entry.
    public let balance: SignedAmountJSON
    public let stake: SignedAmountJSON
    public let memo: String
    /// Only in the consolidated statement: the account that paid or received.
    public let account: AddressJSON?
    /// Only in the consolidated statement: the entry's line in the treasury report.
    public var category: String?
    @Nullable public var tx: Digest?
    @Nullable public var counterparty: AddressJSON?
    @Nullable public var proposal: ProposalID?
    /// Untrusted text; absent if the node lacks it.
    public var proposalTitle: String?
    /// The motions that `tx` executed; absent without any.
    public var motions: [MotionID]?

    init(_ entry: AccountStatement.Entry, _ chain: ChainDescription) {
        (height, kind, memo) = (entry.position.height, entry.kind.name, entry.memo)
        (time, timeMs) = entry.time.told
        (amount, stakeChange) = (.init(entry.amount), .init(entry.stakeChange))
        (balance, stake) = (.init(entry.position.balance), .init(entry.position.stake))
        account = entry.account.map { chain.text($0) }
        tx = entry.transaction
        counterparty = entry.counterparty.map { chain.text($0) }
        proposal = entry.proposal
    }
}
