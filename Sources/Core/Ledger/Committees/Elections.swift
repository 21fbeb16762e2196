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

    /// True for any other vote.
    static func hasMandate(_ vote: ProposalVote, on id: ProposalID, in state: State) -> Bool {
        guard let tally = vote.election else { return true }
        let isOlder = Tenures.terms(of: id, in: state) == nil
        return !tally.winners(of: vote.totalPower, minYes: vote.row.minYes, keepingAssured: isOlder)
            .isEmpty
    }

    /// Nil for any other proposal.
    static func emptyTally(for content: ProposalContent, in state: State) -> ElectionTally? {
        guard let plan = content.decisions.election else { return nil }
        let votes = Nominations.list(of: content.id, in: state).candidates.map { _ in UInt64(0) }
        return ElectionTally(seats: plan.seats, threshold: plan.threshold, votes: votes)
    }

    /// Whether this is an election that could not seat anyone.
    static func lacksCandidates(_ proposal: Proposal, in state: State) -> Bool {
        guard proposal.isElection,
            let tally = emptyTally(for: Governance.content(of: proposal.id, in: state), in: state)
        else { return false }
        return tally.votes.count < tally.threshold
    }

    static func cast(_ cast: AllocationCast, _ context: ActionContext, in state: inout State)
        throws(Rejection)
    {
        let proposal = try Governance.proposal(cast.proposal, in: state)
        guard proposal.isElection else { throw .committee(.notElection(proposal.id)) }
        guard let tally = proposal.vote?.election else {
            throw .governance(.notVoting(proposal.id, proposal.status))
        }
        let list = Nominations.list(of: proposal.id, in: state)
        guard cast.candidatesHash == list.hash else {
            throw .committee(.candidatesDiffer(proposal.id))
        }
        let allocation = Allocation(
            try cast.shares.map { share throws(Rejection) in
                guard let index = list.index(of: share.candidate) else {
                    throw .committee(.notCandidate(share.candidate))
                }
                return VoteShare(UInt8(index), weight: share.weight)
            })
        guard allocation.fits(tally) else {
            throw .committee(.allocation(seats: UInt64(tally.seats)))
        }
        let yes = BallotCast(
            proposal: proposal.id, contentHash: cast.contentHash,
            weights: BallotWeights(yes: 10_000), reason: cast.reason)
        try Governance.cast(yes, allocation: allocation, context, in: &state)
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

extension ProposalVote {
    /// The indexes of the candidates who would be seated if the vote ended now, ascending.
    public var winners: [Int] {
        guard let election, isPassing else { return [] }
        return election.winners(of: totalPower, minYes: row.minYes).sorted()
    }
}
