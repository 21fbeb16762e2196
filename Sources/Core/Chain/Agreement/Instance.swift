import Codec
import Cryptography

/// One run of consensus: an epoch of one chain with one validator set. Its id is bound into every
/// vote, so that no vote exists before the epoch's first parent is known, and none can be replayed
/// on another chain, fork, epoch or set.
public struct Instance: Hashable, Sendable {
    public let epoch: Epoch
    public let validators: ValidatorSet
    /// The final block that the epoch builds on: its height, hash and time. Genesis for epoch 0.
    public let base: BlockSummary
    /// The last height of the epoch; `Height(.max)` for an epoch that does not end.
    public let boundary: Height
    public let seed: Digest
    public let id: Digest
    /// Of the rules that the epoch has; the order of leaders is one of them.
    public let revision: Revision

    /// - Parameter previousSeed: `seed_{e−1}`; nil for epoch 0, whose seed is the genesis hash's.
    public init(
        chainID: ChainID, epoch: Epoch, base: BlockSummary, validators: ValidatorSet,
        boundary: Height, previousSeed: Digest?, revision: Revision = .one
    ) {
        precondition(boundary > base.height, "an epoch has at least one height")
        precondition((previousSeed == nil) == (epoch == .zero), "only epoch 0 has no seed before")
        self.epoch = epoch
        self.validators = validators
        self.base = base
        self.boundary = boundary
        self.revision = revision
        if let previousSeed {
            seed = Digest(.seed, previousSeed, base.hash)
        } else {
            seed = Digest(.seed, base.hash.bytes)
        }
        id = Instance.id(
            of: chainID, epoch, base: base.hash, validators: validators.hash)
    }

    /// The end of the epoch before; nil for the first one.
    public var checkpoint: Checkpoint? {
        epoch > .zero ? Checkpoint(epoch: epoch.lowered(by: 1), hash: base.hash) : nil
    }

    /// What names an epoch's agreement, for clients that know only hashes of it.
    public static func id(
        of chainID: ChainID, _ epoch: Epoch, base: Digest, validators: Digest
    ) -> Digest {
        let name = Array(chainID.text.utf8)
        var hasher = TaggedHasher(.instance)
        hasher.update(UInt8(name.count))
        hasher.update(name)
        hasher.update(epoch.value)
        hasher.update(base)
        hasher.update(validators)
        return hasher.finalize()
    }
}
