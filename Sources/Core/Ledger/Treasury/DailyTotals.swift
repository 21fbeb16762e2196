import Chain
import StateTree

/// A rolling 30-day total. It is stored by the day, so that a sum reads at most 31 records; an
/// amount counts until 30 whole days have passed.
struct DailyTotals {
    struct Entry {
        let key: TreasuryKey
        var amount: UInt128
        /// When the amount stops counting.
        let expiry: Timestamp
    }

    static let window = 30 * Milliseconds.day
    private static let trimmedPerWrite = 4

    let key: (_ day: UInt64) -> TreasuryKey

    /// When an amount that was added at `time` stops counting.
    static func expiry(of time: Timestamp) -> Timestamp {
        time.lowered(by: time.value % Milliseconds.day).advanced(by: Milliseconds.day + window)
    }

    /// The days that count now, oldest first.
    func entries(at now: Timestamp, in state: State) -> [Entry] {
        let tomorrow = now.value / Milliseconds.day + 1
        let range = StateKeyRange(from: firstKey(at: now), to: .treasury(key(tomorrow)))
        return state.entries(in: range, limit: 64).map { entry in
            let day = UInt64(keyField: entry.key.suffix(8))
            let amount: Amount = State.decode(entry.value)
            return Entry(
                key: key(day), amount: UInt128(amount.value),
                expiry: Self.expiry(of: Timestamp(day * Milliseconds.day)))
        }
    }

    func sum(at now: Timestamp, in state: State) -> UInt128 {
        entries(at: now, in: state).reduce(0) { $0 + $1.amount }
    }

    /// Adds to today's total and removes a few days that no longer count.
    func add(_ amount: UInt128, at now: Timestamp, in state: inout State) {
        let today = StateKey.treasury(key(now.value / Milliseconds.day))
        let before: Amount = state.read(today) ?? .zero
        state.write(today, Amount(UInt64(clamping: UInt128(before.value) + amount)))
        let (start, end) = (StateKey.treasury(key(0)).bytes, firstKey(at: now).bytes)
        for _ in 0..<Self.trimmedPerWrite {
            guard let entry = state.firstEntry(from: start, to: end) else { return }
            state.remove(key: entry.key)
        }
    }

    private func firstKey(at now: Timestamp) -> StateKey {
        .treasury(key(now.lowered(by: Self.window).value / Milliseconds.day))
    }
}
