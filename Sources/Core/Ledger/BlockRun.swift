import Chain
import Cryptography
import Mutants
import StateTree

/// What an action may know about the transaction that carries it.
struct ActionContext {
    let sender: Address
    let block: BlockContext
    let rules: Rules
    var place = ActionPlace()
    /// Whether the transaction has a `rightsVersion`.
    var isGuarded = false
    /// The invitation whose key has signed the transaction.
    var invitation: InvitationID?
    /// The member who executes the motion that this action belongs to.
    var executor: Address?

    /// Who pays balance deposits. A committee that manages a budget may have no tokens of its own.
    var depositor: Address { executor ?? sender }
}

/// Where an action stands among all of its sender's. The address of what it creates follows from
/// this, so that nothing that others do meanwhile changes it.
struct ActionPlace {
    var lane: UInt16 = 0
    var sequence: UInt64 = 0
    var index = 0

    func address(of creator: Address) -> Address {
        Address(creator: creator, lane: lane, sequence: sequence, actionIndex: UInt16(index))
    }
}

/// A block that is being executed: one state, one count of gas, the receipts so far. Building and
/// checking a block run the same code over it.
struct BlockRun {
    let context: BlockContext
    let rules: Rules
    private(set) var state: State
    private(set) var receipts: [Receipt] = []
    private(set) var gasUsed: UInt64 = 0
    private var blockEvents: [Event] = []
    private var collectedFees = Amount.zero
    private var offenceCache = Offences.Cache()
    /// Why the last transaction failed.
    private(set) var failure: Rejection?

    /// Participation comes next, then evidence, then `begin`, then the transactions.
    init(_ context: BlockContext, over reader: some StateReader) {
        rules = Rules(over: reader)
        state = State(over: reader)
        let (placed, changedClock) = context.placed(rules, in: state)
        self.context = placed
        if let changedClock { state.write(.chainClock, changedClock) }
        Upgrades.beginEpoch(placed, in: &state)
        Epochs.begin(&state, context: placed, rules: rules)
    }

    /// Changes the state beside all rules, as only a genesis may.
    mutating func change(
        _ body: (inout State, BlockContext, Rules) throws(ContinuationProblem) -> Void
    ) throws(ContinuationProblem) {
        try body(&state, context, rules)
    }

    /// Counts the block, and the votes that it names.
    mutating func attend(
        _ participation: [Participation], sets: [ValidatorSet], signatures: SignatureCheck
    ) throws(BlockRejection) {
        Participations.begin(&state, context: context, known: sets)
        try Participations.take(
            participation, context: context, known: sets, signatures: signatures, in: &state)
    }

    /// Counts a block that is being built, and what it can name of the votes that its leader holds.
    mutating func attend(
        choosing held: [Verified<Certificate>], sets: [ValidatorSet]
    ) -> [Participation] {
        Participations.begin(&state, context: context, known: sets)
        let chosen = Participations.unnamed(held, context: context, in: state)
        state.checkpoint()
        do throws(BlockRejection) {
            // The votes come with the proof that their signatures were checked.
            try Participations.take(
                chosen, context: context, known: sets,
                signatures: SignatureCheck { _, _, _ in true }, in: &state)
            state.commit()
            return chosen
        } catch {
            // A block without a record is always valid.
            state.revert()
            return []
        }
    }

    /// Records an offence, or refuses the evidence with nothing changed.
    mutating func report(
        _ evidence: ReportedEvidence, signatures: SignatureCheck
    ) throws(EvidenceRejection) {
        try Offences.report(
            evidence, context: context, rules: rules, signatures: signatures,
            cache: &offenceCache, in: &state)
    }

    /// Runs the steps between the evidence and the transactions.
    mutating func begin() throws(BrokenInvariant) {
        try state.checkInvariants()
        BlockSteps.begin(&state, context: context, rules: rules)
        blockEvents = state.takeEvents()
        try state.checkInvariants()
    }

    /// Executes one transaction, or refuses it with nothing changed.
    ///
    /// - Throws: `Rejection` or `BrokenInvariant`.
    mutating func apply(_ signed: SignedTransaction) throws {
        let admission = try Admission.check(
            signed, at: context.height, time: context.headerTime, rules: rules, sequenceWindow: 1,
            in: state)
        guard hasRoom(for: signed.transaction) else { throw Rejection.blockFull }
        try perform(signed, admission)
    }

    /// Executes one transaction without asking how full the block is, and who signed it if nobody
    /// has yet. What is not let in to wait for a block is refused here as well.
    mutating func simulate(_ signed: SignedTransaction) throws -> Simulation {
        let admission = try Admission.check(
            signed, at: context.height, time: context.headerTime, rules: rules,
            sequenceWindow: Ledger.sequenceWindow, isUnsigned: signed.signatures.isEmpty, in: state)
        try Pauses.check(signed.transaction, rules: rules)
        let receipt = try perform(signed, admission)
        let proposals = GovernanceQueries.submitted(by: receipt.events, in: state)
        return Simulation(receipt: receipt, failure: failure, proposals: proposals)
    }

    /// Whether the transaction may use all of its gas limit in this block.
    func hasRoom(for transaction: Transaction) -> Bool {
        let (sum, overflow) = gasUsed.addingReportingOverflow(transaction.gasLimit)
        return !overflow && sum <= context.gasLimit
    }

    /// Undoes everything, the fee and the sequence included, if an invariant breaks.
    @discardableResult
    private mutating func perform(_ signed: SignedTransaction, _ admission: Admission)
        throws(BrokenInvariant) -> Receipt
    {
        let transaction = signed.transaction
        state.checkpoint()
        let (status, gas, fee) = runAndCharge(signed, admission)
        state.require(state.checkpointCount == 1, "a transaction closes its checkpoints")
        if !state.isViolated { state.commit() }
        while state.checkpointCount > 0 { state.revert() }
        var events = state.takeEvents()
        try state.checkInvariants(of: signed.id)
        collectedFees = collectedFees.advanced(by: fee.value)
        gasUsed += gas
        if transaction.acceptedInvitation != nil {
            let unused = transaction.maxFee.lowered(by: fee.value)
            events = events.map { Invitations.adding(unusedFee: unused, to: $0) }
        }
        let receipt = Receipt(
            transactionID: signed.id, status: status, gasUsed: gas, fee: fee, events: events)
        receipts.append(receipt)
        return receipt
    }

    /// The whole maximum fee is taken before the actions and the unused part given back after, so
    /// that no action can spend it.
    private mutating func runAndCharge(_ signed: SignedTransaction, _ admission: Admission) -> (
        ReceiptStatus, gas: UInt64, fee: Amount
    ) {
        let (transaction, start) = (signed.transaction, state.movements.count)
        countSequence(of: signed, admission)
        // Kept whatever becomes of the actions. It comes first, because it may pay the fee.
        let hasSettled = Staking.settle(
            transaction.sender, StakeClock(context, rules.parameters), in: &state)
        let balance = hasSettled ? state.balance(of: admission.payer) : admission.payerBalance
        settle { state throws(Rejection) in
            try state.debit(admission.payer, transaction.maxFee, having: balance)
        }
        let feeMark = state.movements.count
        state.checkpoint()
        // An accepted invitation becomes the sender's balance, unused fee included.
        let isInvited = transaction.acceptedInvitation != nil
        var payer = isInvited ? transaction.sender : admission.payer
        let before = state.balance(of: transaction.sender).advanced(
            by: isInvited ? balance.value : 0)
        var gas = admission.intrinsicGas
        let status: ReceiptStatus
        var session = admission.session
        if session != nil { state.countOutflow(of: transaction.sender) }
        do {
            try runActions(of: transaction, gas: &gas)
            gas = max(gas, admission.leastGas)
            try checkRest(of: transaction, payer: payer, before: before, gas: gas)
            if let unspent = session {
                let fee = fee(used: gas, of: transaction, payer: payer, before: before)
                session = try Sessions.spending(
                    state.takeOutflow(), beside: fee, of: transaction, by: unspent,
                    at: context.headerTime)
            }
            state.commit()
            status = .ok
            failure = nil
        } catch {
            state.revert()
            _ = state.takeOutflow()
            (failure, payer) = (error, admission.payer)
            gas = min(max(gas, admission.leastGas), transaction.gasLimit)
            status = .failed(StoredReason(error, context.revision))
        }

        let fee = fee(used: gas, of: transaction, payer: payer, before: before)
        guard let unused = transaction.maxFee.subtracting(fee),
            collectedFees.adding(fee) != nil
        else {
            state.violate("a fee is at most the maximum fee, and all fees are in the supply")
            return (status, gas, fee)
        }
        if let session {
            Sessions.charge(fee, of: transaction, to: session, at: context.headerTime, in: &state)
        }
        let isRefunded = status != .ok && Mutant.isActive(.refundsFailures)
        let returned = isRefunded ? transaction.maxFee : unused
        refund(returned, reservedBy: admission.payer, to: payer)
        let charge = Movement(.fee, fee, from: admission.payer, to: ModuleAccounts.feeCollector)
        state.movements.close(transaction: receipts.count, since: start, fee: charge, at: feeMark)
        return (status, gas, fee)
    }

    /// Returns the unused fee. That of an accepted invitation goes to the new member.
    private mutating func refund(_ amount: Amount, reservedBy source: Address, to payer: Address) {
        settle { state throws(Rejection) in try state.credit(payer, amount, as: nil) }
        guard payer != source else { return }
        state.movements.append(Movement(.invitation, amount, from: source, to: payer))
    }

    private func checkRest(
        of transaction: Transaction, payer: Address, before: Amount, gas: UInt64
    ) throws(Rejection) {
        let fee = Fees.fee(used: gas, of: transaction)
        let isPayer = payer == transaction.sender
        let unused = isPayer ? transaction.maxFee.subtracting(fee) ?? .zero : .zero
        try BalanceDeposits.checkRest(
            of: transaction.sender, before: before, unused: unused, rules, in: state)
    }

    /// What the payer is charged; all of the maximum fee if the rest is too little for a balance.
    private func fee(
        used gas: UInt64, of transaction: Transaction, payer: Address, before: Amount
    ) -> Amount {
        let fee = Fees.fee(used: gas, of: transaction)
        guard payer == transaction.sender,
            let unused = transaction.maxFee.subtracting(fee),
            BalanceDeposits.keepsRefund(
                unused, of: transaction.sender, before: before, rules, in: state)
        else { return fee }
        return transaction.maxFee
    }

    /// A movement of tokens that the checks before it made possible.
    private mutating func settle(_ body: (inout State) throws(Rejection) -> Void) {
        do {
            try body(&state)
        } catch {
            state.violate("fees were affordable: \(error.code)")
        }
    }

    private mutating func countSequence(of signed: SignedTransaction, _ admission: Admission) {
        let transaction = signed.transaction
        guard transaction.lane == 0 else {
            Lanes.use(transaction, table: admission.lanes, at: context.height, in: &state)
            return
        }
        let authority =
            admission.account?.authority ?? signed.signatures.first?.key.ed25519.map { .key($0) }
        // Only a simulation has neither a record nor a signature.
        guard let authority else { return }
        state.write(
            .account(transaction.sender),
            Account(sequence: transaction.sequence + 1, authority: authority))
    }

    private mutating func runActions(
        of transaction: Transaction, gas: inout UInt64
    ) throws(Rejection) {
        var action = ActionContext(
            sender: transaction.sender, block: context, rules: rules,
            place: ActionPlace(lane: transaction.lane, sequence: transaction.sequence),
            isGuarded: transaction.rightsVersion != nil, invitation: transaction.acceptedInvitation)
        for value in transaction.actions {
            let before = state.spentGas
            var failure: Rejection?
            state.beginBudget(transaction.gasLimit - gas, limit: transaction.gasLimit)
            do {
                try Actions.perform(value, action, in: &state)
            } catch {
                failure = error
            }
            state.endBudget()
            // What a failed action wrote was written too.
            gas += state.spentGas - before
            if gas > transaction.gasLimit { throw .outOfGas(limit: transaction.gasLimit) }
            if let failure { throw failure }
            action.place.index += 1
        }
        guard rules.revision == .one || state.events.count <= Receipt.eventsMax else {
            throw .contract(.events)
        }
    }

    /// Runs the steps that come after the transactions and commits to the state.
    ///
    /// - Parameter sets: that the caller has at hand.
    consuming func finish(
        _ election: Election, sets: [ValidatorSet], earlier: StateChanges? = nil
    ) throws(BrokenInvariant) -> BlockExecution {
        BlockSteps.end(
            &state, context: context, rules: rules, collectedFees: collectedFees,
            election: election, known: sets)
        blockEvents += state.takeEvents()
        try state.checkInvariants()
        let nextSetHash = state.read(
            .validatorSetHash(context.epoch.advanced(by: 1)), as: Digest.self)
        guard let nextSetHash else {
            throw BrokenInvariant(
                invariant: "the set of epoch \(context.epoch) + 1 is known", transaction: nil)
        }
        let base = state.base
        let changes = StateTree.apply(
            list: state.takeWriteList(), version: context.height.value, over: base,
            earlier: earlier)
        return BlockExecution(
            outcome: ExecutionOutcome(
                stateRoot: changes.root,
                receiptsRoot: Receipt.root(of: receipts, blockEvents: blockEvents),
                gasUsed: gasUsed, nextSetHash: nextSetHash),
            changes: changes, receipts: receipts, blockEvents: blockEvents,
            movements: state.movements.all, endedMotions: state.endedMotions)
    }
}
