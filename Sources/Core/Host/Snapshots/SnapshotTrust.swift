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
        /// The end of an epoch names other validators than have signed it, or comes before the
        /// snapshot's block though it is of no earlier epoch.
        case otherHistory(Epoch)
        case otherCheckpoint(Checkpoint)
        /// Its validators' stake was free at a checkpoint, so that they could have signed another.
        case tooOld(Checkpoint)
    }

    private let manifest: SnapshotManifest
    private let signatures: SignatureCheck
    /// For how long a signature counts; nil on a chain whose stake is free within minutes.
    var trustingMilliseconds: UInt64?
    private var checkpoints: [Checkpoint]
    private var client: LightClient
    private var isFinal = false
    /// The time of the genesis, or of the last checkpoint that was passed.
    private var vouchedAt: Timestamp

    public init(
        _ manifest: SnapshotManifest, of genesis: Genesis, checkpoints: [Checkpoint],
        signatures: SignatureCheck = .ed25519
    ) throws(Problem) {
        self.manifest = manifest
        self.signatures = signatures
        vouchedAt = genesis.time
        trustingMilliseconds = genesis.trustingMilliseconds()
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
            if let end = proof.end?.header { try pass(end, signedBy: proof.validators.set) }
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

    /// Holds the last block of an epoch against the snapshot and the checkpoints.
    private mutating func pass(_ end: Header, signedBy validators: ValidatorSet) throws(Problem) {
        // Only so does a true header vouch for what lies before it: its own validators have signed
        // in an instance that names the end of the epoch before.
        guard end.setHash == validators.hash else { throw .otherHistory(end.epoch) }
        // Former validators could else give a block of their old epoch the time of today.
        let header = manifest.header
        guard
            end.epoch < header.epoch
                || header.height < end.height && header.timestamp < end.timestamp
                || header == end
        else { throw .otherHistory(end.epoch) }
        for checkpoint in checkpoints where checkpoint.epoch == end.epoch {
            guard checkpoint.hash == end.hash else { throw .otherCheckpoint(checkpoint) }
            guard isTrusted(header.timestamp, at: end.timestamp) else { throw .tooOld(checkpoint) }
            vouchedAt = end.timestamp
        }
        checkpoints.removeAll { $0.epoch == end.epoch }
    }

    private func isTrusted(_ time: Timestamp, at now: Timestamp) -> Bool {
        trustingMilliseconds.map { now <= time.advanced(by: $0) } ?? true
    }

    /// Whether the genesis and all checkpoints are so old that validators whose stake is free could
    /// have signed all behind them.
    public func isForgeable(at now: Timestamp) -> Bool { !isTrusted(vouchedAt, at: now) }
}

extension Genesis {
    /// How long a genesis or a checkpoint vouches for what is signed after it: two thirds of the
    /// shortest known unbonding period. Nil on a development chain, whose stake is free in minutes.
    ///
    /// - Parameter unbonding: the latest known value.
    public func trustingMilliseconds(
        unbonding: UInt64? = nil, atMost limit: UInt64 = Genesis.trustingMillisecondsMax
    ) -> UInt64? {
        guard parameters.rulesKind != .development else { return nil }
        return min(min(parameters.unbonding, unbonding ?? .max) / 3 * 2, limit)
    }
}
