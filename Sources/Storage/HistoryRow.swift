import Codec
import Host
import StateTree

/// Keys of the column `history`. The length comes first, so that no key's rows stand among those of
/// another that begins with it.
enum HistoryKey {
    static func bytes(_ key: [UInt8], version: UInt64) -> [UInt8] {
        var writer = ByteWriter()
        write(version: version, keyCount: key.count, into: &writer) { $0.writeBytes(key) }
        return writer.bytes
    }

    static func byteCount(keyCount: Int) -> Int { 2 + keyCount + 8 }

    /// - Parameter key: writes the key of the state, which has `keyCount` bytes.
    static func write(
        version: UInt64, keyCount: Int, into writer: inout ByteWriter,
        key: (inout ByteWriter) -> Void
    ) {
        writer.write(UInt16(keyCount).byteSwapped)
        key(&writer)
        writer.write(version.byteSwapped)
    }

    /// What the rows of all keys of a length begin with.
    static func prefix(_ length: Int) -> [UInt8] { [UInt8(length >> 8), UInt8(length & 0xFF)] }

    /// The key of the state that a row is about.
    static func stateKey(_ row: [UInt8]) -> [UInt8] { Array(row.dropFirst(2).dropLast(8)) }
}

/// A row of the column `history`: what a key held before each of some changes that follow one
/// another. It stands under the version of the newest, and so is pruned when no one needs any.
///
/// The value for one change is 1 and the old value, or 0 for absence. For several it is 2, then for
/// each, the newest first: by how much its version is below the row's (ULEB128), and 0, or 1 and
/// the old value behind its length. RocksDB's work goes by rows rather than bytes, and a node that
/// catches up writes many blocks at once.
struct HistoryRow: Equatable {
    struct Change: Equatable {
        let version: UInt64
        let old: [UInt8]?
    }

    private static let several: UInt8 = 2
    /// A row takes no more changes once its values are this long, since a reader copies all of it.
    private static let valueBytesEnough = 2_048

    let key: [UInt8]
    /// The newest first; at least one.
    let changes: [Change]

    init(key: [UInt8], changes: [Change]) {
        precondition(!changes.isEmpty, "a row of the history has a change")
        self.key = key
        self.changes = changes
    }

    /// A row that this program wrote. One that does not decode ends the process.
    init(_ row: Row, path database: Database) {
        do {
            let changes = try Self.changes(in: row.value, through: bigEndian(row.key.suffix(8)))
            self.init(key: HistoryKey.stateKey(row.key), changes: changes)
        } catch {
            database.failure.fail("read", database.path, "a past value does not decode: \(error)")
        }
    }

    private static func changes(
        in bytes: [UInt8], through newest: UInt64
    ) throws(DecodeError) -> [Change] {
        guard bytes.first == several else {
            return [Change(version: newest, old: bytes.first == 1 ? Array(bytes[1...]) : nil)]
        }
        var reader = ByteReader(bytes.span.bytes)
        _ = try reader.readUInt8()
        var changes: [Change] = []
        repeat {
            let distance = UInt64(try reader.readULEB128())
            guard distance <= newest else { throw .invalidValue(type: "HistoryRow") }
            let old =
                try reader.readBool()
                ? try reader.readByteVector(limit: StateLimits.valueBytesMax) : nil
            changes.append(Change(version: newest - distance, old: old))
        } while reader.remaining > 0
        return changes
    }

    var row: Row {
        var rows = RowList()
        append(to: &rows)
        return rows.rows[0]
    }

    private func append(to rows: inout RowList) {
        let newest = changes[0]
        rows.append { writer in
            HistoryKey.write(version: newest.version, keyCount: key.count, into: &writer) {
                $0.writeBytes(key)
            }
        } value: { value in
            guard changes.count > 1 else {
                value.write(newest.old != nil)
                return value.writeBytes(newest.old ?? [])
            }
            value.write(Self.several)
            for change in changes {
                value.writeLength(Int(newest.version - change.version))
                value.write(change.old != nil)
                if let old = change.old { value.writeByteVector(old) }
            }
        }
    }

    /// What the key held after a version that is below the row's, and not below the row before it.
    func value(after version: UInt64) -> [UInt8]? {
        changes.last { $0.version > version }?.old
    }

    /// The row without its newest change; nil if that is the only one.
    var undone: HistoryRow? {
        changes.count > 1 ? HistoryRow(key: key, changes: Array(changes[1...])) : nil
    }

    /// The rows of all changes of a run; the keys of the state come in the column's order.
    ///
    /// - Parameter before: what a key held before the run.
    static func rows(of run: ChangeRun, before: ([UInt8]) -> [UInt8]?) -> RowList {
        var rows = RowList()
        // A length has nine bits, which stand first in the numbers that are sorted.
        for place in run.newest.map({ UInt64($0.key.count) << 55 }).sortedIndices() {
            let key = run.newest[place].key
            var next: ChangeRun.Step? = run.steps[run.newestSteps[place]]
            while next != nil {
                var (changes, byteCount) = ([Change](), 0)
                while let step = next, byteCount < valueBytesEnough {
                    next = step.earlier.map { run.steps[$0] }
                    let old = if let next { run.value(of: next) } else { before(key) }
                    changes.append(Change(version: run.version(of: step), old: old))
                    byteCount += old?.count ?? 0
                }
                HistoryRow(key: key, changes: changes).append(to: &rows)
            }
        }
        return rows
    }
}
