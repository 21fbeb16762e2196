import API
import Chain
import Cryptography
import KeyTool
import Ledger
import Terminal
import Texts

/// A transaction that was built and tried, before anybody signs it.
package struct TransactionPlan {
    /// The actions of a transaction, for the highest fee that it may have and the sender's balance.
    package typealias Actions = (_ maxFee: Amount, _ balance: Amount) throws -> [Action]

    /// For a transaction that was given a lane: the other saved files, and the lane's drawbacks.
    typealias Reservation = (others: [SavedLanes.Slot], warnings: [String])

    /// The name of the sender's first key, or its address.
    let sender: String
    package var transaction: Transaction
    package let simulation: Answered<SimulationJSON>
    package let balance: Amount
    let actions: Actions
    /// First keys, as long as the node was not asked.
    let parties: Parties
    /// Those of the home that may sign it.
    let keys: [KeyEntry]
    /// Whether it takes the place of a transaction that waits.
    var replaces = false
    /// The fee that a replacement needs, if `--fee` is less.
    var feeToReplace: Amount?
    /// Whether the fee was too low for the spare gas that its actions usually get.
    var lacksSpareGas = false
    /// The gas limit without spare gas.
    var neededGas = UInt64.max
    var reservation: Reservation?
    /// The lane's next sequence in a verified block.
    var provenSequence: UInt64?
    /// The dry run of the motion that it opens.
    var motionSimulation: Answered<SimulationJSON>?

    /// What the command's actions would do, directly or through their motion.
    package var outcome: Answered<SimulationJSON> { motionSimulation ?? simulation }

    /// Whether the node's pool would not take it at the least price.
    var isUnwelcome: Bool { simulation.pool != nil }

    /// Offers another fee, which may leave less for the actions.
    mutating func offer(_ fee: Amount) throws {
        transaction.maxFee = fee
        transaction.actions = try actions(transaction.otherPayer == nil ? fee : .zero, balance)
    }
}

/// Builds transactions and tries them on the node.
package struct TransactionPlanner {
    /// A dry run that fails with this code still yields a plan, for a caller that reads its facts.
    package var expectedFailure: String?
    /// How far ahead a transaction stays valid: what a lost one can still do ends soon.
    ///
    /// Chosen by chance: two processes that send the same at once must not make the same bytes, or
    /// both would wait for one transaction.
    private static let validityHeights: ClosedRange<UInt64> = 1_000...9_999
    /// Another process may take the same sequence between the question and the answer.
    static let attemptsMax = 50
    /// How many times the minimum fee an urgent transaction offers without being told to.
    private static let outbidFactor: UInt64 = 1_000
    private static let outbidGasMax: UInt64 = 1_000_000
    static let takenSequence: Set = ["tx.sequence_too_low", "pool.replacement_underpriced"]

    let options: WriteOptions
    let client: Client
    let chain: ChainInfo
    let keystore: Keystore
    /// Whether it takes the place of what is next in lane 0: a thief with the key could else keep
    /// the owner waiting behind his own transactions.
    let isUrgent: Bool
    /// Of the account data that a change of rights was derived from.
    package var rightsVersion: UInt64?
    /// A saved transaction whose sequence is to be used up.
    package var cancelled: Transaction?
    /// The invitation that pays the fee.
    package var invitation: InvitationJSON?
    package var acting: ActingCommittee?
    /// Replaces `--memo`. Statements show a motion's title through the memo of its execution.
    package var memo: String?

    /// What an account's next transaction has to follow.
    private struct Standing {
        var sequence: UInt64
        var provenSequence: UInt64?
        let balance: Amount
        var validUntil: Height
        var expiresAt: Timestamp?
        var lane: UInt16 = 0
        var payer: Address?
        var parties = Parties()
        var keys: [KeyEntry] = []
        var reservation: TransactionPlan.Reservation?

        init(sequence: UInt64, balance: Amount, after height: Height) {
            self.sequence = sequence
            self.balance = balance
            validUntil = height.advanced(by: .random(in: TransactionPlanner.validityHeights))
        }
    }

    /// With `--as`, plans the member's transaction that opens a motion with these actions.
    package func plan(
        _ actions: @escaping TransactionPlan.Actions, of sender: Address, named name: String
    ) async throws -> TransactionPlan {
        guard let acting else { return try await planTransaction(actions, of: sender, named: name) }
        let content = try acting.content(actions(.zero, acting.balance))
        let simulation = try await client.simulate(
            MotionDraftJSON(content, executor: acting.member, chain.description)
        ).unmarked(.ledgerChecksIt)
        try await check(simulation.value, of: content.actions, hint: suggestion(simulation.hint))
        let opening = Action.committee(.open(content, lifetime: acting.lifetime))
        var plan = try await planTransaction(
            { _, _ in [opening] }, of: acting.member, named: acting.memberName)
        plan.motionSimulation = simulation
        return plan
    }

    /// A sequence may be used up between the question for it and the dry run.
    private func planTransaction(
        _ actions: @escaping TransactionPlan.Actions, of sender: Address, named name: String
    ) async throws -> TransactionPlan {
        var trial = GasTrial(most: chain.parameters.blockGasLimit)
        var shortage: CommandError?
        for _ in 1..<TransactionPlanner.attemptsMax {
            do {
                return try await plan(actions, sender, name, trial: trial)
            } catch let error as CommandError {
                if GasTrial.shortOfFunds.contains(error.code) { shortage = error }
                if TransactionPlanner.takenSequence.contains(error.code) { continue }
                guard trial.retries(after: error.code) else {
                    // More gas was tried before, and it was the money that did not suffice.
                    throw GasTrial.shortOfGas.contains(error.code) ? shortage ?? error : error
                }
            }
        }
        return try await plan(actions, sender, name, trial: trial)
    }

    private func plan(
        _ actions: @escaping TransactionPlan.Actions, _ sender: Address, _ name: String,
        trial: GasTrial
    ) async throws -> TransactionPlan {
        let standing = try await self.standing(of: sender, named: name, for: actions)
        // The dry run asks for the floor of the price, whatever is offered later.
        let trialFee = try FeeOffer(named: nil, floor: chain.parameters.priceFloor)
            .fee(forGas: trial.limit, chain.text)
        var transaction = Transaction(
            chainID: chain.chainID, sender: sender, sequence: standing.sequence,
            lane: standing.lane, validUntil: standing.validUntil, maxFee: trialFee,
            gasLimit: trial.limit, feePayer: standing.payer,
            actions: try actions(standing.payer == nil ? trialFee : .zero, standing.balance),
            memo: Array((memo ?? options.memo).utf8))
        transaction.expiresAt = standing.expiresAt
        if transaction.actions.contains(where: \.changesRights) {
            transaction.rightsVersion = rightsVersion
        }
        let simulation = try await client.simulate(transaction).unmarked(.ledgerChecksIt)
        try await check(
            simulation.value, of: transaction.actions, hint: hint(for: simulation.value, standing))
        var plan = TransactionPlan(
            sender: name, transaction: transaction, simulation: simulation,
            balance: standing.balance, actions: actions, parties: standing.parties,
            keys: standing.keys, reservation: standing.reservation,
            provenSequence: standing.provenSequence)
        let offer = try await offer(
            isFull: plan.isUnwelcome, congestion: simulation.congestion?.offer)
        let needed = trial.finalLimit(simulated: simulation.gasUsed.value, of: [])
        let wanted = trial.finalLimit(simulated: simulation.gasUsed.value, of: transaction.actions)
        plan.neededGas = needed
        if needed < wanted, let full = try await fitted(plan, gas: wanted, offer) {
            plan = full
        } else {
            plan = try await priced(plan, gas: needed, offer)
            let usual = GasTrial.limit(simulated: simulation.gasUsed.value, of: transaction.actions)
            plan.lacksSpareGas = needed < min(usual, chain.parameters.blockGasLimit)
        }
        if options.dryRun, plan.isUnwelcome { try await checkPool(for: plan.transaction) }
        return plan
    }

    private func priced(_ plan: TransactionPlan, gas: UInt64, _ offer: FeeOffer) async throws
        -> TransactionPlan
    {
        var plan = plan
        plan.transaction.gasLimit = gas
        try plan.offer(try offer.fee(forGas: gas, chain.text))
        if isUrgent, plan.isUnwelcome { try await outbid(&plan) }
        return plan
    }

    /// The priced plan, if its budget covers the gas.
    private func fitted(_ plan: TransactionPlan, gas: UInt64, _ offer: FeeOffer) async throws
        -> TransactionPlan?
    {
        guard let fee = try? offer.fee(forGas: gas, chain.text), try fee <= budget(of: plan)
        else { return nil }
        let full = try await priced(plan, gas: gas, offer)
        return try isWithinBudget(full) ? full : nil
    }

    /// `--fee`, or else the lower of `--fee-limit` and the balance of a sender who pays.
    private func budget(of plan: TransactionPlan) throws -> Amount {
        if let fee = options.fee { return try chain.amount(fee, "--fee") }
        let limit = try options.feeLimit.map { try chain.amount($0, "--fee-limit") }
        let balance = plan.transaction.otherPayer == nil ? plan.balance : Amount(.max)
        return min(limit ?? Amount(.max), balance)
    }

    /// `outbid` raises an offer that is too low, unless `--fee` fixes it.
    private func isWithinBudget(_ plan: TransactionPlan) throws -> Bool {
        let most = try budget(of: plan)
        return plan.feeToReplace == nil && plan.transaction.maxFee <= most
    }

    private func check(_ simulation: SimulationJSON, of actions: [Action], hint: String?)
        async throws
    {
        guard simulation.code == "ok" || simulation.code == expectedFailure else {
            throw NameBook(chain, home: options.client.home).relabel(
                CommandError(
                    simulation.code,
                    simulation.code == "gov.mixed_topics"
                        ? Self.topics(of: actions, chain.parameters)
                        : "the node's dry run failed: " + (await message(of: simulation)),
                    hint: (hint.map { $0 + " " } ?? "")
                        + "Nothing was sent.",
                    exit: .failed))
        }
    }

    private func hint(for simulation: SimulationJSON, _ standing: Standing) -> String? {
        guard simulation.code == "fee.cannot_pay", standing.payer == nil else {
            return suggestion(simulation.hint)
        }
        // What is put into an account that a thief can sign for is his.
        if isUrgent { return "Let another account pay: --fee-payer NAME." }
        let hints = [
            "Another account can pay the fee: --fee-payer NAME.",
            standing.balance == .zero && standing.parties.sender == nil
                ? "If the key signs for another account (see `account list`), pass that to --from."
                : nil,
            suggestion(simulation.hint),
        ]
        return hints.compactMap(\.self).joined(separator: " ")
    }

    private func suggestion(_ hint: String?) -> String? {
        hint.map { "The node suggests: " + printable($0) }
    }

    /// The ledger's refusal names no topics, so the program finds them by the same rules.
    static func topics(of actions: [Action], _ parameters: Parameters) -> String {
        var parts: [String] = []
        for draft in actions.compactMap(\.proposalDraft) {
            for (index, decision) in draft.decisions.enumerated() {
                let alone = try? GovernanceQueries.classify([decision], parameters: parameters) {
                    _ in .zero
                }
                parts.append("\(alone?.group.name ?? "unknown") (action \(index + 1))")
            }
        }
        return "The actions belong to different topics: \(parts.joined(separator: ", "))."
    }

    /// Why a dry run failed. A node tells amounts of other assets in base units.
    private func message(of simulation: SimulationJSON) async -> String {
        let text = simulation.error.map(printable) ?? "the transaction would fail"
        let amounts = (simulation.facts ?? [:]).values.filter { $0.asset ?? .native != .native }
        guard let id = amounts.first?.asset, let asset = try? await client.get(Routes.asset, id)
        else { return text }
        return text.replacing(/\b(\d+)( of asset \d+)?\b/) { match in
            guard amounts.contains(where: { $0.value == match.1 }), let units = UInt64(match.1)
            else { return String(match.0) }
            return AmountText.print(Amount(units), unit: asset.symbol, decimals: asset.decimals)
        }
    }

    /// Asks whether the node's pool would take a transaction as it would be sent.
    private func checkPool(for transaction: Transaction) async throws {
        guard let pool = try await client.simulate(transaction).unmarked(.ledgerChecksIt).pool
        else { return }
        throw CommandError(
            printable(pool.code), "the node reports: " + printable(pool.error),
            hint: (suggestion(pool.hint).map { $0 + " " } ?? "") + "Nothing was sent.",
            // As if it had been sent.
            exit: pool.code == "pool.full" ? .notReached : .failed)
    }

    /// What gets into the node's pool now, unless the person named a fee.
    ///
    /// - Parameter isFull: whether the pool may ask for more than the least price.
    func offer(isNamed: Bool = true, isFull: Bool, congestion: GasOffer? = nil) async throws
        -> FeeOffer
    {
        let named = isNamed ? try options.fee.map { try chain.amount($0, "--fee") } : nil
        let mempool =
            isFull
            ? try await client.unverified(Routes.mempool).unmarked(.ledgerChecksIt).value : nil
        return FeeOffer(
            named: named, floor: chain.parameters.priceFloor, mempool: mempool,
            congestion: congestion)
    }

    // MARK: Keys, lane and sequence

    /// Asks for the account and the height at the same time.
    private func standing(
        of sender: Address, named name: String, for actions: TransactionPlan.Actions
    ) async throws -> Standing {
        let client = client
        async let answer = client.unverified(Routes.status)
        let account = try await client.get(Routes.account, chain.text(sender)).value
        let status = try await answer.unmarked(.ledgerChecksIt).value
        let height = await client.check?.newest?.height ?? status.height
        guard !account.isCommittee else {
            throw CommandError(
                "committee.cannot_sign", "\(name) is a committee, which has no key",
                hint: "open a motion with --as \(name) --from MEMBER", exit: .usage)
        }
        var standing = Standing(
            sequence: account.sequence.value,
            balance: account.balances.first { $0.asset == .native }?.amount ?? .zero, after: height)
        standing.provenSequence = account.sequence.value
        standing.parties.sender = account.authority.signers
        standing.keys = try keys(for: account, at: sender, named: name)
        let payer = try options.feePayer.map { try chain.address($0, home: options.client.home) }
        if let invitation {
            (standing.payer, standing.parties.payer) = (
                invitation.id.account, SignerSet(invitation.key)
            )
        } else if let payer, payer != sender {
            standing.payer = payer
            standing.parties.payer = try await client.unverified(Routes.account, chain.text(payer))
                .unmarked(.ledgerChecksIt).authority.signers
        }
        let draft = Transaction(
            chainID: chain.chainID, sender: sender, sequence: 0, validUntil: height, maxFee: .zero,
            gasLimit: 0, feePayer: standing.payer,
            actions: (try? actions(.zero, standing.balance)) ?? [])
        let own = standing.keys.map(\.accountKey)
        if !account.isSigned(by: own, at: sender), account.recovery?.stopped == false,
            account.recovery?.authority?.signers?.isReached(by: own) == true
        {
            throw CommandError(
                "tx.signatures_missing",
                "the local keys can only sign for \(name) from "
                    + "\(WhenText.print(at: account.recovery?.atMs))",
                hint: "until then, use the account's current keys", exit: .refused)
        }
        let session =
            session(for: draft, of: account, among: own)
            ?? fallbackSession(for: draft, of: account, among: standing.keys)
        standing.parties.session = session?.accountKey
        let isShared = options.save != nil || standing.parties.choose(from: own, for: draft) == nil
        if options.valid != nil || isShared && options.file != nil {
            try await prolong(&standing, of: account, at: sender, after: height, status)
        }
        if session != nil || cancelled != nil { standing.reservation = nil }
        if let session { (standing.lane, standing.provenSequence) = (session.lane, nil) }
        if let cancelled {
            (standing.lane, standing.sequence) = (cancelled.lane, cancelled.sequence)
            // The ledger forgets a lane after this height, which would revive a longer-lived file.
            standing.validUntil = cancelled.validUntil
        } else if standing.reservation == nil {
            standing.sequence = try await sequence(
                of: sender, lane: standing.lane, proven: standing.provenSequence)
        }
        return standing
    }

    /// The keys of the home, less those of the account that `--key` does not name.
    private func keys(
        for account: AccountJSON, at address: Address, named name: String
    ) throws -> [KeyEntry] {
        let all = try keystore.readableEntries(preferring: name)
        guard let list = options.signingKeys else { return all }
        func isOfAccount(_ entry: KeyEntry) -> Bool {
            account.isSigned(by: [entry.accountKey], at: address)
        }
        let named = try list.split(separator: ",").map { try keystore.entry(String($0)) }
        if let stranger = named.first(where: { !isOfAccount($0) }) {
            throw CommandError(
                "tx.wrong_signers", "the key \(stranger.name) is not a signer of \(name)",
                hint: "`\(NextCommand.text(["account", "show", name]))` lists the keys that do; "
                    + "a session key may have expired or been revoked")
        }
        return named + all.filter { !isOfAccount($0) }
    }

    /// The session key that signs where the home cannot act as the account's signers: one that may
    /// do this, or else any, so that the node says what it may not.
    private func session(
        for draft: Transaction, of account: AccountJSON, among keys: [AccountKey]
    ) -> SessionJSON? {
        let parties = Parties(sender: account.authority.signers)
        let hasOwnKey = parties.hasOwnKey(among: keys, for: draft)
        guard !hasOwnKey || options.file == nil else { return nil }
        let sessions = account.sessions ?? []
        return parties.session(among: sessions, keys, for: draft)
            ?? (hasOwnKey || options.file != nil
                ? nil : sessions.first { $0.accountKey.map(keys.contains) == true })
    }

    /// An absent agent must not block a session key that may sign this.
    private func fallbackSession(
        for draft: Transaction, of account: AccountJSON, among keys: [KeyEntry]
    ) -> SessionJSON? {
        guard account.sessions?.contains(where: { $0.permits(draft) }) == true else { return nil }
        let usable = keys.filter(\.isAvailable).map(\.accountKey)
        return session(for: draft, of: account, among: usable).flatMap {
            $0.permits(draft) ? $0 : nil
        }
    }

    /// Gives a file the time to go from signer to signer, and a lane of its own.
    private func prolong(
        _ standing: inout Standing, of account: AccountJSON, at address: Address,
        after height: Height, _ status: StatusJSON
    ) async throws {
        let version = try await client.get(Routes.upgrade).version
        let now = max(.now, try await chain.now(client))
        let most = Limits.laneValidityHeightsMax(Revision(version: version) ?? .newest)
        let span = try DurationHint.parse(options.valid ?? "7d", "--valid")
        var blocks = chain.blocks(in: span)
        if chain.revision.checksPreconditions {
            standing.expiresAt = now.advanced(by: span)
            // The height must not end it first, even if the node lags a little.
            blocks = blocks.advanced(clampingBy: Self.validityHeights.lowerBound)
        }
        // Under the first rules a lane lives for hours, which is too short for people.
        if options.valid == nil, version != Revision.one.version { blocks = min(blocks, most) }
        standing.validUntil = height.advanced(by: blocks)
        // The ledger lets only a transaction of lane 0 be valid for longer.
        guard blocks <= most else { return }
        let live = try await liveLanes(of: address)
        let outstanding = SavedLanes(of: address, chain, home: options.client.home)
            .outstanding(beside: live, at: status)
        let slot = LaneChoice(
            for: height...standing.validUntil, live: live, saved: outstanding,
            sessions: (account.sessions ?? []).map(\.lane),
            path: options.file.flatMap(SavedLanes.absolutePath))
        // A transaction that is sent now cannot wait for a file, so it stays in lane 0.
        guard slot.warning == nil || options.file != nil else { return }
        var warnings = slot.warning.map { [$0] } ?? []
        let left = slot.validUntil.lowered(by: height.value).value
        if slot.validUntil < standing.validUntil, left < chain.blocks(in: span) {
            let end = now.advanced(by: left * chain.parameters.blockInterval)
            standing.expiresAt = standing.expiresAt.map { min($0, end) }
            warnings.append("the file expires early, with its lane, on \(WhenText.time(end))")
        }
        (standing.lane, standing.sequence) = (slot.lane, slot.sequence)
        (standing.validUntil, standing.provenSequence) = (slot.validUntil, nil)
        standing.reservation = (outstanding, warnings)
    }

    package func liveLanes(of account: Address) async throws -> [LaneJSON] {
        try await client.list(Routes.lanes, chain.text(account), limit: Limits.allLanesMax)
            .map(\.value)
    }

    /// No node knows of the files that wait for signatures, so each takes a free lane by chance.
    package static func freeLane(beside taken: [UInt16]) -> UInt16 {
        let taken = Set(taken)
        return (1...UInt16.max).filter { !taken.contains($0) }.randomElement() ?? 1
    }

    /// Another transaction has taken the sequence meanwhile.
    func moveOn(_ plan: inout TransactionPlan) async throws {
        guard cancelled == nil else {
            throw CommandError(
                "tx.sequence_taken", "it was submitted before it could be cancelled or replaced",
                hint: "if it is still pending, a higher --fee may replace it")
        }
        let old = plan.transaction
        plan.provenSequence = nil
        plan.transaction.sequence = try await sequence(of: old.sender, lane: old.lane, proven: nil)
        guard isUrgent, old.lane == 0 else { return }
        var lean = plan
        try await outbid(&plan)
        guard plan.neededGas < old.gasLimit, try !isWithinBudget(plan) else { return }
        // Without spare gas, the same fee buys a higher price.
        lean.transaction.gasLimit = lean.neededGas
        try await outbid(&lean)
        plan = lean
    }

    /// Offers what it takes to replace the transaction that waits with the same sequence.
    private func outbid(_ plan: inout TransactionPlan) async throws {
        let underpriced = "pool.replacement_underpriced"
        plan.feeToReplace = nil
        guard let pool = try await client.simulate(plan.transaction).unmarked(.ledgerChecksIt).pool
        else {
            // The first dry run offered the minimum price, and this offer already suffices.
            plan.replaces = plan.simulation.pool?.code == underpriced
            return
        }
        guard pool.code == underpriced, let fee = pool.leastFee else { return }
        guard options.fee == nil else {
            plan.feeToReplace = fee
            return
        }
        // From the minimum fee, so that neither repeated raises nor a false dry run inflate it.
        let gas = min(plan.transaction.gasLimit, Self.outbidGasMax)
        let least = try FeeOffer(named: nil, floor: chain.parameters.priceFloor).fee(
            forGas: gas, chain.text)
        let most = least.value.multipliedReportingOverflow(by: Self.outbidFactor)
        guard !most.overflow, fee.value > most.partialValue else {
            plan.replaces = true
            return try plan.offer(fee)
        }
        // Only the same lane cancels a file, so the node's refusal has to stand.
        guard cancelled == nil else { return }
        // The thief offers what he need not pay, or what is not his: the owner goes around him.
        let sender = plan.transaction.sender
        let sessions = try await client.unverified(Routes.account, chain.text(sender)).unmarked(
            .ledgerChecksIt
        ).sessions
        let taken = try await liveLanes(of: sender).map(\.lane) + (sessions ?? []).map(\.lane)
        var beside = plan.transaction
        (beside.lane, beside.sequence) = (Self.freeLane(beside: taken), 0)
        let trial = try await client.simulate(beside).unmarked(.ledgerChecksIt)
        guard trial.code == "ok", trial.pool == nil else {
            throw CommandError(
                pool.code,
                "a pending transaction with a high fee holds this sequence, and no lane is "
                    + "free",
                hint: "try again in a few blocks, or replace it with --fee "
                    + AmountText.number(fee, decimals: chain.decimals) + chain.symbol,
                exit: .refused)
        }
        plan.transaction = beside
    }
}

extension UInt64 {
    /// The sum, or the greatest number.
    package func advanced(clampingBy other: UInt64) -> UInt64 {
        let (sum, overflow) = addingReportingOverflow(other)
        return overflow ? .max : sum
    }
}
