import Chain
import Codec
import Cryptography
import Ledger
import StateTree

// The `ledger` fuzz target's histories: full blocks on top of a chain that uses every feature.
extension RandomHistory {
    /// For a while, most actions are of a few kinds and repeat a few choices of sender and object,
    /// with other numbers. Many bugs show only when a record changes for the second time.
    private struct Theme {
        let kinds: [ActionType]
        let seeds: [UInt64]

        init(_ generator: Generator) {
            kinds = generator.relatedKinds()
            seeds = (0..<4).map { _ in generator.dice.next() }
        }
    }

    /// A chain on which nearly every action has succeeded, and every decision was proposed.
    static func prepared(_ revision: Revision, kind: ChainKind) throws(AuditFailure)
        -> RandomHistory
    {
        var history = RandomHistory(revision, kind: kind, exitPeriod: 2)
        try history.prepare()
        return history
    }

    mutating func prepare() throws(AuditFailure) {
        let dice = Dice(seed: 1)
        // These would leave later steps less to do.
        let actions = ActionType.ofAccounts.filter {
            ![.leaveValidator, .closeStream, .cancelProposal, .resign].contains($0)
        }
        let decisions = DecisionKind.allCases.filter {
            ![.pause, .setParameter, .upgrade].contains($0)
        }
        for (account, validator) in zip(Community.dormant, Community.operators) {
            let stake = Amount(1_000 * Community.token)
            let gift = Action.transfer(to: account, asset: .native, amount: Amount(2 * stake.value))
            let exit: [Action] = [
                .staking(.delegate(validator: validator, amount: stake)),
                .staking(.undelegate(from: .pool(validator), amount: .all)),
            ]
            try append(
                [
                    chain.transaction([gift], from: validator),
                    chain.transaction(exit, from: account),
                ].map { chain.signed($0) })
        }
        for _ in 0..<32 { try append(ticks: 4) }
        try holdElection(dice)
        for kind in actions { try perform(.act(kind), dice) }
        try append(evidence: chain.doubleSigning(by: 0))
        for kind in decisions + [.stream, .budget, .grant, .vesting] {
            let last = GovernanceQueries.lastProposal(over: chain.state)
            for _ in 0..<3 where GovernanceQueries.lastProposal(over: chain.state) == last {
                try perform(.propose(kind), dice)
            }
            try append()
            try append(ballots(dice))
            try append(ticks: 15)
        }
        for kind in actions + [.createInvitation, .createInvitation, .openMotion, .openMotion] {
            try perform(.act(kind), dice)
        }
    }

    /// Elects a board, so that later decisions can fund it and seat it again.
    private mutating func holdElection(_ dice: Dice) throws(AuditFailure) {
        guard chain.parameters.revision.hasCommittees else { return }
        let (id, base) = (
            GovernanceQueries.lastProposal(over: chain.state).advanced(by: 1),
            chain.parameters.depositBase
        )
        let plan = ElectionPlan(name: "board", seats: 3, threshold: 2)
        let draft = ProposalDraft(
            title: "t", body: "", decisions: [.committee(.elect(plan))],
            deposit: Amount(3 * base.value))
        let proposal = CommunityAction.propose(
            ProposalSubmission(draft), discussion: chain.parameters.row(.text).period)
        let all =
            [chain.transaction([.community(proposal)], from: Community.operators[0])]
            + Community.members.map {
                chain.transaction([.committee(.stand(id, deposit: base))], from: $0)
            }
        try append(all.map { chain.signed($0) })
        try perform(.act(.withdrawCandidacy), dice)
        for ticks: UInt64 in [120, 1] { try append(ticks: ticks) }
        try append(ballots(dice))
    }

    /// Passes an upgrade to the newest version under mainnet rules. It activates one to two epochs
    /// later, so that the next steps leave open votes and waiting stake for it.
    mutating func scheduleUpgrade() throws(AuditFailure) {
        let first = chain.instance.epoch.advanced(by: 2)
        let plan = UpgradePlan(
            name: "next", version: Revision.newest.version, firstEpoch: first,
            lastEpoch: first.advanced(by: 100))
        let kind = try? GovernanceQueries.classify([.upgrade(plan)], over: chain.state)
        let draft = ProposalDraft(
            title: "t", body: "", decisions: [.upgrade(plan)],
            deposit: kind?.requiredDeposit ?? .zero)
        let richest = Community.accounts.max {
            Queries.balance(of: $0, over: chain.state) < Queries.balance(of: $1, over: chain.state)
        }
        let submission = chain.transaction(
            [.submitProposal(draft)], from: richest ?? Community.members[0])
        try append([chain.signed(submission)])
        let ballot = GovernanceQueries.proposals(limit: 1, over: chain.state).map(
            \.proposal.approval)
        try append()
        try append(Community.accounts.map { chain.signed(chain.transaction(ballot, from: $0)) })
        // The voting period and the timelock. Other proposals may be due in the same block.
        for ticks: UInt64 in [112, 56, 1, 1] { try append(ticks: ticks) }
        try chain.require(
            Queries.scheduledUpgrade(over: chain.state)?.plan == plan, "the upgrade did not pass")
    }

    /// Like `run`, with dozens of transactions in each step.
    ///
    /// - Parameter focus: selects the accounts and features that most transactions involve.
    mutating func runCrowded(_ program: [UInt8], focus: UInt64) throws(AuditFailure) {
        let setup = Generator(chain: chain, dice: Dice(seed: focus))
        var theme = Theme(setup)
        for start in stride(from: 0, to: program.count, by: Self.stepBytes) {
            let dice = Dice(
                seed: program[start...].prefix(Self.stepBytes).reduce(0) { $0 << 8 | UInt64($1) })
            try perform(Self.steps[Int(program[start]) % Self.steps.count], dice)
            if dice.oneIn(12) { theme = Theme(setup) }
            let transactions = try crowd(dice, theme)
            try append(transactions, ticks: dice.pick([1, 1, 1, 2, 10]))
            try chain.auditRecords()
        }
        // Whatever is queued now falls due.
        for _ in 0..<min(24, program.count / Self.stepBytes) { try append(ticks: 40) }
        try chain.auditRecords()
    }

    private mutating func crowd(_ dice: Dice, _ theme: Theme)
        throws(AuditFailure) -> [SignedTransaction]
    {
        let book = AddressBook(chain)
        let everyone =
            Community.accounts + Community.newcomers[..<2]
            + (book.multisigs + Community.members).prefix(3)
        let generator = Generator(
            chain: chain, dice: dice, actors: everyone, addressBook: book
        )
        let kinds = dice.pick([
            theme.kinds, ActionType.ofAccounts,
            [.setMembers, .payFromStream, .castBallot, .undelegate],
        ])
        // First in the block, where the motion's ID is predictable.
        var all =
            try dice.oneIn(4) ? generator.contestedMotion() : passage(dice.pick(kinds), generator)
        if dice.oneIn(2) { all += ballots(dice) }
        // Streams and elections come only from proposals, and many actions need one.
        let needed: [DecisionKind] = [.stream, .budget, .grant, .vesting, .electCommittee]
        let proposal = generator.propose(dice.pick(dice.oneIn(2) ? DecisionKind.allCases : needed))
        if let signed = generator.transaction(proposal, from: generator.account()) {
            all.append(signed)
        }
        for move in (0..<3).map({ _ in generator.stand() }) {
            all.append(chain.signed(chain.transaction([move.action], from: move.sender)))
        }
        all += topUps(everyone)
        for _ in 0..<8 {
            let grown = try simulateSome(generator)
            if dice.oneIn(2) { all.append(chain.signed(grown)) }
        }
        if dice.oneIn(8) {
            all.append(
                chain.signed(
                    chain.transaction(generator.randomContract(), from: generator.account())))
        }
        for index in 0..<64 {
            let similar = Generator(
                chain: chain, dice: Dice(seed: dice.pick(theme.seeds), noise: dice),
                actors: everyone, addressBook: book)
            let move =
                index % 3 == 0
                ? generator.action(dice.pick(ActionType.ofAccounts))
                : similar.action(dice.pick(theme.kinds))
            if let signed = generator.transaction(move.action, from: move.sender) {
                all.append(signed)
            }
        }
        all.removeAll { Community.dormant.contains($0.transaction.sender) && !dice.oneIn(30) }
        return sequenced(
            all.filter { !$0.transaction.actions.contains(where: \.isDisabling) || dice.oneIn(30) })
    }

    /// The richest account funds the poor, so that emptied accounts return to the game.
    private func topUps(_ accounts: [Address]) -> [SignedTransaction] {
        let balances = accounts.map { ($0, Queries.balance(of: $0, over: chain.state).value) }
        guard let (richest, most) = balances.max(by: { $0.1 < $1.1 }),
            chain.head.height.value % 8 < 2
        else { return [] }
        let transfers = balances.filter { $0.1 < most / 100 }.prefix(8).map {
            Action.transfer(to: $0.0, asset: .native, amount: Amount(most / 16))
        }
        return [chain.signed(chain.transaction(transfers, from: richest))]
    }

    private mutating func simulateSome(_ generator: Generator) throws(AuditFailure) -> Transaction {
        do {
            return try generator.grownTransaction { transaction in
                do {
                    let failure = try chain.simulate(transaction).failure
                    simulatedCount += 1
                    return failure == nil
                } catch is Rejection {
                    return nil
                }
            }
        } catch {
            throw AuditFailure(description: "a simulation broke an invariant: \(error)")
        }
    }

    /// Renumbers each lane, because all were drawn for the same state. Fixture signatures stay
    /// valid.
    func sequenced(_ all: [SignedTransaction]) -> [SignedTransaction] {
        let rules = Rules(over: chain.state)
        var counts: [Address: [UInt16: UInt64]] = [:]
        return all.compactMap { signed in
            var transaction = signed.transaction
            let next = try? Ledger.admit(
                signed, at: chain.head.height.advanced(by: 1), time: chain.head.timestamp,
                over: chain.state, rules: rules)
            transaction.sequence &+= counts[transaction.sender]?[transaction.lane] ?? 0
            if next == signed.transaction.sequence {
                counts[transaction.sender, default: [:]][transaction.lane, default: 0] += 1
            }
            return try? SignedTransaction(
                decoding: SignedTransaction(transaction: transaction, signatures: signed.signatures)
                    .encoded())
        }
    }
}

extension Action {
    /// Whether its success would make many later actions fail at their first check.
    fileprivate var isDisabling: Bool {
        let decisions = proposalDraft?.decisions.map(DecisionKind.init) ?? []
        return ActionType(self) == .leaveValidator || decisions.contains(.pause)
    }
}
