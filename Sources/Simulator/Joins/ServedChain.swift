import Chain
import Codec
import Consensus
import Cryptography
import Host
import Ledger
import Replica
import StateTree

/// A chain without agreement, whose blocks are made one by one, on a disk in memory that has all
/// that an API reads.
struct ServedChain {
    let cast: Cast
    /// The cast's, unless the chain was founded anew.
    let genesis: Genesis
    private let genesisHash: Digest
    let disk: NodeDisk
    private var keeper: BlockKeeper<NodeDisk>
    private var executor: BlockExecutor<DiskState>
    private(set) var state: DiskState

    var blocks: BlockStore<NodeDisk> { BlockStore(disk) }
    var index: AccountIndex<NodeDisk> { AccountIndex(blocks) }
    var head: Height { keeper.head.height }
    var checkpoint: Checkpoint? { keeper.instance.checkpoint }

    /// - Parameter epochLength: in blocks.
    init(epochLength: UInt64 = 1_000, validators: Int = 1, revision: Revision = .newest) throws {
        var plan = WorldPlan(seed: 1, validators: validators)
        plan.epochs = WorldPlan.Epochs(length: epochLength, seats: validators, overlapPercent: 100)
        plan.load = WorldPlan.Load(perSecondThousandths: 0, accounts: 4)
        plan.revision = revision
        let cast = Cast(plan)
        let disk = NodeDisk(isServed: true)
        disk.commit(Ledger.genesis(cast.genesis).changes, with: [])
        disk.sync()
        try self.init(cast, disk)
    }

    /// What a start finds on a disk.
    init(_ cast: Cast, _ disk: NodeDisk, genesis: Genesis? = nil) throws {
        let genesis = genesis ?? cast.genesis
        self.cast = cast
        self.genesis = genesis
        genesisHash = genesis.hash
        self.disk = disk
        let chain = try OpenedChain(
            BlockStore(disk), VoteLogs(root: "log", on: disk), genesis: genesis.summary)
        state = chain.state
        let (head, instance) = (chain.head, chain.instance)
        keeper = BlockKeeper(
            epochs: EpochSource(
                blocks: BlockStore(disk), keys: nil, networkKey: cast.members[0].networkKey,
                silentSince: nil),
            head: head, state: state, instance: instance, at: .zero)
        executor = BlockExecutor(
            genesisHash: genesisHash, instance: instance, committed: head, base: state,
            signatures: ToySignature.check, election: .byStake)
        AccountIndex(BlockStore(disk)).begin(at: head.height)
        Journal(BlockStore(disk)).begin(at: head, over: state)
    }

    /// The process ends with the power: what was not synced is gone, but for a part of 256.
    func crashed(keeping part: UInt8 = 0) throws -> ServedChain {
        var memory = disk.memory
        memory.crash(VirtualDisk.Tear(keptOf256: part, isLastSectorGarbage: false))
        return try ServedChain(cast, NodeDisk(memory, isServed: true), genesis: genesis)
    }

    /// Makes the next block final, in one write.
    ///
    /// - Parameter isSigned: whether it has a finalization of its own, by all validators.
    mutating func makeBlock(
        of actions: [(sender: Int, Action)] = [], isSynced: Bool = false, isSigned: Bool = false
    ) throws {
        var transactions: [Verified<SignedTransaction>] = []
        for (sender, action) in actions {
            transactions.append(.restored(sign(action, by: cast.clients[sender])))
        }
        let parent = keeper.head
        let draft = BlockDraft(
            instance: keeper.instance.id, epoch: keeper.instance.epoch,
            view: parent.view.advanced(by: 1), parentView: parent.view, parent: parent,
            timestamp: parent.timestamp.advanced(by: 1_000), proposer: 0, candidates: transactions)
        guard let block = executor.build(draft, shouldStop: { false })?.block else {
            throw NoBlock()
        }
        try commit(block, isSigned ? finalization(of: block.header) : nil, isSynced: isSynced)
    }

    /// Executes and commits the next block of another node.
    mutating func follow(_ block: Block, _ certificate: Certificate?) throws {
        _ = executor.execute(block) { .restored($0) }
        try commit(block, certificate, isSynced: true)
    }

    private mutating func commit(
        _ block: Block, _ certificate: Certificate?, isSynced: Bool
    ) throws {
        guard let executed = executor.execution(of: block.hash) else { throw NoBlock() }
        var outputs: [BlockKeeper<NodeDisk>.Output] = []
        _ = keeper.perform(
            .commit(
                [FinalBlock(block, executed.execution, certificate: certificate)], mustSync: false),
            at: .zero, into: &outputs)
        if isSynced { keeper.sync(at: .zero, into: &outputs) }
        for case .committed(_, let committed) in outputs { state = committed }
        executor.committed(block.header.summary, base: state)
        guard block.header.height == keeper.instance.boundary else { return }
        _ = keeper.perform(.endEpoch(block.header.summary), at: .zero, into: &outputs)
        executor.begin(keeper.instance)
    }

    private struct NoBlock: Error {}

    private func finalization(of header: Header) -> Certificate {
        let (instance, statement) = (keeper.instance, Statement.finalize(header.candidate))
        let message = statement.signBytes(instance: instance.id, view: header.view)
        let seats = instance.validators.validators
        var bitmap = SignerBitmap(count: seats.count)
        for seat in seats.indices { bitmap.insert(UInt16(seat)) }
        return Certificate(
            epoch: header.epoch, view: header.view, statement: statement, isPartial: false,
            bitmap: bitmap, signatures: seats.map { ToySignature.sign(message, with: $0.key) })
    }

    private func sign(_ action: Action, by client: Cast.Client) -> SignedTransaction {
        let content = Transaction(
            chainID: cast.genesis.chainID, sender: client.address,
            sequence: Queries.nextSequence(
                of: client.address, at: head.advanced(by: 1), over: state),
            validUntil: head.advanced(by: 1_000), maxFee: Amount(10_000), gasLimit: 1_000_000,
            actions: [action])
        let message = content.signBytes(genesisHash: genesisHash)
        return SignedTransaction(
            transaction: content,
            signatures: [
                TransactionSignature(
                    key: client.key, signature: ToySignature.sign(message, with: client.key))
            ])
    }
}
