import Chain
import Cryptography
import Host
import Testing

@testable import Simulator

@Suite struct SmallDiskTests {
    /// Four validators that crash often. Node 0 prunes, and node 3 is away for most of the time.
    private static func world() -> World {
        var plan = WorldPlan(seed: 2, validators: 4)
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

    /// Node 3 is a validator, node 4 a follower. Node 1 dies once it is back, so that no block is
    /// final without node 3.
    @Test(arguments: [3, 4])
    func `a node starts from the snapshot of another, and goes on by blocks`(node: Int) {
        var plan = WorldPlan(seed: 1, validators: 4)
        plan.epochs = WorldPlan.Epochs(length: 16, seats: 4)
        (plan.followers, plan.blockInterval, plan.latency, plan.milliseconds) = (1, 50, 5, 14_000)
        plan.load = WorldPlan.Load(perSecondThousandths: 4_000)
        plan.faults = [
            .smallDisk(node: 0, interval: 1), .jumps(node: node),
            .crash(node: node, at: 300, downMilliseconds: 12_000), .dead(node: 1, from: 13_000),
        ]
        let world = World(plan)
        let outcome = world.run()
        #expect(outcome.violations.isEmpty, "\(outcome.violations)")
        #expect(outcome.nodes[node].jumps == 1 && outcome.nodes[node].rangesReplayed > 0)
        let lowest = BlockStore(world.nodes[node].disk).lowest
        #expect(lowest > Height(16) && world.nodes[node].head.height >= lowest.advanced(by: 10))
    }

    @Test func `in the swarm both validators and followers jump`() {
        let areValidators = (1...200 as ClosedRange<UInt64>).flatMap { seed in
            let plan = Swarm.plan(seed: seed)
            return plan.faults.filter { $0.name == "jumps" }.map { $0.nodes[0] < plan.validators }
        }
        #expect(areValidators.count > 20 && Set(areValidators) == [true, false])
    }

    @Test func `in many seeds of the swarm somebody prunes`() {
        let count = (1...200 as ClosedRange<UInt64>).count { seed in
            Swarm.plan(seed: seed).faults.contains { $0.name == "small-disk" }
        }
        #expect(count > 60)
    }
}
