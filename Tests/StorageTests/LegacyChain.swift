import CRocksDB
import Chain
import Codec
import Cryptography
import Host
import LegacyStorage
import StateTree
import Testing

@testable import Storage

/// A closed legacy database with a seeded history, and what each height must answer.
struct LegacyChain {
    /// Account records, ordinary keys between their kinds, and keys that are prefixes of others.
    static let keys: [[UInt8]] = {
        var keys: [[UInt8]] = [[1, 0], [UInt8](repeating: 255, count: StateLimits.keyBytesMax)]
        for kind in AccountRecordKey.kinds + [[4, 0, 37], [9, 0, 0]] {
            let owners = [UInt8(0), 255].map { kind + [UInt8](repeating: $0, count: 32) }
            keys += [kind + [7]] + owners + owners.map { $0 + [1] }
        }
        return keys.sorted(by: BytesKey.precedes)
    }()
    /// Every block with writes changes this key.
    static let counter = keys[0]
    /// The columns that a migration leaves alone. Each has one row.
    static let chainColumns: [Column] = [.blocks, .certificates, .receipts, .index, .meta]
    static let legacyNames = commonNames.union(["nodes", "stale", "flat", "history"])
    static let migratedNames = commonNames.union(["values", "accounts", "changes"])
    private static let commonNames: Set = [
        "default", "blocks", "certificates", "receipts", "index", "meta",
    ]

    let directory: TemporaryDirectory
    private(set) var oldest: UInt64
    private(set) var newest: UInt64
    private var states: [UInt64: (values: [[UInt8]: [UInt8]], tree: LegacyTree)] = [:]
    private var random: XorShift

    var path: String { directory.path("db") }

    init(format: UInt32 = 1, versions: ClosedRange<UInt64> = 0...6, retention: UInt64 = 1_000)
        throws
    {
        directory = try TemporaryDirectory()
        random = XorShift(seed: UInt64(format) + versions.upperBound << 8)
        (oldest, newest) = (versions.lowerBound, versions.lowerBound)
        var legacy = try LegacyDatabase(
            path: path, format: format, retention: retention, firstVersion: oldest)
        legacy.commit([block(oldest)])
        while newest < versions.upperBound {
            let last = min(newest + UInt64(1 + random.next(below: 7)), versions.upperBound)
            legacy.commit((newest + 1...last).map { block($0) })
        }
        oldest = legacy.oldest
        NodeTables(database: legacy.database).write(Self.chainColumns.map { .put($0, [200], [1]) })
    }

    /// Makes the writes of a version, and records the state after them. Some blocks are empty.
    private mutating func block(_ version: UInt64) -> [StateWrite] {
        var writes: [StateWrite] = []
        for key in Self.keys where version % 9 != 8 {
            if key == Self.counter {
                writes.append(StateWrite(key: key, value: bigEndian(version)))
            } else if states.isEmpty || random.next(below: 3) == 0 {
                // Long values end a shared history row early.
                let long = [UInt8](repeating: UInt8(version % 256), count: 2_100)
                let values = [nil, nil, [], [2], random.bytes(5), long]
                writes.append(StateWrite(key: key, value: values[random.next(below: values.count)]))
            }
        }
        var state = states[version &- 1] ?? ([:], LegacyTree())
        for write in writes { state.values[write.key] = write.value }
        state.tree.apply(writes.map(\.change), version: version)
        (states[version], newest) = (state, version)
        return writes
    }

    /// Commits a new block to the migrated database.
    mutating func advance(_ store: StateStore) throws {
        let state = try #require(store.snapshot())
        let version = state.status.version + 1
        store.commit(StateTree.apply(block(version), version: version, over: state), sync: false)
    }

    func write(_ rows: RowWrite...) throws {
        NodeTables(database: try Database(path: path)).write(rows)
    }

    /// Every row, by the columns that exist.
    func rows() throws -> [Column: [Row]] {
        let tables = NodeTables(database: try Database(path: path))
        return tables.database.columns.reduce(into: [:]) {
            $0[$1] = tables.rows($1, from: [], to: StateLimits.keysEnd, limit: .max)
        }
    }

    /// The column families on disk. Opening the database would first drop the unused ones.
    func columnNames() -> Set<String> {
        var (count, message) = (0, UnsafeMutablePointer<CChar>?.none)
        let options = rocksdb_options_create()
        defer { rocksdb_options_destroy(options) }
        let list = rocksdb_list_column_families(options, path, &count, &message)
        defer { rocksdb_list_column_families_destroy(list, count) }
        #expect(takeMessage(&message) == nil)
        return Set((0..<count).compactMap { list?[$0].map { String(cString: $0) } })
    }

    func treeDirectories() throws -> [String] {
        try directory.names("db").filter { $0.hasPrefix(Database.treeDirectory) }
    }

    /// Expects exactly these heights, each with its values, range scans and proofs.
    func expectHeights(_ heights: ClosedRange<UInt64>, in store: StateStore) throws {
        let (state, oldest) = (try #require(store.snapshot()), heights.lowerBound)
        try #require(state.status.oldest...state.status.version == heights)
        try expectValues(of: state)
        try expectProofs(of: state)
        for height in heights {
            let past = try state.past(Height(height))
            try expectValues(of: past)
            try expectProofs(of: past)
        }
        guard oldest > 0 else { return }
        #expect(state.root(at: oldest - 1) == nil)
        #expect(throws: StateStoreError.pruned(height: oldest - 1, oldest: oldest)) {
            try state.past(Height(oldest - 1))
        }
    }

    func expectValues(of state: some CommittedState) throws {
        let values = try #require(states[state.height.value]).values
        let entries = Self.keys.compactMap { key in
            values[key].map { StateEntry(key: key, value: $0) }
        }
        let ranges: [([UInt8], [UInt8])] = [
            ([2, 0, 0], [2, 0, 1]), (Self.keys[1], Self.keys[1] + [255]),
            (Self.keys[12], Self.keys[24]), ([], StateLimits.keysEnd),
        ]
        for (lower, upper) in ranges {
            let expected = entries.filter {
                !BytesKey.precedes($0.key, lower) && BytesKey.precedes($0.key, upper)
            }
            #expect(
                state.entries(from: lower, to: upper, limit: 100) == expected, "\(state.height)")
        }
        #expect(Self.keys.filter { state.value(for: $0) != values[$0] } == [], "\(state.height)")
    }

    func expectProofs(of state: some CommittedState) throws {
        let tree = try #require(states[state.height.value]).tree
        #expect(state.root == tree.root, "\(state.height)")
        let wrong = Self.keys.filter {
            StateTree.prove($0, in: state).encoded() != tree.proof(of: $0)
        }
        #expect(wrong.isEmpty, "\(state.height)")
    }
}
