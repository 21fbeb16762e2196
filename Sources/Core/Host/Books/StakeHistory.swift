import Chain
import Codec
import Cryptography
import Ledger
import StateTree

/// Values an account's stake at past heights. It lists the account's positions once, so that a
/// valuation skips those that were not open at its height.
struct StakeHistory<Disk: Tables> {
    private var positions: [(key: [UInt8], open: Range<Height>)] = []

    /// Of an account without stake.
    init() {}

    init(of account: Address, _ now: PastBalances<Disk>) {
        let range = StateKeyRange.positions(of: account)
        positions = now.keys(from: range.lower, to: range.upper).map { key in
            // An undo row holds the value before its block, and is empty if there was none.
            let first = now.journal.firstChange(of: key, after: .genesis)
            let start = first.flatMap { $0.value.isEmpty ? Height(endOf: $0.key) : nil } ?? .genesis
            let last = now.current.value(for: key) == nil ? now.journal.lastChange(of: key) : nil
            return (key, start..<max(start, last ?? Height(.max)))
        }
    }

    func openCount(at height: Height) -> Int { positions.count { $0.open.contains(height) } }

    func value(over past: PastBalances<Disk>) -> Amount {
        let entries = positions.filter { $0.open.contains(past.height) }.compactMap { key, _ in
            past.value(for: key).map { StateEntry(key: key, value: $0) }
        }
        return StakeQueries.value(ofPositions: entries, over: past)
    }
}
