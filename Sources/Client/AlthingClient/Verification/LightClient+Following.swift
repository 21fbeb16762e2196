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
                guard case .needsEpochs(let epoch) = error, !isComplete else { throw error }
                let proofs = try await proofs(epoch)
                isComplete = try proofs.isEmpty || !next.follow(proofs)
            }
        }
    }
}
