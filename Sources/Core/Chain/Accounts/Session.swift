import Codec
import Cryptography

/// A key that may do a few things for an account, for a while (<doc:Accounts#Session-keys>).
public struct Session: CanonicalCodable, Hashable, Sendable {
    /// A kind of action; its value is its bit in `may`.
    public enum Permission: UInt8, CaseIterable, Sendable {
        case vote = 1
        case claim = 2
        case pay = 4
        case stake = 8

        public var name: String {
            switch self {
            case .vote: "vote"
            case .claim: "claim"
            case .pay: "pay"
            case .stake: "stake"
            }
        }
    }

    public let key: AccountKey
    private let may: UInt8
    /// It signs in blocks whose headers are before this time: its owner thinks of a date.
    public let until: Timestamp
    /// The only one that it signs in, so that it never takes a sequence from the owner.
    public let lane: UInt16
    /// What may leave the account in a day of UTC, ascending by asset.
    public let daily: [AssetBalance]

    public init(
        key: AccountKey, may: [Permission], until: Timestamp, lane: UInt16, daily: [AssetBalance]
    ) {
        self.key = key
        self.may = may.reduce(0) { $0 | $1.rawValue }
        self.until = until
        self.lane = lane
        self.daily = daily
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (key, may, until, lane) = try reader.read()
        // A signer is shown every permission, so there is none that a program has no word for.
        guard may < 16 else { throw .invalidValue(type: "Session.may") }
        daily = try reader.readList(limit: Self.assetsMax, minimumElementSize: 16)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(key, may, until, lane)
        writer.writeList(daily)
    }

    public var permissions: [Permission] { Permission.allCases.filter { may & $0.rawValue != 0 } }

    public var isWellFormed: Bool {
        may != 0 && lane != 0 && daily.count <= Self.assetsMax && daily.map(\.asset).isAscending
    }

    /// Why the key may not sign a transaction, whatever the time and the sums; nil if it may.
    public func objection(to transaction: Transaction) -> AccountRejection? {
        guard transaction.lane == lane else { return .otherLane(lane) }
        let forbidden = transaction.actions.first { action in
            action.permission.map { may & $0.rawValue == 0 } ?? true
        }
        return forbidden.map { .notAllowed(action: $0.name) }
    }
}

extension SessionRecord {
    public init(_ session: Session) {
        self.session = session
    }

    /// What may still leave on the day of a time.
    public func left(of asset: AssetID, at time: Timestamp) -> Amount {
        let spent = spent(at: time)
        let used = spent.first { $0.asset == asset }?.amount
        guard used != nil || spent.count < Self.spentMax,
            let sum = session.daily.first(where: { $0.asset == asset })
        else { return .zero }
        return sum.amount.subtracting(used ?? .zero) ?? .zero
    }

    /// The record after these sums have left the account.
    ///
    /// - Throws: if the day has no room for one of them.
    public func spending(
        _ sums: [AssetBalance], at time: Timestamp
    ) throws(AccountRejection) -> SessionRecord {
        var record = self
        (record.day, record.spent) = (max(day, time.value / Milliseconds.day), spent(at: time))
        for sum in sums where sum.amount > .zero {
            let left = record.left(of: sum.asset, at: time)
            guard sum.amount <= left else {
                throw .dailyLimit(asset: sum.asset, left: left, needed: sum.amount)
            }
            record.spent.add(sum)
        }
        return record
    }

    private func spent(at time: Timestamp) -> [AssetBalance] {
        time.value / Milliseconds.day > day ? [] : spent
    }
}

extension [AssetBalance] {
    /// Adds to a list that ascends by asset; a sum stops at the greatest amount.
    public mutating func add(_ more: AssetBalance) {
        let place = firstIndex { $0.asset >= more.asset } ?? count
        guard place < count, self[place].asset == more.asset else { return insert(more, at: place) }
        let sum = self[place].amount.adding(more.amount) ?? Amount(.max)
        self[place] = AssetBalance(asset: more.asset, amount: sum)
    }
}
