import Chain

/// Proposals, money and pauses by the words of <doc:Governance>, recomputed from lists: what
/// accounts ask for is accepted or refused here, and `LifeModel+Blocks` does what blocks do by
/// themselves.
struct LifeModel {
    let revision: Revision
    /// How long stake must have been there to vote.
    let warmUp: Int
    let powers: [Int]
    /// Whether half of all stake was slashed before, and waits.
    let hasEscrow: Bool
    let start: Int
    var now: Int
    var height: Int
    var proposals: [ModelProposal] = []
    var balances: [Int]
    var outsider: Int
    var treasury: Int
    var paid = 0
    var burned = 0
    /// When pauses end; and as the transactions of this block feel them.
    var pauses: [PausableModule: Int] = [:]
    var felt: [PausableModule: Int] = [:]
    /// How long the opening delay has been suspended so far.
    var suspended = 0
    var commissionFloor = 0
    var minDelegation = 1_000_000
    var returnedUntil: Int?
    var returnClaims: Set<Int> = []
    var outflow = 0
    /// The part of `outflow` that small and medium spends took.
    var smallOutflow = 0
    /// On the row of the constitution.
    var greatestOutflow = 0
    /// Until when a passed cancellation holds each proposal.
    var holds: [Int: Int] = [:]
    /// Whether an epoch began while the treasury had something.
    var hasAverage = false
    /// When each epoch ended, and with which block.
    var epochEnds: [(time: Int, height: Int)] = []
    var epochStart: Int
    var integral = 0
    var roundHeight = 0
    /// Whose executions are tried again since the epoch began.
    var retries: [Int] = []
    var seen: Set<ModelEvent> = []

    /// The block that slashed half of all stake.
    static let slashHeight = 2

    init(
        powers: [Int], wealth: Int, treasury: Int, hasEscrow: Bool, start: Int, now: Int,
        height: Int, revision: Revision, warmUp: Int
    ) {
        self.revision = revision
        self.warmUp = warmUp
        self.powers = powers
        self.hasEscrow = hasEscrow
        self.start = start
        self.now = now
        self.height = height
        self.treasury = treasury
        balances = powers.map { _ in wealth }
        outsider = wealth
        epochStart = start
    }

    /// At the snapshot of a proposal.
    func total(_ proposal: ModelProposal) -> Int { proposal.scale * powers.reduce(0, +) }

    func passes(_ proposal: ModelProposal) -> Bool {
        passesInFull(proposal) || proposal.isSecondCall && passesReduced(proposal)
    }

    func passesReduced(_ proposal: ModelProposal) -> Bool {
        if case .spend = proposal.action, revision >= .seven { return false }
        guard revision >= .three, ![.fast, .pause, .greatest].contains(proposal.row),
            proposal.action != .giveBack, proposal.isSecondCall || proposal.reopenedFrom == nil
        else { return false }
        if revision >= .four, ![.text, .small, .medium].contains(proposal.row) { return false }
        let tally = proposal.tally(powers)
        return tally.yes > 0 && 900 * tally.yes >= proposal.row.quorum * total(proposal)
            && tally.yes >= 4 * (tally.no + tally.veto)
    }

    func passesInFull(_ proposal: ModelProposal) -> Bool {
        proposal.tally(powers).passes(proposal.row, total: total(proposal))
    }

    // MARK: Submission

    mutating func submit(
        _ action: ModelAction, _ conditions: [ModelCondition], by account: Int, deposit part: Int
    ) -> Bool {
        let row = ModelRow.of(action, treasury: treasury)
        guard part >= (row.required + 4) / 5, revision >= .two || part <= row.required,
            isWellFormed(action),
            conditions.allSatisfy(isWellFormed)
        else { return false }
        if case .spend(let amount) = action {
            guard amount > 0, amount <= treasury else { return false }
            guard !isLimited(amount, row) || mayWait(amount, row) else {
                if row == .greatest { seen.insert(.limitedAtTheTop) }
                return false
            }
        }
        var expected: Int?
        switch action {
        case .people: expected = commissionFloor
        case .parameter: expected = minDelegation
        case .text, .spend, .pause, .resume, .cancelQueued, .giveBack: break
        }
        var proposal = ModelProposal(
            proposer: account, action: action, conditions: conditions, expected: expected,
            phase: .collecting(until: now + 600_000), required: row.required, rank: row.rank,
            ballots: [[Int]](repeating: [], count: powers.count))
        take(part, from: account, for: &proposal)
        proposals.append(proposal)
        return true
    }

    private func isWellFormed(_ condition: ModelCondition) -> Bool {
        if case .executed(let index) = condition { return proposals.indices.contains(index) }
        return true
    }

    private func isWellFormed(_ action: ModelAction) -> Bool {
        switch action {
        case .text, .spend: true
        case .pause(_, let duration): duration >= 1 && duration <= 7 * 86_400_000
        case .resume(let module): pauses[module] != nil
        case .cancelQueued(let index):
            proposals.indices.contains(index) && isCancellable(index)
        case .people(let part): part <= 500
        case .parameter(let least): least >= 1
        case .giveBack: hasEscrow && returnedUntil == nil && now < start + 1 + 180_000
        }
    }

    private mutating func take(
        _ part: Int, from account: Int, for proposal: inout ModelProposal
    ) {
        balances[account] -= part
        proposal.records[account, default: 0] += part
        proposal.sum += part
        proposal.escrowed += part
        if case .collecting = proposal.phase, proposal.sum >= proposal.required {
            proposal.phase = .waiting(until: now + 60 * 86_400_000)
        }
        if proposal.records.count > 20 { seen.insert(.manyDepositors) }
    }

    mutating func deposit(_ amount: Int, to index: Int, by account: Int) -> Bool {
        let proposal = proposals[index]
        let isWaiting: Bool
        switch proposal.phase {
        case .collecting(let until) where now < until: isWaiting = false
        case .waiting where revision >= .two: isWaiting = true
        case .collecting, .waiting, .voting, .queued, .retried, .ended: return false
        }
        let missing = max(0, proposal.required - proposal.sum)
        let part = (proposal.required + 63) / 64
        var least = isWaiting ? part : min(missing, part)
        if proposal.records[account] == nil {
            let places = 64 - proposal.records.count
            guard places > 0 else { return false }
            let open = missing > 0 ? missing : proposal.sum
            least = max(least, (open + places - 1) / places)
        }
        guard amount >= least, amount > 0, revision >= .two || amount <= missing else {
            return false
        }
        if isWaiting { seen.insert(.outbidWhileWaiting) }
        var changed = proposal
        take(amount, from: account, for: &changed)
        proposals[index] = changed
        return true
    }

    // MARK: Votes

    mutating func vote(_ weights: [Int], on index: Int, by account: Int) -> Bool {
        guard proposals[index].phase == .voting, now < proposals[index].end,
            weights.reduce(0, +) == 10_000, powers[account] > 0
        else { return false }
        let hadProspects = passesReduced(proposals[index])
        proposals[index].ballots[account] = weights
        if proposals[index].ballotScale < proposals[index].scale { seen.insert(.ballotCapped) }
        let isPassing = passes(proposals[index])
        let isSunk = hadProspects && !isPassing && !passesReduced(proposals[index])
        guard isPassing != proposals[index].wasPassing || isSunk else { return true }
        proposals[index].wasPassing = isPassing
        if proposals[index].endsEarly, isPassing {
            proposals[index].end = now
            seen.insert(.endedEarly)
        } else if now >= proposals[index].end - proposals[index].row.confirm {
            let later = min(now + proposals[index].row.confirm, proposals[index].hardEnd)
            if later > proposals[index].end { seen.insert(.extended) }
            proposals[index].end = max(proposals[index].end, later)
        }
        return true
    }

    mutating func cancel(_ index: Int, by account: Int) -> Bool {
        let proposal = proposals[index]
        let isEarly: Bool
        switch proposal.phase {
        case .collecting, .waiting: isEarly = true
        case .voting: isEarly = now < proposal.firstEnd
        case .queued, .retried, .ended: isEarly = false
        }
        guard isEarly, account == proposal.proposer else { return false }
        if case .waiting = proposal.phase {} else { loseOwn(index) }
        seen.insert(
            proposal.reopenedFrom == nil ? .cancelledByProposer : .cancelledAfterReopening)
        end(index, .cancelled)
        if revision >= .three, proposal.phase == .voting, proposals[index].escrowed > 0 {
            penalize(index)
        }
        return true
    }

    mutating func petition(_ kind: PetitionKind, on index: Int, by account: Int) -> Bool {
        let proposal = proposals[index]
        guard case .queued(let eta) = proposal.phase, now < eta, powers[account] > 0,
            kind == .cancel
                || proposal.reopenedFrom == nil
                    && (revision < .three || proposal.rank != ModelRow.fast.rank)
        else { return false }
        guard proposal.signers[kind]?.contains(account) != true else {
            seen.insert(.signedTwice)
            return false
        }
        proposals[index].signers[kind, default: []].insert(account)
        let signed = powers.indices.filter { proposals[index].signers[kind]?.contains($0) == true }
        let sum = proposal.ballotScale * signed.map { powers[$0] }.reduce(0, +)
        let total = total(proposal)
        let yes = proposal.isSecondCall ? proposal.tally(powers).yes : .max
        switch kind {
        case .reopen where 10 * sum >= total || 4 * sum >= yes:
            proposals[index].phase = .voting
            proposals[index].end = now + 10_000
            proposals[index].hardEnd = now + 10_000 + 5 * proposal.row.confirm
            proposals[index].reopenedFrom = eta
            proposals[index].endsEarly = false
            seen.insert(.reopened)
        case .cancel where 3 * sum >= total || sum >= yes:
            seen.insert(.cancelledByPetition)
            end(index, .cancelled)
        case .reopen, .cancel: break
        }
        return true
    }

    // MARK: Money

    mutating func claim(_ index: Int, by account: Int) -> Bool {
        guard let part = proposals[index].records[account] else { return false }
        let payment: Int
        switch proposals[index].refund {
        case .held, .none: return false
        case .all: payment = part
        case .fourFifths: payment = part - (part + 4) / 5
        }
        proposals[index].records[account] = nil
        balances[account] += payment
        proposals[index].escrowed -= payment
        if proposals[index].records.isEmpty {
            // What rounding left.
            treasury += proposals[index].escrowed
            proposals[index].escrowed = 0
        }
        return true
    }

    mutating func transfer(by account: Int) -> Bool {
        if let until = felt[.transfers], now < until {
            seen.insert(.pauseFelt)
            return false
        }
        balances[account] -= 1
        outsider += 1
        return true
    }

    mutating func claimReturn(by account: Int) -> Bool {
        guard let until = returnedUntil, now < until, powers[account] > 0,
            returnClaims.insert(account).inserted
        else { return false }
        balances[account] += powers[account]
        seen.insert(.returnClaimed)
        return true
    }

    // MARK: Ends

    mutating func end(_ index: Int, _ status: ProposalStatus) {
        proposals[index].refund = .all
        proposals[index].phase = .ended(status)
    }

    mutating func loseOwn(_ index: Int) {
        if revision >= .four, case .collecting = proposals[index].phase,
            proposals[index].hasRaisedDeposit
        {
            seen.insert(.depositExcused)
            return
        }
        let own = proposals[index].records.removeValue(forKey: proposals[index].proposer) ?? 0
        treasury += own
        proposals[index].escrowed -= own
    }
}
