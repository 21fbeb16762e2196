import CRocksDB
import Host

/// A RocksDB iterator with its options and bounds. Without bounds, RocksDB would look for a live
/// row beyond the range, over all the deleted rows in between.
///
/// Creating an iterator costs about as much as a seek, so a cursor can take new bounds. One thread
/// uses it at a time.
final class RangeCursor: @unchecked Sendable {
    enum Scope: Equatable {
        case column(Column)
        /// Uses the address filters, and gives up at a long run of deleted rows: an owner could
        /// otherwise slow down every read of their account.
        case oneAccount
    }

    let database: Database
    let scope: Scope
    let handle: OpaquePointer
    private let options: OpaquePointer
    /// RocksDB reads the bounds where they are, for as long as the walk takes.
    private var bounds = UnsafeMutableRawBufferPointer.allocate(byteCount: 128, alignment: 1)

    /// - Parameter options: read options, which the cursor takes over.
    init(_ database: Database, _ scope: Scope, options: OpaquePointer) {
        (self.database, self.scope) = (database, scope)
        // Safe because the object owns both handles. The iterator keeps the addresses of the
        // options' bounds, so they are set before it is created.
        unsafe self.options = options
        let start = unsafe bounds.baseAddress?.assumingMemoryBound(to: CChar.self)
        unsafe rocksdb_readoptions_set_iterate_lower_bound(options, start, 0)
        unsafe rocksdb_readoptions_set_iterate_upper_bound(options, start, 0)
        let column: Column
        switch scope {
        case .column(let any):
            column = any
            unsafe rocksdb_readoptions_set_total_order_seek(options, 1)
        case .oneAccount:
            column = .accounts
            unsafe rocksdb_readoptions_set_prefix_same_as_start(options, 1)
            unsafe rocksdb_readoptions_set_max_skippable_internal_keys(options, 32)
        }
        unsafe handle = rocksdb_create_iterator_cf(
            database.handle, options, database.columnHandle(column))
    }

    /// Limits the cursor to lower <= key < upper. Seek before you read from it again.
    func setBounds(from lower: [UInt8], to upper: [UInt8]) {
        // Safe because the memory holds both bounds, and RocksDB reads them only while it moves.
        if unsafe bounds.count < lower.count + upper.count {
            unsafe bounds.deallocate()
            unsafe bounds = .allocate(byteCount: lower.count + upper.count, alignment: 1)
        }
        unsafe bounds.copyBytes(from: lower)
        unsafe UnsafeMutableRawBufferPointer(rebasing: bounds[lower.count...]).copyBytes(
            from: upper)
        let start = unsafe bounds.baseAddress?.assumingMemoryBound(to: CChar.self)
        unsafe rocksdb_readoptions_set_iterate_lower_bound(options, start, lower.count)
        unsafe rocksdb_readoptions_set_iterate_upper_bound(
            options, start?.advanced(by: lower.count), upper.count)
    }

    deinit {
        // Safe because nothing else holds them, and the iterator goes first.
        unsafe rocksdb_iter_destroy(handle)
        unsafe rocksdb_readoptions_destroy(options)
        unsafe bounds.deallocate()
    }
}
