import API
import Chain
import Codec
import Cryptography
import Ledger
import StateQueries
import StateTree

/// What the API may see and do of a node: readers of what is final, and one way in, `submit`.
///
/// The node fills it when it is built; a test fills it with a chain in memory. Every closure may be
/// called from many tasks at once, answers from immutable snapshots, and takes nothing that
/// consensus waits for.
public struct NodeAccess: Sendable {
    /// What genesis fixed.
    public let chain: ChainDescription
    /// Where the node stands now.
    public let status: @Sendable () async -> NodeStatus
    /// The state after the last finalized block.
    public let state: @Sendable () async -> any StateReader & Sendable
    /// A finalized block, or nil if there is none at the height or it is no longer kept.
    public var block: @Sendable (Height) async -> FinalizedBlock? = { _ in nil }
    /// A finalized block without its body: lists would read a megabyte for each line otherwise.
    public var blockHead: @Sendable (Height) async -> BlockHead? = { _ in nil }
    /// The height of the finalized block of this hash.
    public var heightOfBlock: @Sendable (Digest) async -> Height? = { _ in nil }
    /// Where a finalized transaction is.
    public var transactionPlace: @Sendable (Digest) async -> TransactionPlace? = { _ in nil }
    /// The lowest height whose block is kept.
    public var oldestHeight: @Sendable () async -> Height = { Height(1) }
    /// Checks transactions, signatures included, and hands them to the mempool. One answer for
    /// each, in order: nil if it waits in the mempool, now or since before.
    public let submit: @Sendable ([SignedTransaction]) async -> [Refusal?]
    /// Executes a transaction over the last finalized state and throws the result away. Whether its
    /// signatures are valid is not asked.
    public let simulate: @Sendable (SignedTransaction) async -> SimulationAnswer
    /// A transaction that waits in the mempool, or whose block is final and not written yet.
    public var pending: @Sendable (Digest) async -> SignedTransaction? = { _ in nil }
    /// The next free sequence of an account's lane, this node's mempool counted; nil if it knows
    /// nothing of the lane.
    public var nextSequence: @Sendable (Address, UInt16) async -> UInt64? = { _, _ in nil }
    /// The peers that are connected now.
    public var peers: @Sendable () async -> [PeerDescription] = { [] }
    /// What `/metrics` shows besides the API's own.
    public var metrics: @Sendable () async -> [MetricFamily] = { [] }
    public var health: @Sendable () -> HealthJSON = { HealthJSON(problems: []) }
    /// Why a transaction that this node had taken is in no block, for as long as it remembers.
    public var departure: @Sendable (Digest) async -> Refusal? = { _ in nil }
    /// What stands against a transaction in the mempool, signed or not; nil if it would be taken.
    public var objection: @Sendable (SignedTransaction) async -> Refusal? = { _ in nil }
    /// Why the node currently executes nothing, not even a dry run.
    package var refusal: @Sendable () -> Refusal? = { nil }
    public var onViolation = BrokenInvariant.trap
    /// The documents of proposals.
    public var documents = DocumentAccess()
    public var archive = ArchiveAccess()
    public var books = BookAccess()
    /// Which versions of the rules the node can follow.
    public var software = SoftwareVersions()
    /// What the seats of an epoch weigh, by index, as far as the node has kept it: the state
    /// forgets sets.
    public var powers: @Sendable (Epoch) async -> [UInt64]? = { _ in nil }
    /// The key of an account that signs in other lanes than 0 alone, so that the state has none.
    public var laneSigner: @Sendable (Address) async -> PublicKey? = { _ in nil }
    /// The views in which votes may still come, the one at work last.
    public var views: @Sendable () async -> [ViewJSON] = { [] }
    /// Where final blocks speak of an account.
    public var history: @Sendable (HistoryQuestion) async -> HistoryPlaces = { _ in
        HistoryPlaces([], next: nil, completeFrom: Height(1))
    }
    /// What a validator did in past epochs of a range, ascending, as far as the node has kept it.
    public var uptimes: @Sendable (Address, Range<Epoch>) async -> [UptimeView] = { _, _ in [] }
    /// The epochs of which the node has kept that; nil if there is none yet.
    public var keptUptimes: @Sendable () async -> ClosedRange<Epoch>? = { nil }
    /// The state after the block of a height; nil for the newest that can be proven.
    public var finalState: @Sendable (Height?) async throws(StateAbsence) -> FinalState = {
        _ throws(StateAbsence) in throw .notFinal(newest: .genesis)
    }
    /// What shows the validators of epochs: of this one and those after it, as far as the node has
    /// them, at most so many.
    public var epochProofs: @Sendable (Epoch, Int) async throws(EpochProofAbsence) -> [EpochProof] =
        { _, _ throws(EpochProofAbsence) in throw .notBegun }
    /// What shows that the block of a height is final.
    public var blockProof: @Sendable (Height) async -> BlockProof? = { _ in nil }
    /// The encoded genesis.
    public var genesis: @Sendable () async -> [UInt8] = { [] }
    public var genesisByteCount: Int?
    public var lineage: [Continuation.Ancestor] = []
    /// Proves a key in the last state of an earlier chain, if the node has kept that state.
    public var restartRecord: @Sendable (Digest, StateKey) async -> StateRecord? = { _, _ in nil }

    /// A node that has a state and nothing else; a caller that has more sets the other readers.
    public init(
        chain: ChainDescription,
        status: @escaping @Sendable () async -> NodeStatus,
        state: @escaping @Sendable () async -> any StateReader & Sendable,
        submit: @escaping @Sendable ([SignedTransaction]) async -> [Refusal?],
        simulate: @escaping @Sendable (SignedTransaction) async -> SimulationAnswer
    ) {
        self.chain = chain
        self.status = status
        self.state = state
        self.submit = submit
        self.simulate = simulate
    }
}

extension SimulationAnswer {
    /// Executes a transaction as the next block after `status` would.
    ///
    /// - Parameters:
    ///   - now: what the block's time would be.
    ///   - reader: the state after the block of `status`.
    public init(
        _ transaction: SignedTransaction, after status: NodeStatus, at now: Timestamp,
        over reader: some StateReader, onViolation: BrokenInvariant.Handler = BrokenInvariant.trap
    ) {
        let context = BlockContext(after: status, at: now, over: reader)
        do {
            self = .executed(try Ledger.simulate(transaction, context: context, over: reader))
        } catch let rejection as Rejection {
            self = .refused(Refusal(rejection))
        } catch {
            onViolation(BrokenInvariant(error), .simulation)
            self = .refused(BrokenInvariant.refusal)
        }
    }
}

/// Why a node has no proof of an epoch.
public enum EpochProofAbsence: Error, Equatable, Sendable {
    /// It ended before the node kept any.
    case forgotten(oldest: Epoch)
    case notBegun
}
