import Chain
import Ledger
import StateTree

/// Replays blocks to keep the proofs of epochs whose validators the state has forgotten. Release
/// 0.1 kept none (<doc:Proofs>).
public struct EpochReplay<Rows: Tables> {
    private var replay: BlockReplay<Rows>
    private let last: Epoch

    /// - Parameter last: the newest epoch that has no proof.
    public init(_ genesis: Genesis, _ blocks: BlockStore<Rows>, through last: Epoch) {
        replay = BlockReplay(genesis, blocks)
        self.last = last
    }

    /// Executes the next block.
    ///
    /// - Returns: false at the end, and where a block is missing or gives another state.
    public mutating func step() -> Bool {
        let epoch = Queries.epoch(over: replay.state)
        guard epoch <= last, let block = replay.next() else { return false }
        replay.apply(block)
        return Queries.epoch(over: replay.state) == epoch
            || replay.blocks.keepProof(of: epoch, over: replay.state)
    }
}
