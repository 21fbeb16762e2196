import Chain
import Codec
import Consensus
import Cryptography
import Ledger
import Mutants
import Replica

/// Work for the keeper of blocks and states.
public enum BlockJob: Sendable {
    /// Make a block's bytes durable.
    case store(Block)
    /// Make a final block's state the newest.
    case commit(Block, BlockExecution, certificate: Certificate?, mustSync: Bool)
    /// Follows the commits of a replayed range.
    case replayed([Block])
    /// Follows the commit of an epoch's last block.
    case endEpoch(BlockSummary)
}

/// Writes blocks, and the states that follow from the final ones; it ends epochs.
///
/// A commit is synced by itself only where something rests on it: at the end of an epoch or of a
/// replayed range, or when there was no sync for long. Else the next block's sync covers it.
/// The thread or simulation that runs it calls `sync` whenever `perform` says so.
public struct BlockKeeper<Disk: Tables> {
    public enum Output: Sendable {
        case replica(ReplicaInput)
        /// The state after a block is here to read.
        case committed(CommittedBlock)
        /// The next epoch follows from the committed state.
        case begins(NextEpoch)
        /// The chain goes on under rules that this program does not know.
        case outdated(ProtocolVersion, Instance)
    }

    public struct CommittedBlock: Sendable {
        public let block: Block
        public let execution: BlockExecution
        public let certificate: Certificate?
        public let state: Disk.State
    }

    public struct NextEpoch: Sendable {
        public let start: EpochStart
        /// Instances whose logs nobody needs any more.
        public let ended: [Digest]
    }

    private enum Waiting: Sendable {
        case none
        case stored(Digest)
        case replayed([Block])
    }

    private static var syncMilliseconds: UInt64 { 500 }

    private let epochs: EpochSource<Disk>
    private var blocks: BlockStore<Disk> { epochs.blocks }
    /// The last committed block, the state after it, and the epoch that the next one belongs to.
    public private(set) var head: BlockSummary
    private var state: Disk.State
    public private(set) var instance: Instance
    private var lastSync: Instant
    /// The newest committed height that a crash may lose.
    private var unsynced: Height?
    private var waiting = Waiting.none
    /// No undecided block on the disk is below this height.
    private var undecidedFrom = Height.genesis

    public init(
        epochs: EpochSource<Disk>, head: BlockSummary, state: Disk.State, instance: Instance,
        at now: Instant
    ) {
        self.epochs = epochs
        self.head = head
        self.state = state
        self.instance = instance
        lastSync = now
    }

    /// - Returns: whether `sync` must follow before the next job.
    public mutating func perform(
        _ job: BlockJob, at now: Instant, into outputs: inout [Output]
    ) -> Bool {
        switch job {
        case .store(let block):
            var writes: [RowWrite] = []
            put(block, in: &writes)
            blocks.tables.write(writes)
            waiting = .stored(block.hash)
            return true
        case .commit(let block, let execution, let certificate, let mustSync):
            guard commit(block, execution, certificate, into: &outputs) else { return false }
            return mustSync || now > lastSync.advanced(byMilliseconds: Self.syncMilliseconds)
        case .replayed(let blocks):
            // The end of a range counts as durable, also where another way had committed it before
            // and no sync has followed yet.
            guard unsynced != nil else {
                outputs.append(.replica(.replayed(blocks)))
                return false
            }
            waiting = .replayed(blocks)
            return true
        case .endEpoch(let boundary):
            endEpoch(at: boundary, into: &outputs)
            return false
        }
    }

    /// Makes everything durable that was written so far, and says what rests on it.
    public mutating func sync(at now: Instant, into outputs: inout [Output]) {
        blocks.tables.sync()
        lastSync = now
        if let height = unsynced { outputs.append(.replica(.committed(height))) }
        unsynced = nil
        switch waiting {
        case .none: return
        case .stored(let hash): outputs.append(.replica(.stored(hash)))
        case .replayed(let blocks): outputs.append(.replica(.replayed(blocks)))
        }
        waiting = .none
    }

    // MARK: Writing

    private mutating func put(_ block: Block, in writes: inout [RowWrite]) {
        let height = block.header.height
        blocks.put(
            hash: block.hash, height: height, header: block.header.encoded(),
            body: block.body.encoded(), in: &writes)
        undecidedFrom = min(undecidedFrom, height)
    }

    /// False: a block that became final through two finalizations is committed once.
    private mutating func commit(
        _ block: Block, _ execution: BlockExecution, _ certificate: Certificate?,
        into outputs: inout [Output]
    ) -> Bool {
        let header = block.header
        guard header.height > head.height else { return false }
        var writes: [RowWrite] = []
        if !blocks.hasBlock(block.hash) { put(block, in: &writes) }
        blocks.finalize(
            height: header.height, hash: block.hash, receipts: execution.encodedReceipts,
            transactions: block.body.transactions.map(\.id), undecidedFrom: undecidedFrom,
            in: &writes)
        // The search does not see what the list itself has, which may be this very block: the next
        // one begins here.
        undecidedFrom = header.height
        if let certificate {
            blocks.putFinalization(certificate.encoded(), height: header.height, in: &writes)
        }
        for (account, key) in block.body.signersOfLanes {
            blocks.putSigner(key, of: account, in: &writes)
        }
        AccountIndex(blocks).list(block, execution.receipts, execution.blockEvents, in: &writes)
        if header.height == instance.boundary {
            blocks.putUptimes(endOf: header.epoch, over: state, in: &writes)
        }
        blocks.tables.commit(execution.changes, with: writes)
        guard let state = blocks.tables.state() else {
            preconditionFailure("a state was committed")
        }
        self.state = state
        head = header.summary
        unsynced = header.height
        outputs.append(
            .committed(
                CommittedBlock(
                    block: block, execution: execution, certificate: certificate, state: state)))
        let accounts = execution.narrowedAccounts
        if !accounts.isEmpty { outputs.append(.replica(.rightsChanged(accounts))) }
        return true
    }

    // MARK: Epochs

    /// The last block of the epoch is durably committed, with the certificate that ended it: the
    /// next epoch follows from the state.
    private mutating func endEpoch(at boundary: BlockSummary, into outputs: inout [Output]) {
        // The same block can become final by two certificates.
        guard head.hash == boundary.hash, instance.boundary == boundary.height else { return }
        let epoch = instance.epoch.advanced(by: 1)
        guard let next = Queries.instance(of: epoch, after: boundary, over: state) else {
            preconditionFailure("the state knows the epoch after its own: \(epoch)")
        }
        blocks.keepProof(of: instance.epoch, over: state)
        instance = next
        let start = epochs.resume(next, over: state)
        if let version = epochs.unknownVersion(over: state) {
            outputs.append(.outdated(version, next))
            return
        }
        blocks.deleteExpiredCertificates(before: epoch, at: boundary.timestamp, over: state)
        outputs.append(
            .begins(
                NextEpoch(
                    start: start,
                    ended: epochs.ended(before: epoch.lowered(by: 1), over: state))))
    }
}

extension BlockKeeper: Sendable where Disk: Sendable {}

extension BlockExecution {
    /// The accounts of which a key may have lost a right, each once.
    fileprivate var narrowedAccounts: [Address] {
        var accounts: Set<Address> = []
        for events in [blockEvents] + receipts.map(\.events) {
            for case .account(let event) in events where event.narrowsRights {
                accounts.insert(event.account)
            }
        }
        return accounts.sorted()
    }

    /// The receipts of the transactions, and one for what the block itself did.
    fileprivate var encodedReceipts: [UInt8] {
        let all = blockEvents.isEmpty ? receipts : receipts + [.ofBlock(events: blockEvents)]
        var writer = ByteWriter(capacity: 256 * all.count)
        writer.writeList(all)
        return writer.bytes
    }
}

extension BlockBody {
    /// Who signed in another lane than 0 with the key that is its account's from the start.
    fileprivate var signersOfLanes: [(account: Address, key: PublicKey)] {
        transactions.compactMap { signed in
            guard signed.transaction.lane != 0, let key = signed.signatures.first?.key.ed25519,
                Address(key) == signed.transaction.sender
            else { return nil }
            return (signed.transaction.sender, key)
        }
    }
}

// MARK: The executor's part
