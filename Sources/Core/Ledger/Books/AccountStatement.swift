import Chain
import Codec
import Cryptography

/// One page of an account's statement in one asset (<doc:ExportRecords#Statements>).
public struct AccountStatement: Sendable {
    public struct Request: Sendable {
        public let account: Address
        public let asset: AssetID
        public let period: Range<Timestamp>
        public var cursor: Cursor?
        public let limit: Int
        /// For the treasury: whether to include the streams that it funded.
        public var isConsolidated = false

        public init(
            account: Address, asset: AssetID, period: Range<Timestamp>, cursor: Cursor? = nil,
            limit: Int
        ) {
            (self.account, self.asset, self.period) = (account, asset, period)
            (self.cursor, self.limit) = (cursor, limit)
        }
    }

    /// Pins the period, so that new blocks do not change a statement between its pages.
    public struct Cursor: Hashable, Sendable {
        public let opening: Height
        public let closing: Height
        /// The last block whose entries were all delivered.
        public var height: Height
        /// How many later entries were delivered too.
        public var skip: Int

        public init(opening: Height, closing: Height, height: Height, skip: Int) {
            (self.opening, self.closing, self.height, self.skip) = (opening, closing, height, skip)
        }
    }

    /// What the account owned after a block or an entry.
    public struct Position: Hashable, Sendable {
        public var height: Height
        public var balance: Int128
        /// Bonded and unbonding.
        public var stake: Int128

        public init(height: Height, balance: Amount, stake: Amount) {
            (self.height, self.balance, self.stake) = (
                height, Int128(balance.value), Int128(stake.value)
            )
        }
    }

    public struct Entry: Hashable, Sendable {
        public let kind: Movement.Kind
        public let time: Timestamp
        public let amount: Int128
        public let stakeChange: Int128
        public let position: Position
        /// In a consolidated statement, the account that paid or received.
        public var account: Address?
        public var counterparty: Address?
        public var proposal: ProposalID?
        public var transaction: Digest?
        public var memo = ""

        /// Applies the changes to `position`.
        public init(
            _ kind: Movement.Kind, at time: Timestamp, amount: Int128, stakeChange: Int128,
            updating position: inout Position
        ) {
            position.balance += amount
            position.stake += stakeChange
            (self.kind, self.time, self.position) = (kind, time, position)
            (self.amount, self.stakeChange) = (amount, stakeChange)
        }
    }

    public static let assetsMax = 100

    /// The first `assetsMax` that the account has held.
    public var assets: [AssetID] = []
    public var missing: [JournalGap] = []
    /// Read from past states, independently of the entries. Nil if the whole period is missing.
    public var opening: Position?
    public var closing: Position?
    public var entries: [Entry] = []
    public var next: Cursor?

    public init() {}
}

/// Blocks whose movements a node lacks.
public struct JournalGap: CanonicalCodable, Hashable, Sendable {
    public let first: Height
    public let last: Height
    /// No missing block is earlier.
    public let since: Timestamp
    /// No missing block is later.
    public let until: Timestamp

    public init(
        first: Height = Height(1), last: Height, since: Timestamp = Timestamp(0), until: Timestamp
    ) {
        (self.first, self.last, self.since, self.until) = (first, last, since, until)
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (first, last, since, until) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) { writer.write(first, last, since, until) }
}

/// A request needs balances from before the oldest height that the node can restore.
public struct JournalPruned: Error, Equatable, Sendable {
    public let oldest: Height

    public init(oldest: Height) {
        self.oldest = oldest
    }
}

/// Identifies one balance. The order is that of the state's keys.
public struct BalanceID: Hashable, Comparable, Sendable {
    public let account: Address
    public let asset: AssetID

    public init(_ account: Address, _ asset: AssetID) {
        (self.account, self.asset) = (account, asset)
    }

    public init(key: [UInt8]) {
        self.init(Address(Array(key.dropLast(8).suffix(32))), AssetID(endOf: key))
    }

    public var key: [UInt8] { StateKey.balance(account, asset).bytes }

    public static func < (a: BalanceID, b: BalanceID) -> Bool {
        (a.account, a.asset) < (b.account, b.asset)
    }
}

/// What the treasury received and paid of one asset in a block or on a day.
public struct TreasuryFlow: CanonicalCodable, Hashable, Sendable {
    public let time: Timestamp
    public var income = Amount.zero
    public var spending = Amount.zero
    /// At the end.
    public var balance: Amount

    public init(time: Timestamp, balance: Amount) {
        (self.time, self.balance) = (time, balance)
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (time, income, spending, balance) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(time, income, spending, balance)
    }
}
