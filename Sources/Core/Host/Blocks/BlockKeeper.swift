import Chain
import Codec
import Consensus
import Cryptography
import Ledger
import Mutants
import Replica
import StateTree

/// A block that is final, with what it did.
public struct FinalBlock: Sendable {
    public let block: Block
    public let execution: BlockExecution
    /// Nil for one that is final through a descendant.
    public let certificate: Certificate?

    public init(_ block: Block, _ execution: BlockExecution, certificate: Certificate?) {
        self.block = block
        self.execution = execution
        self.certificate = certificate
    }
}

/// Work for the keeper of blocks and states.
public indirect enum BlockJob: Sendable {
    /// Make a block's bytes durable.
    case store(Block)
    /// The same without an answer, while the leader still checks its block. The `store` that
    /// follows then finds the work done.
    case storeAhead(Block)
    /// Make the state after consecutive final blocks the newest, in one write. The last block of an
    /// epoch comes alone.
    case commit([FinalBlock], mustSync: Bool)
    /// A range was proven by the finalization of a later block, which is to be kept with that one.
    case expect(FinalizedHead)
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
    public indirect enum Output: Sendable {
        case replica(ReplicaInput)
        /// The state after these blocks is here to read.
        case committed([FinalBlock], Disk.State)
        /// The next epoch follows from the committed state.
        case begins(NextEpoch)
        /// The chain goes on under rules that this program does not know.
        case outdated(ProtocolVersion, Instance)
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
    /// The last block that was stored ahead, until a commit may have deleted it.
    private var ahead: BlockSummary?
    /// The lowest finalization whose block is still to come. A node whose ranges never end where
    /// its server has a finalization would else keep none, and could prove those blocks to nobody.
    private var expected: FinalizedHead?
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
        case .store(let block) where block.hash == ahead?.hash:
            outputs.append(.replica(.stored(block.hash)))
            return false
        case .store(let block):
            write(block)
            waiting = .stored(block.hash)
            return true
        case .storeAhead(let block):
            write(block)
            ahead = block.header.summary
            return true
        case .commit(let final, let mustSync):
            // A block that became final through two finalizations is committed once.
            let new = final.filter { $0.block.header.height > head.height }
            guard let last = new.last else { return false }
            commit(new, through: last.block.header, into: &outputs)
            return mustSync || now > lastSync.advanced(byMilliseconds: Self.syncMilliseconds)
        case .expect(let proof):
            let height = proof.header.height
            if height > head.height, height < expected?.header.height ?? Height(.max) {
                expected = proof
            }
            return false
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

    /// When to call `sync` if no job has come; nil while all is durable. On a busy chain the next
    /// block comes well before.
    public var syncDeadline: Instant? {
        unsynced == nil ? nil : lastSync.advanced(byMilliseconds: 2 * Self.syncMilliseconds)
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

    private mutating func write(_ block: Block) {
        var writes: [RowWrite] = []
        blocks.put(
            hash: block.hash, height: block.header.height, header: block.header.encoded(),
            body: block.body.encoded(), in: &writes)
        blocks.tables.write(writes)
        undecidedFrom = min(undecidedFrom, block.header.height)
    }

    private mutating func commit(
        _ final: [FinalBlock], through header: Header, into outputs: inout [Output]
    ) {
        var writes: [RowWrite] = []
        let changes = final.map(\.execution.changes)
        for (index, block) in final.enumerated() {
            put(block, in: &writes)
            let before = StackedReader(base: state, changes: Array(changes[..<index]))
            blocks.addRecords(of: block, before: before, in: &writes)
        }
        Journal(blocks).putEnd(header.summary, in: &writes)
        var index = AccountIndex(blocks).list(final, in: &writes)
        blocks.list(
            final.map { ($0.block.header.height, $0.block.body.transactions.map(\.id)) },
            in: &writes, &index)
        writes.append(.putAll(.index, index))
        if header.height == instance.boundary {
            precondition(final.count == 1, "uptimes are read from the state before the boundary")
            blocks.putUptimes(endOf: header.epoch, over: state, in: &writes)
        }
        blocks.tables.commit(changes, with: writes)
        guard let state = blocks.tables.state() else {
            preconditionFailure("a state was committed")
        }
        self.state = state
        head = header.summary
        unsynced = header.height
        if let ahead, ahead.height <= header.height { self.ahead = nil }
        outputs.append(.committed(final, state))
        for block in final {
            let accounts = block.execution.narrowedAccounts
            if !accounts.isEmpty { outputs.append(.replica(.rightsChanged(accounts))) }
        }
    }

    private mutating func put(_ final: FinalBlock, in writes: inout [RowWrite]) {
        let (block, hash) = (final.block, final.block.hash)
        let height = block.header.height
        if !blocks.hasBlock(hash) {
            blocks.putFinal(
                hash: hash, header: block.header.encoded(), body: block.body.encoded(), in: &writes)
        }
        blocks.finalize(
            height: height, hash: hash, receipts: final.execution.encodedReceipts,
            undecidedFrom: undecidedFrom, in: &writes)
        undecidedFrom = height.advanced(by: 1)
        let proof = expected?.header.height == height ? expected.take() : nil
        let earlier = proof?.header.hash == hash ? proof?.certificate.value : nil
        if let certificate = final.certificate ?? earlier {
            blocks.putFinalization(certificate.encoded(), height: height, in: &writes)
        }
        for (account, key) in block.body.signersOfLanes {
            blocks.putSigner(key, of: account, in: &writes)
        }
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
        func note(_ events: [Event]) {
            for case .account(let event) in events where event.narrowsRights {
                accounts.insert(event.account)
            }
        }
        note(blockEvents)
        for index in receipts.indices { note(receipts[index].events) }
        return accounts.sorted()
    }

    /// The receipts of the transactions, and one for what the block itself did.
    fileprivate var encodedReceipts: [UInt8] {
        let all = blockEvents.isEmpty ? receipts : receipts + [.ofBlock(events: blockEvents)]
        var writer = ByteWriter(capacity: 160 * all.count)
        writer.writeList(all)
        return writer.take()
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
