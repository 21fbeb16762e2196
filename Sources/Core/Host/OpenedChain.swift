import Chain
import Consensus
import Cryptography
import Ledger

/// Why what a disk holds is no beginning for a node.
public enum OpeningError: Error, Equatable, Sendable {
    case storage(StorageError)
    /// Rows that belong together do not fit.
    case inconsistentTables(String)
}

/// What the disk of a node holds, read and checked: everything that a start goes on from.
public struct OpenedChain<Disk: Files, Rows: Tables>: ~Copyable {
    /// The last committed block, the state after it, and the epoch that the next one belongs to.
    public let head: BlockSummary
    public let state: Rows.State
    public let instance: Instance
    /// What consensus goes on from, but for what the signer knows.
    public let recovery: Recovery
    /// Committed blocks above the floor of the recovery, ascending.
    public let past: [Block]
    /// The bodies above the committed block.
    public let undecided: [Block]
    /// The safety halt that a log keeps, of this epoch or another.
    public let halt: SafetyHalt?
    /// The last view that the log has a record of.
    public let lastLoggedView: View?
    private let logs: VoteLogs<Disk>
    private let log: VoteLog<Disk>
    private let shelf: CertificateShelf<Rows>
    private let views: [(sequence: UInt64, view: View)]

    /// - Parameter genesis: what the first block builds on.
    public init(
        _ blocks: BlockStore<Rows>, _ logs: VoteLogs<Disk>, genesis: BlockSummary
    ) throws(OpeningError) {
        guard let state = blocks.tables.state() else {
            throw .inconsistentTables("the state is missing")
        }
        let head = try blocks.summary(at: state.height, genesis: genesis)
        let epoch = Queries.epoch(over: state)
        guard let instance = Queries.instance(of: epoch, after: head, over: state) else {
            throw .inconsistentTables("epoch \(epoch) is not in the state")
        }
        let floor = try blocks.floor(at: state.height, in: instance)
        let log: VoteLog<Disk>
        let found: (records: [SafetyRecord], views: [(sequence: UInt64, view: View)])
        let otherHalt: SafetyHalt?
        do throws(StorageError) {
            var opened = try logs.open(instance.id)
            found = try SafetyRecord.read(opened.takeReplayed(), opened.folder)
            otherHalt = try logs.halt(but: instance.id)
            log = opened
        } catch {
            throw .storage(error)
        }
        shelf = CertificateShelf(blocks: blocks, instance: instance.id, records: found.records)
        let lost = shelf.missing(in: found.records, above: floor?.certificate.value.view ?? .zero)
        past = blocks.blocks(
            above: floor?.header.height ?? instance.base.height, through: state.height)
        undecided = blocks.undecided().filter { $0.height > state.height }
            .compactMap { blocks.block($0.hash) }
        recovery = Recovery(
            floor: floor, records: lost + found.records,
            headers: (past + undecided).map(\.header), lastSequence: log.nextSequence - 1)
        halt = SafetyHalt(found.records) ?? otherHalt
        views = found.views
        lastLoggedView = found.views.map(\.view).max()
        self.head = head
        self.state = state
        self.instance = instance
        self.logs = logs
        self.log = log
    }

    /// How a validator's key goes on that has no record.
    ///
    /// - Parameter isLost: whether its operator says that the record is lost.
    public func missingRecord(
        isLost: Bool, of key: PublicKey?, at now: Timestamp
    ) -> VoteSigner<Disk>.MissingRecord {
        guard isLost else { return .refuse }
        guard let key, instance.isAlone(key), head.height > .genesis else {
            // Blocks may be half a second ahead of their time, and this clock behind.
            return .beginSilent(max(now, head.timestamp).advanced(by: 10_000))
        }
        // The next epoch would need its votes. The log has noted each before it was signed; where
        // the log is lost as well, the key may have voted in the view after the last block's.
        let next = head.height > instance.base.height ? head.view.advanced(by: 1) : .zero
        let last = max(next, lastLoggedView ?? .zero)
        return .resume(ResumeMark(epoch: instance.epoch, first: last, last: last))
    }

    /// The latest view of the current epoch in which a stored certificate has a vote by this key.
    public func lastVote(by key: PublicKey) -> View? {
        guard let seat = instance.validators.index(of: key) else { return nil }
        var certificates = recovery.floor.map { [$0.certificate.value] } ?? []
        for case .certificate(let certificate) in recovery.records {
            certificates.append(certificate)
        }
        return certificates.filter { $0.bitmap.contains(seat) }.map(\.view).max()
    }

    /// Who makes votes durable from here on.
    ///
    /// A validator passes its local `signer` or its `remote` signer's history; a follower neither.
    public consuming func keeper(
        signer: consuming VoteSigner<Disk>?, remote: SigningHistory? = nil
    ) -> VoteKeeper<Disk, Rows> {
        let instance = instance
        var keeper = VoteKeeper(
            logs: logs, signer: signer, instance: instance.id, log: log, shelf: shelf,
            views: views)
        keeper.remote = remote.map { ($0, instance) }
        return keeper
    }
}

extension VoteLogs {
    /// The halt that the log of another epoch keeps. The database may have lost the epoch, or gone
    /// on to the next one as the node halted.
    fileprivate func halt(but instance: Digest) throws(StorageError) -> SafetyHalt? {
        for other in try instances() where other != instance {
            // No start waits for a log of which nobody says where it is: the error names it.
            let entries = try records(of: other)
            let own = entries.compactMap {
                try? SafetyRecord(type: $0.type, payload: $0.payload)
            }
            if let halt = SafetyHalt(own) { return halt }
        }
        return nil
    }
}

extension BlockStore {
    /// The last committed block.
    fileprivate func summary(
        at height: Height, genesis: BlockSummary
    ) throws(OpeningError) -> BlockSummary {
        guard height > genesis.height else { return genesis }
        // A snapshot brings no more of its block than the header.
        guard let header = header(at: height), hasBody(of: header) || height < lowest else {
            throw .inconsistentTables("block \(height) is missing")
        }
        return header.summary
    }

    private func hasBody(of header: Header) -> Bool { body(header.hash) != nil }

    /// Committed blocks that have no finalization of their own above them: consensus goes over them
    /// once more after a restart.
    fileprivate func blocks(above floor: Height, through head: Height) -> [Block] {
        var blocks: [Block] = []
        var height = floor.advanced(by: 1)
        while height <= head, let hash = hash(at: height), let block = block(hash) {
            blocks.append(block)
            height = height.advanced(by: 1)
        }
        return blocks
    }

    /// The highest committed block that has a finalization of its own. Blocks above it that are
    /// committed too become final once more, which changes nothing.
    fileprivate func floor(
        at height: Height, in instance: Instance
    ) throws(OpeningError) -> FinalizedHead? {
        guard let last = lastFinalization, last.height > instance.base.height else { return nil }
        guard last.height <= height, let head = finalizedHead(at: last.height) else {
            throw .inconsistentTables("the finalization of height \(last.height)")
        }
        return head
    }
}

extension Instance {
    /// The view of the last finalized block in this epoch, whose base has a view of the one before.
    public func lastView(at head: BlockSummary) -> View {
        head.height > base.height ? head.view : .zero
    }

    /// Whether a key is that of the only validator.
    public func isAlone(_ key: PublicKey) -> Bool { validators.validators.map(\.key) == [key] }
}
