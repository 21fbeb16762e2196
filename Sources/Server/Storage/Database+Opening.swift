import CRocksDB
import Host

extension Database {
    /// Opening turns the write-ahead log into tables, and preallocates a new log.
    static let openingBytesMin: UInt64 = 64 << 20

    /// RocksDB aborts the process if the disk fills up while it opens a database.
    public static func checkSpace(at path: String) throws(StorageError) {
        guard let free = FileSystem.diskBytes(at: path)?.free, free < openingBytesMin else {
            return
        }
        throw .io(
            path: path,
            detail: "the disk is full: \(free >> 10) KiB free, but opening the database needs "
                + "\(openingBytesMin >> 10) KiB")
    }

    /// Without `CURRENT`, RocksDB would create an empty database and delete the existing tables.
    static func checkNew(_ path: String) throws(StorageError) {
        guard FileSystem.exists(path) else { return }
        let names = try FileSystem.list(path)
        if let name = names.first(where: { $0.hasSuffix(".sst") || $0.hasSuffix(".log") }) {
            throw .corrupt(path: path, detail: "CURRENT is missing beside \(name)")
        }
    }

    static func open(
        _ path: String, _ cache: OpaquePointer, exists: Bool
    ) throws(StorageError) -> (database: OpaquePointer, unused: OpaquePointer, [OpaquePointer?]) {
        let columns = exists ? storedColumns(at: path) : Column.all(isLegacy: false)
        let names = ["default"] + columns.map(\.name)
        let options = unsafe DatabaseOptions.general()
        let columnOptions =
            unsafe [DatabaseOptions.column(.meta, cache)]
            + columns.map { unsafe DatabaseOptions.column($0, cache) }
        // Safe because RocksDB copies the options.
        defer {
            unsafe rocksdb_options_destroy(options)
            for option in unsafe columnOptions {
                unsafe rocksdb_options_destroy(option)
            }
        }
        var handles = unsafe [OpaquePointer?](repeating: nil, count: names.count)
        var message: UnsafeMutablePointer<CChar>?
        // Safe because the names live until the call returns and every array has as many elements.
        let handle = unsafe withCStrings(names) { names in
            unsafe rocksdb_open_column_families(
                options, path, Int32(names.count), names, columnOptions.map { unsafe $0 },
                &handles, &message)
        }
        if let text = unsafe takeMessage(&message) {
            throw openError(text, path, exists: exists)
        }
        guard let handle = unsafe handle, let unused = unsafe handles[0] else {
            throw .io(path: path, detail: "RocksDB returned no database")
        }
        let byColumn = unsafe Column.allCases.map { column in
            unsafe columns.firstIndex(of: column).flatMap { unsafe handles[1 + $0] }
        }
        return unsafe (handle, unused, byColumn)
    }

    /// Always includes `meta`, which says what else belongs. An unreadable list or an unknown
    /// column makes opening fail, with a better message.
    private static func storedColumns(at path: String) -> [Column] {
        var (count, message) = unsafe (0, UnsafeMutablePointer<CChar>?.none)
        // Safe because the list has `count` strings, which are copied before it is destroyed.
        let options = unsafe rocksdb_options_create()
        defer { unsafe rocksdb_options_destroy(options) }
        let list = unsafe rocksdb_list_column_families(options, path, &count, &message)
        defer { unsafe rocksdb_list_column_families_destroy(list, count) }
        _ = unsafe takeMessage(&message)
        let names = (0..<count).compactMap { unsafe list?[$0].map { unsafe String(cString: $0) } }
        return Column.allCases.filter { $0 == .meta || names.contains($0.name) }
    }

    /// What RocksDB's text means.
    ///
    /// - Parameter exists: whether a database was there: a file that it names and misses is damage.
    private static func openError(_ text: String, _ path: String, exists: Bool) -> StorageError {
        if text.contains("lock hold by") || text.contains("While lock file") {
            return .locked(path: path)
        }
        if text.contains("Column families not opened") {
            return .newerFormat(path: path, found: format + 1, supported: format)
        }
        let isFileGone = exists && text.contains("No such file")
        if text.contains("Corruption:") || isFileGone {
            return .corrupt(path: path, detail: text)
        }
        return .io(path: path, detail: text)
    }
}
