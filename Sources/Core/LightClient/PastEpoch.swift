import Chain
import Cryptography

/// An epoch before those that a client keeps, traced back from them (<doc:Proofs#Older-blocks>).
public struct PastEpoch: Sendable {
    let beginning: EpochBeginning
    let followed: FollowedEpoch
    /// Its last block.
    let end: Header

    public var epoch: Epoch { beginning.epoch }
}

extension LightClient {
    /// Steps back one epoch. The later epoch's base authenticates this one's last header, which
    /// names its validators. Their signatures then authenticate `base`.
    ///
    /// - Parameters:
    ///   - later: nil to start from `nextEpoch`.
    ///   - base: the last block of the epoch before `proof`'s, or nil for a chain's first epoch.
    public func epoch(
        before later: PastEpoch?, _ proof: EpochProof, base: Digest?, at now: Timestamp
    ) throws(LightClientError) -> PastEpoch {
        let next = later?.beginning ?? beginning
        let set = proof.validators.set
        guard let end = proof.end, end.header.hash == next.base, set.hash == end.header.setHash
        else { throw .otherValidators(next.epoch.lowered(by: 1)) }
        let start = EpochBeginning(
            epoch: end.header.epoch, base: base ?? genesisHash, validators: set.hash)
        let past = PastEpoch(
            beginning: start, followed: FollowedEpoch(start, set, of: chainID), end: end.header)
        var copy = self
        _ = try copy.check(
            BlockProof(header: end.header, finalization: end.finalization), in: past, at: now)
        return past
    }

    /// Checks that a block of a past epoch is final.
    public mutating func check(
        _ proof: BlockProof, in past: PastEpoch, at now: Timestamp
    ) throws(LightClientError) -> CheckedBlock {
        let signed = proof.descendants.last ?? proof.header
        guard signed.epoch == past.epoch, signed.height <= past.end.height else {
            throw .otherEpoch(signed)
        }
        var copy = self
        copy.epochs = [past.followed]
        let block = try copy.check(proof, at: now)
        // The block's own time is the forger's choice, but that of its epoch's end is not.
        guard
            now <= past.end.timestamp.advanced(by: trustingPeriod)
                || includesCurrentValidators(proof.finalization, of: past.followed.validators.set)
        else { throw .forgottenEpoch(signed) }
        copy.epochs = epochs
        self = copy
        return block
    }

    /// Former validators can sign anything, so old signatures count only if their signers still
    /// hold more than a third of the power.
    private func includesCurrentValidators(_ certificate: Certificate, of set: ValidatorSet) -> Bool
    {
        guard let current = epochs.last?.validators.set else { return false }
        let seats = certificate.bitmap.signers.compactMap(set.validator(at:))
            .compactMap { current.index(of: $0.key) }
        return current.hasOneHonest(
            seats.compactMap(current.validator(at:)).reduce(0) { $0 + $1.power })
    }
}
