import CRocksDB
import Host
import Metering

/// RocksDB behind types: columns, bytes, and nothing that can be forgotten to close.
///
/// Opening reports what is wrong; after that a failed read, write or sync ends the process
/// (`StorageFailureHandler`). Thread-safe, as RocksDB is.
///
/// Memory is bounded: 32 MiB of cache for blocks, indexes and filters together, and 32 MiB of rows
/// not yet in table files. Only the index and filters of `accounts` grow with the state.
///
/// The write-ahead log of RocksDB is read up to the first bad record. What was lost so are the last
/// blocks, which are fetched again; votes do not rest on it but on `VoteLog` and `SignedVoteFile`.
/// That holds for a record of an older log file too, since all columns go into tables together.
public final class Database: @unchecked Sendable {
    /// The highest `DataFormat` that this release reads.
    public static let format = DataFormat.newest.rawValue
    /// The subdirectory of the tree files.
    public static let treeDirectory = "tree"
    /// What is read again and again of a state with some million rows: the parts of its filters and
    /// indexes, and the blocks of busy accounts. Twice as much saved few reads in trials.
    static let cacheBytes = 32 << 20
    /// Few shards, of 8 MiB each: what is larger than a shard is read from the file for each
    /// search. By itself RocksDB makes them as small as 512 KiB.
    static let cacheShardBits: Int32 = 2
    static let memtableBytesMax = 32 << 20

    /// How many table files stay open in a process that may open `limit` files. A block reads from
    /// all over a large state, and reopening a table costs many reads.
    public static func openTablesMax(fileLimit limit: Int) -> Int {
        min(max(256, limit / 8), 2_048)
    }

    public let path: String
    public let treeStatus = TreeWriteStatus()
    let failure: StorageFailureHandler
    let handle: OpaquePointer
    /// Whether the state has a format before 5. Its values can be read, but commits and history
    /// need a `Migration`.
    public private(set) var isLegacy = false
    /// RocksDB's own column, which stays empty.
    private let unused: OpaquePointer
    /// By `Column`; nil for one that the format lacks. Only the initializer changes them.
    private var handles: [OpaquePointer?]
    private let cache: OpaquePointer
    private let readOptions: ReadOptions
    private let bufferedWrite: OpaquePointer
    private let syncedWrite: OpaquePointer

    /// Opens the database in the directory `path`, and makes it there if `createIfMissing`.
    public init(
        path: String, createIfMissing: Bool = true, failure: StorageFailureHandler = .exit
    ) throws(StorageError) {
        let exists = FileSystem.exists("\(path)/CURRENT")
        guard createIfMissing || exists else { throw .missing(path: path) }
        if !exists { try Self.checkNew(path) }
        try Self.checkSpace(at: exists ? path : FileSystem.parent(of: path))
        self.path = path
        self.failure = failure
        let cache = unsafe DatabaseOptions.cache()
        do {
            unsafe (handle, unused, handles) = try Self.open(path, cache, exists: exists)
        } catch {
            unsafe rocksdb_cache_destroy(cache)
            throw error
        }
        // Safe because each is made here, owned by the object and destroyed by its deinit.
        unsafe self.cache = cache
        readOptions = ReadOptions()
        unsafe bufferedWrite = rocksdb_writeoptions_create()
        unsafe syncedWrite = rocksdb_writeoptions_create()
        unsafe rocksdb_writeoptions_set_sync(syncedWrite, 1)
        // RocksDB syncs what is in its directory, and not the directory's own name.
        try FileSystem.syncDirectory(FileSystem.parent(of: path))
        isLegacy = try checkFormat() < DataFormat.changesets.rawValue
        // Discard what a migration has left, whether or not it finished.
        TreeDirectory(of: self, named: Migration.scratchName).removeAll()
        if isLegacy { TreeDirectory(of: self).removeAll() }
        try keep(Column.all(isLegacy: isLegacy))
    }

    /// Opens a legacy database, and adds the empty columns of the newest format.
    convenience init(migrating path: String, _ failure: StorageFailureHandler) throws(StorageError)
    {
        try self.init(path: path, createIfMissing: false, failure: failure)
        try keep(Column.allCases)
        isLegacy = false
    }

    deinit {
        // Safe because batches, snapshots and iterators hold the object, so none is left.
        for column in unsafe [unused] + handles.compactMap({ unsafe $0 }) {
            unsafe rocksdb_column_family_handle_destroy(column)
        }
        unsafe rocksdb_close(handle)
        unsafe rocksdb_writeoptions_destroy(bufferedWrite)
        unsafe rocksdb_writeoptions_destroy(syncedWrite)
        unsafe rocksdb_cache_destroy(cache)
    }

    /// Creates and drops columns, so that exactly these exist.
    private func keep(_ wanted: [Column]) throws(StorageError) {
        for column in Column.allCases where wanted.contains(column) != columns.contains(column) {
            var message: UnsafeMutablePointer<CChar>?
            // Safe because nobody else has the object yet, and RocksDB copies the options.
            if let dropped = unsafe handles[column.rawValue].take() {
                unsafe rocksdb_drop_column_family(handle, dropped, &message)
                unsafe rocksdb_column_family_handle_destroy(dropped)
            } else {
                let options = unsafe DatabaseOptions.column(column, cache)
                defer { unsafe rocksdb_options_destroy(options) }
                let new = unsafe rocksdb_create_column_family(
                    handle, options, column.name, &message)
                if unsafe message == nil { unsafe handles[column.rawValue] = new }
            }
            if let text = unsafe takeMessage(&message) { throw .io(path: path, detail: text) }
        }
    }

    /// The columns that exist. The others read as empty.
    public var columns: [Column] { Column.allCases.filter { unsafe handles[$0.rawValue] != nil } }

    func failRead(_ cause: String) -> Never { failure.fail("read", path, cause) }

    /// The format that a release must know to open this database; nil if its record is damaged.
    public var recordedFormat: UInt32? {
        guard let bytes = get(.meta, MetaKey.format.bytes), bytes.count == 8 else { return nil }
        return UInt32(truncatingIfNeeded: bigEndian(bytes[...]))
    }

    /// A database without any row is a new one, also if the first start ended before it recorded
    /// the format.
    private func checkFormat() throws(StorageError) -> UInt32 {
        let recorded = recordedFormat
        if recorded == nil, isEmpty {
            let batch = WriteBatch(self)
            batch.put(format: .newest)
            write(batch, sync: true)
            return Self.format
        }
        guard let found = recorded else {
            throw .corrupt(path: path, detail: "the format is not recorded")
        }
        guard found <= Self.format else {
            throw .newerFormat(path: path, found: found, supported: Self.format)
        }
        return found
    }

    private var isEmpty: Bool {
        Column.allCases.allSatisfy { column in
            var rows = allRows(column)
            return rows.next() == nil
        }
    }

    /// Reads every row, so that RocksDB holds it against its checksum.
    ///
    /// - Returns: what RocksDB says of the first damage; nil if there is none.
    public func damage(in columns: [Column] = Column.allCases) -> String? {
        for column in columns {
            var rows = allRows(column)
            if let failure = rows.readToEnd() { return failure }
        }
        return nil
    }

    private func allRows(_ column: Column) -> RowIterator {
        // No key begins with so many bytes of 255.
        rows(column, from: [], to: [UInt8](repeating: 255, count: 1_024))
    }

    func columnHandle(_ column: Column) -> OpaquePointer {
        // Safe because the handles are open as long as the object.
        unsafe handles[column.rawValue] ?? unused
    }

    func writableHandle(_ column: Column) -> OpaquePointer {
        // Safe because the handles are open as long as the object.
        guard let handle = unsafe handles[column.rawValue] else {
            preconditionFailure("the database's format has the column \(column)")
        }
        return unsafe handle
    }

    /// The value at `key` now.
    public func get(
        _ column: Column, _ key: [UInt8], cache use: CacheUse = .fill
    ) -> [UInt8]? {
        get(column, key, readOptions, use)
    }

    func get(
        _ column: Column, _ key: [UInt8], _ options: ReadOptions, _ use: CacheUse
    ) -> [UInt8]? {
        var message: UnsafeMutablePointer<CChar>?
        // Safe because the key lives through the call.
        let slice = unsafe withCBytes(key) { key, count in
            unsafe rocksdb_get_pinned_cf(
                handle, options.handle(use), columnHandle(column), key, count, &message)
        }
        let value = unsafe take(slice, &message)
        WorkMeter.current?.addRow(value)
        return value
    }

    /// The result of one read; frees what RocksDB allocated for it.
    private func take(
        _ slice: OpaquePointer?, _ message: inout UnsafeMutablePointer<CChar>?
    ) -> [UInt8]? {
        if let text = unsafe takeMessage(&message) {
            failure.fail("read", path, text)
        }
        // Safe because the slice is copied before it is destroyed.
        guard let slice = unsafe slice else { return nil }
        defer { unsafe rocksdb_pinnableslice_destroy(slice) }
        var count = 0
        let start = unsafe rocksdb_pinnableslice_value(slice, &count)
        return unsafe copyBytes(start, count)
    }

    /// The rows with lower <= key < upper as they are now.
    public func rows(
        _ column: Column, from lower: [UInt8], to upper: [UInt8], cache use: CacheUse = .fill
    ) -> RowIterator {
        RowIterator(readOptions.cursor(in: self, .column(column), use), from: lower, to: upper)
    }

    /// The last row with lower <= key < upper as it is now.
    func lastRow(
        _ column: Column, from lower: [UInt8], to upper: [UInt8], cache use: CacheUse = .fill
    ) -> (key: [UInt8], value: [UInt8])? {
        var rows = RowIterator(
            readOptions.cursor(in: self, .column(column), use), from: lower, to: upper,
            isLast: true)
        return rows.next()
    }

    /// Writes all of the batch or nothing. With `sync` it is on the disk when this returns;
    /// without, a crash of the machine can lose the last batches, but never a part of one and never
    /// an earlier one before a later one.
    public func write(_ batch: borrowing WriteBatch, sync: Bool) {
        var message: UnsafeMutablePointer<CChar>?
        // Safe because the handles are open as long as the objects that hold them.
        unsafe rocksdb_write(
            handle, sync ? syncedWrite : bufferedWrite, batch.handle, &message)
        if let text = unsafe takeMessage(&message) {
            failure.fail("write", path, text)
        }
    }

    /// Returns when everything that was written before is on the disk.
    public func sync() {
        var message: UnsafeMutablePointer<CChar>?
        // Safe because the handle is open as long as the object.
        unsafe rocksdb_flush_wal(handle, 1, &message)
        if let text = unsafe takeMessage(&message) {
            failure.fail("sync", path, text)
        }
    }

    /// Writes into tables what only the log has, which the next opening would else read row by row.
    /// Where that fails, the log stays.
    ///
    /// - Precondition: nobody writes meanwhile. The columns go one by one, and none may be ahead of
    ///   what a crash leaves of the log.
    public func emptyLog() {
        sync()
        // Safe because the handles are open, and the options are destroyed after their last use.
        let options = unsafe rocksdb_flushoptions_create()
        defer { unsafe rocksdb_flushoptions_destroy(options) }
        for column in columns {
            var message: UnsafeMutablePointer<CChar>?
            unsafe rocksdb_flush_cf(handle, options, columnHandle(column), &message)
            guard unsafe takeMessage(&message) == nil else { return }
        }
    }

    /// The database as it is now, unchanged by later writes.
    public func snapshot() -> DatabaseSnapshot {
        DatabaseSnapshot(self)
    }

    /// What the files of a column take, and about how many rows they have.
    public func size(of column: Column) -> (bytes: UInt64, rows: UInt64) {
        func property(_ name: String) -> UInt64 {
            var value: UInt64 = 0
            // Safe because the handles are open, and the number lives as long as the call.
            _ = unsafe rocksdb_property_int_cf(handle, columnHandle(column), name, &value)
            return value
        }
        let bytes =
            property("rocksdb.live-sst-files-size") + property("rocksdb.live-blob-file-size")
        return (bytes, property("rocksdb.estimate-num-keys"))
    }

    /// Makes a copy in the new directory `path` by hard links, while the database is in use.
    public func checkpoint(at path: String) throws(StorageError) {
        var message: UnsafeMutablePointer<CChar>?
        // Safe because the checkpoint object is destroyed after its one use; there is none to be
        // destroyed after an error.
        let checkpoint = unsafe rocksdb_checkpoint_object_create(handle, &message)
        if let text = unsafe takeMessage(&message) {
            throw .io(path: path, detail: text)
        }
        defer { unsafe rocksdb_checkpoint_object_destroy(checkpoint) }
        unsafe rocksdb_checkpoint_create(checkpoint, path, 0, &message)
        if let text = unsafe takeMessage(&message) {
            throw .io(path: path, detail: text)
        }
    }
}
