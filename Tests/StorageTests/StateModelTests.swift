import Chain
import StateTree
import TestScale
import Testing

@testable import Storage

@Suite struct StateModelTests {
    @Test(arguments: 1...scaled(3, full: 40) as ClosedRange<UInt64>)
    func `every reader agrees with a sorted dictionary`(seed: UInt64) throws {
        var random = XorShift(seed: seed)
        let model = try ModelStore(retention: 6)
        try model.grow(by: 1, &random)
        for _ in 0..<3 {
            try Self.exercise(model, &random)
            if random.isOne(in: 2) { try model.store().flush() }
            model.close()
            try model.checkHistory(&random)
        }
    }

    private static func exercise(_ model: ModelStore, _ random: inout XorShift) throws {
        var readers: [(Snapshot, ModelState)] = []
        let large = SampleKeys.accountPrefix(&random)
        for step in 0..<16 {
            var blocks = (0..<random.pick([1, 1, 1, 2, 5])).map { _ in SampleKeys.block(&random) }
            // An account outgrows its cached scan, and later has a long run of deleted records.
            if step == 4 { blocks.append(SampleKeys.run(large, 0..<50, [1])) }
            if step == 9 { blocks.append(SampleKeys.run(large, 0..<48, nil)) }
            try model.commit(together: blocks)
            if random.isOne(in: 8) { try model.store().database.emptyLog() }
            if random.isOne(in: 40) { try model.store().database.compact() }
            readers.append((try model.snapshot(), model.newest))
            for (snapshot, state) in [random.pick(readers), readers[step], random.pick(readers)] {
                try state.check(snapshot.forOthers(), reads: 5, &random)
                try state.check(snapshot, reads: 15, &random)
                try state.checkPages(of: snapshot)
            }
        }
    }

    @Test func `readers see whole versions while commits run`() async throws {
        var random = XorShift(seed: 21)
        let model = try ModelStore(retention: 3)
        try model.grow(by: 1, &random)
        let store = try model.store()
        for round in 1...scaled(8, full: 200) as ClosedRange<UInt64> {
            let run = try model.execute((0..<10).map { _ in SampleKeys.block(&random) })
            let states = model.states
            try await withThrowingTaskGroup { group in
                group.addTask { try Self.read(store, states, seed: 2 * round) }
                group.addTask { for changes in run { store.commit(changes, sync: false) } }
                group.addTask { try Self.read(store, states, seed: 2 * round + 1) }
                try await group.waitForAll()
            }
        }
        try model.checkHistory(&random)
    }

    private static func read(_ store: StateStore, _ states: [ModelState], seed: UInt64) throws {
        var random = XorShift(seed: seed)
        for _ in 0..<5 {
            let snapshot = try #require(store.snapshot())
            try snapshot.loadTree(ProgressReport { Issue.record("a reader lacks its tree: \($0)") })
            try states[Int(snapshot.status.version)].check(snapshot, &random)
            let oldest = Height(snapshot.status.oldest)
            try states[Int(oldest.value)].check(snapshot.past(oldest), reads: 1, &random)
            guard let recent = store.recentState(at: oldest) else { continue }
            try states[Int(oldest.value)].check(recent, reads: 1, &random)
        }
    }
}
