import APIServer
import Chain
import Host
import Ledger
import Logging
import Storage

// What others can check without a node of their own (<doc:Proofs>).
extension AccessParts {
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
