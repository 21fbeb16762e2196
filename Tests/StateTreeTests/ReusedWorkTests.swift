import Testing

@testable import StateTree

/// What an update takes over from an earlier one changes no result.
@Suite struct ReusedWorkTests {
    @Test(arguments: [3, 40, 1_500])
    func `kept hashes of quarters give the root of the entries alone`(keyCount: Int) throws {
        var random = XorShift(seed: UInt64(keyCount))
        var (flat, layers) = (MemoryState(), [StateChanges]())
        for version in UInt64(1)...80 {
            var overlay = Overlay(base: flat)
            for _ in 0...random.next(below: version % 8 == 1 ? keyCount : 3) {
                let key = Array("\(random.next(below: keyCount))".utf8)
                if random.next(below: 3) == 0 {
                    overlay.remove(key)
                } else {
                    overlay.set(key, to: random.bytes(2))
                }
            }
            let stack = StackedReader(base: MemoryState(), changes: layers)
            let changes = StateTree.apply(overlay.takeWrites(), version: version, over: stack)
            layers.append(changes)
            flat.apply(changes)
            #expect(changes.root == StateTree.root(of: flat.entries.map { HashedEntry($0) }))
            #expect(try StateTree.checkNodes(of: flat) == flat.nodeCount)
        }
    }

    private struct Unreadable: TreeReader {
        let root: TreeRoot

        func node(_ key: NodeKey) -> [UInt8]? { nil }
    }

    private static func state(_ value: UInt8) -> MemoryState {
        var state = MemoryState()
        let writes = (0..<9 as Range<UInt8>).map { StateWrite(key: [$0], value: [value]) }
        state.apply(StateTree.apply(writes, version: 0, over: state))
        return state
    }

    private static let write = StateWrite(key: [1], value: [])
    private let earlier = StateTree.apply([Self.write], version: 1, over: Self.state(0))

    @Test func `the same writes over the same tree read no node again`() {
        let again = StateTree.apply(
            list: WriteList([Self.write]), version: 1, over: Unreadable(root: Self.state(0).root),
            earlier: earlier)
        #expect(again.tree == earlier.tree)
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
        #expect(changes.tree != earlier.tree)
        #expect(changes.tree == StateTree.apply(writes, version: version, over: state).tree)
    }
}
