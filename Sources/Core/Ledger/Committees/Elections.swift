import Chain
import Cryptography

/// What an election adds to the lifecycle of a yes/no proposal (<doc:Committees#Elections>).
enum Elections {
    static func checkForm(
        of submission: ProposalSubmission, nominationPeriod: UInt64, _ parameters: Parameters
    ) throws(Rejection) {
        guard submission.draft.decisions.count == 1, submission.options.isEmpty else {
            throw .committee(.electionNotAlone)
        }
        let shortest = parameters.rulesKind == .development ? Milliseconds.second : Milliseconds.day
        guard (shortest...Debate.discussionMax).contains(nominationPeriod) else {
            throw .committee(.nominationPeriod)
        }
    }

    /// Records an election's terms again, just before its vote opens.
    ///
    /// - Returns: nil for any other proposal, and before version 5.
    static func renewTerms(
        of content: ProposalContent, at block: BlockContext, in state: inout State
    )
        -> SeatingTerms?
    {
        guard content.decisions.election != nil,
            let terms = Tenures.terms(for: content.decisions, at: block, in: state)
        else { return nil }
        state.write(.committees(.seatingTerms(content.id)), terms)
        return terms
    }

    /// Whether this is an election whose conditions were checked for the last time when its vote
    /// opened. Its proposer could otherwise veto the winners with a condition.
    static func hasSettledConditions(_ alternative: Alternative, in state: State) -> Bool {
        alternative.decisions.election != nil
            && Tenures.terms(of: alternative.proposal, in: state) != nil
            && state.read(.proposal(alternative.proposal), as: Proposal.self)?.vote != nil
    }

    /// Whether this is an election that could not seat anyone.
    static func lacksCandidates(_ proposal: Proposal, in state: State) -> Bool {
        guard proposal.isElection,
            let plan = Governance.content(of: proposal.id, in: state).decisions.election
        else { return false }
        return Nominations.list(of: proposal.id, in: state).candidates.count < plan.threshold
    }

    /// Does nothing in a dry run before the vote has passed.
    static func seatWinners(
        of plan: ElectionPlan, _ context: DecisionContext, in state: inout State
    ) throws(Rejection) {
        guard let proposal = Governance.find(context.proposal, in: state),
            proposal.status == .queued, let winners = winners(of: proposal, plan, in: state)
        else { return }
        Nominations.settle(proposal, seating: proposal.vote?.winners ?? [], in: &state)
        try Appointments.seat(winners, as: .elect(plan), context, in: &state)
    }

    /// - Precondition: the election has passed.
    static func winners(of election: Proposal, _ plan: ElectionPlan, in state: State)
        -> Appointment?
    {
        let winners = election.vote?.winners ?? []
        let candidates = Nominations.list(of: election.id, in: state).candidates
        guard winners.count >= plan.threshold, winners.allSatisfy(candidates.indices.contains)
        else {
            state.violate("election \(election.id) passed with enough of its candidates")
            return nil
        }
        let roster = Roster(winners.map { candidates[$0].account }, threshold: plan.threshold)
        return Appointment(name: plan.name, roster: roster, term: plan.term)
    }
}
