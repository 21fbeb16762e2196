import Cryptography
import Testing

@testable import StateTree

/// What an update takes over from an earlier one changes no result.
@Suite struct ReusedWorkTests {
    /// Has the root of a state but none of its entries, so an update over it gives another root.
    private struct Unreadable: StateReader {
        let root: Digest

        func value(for key: [UInt8]) -> [UInt8]? { nil }

        func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? { nil }
    }

    private static func state(_ value: UInt8) -> MemoryState {
        var state = MemoryState()
        let writes = (0..<9 as Range<UInt8>).map { StateWrite(key: [$0], value: [value]) }
        state.apply(StateTree.apply(writes, version: 0, over: state))
        return state
    }

    private static let write = StateWrite(key: [1], value: [])
    private let earlier = StateTree.apply([Self.write], version: 1, over: Self.state(0))

    @Test func `the same writes over the same tree read no leaf again`() {
        let again = StateTree.apply(
            list: WriteList([Self.write]), version: 1, over: Unreadable(root: Self.state(0).root),
            earlier: earlier)
        #expect(again.root == earlier.root)
    }

    @Test(
        arguments: [
            ([StateWrite(key: [1], value: nil)], 1, 0), ([StateWrite(key: [1], value: [5])], 1, 0),
            ([StateWrite(key: [2], value: [])], 1, 0), ([], 1, 0),
            ([write, StateWrite(key: [2], value: [])], 1, 0), ([write], 2, 0), ([write], 1, 1),
        ] as [([StateWrite], UInt64, UInt8)])
    func `earlier changes serve no other writes, version or tree`(
        writes: [StateWrite], version: UInt64, value: UInt8
    ) {
        let state = Self.state(value)
        let changes = StateTree.apply(
            list: WriteList(writes), version: version, over: state, earlier: earlier)
        #expect(changes.version == version)
        #expect(changes.root != earlier.root || changes.version != earlier.version)
        #expect(changes.root == StateTree.apply(writes, version: version, over: state).root)
    }
}
