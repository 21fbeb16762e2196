import CRocksDB
import Host
import Metering

/// The whole database at one moment. Holding it keeps old rows on disk, so it is held briefly.
public final class DatabaseSnapshot: @unchecked Sendable {
    let database: Database
    private let handle: OpaquePointer
    private let readOptions: ReadOptions

    init(_ database: Database) {
        self.database = database
        // Safe because it is owned by the object and released by its deinit, before the database
        // that it holds.
        unsafe handle = rocksdb_create_snapshot(database.handle)
        unsafe readOptions = ReadOptions(snapshot: handle)
    }

    deinit {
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
        let range = readOptions.range(use, from: address, to: address + [.max])
        range.limitToAccount()
        return RowIterator(database, .accounts, range, holding: self)
    }

    public func rows(
        _ column: Column, from lower: [UInt8], to upper: [UInt8], cache use: CacheUse = .fill
    ) -> RowIterator {
        RowIterator(database, column, readOptions.range(use, from: lower, to: upper), holding: self)
    }
}

/// Rows in key order. A failed read ends the process.
public struct RowIterator: ~Copyable {
    private let database: Database
    private let holding: DatabaseSnapshot?
    private let options: RangeOptions
    private let handle: OpaquePointer
    private let meter = WorkMeter.current
    private var isStarted = false
    /// Whether it gave up before the end of an account's rows.
    private(set) var isCutShort = false

    /// - Parameter isLast: whether it begins at the last row of the range and not at the first.
    init(
        _ database: Database, _ column: Column, _ options: RangeOptions, isLast: Bool = false,
        holding: DatabaseSnapshot? = nil
    ) {
        self.database = database
        self.options = options
        self.holding = holding
        // Safe because the iterator is destroyed before the objects that it reads from.
        unsafe handle = rocksdb_create_iterator_cf(
            database.handle, self.options.handle, database.columnHandle(column))
        meter?.add(1, .seek)
        WorkMeter.countingTombstones(meter) { [handle] in
            if isLast {
                unsafe rocksdb_iter_seek_to_last(handle)
            } else {
                unsafe rocksdb_iter_seek_to_first(handle)
            }
        }
    }

    deinit {
        // Safe because nothing else holds the handle.
        unsafe rocksdb_iter_destroy(handle)
    }

    /// The next row, or nil behind the last.
    public mutating func next() -> (key: [UInt8], value: [UInt8])? {
        // Safe because key and value are copied before the iterator moves.
        if isStarted, unsafe rocksdb_iter_valid(handle) != 0 {
            WorkMeter.countingTombstones(meter) { unsafe rocksdb_iter_next(handle) }
        }
        isStarted = true
        guard unsafe rocksdb_iter_valid(handle) != 0 else {
            guard let failure else { return nil }
            isCutShort = failure.hasPrefix("Result incomplete: Too many internal keys skipped")
            guard isCutShort else { database.failRead(failure) }
            return nil
        }
        var count = 0
        let keyStart = unsafe rocksdb_iter_key(handle, &count)
        let key = unsafe copyBytes(keyStart, count)
        let valueStart = unsafe rocksdb_iter_value(handle, &count)
        let value = unsafe copyBytes(valueStart, count)
        meter?.addRow(value)
        return (key, value)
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
