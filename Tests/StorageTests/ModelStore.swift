import Chain
import Cryptography
import Host
import StateTree
import Testing

@testable import Storage

/// What a state must contain, as a plain sorted dictionary.
struct ModelState: Sendable {
    let root: Digest
    let values: [[UInt8]: [UInt8]]
    let entries: [StateEntry]

    init(_ values: [[UInt8]: [UInt8]], root: Digest) {
        (self.root, self.values) = (root, values)
        entries = Self.sorted(values.map { StateEntry(key: $0.key, value: $0.value) })
    }

    private static func sorted(_ entries: [StateEntry]) -> [StateEntry] {
        entries.sorted { $0.key.lexicographicallyPrecedes($1.key) }
    }

    func checkRange(
        from lower: [UInt8], to upper: [UInt8], limit: Int, of reader: some StateReader
    ) throws {
        let expected = entries.drop { $0.key.lexicographicallyPrecedes(lower) }
            .prefix { $0.key.lexicographicallyPrecedes(upper) }
        try #require(
            reader.firstEntry(from: lower, to: upper) == expected.first, "\(lower) to \(upper)")
        try #require(
            reader.entries(from: lower, to: upper, limit: limit) == Array(expected.prefix(limit)),
            "\(limit) from \(lower) to \(upper)")
    }

    func checkProof(of key: [UInt8], in reader: some StateReader) throws {
        try #require(reader.value(for: key) == values[key], "\(key)")
        let proof = StateTree.prove(key, in: reader)
        try #require(proof.verify(root: root, key: key, value: values[key]), "\(key)")
    }

    func checkPages(of reader: some StateReader) throws {
        try #require(Self.sorted(reader.pages().flatMap { $0 }) == entries)
    }

    /// Checks the root, random values and ranges, and two proofs.
    func check(_ reader: some StateReader, reads: Int = 10, _ random: inout XorShift) throws {
        try #require(reader.root == root)
        for _ in 0..<reads {
            let key = random.isOne(in: 2) ? storedKey(&random) : SampleKeys.key(&random)
            try #require(reader.value(for: key) == values[key], "\(key)")
            let (lower, upper) = SampleKeys.range(around: key, &random)
            try checkRange(from: lower, to: upper, limit: random.pick([0, 1, 3, 20]), of: reader)
        }
        try checkProof(of: storedKey(&random), in: reader)
        try checkProof(of: SampleKeys.key(&random), in: reader)
    }

    private func storedKey(_ random: inout XorShift) -> [UInt8] {
        entries.isEmpty ? [1] : random.pick(entries).key
    }
}

/// A store on disk, and the model of each of its versions.
final class ModelStore {
    /// Nil removes the key.
    typealias Block = [[UInt8]: [UInt8]?]

    private(set) var states: [ModelState] = []
    private var opened: StateStore?
    let directory: TemporaryDirectory
    /// Supplies the roots, without using the store's tree.
    private var memory = MemoryState()
    private let retention: UInt64

    init(retention: UInt64 = 1_000) throws {
        (directory, self.retention) = (try TemporaryDirectory(), retention)
    }

    /// Opens the database if it is closed.
    func store() throws -> StateStore {
        let store =
            try opened
            ?? StateStore(database: Database(path: directory.path("db")), retention: retention)
        opened = store
        return store
    }

    /// Saves no tree files, like a killed node.
    func close() { opened = nil }

    func snapshot() throws -> Snapshot { try #require(try store().snapshot()) }

    var newest: ModelState { states[states.count - 1] }

    /// Executes blocks over the store, which the caller must then commit.
    func execute(_ blocks: [Block]) throws -> [StateChanges] {
        let base = try store().snapshot()
        var run: [StateChanges] = []
        for block in blocks {
            let version = UInt64(states.count)
            let writes = block.map { StateWrite(key: $0.key, value: $0.value) }
                .sorted { $0.key.lexicographicallyPrecedes($1.key) }
            let expected = StateTree.apply(writes, version: version, over: memory)
            let reader = base.map { StackedReader(base: $0, changes: run) }
            let changes = reader.map { StateTree.apply(writes, version: version, over: $0) }
            run.append(changes ?? expected)
            try #require(run.last?.root == expected.root)
            memory.apply(expected)
            var values = states.last?.values ?? [:]
            for write in writes { values[write.key] = write.value }
            states.append(ModelState(values, root: expected.root))
        }
        return run
    }

    func commit(together blocks: [Block]) throws {
        try store().commit(execute(blocks), sync: false)
    }

    func commit(_ block: Block) throws { try commit(together: [block]) }

    func grow(by count: Int, _ random: inout XorShift) throws {
        for _ in 0..<count { try commit(SampleKeys.block(&random)) }
    }

    func rollBack(to version: Int) throws {
        try store().rollBack(to: Height(UInt64(version)))
        states.removeSubrange((version + 1)...)
        let writes = newest.entries.map { StateWrite(key: $0.key, value: $0.value) }
        memory = MemoryState()
        memory.apply(StateTree.apply(writes, version: 0, over: MemoryState()))
    }

    /// Checks the newest state and every retained height.
    func checkHistory(_ random: inout XorShift) throws {
        let snapshot = try snapshot()
        try newest.check(snapshot, &random)
        try newest.checkPages(of: snapshot)
        for version in snapshot.status.oldest...snapshot.status.version {
            try states[Int(version)].check(snapshot.past(Height(version)), reads: 4, &random)
        }
    }

    func rows(_ column: Column) throws -> [Row] {
        var iterator = try store().database.rows(column, from: [], to: StateLimits.keysEnd)
        var rows: [Row] = []
        while let row = iterator.next() { rows.append(Row(key: row.key, value: row.value)) }
        return rows
    }
}
