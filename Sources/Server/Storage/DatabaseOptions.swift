import CRocksDB
import Glibc
import Host

/// RocksDB's options as the database wants them.
enum DatabaseOptions {
    // Numbers of RocksDB's enumerations (include/rocksdb/options.h, env.h).
    private static let noCompression: Int32 = 0
    private static let lz4: Int32 = 4
    private static let pointInTimeRecovery: Int32 = 2
    private static let warnings: Int32 = 2

    static func cache() -> OpaquePointer {
        // Safe because the constructors return an object or end the process, and the cache copies
        // its options.
        let options = unsafe rocksdb_lru_cache_options_create()
        defer { unsafe rocksdb_lru_cache_options_destroy(options) }
        unsafe rocksdb_lru_cache_options_set_capacity(options, Database.cacheBytes)
        unsafe rocksdb_lru_cache_options_set_num_shard_bits(options, Database.cacheShardBits)
        return unsafe rocksdb_cache_create_lru_opts(options)
    }

    static func general() -> OpaquePointer {
        // Safe because the options outlive every call here.
        let options = unsafe rocksdb_options_create()
        unsafe rocksdb_options_set_create_if_missing(options, 1)
        unsafe rocksdb_options_set_create_missing_column_families(options, 1)
        unsafe rocksdb_options_set_paranoid_checks(options, 1)
        let tables = Database.openTablesMax(fileLimit: sysconf(Int32(_SC_OPEN_MAX)))
        unsafe rocksdb_options_set_max_open_files(options, Int32(tables))
        // With the default of 64 shards, some overflow and close tables long before the limit.
        unsafe rocksdb_options_set_table_cache_numshardbits(options, Database.cacheShardBits)
        unsafe rocksdb_options_set_db_write_buffer_size(options, Database.memtableBytesMax)
        // A column that was written to tables alone is ahead of a bad record in the log that the
        // others still need, and RocksDB refuses to open such a database ("SST file is ahead of
        // WALs").
        unsafe rocksdb_options_set_atomic_flush(options, 1)
        unsafe rocksdb_options_set_max_total_wal_size(options, 64 << 20)
        unsafe rocksdb_options_set_wal_recovery_mode(options, pointInTimeRecovery)
        unsafe rocksdb_options_set_info_log_level(options, warnings)
        unsafe rocksdb_options_set_max_log_file_size(options, 1 << 20)
        unsafe rocksdb_options_set_keep_log_file_num(options, 2)
        unsafe rocksdb_options_set_stats_dump_period_sec(options, 0)
        unsafe rocksdb_options_set_max_manifest_file_size(options, 4 << 20)
        return unsafe options!
    }

    static func column(_ column: Column, _ cache: OpaquePointer) -> OpaquePointer {
        // Safe because RocksDB copies the table options and takes over the filter policy.
        let table = unsafe rocksdb_block_based_options_create()
        defer { unsafe rocksdb_block_based_options_destroy(table) }
        unsafe rocksdb_block_based_options_set_block_cache(table, cache)
        if column.isFiltered {
            unsafe rocksdb_block_based_options_set_filter_policy(
                table, rocksdb_filterpolicy_create_bloom_full(10))
        }
        unsafe rocksdb_block_based_options_set_format_version(table, 5)
        let options = unsafe Self.options(from: named(column))
        if column == .accounts {
            unsafe groupByAddress(options, table)
        } else {
            unsafe cacheInParts(table)
        }
        unsafe rocksdb_options_set_block_based_table_factory(options, table)
        unsafe rocksdb_options_set_paranoid_checks(options, 1)
        // One full column would take all others with it into small tables, so that only the memory
        // of all together is a reason to write them: a fifth fewer bytes for a stream of blocks.
        unsafe rocksdb_options_set_write_buffer_size(options, Database.memtableBytesMax)
        // An eighth of that for each column, as by default, would fill the memory with nothing.
        unsafe rocksdb_options_set_arena_block_size(options, 256 << 10)
        unsafe rocksdb_options_set_max_write_buffer_number(options, 2)
        // New index rows and pruned eras overlap all old rows, so each compaction rewrites the next
        // level. With three times as many tables in a compaction there are a third as many.
        if [.changes, .index].contains(column) {
            unsafe rocksdb_options_set_level0_file_num_compaction_trigger(options, 12)
        }
        // Hot records are spread among the others, so each compaction rewrites the whole first
        // level. By default, that level holds up to 256 MiB.
        if column == .values || column == .flat {
            unsafe rocksdb_options_set_max_bytes_for_level_base(options, 4 << 20)
            unsafe rocksdb_options_set_target_file_size_base(options, 16 << 20)
        }
        unsafe rocksdb_options_set_compression(
            options, column.isCompressed ? lz4 : noCompression)
        return unsafe options
    }

    private static func cacheInParts(_ table: OpaquePointer?) {
        // Safe because the caller keeps the options.
        unsafe rocksdb_block_based_options_set_cache_index_and_filter_blocks(table, 1)
        unsafe rocksdb_block_based_options_set_pin_l0_filter_and_index_blocks_in_cache(table, 1)
        // A table's filter grows with its rows, and 400,000 have one of half a MiB. In parts of 4
        // KiB each search needs one part, whatever size the table has.
        unsafe rocksdb_block_based_options_set_index_type(
            table, Int32(rocksdb_block_based_table_index_type_two_level_index_search))
        unsafe rocksdb_block_based_options_set_partition_filters(table, 1)
    }

    /// Filters by address, so that a seek skips the tables without the account. Those filters and
    /// the indexes stay in memory, at about 3 MiB per million accounts.
    private static func groupByAddress(_ options: OpaquePointer, _ table: OpaquePointer?) {
        // Safe because the caller keeps the options, which take over the extractor.
        unsafe rocksdb_options_set_prefix_extractor(
            options, rocksdb_slicetransform_create_fixed_prefix(AccountRecordKey.addressBytes))
        unsafe rocksdb_block_based_options_set_whole_key_filtering(table, 0)
        // Updates are spread over all accounts, so levelled compaction would rewrite them all.
        unsafe rocksdb_options_set_compaction_style(options, Int32(rocksdb_universal_compaction))
        unsafe rocksdb_options_set_level0_file_num_compaction_trigger(options, 6)
    }

    /// Options for which the interface for C has no function, or not in every release.
    private static func named(_ column: Column) -> String {
        // RocksDB looks for a row's place in memory from that of the last row with the same first
        // byte.
        if column.isHinted { return "memtable_insert_with_hint_prefix_extractor=capped:1" }
        if column == .accounts { return "memtable_prefix_bloom_size_ratio=0.01" }
        // The migration is about to drop these.
        if [.nodes, .stale, .history].contains(column) { return "disable_auto_compactions=true" }
        // Each merge would unpack and pack a block's large rows again. They are written once into
        // files beside the tables, which go when no row names them.
        guard [.blocks, .receipts].contains(column) else { return "" }
        return "enable_blob_files=true;min_blob_size=16384"
            + (column.isCompressed ? ";blob_compression_type=kLZ4Compression" : "")
    }

    private static func options(from text: String) -> OpaquePointer {
        // Safe because RocksDB copies the text and the plain options.
        let (plain, options) = unsafe (rocksdb_options_create(), rocksdb_options_create())
        defer { unsafe rocksdb_options_destroy(plain) }
        var message: UnsafeMutablePointer<CChar>?
        unsafe rocksdb_get_options_from_string(plain, text, options, &message)
        // A release of RocksDB that does not know them is slower, and as right.
        _ = unsafe takeMessage(&message)
        return unsafe options!
    }
}
