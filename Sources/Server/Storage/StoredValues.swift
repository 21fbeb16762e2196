import Codec
import Host
import StateTree

/// The state's values in a database snapshot, by state key, whichever column holds them.
struct StoredValues: Sendable {
    private static let accountRecordsMax = 16

    let rows: DatabaseSnapshot
    var use = CacheUse.fill

    private var hasAccounts: Bool { !rows.database.isLegacy }
    private var main: Column { hasAccounts ? .values : .flat }

    func value(for key: [UInt8]) -> [UInt8]? {
        hasAccounts && AccountRecordKey.covers(key)
            ? rows.get(.accounts, AccountRecordKey.rowKey(key), cache: use)
            : rows.get(main, key, cache: use)
    }

    /// The first records of an account, which for most accounts are all of them.
    func records(of address: [UInt8]) -> Scan {
        guard hasAccounts else { return Scan(from: [], [], isComplete: false) }
        var iterator = rows.rows(ofAccount: address, cache: use)
        var (builder, count) = (Scan.Builder(from: []), 0)
        // Safe because the builder copies the row.
        while count < Self.accountRecordsMax,
            unsafe iterator.withNext({ row, value in
                builder.add(
                    keyCount: row.count, valueCount: value.count,
                    key: { unsafe AccountRecordKey.writeStateKey(of: row, to: &$0) },
                    value: { unsafe $0.writeBytes(value) })
            }) != nil
        {
            count += 1
        }
        return builder.finish(isComplete: count < Self.accountRecordsMax && !iterator.isCutShort)
    }

    /// The first entries with lower <= key < upper.
    func entries(from lower: [UInt8], to upper: [UInt8], limit: Int) -> [StateEntry] {
        guard limit > 0, BytesKey.precedes(lower, upper) else { return [] }
        let isOneAccount = hasAccounts && AccountRecordKey.covers(from: lower, to: upper)
        var found = isOneAccount ? [] : entries(in: main, from: lower, to: upper, limit: limit)
        for kind in AccountRecordKey.kinds where hasAccounts {
            let end = found.count == limit ? found[limit - 1].key : upper
            guard BytesKey.precedes(kind, end),
                BytesKey.precedes(lower, kind) || lower.starts(with: kind)
            else { continue }
            found += records(kind, from: lower, to: end, limit: limit)
            found = Array(found.sorted { BytesKey.precedes($0.key, $1.key) }.prefix(limit))
        }
        return found
    }

    /// Account records of one kind, which overlaps the range.
    private func records(
        _ kind: [UInt8], from lower: [UInt8], to upper: [UInt8], limit: Int
    ) -> [StateEntry] {
        func bound(_ key: [UInt8]) -> [UInt8]? {
            guard key.starts(with: kind) else { return nil }
            return AccountRecordKey.covers(key)
                ? AccountRecordKey.rowKey(key) : Array(key.dropFirst(kind.count))
        }
        var end = bound(upper) ?? StateLimits.keysEnd
        if !upper.starts(with: lower.prefix(AccountRecordKey.prefixBytes)),
            AccountRecordKey.covers(from: lower, to: upper)
        {
            // Stop before the account's later kinds, of which its owner can create any number.
            end = AccountRecordKey.address(of: lower) + kind + StateLimits.keysEnd
        }
        var iterator = rows.rows(.accounts, from: bound(lower) ?? [], to: end, cache: use)
        var entries: [StateEntry] = []
        while entries.count < limit, let row = iterator.next() {
            guard row.key.dropFirst(AccountRecordKey.addressBytes).starts(with: kind) else {
                continue
            }
            entries.append(StateEntry(key: AccountRecordKey.stateKey(row.key), value: row.value))
        }
        return entries
    }

    /// All entries, in the order of their rows.
    func pages() -> AnyIterator<[StateEntry]> {
        rows.stopKeepingCursors()
        var (columns, lower) = ([.accounts, main], [UInt8]())
        return AnyIterator {
            while let column = columns.last {
                let page = entries(
                    in: column, from: lower, to: StateLimits.keysEnd, limit: StateLimits.pageEntries
                )
                guard let last = page.last else {
                    (columns, lower) = (columns.dropLast(), [])
                    continue
                }
                lower = last.key + [0]
                guard column == .accounts else { return page }
                return page.map {
                    StateEntry(key: AccountRecordKey.stateKey($0.key), value: $0.value)
                }
            }
            return nil
        }
    }

    private func entries(
        in column: Column, from lower: [UInt8], to upper: [UInt8], limit: Int
    ) -> [StateEntry] {
        var iterator = rows.rows(column, from: lower, to: upper, cache: use)
        var entries: [StateEntry] = []
        while entries.count < limit, let row = iterator.next() {
            entries.append(StateEntry(key: row.key, value: row.value))
        }
        return entries
    }
}
