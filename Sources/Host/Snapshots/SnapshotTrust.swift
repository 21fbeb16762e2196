import Chain
import Cryptography
import LightClient
import Mutants

/// Finds out whether a snapshot's block is final: it follows the validators from the genesis to the
/// block, and on through every checkpoint that the node was given (<doc:Snapshots#Trust>).
public struct SnapshotTrust: Sendable {
    public enum Problem: Error, Hashable, Sendable {
        case unproven(LightClientError)
        /// The proofs end before the block, or before a checkpoint.
        case incomplete
        case otherCheckpoint(Checkpoint)
        /// Its validators' stake was free at a checkpoint, so that they could have signed another.
        case tooOld(Checkpoint)
    }

    private let manifest: SnapshotManifest
    private let signatures: SignatureCheck
    /// For how long a signature counts; nil on a chain whose stake is free within minutes.
    private let trustingMilliseconds: UInt64?
    private var checkpoints: [Checkpoint]
    private var client: LightClient
    private var isFinal = false

    public init(
        _ manifest: SnapshotManifest, of genesis: Genesis, checkpoints: [Checkpoint],
        signatures: SignatureCheck = .ed25519
    ) throws(Problem) {
        self.manifest = manifest
        self.signatures = signatures
        trustingMilliseconds =
            genesis.kind == .development ? nil : genesis.parameters.unbonding / 3 * 2
        self.checkpoints = checkpoints.filter { $0.epoch >= genesis.firstEpoch }
        do {
            client = try LightClient(genesis)
        } catch {
            throw .unproven(error)
        }
    }

    /// The epoch whose proof comes next; nil once the block is known to be final.
    public var nextEpoch: Epoch? { isFinal && checkpoints.isEmpty ? nil : client.nextEpoch }

    /// Takes the proofs from `nextEpoch` on.
    ///
    /// - Returns: those of the epochs before the snapshot's, which a node keeps for good.
    public mutating func follow(
        _ proofs: [EpochProof], at now: Timestamp
    ) throws(Problem) -> [EpochProof] {
        guard !proofs.isEmpty else { throw .incomplete }
        var earlier: [EpochProof] = []
        for proof in proofs {
            guard let epoch = nextEpoch else { break }
            try follow(proof, of: epoch, at: now)
            if epoch < manifest.header.epoch { earlier.append(proof) }
            if let end = proof.end?.header { try pass(end) }
            guard proof.end != nil || nextEpoch == nil else { throw .incomplete }
        }
        return earlier
    }

    private mutating func follow(
        _ proof: EpochProof, of epoch: Epoch, at now: Timestamp
    ) throws(Problem) {
        do throws(LightClientError) {
            _ = try client.follow([proof], signatures: signatures)
            guard epoch >= manifest.header.epoch, !isFinal else { return }
            if !Mutant.isActive(.trustsSnapshots) {
                let block = BlockProof(header: manifest.header, finalization: manifest.finalization)
                _ = try client.check(block, at: now, signatures: signatures)
            }
            isFinal = true
        } catch {
            throw .unproven(error)
        }
    }

    /// Holds the last block of an epoch against the checkpoints.
    private mutating func pass(_ end: Header) throws(Problem) {
        for checkpoint in checkpoints where checkpoint.epoch == end.epoch {
            guard checkpoint.hash == end.hash else { throw .otherCheckpoint(checkpoint) }
            let until = trustingMilliseconds.map { manifest.header.timestamp.advanced(by: $0) }
            guard end.timestamp <= until ?? end.timestamp else { throw .tooOld(checkpoint) }
        }
        checkpoints.removeAll { $0.epoch == end.epoch }
    }
}
