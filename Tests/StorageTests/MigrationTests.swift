import Chain
import Codec
import Cryptography
import Glibc
import Host
import LegacyStorage
import StateTree
import Synchronization
import TestScale
import Testing

@testable import Storage

@Suite struct MigrationTests {
    private let directory: TemporaryDirectory

    init() throws { directory = try TemporaryDirectory() }

    private func migrate(
        _ path: String, retention: UInt64 = 1_000, progress: ProgressReport = .silent
    ) throws -> StateStore {
        StateStore(database: try Migration.open(path, progress: progress), retention: retention)
    }

    /// Migrates, and expects the whole history and no leftovers.
    private func expectMigration(of chain: LegacyChain) throws {
        let store = try migrate(chain.path)
        #expect(store.database.recordedFormat == 5)
        #expect(store.database.get(.meta, MetaKey.sharedThrough.bytes) == nil)
        #expect(LegacyChain.chainColumns.allSatisfy { store.database.get($0, [200]) == [1] })
        #expect(chain.columnNames() == LegacyChain.migratedNames)
        #expect(try chain.treeDirectories() == ["tree"])
        try chain.expectHeights(chain.oldest...chain.newest, in: store)
    }

    // MARK: Conversion

    /// Changeset eras start at multiples of 64.
    @Test(
        arguments: [
            (1, 0...10, 1_000), (2, 0...scaled(20, full: 140), 1_000), (2, 0...70, 11),
            (3, 120...134, 1_000), (4, 0...73, 9), (1, 0...30, 1),
        ] as [(UInt32, ClosedRange<UInt64>, UInt64)])
    func `every retained height keeps its values, scans, proofs and rollback`(
        format: UInt32, versions: ClosedRange<UInt64>, retention: UInt64
    ) throws {
        var chain = try LegacyChain(format: format, versions: versions, retention: retention)
        let history = try #require(try chain.rows()[.history])
        #expect(history.contains { $0.value.first == 2 } == (format > 1))
        #expect((chain.oldest > versions.lowerBound) == (retention < 1_000))
        try expectMigration(of: chain)

        let store = try migrate(chain.path)
        for height in (chain.oldest..<chain.newest).reversed() {
            try store.rollBack(to: Height(height))
            let state = try #require(store.snapshot())
            #expect(state.height == Height(height))
            try chain.expectValues(of: state)
            #expect(try state.check() > 0)
        }
        try chain.advance(store)
        try chain.expectHeights(chain.oldest...chain.oldest + 1, in: store)
    }

    @Test func `new blocks extend and prune the converted history`() throws {
        var chain = try LegacyChain(format: 3, versions: 60...68)
        let store = try migrate(chain.path, retention: 8)
        for _ in 0..<5 { try chain.advance(store) }
        try chain.expectHeights(65...73, in: store)
        #expect(store.database.lastRow(.changes, from: [], to: bigEndian(1)) == nil)
    }

    @Test(arguments: [UInt64(0), 500])
    func `a first state migrates without history`(version: UInt64) throws {
        try expectMigration(of: LegacyChain(versions: version...version))
    }

    /// State sync leaves no block for the first state, and pruning none for several states.
    @Test(arguments: [UInt64(501), 504])
    func `a database without its early blocks keeps its states and later blocks`(lowest: UInt64)
        throws
    {
        let chain = try LegacyChain(format: 3, versions: 500...506)
        do {
            let blocks = BlockStore(NodeTables(database: try Database(path: chain.path)))
            var writes = [RowWrite.put(.meta, MetaKey.lowest.bytes, bigEndian(lowest))]
            for height in lowest...506 {
                let hash = Digest(.block, bigEndian(height))
                blocks.putFinal(hash: hash, header: [1], body: [2], in: &writes)
                blocks.finalize(height: Height(height), hash: hash, receipts: [3], in: &writes)
            }
            blocks.tables.write(writes)
        }
        let before = try chain.rows()
        try expectMigration(of: chain)
        let after = try chain.rows()
        for column in [Column.blocks, .receipts, .index] {
            #expect(after[column] == before[column])
        }
        let blocks = BlockStore(NodeTables(database: try Database(path: chain.path)))
        #expect(blocks.lowest == Height(lowest))
    }

    @Test func `a database without a state migrates and accepts its first commit`() throws {
        _ = try LegacyDatabase(path: directory.path("db"))
        let store = try migrate(directory.path("db"))
        #expect(store.database.recordedFormat == 5)
        #expect(store.status == nil)
        let writes = [StateWrite(key: [1, 0], value: [1])]
        store.commit(StateTree.apply(writes, version: 0, over: MemoryState()), sync: false)
        #expect(try store.snapshot()?.check() == 1)
    }

    /// The state is large enough for leaf files, and undoing its blocks rewrites some of them.
    @Test func `converting the history leaves the newest tree files valid`() throws {
        let keys = (UInt64(0)..<36_000).map { [9, 0] + bigEndian($0) }
        let blocks = [
            keys.map { StateWrite(key: $0, value: [0]) },
            keys.prefix(3_000).map { StateWrite(key: $0, value: [1]) },
            keys.suffix(2_000).map { StateWrite(key: $0, value: nil) },
        ]
        do {
            var legacy = try LegacyDatabase(path: directory.path("db"), format: 3)
            legacy.commit(blocks)
        }
        let state = try #require(try migrate(directory.path("db")).snapshot())
        #expect(try directory.names("db").filter { $0.hasPrefix("tree") } == ["tree"])
        #expect(try directory.names("db/tree").contains { $0.hasSuffix(".leaves") })
        try state.loadTree(ProgressReport { Issue.record("The tree was rebuilt: \($0)") })
        var tree = LegacyTree()
        for (version, writes) in zip(UInt64(0)..., blocks) {
            tree.apply(writes.map(\.change), version: version)
            let past = try state.past(Height(version))
            for key in stride(from: 0, to: keys.count, by: 500).map({ keys[$0] }) {
                let proof = StateTree.prove(key, in: past)
                #expect(proof.encoded() == tree.proof(of: key))
                #expect(proof.verify(root: tree.root, key: key, value: past.value(for: key)))
            }
        }
    }

    // MARK: Failures

    @Test func `too little disk space changes nothing`() throws {
        let chain = try LegacyChain(format: 2)
        let before = try chain.rows()
        let error = try #require(throws: StorageError.self) {
            try Migration.open(chain.path, freeBytes: 3 << 20)
        }
        #expect(error.description.contains("3 MiB free"))
        #expect(error.description.contains("needs 65 MiB"))
        #expect(chain.columnNames() == LegacyChain.legacyNames)
        #expect(try chain.treeDirectories() == [])
        #expect(try chain.rows() == before)
        #expect(try Migration.open(chain.path, freeBytes: 65 << 20).recordedFormat == 5)
    }

    @Test(arguments: [
        RowWrite.put(.flat, LegacyChain.counter, [9]), .delete(.flat, LegacyChain.counter),
        .put(.flat, LegacyChain.keys[1] + [9], []),
    ])
    func `a wrong value fails the migration and leaves only the legacy columns`(damage: RowWrite)
        throws
    {
        let chain = try LegacyChain(format: 2)
        try chain.write(damage)
        let before = try chain.rows()
        let detail = "the state after block 6 does not match its root"
        #expect(throws: StorageError.corrupt(path: chain.path, detail: detail)) {
            try Migration.open(chain.path)
        }
        #expect(chain.columnNames() == LegacyChain.legacyNames)
        #expect(try chain.treeDirectories() == [])
        #expect(try chain.rows() == before)
    }

    private static let historyKey = LegacyDatabase.historyKey(LegacyChain.counter, 4)

    @Test(arguments: [
        RowWrite.delete(.stale, bigEndian(4)), .put(.stale, bigEndian(4), [0, 1, 1, 0]),
        .delete(.history, historyKey), .put(.history, historyKey, [1, 9]),
        .put(.history, historyKey, [2, 1, 0]), .delete(.meta, MetaKey.root(3)),
    ])
    func `damaged history is reported, and only earlier heights are dropped`(damage: RowWrite)
        throws
    {
        let chain = try LegacyChain()
        try chain.write(damage)
        let lines = Mutex<[String]>([])
        let progress = ProgressReport { line in lines.withLock { $0.append(line) } }
        try chain.expectHeights(4...6, in: migrate(chain.path, progress: progress))
        let reported = lines.withLock { $0 }
        #expect(reported.contains { $0.contains("history of block 4 is damaged") })
    }

    @Test(arguments: [(Column.history, UInt64(6)), (.stale, 6), (.nodes, 0)])
    func `a damaged legacy table costs at most the history`(column: Column, oldest: UInt64) throws {
        let chain = try LegacyChain()
        try addDamagedTable(to: column, of: chain)
        let store = try migrate(chain.path)
        #expect(store.database.damage() == nil)
        try chain.expectHeights(oldest...6, in: store)
    }

    @Test(arguments: [Column.flat, .meta])
    func `a damaged table of values or roots is refused before any column is added`(column: Column)
        throws
    {
        let chain = try LegacyChain()
        try addDamagedTable(to: column, of: chain)
        let progress = ProgressReport { Issue.record("The migration started: \($0)") }
        let error = try #require(throws: StorageError.self) {
            try Migration.open(chain.path, progress: progress)
        }
        #expect(error.description.contains("the database is corrupt"))
        #expect(chain.columnNames() == LegacyChain.legacyNames)
        #expect(try Database(path: chain.path).recordedFormat == 1)
    }

    private func addDamagedTable(to column: Column, of chain: LegacyChain) throws {
        try chain.write(.put(column, [200], [UInt8](0..<100)))
        let before = try chain.directory.names("db")
        try Database(path: chain.path).emptyLog()
        let tables = try chain.directory.names("db").filter {
            $0.hasSuffix(".sst") && !before.contains($0)
        }
        try #require(tables.count == 1)
        var bytes = try chain.directory.bytes("db/\(tables[0])")
        bytes[20] ^= 1
        try chain.directory.write(bytes, to: "db/\(tables[0])")
    }

    @Test func `the database of another chain is not migrated`() throws {
        let (chain, genesis) = (try LegacyChain(), Digest(.stateValue, [1]))
        try chain.write(.put(.meta, MetaKey.genesis.bytes, genesis.bytes))
        let before = try chain.rows()
        _ = try Migration.open(chain.path, of: .zero)
        #expect(try chain.rows() == before)
        #expect(try Migration.open(chain.path, of: genesis).recordedFormat == 5)
    }

    // MARK: Interruptions

    /// Migrates in another process, which is killed when it reports this text.
    private func interrupt(_ chain: LegacyChain, at text: String) async {
        await #expect(processExitsWith: .signal(SIGKILL)) {
            [path = chain.path as String, text = text as String] in
            let progress = ProgressReport { if $0.contains(text) { raise(SIGKILL) } }
            _ = try Migration.open(path, progress: progress)
        }
    }

    @Test(arguments: ["Migrating", "Building the state tree", "Migrated"])
    func `a migration that is killed between phases loses nothing`(phase: String) async throws {
        let chain = try LegacyChain(format: 2)
        await interrupt(chain, at: phase)
        try expectMigration(of: chain)
    }

    @Test func `a migration that is killed within the history leaves the legacy rows`() async throws
    {
        let chain = try LegacyChain(format: 2)
        let before = try chain.rows()
        // A short conversion reports only damage, so a temporarily missing row marks the moment.
        let list = try #require(before[.stale]?[2])
        try chain.write(.delete(.stale, list.key))
        await interrupt(chain, at: "is damaged")
        #expect(chain.columnNames() == LegacyChain.legacyNames.union(LegacyChain.migratedNames))
        try chain.write(.put(.stale, list.key, list.value))
        #expect(chain.columnNames() == LegacyChain.legacyNames)
        #expect(try chain.rows() == before)
        try expectMigration(of: chain)
    }

    @Test func `rows and files of an unfinished migration are discarded`() throws {
        let chain = try LegacyChain()
        do {
            let database = try Database(migrating: chain.path, .exit)
            NodeTables(database: database).write([
                .put(.values, [8, 8], [1]), .put(.accounts, [UInt8](repeating: 8, count: 35), [1]),
                .put(.changes, Changeset.Part.removed(like: [8, 8]).rowKey(5), [255]),
            ])
            for name in ["tree", "tree-migration"] {
                #expect(TreeDirectory(of: database, named: name).write([1], as: "00.leaves"))
            }
        }
        // An operator who returns to the older release only opens the database.
        #expect(try Database(path: chain.path).isLegacy)
        #expect(try chain.treeDirectories() == [])
        try expectMigration(of: chain)
        #expect(try !chain.directory.names("db/tree").contains("00.leaves"))
    }

    @Test func `legacy columns and scratch files that outlive the format switch are dropped`()
        throws
    {
        let chain = try LegacyChain()
        _ = try migrate(chain.path)
        NodeTables(database: try Database(migrating: chain.path, .exit))
            .write([.put(.flat, LegacyChain.counter, [9])])
        try chain.directory.copy("db/tree", to: "db/tree-migration")
        #expect(chain.columnNames().isSuperset(of: LegacyChain.legacyNames))
        try expectMigration(of: chain)
    }
}
