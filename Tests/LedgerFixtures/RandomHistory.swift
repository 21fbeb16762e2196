import Chain
import Codec
import Cryptography
import Ledger

/// Drives a chain through random transactions, votes, downtime and double-signing, and audits it
/// after every block.
///
/// A program is a list of steps. Each step has its own seed, so a fuzzer can change or move one
/// step without scrambling those after it.
struct RandomHistory {
    enum Step {
        case act(ActionType)
        case propose(DecisionKind)
        case voteTogether, passMotion, wait, doubleSign, toggleDowntime
    }

    /// One byte selects the step and the others seed it.
    static let stepBytes = 4

    static let steps: [Step] =
        ActionType.ofAccounts.map(Step.act) + DecisionKind.allCases.map(Step.propose)
        + repeatElement(.voteTogether, count: 10) + [.wait, .wait, .doubleSign, .toggleDowntime]
        + repeatElement(.passMotion, count: 3)

    var chain: AuditedChain
    private(set) var executedCount = 0
    var simulatedCount = 0
    private(set) var succeededActions: Set<ActionType> = []
    private(set) var failedActions: Set<ActionType> = []
    private(set) var executedDecisions: Set<DecisionKind> = []
    /// The part of `succeededActions` that committees performed.
    private(set) var succeededInMotions: Set<ActionType> = []
    /// By content hash, because the ledger drops an executed motion's actions.
    private var motions: [Digest: [ActionType]] = [:]

    /// - Parameter exitPeriod: in epochs. With mainnet's 24, no stake matures in a short history.
    init(_ revision: Revision, kind: ChainKind, exitPeriod: UInt64? = nil) {
        var parameters = Parameters(kind: kind)
        if let exitPeriod { try? parameters.set(.general(.exitPeriod), to: .integer(exitPeriod)) }
        try? parameters.set(.general(.epochLength), to: .integer(16))
        if kind != .development {
            // Without the cap on chain time, so that votes of days can end.
            parameters = parameters.rehearsal
        } else {
            // Leave time to cancel a queued proposal.
            try? parameters.set(.track(.constitution, .delay), to: .integer(40_000))
        }
        chain = AuditedChain(Community.genesis(revision, parameters))
    }

    static func program(seed: UInt64, steps count: Int) -> [UInt8] {
        let dice = Dice(seed: seed)
        return (0..<count).flatMap { _ in
            [UInt8(dice.below(steps.count))] + (1..<stepBytes).map { _ in UInt8(dice.below(256)) }
        }
    }

    mutating func run(_ program: [UInt8]) throws(AuditFailure) {
        for start in stride(from: 0, to: program.count, by: Self.stepBytes) {
            let seed = program[start...].prefix(Self.stepBytes).reduce(0) { $0 << 8 | UInt64($1) }
            try perform(Self.steps[Int(program[start]) % Self.steps.count], Dice(seed: seed))
        }
    }

    mutating func perform(_ step: Step, _ dice: Dice) throws(AuditFailure) {
        let seat = UInt16(dice.below(chain.instance.validators.count))
        switch step {
        case .act(.executeProposal) where chain.genesis.revision.limitsEveryAsset && dice.oneIn(8):
            try overspendAndRetry(dice)
        case .act(let kind) where kind.needsMotion && !dice.oneIn(4): try passMotion(kind, dice)
        case .passMotion: try passMotion(dice.pick(ActionType.ofAccounts), dice)
        case .act(let kind): try append(draw(dice) { $0.action(kind) })
        case .propose(let kind):
            try append(draw(dice) { ($0.account(), $0.propose(kind)) })
            if kind == .electCommittee {
                try append(sequenced((0..<4).flatMap { _ in draw(dice) { $0.stand() } }))
            }
        case .voteTogether: try append(ballots(dice))
        case .wait: try append(ticks: dice.pick([5, 10, 20, 200]))
        case .doubleSign: try append(evidence: dice.oneIn(3) ? chain.doubleSigning(by: seat) : [])
        case .toggleDowntime: chain.absentSeat = chain.absentSeat == nil ? seat : nil
        }
    }

    /// Random steps almost never cure a failed execution. Here the outflow limit of a new token
    /// admits only one of two spends, until the treasury receives more of it.
    private mutating func overspendAndRetry(_ dice: Dice) throws(AuditFailure) {
        let (member, treasury) = (dice.pick(Community.members), ModuleAccounts.treasury)
        let create = TokenAction.create(
            name: "Chips", Asset(symbol: "chip", decimals: 0), minter: nil, supply: Amount(900))
        try append([chain.signed(chain.transaction([.token(create)], from: member))])
        let asset: AssetID = State(over: chain.state).read(.assets(.lastAsset)) ?? .native
        let gift = Action.transfer(to: treasury, asset: asset, amount: Amount(300))
        let payment = TreasuryPayment(recipient: member, asset: asset, amount: Amount(100))
        let spend = [Decision.spend(TreasurySpend(payments: [payment]))]
        let deposit = try? GovernanceQueries.classify(spend, over: chain.state).requiredDeposit
        let submit = Action.submitProposal(
            ProposalDraft(title: "t", body: "", decisions: spend, deposit: deposit ?? .zero))
        try append([chain.signed(chain.transaction([gift, submit, submit], from: member))])
        try append()
        try append(ballots(dice))
        for ticks: UInt64 in [50, 90, 1] { try append(ticks: ticks) }
        let retry = Action.executeProposal(GovernanceQueries.lastProposal(over: chain.state))
        try append([chain.signed(chain.transaction([gift, gift, retry], from: member))])
    }

    private mutating func passMotion(_ kind: ActionType, _ dice: Dice) throws(AuditFailure) {
        // Only an unused committee can dissolve.
        if kind == .dissolveCommittee { try perform(.act(.createCommittee), dice) }
        try append(sequenced(passage(kind, Generator(chain: chain, dice: dice))))
    }

    /// Draws a few motions, and passes the first whose dry run succeeds, or else the last.
    func passage(_ kind: ActionType, _ generator: Generator) throws(AuditFailure)
        -> [SignedTransaction]
    {
        for attempt in 1...3 {
            let (content, author) = generator.motion(kind)
            // Nothing else reaches a node's ledger.
            guard (try? MotionContent(decoding: content.encoded())) != nil else { continue }
            do {
                guard try chain.dryRun(content, by: author).failure == nil || attempt == 3 else {
                    continue
                }
            } catch {
                throw AuditFailure(description: "a motion's dry run broke an invariant: \(error)")
            }
            return generator.passage(of: content, by: author)
        }
        return []
    }

    private func draw(_ dice: Dice, _ move: (Generator) -> Generator.Move) -> [SignedTransaction] {
        let generator = Generator(chain: chain, dice: dice)
        return dice.list(upTo: 3) { move(generator) }
            .compactMap { generator.transaction($0.action, from: $0.sender) }
    }

    /// Everybody casts the same ballot on every new proposal. Random ballots would pass nothing.
    func ballots(_ dice: Dice) -> [SignedTransaction] {
        let open = GovernanceQueries.proposals(status: .voting, limit: 8, over: chain.state)
        let actions = open.filter { $0.proposal.vote?.ballots ?? 0 < 4 }.map {
            guard dice.oneIn(10) else { return $0.approval }
            let weights = BallotWeights(veto: 10_000)
            return Action.castBallot(
                BallotCast(
                    proposal: $0.proposal.id, contentHash: $0.proposal.contentHash, weights: weights
                ))
        }
        return Community.accounts.map { chain.signed(chain.transaction(actions, from: $0)) }
    }

    /// A tick is a fortieth of the initial voting period.
    mutating func append(
        _ transactions: [SignedTransaction] = [], evidence: [ReportedEvidence] = [],
        ticks: UInt64 = 1
    ) throws(AuditFailure) {
        let tick = chain.genesis.parameters.row(.text).period / 40
        let executed = try chain.append(transactions, evidence: evidence, after: ticks * tick)
        try chain.audit()
        if chain.genesis.revision >= .three { try chain.auditEndings(in: executed) }
        executedCount += executed.execution.receipts.count
        for (signed, receipt) in zip(executed.block.body.transactions, executed.execution.receipts)
        {
            let kinds = signed.transaction.actions.map(ActionType.init)
            if receipt.status.isOK {
                succeededActions.formUnion(kinds)
                recordMotions(in: signed.transaction)
            } else {
                failedActions.formUnion(kinds)
            }
        }
        for case .governance(.statusChanged(let id, .executed)) in executed.events {
            guard let view = GovernanceQueries.proposal(id, over: chain.state),
                let content = view.content
            else { continue }
            let decisions = content.options.split(content.decisions)[Int(view.proposal.winner ?? 0)]
            executedDecisions.formUnion(decisions.map(DecisionKind.init))
        }
    }

    private mutating func recordMotions(in transaction: Transaction) {
        for case .committee(.open(let content, _)) in transaction.actions {
            motions[content.hash] = content.actions.map(ActionType.init)
        }
        for case .committee(.execute(_, let hash)) in transaction.actions {
            succeededInMotions.formUnion(motions[hash] ?? [])
            succeededActions.formUnion(motions[hash] ?? [])
        }
    }
}
