import Chain
import Cryptography
import Ledger
import StateTree

/// Executes a node's blocks again in memory, from genesis, to derive what an older release did not
/// store.
struct BlockReplay<Rows: Tables> {
    let blocks: BlockStore<Rows>
    private(set) var state = MemoryState()
    private(set) var head: BlockSummary
    private let genesisHash: Digest
    private let signatures: SignatureCheck
    private let software: SoftwareVersions

    init(
        _ genesis: Genesis, _ blocks: BlockStore<Rows>,
        software: SoftwareVersions = SoftwareVersions(), signatures: SignatureCheck = .ed25519
    ) {
        (self.blocks, self.software, self.signatures) = (blocks, software, signatures)
        (genesisHash, head) = (genesis.hash, genesis.summary)
        state.apply(Ledger.genesis(genesis).changes)
    }

    /// Executes the next block without applying it. Nil if it is missing or gives another state.
    ///
    /// An executor that outlived its block would hold the state, and each change would copy it.
    func next() -> FinalBlock? {
        guard let hash = blocks.hash(at: head.height.advanced(by: 1)),
            let block = blocks.block(hash),
            let instance = Queries.instance(
                of: Queries.epoch(over: state), after: head, over: state)
        else { return nil }
        var executor = BlockExecutor(
            genesisHash: genesisHash, instance: instance, committed: head, base: state,
            signatures: signatures, election: .byStake, software: software)
        // Reported below, like any other block that does not execute.
        executor.onViolation = { _, _ in }
        _ = executor.execute(block) {
            try? Verified($0, genesisHash: genesisHash, signatures: signatures)
        }
        return executor.execution(of: hash).map {
            FinalBlock(block, $0.execution, certificate: nil)
        }
    }

    mutating func apply(_ final: FinalBlock) {
        state.apply(final.execution.changes)
        head = final.block.header.summary
    }
}
