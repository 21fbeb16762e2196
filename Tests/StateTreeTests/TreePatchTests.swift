import Cryptography
import Testing

@testable import StateTree

@Suite struct TreePatchTests {
    private static func write(_ number: Int, _ value: [UInt8]?) -> StateWrite {
        StateWrite(key: [1, 0, UInt8(number >> 8), UInt8(number & 0xFF)], value: value)
    }

    private static func state(count: Int) -> MemoryState {
        var state = MemoryState()
        state.apply(StateTree.apply((0..<count).map { write($0, []) }, version: 1, over: state))
        return state
    }

    private static func change(_ state: MemoryState, at version: UInt64) -> StateChanges {
        StateTree.apply([write(7, [UInt8(version)])], version: version, over: state, mayPatch: true)
    }

    /// The nodes that the root reaches, and the bases of those that are patches.
    private static func neededNodes(of state: MemoryState) -> Set<NodeKey> {
        let nodes = reachableNodes(of: state)
        return nodes.union(
            nodes.compactMap { key in
                TreePatch(startOf: state.node(key) ?? [])
                    .map { NodeKey(version: $0.base, path: key.path) }
            })
    }

    @Test(arguments: [(1, 12), (2, 40), (3, 150), (4, 600)] as [(UInt64, Int)])
    func `patches change no root and no proof, and leave no node behind`(
        seed: UInt64, count: Int
    ) throws {
        var random = XorShift(seed: seed)
        var plain = Self.state(count: count)
        var (patched, base, layers) = (plain, plain, [StateChanges]())
        var patchedCount = 0
        for version in UInt64(2)...200 {
            let writes = Set((0..<3).map { _ in random.next(below: count) }).sorted().map {
                Self.write($0, random.next(below: 6) == 0 ? nil : random.bytes(1))
            }
            let changes = StateTree.apply(writes, version: version, over: patched, mayPatch: true)
            // A reader that still has the branches in memory must lead to the same rows.
            let stacked = StateTree.apply(
                writes, version: version, over: StackedReader(base: base, changes: layers),
                mayPatch: true)
            #expect(stacked.nodes == changes.nodes)
            #expect(stacked.stale == changes.stale)
            layers.append(stacked)
            if layers.count > 5 { base.apply(layers.removeFirst()) }
            patched.apply(changes)
            plain.apply(StateTree.apply(writes, version: version, over: plain))
            #expect(patched.root == plain.root)
            let key = writes[0].key
            #expect(StateTree.prove(key, in: patched) == StateTree.prove(key, in: plain))
            #expect(patched.nodeCount == Self.neededNodes(of: patched).count)
            if changes.nodeList.hasPatches { patchedCount += 1 }
        }
        #expect(patchedCount >= 10)
        #expect(patched.root.hash == oracleRoot(of: patched.entries))
        #expect(try StateTree.checkNodes(of: patched) == plain.nodeCount)
        let removals = (0..<count).map { Self.write($0, nil) }
        patched.apply(StateTree.apply(removals, version: 201, over: patched, mayPatch: true))
        #expect(patched.nodeCount == 0)
    }

    @Test func `a patch has its places, its leaves, its base and its children`() {
        var state = Self.state(count: 8)
        state.apply(Self.change(state, at: 2))
        let key = Digest(.stateKey, [1, 0, 0, 7])
        let bit = 1 << Int(key.bytes[0] >> 4)
        let place = [UInt8(bit & 0xFF), UInt8(bit >> 8)]
        let base: [UInt8] = [1, 0, 0, 0, 0, 0, 0, 0]
        let parts = [[0, 0], place, place, base, key.bytes, Digest(.stateValue, [3]).bytes]
        let changes = Self.change(state, at: 3)
        #expect(changes.nodes.map(\.bytes) == [Array(parts.joined())])
        #expect(changes.stale == [NodeKey(version: 2, path: .empty)])
    }

    @Test func `only a busy branch is patched, and only where the caller allows it`() {
        let state = Self.state(count: 100)
        #expect(Self.change(state, at: 65).nodeList.hasPatches)
        #expect(!Self.change(state, at: 66).nodeList.hasPatches)
        #expect(!StateTree.apply([Self.write(7, [2])], version: 2, over: state).nodeList.hasPatches)
    }

    @Test func `a damaged patch and a lost base are found`() throws {
        var state = Self.state(count: 100)
        state.apply(Self.change(state, at: 2))
        let key = NodeKey(version: 2, path: .empty)
        let sound = try #require(state.node(key))
        try #require(TreePatch(startOf: sound) != nil)
        var damaged = [sound + [0]] + sound.indices.map { Array(sound[..<$0]) }
        for bit in 0..<8 * sound.count {
            damaged.append(sound)
            damaged[damaged.count - 1][bit / 8] ^= 1 << (bit % 8)
        }
        for bytes in damaged {
            #expect(throws: TreeFault.self) {
                try StateTree.checkNodes(of: DamagedTree(base: state, key: key, bytes: bytes))
            }
        }
        let lost = DamagedTree(base: state, key: NodeKey(version: 1, path: .empty), bytes: nil)
        #expect(throws: TreeFault.missing(key)) { try StateTree.checkNodes(of: lost) }
    }
}
