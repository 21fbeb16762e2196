import Chain

// What blocks do by themselves.
extension LifeModel {
    mutating func step(by milliseconds: Int, hasNewEpoch: Bool) {
        felt = pauses
        if hasNewEpoch { epochEnds.append((time: now, height: height)) }
        suspendDelay(during: milliseconds)
        now += milliseconds
        height += 1
        if hasNewEpoch { beginEpoch() }
        for (module, until) in pauses where until <= now {
            pauses[module] = nil
            seen.insert(.pauseEnded)
        }
        let all = proposals.indices
        for index in all.sorted(by: { (proposals[$0].end, $0) < (proposals[$1].end, $1) })
        where proposals[index].phase == .voting && proposals[index].end <= now {
            close(index)
        }
        for index in all { endDeposit(index) }
        for index in all {
            if case .retried(_, _, let until) = proposals[index].phase, until <= now {
                proposals[index].phase = .ended(.failed)
            }
        }
        openLines()
        execute()
    }

    /// The ledger adds a whole pause in advance; the model counts its time as it passes.
    private mutating func suspendDelay(during milliseconds: Int) {
        let ends = [PausableModule.transfers, .staking, .streams].compactMap { pauses[$0] }
        guard revision >= .four, isYoung, let end = ends.max() else { return }
        suspended += min(milliseconds, end - now)
        seen.insert(.delayExtended)
    }

    private mutating func beginEpoch() {
        integral += treasury * (now - epochStart)
        if treasury > 0 { hasAverage = true }
        epochStart = now
        roundHeight = height
        retries = proposals.indices.contains(where: isRetried) ? Array(proposals.indices) : []
    }

    /// Whether an epoch's start looks at it.
    private func isRetried(_ index: Int) -> Bool {
        if case .retried(let attempts, _, _) = proposals[index].phase { return attempts < 4 }
        return false
    }

    private mutating func endDeposit(_ index: Int) {
        switch proposals[index].phase {
        case .collecting(let until) where until <= now:
            loseOwn(index)
            end(index, .expired)
        case .waiting(let until) where until <= now: end(index, .expired)
        case .collecting, .waiting, .voting, .queued, .retried, .ended: break
        }
    }

    // MARK: Opening

    private func line(_ rank: Int) -> [Int] {
        proposals.indices.filter { index in
            guard case .waiting = proposals[index].phase else { return false }
            return proposals[index].rank == rank
        }.sorted { (-proposals[$0].sum, $0) < (-proposals[$1].sum, $1) }
    }

    private func openCount(_ rank: Int) -> Int {
        proposals.filter { $0.phase == .voting && $0.rank == rank }.count
    }

    private mutating func openLines() {
        var left = 4
        let first = revision >= .seven ? [ModelRow.fast.rank] : []
        for rank in first + (0..<ModelRow.rankCount).filter({ !first.contains($0) }) {
            let rows: [ModelRow] = [
                .text, .fast, .small, .medium, .large, .parameter, .people, .greatest,
            ]
            guard let places = rows.first(where: { $0.rank == rank })?.places else { continue }
            for index in line(rank) where isEarly(index) {
                seen.insert(
                    proposals[index].action == .giveBack ? .slashTooYoung : .tooYoungToSpend)
            }
            while left > 0, let first = line(rank).first(where: { !isEarly($0) }) {
                guard hasPlace(first, rank, places) else {
                    seen.insert(.placeWasTaken)
                    break
                }
                left -= 1
                open(first)
                if line(rank).contains(first) { break }
            }
        }
    }

    /// Each place beyond those of the row costs twice as much as the one before, in what the
    /// cheapest proposal in voting has deposited.
    private func hasPlace(_ index: Int, _ rank: Int, _ places: Int) -> Bool {
        let open = proposals.filter { $0.phase == .voting && $0.rank == rank }
        guard open.count >= places else { return true }
        guard revision >= .two, var price = open.map(\.sum).min() else { return false }
        for _ in places...open.count { price *= 2 }
        return proposals[index].sum >= price
    }

    /// The last block whose stake is old enough to vote now.
    private var snapshot: Int {
        guard warmUp > 0 else { return height - 1 }
        return epochEnds.last { $0.time <= now - warmUp }?.height ?? 0
    }

    private var isYoung: Bool {
        warmUp > 0 && epochEnds.first.map { now < $0.time + 2 * warmUp + suspended } ?? true
    }

    /// Whether those whose votes it is about would not vote, or those would who should not.
    private func isEarly(_ index: Int) -> Bool {
        guard revision >= .two else { return false }
        switch proposals[index].action {
        case .spend: return isYoung
        case .people: return revision >= .three && isYoung
        case .giveBack: return snapshot < LifeModel.slashHeight || revision >= .three && isYoung
        case .parameter: return revision >= .four && isYoung
        case .text, .pause, .resume, .cancelQueued: return false
        }
    }

    private mutating func open(_ index: Int) {
        let row = ModelRow.of(proposals[index].action, treasury: treasury)
        proposals[index].rank = row.rank
        guard row.required <= proposals[index].sum else {
            proposals[index].required = row.required
            proposals[index].phase = .collecting(until: now + 600_000)
            proposals[index].hasRaisedDeposit = true
            seen.insert(.depositRose)
            return
        }
        guard hasPlace(index, row.rank, row.places) else { return }
        if openCount(row.rank) >= row.places { seen.insert(.placeBought) }
        let isEarlyPoll = revision >= .six && proposals[index].action == .text && isYoung
        let snapshot = isEarlyPoll ? height - 1 : snapshot
        proposals[index].scale = hasEscrow && snapshot < LifeModel.slashHeight ? 2 : 1
        proposals[index].ballotScale = revision >= .four ? 1 : proposals[index].scale
        proposals[index].row = row
        proposals[index].endsEarly = row.endsEarly
        proposals[index].phase = .voting
        proposals[index].firstEnd = now + 20_000
        proposals[index].end = now + 20_000
        proposals[index].hardEnd = now + 20_000 + 5 * row.confirm
    }

    // MARK: Closing

    private mutating func close(_ index: Int) {
        let proposal = proposals[index]
        let tally = proposal.tally(powers)
        let total = total(proposal)
        let hasQuorum = tally.hasQuorum(proposal.row, total: total)
        let isVetoed = 3 * tally.veto > tally.votes
        if passes(proposal) {
            proposals[index].refund = .all
            if !passesInFull(proposal) { seen.insert(.passedReduced) }
            let delay = proposal.row.delay * (passesInFull(proposal) ? 1 : 2)
            let eta = max(
                now + max(1, delay), (proposal.reopenedFrom ?? -10_000) + 10_000)
            proposals[index].phase = .queued(at: mustWait(index) ? endOfWindow : eta)
            if revision >= .three, case .cancelQueued(let target) = proposal.action {
                holds[target] = max(holds[target] ?? 0, eta + 1)
                if case .queued(let time) = proposals[target].phase {
                    proposals[target].phase = .queued(at: max(time, eta + 1))
                }
            }
        } else if passesReduced(proposal) {
            (proposals[index].isSecondCall, proposals[index].wasPassing) = (true, true)
            proposals[index].end = now + 20_000
            proposals[index].hardEnd = now + 20_000 + 5 * proposal.row.confirm
            seen.insert(.secondCall)
        } else {
            end(index, hasQuorum && isVetoed ? .vetoed : .rejected)
            // What was released before a reopening stays so.
            if proposal.reopenedFrom == nil { penalize(index) }
        }
    }

    mutating func penalize(_ index: Int) {
        let proposal = proposals[index]
        let (tally, total) = (proposal.tally(powers), total(proposal))
        let isVetoed = 3 * tally.veto > tally.votes
        if !tally.hasQuorum(proposal.row, total: total) {
            treasury += proposal.escrowed / 5
            proposals[index].escrowed -= proposal.escrowed / 5
            proposals[index].refund = .fourFifths
            seen.insert(.fifthTaken)
        } else if isVetoed || 5 * (tally.no + tally.veto) > 4 * tally.votes,
            revision == .one || 3 * (tally.no + tally.veto) >= total
        {
            burned += proposal.escrowed
            proposals[index].escrowed = 0
            proposals[index].refund = .none
            seen.insert(.destroyed)
        } else if isVetoed {
            seen.insert(.burnSpared)
        }
    }

    // MARK: Execution

    private mutating func execute() {
        let due = proposals.indices.compactMap { index -> (Int, Int)? in
            guard case .queued(let time) = proposals[index].phase, time <= now else { return nil }
            return (time, index)
        }
        let first = due.sorted(by: <).prefix(2)
        for (_, index) in first { execute(index) }
        var left = 2 - first.count
        while left > 0, !retries.isEmpty {
            let index = retries.removeFirst()
            guard isRetried(index), case .retried(_, let failedAt, _) = proposals[index].phase
            else { continue }
            left -= 1
            guard failedAt < roundHeight else { continue }
            execute(index)
            if proposals[index].status == .executed { seen.insert(.executedByRetry) }
        }
    }

    private mutating func execute(_ index: Int) {
        // Another execution of this block may have cancelled it.
        guard proposals[index].status == .queued, !isHeld(index), !enact(index) else { return }
        if case .spend(let amount) = proposals[index].action, amount <= treasury, mustWait(index) {
            proposals[index].phase = .queued(at: endOfWindow)
            return
        }
        switch proposals[index].phase {
        case .queued(let time):
            proposals[index].phase = .retried(
                attempts: 1, height: height, until: time + 300_000)
        case .retried(let attempts, _, let until):
            proposals[index].phase = .retried(
                attempts: attempts + 1, height: height, until: until)
        case .collecting, .waiting, .voting, .ended: return
        }
    }

    /// What an account asks for after a failure.
    mutating func executeAgain(_ index: Int) -> Bool {
        guard case .retried(_, _, let until) = proposals[index].phase, now < until, !isHeld(index)
        else {
            return false
        }
        guard enact(index) else {
            seen.insert(.stillFailing)
            return false
        }
        seen.insert(
            proposals[index].status == .executed ? .executedByAccount : .expiredByAccount)
        return true
    }

    /// Executes or, if a guard is false, ends it; false if it fails and nothing happened.
    private mutating func enact(_ index: Int) -> Bool {
        guard guardsHold(index) else {
            proposals[index].phase = .ended(.expired)
            return true
        }
        let proposal = proposals[index]
        switch proposal.action {
        case .text: break
        case .spend(let amount):
            guard amount <= treasury, !isLimited(amount, proposal.row) else { return false }
            treasury -= amount
            paid += amount
            if proposal.row == .greatest { greatestOutflow += amount } else { outflow += amount }
            if proposal.row == .small || proposal.row == .medium { smallOutflow += amount }
        case .pause(let module, let duration):
            let present = pauses[module] ?? 0
            seen.insert(present > 0 ? .pauseGrew : .pauseBegan)
            pauses[module] = max(present, now + duration)
        case .resume(let module):
            pauses[module] = nil
            seen.insert(.pauseRecalled)
        case .cancelQueued(let target) where proposals[target].status.isFinal:
            seen.insert(.targetSkipped)
        case .cancelQueued(let target):
            end(target, .cancelled)
            seen.insert(.cancelledByDecision)
        case .people(let part):
            commissionFloor = part
            seen.insert(.policyChanged)
        case .parameter(let least): minDelegation = least
        case .giveBack:
            guard returnedUntil == nil else {
                seen.insert(.returnRefused)
                return false
            }
            returnedUntil = now + 600_000
            seen.insert(.stakeReturned)
        }
        proposals[index].phase = .ended(.executed)
        return true
    }

    private mutating func guardsHold(_ index: Int) -> Bool {
        let proposal = proposals[index]
        switch proposal.action {
        case .people where proposal.expected != commissionFloor,
            .parameter where proposal.expected != minDelegation:
            seen.insert(.valueStale)
            return false
        case .resume(let module) where pauses[module] == nil:
            seen.insert(.targetGone)
            return false
        case .cancelQueued(let target) where revision < .four && !isCancellable(target):
            seen.insert(.targetGone)
            return false
        case .text, .spend, .pause, .resume, .cancelQueued, .people, .parameter, .giveBack: break
        }
        let holds = proposal.conditions.allSatisfy { condition in
            switch condition {
            case .treasuryAtLeast(let amount): treasury >= amount
            case .heightAtMost(let most): height <= most
            case .executed(let other): proposals[other].status == .executed
            }
        }
        if !holds { seen.insert(.conditionFalse) }
        return holds
    }

    func isCancellable(_ index: Int) -> Bool {
        let isReopened = proposals[index].phase == .voting && proposals[index].reopenedFrom != nil
        return proposals[index].status == .queued || revision >= .three && isReopened
    }

    private func isHeld(_ index: Int) -> Bool {
        if case .retried = proposals[index].phase { now < holds[index] ?? 0 } else { false }
    }

    /// When the spends of a life's first day stop counting.
    var endOfWindow: Int { (start / 86_400_000 + 31) * 86_400_000 }

    private func mustWait(_ index: Int) -> Bool {
        guard case .spend(let amount) = proposals[index].action else { return false }
        return isLimited(amount, proposals[index].row) && mayWait(amount, proposals[index].row)
    }

    /// Whether a spend would fit if there had been no others.
    func mayWait(_ spend: Int, _ row: ModelRow) -> Bool {
        guard row == .greatest else { return revision >= .three && !exceeds(spend, row) }
        return revision >= .seven && !exceedsAtTheTop(spend)
    }

    /// Whether a spend breaks the limit of 30 days, which no life lasts.
    func isLimited(_ spend: Int, _ row: ModelRow) -> Bool {
        guard row != .greatest else { return exceedsAtTheTop(greatestOutflow + spend) }
        guard revision >= .three else { return exceeds(outflow + spend, row) }
        return exceeds(outflow + spend, .large)
            || row != .large && exceeds(smallOutflow + spend, row)
    }

    private func exceeds(_ all: Int, _ row: ModelRow) -> Bool {
        let age = now - start
        let sum = integral + treasury * (now - epochStart)
        let (percent, floor) = row == .large ? (10, 1_000_000_000) : (3, 100_000_000)
        guard all > floor else { return false }
        let average = age == 0 ? (treasury, 1) : (sum, age)
        return Int128(all) * 100 * Int128(average.1) > Int128(percent) * Int128(average.0)
    }

    /// A third, rounded up, of what the treasury had on average.
    private func exceedsAtTheTop(_ all: Int) -> Bool {
        guard revision >= .two else { return false }
        guard all > 1_000_000_000 else { return false }
        let age = now - start
        guard hasAverage, age > 0 else { return all > (treasury + 2) / 3 }
        let sum = Int128(integral + treasury * (now - epochStart))
        return Int128(all - 1) * 3 * Int128(age) >= sum
    }
}
