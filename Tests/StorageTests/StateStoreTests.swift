import Chain
import Cryptography
import Host
import StateTree
import Testing

@testable import Storage

@Suite struct StateStoreTests {
    private let directory: TemporaryDirectory

    init() throws {
        directory = try TemporaryDirectory()
    }

    private func open(_ name: String = "db", retention: UInt64 = 10) throws -> StateStore {
        StateStore(database: try Database(path: directory.path(name)), retention: retention)
    }

    private static func randomWrites(_ random: inout XorShift) -> [StateWrite] {
        var overlay = Overlay(base: MemoryState())
        for _ in 0..<(1 + random.next(below: 40)) {
            // Some keys are prefixes of others.
            let key =
                [1, 0, UInt8(random.next(below: 60))] + (random.next(below: 4) == 0 ? [0] : [])
            if random.next(below: 3) == 0 {
                overlay.remove(key)
            } else {
                overlay.set(key, to: random.bytes(random.next(below: 4)))
            }
        }
        return overlay.takeWrites()
    }

    private func commit(_ writes: [StateWrite], version: UInt64, to store: StateStore) {
        guard let snapshot = store.snapshot() else {
            store.commit(
                StateTree.apply(writes, version: version, over: MemoryState()), sync: false)
            return
        }
        store.commit(StateTree.apply(writes, version: version, over: snapshot), sync: false)
    }

    @Test func `a state that was rolled back is the earlier one, and goes another way`() throws {
        var random = XorShift(seed: 5)
        var states = [MemoryState()]
        let store = try open()
        func grow(to last: UInt64) {
            for version in UInt64(states.count - 1)...last {
                var state = states[states.count - 1]
                let writes = Self.randomWrites(&random)
                commit(writes, version: version, to: store)
                state.apply(StateTree.apply(writes, version: version, over: state))
                states.append(state)
            }
        }
        grow(to: 20)
        #expect(throws: StateStoreError.pruned(height: 9, oldest: 10)) {
            try store.rollBack(to: Height(9))
        }
        try store.rollBack(to: Height(12))
        states.removeLast(8)
        Self.compare(try #require(store.snapshot()), states[13], &random)
        grow(to: 40)
        Self.compare(try #require(store.snapshot()), states[41], &random)
        #expect(store.status?.root == states[41].root)
        #expect(try store.snapshot()?.check() == states[41].entries.count)
    }

    @Test func `a state is the same on disk and in memory, and after reopening`() throws {
        var random = XorShift(seed: 11)
        var memory = MemoryState()
        for phase in UInt64(0)..<3 {
            let store = try open()
            #expect(store.snapshot()?.root == (phase == 0 ? nil : memory.root))
            for version in (20 * phase)..<(20 * phase + 20) {
                let writes = Self.randomWrites(&random)
                commit(writes, version: version, to: store)
                memory.apply(StateTree.apply(writes, version: version, over: memory))
                let snapshot = try #require(store.snapshot())
                #expect(snapshot.root == memory.root)
                #expect(snapshot.height == Height(version))
                Self.compare(snapshot, memory, &random)
            }
        }
    }

    private static func compare(
        _ snapshot: Snapshot, _ memory: MemoryState, _ random: inout XorShift
    ) {
        for _ in 0..<10 {
            let key = [1, 0, UInt8(random.next(below: 60))]
            let upper = [1, 0, UInt8(random.next(below: 60))]
            #expect(snapshot.value(for: key) == memory.value(for: key))
            #expect(
                snapshot.firstEntry(from: key, to: upper)
                    == memory.firstEntry(from: key, to: upper))
            #expect(
                StateTree.prove(key, in: snapshot)
                    .verify(root: memory.root, key: key, value: memory.value(for: key)))
        }
    }

    @Test func `values and proofs of kept heights are answered and others refused`() throws {
        var random = XorShift(seed: 5)
        let store = try open(retention: 7)
        var memory = MemoryState()
        var states: [MemoryState] = []
        for version in UInt64(0)...40 {
            let writes = Self.randomWrites(&random)
            commit(writes, version: version, to: store)
            memory.apply(StateTree.apply(writes, version: version, over: memory))
            states.append(memory)
        }
        let snapshot = try #require(store.snapshot())
        #expect(snapshot.status.oldest == 33)
        for version in UInt64(33)...40 {
            let state = states[Int(version)]
            let past = try snapshot.past(Height(version))
            #expect(past.root == state.root)
            for last in UInt8(0)..<60 {
                for key in [[1, 0, last], [1, 0, last, 0]] {
                    let value = state.value(for: key)
                    #expect(past.value(for: key) == value)
                    #expect(
                        StateTree.prove(key, in: past)
                            .verify(root: state.root, key: key, value: value))
                    for upper in [[1, 0, last, 0], [1, 0, last + 7], [1, 1]] {
                        #expect(
                            past.firstEntry(from: key, to: upper)
                                == state.firstEntry(from: key, to: upper))
                    }
                }
            }
        }
        #expect(throws: StateStoreError.pruned(height: 32, oldest: 33)) {
            _ = try snapshot.past(Height(32))
        }
        #expect(throws: StateStoreError.future(height: 41, newest: 40)) {
            _ = try snapshot.past(Height(41))
        }
    }

    private func rows(_ column: Column, _ store: StateStore) -> [Row] {
        NodeTables(database: store.database).rows(column, from: [], to: [255, 255], limit: .max)
    }

    /// With the shorter retention a run outgrows it, and what it leaves is pruned later.
    @Test(arguments: [2, 12] as [UInt64])
    func `versions that are committed together leave what one after the other leaves`(
        retention: UInt64
    ) throws {
        var random = XorShift(seed: 8)
        let (single, together) = (
            try open("single", retention: retention), try open("together", retention: retention)
        )
        var memory = MemoryState()
        var states: [MemoryState] = []
        for length in [1, 5, 1, 9, 2, 12, 3] + [Int](repeating: 1, count: 12) {
            let run = (0..<length).map { _ in
                let changes = StateTree.apply(
                    Self.randomWrites(&random), version: UInt64(states.count), over: memory)
                memory.apply(changes)
                states.append(memory)
                single.commit(changes, sync: false)
                return changes
            }
            together.commit(run, sync: false)
            let snapshot = try #require(together.snapshot())
            Self.compare(snapshot, memory, &random)
            for version in snapshot.status.oldest...snapshot.status.version {
                let (past, state) = (try snapshot.past(Height(version)), states[Int(version)])
                #expect(past.root == state.root)
                #expect(
                    (0..<60).allSatisfy {
                        past.value(for: [1, 0, $0]) == state.value(for: [1, 0, $0])
                    })
            }
            guard retention == 12 || states.count == 45 else { continue }
            #expect(together.status == single.status)
            for column in [Column.values, .changes] {
                #expect(rows(column, together) == rows(column, single), "\(column)")
            }
        }
    }

    /// Commits these versions in one write, after an empty first state.
    private func commitTogether(_ versions: [[StateWrite]], to store: StateStore) -> [MemoryState] {
        var states = [MemoryState()]
        commit([], version: 0, to: store)
        let run = versions.map { writes in
            var state = states[states.count - 1]
            let changes = StateTree.apply(writes, version: UInt64(states.count), over: state)
            state.apply(changes)
            states.append(state)
            return changes
        }
        store.commit(run, sync: false)
        return states
    }

    @Test(arguments: [0, 1, 7, 11] as [UInt64])
    func `a rollback into versions that were committed together leaves what is before it`(
        height: UInt64
    ) throws {
        var random = XorShift(seed: 12)
        let versions = (0..<12).map { _ in Self.randomWrites(&random) }
        let (single, together) = (
            try open("single", retention: 20), try open("together", retention: 20)
        )
        let states = commitTogether(versions, to: together)
        try together.rollBack(to: Height(height))
        for (version, writes) in ([[]] + versions.prefix(Int(height))).enumerated() {
            commit(writes, version: UInt64(version), to: single)
        }
        Self.compare(try #require(together.snapshot()), states[Int(height)], &random)
        #expect(rows(.values, together) == rows(.values, single))
        #expect(rows(.changes, together) == rows(.changes, single))
    }

    @Test func `a rollback restores a value that was written below the retention`() throws {
        let (store, key) = (try open(retention: 10), [1, 0, 9] as [UInt8])
        let versions = (UInt8(1)...12).map {
            [2, 12].contains($0) ? [StateWrite(key: key, value: [$0])] : []
        }
        _ = commitTogether(versions, to: store)
        for version in UInt64(13)...15 { commit([], version: version, to: store) }
        #expect(store.status?.oldest == 5)
        try store.rollBack(to: Height(11))
        #expect(store.snapshot()?.value(for: key) == [2])
        #expect(store.status?.oldest == 5)
    }

    @Test func `past values of any length are found`() throws {
        let (store, key) = (try open(retention: 20), [1, 0, 9] as [UInt8])
        let lengths = [700, nil, 0, 700, 700, StateLimits.valueBytesMax, 1, nil, 2_048, 5]
        let states = commitTogether(
            lengths.enumerated().map { version, length in
                let value = length.map { [UInt8](repeating: UInt8(version), count: $0) }
                return [StateWrite(key: key, value: value)]
            }, to: store)
        let snapshot = try #require(store.snapshot())
        for (version, state) in states.enumerated() {
            let past = try snapshot.past(Height(UInt64(version)))
            #expect(past.value(for: key) == state.value(for: key), "\(version)")
            #expect(past.firstEntry(from: [1], to: [2]) == state.firstEntry(from: [1], to: [2]))
        }
    }

    @Test func `a database whose log was emptied has all of its rows in tables`() throws {
        var random = XorShift(seed: 9)
        let store = try open()
        for version in UInt64(0)...5 {
            commit(Self.randomWrites(&random), version: version, to: store)
        }
        store.database.emptyLog()
        try directory.copy("db", to: "copy")
        for name in try FileSystem.list(directory.path("copy")) where name.hasSuffix(".log") {
            try FileSystem.remove(directory.path("copy") + "/" + name)
        }
        let copy = try open("copy")
        #expect(copy.status == store.status)
        for column in Column.allCases { #expect(rows(column, copy) == rows(column, store)) }
    }

    @Test func `a shorter retention is reached over several commits`() throws {
        var random = XorShift(seed: 7)
        let path = directory.path("db")
        do {
            let store = StateStore(database: try Database(path: path), retention: 100)
            for version in UInt64(0)...20 {
                commit(Self.randomWrites(&random), version: version, to: store)
            }
            #expect(store.status?.oldest == 0)
        }
        let store = StateStore(database: try Database(path: path), retention: 2)
        commit([], version: 21, to: store)
        #expect(store.status?.oldest == 2)
        for version in UInt64(22)...45 {
            commit([], version: version, to: store)
        }
        #expect(store.status?.oldest == 43)
        #expect(try store.snapshot()?.check() != nil)
    }

    @Test(arguments: [Column.values, .accounts], [[7, 7], nil] as [[UInt8]?])
    func `the check and a rebuild find a changed or lost value`(column: Column, value: [UInt8]?)
        throws
    {
        let store = try open()
        let writes = (UInt8(0)..<50).map {
            StateWrite(key: [1, 0, $0] + SampleKeys.address(7), value: [$0])
        }
        commit(writes, version: 0, to: store)
        let row = try #require(rows(column, store).first)
        change(column, row.key, to: value, in: store)
        let damaged = try #require(NodeTables(database: store.database).state())
        #expect(throws: damaged.mismatch) { try damaged.check() }
        #expect(throws: damaged.mismatch) { try damaged.check(leavesMax: 10) }
        TreeDirectory(of: store.database).removeAll()
        #expect(throws: damaged.mismatch) { try damaged.loadTree(.silent) }
        change(column, row.key, to: row.value, in: store)
        #expect(try store.snapshot()?.check() == 50)
        #expect(try store.snapshot()?.check(leavesMax: 10) == 50)
        #expect(try store.snapshot()?.check(leavesMax: 0) == 50)
    }

    private func change(
        _ column: Column, _ key: [UInt8], to value: [UInt8]?, in store: StateStore
    ) {
        let batch = WriteBatch(store.database)
        if let value {
            batch.put(column, key, value)
        } else {
            batch.delete(column, key)
        }
        store.database.write(batch, sync: false)
    }

    @Test func `a snapshot stays while commits go on`() throws {
        let store = try open(retention: 1)
        commit([StateWrite(key: [1], value: [1])], version: 0, to: store)
        let snapshot = try #require(store.snapshot())
        for version in UInt64(1)...20 {
            commit(
                [
                    StateWrite(key: [1], value: [UInt8(version), 9]),
                    StateWrite(key: [2, UInt8(version)], value: [1]),
                ], version: version, to: store)
        }
        #expect(snapshot.value(for: [1]) == [1])
        #expect(snapshot.entries(from: [], to: [9], limit: 100).count == 1)
        #expect(try snapshot.check() == 1)
        let later = try #require(store.snapshot())
        #expect(later.entries(from: [2], to: [3], limit: 5).count == 5)
    }

    @Test func `extra rows are in the same batch`() throws {
        let store = try open()
        let changes = StateTree.apply(
            [StateWrite(key: [1], value: [1])], version: 0, over: MemoryState())
        store.commit(changes, sync: true) { batch in
            batch.put(.receipts, [5], [6])
        }
        try directory.copy("db", to: "copy")
        let copy = try open("copy")
        #expect(copy.status == store.status)
        #expect(copy.database.get(.receipts, [5]) == [6])
    }

    @Test func `a gap between versions is a broken invariant`() async {
        await #expect(processExitsWith: .failure) { [root = directory.path("exit") as String] in
            let store = StateStore(
                database: try Database(path: root), retention: 1)
            store.commit(StateTree.apply([], version: 0, over: MemoryState()), sync: false)
            store.commit(StateTree.apply([], version: 2, over: MemoryState()), sync: false)
        }
    }
}
