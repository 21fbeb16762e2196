import CRocksDB
import Host

/// What a read does with RocksDB's cache of blocks, indexes and filters.
public enum CacheUse: Sendable {
    /// What was read stays at hand: the node's own reads.
    case fill
    /// What is in the cache is used, and nothing new is put there: what strangers ask for, of which
    /// they could ask for everything there is.
    case pass
}

/// RocksDB's options of reads, one object for each use of the cache; they outlive every read that
/// is made with them.
final class ReadOptions: @unchecked Sendable {
    private let filling: OpaquePointer
    private let passing: OpaquePointer
    private let snapshot: OpaquePointer?

    /// - Parameter snapshot: what the reads see; it lives longer than this.
    init(snapshot: OpaquePointer? = nil) {
        // Safe because each is made here, owned by the object and destroyed by its deinit.
        unsafe self.snapshot = snapshot
        unsafe filling = Self.make(.fill, snapshot)
        unsafe passing = Self.make(.pass, snapshot)
    }

    fileprivate static func make(_ use: CacheUse, _ snapshot: OpaquePointer?) -> OpaquePointer {
        // Safe because the constructor returns an object or ends the process.
        let options = unsafe rocksdb_readoptions_create()
        unsafe rocksdb_readoptions_set_verify_checksums(options, 1)
        if use == .pass { unsafe rocksdb_readoptions_set_fill_cache(options, 0) }
        if let snapshot = unsafe snapshot {
            unsafe rocksdb_readoptions_set_snapshot(options, snapshot)
        }
        return unsafe options!
    }

    deinit {
        // Safe because iterators and databases hold the object, so no read goes on.
        unsafe rocksdb_readoptions_destroy(filling)
        unsafe rocksdb_readoptions_destroy(passing)
    }

    func handle(_ use: CacheUse) -> OpaquePointer {
        switch use {
        case .fill: unsafe filling
        case .pass: unsafe passing
        }
    }

    /// The options of one walk over the rows with lower <= key < upper.
    func range(_ use: CacheUse, from lower: [UInt8], to upper: [UInt8]) -> RangeOptions {
        unsafe RangeOptions(Self.make(use, snapshot), from: lower, to: upper)
    }
}

/// RocksDB's options of one walk, with its bounds. RocksDB stops there by itself: without them it
/// would look for a row that lives behind them, over all that were deleted in between.
final class RangeOptions {
    let handle: OpaquePointer
    /// RocksDB reads the bounds where they are, for as long as the walk takes.
    private let bounds: UnsafeMutableBufferPointer<CChar>

    fileprivate init(_ handle: OpaquePointer, from lower: [UInt8], to upper: [UInt8]) {
        // Safe because the object owns both and frees them after the iterator that holds it; the
        // memory is never empty, so that it has an address.
        let bytes = lower + upper + [0]
        unsafe bounds = .allocate(capacity: bytes.count)
        _ = unsafe bounds.initialize(fromContentsOf: bytes.map { CChar(bitPattern: $0) })
        unsafe self.handle = handle
        let start = unsafe bounds.baseAddress
        unsafe rocksdb_readoptions_set_iterate_lower_bound(handle, start, lower.count)
        unsafe rocksdb_readoptions_set_iterate_upper_bound(
            handle, start.map { unsafe $0 + lower.count }, upper.count)
        unsafe rocksdb_readoptions_set_total_order_seek(handle, 1)
    }

    /// Uses the address filters, and gives up at a long run of deleted rows: an owner could
    /// otherwise slow down every read of their account.
    func limitToAccount() {
        // Safe because the object owns the handle.
        unsafe rocksdb_readoptions_set_total_order_seek(handle, 0)
        unsafe rocksdb_readoptions_set_prefix_same_as_start(handle, 1)
        unsafe rocksdb_readoptions_set_max_skippable_internal_keys(handle, 32)
    }

    deinit {
        // Safe because nothing else holds them.
        unsafe rocksdb_readoptions_destroy(handle)
        unsafe bounds.deallocate()
    }
}
