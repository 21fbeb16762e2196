import Chain
import Cryptography
import Ledger
import StateTree

/// What is wrong with the final blocks of a database.
public enum BlockFault: Error, Equatable, Sendable {
    /// It is not there, or does not decode.
    case missing(Height)
    /// Its hash is not the one by which its child or the index names it, or its body is another's.
    case changed(Height)
    case wrongReceipts(Height)
    case wrongFinalization(Height)
    case unlistedTransaction(Height)
    /// The state does not have the root that the block's header names.
    case otherState(Height)
}

// The final blocks as a whole.
extension BlockStore {
    /// Reads all that are kept, and holds each against its hashes.
    ///
    /// - Returns: how many there are.
    public func checkBlocks(of genesis: Genesis) throws(BlockFault) -> UInt64 {
        var height = lowest
        var parent = hash(at: height.lowered(by: 1))
        if height == genesis.height.advanced(by: 1) { parent = genesis.hash }
        let end = last?.height ?? .genesis
        while height <= end {
            guard let hash = hash(at: height), let block = block(hash) else {
                throw .missing(height)
            }
            guard block.hash == hash, block.header.height == height, block.hasMatchingRoots,
                block.header.parentHash == parent ?? block.header.parentHash
            else { throw .changed(height) }
            try checkRows(of: block)
            (parent, height) = (hash, height.advanced(by: 1))
        }
        if let state = tables.state(), state.height > genesis.height,
            header(at: state.height)?.stateRoot != state.root
        {
            throw .otherState(state.height)
        }
        return height.value - lowest.value
    }

    private func checkRows(of block: Block) throws(BlockFault) {
        let height = block.header.height
        guard let (receipts, events) = outcome(of: block),
            Receipt.root(of: receipts, blockEvents: events) == block.header.receiptsRoot
        else { throw .wrongReceipts(height) }
        guard finalization(at: height) == nil || finalizedHead(at: height) != nil else {
            throw .wrongFinalization(height)
        }
        let transactions = block.body.transactions
        guard transactions.allSatisfy({ transaction($0.id)?.height == height }),
            transactionCount(at: height) ?? transactions.count == transactions.count
        else { throw .unlistedTransaction(height) }
    }

    /// Executes the final blocks above the state again, which there are after it was rolled back.
    /// They stay as they are, so that nothing which the node has signed or served is lost.
    ///
    /// - Parameter source: has the blocks, if this database has only a state.
    public func executeAbove(
        _ genesis: Genesis, software: SoftwareVersions, through last: Height = Height(.max),
        from source: BlockStore? = nil, signatures: SignatureCheck = .ed25519
    ) throws(BlockFault) {
        let (genesisHash, source) = (genesis.hash, source ?? self)
        while let state = tables.state(), state.height < last,
            let hash = source.hash(at: state.height.advanced(by: 1))
        {
            let height = state.height.advanced(by: 1)
            let before = source.header(at: state.height) ?? header(at: state.height)
            guard let block = source.block(hash),
                let parent = state.height == genesis.height ? genesis.summary : before?.summary,
                let instance = Queries.instance(of: block.header.epoch, after: parent, over: state)
            else { throw .missing(height) }
            var executor = BlockExecutor(
                genesisHash: genesisHash, instance: instance, committed: parent, base: state,
                signatures: signatures, election: .byStake, software: software)
            // Reported below, like any other block that does not execute.
            executor.onViolation = { _, _ in }
            _ = executor.execute(block) {
                try? Verified($0, genesisHash: genesisHash, signatures: signatures)
            }
            guard let executed = executor.execution(of: hash) else { throw .otherState(height) }
            tables.commit(executed.execution.changes, with: [])
        }
    }
}
