import Chain
import Codec
import Cryptography
import StateTree

// The life of a proposal: every change of its phase (<doc:Governance#Proposal-lifecycle>).
// `ProposalPhase` says what the phases are and which come next; the steps of a block and the
// actions of accounts call these.
extension Governance {
    // MARK: Deposit

    /// Puts a proposal whose deposit is met into its track's line. It opens in the next block that
    /// finds a place for it. One that waits already gets no more time by a greater deposit.
    static func lineUpIfMet(_ proposal: inout Proposal, at block: BlockContext) {
        guard case .collecting = proposal.phase, proposal.deposit.missing == .zero else { return }
        proposal.phase = .waiting(until: block.now.advanced(by: waitingPeriod))
    }

    /// The end of a deposit stage: without its deposit the proposer loses its own, without a place
    /// nobody loses anything.
    static func expire(
        _ proposal: inout Proposal, at block: BlockContext, in state: inout State
    ) throws(Rejection) {
        let reason: Reason
        if case .collecting = proposal.phase {
            if !proposal.isExcusedFromDeposit(block.revision) {
                try forfeitOwn(&proposal, in: &state)
            }
            reason = .depositMissed
        } else {
            reason = .noPlace
        }
        proposal.deposit.refund = .all
        move(&proposal, to: .ended(.expired), reason, at: block, in: &state)
    }

    /// Ends a proposal on its proposer's wish, before the first end of the vote.
    ///
    /// A draft loses a fifth of its deposit. Any other proposal that waits for a slot, or whose
    /// required deposit rose, loses nothing. Otherwise the proposer's own deposit goes to the
    /// treasury, and cancelling a vote spares the other deposits no penalty that its tally earns.
    static func cancel(
        _ id: ProposalID, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let old = try proposal(id, in: state)
        guard old.proposer == context.sender else { throw .governance(.notProposer(id)) }
        guard !old.isSuspension else { throw .committee(.suspensionNotCancellable(id)) }
        var proposal = old
        proposal.deposit.refund = .all
        var leavesReceipt = false
        switch old.phase {
        case .draft:
            try forfeitFifth(&proposal, in: &state)
            proposal.deposit.refund = .fourFifths
        case .collecting:
            leavesReceipt = old.isExcusedFromDeposit(context.block.revision)
            if !leavesReceipt { try forfeitOwn(&proposal, in: &state) }
        case .waiting:
            leavesReceipt = context.block.revision.prunesWithdrawnProposals
            // Waiting out the discussion must not make a draft's archived revisions free.
            if old.revisions != .empty { try forfeitOwnFifth(&proposal, in: &state) }
        case .voting:
            // An election's proposer must not be able to veto its winners.
            guard let vote = old.vote, context.block.now < vote.firstEnd, !old.isElection else {
                throw .governance(.tooLateToCancel(id, old.status))
            }
            try forfeitOwn(&proposal, in: &state)
            if context.block.revision.settlesCancelledVotes {
                try settleDeposits(of: &proposal, by: vote, context.block.revision, in: &state)
            }
        case .queued, .ended:
            throw .governance(.tooLateToCancel(id, old.status))
        }
        move(
            &proposal, to: .ended(.cancelled), .byProposer, at: context.block,
            in: &state)
        store(proposal, replacing: old, in: &state)
        // No deposit pays for storing the text any longer.
        if leavesReceipt { Retention.leaveReceipt(of: proposal, in: &state) }
    }

    // MARK: Vote

    /// Opens the vote under the rules of now, or asks for more deposit if they became stricter.
    static func open(
        _ proposal: inout Proposal, at block: BlockContext, rules: Rules, in state: inout State
    ) throws(Rejection) {
        let content = content(of: proposal.id, in: state)
        try Suspensions.checkCanOpen(content, at: block, rules, in: state)
        let terms = Elections.renewTerms(of: content, at: block, in: &state)
        let kind = try Tracks.classify(content, terms, parameters: rules.parameters, in: state)
            .adding(deposit: Documents.record(of: proposal.id, in: state)?.deposit ?? .zero)
        proposal.track = kind.track
        guard kind.requiredDeposit <= proposal.deposit.sum else {
            proposal.deposit.required = kind.requiredDeposit
            let until = block.now.advanced(by: rules.parameters.depositPeriod)
            move(
                &proposal, to: .collecting(until: until), .depositRose, at: block,
                in: &state)
            return
        }
        guard
            proposal.isSuspension
                || hasPlace(
                    for: proposal.deposit.sum, on: kind.track, kind.row, at: block, rules, in: state
                )
        else {
            // The track changed, and the new one is full: the proposal waits in its line.
            return
        }
        if terms != nil,
            let reason = Conditions.firstFalse(of: content.conditions, at: block, in: state)
        {
            // As for a withdrawal, which would otherwise have a free alternative.
            try forfeitOwnFifth(&proposal, in: &state)
            proposal.deposit.refund = .all
            return move(&proposal, to: .ended(.expired), reason.reason, at: block, in: &state)
        }
        let snapshot = OpeningDelay.snapshot(for: content.decisions, at: block, rules, in: state)
        var row = kind.row
        if proposal.isSuspension { row.places = 0 }
        var vote = ProposalVote(
            openedHeight: block.height, openedAt: block.now, snapshot: snapshot,
            totalPower: VotingPower.total(at: snapshot, in: state), row: row,
            spendTrack: kind.spendTrack, endsEarly: kind.endsEarly)
        vote.allowsSecondCall = SecondCall.isAllowed(for: content, kind, at: block, in: state)
        vote.countsVetoAsNo = Oversight.countsVetoAsNo(in: content, block.revision)
        beginCount(of: &vote, on: content, block.revision, in: state)
        try FormerRepresentatives.override(in: proposal, &vote, &state)
        proposal.vote = vote
        Oversight.didOpen(&proposal, content.decisions, at: block, rules: rules, in: &state)
        noteOpenDeposit(of: proposal, at: block, in: &state)
        state.write(.proposals(.dryRunDue(proposal.id)), proposal.id)
        let notice = waitNotice(for: proposal.id, kind, at: block, in: state)
        move(&proposal, to: .voting, notice, at: block, in: &state)
    }

    /// Turns the tally into an outcome. It reads and writes the same few records whatever the
    /// number of ballots and depositors.
    static func close(
        _ proposal: inout Proposal, at block: BlockContext, rules: Rules, in state: inout State
    ) throws(Rejection) {
        guard let vote = proposal.vote else {
            return state.violate("a vote that ends was opened: \(proposal.id)")
        }
        declareWinner(of: &proposal, in: &state)
        declareWinners(of: &proposal, in: &state)
        if vote.isPassing {
            proposal.deposit.refund = .all
            // Nothing is executed in the block of its decision.
            var eta = block.now.advanced(by: max(vote.timelock, 1))
            if let first = proposal.petitions.reopenedFrom {
                eta = max(first.advanced(by: rules.parameters.petitionPeriod), eta)
            }
            state.write(.proposals(.dryRunDue(proposal.id)), proposal.id)
            let wait = endOfWait(of: proposal, at: block, in: state).flatMap { $0 > eta ? $0 : nil }
            move(
                &proposal, to: .queued(eta: wait ?? eta), wait.map(Reason.outflowWait), at: block,
                in: &state)
            if block.revision.protectsEmergencyDecisions, proposal.track == .fast {
                proposal.vote?.isEmergency = true
                holdTargets(of: proposal.id, until: eta, in: &state)
            }
            return
        }
        if vote.meetsReducedTest {
            return beginSecondCall(&proposal, vote, at: block, in: &state)
        }
        let hasQuorum = Tally.hasQuorum(vote.tally, total: vote.totalPower, row: vote.row)
        let isVetoed = Tally.isVetoed(vote.tally)
        try settleDeposits(of: &proposal, by: vote, block.revision, in: &state)
        Nominations.settle(proposal, seating: [], in: &state)
        let outcome = hasQuorum && isVetoed ? ProposalStatus.vetoed : .rejected
        var reason: Reason? = hasQuorum ? nil : .quorumMissed
        // Only a vote with options or candidates can fail although its Yes passes.
        if Tally.isPassing(vote.tally, total: vote.totalPower, row: vote.row) {
            reason = proposal.isElection ? .noMandate : vote.approval.map { _ in .noneApproved }
        }
        move(&proposal, to: .ended(outcome), reason, at: block, in: &state)
    }

    /// All ballots stay, so the vote is passing from here on unless new ones change that.
    private static func beginSecondCall(
        _ proposal: inout Proposal, _ first: ProposalVote, at block: BlockContext,
        in state: inout State
    ) {
        var vote = first
        (vote.isSecondCall, vote.isPassing) = (true, true)
        vote.ranked?.finalists = nil
        vote.updateLeader()
        vote.end = block.now.advanced(by: vote.row.period)
        vote.hardEnd = vote.row.hardEnd(after: vote.end)
        proposal.vote = vote
        state.emit(.governance(.extended(proposal.id, end: vote.end)))
        move(&proposal, to: .voting, .secondCall, at: block, in: &state)
    }

    // MARK: Decision

    /// What enough signers of a petition asked for.
    static func grant(
        _ kind: PetitionKind, _ proposal: inout Proposal, _ vote: ProposalVote, eta: Timestamp,
        at context: ActionContext, in state: inout State
    ) {
        switch kind {
        case .reopen where vote.powerToRatify != nil:
            proposal.petitions.reopenedFrom = eta
            move(
                &proposal, to: proposal.phase, .ratificationDemanded, at: context.block, in: &state)
        case .reopen:
            var vote = vote
            // A petition must not lower the bar for the decision that it contests.
            vote.allowsSecondCall = vote.isSecondCall
            let period = context.rules.parameters.petitionPeriod
            vote.end = context.block.now.advanced(by: period)
            // A second vote that ended at once would not be one.
            vote.endsEarly = false
            vote.fixFinalists(
                (proposal.winner.map { [$0] } ?? proposal.winners).map(Int.init),
                context.block.revision)
            vote.hardEnd = vote.row.hardEnd(after: vote.end)
            proposal.vote = vote
            proposal.petitions.reopenedFrom = eta
            noteOpenDeposit(of: proposal, at: context.block, in: &state)
            state.emit(.governance(.reopened(proposal.id, end: vote.end)))
            move(&proposal, to: .voting, .byPetition, at: context.block, in: &state)
            state.write(.proposals(.dryRunDue(proposal.id)), proposal.id)
        case .cancel:
            proposal.deposit.refund = .all
            move(&proposal, to: .ended(.cancelled), .byPetition, at: context.block, in: &state)
        }
    }

    /// Guards first, invariants last, all actions or none. A false guard means that the world is
    /// not the one that was voted on: expired. Anything else leaves the proposal queued with its
    /// error, to be tried again.
    static func execute(_ proposal: inout Proposal, at block: BlockContext, in state: inout State) {
        // Another execution of this block may have cancelled it, or a cancellation may hold it.
        guard case .queued(let eta) = proposal.phase, eta <= block.now else { return }
        if let next = Ratifications.nextCheck(for: proposal, at: block, in: state) {
            return move(&proposal, to: .queued(eta: next), at: block, in: &state)
        }
        if let (id, deadline) = Tenures.awaitedAppointment(by: proposal, in: state) {
            let reason = Reason.awaitsAppointment(id)
            let isAnnounced = proposal.steps.last?.reason == reason
            return move(
                &proposal, to: .queued(eta: max(deadline, block.now).advanced(by: 1)),
                isAnnounced ? nil : reason, at: block, in: &state)
        }
        state.checkpoint()
        do {
            try enact(&proposal, at: block, in: &state)
            state.commit()
        } catch {
            state.revert()
            if case .treasury(.outflowLimit) = error,
                let end = endOfWait(of: proposal, at: block, in: state)
            {
                proposal.failure = nil
                move(
                    &proposal, to: .queued(eta: end), .outflowWait(until: end), at: block,
                    in: &state)
                return
            }
            let window = Decisions.parameters(in: state).executionWindow
            let attempts = (proposal.failure?.attempts ?? 0) + 1
            let reason = StoredReason(error, block.revision)
            proposal.failure = ExecutionFailure(
                attempts: attempts, reason: reason, height: block.height,
                until: proposal.failure?.until
                    ?? endOfRetries(of: proposal, eta.advanced(by: window)))
            proposal.append(
                ProposalStep(
                    status: .queued, height: block.height, timestamp: block.headerTime, reason))
            state.emit(
                .governance(.executionFailed(proposal.id, code: reason.code)))
        }
    }

    /// Executes a proposal or, if a guard is false, ends it.
    private static func enact(
        _ proposal: inout Proposal, at block: BlockContext, in state: inout State
    ) throws(Rejection) {
        let approved = approved(by: proposal, in: state)
        if let reason = Decisions.firstFalse(of: approved, at: block, in: state) {
            move(&proposal, to: .ended(.expired), reason.reason, at: block, in: &state)
            return
        }
        if proposal.isElection,
            try Ratifications.openIfNeeded(for: &proposal, at: block, in: &state)
        {
            return
        }
        var run = DecisionRun()
        let mark = state.movements.count
        try run.run(approved, limits: limits(of: proposal, at: block), at: block, in: &state)
        state.movements.attribute(since: mark, to: proposal.id)
        state.write(.proposals(.dryRun(proposal.id)), DryRuns.report(on: run, at: block))
        if proposal.vote?.passesReduced == true {
            SecondCall.recordCuts(in: approved.decisions, at: block.now, in: &state)
        }
        move(&proposal, to: .ended(.executed), at: block, in: &state)
    }

    /// Tries a failed execution again on an account's wish, which pays for it.
    ///
    /// Besides the three tries at epoch starts, and from the first failure on: an epoch may be
    /// long, and a failure that was cured need not wait.
    static func executeAgain(
        _ id: ProposalID, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let old = try proposal(id, in: state)
        guard case .queued(let eta) = old.phase, eta <= context.block.now,
            let failure = old.failure,
            context.block.now < failure.until
        else { throw .decision(.notExecutable(id)) }
        var proposal = old
        try enact(&proposal, at: context.block, in: &state)
        store(proposal, replacing: old, in: &state)
    }

    /// The end of a proposal whose execution failed until nobody may try any more.
    static func surrender(
        _ proposal: inout Proposal, at block: BlockContext, in state: inout State
    ) {
        move(
            &proposal, to: .ended(.failed), stored: proposal.failure?.reason, at: block,
            in: &state)
    }

    /// Drops another decision before it is executed, or while its execution fails.
    static func cancelDecision(
        _ target: ProposalID, by id: ProposalID, at block: BlockContext, in state: inout State
    ) throws(Rejection) {
        let old = try proposal(target, in: state)
        guard old.isCancellable(block.revision), target != id else {
            throw .decision(.notQueued(target, old.status))
        }
        var proposal = old
        proposal.deposit.refund = .all
        move(&proposal, to: .ended(.cancelled), .byProposal(id), at: block, in: &state)
        store(proposal, replacing: old, in: &state)
    }

    // MARK: Every change

    /// One step of one proposal: all of it or, if it fails, the end of this proposal alone.
    static func step(
        _ id: ProposalID, at block: BlockContext, in state: inout State,
        _ body: (inout Proposal, inout State) throws(Rejection) -> Void
    ) {
        guard let old = find(id, in: state) else {
            return state.violate("a deadline names a proposal: \(id)")
        }
        var proposal = old
        state.checkpoint()
        do {
            try body(&proposal, &state)
            store(proposal, replacing: old, in: &state)
            state.commit()
        } catch {
            state.revert()
            proposal = old
            proposal.deposit.refund = old.deposit.refund == .held ? .all : old.deposit.refund
            move(&proposal, to: .ended(.failed), error.reason, at: block, in: &state)
            store(proposal, replacing: old, in: &state)
        }
    }

    /// Changes the phase, and writes down and tells a change of the status.
    static func move(
        _ proposal: inout Proposal, to phase: ProposalPhase, _ reason: Reason? = nil,
        at block: BlockContext, in state: inout State
    ) {
        move(
            &proposal, to: phase, stored: reason.map { StoredReason($0, block.revision) },
            at: block, in: &state)
    }

    private static func move(
        _ proposal: inout Proposal, to phase: ProposalPhase, stored reason: StoredReason?,
        at block: BlockContext, in state: inout State
    ) {
        let isNews = proposal.status != phase.status || proposal.steps.isEmpty
        proposal.phase = phase
        guard isNews || reason != nil else { return }
        proposal.append(
            ProposalStep(
                status: phase.status, height: block.height, timestamp: block.headerTime, reason))
        state.emit(.governance(.statusChanged(proposal.id, phase.status)))
        if phase.status.isFinal { Oversight.didEnd(proposal, at: block, in: &state) }
    }
}
