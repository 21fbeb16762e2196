import Chain
import Codec
import Cryptography
import Ledger
import StateTree

/// Balances and stake records after a past block. Other keys read as in the current state.
struct PastBalances<Disk: Tables>: StateReader {
    let journal: Journal<Disk>
    /// At or after `height`.
    let current: Disk.State
    let height: Height

    var root: Digest { .zero }

    func value(for key: [UInt8]) -> [UInt8]? {
        guard let undo = journal.firstChange(of: key, after: height) else {
            return current.value(for: key)
        }
        return undo.value.isEmpty ? nil : undo.value
    }

    func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? {
        for key in keys(from: lower, to: upper) {
            if let value = value(for: key) { return StateEntry(key: key, value: value) }
        }
        return nil
    }

    /// The keys that had a value at any recorded height, in order.
    func keys(from lower: [UInt8], to upper: [UInt8]) -> some Sequence<[UInt8]> {
        // Searched once per key that it finds, because each search steps over deleted rows.
        var live = current.firstEntry(from: lower, to: upper)?.key
        return sequence(state: lower) { lower in
            if let key = live, BytesKey.precedes(key, lower) {
                live = current.firstEntry(from: lower, to: upper)?.key
            }
            let found = [live, firstLoggedKey(from: lower, to: upper)]
            guard let key = found.compactMap(\.self).min(by: BytesKey.precedes) else { return nil }
            // After every undo row of the key. No logged key is a prefix of another.
            lower = key + [.max]
            return key
        }
    }

    private func firstLoggedKey(from lower: [UInt8], to upper: [UInt8]) -> [UInt8]? {
        func first(from start: [UInt8]) -> [UInt8]? {
            journal.tables.rows(
                .index, from: JournalKey.undos + start, to: JournalKey.undos + upper, limit: 1
            )
            .first.map { Array($0.key.dropFirst().dropLast(8)) }
        }
        // A scan resumes at a key plus a zero byte, which still precedes that key's undo rows.
        return first(from: lower).flatMap {
            BytesKey.precedes($0, lower) ? first(from: $0 + [.max]) : $0
        }
    }
}

extension Journal {
    /// The balances of all accounts after a block. Those that were zero then leave a page short.
    ///
    /// - Precondition: `state` is not older than `height`.
    public func balances(
        at height: Height, after cursor: BalanceID?, limit: Int, over state: Disk.State
    )
        throws(JournalPruned) -> (found: [(BalanceID, Amount)], next: BalanceID?)
    {
        try checkAvailable(height, isContinued: cursor != nil)
        let past = PastBalances(journal: self, current: state, height: height)
        let all = StateKeyRange.balances
        let keys = Array(
            past.keys(from: cursor.map { $0.key + [0] } ?? all.lower, to: all.upper).prefix(
                limit + 1))
        let found = keys.prefix(limit).compactMap { key in
            past.value(for: key).map { (BalanceID(key: key), State.decode($0, as: Amount.self)) }
        }
        try checkAvailable(height, isContinued: true)
        return (found, keys.count > limit ? BalanceID(key: keys[limit - 1]) : nil)
    }
}
