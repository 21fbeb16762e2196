import Chain
import Codec
import Cryptography
import Ledger
import StateQueries
import StateTree
import Synchronization

@testable import API
@testable import APIServer

/// A person with a key that follows from a number.
struct Person: Hashable, Sendable {
    let number: UInt8
    let key: PublicKey

    init(_ number: UInt8) {
        self.number = number
        key = SigningKey(seed: [UInt8](repeating: number, count: 32)).publicKey
    }

    var address: Address { Address(key) }
    var text: String { address.text(prefix: "alth") }

    func sign(_ message: [UInt8]) -> Signature {
        SigningKey(seed: [UInt8](repeating: number, count: 32)).sign(message)
    }
}

/// A state that lacks one row.
private struct StateWithout: StateReader, Sendable {
    let key: StateKey
    let state: MemoryState

    var root: Digest { state.root }

    var tree: StateTree { state.tree }

    func value(for key: [UInt8]) -> [UInt8]? {
        key == self.key.bytes ? nil : state.value(for: key)
    }

    func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? {
        state.firstEntry(from: lower, to: upper)
    }
}

/// A node without consensus, network or disk: transactions wait until a test makes a block of them.
final class FakeChain: Sendable {
    static let alice = Person(1)
    static let bob = Person(2)
    static let validator = Person(200)
    /// Has nothing and is known to nobody.
    static let nobody = Person(99)

    private struct Content {
        var state = MemoryState()
        var blocks: [FinalizedBlock] = []
        var mempool: [SignedTransaction] = []
        var oldestHeight = Height(1)
        var peerCount = 3
        var isStarted = true
        var finalityAge: UInt64 = 0
        var beginsAt: Timestamp?
        var halt: HaltNotice?
        var standsStill: Standstill?
        var seat: UInt16?
        var isDiskLow = false
        var networkHeight = Height.genesis
        var departures: [Digest: Refusal] = [:]
        var offerToExceed: GasOffer?
        var objection: Refusal?
        var refusal: Refusal?
        /// Whether the block of what waits is written as soon as somebody asks for it.
        var writesWhenAsked = false
        var isSetForgotten = false
        var keepsPowers = false
        var keptState: FinalState?
        var views: [ViewJSON] = []
        var endedMotions: [ArchivedMotion] = []
        /// The node has listed by account what is above.
        var listedFrom = Height(1)
    }

    let genesis: Genesis
    let feed = FinalityFeed()
    private let content: Mutex<Content>

    /// - Parameter kind: only on a chain of development every block moves the chain's own clock by
    ///   all that passed.
    init(
        kind: ChainKind = .development, revision: Revision = .newest,
        edit: (inout Genesis) -> Void = { _ in }
    ) {
        var genesis = FakeChain.makeGenesis(kind, revision)
        edit(&genesis)
        self.genesis = genesis
        var content = Content()
        content.state.apply(Ledger.genesis(genesis).changes)
        self.content = Mutex(content)
    }

    private static func makeGenesis(_ kind: ChainKind, _ revision: Revision) -> Genesis {
        guard let chainID = ChainID("test-chain") else { preconditionFailure("a valid name") }
        func entry(_ number: UInt8, moniker: String) -> GenesisEntry {
            GenesisEntry(
                chainID: chainID,
                operatorKey: SigningKey(seed: [UInt8](repeating: number, count: 32)),
                consensusKey: SigningKey(seed: [UInt8](repeating: number + 1, count: 32)),
                networkKey: Person(number + 2).key, endpoint: "127.0.0.1:26656", moniker: moniker,
                commission: 500, selfBond: Amount(1_000_000_000))
        }
        // Other kinds need four.
        let others: [GenesisEntry] =
            kind == .development
            ? [] : [210, 220, 230].map { entry($0, moniker: "other \($0)") }
        return Genesis(
            chainID: chainID, revision: revision, time: Timestamp(1_700_000_000_000),
            prefix: "alth", nativeAsset: Asset(symbol: "alt", decimals: 6),
            parameters: Parameters(kind: kind),
            accounts: [alice, bob, validator].map { person in
                GenesisAccount(
                    address: person.address,
                    balances: [AssetBalance(amount: Amount(1_000_000_000_000))])
            },
            treasury: [AssetBalance(amount: Amount(5_000_000))],
            validators: [entry(validator.number, moniker: "first")] + others)
    }

    // MARK: What tests do

    func transfer(
        from sender: Person = alice, to recipient: Address = bob.address, amount: UInt64 = 1_000,
        lane: UInt16 = 0, sequence: UInt64 = 0, validUntil: UInt64 = 1_000, memo: String = "",
        signer: Person? = nil
    ) -> SignedTransaction {
        signed(
            [.transfer(to: recipient, asset: .native, amount: Amount(amount))], from: sender,
            lane: lane, sequence: sequence, validUntil: validUntil, memo: memo, signer: signer)
    }

    func signed(
        _ actions: [Action], from sender: Person = alice, lane: UInt16 = 0, sequence: UInt64 = 0,
        validUntil: UInt64 = 1_000, memo: String = "", signer: Person? = nil,
        gasLimit: UInt64 = 1_000_000
    ) -> SignedTransaction {
        let transaction = Transaction(
            chainID: genesis.chainID, sender: sender.address, sequence: sequence, lane: lane,
            validUntil: Height(validUntil), maxFee: Amount(10_000), gasLimit: gasLimit,
            actions: actions, memo: Array(memo.utf8))
        let signer = signer ?? sender
        let message = transaction.signBytes(genesisHash: genesis.hash)
        return SignedTransaction(
            transaction: transaction,
            signatures: [TransactionSignature(key: signer.key, signature: signer.sign(message))])
    }

    /// Makes a final block of everything that waits, announced or not.
    @discardableResult
    func makeBlock(
        of more: [SignedTransaction] = [], afterSeconds seconds: UInt64 = 1,
        isAnnounced: Bool = true
    ) -> FinalizedBlock {
        let block = content.withLock { content in
            let block = FakeChain.nextBlock(
                content, genesis, content.mempool + more, afterSeconds: seconds)
            content.mempool = []
            content.blocks.append(block.block)
            content.state.apply(block.execution.changes)
            content.endedMotions += block.execution.endedMotions
            return block.block
        }
        if isAnnounced {
            feed.publish(block)
        }
        return block
    }

    private static func nextBlock(
        _ content: Content, _ genesis: Genesis, _ candidates: [SignedTransaction],
        afterSeconds seconds: UInt64
    ) -> (block: FinalizedBlock, execution: BlockExecution) {
        let parent = content.blocks.last?.block.header
        let height = Height(UInt64(content.blocks.count) + 1)
        let parentTime = parent?.timestamp ?? genesis.time
        let gasLimit = Queries.parameters(over: content.state).blockGasLimit
        let context = BlockContext(
            height: height, view: View(height.value), parentView: View(height.value - 1),
            headerTime: parentTime.advanced(by: 1_000 * seconds), parentTimestamp: parentTime,
            proposer: 0, gasLimit: gasLimit)
        guard
            let built = try? Ledger.build(
                candidates.map { Verified.restored($0) }, context: context, over: content.state,
                bytesMax: 1 << 20, shouldStop: { false })
        else { preconditionFailure("no block step breaks an invariant") }
        let body = BlockBody(transactions: built.included.map(\.value))
        let outcome = built.execution.outcome
        let header = Header(
            genesisHash: genesis.hash, epoch: .zero, height: height, view: context.view,
            parentView: context.parentView, parentHash: parent?.hash ?? genesis.hash,
            timestamp: context.headerTime, proposer: 0, transactionsRoot: body.transactionsRoot,
            stateRoot: outcome.stateRoot, receiptsRoot: outcome.receiptsRoot, setHash: .zero,
            nextSetHash: outcome.nextSetHash, evidenceRoot: body.evidenceRoot,
            participationRoot: body.participationRoot, gasUsed: outcome.gasUsed,
            gasLimit: gasLimit)
        let block = FinalizedBlock(
            block: Block(header: header, body: body), receipts: built.execution.receipts,
            events: built.execution.blockEvents, finalization: finalization(of: header))
        return (block, built.execution)
    }

    /// A certificate whose signature nobody checks here.
    private static func finalization(of header: Header) -> Certificate {
        var bitmap = SignerBitmap(count: 1)
        bitmap.insert(0)
        let candidate = Candidate(parentView: header.parentView, blockHash: header.hash)
        return Certificate(
            epoch: header.epoch, view: header.view, statement: .finalize(candidate),
            isPartial: false, bitmap: bitmap,
            signatures: [Signature([UInt8](repeating: 7, count: 64))])
    }

    func makeBlocks(_ count: Int) {
        for _ in 0..<count {
            makeBlock()
        }
    }

    func prune(below height: UInt64) {
        content.withLock { $0.oldestHeight = Height(height) }
    }

    func set(
        peers: Int? = nil, isStarted: Bool? = nil, isDiskLow: Bool? = nil,
        finalityAge: UInt64? = nil,
        networkHeight: UInt64? = nil, beginsAt: Timestamp? = nil, halt: HaltNotice? = nil,
        standsStill: Standstill? = nil, seat: UInt16? = nil
    ) {
        content.withLock { content in
            content.seat = seat ?? content.seat
            content.peerCount = peers ?? content.peerCount
            content.isStarted = isStarted ?? content.isStarted
            content.finalityAge = finalityAge ?? content.finalityAge
            content.halt = halt ?? content.halt
            content.beginsAt = beginsAt ?? content.beginsAt
            content.standsStill = standsStill ?? content.standsStill
            content.isDiskLow = isDiskLow ?? content.isDiskLow
            content.networkHeight = networkHeight.map { Height($0) } ?? content.networkHeight
        }
    }

    /// The node lets go of what waits.
    func dropAll(_ refusal: Refusal) {
        content.withLock { content in
            for transaction in content.mempool { content.departures[transaction.id] = refusal }
            content.mempool = []
        }
    }

    /// The mempool is full, and this is its cheapest offer.
    func fill(_ offer: GasOffer) {
        content.withLock { $0.offerToExceed = offer }
    }

    func writeWhenAsked() {
        content.withLock { $0.writesWhenAsked = true }
    }

    /// Takes the first epoch's set out of the state, as it goes two epochs later.
    ///
    /// - Parameter keepsPowers: whether the node has kept what its seats weigh.
    func forgetSet(keepsPowers: Bool) {
        content.withLock { content in
            content.isSetForgotten = true
            content.keepsPowers = keepsPowers
        }
    }

    /// Votes come in.
    func show(_ views: [ViewJSON]) {
        content.withLock { $0.views = views }
    }

    /// The node still lists older blocks by account.
    func list(from height: UInt64) {
        content.withLock { $0.listedFrom = Height(height) }
    }

    /// The mempool would take nothing.
    func object(_ objection: Refusal) {
        content.withLock { $0.objection = objection }
    }

    /// The mempool refuses all that is submitted.
    func refuse(_ refusal: Refusal) {
        content.withLock { $0.refusal = refusal }
    }

    /// The node answers every question for a certain state with the present one.
    func keepState() {
        content.withLock { content in
            guard let header = content.blocks.last?.block.header else { return }
            let proof = BlockProof(header: header, finalization: Self.finalization(of: header))
            content.keptState = FinalState(content.state, after: proof)
        }
    }

    var mempoolCount: Int { content.withLock { $0.mempool.count } }

    // MARK: What the API sees

    /// - Parameter validatorCount: as if genesis had so many.
    func access(validatorCount: Int = 4) -> NodeAccess {
        let description = ChainDescription(genesis)
        var access = NodeAccess(
            chain: ChainDescription(
                chainID: description.chainID, genesisHash: description.genesisHash,
                kind: description.kind, addressPrefix: description.addressPrefix,
                symbol: description.symbol, decimals: description.decimals,
                genesisTime: description.genesisTime, validatorCount: validatorCount),
            status: { [self] in status },
            state: { [self] in
                content.withLock { content -> any StateReader & Sendable in
                    guard content.isSetForgotten else { return content.state }
                    return StateWithout(key: .validatorSet(.zero), state: content.state)
                }
            },
            submit: { [self] in $0.map { admit($0) } },
            simulate: { [self] transaction in
                SimulationAnswer(
                    transaction, after: status, at: status.timestamp,
                    over: content.withLock { $0.state })
            })
        access.block = { [self] in block($0) }
        access.blockHead = { [self] in block($0).map { BlockHead($0.block) } }
        access.heightOfBlock = { [self] hash in
            content.withLock { $0.blocks.first { $0.block.hash == hash }?.height }
        }
        access.transactionPlace = { [self] in place(of: $0) }
        access.oldestHeight = { [self] in content.withLock { $0.oldestHeight } }
        access.pending = { [self] id in
            if content.withLock({ $0.writesWhenAsked }) { makeBlock() }
            return content.withLock { $0.mempool.first { $0.id == id } }
        }
        access.nextSequence = { [self] address, lane in nextSequence(address, lane) }
        access.peers = {
            [
                PeerDescription(
                    nodeID: "ab", address: "127.0.0.1:26656", isInbound: true, height: Height(7))
            ]
        }
        access.metrics = { [.gauge("consensus_height", "Height.", MetricValue(7))] }
        access.objection = { [self] _ in content.withLock { $0.objection } }
        access.departure = { [self] id in content.withLock { $0.departures[id] } }
        access.powers = { [self] _ in
            content.withLock { content in
                guard content.keepsPowers else { return nil }
                return Queries.validatorSet(of: .zero, over: content.state)?.validators
                    .map(\.power)
            }
        }
        access.laneSigner = { [self] address in
            content.withLock { content in
                let signed = content.blocks.flatMap(\.block.body.transactions)
                return signed.last { $0.transaction.sender == address }?.signatures.first?.key
                    .ed25519
            }
        }
        if let kept = content.withLock({ $0.keptState }) { access.finalState = { _ in kept } }
        addMotions(to: &access.archive)
        access.views = { [self] in content.withLock { $0.views } }
        access.history = { [self] question in
            content.withLock {
                HistoryPlaces(question, in: $0.blocks, listedFrom: $0.listedFrom)
            }
        }
        return access
    }

    private func addMotions(to archive: inout ArchiveAccess) {
        archive.motion = { [self] id, _ in
            content.withLock { $0.endedMotions.first { $0.motion.id == id } }
        }
        archive.motions = { [self] committee, before, limit in
            let all = content.withLock { $0.endedMotions.map(\.motion) }
            let ids = all.filter { $0.committee == committee && $0.id < before }.map(\.id)
            return Array(ids.sorted(by: >).prefix(limit))
        }
    }

    var status: NodeStatus {
        content.withLock { content in
            let header = content.blocks.last?.block.header
            let height = header?.height ?? .genesis
            let time = header?.timestamp ?? genesis.time
            let stood = ChainTime.stood(over: content.state)
            let stoodByNow = ChainTime.stood(
                at: time.advanced(by: content.finalityAge),
                after: ChainPoint(height: height, time: time), over: content.state)
            return NodeStatus(
                version: "1.0.0", nodeID: "node", isStarted: content.isStarted, isSyncing: false,
                networkHeight: max(height, content.networkHeight), height: height,
                hash: header?.hash ?? genesis.hash, timestamp: time,
                view: View(height.value + 1), epoch: .zero, finalizedView: View(height.value),
                peerCount: content.peerCount, mempoolCount: content.mempool.count,
                mempoolByteCount: content.mempool.reduce(0) { $0 + $1.encodedByteCount },
                offerToExceed: content.offerToExceed,
                isDiskLow: content.isDiskLow, validatorIndex: content.seat, validatorKey: nil,
                finalityAge: content.finalityAge, stood: stood, standstill: stoodByNow - stood,
                standsStill: content.standsStill, beginsAt: content.beginsAt,
                halt: content.halt)
        }
    }

    private func block(_ height: Height) -> FinalizedBlock? {
        content.withLock { content in
            guard height >= content.oldestHeight, height > .genesis,
                height.value <= UInt64(content.blocks.count)
            else { return nil }
            return content.blocks[Int(height.value) - 1]
        }
    }

    private func place(of id: Digest) -> TransactionPlace? {
        content.withLock { content in
            for block in content.blocks {
                guard let index = block.receipts.firstIndex(where: { $0.transactionID == id })
                else { continue }
                return TransactionPlace(height: block.height, index: index)
            }
            return nil
        }
    }

    private func nextSequence(_ address: Address, _ lane: UInt16) -> UInt64? {
        content.withLock { content in
            content.mempool.filter {
                $0.transaction.sender == address && $0.transaction.lane == lane
            }.map { $0.transaction.sequence + 1 }.max()
        }
    }

    private func admit(_ transaction: SignedTransaction) -> Refusal? {
        content.withLock { content in
            if let refusal = content.refusal { return refusal }
            if content.mempool.contains(where: { $0.id == transaction.id }) { return nil }
            do {
                let height = Height(UInt64(content.blocks.count) + 1)
                try Ledger.admit(
                    transaction, at: height,
                    time: content.blocks.last?.block.header.timestamp ?? genesis.time,
                    over: content.state,
                    rules: Rules(over: content.state))
                _ = try Verified(transaction, genesisHash: genesis.hash)
            } catch let rejection as Rejection {
                return Refusal(rejection)
            } catch {
                return Refusal(.badSignature)
            }
            content.mempool.append(transaction)
            return nil
        }
    }
}
