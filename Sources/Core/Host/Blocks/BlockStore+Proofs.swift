import Chain
import Codec
import Consensus
import Cryptography
import Ledger
import StateTree

// What shows others that a block is final (<doc:Proofs>).
extension BlockStore {
    /// nil where no finalization is above the block yet.
    public func proof(of height: Height) -> BlockProof? {
        guard let found = finalization(from: height),
            found.height.value - height.value <= UInt64(BlockProof.descendantsMax),
            let finalization = try? Certificate(decoding: found.certificate)
        else { return nil }
        let headers = (height.value...found.height.value).compactMap { header(at: Height($0)) }
        guard let header = headers.first, header.height == height,
            headers.last?.height == found.height
        else { return nil }
        return BlockProof(
            header: header, descendants: Array(headers.dropFirst()), finalization: finalization)
    }

    // MARK: Epochs

    private static func epochKey(_ epoch: Epoch) -> [UInt8] {
        [UInt8(ascii: "e")] + bigEndian(epoch.value)
    }

    /// Keeps for ever how an epoch ended and who its validators were: the state forgets them, and
    /// its last block may be pruned.
    ///
    /// - Returns: whether the proof is there now.
    @discardableResult
    public func keepProof(of epoch: Epoch, over state: some StateReader) -> Bool {
        if hasProof(of: epoch) { return true }
        guard let proof = deriveProof(of: epoch, over: state) else { return false }
        tables.write([.put(.certificates, Self.epochKey(epoch), proof.encoded())])
        return true
    }

    private func deriveProof(of epoch: Epoch, over state: some StateReader) -> EpochProof? {
        guard let record = Queries.epochRecord(epoch, over: state),
            let validators = validators(of: epoch, over: state),
            let end = finalizedHead(at: record.last)
        else { return nil }
        return EpochProof(
            validators: validators,
            end: EpochProof.End(header: end.header, finalization: end.certificate.value))
    }

    func hasProof(of epoch: Epoch) -> Bool {
        tables.value(.certificates, Self.epochKey(epoch)) != nil
    }

    /// Keeps the proof of an epoch that was over before this node had a state.
    func put(_ proof: EpochProof, in writes: inout [RowWrite]) {
        guard let epoch = proof.end?.header.epoch else { return }
        writes.append(.put(.certificates, Self.epochKey(epoch), proof.encoded()))
    }

    /// The set of an epoch. Where the state has forgotten it, the next epoch may have had the same.
    private func validators(of epoch: Epoch, over state: some StateReader) -> ValidatorSet? {
        if let set = Queries.validatorSet(of: epoch, over: state) { return set }
        let next = epochProof(epoch.advanced(by: 1))?.validators.set
        return next?.hash == Queries.validatorSetHash(of: epoch, over: state) ? next : nil
    }

    public func epochProof(_ epoch: Epoch) -> EpochProof? {
        tables.value(.certificates, Self.epochKey(epoch)).flatMap {
            try? EpochProof(decoding: $0)
        }
    }

    /// The first epoch of which there is a proof.
    public var oldestEpochProof: Epoch? {
        let rows = tables.rows(
            .certificates, from: Self.epochKey(.zero), to: [UInt8(ascii: "e") + 1], limit: 1)
        return rows.first.map { Epoch(bigEndian($0.key.suffix(8))) }
    }

    /// The proofs of epochs from `first` on, with the validators of the one that goes on last.
    public func epochProofs(
        from first: Epoch, limit: Int, over state: some StateReader
    ) -> [EpochProof] {
        var proofs: [EpochProof] = []
        var epoch = first
        let current = Queries.epoch(over: state)
        while proofs.count < limit {
            // The state after an epoch's last block is published before the proof is stored.
            let hasJustEnded = epoch < current && epoch == current.lowered(by: 1)
            let proof =
                epochProof(epoch) ?? (hasJustEnded ? deriveProof(of: epoch, over: state) : nil)
            guard let proof else { break }
            proofs.append(proof)
            epoch = epoch.advanced(by: 1)
        }
        if proofs.count < limit, epoch == current,
            let validators = Queries.validatorSet(of: epoch, over: state)
        {
            proofs.append(EpochProof(validators: validators, end: nil))
        }
        return proofs
    }
}
