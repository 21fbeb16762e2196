import Host
import StateTree
import Testing

@testable import Simulator

@Suite struct TreeFaultTests {
    @Test func `K4 crashed nodes both recover and rebuild their trees, also on a full disk`() {
        let outcome = World(ScenarioTable.hailstorm.plan(.init(seed: 1))).run()
        #expect(outcome.violations.isEmpty, "\(outcome.violations)")
        // The first start of each node is a recovery too.
        #expect(outcome.nodes.contains { $0.treeRecoveries > 1 })
        #expect(outcome.nodes.contains { $0.treeRebuilds > 0 })
        #expect(outcome.nodes.contains { $0.failedTreeWrites > 0 })
    }

    @Test func `the tree check finds a wrong root and a wrong value`() throws {
        let sound = try ServedChain().state
        try sound.checkTree()
        var changed = sound.values
        changed[try #require(changed.first(from: [], to: StateLimits.keysEnd)).key] = [0xEE]
        for (values, tree) in [(sound.values, StateTree([])), (changed, sound.tree)] {
            let state = DiskState(
                root: sound.root, height: sound.height, values: values, tree: tree)
            let violation = #expect(throws: Violation.self) { try state.checkTree() }
            #expect(violation?.rule == "K4")
        }
    }

    @Test func `a copy of a disk builds its tree only when its state is read`() throws {
        let chain = try ServedChain()
        let copy = NodeDisk(chain.disk.memory)
        #expect(copy.tree.loaded == nil)
        try #require(copy.state()).checkTree()
        #expect(copy.tree.rebuilds == 1)
    }
}
