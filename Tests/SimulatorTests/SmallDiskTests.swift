import Chain
import Cryptography
import Host
import Testing

@testable import Simulator

@Suite struct SmallDiskTests {
    /// Four validators that crash often. Node 0 prunes, and node 3 is away for most of the time.
    private static func world() -> World {
        var plan = WorldPlan(seed: 1, validators: 4)
        plan.epochs = WorldPlan.Epochs(length: 16, seats: 4)
        (plan.blockInterval, plan.latency, plan.milliseconds) = (50, 5, 30_000)
        plan.load = WorldPlan.Load(perSecondThousandths: 4_000)
        plan.faults = [
            .smallDisk(node: 0, interval: 1), .crashes(perMinuteThousandths: 3_000),
            .crash(node: 3, at: 500, downMilliseconds: nil),
        ]
        return World(plan)
    }

    @Test func `K1 K2 K3 a node prunes and makes snapshots between crashes`() {
        let world = Self.world()
        let outcome = world.run()
        #expect(outcome.violations.isEmpty, "\(outcome.violations)")
        #expect(outcome.nodes[0].snapshots > 2 && outcome.nodes[0].prunedBlocks > 16)
        #expect(outcome.nodes[1...].allSatisfy { $0.prunedBlocks == 0 })
    }

    @Test func `the check of a small disk finds what breaks each of its rules`() throws {
        let world = Self.world()
        _ = world.run()
        let node = world.nodes[0]
        let (blocks, sound) = (BlockStore(node.disk), node.disk.memory)
        let check = DiskCheck(node: node, genesis: world.cast.genesis)
        let hash = try #require(blocks.hash(at: blocks.lowest))
        let snapshots = node.snapshots.all()
        let damages: [(String, () throws -> Void)] = [
            ("K1", { node.disk.write([.delete(.blocks, [UInt8(ascii: "b")] + hash.bytes)]) }),
            ("K1", { for entry in snapshots { try entry.folder.remove() } }),
            (
                "K2",
                { node.disk.write([.delete(.certificates, [UInt8(ascii: "e")] + bigEndian(0))]) }
            ),
        ]
        for (rule, damage) in damages {
            node.disk.memory = sound
            try check.blocks(interval: 1)
            try damage()
            let violation = #expect(throws: Violation.self) { try check.blocks(interval: 1) }
            #expect(violation?.rule == rule)
        }
        node.disk.memory = sound
        let manifest = try #require(snapshots.last?.manifest)
        let violation = #expect(throws: Violation.self) {
            try check.snapshot(manifest, of: node.published)
        }
        #expect(violation?.rule == "K3")
    }

    @Test func `in many seeds of the swarm somebody prunes`() {
        let count = (1...200 as ClosedRange<UInt64>).count { seed in
            Swarm.plan(seed: seed).faults.contains { $0.name == "small-disk" }
        }
        #expect(count > 60)
    }
}
