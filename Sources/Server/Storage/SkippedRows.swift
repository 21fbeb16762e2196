import CRocksDB

/// RocksDB's own count of the deleted rows that this thread's searches have walked over.
enum SkippedRows {
    static var count: UInt64 {
        // The level is per thread, and its default is not guaranteed.
        rocksdb_set_perf_level(Int32(rocksdb_enable_count))
        // Safe because the object is destroyed after its only use, on the thread that it counts.
        let context = unsafe rocksdb_perfcontext_create()
        defer { unsafe rocksdb_perfcontext_destroy(context) }
        return unsafe rocksdb_perfcontext_metric(
            context, Int32(rocksdb_internal_delete_skipped_count))
    }
}
