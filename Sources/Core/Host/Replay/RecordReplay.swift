import Chain
import Ledger
import StateTree

/// Replays the blocks that an older release committed, to fill the journal and the governance
/// archive. Its writes are idempotent, so an interrupted replay starts again.
public struct RecordReplay<Rows: Tables> {
    public let last: Height
    private var replay: BlockReplay<Rows>

    /// Nil if nothing is missing, or the node does not have all blocks.
    public init?(
        _ genesis: Genesis, _ blocks: BlockStore<Rows>, software: SoftwareVersions,
        signatures: SignatureCheck = .ed25519
    ) {
        guard let gap = Journal(blocks).gaps.last, blocks.lowest == Height(1),
            genesis.continuation == nil
        else { return nil }
        last = gap.last
        replay = BlockReplay(genesis, blocks, software: software, signatures: signatures)
    }

    public var height: Height { replay.head.height }

    /// - Returns: false at the end, and where a block is missing or gives another state.
    public mutating func step() -> Bool {
        guard let block = replay.next() else { return false }
        let journal = Journal(replay.blocks)
        var writes: [RowWrite] = []
        if height == .genesis {
            journal.putOpeningFlows(at: replay.head.timestamp, over: replay.state, in: &writes)
        }
        replay.blocks.addRecords(of: block, before: replay.state, in: &writes)
        replay.apply(block)
        if height == last { journal.putGaps([], in: &writes) }
        if !writes.isEmpty { journal.tables.write(writes) }
        return height < last
    }
}

extension BlockStore {
    /// Adds a block to the journal and the governance archive.
    func addRecords(of block: FinalBlock, before: some StateReader, in writes: inout [RowWrite]) {
        Journal(self).add(BlockJournal(block), before: before, in: &writes)
        GovernanceArchive(self).add(block.execution, before: before, in: &writes)
    }
}
