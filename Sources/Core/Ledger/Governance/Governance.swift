import Chain
import Cryptography
import StateTree

/// Proposals: deposit → voting → queued → executed, or an earlier end
/// (<doc:Governance#Proposal-lifecycle>).
///
/// "Now" is the chain's own time. Deadlines are keys ordered by (time, id), so that a block visits
/// only what is due, and each visit touches a bounded number of records whatever the number of
/// ballots. The state that a proposal is in is stored, never recomputed; `store` keeps every index
/// in step with it.
enum Governance {
    static let titleCharactersMax = 140
    static let reasonCharactersMax = 280
    static let depositorsMax: UInt16 = 64
    /// How long a proposal may wait for a place.
    static let waitingPeriod = 60 * Milliseconds.day

    /// What one block does at most; what is due beyond it waits for the next.
    static let closingsPerBlock = 32
    static let expiriesPerBlock = 32
    static let openingsPerBlock = 4
    /// Of each line, those that find no place and are passed, besides.
    static let passedInLineMax = 4
    /// Of each line, those that may not open yet and are passed, besides.
    static let earlyInLineMax = 16
    static let executionsPerBlock = 2
    static let dryRunsPerBlock = 4

    /// The steps of a block before its transactions, in the order of
    /// <doc:Governance#Block-processing>.
    static func beginBlock(_ state: inout State, block: BlockContext, rules: Rules) {
        beginRound(at: block, rules: rules, in: &state)
        Pauses.end(at: block, in: &state)
        let closings = due(from: { .closing($0, $1) }, at: block, closingsPerBlock, in: state)
        for id in closings {
            step(id, at: block, in: &state) { proposal, state throws(Rejection) in
                try close(&proposal, at: block, rules: rules, in: &state)
            }
        }
        let expiries = due(from: { .expiry($0, $1) }, at: block, expiriesPerBlock, in: state)
        for id in expiries {
            step(id, at: block, in: &state) { proposal, state throws(Rejection) in
                try expire(&proposal, at: block, in: &state)
            }
        }
        let surrenders = due(
            from: { .proposals(.surrender($0, $1)) }, at: block, expiriesPerBlock, in: state)
        for id in surrenders {
            step(id, at: block, in: &state) { proposal, state throws(Rejection) in
                surrender(&proposal, at: block, in: &state)
            }
        }
        open(at: block, rules: rules, in: &state)
        let executions = due(from: { .execution($0, $1) }, at: block, executionsPerBlock, in: state)
        for id in executions {
            step(id, at: block, in: &state) { proposal, state throws(Rejection) in
                execute(&proposal, at: block, in: &state)
            }
        }
        retry(executionsPerBlock - executions.count, at: block, in: &state)
        runDry(at: block, in: &state)
        Retention.sweep(at: block, rules: rules, in: &state)
    }

    /// The proposals whose deadline is at or before this block's time, by (time, id).
    static func due(
        from key: (Timestamp, ProposalID) -> StateKey, at block: BlockContext, _ limit: Int,
        in state: State
    ) -> [ProposalID] {
        let range = StateKeyRange(
            from: key(Timestamp(0), ProposalID(0)),
            to: key(block.now.advanced(by: 1), ProposalID(0)))
        return state.values(in: range, limit: limit)
    }

    // MARK: Records

    static func proposal(_ id: ProposalID, in state: State) throws(Rejection) -> Proposal {
        guard let proposal = find(id, in: state) else { throw .governance(.unknownProposal(id)) }
        return proposal
    }

    /// Unlike the bare record, this has an election's minimum share.
    static func find(_ id: ProposalID, in state: State) -> Proposal? {
        guard var proposal: Proposal = state.read(.proposal(id)) else { return nil }
        if proposal.vote?.election != nil, Oversight.isRecorded(in: state),
            Oversight.role(of: id, in: state) != nil
        {
            proposal.vote?.fixMinimumShare()
        }
        return proposal
    }

    static func content(of id: ProposalID, in state: State) -> ProposalContent {
        guard let content: ProposalContent = state.read(.proposalContent(id)) else {
            state.violate("a proposal has a content: \(id)")
            return ProposalContent(
                id: id, proposer: ModuleAccounts.treasury, title: "", body: "", decisions: [])
        }
        return content
    }

    /// Writes a proposal and every index of it.
    static func store(_ proposal: Proposal, replacing old: Proposal?, in state: inout State) {
        let before = old.map { indexKeys(of: $0, in: state) } ?? []
        let after = indexKeys(of: proposal, in: state)
        for key in before where !after.contains(key) {
            state.remove(key)
        }
        for key in after where !before.contains(key) {
            state.write(key, proposal.id)
        }
        let wasOpen = old?.phase == .voting
        let isOpen = proposal.phase == .voting
        if wasOpen != isOpen, proposal.vote?.takesSlot != false {
            let count = openCount(of: proposal.track, in: state)
            let new = isOpen ? count + 1 : count - min(count, 1)
            state.write(.openCount(proposal.track), new, removingIf: new == 0)
        }
        if old?.status != proposal.status {
            old.flatMap { CountedRange($0.status) }?.update(isAdded: false, in: &state)
            CountedRange(proposal.status)?.update(isAdded: true, in: &state)
        }
        if let old, wasOpen, !isOpen { forgetOpenDeposit(of: old, in: &state) }
        // The deposit that paid for the nodes' room may be free now, and nobody voted on them.
        if case .ended = proposal.phase, proposal.vote == nil, old?.phase != proposal.phase {
            Documents.remove(of: proposal.id, in: &state)
        }
        state.write(.proposal(proposal.id), proposal)
    }

    static func openCount(of track: Track, in state: State) -> UInt64 {
        state.read(.openCount(track), as: UInt64.self) ?? 0
    }

    /// The keys under which a proposal in this phase is found.
    private static func indexKeys(of proposal: Proposal, in state: State) -> [StateKey] {
        let id = proposal.id
        let status = StateKey.proposalOfStatus(proposal.status, id)
        switch proposal.phase {
        case .draft(_, let until):
            return [status, .community(.draftEnd(until, id))]
        case .collecting(let until):
            return [status, .expiry(until, id)]
        case .waiting(let until):
            let line: StateKey =
                proposal.isSuspension
                ? .committees(.fundedSuspension(deposit: proposal.deposit.sum, id))
                : .waiting(proposal.track, deposit: proposal.deposit.sum, id)
            return [status, .expiry(until, id), line]
        case .voting:
            guard let vote = proposal.vote else {
                state.violate("a proposal in voting has a vote: \(id)")
                return []
            }
            return [status, .closing(vote.end, id)] + snapshotKeys(of: proposal)
        case .queued(let eta):
            let isQueued = [status] + snapshotKeys(of: proposal)
            guard let failure = proposal.failure else { return isQueued + [.execution(eta, id)] }
            let retries = failure.attempts < ExecutionFailure.attemptsMax
            return isQueued + [.proposals(.surrender(failure.until, id))]
                + (retries ? [.proposals(.retry(id))] : [])
        case .ended:
            guard !proposal.isReceipt, let end = proposal.steps.last else { return [status] }
            return [status, .representation(.ended(end.timestamp, id))]
        }
    }

    /// Votes without a slot have their own index, because only slots bound the scans of the other.
    private static func snapshotKeys(of proposal: Proposal) -> [StateKey] {
        guard let vote = proposal.vote else { return [] }
        return vote.takesSlot
            ? [.proposals(.snapshot(vote.snapshot, proposal.id))]
            : [.committees(.slotlessSnapshot(vote.snapshot, proposal.id))]
    }
}
