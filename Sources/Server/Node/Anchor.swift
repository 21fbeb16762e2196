import Chain
import Cryptography
import Host
import Ledger
import StateTree

/// The checkpoint that the operator has given a node, and against which the node holds the blocks
/// that it executes (<doc:Snapshots#Trust>).
struct Anchor: Sendable {
    private let checkpoint: Checkpoint?

    init(_ checkpoint: Checkpoint?, on genesis: Genesis) {
        // One of the chain that a genesis continues says nothing of this one.
        self.checkpoint = checkpoint.flatMap { $0.epoch >= genesis.firstEpoch ? $0 : nil }
    }

    /// The checkpoint, as long as nothing vouches for the history of a node in this instance.
    func awaited(in instance: Instance) -> Checkpoint? {
        checkpoint.flatMap { instance.epoch <= $0.epoch ? $0 : nil }
    }

    /// What a node finds that has come to an instance; nil if all fits, or may still.
    func otherHistory(
        at instance: Instance, _ blocks: BlockStore<some Tables>, over state: some StateReader
    ) -> OtherHistory? {
        guard let checkpoint, checkpoint.epoch < instance.epoch else { return nil }
        // A node that began with a snapshot lacks the block, and a home of release 0.1 the proof.
        let end =
            Queries.epochRecord(checkpoint.epoch, over: state).flatMap { blocks.hash(at: $0.last) }
            ?? blocks.epochProof(checkpoint.epoch)?.end?.header.hash
        guard let end, end != checkpoint.hash else { return nil }
        return OtherHistory(checkpoint: checkpoint, end: end)
    }
}

/// The node's blocks end the epoch of its checkpoint with another block.
public struct OtherHistory: Hashable, Sendable, CustomStringConvertible {
    public let checkpoint: Checkpoint
    public let end: Digest

    public var description: String {
        "the node's history does not match the checkpoint \(checkpoint): it has \(end)"
    }
}
