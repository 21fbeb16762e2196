import Chain
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct StoredTreeTests {
    /// Release 0.1 cannot read a patch, and operators may go back to it under version 1.
    @Test(arguments: [(Revision.one, false), (.two, true)])
    func `only blocks of version 2 store patches of the tree`(
        revision: Revision, hasPatches: Bool
    ) throws {
        var chain = try ContractWorld(revision: revision).chain
        let lists = try (0..<40).map { _ in try chain.append().changes.nodeList }
        #expect(lists.allSatisfy { $0.count > 0 })
        #expect(lists.contains { $0.hasPatches } == hasPatches)
    }
}
