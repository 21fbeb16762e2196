import Chain
import Codec
import Cryptography
import StateTree

/// Follows a chain by what its validators sign, and so tells whether a block is final that any node
/// shows (<doc:Proofs>).
///
/// It has neither clock nor network: it is told the time, and says which epochs it needs. Its user
/// makes a copy, lets that follow and check, and keeps the copy only if all of it was
/// right: a node can end an epoch at a block that is not its last one, which shows when no later
/// finalization is valid.
public struct LightClient: Hashable, Sendable {
    /// What the client began with, which somebody else vouches for.
    public enum Origin: Hashable, Sendable {
        case genesis
        case checkpoint(Checkpoint)
    }

    /// Blocks may be so much ahead of a clock (<doc:Proofs#Verify-a-response>).
    public static let driftMilliseconds: UInt64 = 10_000
    /// A node can be asked about blocks of the last epochs, too.
    static let epochsKept = 8

    public let chainID: ChainID
    public let genesisHash: Digest
    public let origin: Origin
    /// Of the newest block that was checked.
    public internal(set) var height: Height
    public internal(set) var time: Timestamp
    /// Whether so much time passed without a check that former validators, whose stake was free by
    /// then, could have signed another history.
    public internal(set) var isForgeable: Bool
    /// How long stake answers for votes, in milliseconds.
    var unbonding: UInt64
    /// The epoch whose proof comes next.
    var beginning: EpochBeginning
    /// The newest is last.
    var epochs: [FollowedEpoch]

    /// - Throws: `invalidGenesis`.
    public init(_ genesis: Genesis) throws(LightClientError) {
        guard let validators = try? genesis.validatorSet() else { throw .invalidGenesis }
        chainID = genesis.chainID
        genesisHash = genesis.hash
        origin = .genesis
        height = genesis.height
        time = genesis.time
        isForgeable = false
        unbonding = genesis.parameters.unbonding
        beginning = EpochBeginning(
            epoch: genesis.firstEpoch, base: genesisHash, validators: validators.hash)
        epochs = []
    }

    /// - Parameters:
    ///   - proof: of the checkpoint's epoch.
    ///   - chainID: as anybody says; with a wrong one no signature is valid.
    /// - Throws: `otherCheckpoint`.
    public init(
        _ checkpoint: Checkpoint, _ proof: EpochProof, of chainID: ChainID
    ) throws(LightClientError) {
        guard let header = proof.end?.header, header.hash == checkpoint.hash,
            header.epoch == checkpoint.epoch, header.epoch < Epoch(.max)
        else { throw .otherCheckpoint(found: proof.end?.header.hash) }
        self.chainID = chainID
        genesisHash = header.genesisHash
        origin = .checkpoint(checkpoint)
        height = header.height
        time = header.timestamp
        isForgeable = false
        // The chain's own is read with the first parameters.
        unbonding = Parameters(kind: .main).unbonding
        beginning = EpochBeginning(after: header)
        epochs = []
    }

    /// Also verifies blocks of the checkpoint's epoch, whose last block may still be the newest.
    ///
    /// - Parameter base: the last block of the epoch before, or nil for a chain's first epoch. It
    ///   needs no trust: with a wrong one, no signature of that epoch is valid.
    public init(_ checkpoint: Checkpoint, _ proof: EpochProof, base: Digest?, of chainID: ChainID)
        throws(LightClientError)
    {
        try self.init(checkpoint, proof, of: chainID)
        let set = proof.validators.set
        guard set.hash == proof.end?.header.setHash else {
            throw .otherValidators(checkpoint.epoch)
        }
        let start = EpochBeginning(
            epoch: checkpoint.epoch, base: base ?? genesisHash, validators: set.hash)
        epochs = [FollowedEpoch(start, set, of: chainID)]
    }

    /// The first epoch whose proof the client needs to go on.
    public var nextEpoch: Epoch { beginning.epoch }

    var trustingPeriod: UInt64 { min(unbonding / 3 * 2, Genesis.trustingMillisecondsMax) }

    /// Whether its validators' stake has been at risk ever since its origin.
    public func isTrusted(at now: Timestamp) -> Bool {
        !isForgeable && now <= time.advanced(by: trustingPeriod)
    }

    /// Whether it has checked no block since its genesis.
    public var isAtGenesis: Bool { origin == .genesis && epochs.isEmpty }

    /// Trusts the newest checked block, however long the gap before it was.
    public mutating func renewTrust() { isForgeable = false }

    // MARK: Following

    /// Takes in the proofs of epochs, in order from `nextEpoch` on.
    ///
    /// - Returns: whether the last one has ended, so that there are more.
    public mutating func follow(
        _ proofs: [EpochProof], signatures: SignatureCheck = .ed25519
    ) throws(LightClientError) -> Bool {
        for proof in proofs {
            let validators = proof.validators.set
            guard validators.hash == beginning.validators else {
                throw .otherValidators(beginning.epoch)
            }
            let epoch = FollowedEpoch(beginning, validators, of: chainID)
            if epochs.last?.epoch == epoch.epoch { epochs.removeLast() }
            epochs.append(epoch)
            if epochs.count > LightClient.epochsKept { epochs.removeFirst() }
            guard let end = proof.end else { return false }
            _ = try checkedPower(of: end.finalization, for: end.header, signatures)
            guard end.header.epoch == epoch.epoch, end.header.epoch < Epoch(.max) else {
                throw .otherEpoch(end.header)
            }
            beginning = EpochBeginning(after: end.header)
        }
        return true
    }

    // MARK: Checking

    /// Checks that a block is final.
    ///
    /// - Parameter now: the client's time.
    /// - Throws: `needsEpochs` if the client does not know its validators yet.
    public mutating func check(
        _ proof: BlockProof, at now: Timestamp, signatures: SignatureCheck = .ed25519
    ) throws(LightClientError) -> CheckedBlock {
        var last = proof.header
        for header in proof.descendants {
            guard header.parentHash == last.hash else { throw .otherParent(header) }
            last = header
        }
        guard last.timestamp <= now.advanced(by: LightClient.driftMilliseconds) else {
            throw .fromFuture(last)
        }
        let power = try checkedPower(of: proof.finalization, for: last, signatures)
        // A validator whose stake is free has nothing to lose.
        isForgeable = !isTrusted(at: now)
        if proof.header.height > height {
            height = proof.header.height
            time = proof.header.timestamp
        }
        return CheckedBlock(proof: proof, power: power.signed, totalPower: power.total)
    }

    /// What signed a finalization of exactly this header.
    private func checkedPower(
        of finalization: Certificate, for header: Header, _ signatures: SignatureCheck
    ) throws(LightClientError) -> (signed: UInt64, total: UInt64) {
        guard header.genesisHash == genesisHash else { throw .otherChain(header.genesisHash) }
        guard let epoch = epochs.last(where: { $0.epoch == header.epoch }) else {
            guard header.epoch >= beginning.epoch else { throw .forgottenEpoch(header) }
            throw .needsEpochs(from: beginning.epoch)
        }
        guard finalization.kind == .finalize, finalization.epoch == header.epoch,
            finalization.statement.candidate?.blockHash == header.hash
        else { throw .otherFinalization(header) }
        do {
            _ = try Verified(
                finalization, instance: epoch.instance, validators: epoch.validators.set,
                allowingPartial: false, signatures: signatures)
        } catch {
            throw .notFinal(header, error)
        }
        return (
            finalization.power(in: epoch.validators.set) ?? 0, epoch.validators.set.totalPower
        )
    }

    /// What records of the state say after a block.
    ///
    /// - Throws: `notInState` for one that the state has otherwise.
    public mutating func state(
        of records: [StateRecord], after block: CheckedBlock
    ) throws(LightClientError) -> ProvenState {
        let state = try ProvenState(records, root: block.header.stateRoot)
        if block.header.height == height,
            let parameters = state.proven(.parameters, as: Parameters.self)
        {
            unbonding = parameters.unbonding
        }
        return state
    }
}

/// A final block, and how much of the power of its epoch signed for it.
public struct CheckedBlock: Hashable, Sendable {
    public let proof: BlockProof
    public let power: UInt64
    public let totalPower: UInt64

    public var header: Header { proof.header }
}
