import CRocksDB
import Codec
import Host

/// Rows that are written all at once or not at all.
public struct WriteBatch: ~Copyable, @unchecked Sendable {
    private let database: Database
    let handle: OpaquePointer
    /// The most that it has held, and so the memory that it keeps.
    private var byteCountMax = 0

    public init(_ database: Database) {
        self.database = database
        // Safe because the constructor returns an object or ends the process.
        unsafe handle = rocksdb_writebatch_create()
    }

    deinit {
        // Safe because nothing else holds the handle.
        unsafe rocksdb_writebatch_destroy(handle)
    }

    public func put(_ column: Column, _ key: [UInt8], _ value: [UInt8]) {
        // Safe because RocksDB copies key and value into the batch.
        unsafe withCBytes(key) { key, keyCount in
            unsafe withCBytes(value) { value, valueCount in
                unsafe rocksdb_writebatch_put_cf(
                    handle, database.writableHandle(column), key, keyCount, value, valueCount)
            }
        }
    }

    public func put(_ column: Column, _ rows: RowList) {
        // Safe because RocksDB copies keys and values into the batch.
        let column = unsafe database.writableHandle(column)
        unsafe rows.forEachInC { key, keyCount, value, valueCount in
            unsafe rocksdb_writebatch_put_cf(handle, column, key, keyCount, value, valueCount)
        }
    }

    func put(format: DataFormat) {
        put(.meta, MetaKey.format.bytes, bigEndian(UInt64(format.rawValue)))
    }

    public func delete(_ column: Column, _ key: [UInt8]) {
        // Safe because RocksDB copies the key into the batch.
        unsafe withCBytes(key) { key, count in
            unsafe rocksdb_writebatch_delete_cf(
                handle, database.writableHandle(column), key, count)
        }
    }

    /// Deletes the rows with lower <= key < upper. Avoid ranges that overlap earlier ones: RocksDB
    /// 9 can then write a manifest that version 7 refuses.
    ///
    /// - Precondition: the column is neither `values` nor `index`.
    public func delete(_ column: Column, from lower: [UInt8], to upper: [UInt8]) {
        precondition(!column.isHinted, "no range is deleted in \(column)")
        // Safe because RocksDB copies both keys into the batch.
        unsafe withCBytes(lower) { lower, lowerCount in
            unsafe withCBytes(upper) { upper, upperCount in
                unsafe rocksdb_writebatch_delete_range_cf(
                    handle, database.writableHandle(column), lower, lowerCount, upper, upperCount)
            }
        }
    }

    /// Empties it for another use.
    ///
    /// - Returns: whether it is worth keeping, which it is not once the writes are far smaller.
    mutating func clear() -> Bool {
        var byteCount = 0
        // Safe because the handle is open, and the bytes are not looked at.
        _ = unsafe rocksdb_writebatch_data(handle, &byteCount)
        unsafe rocksdb_writebatch_clear(handle)
        byteCountMax = max(byteCountMax, byteCount)
        return byteCount >= byteCountMax / 32
    }

    /// How many operations the batch has.
    public var count: Int {
        // Safe because the handle is open.
        unsafe Int(rocksdb_writebatch_count(handle))
    }
}
