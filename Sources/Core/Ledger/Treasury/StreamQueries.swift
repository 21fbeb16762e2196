import Chain
import Cryptography
import StateTree

/// A stream as a query shows it.
public struct StreamView: Hashable, Sendable {
    public let id: StreamID
    public let record: StreamRecord
    /// What its recipient could claim now.
    public let claimable: Amount
    /// What its manager could pay now, or what its recipient could stake from it.
    public let available: Amount
}

extension Streams {
    /// Streams whose account cannot pay them, or that nobody could claim.
    static func violations(in state: State) -> [InvariantViolation] {
        state.entries(in: .streams, limit: .max).compactMap { entry in
            let id = StreamID(endOf: entry.key)
            let record: StreamRecord = State.decode(entry.value)
            let balance = state.balance(of: id.account, asset: record.plan.asset)
            let owed = record.total.subtracting(record.claimed) ?? .zero
            guard balance.advanced(by: record.advanced?.value ?? 0) < owed || owed == .zero else {
                return nil
            }
            return .stream(id, balance: balance.value, owed: owed.value)
        }
    }
}

extension Queries {
    /// Streams of one answer.
    public static let streamsMax = 100

    public static func stream(
        _ id: StreamID, at now: Timestamp, over reader: some StateReader
    ) -> StreamView? {
        let state = State(over: reader)
        guard let record: StreamRecord = state.read(.streams(.stream(id))) else { return nil }
        let due = record.claimable(at: now)
        switch record.terms {
        case nil: return StreamView(id: id, record: record, claimable: due, available: .zero)
        case .managed: return StreamView(id: id, record: record, claimable: .zero, available: due)
        case .vesting:
            let balance = state.balance(of: id.account)
            return StreamView(
                id: id, record: record, claimable: min(due, balance),
                available: now < record.plan.schedule.end ? balance : .zero)
        }
    }

    /// The streams that are not empty, by their numbers.
    ///
    /// - Parameters:
    ///   - recipient: only those of this account; nil for all.
    ///   - after: the cursor: only numbers above this one.
    public static func streams(
        of recipient: Address? = nil, after: StreamID = StreamID(0), limit: Int,
        at now: Timestamp, over reader: some StateReader
    ) -> [StreamView] {
        let state = State(over: reader)
        let first = after.advanced(by: 1)
        let range =
            recipient.map {
                StateKeyRange(
                    from: .streams(.streamOfRecipient($0, first)),
                    to: .streams(.streamOfRecipient($0, StreamID(.max))))
            }
            ?? StateKeyRange(
                from: .streams(.stream(first)), to: .streams(.stream(StreamID(.max))))
        let count = min(max(limit, 0), streamsMax)
        return state.entries(in: range, limit: count).compactMap { entry in
            let id = StreamID(endOf: entry.key)
            return stream(id, at: now, over: reader)
        }
    }
}
