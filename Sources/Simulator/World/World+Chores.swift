import Chain
import Consensus
import Host
import Ledger

/// What the housekeeper of a node with a small disk holds in memory.
struct Chores {
    let schedule: SnapshotSchedule
    /// The state at the newest end of an epoch that has not been looked at.
    var boundary: DiskState?
    var making: (maker: SnapshotMaker<NodeDisk>, state: DiskState)?
}

// Snapshots and pruning, a step at a time between all that the node does, and cut off by every
// crash (<doc:SimulatedWorld#Pruning-and-snapshots>).
extension World {
    /// Small, so that the state of a simulation has several.
    private static let chunkBytes = 4_096

    func beginChores(of node: SimulatedNode) {
        for case .smallDisk(node.member, let interval) in plan.faults {
            node.chores = Chores(schedule: SnapshotSchedule(interval: interval))
            let blocks = BlockStore(node.disk)
            for epoch in (0..<Queries.epoch(over: node.published).value).reversed() {
                blocks.keepProof(of: Epoch(epoch), over: node.published)
            }
            checkDisk(of: node) { check throws(Violation) in
                try check.blocks(interval: interval)
            }
            schedule(.chore, to: node, after: 0)
        }
    }

    func doChore(of node: SimulatedNode) {
        do {
            if try !stepSnapshot(of: node) { prune(node) }
        } catch {
            checker.fail("K3", "node \(node.member) makes no snapshot: \(error)")
        }
        let pause: UInt64 = node.chores?.making == nil ? 2_000 : 100
        schedule(
            .chore, to: node,
            after: chances.chores.within(1...pause) * WorldPlan.nanosecondsPerMillisecond)
    }

    /// - Returns: false if none is being made or due.
    private func stepSnapshot(of node: SimulatedNode) throws(StorageError) -> Bool {
        if let manifest = try node.chores?.making?.maker.step(),
            let state = node.chores?.making.take()?.state
        {
            node.facts.snapshots += 1
            checker.made(manifest, by: node.member)
            checkDisk(of: node) { check throws(Violation) in
                try check.snapshot(manifest, of: state)
            }
            try node.snapshots.tidy(for: cast.genesisHash)
        }
        guard node.chores?.making == nil else { return true }
        guard let state = node.chores?.boundary.take(),
            node.chores?.schedule.isDue(
                at: state.height, newest: node.snapshots.all().first?.manifest.height,
                on: cast.genesis) == true,
            let head = BlockStore(node.disk).finalizedHead(at: state.height)
        else { return false }
        let maker = try SnapshotMaker(
            state, after: head.header, head.certificate.value,
            into: node.snapshots.made(at: state.height), chunkBytesMax: Self.chunkBytes)
        node.chores?.making = (maker, state)
        return true
    }

    private func prune(_ node: SimulatedNode) {
        guard let schedule = node.chores?.schedule else { return }
        let blocks = BlockStore(node.disk)
        let before = blocks.lowest
        guard
            BlockPruner(blocks, keeping: .small, schedule)
                .step(oldestSnapshot: node.snapshots.all().last?.manifest.height)
        else { return }
        node.facts.prunedBlocks += blocks.lowest.value - before.value
        trace.note("\(now / 1_000_000) \(node.endpoint) prunes below \(blocks.lowest)")
        checkDisk(of: node) { check throws(Violation) in
            try check.blocks(interval: schedule.interval)
        }
    }

    private func checkDisk(of node: SimulatedNode, _ body: (DiskCheck) throws(Violation) -> Void) {
        do {
            try body(DiskCheck(node: node, genesis: cast.genesis))
        } catch {
            checker.fail(error.rule, "node \(node.member): \(error.detail)")
        }
    }
}

extension SimulatedNode {
    var snapshots: SnapshotShelf<NodeDisk> { SnapshotShelf(root: "snapshots", on: disk) }
}
