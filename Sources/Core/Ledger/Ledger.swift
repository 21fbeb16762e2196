import Chain
import Codec
import Cryptography
import StateTree

/// What executing a block yields.
public struct BlockExecution: Sendable {
    /// What agreement must know.
    public let outcome: ExecutionOutcome
    /// What is stored when the block is final; its version is the block's height.
    public let changes: StateChanges
    /// One for each transaction, in order.
    public let receipts: [Receipt]
    /// What the block's own steps did; `Receipt.ofBlock` carries them.
    public let blockEvents: [Event]
    /// Every change of a balance, in order.
    public let movements: [Movement]
    public let endedMotions: [ArchivedMotion]
}

/// Why a block is invalid, whichever validator proposed it.
public enum BlockRejection: Error, Hashable, Sendable {
    case genesisHeight
    case wrongEpoch(expected: Epoch, found: Epoch)
    case wrongGasLimit(expected: UInt64, found: UInt64)
    case participation(index: Int, ParticipationRejection)
    case tooMuchEvidence(count: Int, limit: Int)
    case evidence(index: Int, EvidenceRejection)
    case tooManyTransactions(count: Int, limit: Int)
    /// A transaction that may not be in this block at this place.
    case transaction(index: Int, id: Digest, Rejection)
    case brokenInvariant(BrokenInvariant)
}

/// The transactions that a leader found for its block, executed.
public struct BuiltBody: Sendable {
    public struct Dropped: Sendable, Hashable {
        public let id: Digest
        public let rejection: Rejection
    }

    public struct RefusedEvidence: Sendable, Hashable {
        public let id: Digest
        public let rejection: EvidenceRejection
    }

    public let included: [Verified<SignedTransaction>]
    /// Candidates that may not be in this block, with the reason. Those in neither list had no room
    /// or no time.
    public let dropped: [Dropped]
    /// Candidates that broke an invariant.
    public let violators: [Digest]
    public let evidence: [ReportedEvidence]
    /// Evidence that may not be in this block, with the reason.
    public let refusedEvidence: [RefusedEvidence]
    /// What was not named before of the votes that the leader holds.
    public let participation: [Participation]
    public let execution: BlockExecution
}

/// What a transaction would do.
public struct Simulation: Hashable, Sendable {
    public let receipt: Receipt
    /// Why it would fail; nil if it would not.
    public let failure: Rejection?
    /// The proposals that it would submit, each with its dry run.
    public let proposals: [ProposalView]
}

/// The rules: a pure function from a state and a block to the next state.
///
/// Nothing here knows how the order was agreed, where the state is stored or what time it is. A
/// transaction that cannot pay or has a wrong sequence or signer makes a block invalid; one that
/// fails is undone, keeps a receipt with the reason, and pays its fee. What is built by `build` is
/// what `execute` accepts, with the same result, because both run one `BlockRun`.
///
/// Invariants: the sum of all balances of an asset is its supply after every block; nothing on the
/// way of a transaction or a block can trap on what came from outside.
public enum Ledger {
    /// How far ahead of the next one a sequence may be before the mempool.
    public static let sequenceWindow: UInt64 = 64

    /// The cheap checks of <doc:StateAndEncoding#Transaction-validation> in their order, for
    /// a transaction that is to wait for a block of `height` or later; whether the signatures are
    /// valid is not asked.
    ///
    /// - Parameter time: of the last block.
    /// - Returns: the sequence that its lane expects next.
    /// - Throws: `Rejection` or `BrokenInvariant`.
    @discardableResult
    public static func admit(
        _ transaction: SignedTransaction, at height: Height, time: Timestamp,
        over reader: some StateReader, rules: Rules
    ) throws -> UInt64 {
        let admission = try Admission.check(
            transaction, at: height, time: time, rules: rules, sequenceWindow: sequenceWindow,
            in: State(over: reader))
        try Pauses.check(transaction.transaction, rules: rules)
        return admission.nextSequence
    }

    /// Fills a block from candidates as `BlockFiller` chooses, and executes it.
    ///
    /// - Precondition: the context's epoch and gas limit are those of the block after the state.
    /// - Parameters:
    ///   - participation: the votes that the leader holds; those named before are left out.
    ///   - sets: of the block's epoch and the one before, where the caller has them at hand.
    ///   - bytesMax: of the encoded transactions together; evidence and participation have room of
    ///     their own.
    ///   - onViolation: called for each candidate that breaks an invariant.
    ///   - shouldStop: asked before each candidate: whether the time is up.
    /// - Throws: if a block step breaks an invariant.
    public static func build(
        _ candidates: [Verified<SignedTransaction>], isFirstOverdue: Bool = false,
        reservedBallots: [Digest] = [], evidence: [ReportedEvidence] = [],
        participation: [Verified<Certificate>] = [], context: BlockContext,
        over reader: some StateReader, sets: [ValidatorSet] = [], bytesMax: Int,
        signatures: SignatureCheck = .ed25519, election: Election = .standing,
        onViolation: BrokenInvariant.Handler = BrokenInvariant.trap, shouldStop: () -> Bool
    ) throws(BrokenInvariant) -> BuiltBody {
        var execution = BlockRun(context, over: reader)
        execution.state.require(
            context.gasLimit == execution.rules.blockGasLimit,
            "a leader's context has the gas limit of the rules")
        execution.state.require(
            context.epoch == Epochs.current(in: execution.state),
            "a leader's context has the epoch of the next block")
        let named = execution.attend(choosing: participation, sets: sets)
        let offences = report(evidence, signatures: signatures, to: &execution)
        try execution.begin()
        var filler = BlockFiller(execution, bytesMax: bytesMax)
        filler.fill(
            from: candidates, isFirstOverdue: isFirstOverdue, ballots: reservedBallots,
            shouldStop: shouldStop)
        for violation in filler.violations { onViolation(violation, .building) }
        return BuiltBody(
            included: filler.included, dropped: filler.dropped,
            violators: filler.violations.compactMap(\.transaction), evidence: offences.included,
            refusedEvidence: offences.refused, participation: named,
            execution: try filler.run.finish(election, sets: sets))
    }

    private static func report(
        _ evidence: [ReportedEvidence], signatures: SignatureCheck, to execution: inout BlockRun
    ) -> (included: [ReportedEvidence], refused: [BuiltBody.RefusedEvidence]) {
        var included: [ReportedEvidence] = []
        var refused: [BuiltBody.RefusedEvidence] = []
        for entry in evidence {
            guard included.count < Limits.evidencePerBlockMax else { break }
            do {
                try execution.report(entry, signatures: signatures)
                included.append(entry)
            } catch {
                refused.append(
                    BuiltBody.RefusedEvidence(id: entry.evidence.id, rejection: error))
            }
        }
        return (included, refused)
    }

    /// Executes what a block's body says over its parent's state.
    ///
    /// - Parameters:
    ///   - sets: of the block's epoch and the one before, where the caller has them.
    ///   - earlier: an execution at this height over the same reader. Its tree serves again if the
    ///     writes are the same, byte for byte: over a large state the tree is much of the work.
    public static func execute(
        _ transactions: [Verified<SignedTransaction>], evidence: [ReportedEvidence] = [],
        participation: [Participation] = [], context: BlockContext,
        over reader: some StateReader, sets: [ValidatorSet] = [],
        signatures: SignatureCheck = .ed25519, election: Election = .standing,
        earlier: BlockExecution? = nil
    ) throws(BlockRejection) -> BlockExecution {
        guard context.height > .genesis else { throw .genesisHeight }
        guard transactions.count <= Limits.blockTransactionsMax else {
            throw .tooManyTransactions(
                count: transactions.count, limit: Limits.blockTransactionsMax)
        }
        guard evidence.count <= Limits.evidencePerBlockMax else {
            throw .tooMuchEvidence(count: evidence.count, limit: Limits.evidencePerBlockMax)
        }
        var execution = BlockRun(context, over: reader)
        guard context.gasLimit == execution.rules.blockGasLimit else {
            throw .wrongGasLimit(
                expected: execution.rules.blockGasLimit, found: context.gasLimit)
        }
        let epoch = Epochs.current(in: execution.state)
        guard context.epoch == epoch else {
            throw .wrongEpoch(expected: epoch, found: context.epoch)
        }
        try execution.attend(participation, sets: sets, signatures: signatures)
        for (index, entry) in evidence.enumerated() {
            do {
                try execution.report(entry, signatures: signatures)
            } catch {
                // `begin` reports it.
                if execution.state.isViolated { break }
                throw .evidence(index: index, error)
            }
        }
        var index = 0
        do {
            try execution.begin()
            while index < transactions.count {
                try execution.apply(transactions[index].value)
                index += 1
            }
            return try (consume execution).finish(election, sets: sets, earlier: earlier?.changes)
        } catch let rejection as Rejection {
            throw .transaction(index: index, id: transactions[index].value.id, rejection)
        } catch {
            throw .brokenInvariant(BrokenInvariant(error))
        }
    }

    /// What a transaction would do in the next block if nothing came before it. It may be unsigned,
    /// and its sequence may lie ahead.
    ///
    /// - Throws: `Rejection` if no block could contain it, or `BrokenInvariant`.
    public static func simulate(
        _ transaction: SignedTransaction, context: BlockContext, over reader: some StateReader
    ) throws -> Simulation {
        var execution = BlockRun(context, over: reader)
        try execution.begin()
        return try execution.simulate(transaction)
    }
}
