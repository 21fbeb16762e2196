import APIServer
import Chain
import Host
import Ledger
import Logging
import Storage

// What others can check without a node of their own (<doc:Proofs>).
extension AccessParts {
    /// - Parameter height: nil for the newest state that can be proven: while a range of blocks is
    ///   executed, the last ones wait for the finalization at its end.
    func finalState(at height: Height?) throws(StateAbsence) -> FinalState {
        let snapshot = view.current.snapshot.forOthers()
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
        do throws(StateStoreError) {
            return FinalState(try snapshot.past(height), after: proof)
        } catch {
            throw .pruned(oldest: max(Height(1), Height(snapshot.status.oldest)))
        }
    }

    func epochProofs(
        from epoch: Epoch, limit: Int
    ) throws(EpochProofAbsence) -> [EpochProof] {
        let state = view.current.snapshot.forOthers()
        let proofs = blocks.epochProofs(from: epoch, limit: limit, over: state)
        guard proofs.isEmpty else { return proofs }
        let present = Queries.epoch(over: state)
        guard epoch < present else { throw .notBegun }
        throw .forgotten(oldest: blocks.oldestEpochProof ?? present)
    }

    /// Makes the proofs of the epochs that ended before the program kept any, the newest first as
    /// far as the state still knows their validators, and the rest by executing their blocks again.
    func keepEpochProofs() async {
        var epoch = Queries.epoch(over: view.current.snapshot)
        while epoch > genesis.firstEpoch, !Task.isCancelled {
            epoch = epoch.lowered(by: 1)
            guard blocks.keepProof(of: epoch, over: view.current.snapshot.forOthers()) else {
                return await replayEpochs(through: epoch)
            }
            // The node has better things to do.
            await Task.yield()
        }
    }

    private func replayEpochs(through last: Epoch) async {
        guard genesis.continuation == nil else { return }
        var replay = EpochReplay(genesis, blocks, through: last)
        guard await Chore.run(step: { replay.step() }) else { return }
        if blocks.epochProof(last) == nil {
            machinery.logger.warning("Cannot rebuild all epoch proofs from the stored blocks.")
        } else {
            machinery.logger.notice("All epoch proofs are available.")
        }
    }
}
