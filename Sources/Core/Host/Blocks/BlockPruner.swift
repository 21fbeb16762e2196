import Chain
import Cryptography
import Ledger
import Mutants
import StateTree

/// Deletes the oldest blocks with their receipts, finalizations and rows of the index, a few in one
/// write, beside the thread that commits. What it reads and deletes, that one never touches.
///
/// The ends of epochs stay for good as their proofs; the state prunes itself as it is committed.
public struct BlockPruner<Disk: Tables> {
    private static var blocksPerStep: Int { 256 }
    private static var rowsPerStep: Int { 8_192 }

    private let blocks: BlockStore<Disk>
    private let retention: Retention
    private let schedule: SnapshotSchedule

    public init(
        _ blocks: BlockStore<Disk>, keeping retention: Retention, _ schedule: SnapshotSchedule
    ) {
        self.blocks = blocks
        self.retention = retention
        self.schedule = schedule
    }

    /// Deletes some of what is not kept.
    ///
    /// - Parameter snapshot: the height of the node's oldest snapshot.
    /// - Returns: whether it deleted any.
    public func step(oldestSnapshot snapshot: Height?) -> Bool {
        guard let state = blocks.tables.state(),
            let (end, time) = limit(oldestSnapshot: snapshot, over: state)
        else { return false }
        let (first, current) = (blocks.lowest, Queries.epoch(over: state))
        var height = first
        var writes: [RowWrite] = []
        let journal = Journal(blocks)
        lazy var permanent = journal.permanentAccounts
        for _ in 0..<Self.blocksPerStep where height < end && writes.count < Self.rowsPerStep {
            // A block that cannot be read is left to `db check`, and nothing above it goes.
            guard let block = blocks.hash(at: height).flatMap({ blocks.block($0) }),
                block.header.timestamp < time
            else { break }
            // The proof of an old epoch may have to be made of its blocks still.
            let epoch = block.header.epoch
            guard epoch == current || blocks.hasProof(of: epoch) else { break }
            blocks.remove(block, in: &writes)
            journal.prune(behind: height, keeping: permanent, in: &writes)
            height = height.advanced(by: 1)
        }
        guard height > first else { return false }
        blocks.putLowest(height, in: &writes)
        blocks.tables.write(writes)
        return true
    }

    /// Blocks below this height and before this time may go; nil if none may.
    private func limit(
        oldestSnapshot snapshot: Height?, over state: Disk.State
    ) -> (Height, Timestamp)? {
        // A start goes on from the last block that has a finalization of its own.
        guard let floor = blocks.lastFinalization?.height,
            let head = blocks.header(at: state.height), snapshot != nil || schedule.interval == 0
        else { return nil }
        let parameters = Queries.parameters(over: state)
        // As many as ever lie behind the older snapshot, so that their room does not go up and
        // down with the snapshots. That one is older still where the node has missed one.
        let interval = (schedule.interval > 0 ? schedule : .standard).interval
        let recent = state.height.lowered(by: interval).lowered(by: interval)
            .lowered(by: parameters.epochLength)
        var end = min(floor, recent, snapshot ?? recent)
        if Mutant.isActive(.prunesAboveSnapshots) { end = floor }
        switch retention {
        case .archive: return nil
        case .small: return (end, Timestamp(.max))
        case .standard:
            return (
                min(end, state.height.lowered(by: Retention.standardBlocksMin)),
                head.timestamp.lowered(by: parameters.unbonding)
            )
        }
    }
}

extension BlockPruner: Sendable where Disk: Sendable {}
