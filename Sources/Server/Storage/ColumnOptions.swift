import Host

extension Column {
    /// The columns of formats 1 to 4, or of format 5.
    static func all(isLegacy: Bool) -> [Column] {
        (isLegacy ? [.nodes, .stale, .flat, .history] : [.values, .accounts, .changes])
            + [.blocks, .certificates, .receipts, .index, .meta]
    }

    /// The name on disk.
    var name: String {
        switch self {
        case .values: "values"
        case .accounts: "accounts"
        case .changes: "changes"
        case .nodes: "nodes"
        case .stale: "stale"
        case .flat: "flat"
        case .history: "history"
        case .blocks: "blocks"
        case .certificates: "certificates"
        case .receipts: "receipts"
        case .index: "index"
        case .meta: "meta"
        }
    }

    /// A filter spares the search for a single row that is not there. Old values are found by
    /// walking from a key on, for which it is of no use.
    var isFiltered: Bool { self != .changes && self != .history }

    /// A block has thousands of rows here, in order, so that RocksDB finds the place of each
    /// soonest from that of the last. Such a column bears no deletion of a range: releases before
    /// 2024 mix up the hints for rows and for ranges (facebook/rocksdb, pull request 12558).
    var isHinted: Bool {
        switch self {
        case .values, .index: true
        case .accounts, .changes, .blocks, .certificates, .receipts, .meta: false
        case .nodes, .stale, .flat, .history: false
        }
    }

    /// Hashes do not shrink; text and repeated fields do.
    var isCompressed: Bool {
        switch self {
        case .nodes, .stale, .certificates, .index, .meta: false
        case .values, .accounts, .changes, .flat, .history, .blocks, .receipts: true
        }
    }
}
