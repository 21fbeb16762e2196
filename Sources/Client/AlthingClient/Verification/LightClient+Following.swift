import Chain
import LightClient

extension LightClient {
    /// - Parameter proof: asks any node for an epoch's proof.
    package init(
        _ checkpoint: Checkpoint, of chainID: ChainID, proof: (Epoch) async throws -> EpochProof?
    ) async throws {
        guard let own = try await proof(checkpoint.epoch) else {
            throw LightClientError.otherCheckpoint(found: nil)
        }
        let earlier =
            checkpoint.epoch == .zero ? nil : try? await proof(checkpoint.epoch.lowered(by: 1))
        try self.init(checkpoint, own, base: earlier?.end?.header.hash, of: chainID)
    }

    /// Checks that a block is final, and follows the validators as far as that needs. What was
    /// followed is kept only if the block is right: it is what confirms the last epoch.
    ///
    /// - Parameter proofs: asks any node for those of the epochs from one on.
    /// - Throws: `LightClientError`, or what `proofs` throws.
    public mutating func check(
        _ block: BlockProof, at now: Timestamp, proofs: (Epoch) async throws -> [EpochProof]
    ) async throws -> CheckedBlock {
        var next = self
        var isComplete = false
        while true {
            do {
                let checked = try next.check(block, at: now)
                self = next
                return checked
            } catch {
                if case .forgottenEpoch(let header) = error {
                    let past = try await next.traceBack(to: header, at: now, proofs: proofs)
                    let checked = try next.check(block, in: past, at: now)
                    self = next
                    return checked
                }
                guard case .needsEpochs(let epoch) = error, !isComplete else { throw error }
                let proofs = try await proofs(epoch)
                isComplete = try proofs.isEmpty || !next.follow(proofs)
            }
        }
    }

    /// Walks back to a header's epoch, with one page of proofs in memory at a time.
    private func traceBack(
        to header: Header, at now: Timestamp, proofs: (Epoch) async throws -> [EpochProof]
    ) async throws -> PastEpoch {
        var past: PastEpoch?
        while true {
            let later = past?.epoch ?? nextEpoch
            let first = max(header.epoch, later.lowered(by: UInt64(EpochProofs.countMax)))
            let count = Int(later.value - first.value)
            let page = Array(try await proofs(first).prefix(count))
            guard count > 0, page.count == count else {
                throw LightClientError.needsEpochs(from: first)
            }
            // A restarted chain's first epoch has no predecessor either.
            let earlier = first == .zero ? nil : try? await proofs(first.lowered(by: 1)).first
            for (proof, previous) in zip(page, [earlier] + page).reversed() {
                let base = previous?.end?.header
                past = try epoch(
                    before: past, proof, base: base?.genesisHash == genesisHash ? base?.hash : nil,
                    // A hash authenticates this time, which a warped devnet may have moved ahead.
                    at: max(now, proof.end?.header.timestamp ?? now))
            }
            if let past, past.epoch <= header.epoch { return past }
        }
    }
}
