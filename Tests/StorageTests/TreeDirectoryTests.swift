import Chain
import Codec
import Cryptography
import Foundation
import Host
import StateTree
import Synchronization
import TestScale
import Testing

@testable import Storage

/// Serialized, because each store keeps its leaf files open.
@Suite(.serialized) struct TreeDirectoryTests {
    enum Damage: CaseIterable {
        case missing, empty, truncated, flipped, swapped
    }

    /// A closed store. A small memory budget has moved some of its leaves into leaf files.
    private static func model(retention: UInt64 = 1_000, value: UInt8 = 1) throws -> ModelStore {
        let model = try ModelStore(retention: retention)
        try model.commit(SampleKeys.run([5, 0, 4], 0..<100, [value]))
        var tree = TreeStore(pendingMin: 50)
        tree.apply(try model.snapshot().allLeaves().sortedByKey())
        tree.compact(at: 0, in: TreeDirectory(of: try model.store().database))
        model.close()
        return model
    }

    /// Reopens the store, and checks every proof and whether the tree had to be rebuilt.
    private static func reopen(
        _ model: ModelStore, rebuilds: Bool, at location: SourceLocation = #_sourceLocation
    ) throws {
        model.close()
        let snapshot = try model.snapshot()
        let reports = Mutex(0)
        try snapshot.loadTree(ProgressReport { _ in reports.withLock { $0 += 1 } })
        let isRebuilt = reports.withLock { $0 > 0 }
        #expect(isRebuilt == rebuilds, sourceLocation: location)
        for entry in model.newest.entries {
            try model.newest.checkProof(of: entry.key, in: snapshot)
        }
    }

    @Test func `an unclean stop replays the changesets instead of rebuilding`() throws {
        var random = XorShift(seed: 31)
        let model = try Self.model()
        for count in [1, 70] {
            try model.commit(SampleKeys.run([5, 0, 4], 0..<count, nil))
            try model.grow(by: count, &random)
            #expect(try Self.needsReplay(model))
            try Self.reopen(model, rebuilds: false)
            #expect(try !Self.needsReplay(model))
        }
    }

    @Test func `a clean stop leaves nothing to replay`() throws {
        var random = XorShift(seed: 32)
        let model = try Self.model()
        try model.grow(by: 5, &random)
        try model.store().flush()
        #expect(try !Self.needsReplay(model))
        try Self.reopen(model, rebuilds: false)
    }

    private static func needsReplay(_ model: ModelStore) throws -> Bool {
        let snapshot = try model.snapshot()
        var tree = TreeStore()
        return !tree.recover(snapshot, from: TreeDirectory(of: snapshot.database)) { _, _ in [] }
    }

    @Test func `every shard is saved before its changesets are pruned`() throws {
        let model = try ModelStore()
        try model.commit([:])
        try model.commit(SampleKeys.run([5, 0, 4], 0..<1_500, [1]))
        do {
            let store = try model.store()
            let hashes = try model.snapshot().tree.hashes
            let retention = NodeTables(database: store.database).states.retention
            for version in 2...retention + 1 {
                store.commit(StateChanges(version: version, staged: hashes), sync: false)
            }
        }
        #expect(try !Self.needsReplay(model))
    }

    @Test(arguments: [(1_000, false), (2, true)] as [(UInt64, Bool)])
    func `stale files are replayed as long as their changesets are retained`(
        retention: UInt64, rebuilds: Bool
    ) throws {
        var random = XorShift(seed: 33)
        let model = try Self.model(retention: retention)
        try model.directory.copy("db/tree", to: "old")
        try model.grow(by: 10, &random)
        try model.store().flush()
        try Self.replaceTree(of: model, by: model.directory.path("old"))
        try Self.reopen(model, rebuilds: rebuilds)
    }

    @Test func `files of another chain are rebuilt`() throws {
        let (model, other) = (try Self.model(), try Self.model(value: 2))
        defer { withExtendedLifetime(other) {} }
        try model.commit(SampleKeys.run([5, 0, 4], 0..<50, nil))
        try Self.replaceTree(of: model, by: other.directory.path("db/tree"))
        try Self.reopen(model, rebuilds: true)
    }

    @Test(arguments: [0, 5])
    func `files of abandoned blocks are rebuilt`(laterBlocks: Int) throws {
        var random = XorShift(seed: 34)
        let model = try Self.model()
        try model.commit(SampleKeys.run([5, 0, 4], 0..<9, [2]))
        try model.store().flush()
        try model.directory.copy("db/tree", to: "abandoned")
        try model.rollBack(to: 0)
        try model.grow(by: laterBlocks, &random)
        try Self.replaceTree(of: model, by: model.directory.path("abandoned"))
        try Self.reopen(model, rebuilds: true)
    }

    private static func replaceTree(of model: ModelStore, by path: String) throws {
        TreeDirectory(of: try model.store().database).removeAll()
        try FileManager.default.moveItem(atPath: path, toPath: model.directory.path("db/tree"))
    }

    @Test(arguments: [".index", ".leaves"], Damage.allCases)
    func `a damaged file causes one rebuild`(suffix: String, damage: Damage) throws {
        let model = try Self.model()
        let directory = model.directory
        let names = try directory.names("db/tree").filter { $0.hasSuffix(suffix) }
        try #require(names.count >= 2)
        let name = "db/tree/\(names[0])"
        var bytes = try directory.bytes(name)
        switch damage {
        case .missing, .empty: bytes = []
        case .truncated: bytes.removeLast()
        case .flipped: bytes[bytes.count / 2] ^= 1
        case .swapped: bytes = try directory.bytes("db/tree/\(names[1])")
        }
        try directory.write(bytes, to: name)
        if damage == .missing { try FileSystem.remove(directory.path(name)) }
        try Self.reopen(model, rebuilds: true)
        #expect(try !Self.needsReplay(model))
    }

    @Test func `a store works without its directory, even if it cannot create one`() throws {
        var random = XorShift(seed: 35)
        let model = try Self.model()
        try FileManager.default.removeItem(atPath: model.directory.path("db/tree"))
        try model.directory.write([], to: "db/tree")
        try model.grow(by: 4, &random)
        try model.checkHistory(&random)
        try FileSystem.remove(model.directory.path("db/tree"))
        try Self.reopen(model, rebuilds: true)
        try Self.reopen(model, rebuilds: false)
    }

    @Test(arguments: [false, true], [false, true])
    func `damage to an open leaf file exits with 74, and the next open works`(
        truncates: Bool, proves: Bool
    ) async throws {
        let model = try Self.model()
        let result = await #expect(
            processExitsWith: .exitCode(74), observing: [\.standardErrorContent]
        ) {
            [
                path = model.directory.path("db") as String, truncates = truncates as Bool,
                proves = proves as Bool
            ] in
            let snapshot = try TreeDirectoryTests.openAndDamage(path, truncates: truncates)
            for key in snapshot.pages().joined().map(\.key) {
                if proves {
                    _ = StateTree.prove(key, in: snapshot)
                } else {
                    _ = StateTree.apply([.init(key: key, value: [])], version: 1, over: snapshot)
                }
            }
        }
        let message = String(decoding: result?.standardErrorContent ?? [], as: UTF8.self)
        #expect(message.contains("the tree file is damaged"))
        try Self.reopen(model, rebuilds: true)
    }

    @Test(arguments: [false, true])
    func `a failed past proof blames the changeset or the leaf file, whichever is wrong`(
        damagesFile: Bool
    ) async throws {
        let model = try Self.model()
        try model.commit(SampleKeys.run([5, 0, 4], 0..<(damagesFile ? 0 : 100), [2]))
        // A shard's row ends with an old value.
        let wrong = try model.rows(.changes).filter { $0.key[8] == 1 }
            .map { RowWrite.put(.changes, $0.key, $0.value.dropLast() + [9]) }
        NodeTables(database: try model.store().database).write(wrong)
        model.close()
        let result = await #expect(
            processExitsWith: .exitCode(74), observing: [\.standardErrorContent]
        ) { [path = model.directory.path("db") as String, damagesFile = damagesFile as Bool] in
            try TreeDirectoryTests.proveFirstState(path, damagesFile: damagesFile)
        }
        let message = String(decoding: result?.standardErrorContent ?? [], as: UTF8.self)
        #expect(message.contains(damagesFile ? "tree file is damaged" : "changesets do not give"))
        try Self.reopen(model, rebuilds: damagesFile)
    }

    private static func proveFirstState(_ path: String, damagesFile: Bool) throws {
        let snapshot =
            try damagesFile
            ? openAndDamage(path, truncates: false)
            : NodeTables(database: Database(path: path)).state()
        let past = try #require(snapshot).past(Height(0))
        for entry in past.pages().joined() { _ = StateTree.prove(entry.key, in: past) }
    }

    @Test func `a reader keeps its tree while a commit replaces the leaf files`() throws {
        let model = try Self.model()
        try model.commit(SampleKeys.run([5, 0, 4], 0..<10, nil))
        let (old, names) = (try model.snapshot(), try model.directory.names("db/tree"))
        // Enough to exceed the memory budget.
        let writes = (UInt64(0)..<42_000).map {
            StateWrite(key: [9, 0] + bigEndian($0), value: [])
        }
        try model.store().commit(StateTree.apply(writes, version: 2, over: old), sync: false)
        try #require(try !Set(names).isSubset(of: model.directory.names("db/tree")))
        let past = try old.past(Height(0))
        for key in model.states[0].entries.map(\.key) + [writes[0].key] {
            try model.states[1].checkProof(of: key, in: old)
            try model.states[0].checkProof(of: key, in: past)
        }
    }

    private static func openAndDamage(_ path: String, truncates: Bool) throws -> Snapshot {
        let snapshot = try #require(NodeTables(database: try Database(path: path)).state())
        try snapshot.loadTree(.silent)
        let name = try #require(FileSystem.list("\(path)/tree").first { $0.hasSuffix(".leaves") })
        let file = try FileHandle(forUpdating: URL(fileURLWithPath: "\(path)/tree/\(name)"))
        // Within the first leaf's value hash.
        try file.seek(toOffset: 40)
        if truncates {
            try file.truncate(atOffset: 40)
        } else {
            try file.write(contentsOf: Data(count: 8))
        }
        return snapshot
    }

    /// At full scale, the leaves exceed the memory budget while they are staged.
    @Test func `staged chunks become a first state that needs no rebuild`() throws {
        var (random, values) = (XorShift(seed: 36), [[UInt8]: [UInt8]]())
        for number in 0..<scaled(4_200, full: 40_000) {
            values[[2, 0, UInt8(number % 2)] + random.bytes(32)] = random.bytes(number % 3)
        }
        let (root, chunks) = try Self.chunks(of: values)
        let (model, state) = (try ModelStore(), ModelState(values, root: root))
        let hashes = try chunks.map { try model.store().stage($0) }
        #expect(hashes.map { $0.hash.digest == root } == [false, true])
        #expect(try model.store().status == nil)
        try model.store().commit(StateChanges(version: 500, staged: hashes[1]), sync: false)
        try state.check(model.snapshot(), &random)
        #expect(try !Self.needsReplay(model))
        model.close()
        let snapshot = try model.snapshot()
        #expect(snapshot.status == StateStatus(version: 500, oldest: 500, root: root))
        try state.checkPages(of: snapshot)
        let removal = StateWrite(key: state.entries[0].key, value: nil)
        let changes = StateTree.apply([removal], version: 501, over: snapshot)
        try model.store().commit(changes, sync: false)
        #expect(try model.snapshot().check() == values.count - 1)
        try state.checkProof(of: removal.key, in: model.snapshot().past(Height(500)))
    }

    private static func chunks(of values: [[UInt8]: [UInt8]]) throws -> (Digest, [StateChunk]) {
        let all = values.map { (leaf: TreeLeaf(hashing: $0.key, $0.value), entry: $0) }
            .sorted { $0.leaf.key < $1.leaf.key }
        let halves = [0, 1].map { half in all.filter { $0.leaf.key.index(bits: 1) == half } }
        let hashes = halves.map { SubtreeHash($0.map(\.leaf), $0.indices, depth: 1) }
        let root = SubtreeHash(hashes[0], hashes[1]).digest
        let chunks = try [0, 1].map { half in
            var writer = ByteWriter()
            for (_, entry) in halves[half] {
                StateEntry(key: entry.key, value: entry.value).append(to: &writer)
            }
            let chunk = StateChunk(
                bytes: writer.take(), proof: hashes[1 - half].digest.bytes,
                at: KeyPrefix(index: half, bits: 1), under: root)
            return try #require(chunk)
        }
        return (root, chunks)
    }
}
