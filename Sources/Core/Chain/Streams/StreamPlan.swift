import Codec
import Cryptography

extension StreamID {
    /// The account that holds what the stream has not paid yet: no key signs for it, and nothing
    /// but claims and a recall moves what it has.
    public var account: Address { Address(module: StreamID.moduleID, number: value) }

    /// The number of the module that owns the accounts of all streams; it has no account itself.
    public static let moduleID: UInt16 = 6
}

extension StreamSchedule {
    /// How far from now its times may lie, before and after: ten years.
    public static let spanMax = 3_653 * Milliseconds.day

    fileprivate func delayed(by span: UInt64) -> StreamSchedule {
        switch self {
        case .linear(let amount, let start, let cliff, let end):
            .linear(
                amount: amount, start: start.advanced(by: span), cliff: cliff.advanced(by: span),
                end: end.advanced(by: span))
        case .tranches(let parts):
            .tranches(
                parts.map { StreamTranche(time: $0.time.advanced(by: span), amount: $0.amount) })
        }
    }

    /// The parts that are due at one time or over one time.
    public var amounts: [Amount] {
        switch self {
        case .linear(let amount, _, _, _): [amount]
        case .tranches(let tranches): tranches.map(\.amount)
        }
    }

    /// All of it, or nil above 2^64 − 1.
    public var total: Amount? { amounts.sum }

    /// From when on something is due.
    public var firstDue: Timestamp {
        switch self {
        case .linear(_, let start, let cliff, _): max(start, cliff)
        case .tranches(let tranches): tranches.first?.time ?? Timestamp(0)
        }
    }

    /// From when on all of it is due.
    public var end: Timestamp {
        switch self {
        case .linear(_, _, _, let end): end
        case .tranches(let tranches): tranches.last?.time ?? Timestamp(0)
        }
    }

    /// When more than at a time will be due; of a linear stream that runs, at once.
    public func nextDue(after time: Timestamp) -> Timestamp {
        switch self {
        case .linear: max(firstDue, time.advanced(by: 1))
        case .tranches(let tranches): tranches.first { $0.time > time }?.time ?? end
        }
    }

    /// What is due at a time, claimed before or not: it never falls, and from `end` on it is all
    /// of it.
    ///
    /// A linear stream gives ⌊amount·(time − start)/(end − start)⌋, with the product in 128 bits.
    ///
    /// - Precondition: the total fits 64 bits.
    public func due(at time: Timestamp) -> Amount {
        switch self {
        case .linear(let amount, let start, let cliff, let end):
            if time >= end { return amount }
            guard time >= cliff, time > start, end > start else { return .zero }
            let part = multiplyDividingDown(
                amount.value, time.value - start.value, by: end.value - start.value)
            // The quotient is at most the amount: the time is before the end.
            return part.map { Amount($0) } ?? amount
        case .tranches(let tranches):
            guard let due = tranches.filter({ $0.time <= time }).map(\.amount).sum else {
                preconditionFailure("the sum of the tranches was checked")
            }
            return due
        }
    }
}

/// Tokens of the treasury that one account may claim over time.
public struct StreamPlan: CanonicalCodable, Hashable, Sendable {
    /// Precedes a relative schedule, where the schedule's own tag would be.
    private static let relativeTag: UInt32 = 2

    public let recipient: Address
    public let asset: AssetID
    public let schedule: StreamSchedule
    /// Whether the schedule's times are milliseconds after the execution instead of dates.
    public private(set) var isRelative = false

    public init(recipient: Address, asset: AssetID = .native, schedule: StreamSchedule) {
        self.recipient = recipient
        self.asset = asset
        self.schedule = schedule
    }

    public init(recipient: Address, asset: AssetID = .native, afterExecution: StreamSchedule) {
        self.init(recipient: recipient, asset: asset, schedule: afterExecution)
        isRelative = true
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (recipient, asset) = try reader.read()
        let tag = try reader.readULEB128()
        isRelative = tag == Self.relativeTag
        schedule = try StreamSchedule(tag: isRelative ? reader.readULEB128() : tag, from: &reader)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(recipient, asset)
        if isRelative { writer.write(Tag(Self.relativeTag)) }
        writer.write(schedule)
    }

    /// The plan with the dates that it gets from an execution at this time.
    public func executed(at time: Timestamp) -> StreamPlan {
        StreamPlan(
            recipient: recipient, asset: asset,
            schedule: schedule.delayed(by: isRelative ? time.value : 0))
    }

    /// What it takes from the treasury, as payments: a stream counts in full when it is created.
    public var payments: [TreasuryPayment] {
        schedule.amounts.map {
            TreasuryPayment(recipient: recipient, asset: asset, amount: $0)
        }
    }
}

/// What the state keeps of a stream until all of it is paid or it is recalled.
public struct StreamRecord: CanonicalCodable, Hashable, Sendable {
    public let plan: StreamPlan
    /// The proposal that created it; 0 for the genesis.
    public let proposal: ProposalID
    public let createdAt: Timestamp
    public let total: Amount
    public var claimed: Amount
    /// Nil for an ordinary stream, whose encoding ends before it.
    public var terms: StreamTerms?

    public init(
        plan: StreamPlan, proposal: ProposalID, createdAt: Timestamp, total: Amount,
        claimed: Amount = .zero
    ) {
        self.plan = plan
        self.proposal = proposal
        self.createdAt = createdAt
        self.total = total
        self.claimed = claimed
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (plan, proposal, createdAt, total, claimed) = try reader.read()
        terms = reader.remaining > 0 ? try StreamTerms(from: &reader) : nil
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(plan, proposal, createdAt, total, claimed)
        terms?.encode(into: &writer)
    }

    /// What is due at a time and has not been paid.
    public func claimable(at time: Timestamp) -> Amount {
        plan.schedule.due(at: time).subtracting(claimed) ?? .zero
    }
}
