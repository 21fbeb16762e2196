import Chain
import StateTree

/// A rolling 30-day total. It is stored by the day, so that a sum reads at most 31 records; an
/// amount counts until 30 whole days have passed.
struct DailyTotals {
    static let window = 30 * Milliseconds.day
    private static let trimmedPerWrite = 4

    let key: (_ day: UInt64) -> TreasuryKey

    /// The amounts that count now, oldest first, with the time at which each stops counting.
    func entries(at now: Timestamp, in state: State) -> [(amount: UInt128, expiry: Timestamp)] {
        let tomorrow = now.value / Milliseconds.day + 1
        let range = StateKeyRange(from: firstKey(at: now), to: .treasury(key(tomorrow)))
        return state.entries(in: range, limit: 64).map { entry in
            let start = Timestamp(UInt64(keyField: entry.key.suffix(8)) * Milliseconds.day)
            let amount: Amount = State.decode(entry.value)
            return (UInt128(amount.value), start.advanced(by: Milliseconds.day + Self.window))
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
