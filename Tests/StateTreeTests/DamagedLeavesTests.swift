import Codec
import Cryptography
import Glibc
import TestScale
import Testing

@testable import StateTree

/// Damaged leaves must end in `failDamaged`: never in a result, and never in another trap.
@Suite struct DamagedLeavesTests {
    enum Damage: CaseIterable, Codable {
        case changedKey, changedValue, zeroValue, missing, allMissing, extra, repeated, unsorted

        func apply(to leaves: inout [TreeLeaf]) {
            let first = leaves[0]
            let other = TreeLeaf(key: digest(first.key, turning: 255), value: first.value)
            switch self {
            case .changedKey: leaves[0] = other
            case .changedValue: leaves[0] = TreeLeaf(key: first.key, value: other.key)
            case .zeroValue: leaves[0] = TreeLeaf(key: first.key, value: nil)
            case .missing: leaves.removeFirst()
            case .allMissing: leaves = []
            case .extra: leaves.apply(other)
            case .repeated: leaves.insert(first, at: 0)
            case .unsorted: leaves.reverse()
            }
        }
    }

    enum Use: CaseIterable, Codable {
        case prove, proveNeighbour, proveAbsence, overwrite, rewrite, remove, updateNeighbour, split
    }

    private struct DamagedLeaves: LeafReader {
        let base: any LeafReader
        let damage: Damage?

        func leaves(under prefix: KeyPrefix) -> [TreeLeaf] {
            var leaves = base.leaves(under: prefix)
            damage?.apply(to: &leaves)
            return leaves
        }

        func failDamaged(under prefix: KeyPrefix) -> Never { _exit(74) }
    }

    /// Each case starts a process, so a quick run gives each damage one proof and one update.
    private static let cases: [(Damage, Use)] = Damage.allCases.enumerated().flatMap {
        index, damage in
        let quick = [Use.allCases[index % 3], Use.allCases[3 + index % 5]]
        return scaled(quick, full: Use.allCases).map { (damage, $0) }
    }

    /// Uses a tree whose only bucket has `count` leaves.
    private static func run(_ use: Use, _ damage: Damage?, count: Int) {
        let all = keyHashes(30, sharing: 18).map { TreeLeaf(key: $0, value: $0) }.sortedByKey()
        let sound = StateTree(Array(all.prefix(count)))
        let leaves = DamagedLeaves(base: sound.leaves, damage: damage)
        let tree = StateTree(hashes: sound.hashes, leaves: leaves)
        let (first, last, absent) = (all[0].key, all[count - 1].key, all[count].key)
        switch use {
        case .prove: _ = tree.prove(keyHash: first)
        case .proveNeighbour: _ = tree.prove(keyHash: last)
        case .proveAbsence: _ = tree.prove(keyHash: absent)
        case .overwrite: _ = tree.hashes(after: [TreeLeaf(key: first, value: absent)])
        case .rewrite: _ = tree.hashes(after: [all[0]])
        case .remove: _ = tree.hashes(after: [TreeLeaf(key: first, value: nil)])
        case .updateNeighbour: _ = tree.hashes(after: [TreeLeaf(key: last, value: absent)])
        case .split: _ = tree.hashes(after: Array(all[count...]))
        }
    }

    @Test func `sound leaves pass every use`() async {
        await #expect(processExitsWith: .success) {
            for use in Use.allCases {
                for count in [1, 9] { Self.run(use, nil, count: count) }
            }
        }
    }

    @Test(arguments: cases)
    func `a damaged bucket gives no root or proof`(damage: Damage, use: Use) async {
        await #expect(processExitsWith: .exitCode(74)) {
            [damage = damage as Damage, use = use as Use] in
            Self.run(use, damage, count: 9)
        }
    }

    @Test(arguments: [Damage.changedKey, .missing], [Use.prove, .remove])
    func `a damaged single leaf is not mistaken for absence`(damage: Damage, use: Use) async {
        await #expect(processExitsWith: .exitCode(74)) {
            [damage = damage as Damage, use = use as Use] in
            Self.run(use, damage, count: 1)
        }
    }
}
