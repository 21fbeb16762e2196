// An election that opened under protocol versions 4 to 6 divides each ballot among candidates.

import Chain
import Cryptography

extension Elections {
    /// True for any other vote.
    static func hasMandate(_ vote: ProposalVote, on id: ProposalID, in state: State) -> Bool {
        guard let tally = vote.election else { return true }
        let isOlder = Tenures.terms(of: id, in: state) == nil
        return !tally.winners(of: vote.totalPower, minYes: vote.row.minYes, keepingAssured: isOlder)
            .isEmpty
    }

    /// Nil for any other proposal.
    static func emptyCumulativeTally(for content: ProposalContent, in state: State)
        -> ElectionTally?
    {
        guard let plan = content.decisions.election else { return nil }
        let votes = Nominations.list(of: content.id, in: state).candidates.map { _ in UInt64(0) }
        return ElectionTally(seats: plan.seats, threshold: plan.threshold, votes: votes)
    }

    static func cast(_ cast: AllocationCast, _ context: ActionContext, in state: inout State)
        throws(Rejection)
    {
        let proposal = try Governance.proposal(cast.proposal, in: state)
        guard proposal.isElection else { throw .committee(.notElection(proposal.id)) }
        guard proposal.vote?.approval == nil else {
            throw .community(.approvalRequired(proposal.id))
        }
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
}

extension ProposalVote {
    /// The indexes of the candidates who would be seated if the vote ended now, ascending.
    var cumulativeWinners: [Int] {
        guard let election, isPassing else { return [] }
        return election.winners(of: totalPower, minYes: row.minYes).sorted()
    }
}
