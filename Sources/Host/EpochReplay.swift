import Chain
import Cryptography
import Ledger
import StateTree

/// Executes a home's blocks again in memory, from the genesis on, to keep the proofs of epochs
/// whose validators the state has forgotten. Release 0.1 kept none (<doc:Proofs>).
public struct EpochReplay<Rows: Tables> {
    private let genesisHash: Digest
    private let blocks: BlockStore<Rows>
    private let last: Epoch
    private var state = MemoryState()
    private var head: BlockSummary

    /// - Parameter last: the newest epoch that has no proof.
    public init(_ genesis: Genesis, _ blocks: BlockStore<Rows>, through last: Epoch) {
        genesisHash = genesis.hash
        self.blocks = blocks
        self.last = last
        head = genesis.summary
        state.apply(Ledger.genesis(genesis).changes)
    }

    /// Executes the next block.
    ///
    /// - Returns: false at the end, and where a block is missing or gives another state.
    public mutating func step() -> Bool {
        let epoch = Queries.epoch(over: state)
        guard epoch <= last, let hash = blocks.hash(at: head.height.advanced(by: 1)),
            let block = blocks.block(hash), let changes = execute(block, in: epoch)
        else { return false }
        state.apply(changes)
        head = block.header.summary
        return Queries.epoch(over: state) == epoch || blocks.keepProof(of: epoch, over: state)
    }

    /// An executor that outlived its block would hold the state, and each change would copy it.
    private func execute(_ block: Block, in epoch: Epoch) -> StateChanges? {
        guard let instance = Queries.instance(of: epoch, after: head, over: state) else {
            return nil
        }
        var executor = BlockExecutor(
            genesisHash: genesisHash, instance: instance, committed: head, base: state,
            election: .byStake)
        _ = executor.execute(block) { try? Verified($0, genesisHash: genesisHash) }
        return executor.execution(of: block.hash)?.execution.changes
    }
}
