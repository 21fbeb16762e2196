import API
import APIServer
import Chain
import Codec
import Cryptography
import Host
import Ledger
import Storage

/// Blocks and proofs from a node's database, in the API's types.
struct StoredChain: Sendable {
    let blocks: BlockStore<NodeTables>

    func block(at height: Height) -> FinalizedBlock? {
        guard let hash = blocks.hash(at: height), let block = blocks.block(hash),
            let (receipts, events) = blocks.outcome(of: block)
        else { return nil }
        let finalization = blocks.finalization(at: height).flatMap {
            try? Certificate(decoding: $0)
        }
        return FinalizedBlock(
            block: block, receipts: receipts, events: events, finalization: finalization)
    }

    func blockHead(at height: Height) -> BlockHead? {
        guard let hash = blocks.hash(at: height), let header = blocks.header(hash) else {
            return nil
        }
        if let count = blocks.transactionCount(at: height) {
            return try? BlockHead(header: Header(decoding: header), transactionCount: count)
        }
        return blocks.body(hash).flatMap { try? BlockHead(frontOf: header + $0.prefix(8)) }
    }

    func heightOfBlock(_ hash: Digest) -> Height? {
        guard let bytes = blocks.header(hash), let header = try? Header(decoding: bytes),
            blocks.hash(at: header.height) == hash
        else { return nil }
        return header.height
    }

    /// - Parameter height: nil for the newest state that can be proven: while a range of blocks is
    ///   executed, the last ones wait for the finalization at its end.
    func finalState(at height: Height?, over snapshot: Snapshot) throws(StateAbsence) -> FinalState
    {
        let newest = snapshot.height
        if height ?? newest == newest, let proof = blocks.proof(of: newest) {
            return FinalState(snapshot, after: proof)
        }
        let last = min(blocks.lastFinalization?.height ?? .genesis, newest)
        let height = height ?? last
        let lowest = blocks.lowest
        guard height == .genesis || height >= lowest || blocks.proof(of: height) != nil else {
            throw .pruned(oldest: max(lowest, Height(snapshot.status.oldest)))
        }
        guard height <= last, let proof = blocks.proof(of: height) else {
            throw .notFinal(newest: last)
        }
        if let state = blocks.tables.states.recentState(at: height) {
            return FinalState(state, after: proof)
        }
        do throws(StateStoreError) {
            return FinalState(try snapshot.past(height), after: proof)
        } catch {
            throw .pruned(oldest: max(Height(1), Height(snapshot.status.oldest)))
        }
    }

    func epochProofs(
        from epoch: Epoch, limit: Int, over state: Snapshot
    ) throws(EpochProofAbsence) -> [EpochProof] {
        let proofs = blocks.epochProofs(from: epoch, limit: limit, over: state)
        guard proofs.isEmpty else { return proofs }
        let present = Queries.epoch(over: state)
        guard epoch < present else { throw .notBegun }
        throw .forgotten(oldest: blocks.oldestEpochProof ?? present)
    }

}
