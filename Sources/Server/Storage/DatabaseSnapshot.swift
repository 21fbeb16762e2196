import CRocksDB
import Host
import Metering
import Synchronization

/// The whole database at one moment. Holding it keeps old rows on disk, so it is held briefly.
public final class DatabaseSnapshot: @unchecked Sendable {
    /// Enough for the threads that admit and execute transactions.
    private static let idleCursorsMax = 16

    let database: Database
    private let handle: OpaquePointer
    private let readOptions: ReadOptions
    /// A cursor pins memtables, so only the node's own reads of the state keep theirs: those
    /// snapshots are replaced with every block.
    private let idleCursors = Mutex<[RangeCursor]?>([])

    init(_ database: Database) {
        self.database = database
        // Safe because it is owned by the object and released by its deinit, before the database
        // that it holds.
        unsafe handle = rocksdb_create_snapshot(database.handle)
        unsafe readOptions = ReadOptions(snapshot: handle)
    }

    deinit {
        stopKeepingCursors()
        // Safe because iterators hold the object, so none is left, and no read goes on.
        unsafe rocksdb_release_snapshot(database.handle, handle)
    }

    public func get(
        _ column: Column, _ key: [UInt8], cache use: CacheUse = .fill
    ) -> [UInt8]? {
        database.get(column, key, readOptions, use)
    }

    /// The rows of one account. The iterator may end early (`isCutShort`).
    func rows(ofAccount address: [UInt8], cache use: CacheUse) -> RowIterator {
        rows(.oneAccount, from: address, to: address + [.max], use)
    }

    public func rows(
        _ column: Column, from lower: [UInt8], to upper: [UInt8], cache use: CacheUse = .fill
    ) -> RowIterator {
        rows(.column(column), from: lower, to: upper, use)
    }

    private func rows(
        _ scope: RangeCursor.Scope, from lower: [UInt8], to upper: [UInt8], _ use: CacheUse
    ) -> RowIterator {
        let reuses = use == .fill && (scope == .oneAccount || scope == .column(.values))
        let cursor =
            (reuses ? takeCursor(scope) : nil) ?? readOptions.cursor(in: database, scope, use)
        return RowIterator(cursor, from: lower, to: upper, holding: self, returnsCursor: reuses)
    }

    private func takeCursor(_ scope: RangeCursor.Scope) -> RangeCursor? {
        idleCursors.withLock { idle in
            guard let index = idle?.lastIndex(where: { $0.scope == scope }) else { return nil }
            return idle?.remove(at: index)
        }
    }

    fileprivate func keep(_ cursor: RangeCursor) {
        idleCursors.withLock { if $0?.count ?? 0 < Self.idleCursorsMax { $0?.append(cursor) } }
    }

    /// Call this before you hold the snapshot for long.
    func stopKeepingCursors() { idleCursors.withLock { $0 = nil } }
}

/// Rows in key order. A failed read ends the process.
public struct RowIterator: ~Copyable {
    private let cursor: RangeCursor
    private let holding: DatabaseSnapshot?
    private let returnsCursor: Bool
    private let meter = WorkMeter.current
    private var isStarted = false
    /// Whether it gave up before the end of an account's rows.
    private(set) var isCutShort = false

    /// - Parameter isLast: whether it begins at the last row of the range and not at the first.
    init(
        _ cursor: RangeCursor, from lower: [UInt8], to upper: [UInt8], isLast: Bool = false,
        holding: DatabaseSnapshot? = nil, returnsCursor: Bool = false
    ) {
        self.cursor = cursor
        self.holding = holding
        self.returnsCursor = returnsCursor
        cursor.setBounds(from: lower, to: upper)
        meter?.add(1, .seek)
        // Safe because the cursor owns the handle.
        WorkMeter.countingTombstones(meter) {
            if isLast {
                unsafe rocksdb_iter_seek_to_last(cursor.handle)
            } else {
                unsafe rocksdb_iter_seek_to_first(cursor.handle)
            }
        }
    }

    deinit {
        if returnsCursor { holding?.keep(cursor) }
    }

    private var handle: OpaquePointer { unsafe cursor.handle }

    /// The next row, or nil behind the last.
    public mutating func next() -> (key: [UInt8], value: [UInt8])? {
        // Safe because the arrays copy the bytes.
        unsafe withNext { key, value in unsafe ([UInt8](key), [UInt8](value)) }
    }

    /// Lends the next row's key and value, which are valid only during the call.
    mutating func withNext<Result>(
        _ body: (UnsafeRawBufferPointer, UnsafeRawBufferPointer) -> Result
    ) -> Result? {
        // Safe because the iterator does not move while `body` runs.
        if isStarted, unsafe rocksdb_iter_valid(handle) != 0 {
            WorkMeter.countingTombstones(meter) { unsafe rocksdb_iter_next(handle) }
        }
        isStarted = true
        guard unsafe rocksdb_iter_valid(handle) != 0 else {
            guard let failure else { return nil }
            isCutShort = failure.hasPrefix("Result incomplete: Too many internal keys skipped")
            guard isCutShort else { cursor.database.failRead(failure) }
            return nil
        }
        var (keyCount, valueCount) = (0, 0)
        let key = unsafe rocksdb_iter_key(handle, &keyCount)
        let value = unsafe rocksdb_iter_value(handle, &valueCount)
        meter?.addRow(byteCount: valueCount)
        return unsafe body(
            .init(start: key, count: keyCount), .init(start: value, count: valueCount))
    }

    /// Reads the rest of the rows, and returns a failure instead of ending the process.
    mutating func readToEnd() -> String? {
        // Safe because the iterator moves only while it stands on a row.
        while unsafe rocksdb_iter_valid(handle) != 0 { unsafe rocksdb_iter_next(handle) }
        return failure
    }

    /// An iterator that stands nowhere is at the end of its rows, or could not read them.
    private var failure: String? {
        var message: UnsafeMutablePointer<CChar>?
        // Safe because the handle lives as long as this.
        unsafe rocksdb_iter_get_error(handle, &message)
        return unsafe takeMessage(&message)
    }
}
