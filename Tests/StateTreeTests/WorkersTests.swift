import Cryptography
import Synchronization
import Testing

@testable import StateTree

/// A divided update gives the same changes as the definition, in whichever order its jobs run.
@Suite struct WorkersTests {
    private final class ReversedWorkers: Workers {
        let jobCount = Atomic(0)

        func map<Result: Sendable>(_ count: Int, _ job: @Sendable (Int) -> Result) -> [Result] {
            jobCount.add(count, ordering: .relaxed)
            return (0..<count).reversed().map(job).reversed()
        }
    }

    private struct Reader: StateReader {
        let state: MemoryState
        let workers: ReversedWorkers

        var root: Digest { state.root }

        var tree: StateTree {
            var tree = state.tree
            tree.workers = workers
            return tree
        }

        func value(for key: [UInt8]) -> [UInt8]? { state.value(for: key) }

        func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? {
            state.firstEntry(from: lower, to: upper)
        }
    }

    @Test(arguments: [StateTree.dividedWritesMin - 1, StateTree.dividedWritesMin, 1_500])
    func `stacked blocks have the oracle's root and only their effective writes`(count: Int) {
        let base = Reader(state: MemoryState(), workers: ReversedWorkers())
        var (random, expected, layers) = (XorShift(seed: 84), MemoryState(), [StateChanges]())
        // The last two blocks remove everything, and then nothing.
        for (version, kinds) in [[1, 2], [0, 1, 2], [0, 1, 2], [0], [0]].enumerated() {
            let writes = (0..<count).map { number in
                let kind = UInt8(kinds[random.next(below: kinds.count)])
                let key = [UInt8(number / 256), UInt8(number % 256)]
                return StateWrite(key: key, value: kind == 0 ? nil : [kind])
            }
            let changes = StateTree.apply(
                writes, version: UInt64(version), over: StackedReader(base: base, changes: layers))
            #expect(changes.writes == writes.filter { expected.value(for: $0.key) != $0.value })
            #expect(changes.keyHashes == changes.writes.map { StateTree.keyHash($0.key) })
            expected.apply(changes)
            layers.append(changes)
            #expect(changes.root == oracleRoot(of: expected.entries))
        }
        let isDivided = base.workers.jobCount.load(ordering: .relaxed) > 0
        #expect(isDivided == (count >= StateTree.dividedWritesMin))
    }
}
