import CRocksDB
import Host

extension Database {
    /// Rewrites all tables, so that the space of deleted rows is free now. A compaction needs room
    /// for its output, so the small columns go first.
    public func compact() {
        for column in columns.sorted(by: { tableBytes(of: $0) < tableBytes(of: $1) }) {
            compact(column)
        }
    }

    /// - Parameters:
    ///   - lower: nil for the column's first key.
    ///   - upper: nil for its last.
    func compact(_ column: Column, from lower: [UInt8]? = nil, to upper: [UInt8]? = nil) {
        // Safe because the handles are open, and the options and keys outlive the call.
        let options = unsafe rocksdb_compactoptions_create()
        defer { unsafe rocksdb_compactoptions_destroy(options) }
        // This is kForceOptimized. RocksDB would else only move some tables to the last level, and
        // the next node to run would rewrite them.
        unsafe rocksdb_compactoptions_set_bottommost_level_compaction(options, 3)
        unsafe withCBytes(lower ?? []) { start, startCount in
            unsafe withCBytes(upper ?? []) { end, endCount in
                unsafe rocksdb_compact_range_cf_opt(
                    handle, columnHandle(column), options, lower == nil ? nil : start, startCount,
                    upper == nil ? nil : end, endCount)
            }
        }
    }

    /// Leaves only explicit compactions, until the database is closed.
    func pauseCompactions() {
        for column in columns {
            var message: UnsafeMutablePointer<CChar>?
            // Safe because RocksDB copies the strings.
            unsafe withCStrings(["disable_auto_compactions", "true"]) { texts in
                unsafe rocksdb_set_options_cf(
                    handle, columnHandle(column), 1, [texts[0]], [texts[1]], &message)
            }
            // RocksDB applies the option even if it cannot save its options file.
            _ = unsafe takeMessage(&message)
        }
    }

    /// Without the blob files, which a compaction does not rewrite.
    func tableBytes(of column: Column) -> UInt64 {
        var bytes: UInt64 = 0
        // Safe because the handles are open, and RocksDB keeps no pointer.
        _ = unsafe rocksdb_property_int_cf(
            handle, columnHandle(column), "rocksdb.live-sst-files-size", &bytes)
        return bytes
    }
}
