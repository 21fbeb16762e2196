import Chain
import Codec
import Cryptography
import Ledger
import StateTree

/// A property of the ledger that does not hold.
struct AuditFailure: Error, CustomStringConvertible {
    let description: String
}

/// An in-memory chain without consensus. One executor builds each block, a second one verifies it,
/// and `audit` reconciles the books.
struct AuditedChain {
    private(set) var genesis: Genesis
    var state = MemoryState()
    private(set) var head: BlockSummary
    private(set) var instance: Instance
    /// The seat whose votes are missing from participation records.
    var absentSeat: UInt16?
    var software = SoftwareVersions()
    /// Collects the appended blocks unless it is nil.
    var log: [ExecutedBlock]?
    private var lastVotes: [Verified<Certificate>] = []
    private var genesisHash: Digest
    private(set) var lastHeader: Header?
    /// The native supply according to the genesis and all events since.
    private var supply: UInt64
    private(set) var books: EventBooks

    init(_ genesis: Genesis) {
        self.genesis = genesis
        state.apply(Ledger.genesis(genesis).changes)
        head = genesis.summary
        genesisHash = head.hash
        supply = genesis.supply?.value ?? 0
        books = EventBooks(genesis: state)
        instance = Self.instance(after: head, over: state)
    }

    var point: ChainPoint { ChainPoint(height: head.height, time: head.timestamp) }
    var parameters: Parameters { Queries.parameters(over: state) }

    // MARK: Transactions

    func transaction(_ actions: [Action], from sender: Address, lane: UInt16 = 0) -> Transaction {
        let next = head.height.advanced(by: 1)
        var payer: Address?
        if case .community(.acceptInvitation(let id)) = actions.first { payer = id.account }
        return Transaction(
            chainID: genesis.chainID, sender: sender,
            sequence: Queries.nextSequence(of: sender, lane: lane, at: next, over: state),
            lane: lane, validUntil: next.advanced(by: 20), maxFee: Amount(1_000_000),
            gasLimit: 10_000_000, feePayer: payer, actions: actions)
    }

    /// Signs with the keys that currently control the sender and the fee payer.
    func signed(_ transaction: Transaction, sessionKey: AccountKey? = nil) -> SignedTransaction {
        let (known, owners) = (
            Community.keys + Community.newcomerKeys, Community.accounts + Community.newcomers
        )
        var sets = [transaction.sender, transaction.otherPayer].compactMap(\.self).map { account in
            Queries.rights(of: account, over: state)?.custody.signers
                ?? SignerSet(known[owners.firstIndex(of: account) ?? 0])
        }
        if let id = transaction.acceptedInvitation, let view = Queries.invitation(id, over: state) {
            sets[1] = SignerSet(view.invitation.key)
        }
        if let sessionKey { sets[0] = SignerSet(sessionKey) }
        let all = known.map(AccountKey.ed25519)
        let keys = SignerSet.choose(from: all, for: sets + transaction.newSigners) ?? [all[0]]
        return SignedTransaction(
            transaction: transaction,
            signatures: keys.compactMap(\.ed25519).map {
                TransactionSignature(key: $0, signature: Community.signature)
            })
    }

    var nextBlock: BlockContext {
        BlockContext(
            height: head.height.advanced(by: 1), epoch: instance.epoch,
            view: head.view.advanced(by: 1), parentView: head.view,
            headerTime: head.timestamp.advanced(by: 1), parentTimestamp: head.timestamp,
            proposer: 0, gasLimit: parameters.blockGasLimit)
    }

    func dryRun(_ content: MotionContent, by executor: Address) throws -> MotionDryRun {
        try Ledger.dryRun(
            content, executor: executor, gasLimit: 10_000_000, context: nextBlock, over: state)
    }

    /// Simulates an unsigned transaction in the next block.
    func simulate(_ transaction: Transaction) throws -> Simulation {
        try Ledger.simulate(
            SignedTransaction(transaction: transaction, signatures: []), context: nextBlock,
            over: state)
    }

    func doubleSigning(by seat: UInt16) -> [ReportedEvidence] {
        let statements = [
            Statement.nullify, .finalize(Candidate(parentView: .zero, blockHash: .zero)),
        ]
        let votes = statements.map {
            Vote(
                epoch: instance.epoch, view: View(1), signer: seat, statement: $0,
                signature: Community.signature)
        }
        guard let evidence = Evidence(votes[0], votes[1]) else { return [] }
        return [ReportedEvidence(evidence: evidence, reporter: Community.members[0])]
    }

    // MARK: Blocks

    @discardableResult
    mutating func append(
        _ transactions: [SignedTransaction] = [], evidence: [ReportedEvidence] = [],
        after milliseconds: UInt64 = 1_000
    ) throws(AuditFailure) -> ExecutedBlock {
        try append(draft(transactions, evidence: evidence, after: milliseconds))
    }

    func draft(
        _ transactions: [SignedTransaction], evidence: [ReportedEvidence] = [],
        after milliseconds: UInt64 = 1_000
    ) -> BlockDraft {
        let parentView = head.height == instance.base.height ? .zero : head.view
        return BlockDraft(
            instance: instance.id, epoch: instance.epoch, view: parentView.advanced(by: 1),
            parentView: parentView, parent: head,
            timestamp: head.timestamp.advanced(by: milliseconds),
            proposer: UInt16(head.height.value % UInt64(instance.validators.count)),
            participation: lastVotes, evidence: evidence,
            candidates: transactions.map { .restored($0) })
    }

    /// Lets time pass. Waiting takes thousands of empty blocks, so the second executor verifies
    /// only those with events.
    mutating func idle(for milliseconds: UInt64) throws(AuditFailure) -> ExecutedBlock {
        let built = try build(draft([], after: milliseconds))
        return try commit(built.events.isEmpty ? built : verify(built.block))
    }

    mutating func append(_ draft: BlockDraft) throws(AuditFailure) -> ExecutedBlock {
        try commit(verify(build(draft).block))
    }

    private mutating func commit(_ executed: ExecutedBlock) throws(AuditFailure) -> ExecutedBlock {
        try checkMovements(of: executed.execution)
        try auditMotions(in: executed)
        state.apply(executed.execution.changes)
        log?.append(executed)
        (head, lastHeader) = (executed.block.header.summary, executed.block.header)
        lastVotes = [.restored(votes(for: executed.block.header))]
        if head.height == instance.boundary { instance = Self.instance(after: head, over: state) }
        for event in executed.events { record(event) }
        books.book(executed)
        return executed
    }

    /// Restarts the chain after its last block. `terms` is nil for format 1.
    mutating func restart(without absent: [Address], _ terms: Continuation.Terms?) throws {
        guard let header = lastHeader else { throw AuditFailure(description: "no block yet") }
        let new = Ledger.genesis(
            after: header, without: absent, terms: terms, at: header.timestamp.advanced(by: 1),
            over: state)
        let execution = try Ledger.found(new, after: header, over: state)
        try checkMovements(of: execution)
        state.apply(execution.changes)
        (genesis, genesisHash, head, lastVotes) = (new, new.hash, new.summary, [])
        (instance, absentSeat) = (Self.instance(after: head, over: state), nil)
        for event in execution.blockEvents { record(event) }
        books = EventBooks(genesis: state)
    }

    var executor: BlockExecutor<MemoryState> {
        BlockExecutor(
            genesisHash: genesisHash, instance: instance, committed: head, base: state,
            signatures: SignatureCheck { _, _, _ in true }, election: .byStake, software: software)
    }

    private func build(_ draft: BlockDraft) throws(AuditFailure) -> ExecutedBlock {
        var builder = executor
        guard let built = builder.build(draft, shouldStop: { false }), !built.isSubstitute,
            let executed = builder.execution(of: built.block.hash)
        else { throw AuditFailure(description: "no valid block after height \(head.height)") }
        return executed
    }

    private func verify(_ block: Block) throws(AuditFailure) -> ExecutedBlock {
        var verifier = executor
        guard verifier.execute(block, verified: { .restored($0) }) == .valid,
            let executed = verifier.execution(of: block.hash)
        else { throw AuditFailure(description: "the block after \(head.height) is invalid") }
        for (receipt, signed) in zip(executed.execution.receipts, block.body.transactions) {
            try require(receipt.transactionID == signed.id, "receipts are out of order")
            try require(receipt.fee <= signed.transaction.maxFee, "a fee exceeds its maximum")
            try require(
                (try? Receipt(decoding: receipt.encoded())) == receipt, "unreadable: \(receipt)")
            // Matured stake is settled before the actions run, whatever their outcome.
            for event in receipt.events where !receipt.status.isOK {
                if case .staking(.unbonded) = event { continue }
                if case .transferred(let owner, let stream, _, _) = event,
                    Queries.streams(of: owner, limit: 100, at: head.timestamp, over: state)
                        .contains(where: { $0.id.account == stream && $0.record.advanced != nil })
                {
                    continue
                }
                if case .staking(.merged) = event { continue }
                try require(false, "a failed transaction emitted \(event)")
            }
        }
        return executed
    }

    private func votes(for header: Header) -> Certificate {
        let seats = (0..<UInt16(instance.validators.count)).filter { $0 != absentSeat }
        var bitmap = SignerBitmap(count: instance.validators.count)
        for seat in seats { bitmap.insert(seat) }
        return Certificate(
            epoch: header.epoch, view: header.view, statement: .notarize(header.candidate),
            isPartial: true, bitmap: bitmap, signatures: seats.map { _ in Community.signature })
    }

    private static func instance(after head: BlockSummary, over state: MemoryState) -> Instance {
        let epoch = Queries.epoch(over: state)
        guard let instance = Queries.instance(of: epoch, after: head, over: state) else {
            preconditionFailure("epoch \(epoch) has a validator set")
        }
        return instance
    }

    // MARK: Audit

    /// Under every protocol version, a block's movements explain all of its balance changes.
    private func checkMovements(of execution: BlockExecution) throws(AuditFailure) {
        let (before, after) = (
            State(over: state),
            State(over: StackedReader(base: state, changes: [execution.changes]))
        )
        func balance(_ id: BalanceID, in state: State) -> Int128 {
            Int128(state.balance(of: id.account, asset: id.asset).value)
        }
        var booked: [BalanceID: Int128] = [:]
        for write in execution.changes.writes
        where write.key.starts(with: StateKeyRange.balances.lower) {
            booked[BalanceID(key: write.key)] = balance(BalanceID(key: write.key), in: before)
        }
        for movement in execution.movements {
            for case (let account?, let sign) in [(movement.from, Int128(-1)), (movement.to, 1)] {
                let id = BalanceID(account, movement.asset)
                booked[id, default: balance(id, in: before)] += sign * Int128(movement.amount.value)
                try require(booked[id] ?? 0 >= 0, "\(movement) overdraws an account")
            }
        }
        try require(
            booked.allSatisfy { balance($0, in: after) == $1 },
            "movements do not explain every balance")
    }

    private mutating func record(_ event: Event) {
        if case .staking(.rewardsPaid(_, _, let minted, _)) = event { supply += minted.value }
        if case .staking(.inflated(_, _, _, let fees, let share)) = event {
            // The treasury's share is paid from fees first.
            supply += share.subtracting(fees)?.value ?? 0
        }
        if case .governance(.depositDestroyed(_, let amount)) = event { supply -= amount.value }
    }

    /// Checks that balances add up to the supply and that every escrow holds what it owes.
    func audit() throws(AuditFailure) {
        let violations = Invariants.violations(over: state)
        try require(violations.isEmpty, "\(violations)")
        try require(State(over: state).hasSoundKeyLinks, "a key link is wrong")
        let recorded = Queries.supply(over: state).value
        try require(recorded == supply, "the supply is \(recorded), events explain \(supply)")
        if genesis.revision.reportsEveryMovement {
            try require(books.agrees(with: state), "events do not explain every balance")
        }
        let owed = (0...GovernanceQueries.lastProposal(over: state).value)
            .compactMap { GovernanceQueries.proposal(ProposalID($0), over: state) }
            .reduce(0) { $0 + $1.proposal.deposit.escrowed.value }
        let held = Queries.balance(of: ModuleAccounts.depositEscrow, over: state).value
        try require(held == owed, "the deposit escrow holds \(held) and owes \(owed)")
    }

    func require(_ holds: Bool, _ message: @autoclosure () -> String) throws(AuditFailure) {
        guard holds else { throw AuditFailure(description: "height \(head.height): \(message())") }
    }
}

extension ExecutedBlock {
    var events: [Event] { execution.blockEvents + execution.receipts.flatMap(\.events) }
}
