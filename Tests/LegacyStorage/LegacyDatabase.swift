import CRocksDB
import Codec
import Cryptography
import Host
import StateTree
import Storage

/// Writes databases of formats 1 to 4, for migration tests and benchmarks of older releases.
///
/// It writes whole tree nodes, which every format accepts, and never patches.
public struct LegacyDatabase {
    private typealias Replaced = (version: UInt64, old: [UInt8]?)

    private static let columns = [
        "nodes", "stale", "flat", "history", "blocks", "certificates", "receipts", "index", "meta",
    ]
    /// A shared history row takes no more changes once its values are this long.
    private static let sharedBytesMax = 2_048

    public let database: Database
    /// The oldest version that can be queried.
    public private(set) var oldest: UInt64
    private let format: UInt32
    private let retention: UInt64
    private var nextVersion: UInt64
    private var tree = LegacyTree()
    private var values: [[UInt8]: [UInt8]] = [:]
    /// By version: the deletions that prune it.
    private var deletions: [UInt64: [RowWrite]] = [:]

    /// Creates a database without a state.
    ///
    /// - Parameter firstVersion: above zero for a node that joined by state sync.
    public init(
        path: String, format: UInt32 = 1, retention: UInt64 = 1_000, firstVersion: UInt64 = 0
    ) throws {
        try Self.create(at: path, format: format)
        database = try Database(path: path, createIfMissing: false)
        (self.format, self.retention) = (format, retention)
        (oldest, nextVersion) = (firstVersion, firstVersion)
    }

    /// Creates a format 1 database with a state at version 0 and further rows, flushed to tables.
    ///
    /// - Precondition: `writes` names each key once. Sorted keys are written faster.
    public static func seed(
        at path: String, _ writes: [StateWrite], rows: [RowWrite]
    ) throws -> Database {
        let legacy = try LegacyDatabase(path: path)
        let update = legacy.tree.update(writes.map(\.change), version: 0)
        legacy.write(writes.lazy.map(\.flatRow))
        legacy.write(update.nodes.joined().lazy.map { .put(.nodes, $0.key, $0.value) })
        legacy.write(legacy.statusRows(after: update) + rows)
        legacy.database.emptyLog()
        return legacy.database
    }

    /// Commits one version for each list of writes. From format 2 on, they share history rows.
    ///
    /// - Precondition: each list is sorted by key, each key once.
    public mutating func commit(_ blocks: [[StateWrite]]) {
        let (first, last) = (nextVersion, nextVersion + UInt64(blocks.count) - 1)
        while oldest + retention < last, oldest + 1 < first {
            write([.delete(.meta, MetaKey.root(oldest))])
            oldest += 1
            let rows = deletions.removeValue(forKey: oldest) ?? []
            write(rows)
        }
        var history: [[UInt8]: [Replaced]] = [:]
        for (version, block) in zip(first..., blocks) {
            let writes = block.filter { values[$0.key] != $0.value }
            let update = tree.apply(writes.map(\.change), version: version)
            // The first version has no history.
            if version > oldest {
                for key in writes.map(\.key) {
                    history[key, default: []].append((version, values[key]))
                }
                writeStaleList(update, history: writes.map { Self.historyKey($0.key, version) })
            }
            for write in writes { values[write.key] = write.value }
            write(update.nodes.joined().map { .put(.nodes, $0.key, $0.value) })
            write(writes.map(\.flatRow) + statusRows(after: update))
        }
        write(history.flatMap { historyRows($0.key, $0.value) })
        if format == 2, first < last {
            write([.put(.meta, MetaKey.sharedThrough.bytes, bigEndian(last))])
        }
        nextVersion = last + 1
    }

    /// The key of the history row whose newest change is that of `version`.
    public static func historyKey(_ key: [UInt8], _ version: UInt64) -> [UInt8] {
        [UInt8(key.count >> 8), UInt8(key.count & 0xFF)] + key + bigEndian(version)
    }

    private func historyRows(_ key: [UInt8], _ changes: [Replaced]) -> [RowWrite] {
        var (rest, rows) = (changes, [RowWrite]())
        while let newest = rest.popLast() {
            var (shared, byteCount) = ([newest], newest.old?.count ?? 0)
            while format > 1, byteCount < Self.sharedBytesMax, let change = rest.popLast() {
                shared.append(change)
                byteCount += change.old?.count ?? 0
            }
            var writer = ByteWriter()
            if shared.count == 1 {
                writer.write(newest.old != nil)
                writer.writeBytes(newest.old ?? [])
            } else {
                writer.write(UInt8(2))
                for change in shared {
                    writer.writeLength(Int(newest.version - change.version))
                    writer.write(change.old != nil)
                    if let old = change.old { writer.writeByteVector(old) }
                }
            }
            rows.append(.put(.history, Self.historyKey(key, newest.version), writer.bytes))
        }
        return rows
    }

    private mutating func writeStaleList(_ update: LegacyTree.Update, history: [[UInt8]]) {
        var writer = ByteWriter()
        var rows: [RowWrite] = [.delete(.stale, bigEndian(update.version))]
        for (column, keys) in [(Column.nodes, update.stale), (.history, history)] {
            writer.writeLength(keys.count)
            for key in keys {
                writer.writeByteVector(key)
                rows.append(.delete(column, key))
            }
        }
        write([.put(.stale, bigEndian(update.version), writer.bytes)])
        deletions[update.version] = rows
    }

    private func statusRows(after update: LegacyTree.Update) -> [RowWrite] {
        var writer = ByteWriter()
        writer.write(update.version, oldest, update.top.hash, update.rootVersion)
        return [MetaKey.root(update.version), MetaKey.state.bytes].map {
            .put(.meta, $0, writer.bytes)
        }
    }

    /// Writes in batches of limited size, because a seeded state has millions of rows.
    private func write(_ rows: some Sequence<RowWrite>) {
        var rows = rows.makeIterator()
        while true {
            let batch = WriteBatch(database)
            while batch.count < 8_192, let row = rows.next() {
                switch row {
                case .put(let column, let key, let value): batch.put(column, key, value)
                case .putAll(let column, let list): batch.put(column, list)
                case .delete(let column, let key): batch.delete(column, key)
                case .deleteAll(let column, let lower, let upper):
                    batch.delete(column, from: lower, to: upper)
                }
            }
            guard batch.count > 0 else { return }
            database.write(batch, sync: false)
        }
    }

    /// Creates the column families and the format row; `Database` creates only the newest format.
    private static func create(at path: String, format: UInt32) throws {
        var message: UnsafeMutablePointer<CChar>?
        func check() throws {
            guard let text = message else { return }
            defer { rocksdb_free(text) }
            throw StorageError.io(path: path, detail: String(cString: text))
        }
        let (options, writing) = (rocksdb_options_create(), rocksdb_writeoptions_create())
        defer {
            rocksdb_options_destroy(options)
            rocksdb_writeoptions_destroy(writing)
        }
        rocksdb_options_set_create_if_missing(options, 1)
        rocksdb_options_set_error_if_exists(options, 1)
        let handle = rocksdb_open(options, path, &message)
        try check()
        defer { rocksdb_close(handle) }
        for name in columns {
            let column = rocksdb_create_column_family(handle, options, name, &message)
            try check()
            defer { rocksdb_column_family_handle_destroy(column) }
            guard name == "meta" else { continue }
            let key = MetaKey.format.rawValue
            let value = bigEndian(UInt64(format)).map { CChar(truncatingIfNeeded: $0) }
            rocksdb_put_cf(handle, writing, column, key, key.count, value, value.count, &message)
            try check()
        }
    }
}

extension StateWrite {
    /// The same write for the oracle.
    public var change: LegacyTree.Change { LegacyTree.Change(hashing: key, value) }

    fileprivate var flatRow: RowWrite { value.map { .put(.flat, key, $0) } ?? .delete(.flat, key) }
}
