import Codec
import Cryptography
import LegacyStorage
import TestScale
import Testing

@testable import StateTree

/// Roots and proofs are part of the protocol, so they must equal those of the legacy tree.
@Suite struct LegacyComparisonTests {
    private static let seeds: [UInt64] = Array(1...scaled(1, full: 6))

    private static func key(_ number: Int) -> [UInt8] {
        [UInt8(number >> 8), UInt8(number & 0xFF)]
    }

    /// There are only two values, so many writes have no effect.
    private static func writes(_ count: Int, among keyCount: Int, _ random: inout XorShift)
        -> [StateWrite]
    {
        let values: [[UInt8]?] = [nil, [], [1]]
        return Set((0..<count).map { _ in random.next(below: keyCount) }).sorted().map {
            StateWrite(key: key($0), value: values[random.next(below: 3)])
        }
    }

    @Test(arguments: seeds, [3, 40, 1_500, scaled(6_000, full: 40_000)])
    func `stacked versions keep the legacy roots and proofs`(seed: UInt64, keyCount: Int) {
        var random = XorShift(seed: seed)
        var (base, layers, legacy) = (MemoryState(), [StateChanges](), LegacyTree())
        var versions: [(StackedReader<MemoryState>, LegacyTree)] = []
        for version in UInt64(0)..<40 {
            let count = version % 16 == 1 ? keyCount : random.next(below: 12)
            let writes = Self.writes(count, among: keyCount, &random)
            let stack = StackedReader(base: base, changes: layers)
            let changes = StateTree.apply(writes, version: version, over: stack)
            let effective = writes.filter { stack.value(for: $0.key) != $0.value }
            #expect(changes.writes == effective)
            #expect(changes.keyHashes == effective.map { Digest(.stateKey, $0.key) })
            #expect(
                Set(changes.leaves) == Set(effective.map { TreeLeaf(hashing: $0.key, $0.value) }))
            legacy.apply(writes.map(\.change), version: version)
            layers.append(changes)
            while layers.count > random.next(below: 20) { base.apply(layers.removeFirst()) }
            versions.append((StackedReader(base: base, changes: layers), legacy))
        }
        // Checking afterwards also shows that later versions leave the shared nodes unchanged.
        for (state, legacy) in versions {
            #expect(state.root == legacy.root)
            let changed = state.changes.flatMap { $0.writes.prefix(3).map(\.key) }
            for key in changed + (0..<12).map({ _ in Self.key(random.next(below: keyCount + 9)) }) {
                #expect(StateTree.prove(key, in: state).encoded() == legacy.proof(of: key))
            }
        }
    }

    @Test(arguments: seeds, [0, 7, 11, 12, 13, 16, 17, 18, 19, 59, 61, 62, 63, 64, 127, 248])
    func `crafted hashes keep the legacy roots and proofs as buckets fill and drain`(
        seed: UInt64, bits: Int
    ) {
        var random = XorShift(seed: seed << 8 + UInt64(bits))
        var (tree, keys) = (HashTree(), keyHashes(48, sharing: bits))
        keys += stride(from: 5, to: min(bits, 70), by: 13).map { digest(keys[0], turning: $0) }
        for removalPercent in [0, 50, 95, 10, 100] {
            random.shuffle(&keys)
            var rest = keys[...]
            while !rest.isEmpty {
                let batch = rest.prefix(1 + random.next(below: 24))
                rest = rest.dropFirst(batch.count)
                tree.apply(
                    batch.map { key in
                        let value = Digest(.stateValue, [UInt8(random.next(below: 2))])
                        return (key, random.next(below: 100) < removalPercent ? nil : value)
                    })
            }
            let absent = keys.prefix(12).map { digest($0, turning: random.next(below: bits + 8)) }
            tree.expectLegacyProofs(of: keys.prefix(12) + absent)
            // A rebuilt trie has another shape, because buckets merge only around a single leaf.
            tree.expectLegacyProofs(of: keys.prefix(12) + absent, in: StateTree(tree.leaves))
        }
        #expect(tree.root == .zero)
    }

    @Test(arguments: [1, 2, 5, 23], [3, 12, 40])
    func `absence has the legacy proof wherever the path diverges`(count: Int, bits: Int) {
        var tree = HashTree()
        let keys = keyHashes(count, sharing: bits)
        tree.apply(keys.map { ($0, $0) })
        tree.expectLegacyProofs(of: (0..<70).map { digest(keys[0], turning: $0) })
    }
}
