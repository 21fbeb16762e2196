import API
import Chain
import Cryptography
import Ledger
import Terminal
import Texts

/// A transaction that was built and tried, before anybody signs it.
struct TransactionPlan {
    /// The actions of a transaction, for the highest fee that it may have and the sender's balance.
    typealias Actions = (_ maxFee: Amount, _ balance: Amount) throws -> [Action]

    /// The name of the sender's first key, or its address.
    let sender: String
    var transaction: Transaction
    let simulation: Answered<SimulationJSON>
    let balance: Amount
    let actions: Actions
    /// Who signs for the sender; its first key as long as the node was not asked.
    var authority = AuthorityJSON.unsigned

    /// Whether the node's pool would not take it at the least price.
    var isUnwelcome: Bool { simulation.pool != nil }

    /// Offers another fee, which may leave less for the actions.
    mutating func offer(_ fee: Amount) throws {
        transaction.maxFee = fee
        transaction.actions = try actions(fee, balance)
    }
}

/// Builds transactions and tries them on the node.
struct TransactionPlanner {
    /// How far ahead a transaction stays valid: what a lost one can still do ends soon.
    ///
    /// Chosen by chance: two processes that send the same at once must not make the same bytes, or
    /// both would wait for one transaction.
    private static let validityHeights: ClosedRange<UInt64> = 1_000...9_999
    /// Another process may take the same sequence between the question and the answer.
    static let attemptsMax = 50
    static let takenSequence: Set = ["tx.sequence_too_low", "pool.replacement_underpriced"]

    let options: WriteOptions
    let client: Client
    let chain: ChainInfo
    /// What the home knows without a question.
    let last: LastTransaction?

    /// What an account's next transaction has to follow.
    private struct Standing {
        var sequence: UInt64
        let balance: Amount
        var validUntil: Height
        var lane: UInt16 = 0
        var authority = AuthorityJSON.unsigned

        init(sequence: UInt64, balance: Amount, after height: Height, blocks: UInt64 = 0) {
            let validity = TransactionPlanner.validityHeights
            self.sequence = sequence
            self.balance = balance
            let least = min(validity.lowerBound + blocks, validity.upperBound)
            validUntil = height.advanced(by: .random(in: least...validity.upperBound))
        }
    }

    /// A sequence may be used up between the question for it and the dry run.
    ///
    /// - Throws: also `LastTransaction.Outdated`.
    func plan(
        _ actions: @escaping TransactionPlan.Actions, of sender: Address, named name: String
    ) async throws -> TransactionPlan {
        var trial = GasTrial(most: chain.parameters.blockGasLimit)
        if let last {
            let standing = Standing(
                sequence: last.nextSequence, balance: .zero, after: last.height,
                blocks: last.blocks(chain))
            let plan = try? await plan(actions, sender, name, standing, trialGas: trial.limit)
            // A node of release 0.1 does not say whether another one waits with this sequence.
            guard let plan, plan.simulation.json["pool"]?.isNull == true else {
                throw LastTransaction.Outdated()
            }
            return plan
        }
        var shortage: CommandError?
        for _ in 1..<TransactionPlanner.attemptsMax {
            do {
                return try await plan(actions, sender, name, trialGas: trial.limit)
            } catch let error as CommandError {
                if GasTrial.shortOfFunds.contains(error.code) {
                    shortage = error
                    guard trial.isTooDear() else { throw error }
                } else if GasTrial.shortOfGas.contains(error.code) {
                    // More gas was tried before, and it was the money that did not suffice.
                    guard trial.isTooLittle() else { throw shortage ?? error }
                } else if !TransactionPlanner.takenSequence.contains(error.code) {
                    throw error
                }
            }
        }
        return try await plan(actions, sender, name, trialGas: trial.limit)
    }

    private func plan(
        _ actions: @escaping TransactionPlan.Actions, _ sender: Address, _ name: String,
        _ known: Standing? = nil, trialGas: UInt64
    ) async throws -> TransactionPlan {
        let standing: Standing
        if let known { standing = known } else { standing = try await self.standing(of: sender) }
        // The dry run asks for the floor of the price, whatever is offered later.
        let trialFee = try FeeOffer(named: nil, floor: chain.parameters.priceFloor)
            .fee(forGas: trialGas, chain.text)
        let transaction = Transaction(
            chainID: chain.chainID, sender: sender, sequence: standing.sequence,
            lane: standing.lane, validUntil: standing.validUntil, maxFee: trialFee,
            gasLimit: trialGas, actions: try actions(trialFee, standing.balance),
            memo: Array(options.memo.utf8))
        let simulation = try await client.simulate(transaction)
        guard simulation.code == "ok" else {
            throw NameBook(chain, home: options.client.home).relabel(
                CommandError(
                    simulation.code,
                    simulation.code == "gov.mixed_topics"
                        ? Self.topics(of: transaction.actions, chain.parameters)
                        : await message(of: simulation.value),
                    hint: (simulation.hint.map { $0 + " " } ?? "") + "Nothing was sent.",
                    exit: .failed))
        }
        var plan = TransactionPlan(
            sender: name, transaction: transaction, simulation: simulation,
            balance: standing.balance, actions: actions, authority: standing.authority)
        plan.transaction.gasLimit = min(
            GasTrial.limit(simulated: simulation.gasUsed.value, of: transaction.actions),
            chain.parameters.blockGasLimit)
        let offer = try await offer(isFull: plan.isUnwelcome)
        try plan.offer(try offer.fee(forGas: plan.transaction.gasLimit, chain.text))
        if options.dryRun, plan.isUnwelcome { try await checkPool(for: plan.transaction) }
        return plan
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
        return "The actions are of more than one topic: \(parts.joined(separator: ", "))."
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
        guard let pool = try await client.simulate(transaction).pool else { return }
        throw CommandError(
            printable(pool.code), printable(pool.error),
            hint: (pool.hint.map { printable($0) + " " } ?? "") + "Nothing was sent.",
            // As if it had been sent.
            exit: pool.code == "pool.full" ? .notReached : .failed)
    }

    /// What gets into the node's pool now, unless the person named a fee.
    ///
    /// - Parameter isFull: whether the pool may ask for more than the least price.
    func offer(isNamed: Bool = true, isFull: Bool) async throws -> FeeOffer {
        let named = isNamed ? try options.fee.map { try chain.amount($0, "--fee") } : nil
        let mempool = isFull ? try await client.get(Routes.mempool).value : nil
        return FeeOffer(named: named, floor: chain.parameters.priceFloor, mempool: mempool)
    }

    /// Asks for the account and the height at the same time.
    private func standing(of sender: Address) async throws -> Standing {
        let client = client
        async let status = client.get(Routes.status)
        let account = try await client.trusting.get(Routes.account, chain.text(sender))
        var standing = Standing(
            sequence: account.pendingSequence.value,
            balance: account.balances.first { $0.asset == .native }?.amount ?? .zero,
            after: try await status.height)
        standing.authority = account.authority
        guard let valid = options.valid else { return standing }
        let blocks = chain.blocks(in: try DurationHint.parse(valid, "--valid"))
        standing.validUntil = try await status.height.advanced(by: blocks)
        // The ledger lets only a transaction of lane 0 be valid for longer.
        guard blocks <= Limits.laneValidityHeightsMax else { return standing }
        let live = try await client.trusting.list(
            Routes.lanes, chain.text(sender), limit: Limits.lanesPerAccountMax)
        (standing.lane, standing.sequence) = Self.lane(beside: live.map(\.value))
        return standing
    }

    /// No node knows of the files that wait for signatures, so each takes a free lane by chance.
    /// An account that may open no more goes on in the lane that lives longest.
    private static func lane(beside live: [LaneJSON]) -> (number: UInt16, sequence: UInt64) {
        if live.count >= Limits.lanesPerAccountMax,
            let last = live.max(by: { $0.validUntil < $1.validUntil })
        {
            return (last.lane, last.pendingSequence.value)
        }
        let taken = Set(live.map(\.lane))
        return ((1...UInt16.max).filter { !taken.contains($0) }.randomElement() ?? 1, 0)
    }

    /// The next free sequence of the account, with what waits in the node's mempool counted.
    func sequence(of sender: Address) async throws -> UInt64 {
        try await client.trusting.get(Routes.account, chain.text(sender))
            .pendingSequence.value
    }
}

extension UInt64 {
    /// The sum, or the greatest number.
    func advanced(clampingBy other: UInt64) -> UInt64 {
        let (sum, overflow) = addingReportingOverflow(other)
        return overflow ? .max : sum
    }
}
