import Testing

@testable import StateTree

@Suite struct TouchedBranchesTests {
    private final class RecordingTree: TreeReader {
        let state: MemoryState
        var singles: [NodeKey] = []
        var batches: [[NodeKey]] = []

        init(_ state: MemoryState) { self.state = state }

        var root: TreeRoot { state.root }

        func node(_ key: NodeKey) -> [UInt8]? {
            singles.append(key)
            return state.node(key)
        }

        func nodesWithHashes(_ keys: [NodeKey]) -> [[UInt8]?] {
            if !keys.isEmpty { batches.append(keys) }
            return keys.map(state.node)
        }
    }

    private func writes(every step: Int, _ value: UInt8) -> [StateWrite] {
        stride(from: 0, to: 5_000, by: step).map {
            StateWrite(key: [UInt8($0 >> 8), UInt8($0 & 0xFF)], value: [value])
        }
    }

    @Test func `an update reads each level in one batch, and its patches' bases in another`() {
        var state = MemoryState()
        state.apply(StateTree.apply(writes(every: 1, 1), version: 1, over: state))
        state.apply(StateTree.apply(writes(every: 50, 2), version: 2, over: state, mayPatch: true))
        let tree = RecordingTree(state)
        let changes = StateTree.apply(writes(every: 10, 3), version: 3, over: tree, mayPatch: true)
        state.apply(changes)
        #expect(changes.root == oracleRoot(of: state.entries))
        #expect(tree.singles.allSatisfy { $0.path == .empty })
        let batchesByDepth = Dictionary(grouping: tree.batches) { $0[0].path.count }
        #expect(batchesByDepth.values.map(\.count).max() == 2)
        let keys = tree.batches.flatMap(\.self)
        #expect(keys.count > 300)
        #expect(Set(keys).count == keys.count)
    }
}
