import API
import Chain
import Cryptography
import Host

/// Blocks that the only validator of a chain has signed and does not have any more: the signer
/// never signs others in their place, and nobody else may.
struct LostBlocks: Hashable, Sendable {
    /// Of the last block that was there at the start.
    let height: Height
    let epoch: Epoch
    /// The last view in which the key has voted, as far as that is known.
    let view: View
    private let key: PublicKey
    /// Of the key's last vote, which the chain reaches once all lost blocks are back.
    private let lastEpoch: Epoch
    private let lastView: View

    /// Looks for them among what the key has signed; nil if none is missing.
    ///
    /// - Parameters:
    ///   - instance: the epoch that the next block belongs to.
    ///   - height: of the last block that is there.
    ///   - votes: those that the signer's record has of that epoch.
    ///   - forgotten: up to which view the record says no more than that there were votes.
    ///   - isSilent: whether that record was lost as well, and the key waits for the next epoch.
    ///   - lastVote: the record's last vote, which may be of a later epoch.
    ///   - hasBlock: whether the node has a block of this hash, final or not.
    init?(
        _ key: PublicKey?, in instance: Instance, at height: Height, votes: [Vote],
        forgotten: View, isSilent: Bool = false, lastVote: (epoch: Epoch, view: View)? = nil,
        hasBlock: (Digest) -> Bool
    ) {
        guard let key, instance.isAlone(key) else { return nil }
        // A vote to finalize is all that one validator needs, and its block was stored before it.
        let isVoteLost = votes.contains { vote in
            guard case .finalize(let candidate) = vote.statement else { return false }
            return !hasBlock(candidate.blockHash)
        }
        // Only what is below a final block is forgotten, and all of an epoch that is over.
        let isPastLost =
            forgotten == View(.max) || height == .genesis && (forgotten > .zero || isSilent)
        guard isVoteLost || isPastLost else { return nil }
        self.height = height
        self.key = key
        let later = forgotten == View(.max) ? lastVote : nil
        lastEpoch = later?.epoch ?? instance.epoch
        lastView = later?.view ?? votes.map(\.view).max() ?? .zero
        epoch = instance.epoch
        view = votes.map(\.view).max() ?? forgotten
    }

    func notice(at current: StateView.Published) -> HaltNotice? {
        guard current.head.height <= height || lacksSignedBlock(at: current) else { return nil }
        return HaltNotice(
            kind: .lostBlocks, epoch: epoch, view: view,
            message: "the node has lost blocks that it signed after block \(current.head.height). "
                + "It is the chain's only validator, and will not sign conflicting blocks",
            advice: "stop the node and restore the data directory from a backup, or connect to a "
                + "node that has the blocks. If that node has only some, let this one sync them, "
                + "and restart the chain from a snapshot: see `althing genesis continue --help`. "
                + "If no other node exists, they are lost permanently: to continue "
                + "from an older backup, move signer/signed-votes aside and run `althing validator "
                + "resume --node-home HOME`. Without any backup, start a new chain in a new home")
    }

    /// A peer may have had only some of the lost blocks.
    private func lacksSignedBlock(at current: StateView.Published) -> Bool {
        let instance = current.instance
        guard instance.isAlone(key) else { return false }
        guard lastEpoch == instance.epoch else { return lastEpoch > instance.epoch }
        // An epoch's base block has a view of the previous epoch.
        return current.head.height == instance.base.height || current.head.view < lastView
    }
}
