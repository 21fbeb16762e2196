import Chain
import Cryptography
import StateTree

// Each option must pass as if it were its own yes/no vote (<doc:Governance#Approval-votes>), so
// nobody is seated or paid more cheaply than by a plain proposal.
extension ProposalVote {
    /// The indexes of the options that can still win, and would pass as yes/no proposals.
    public var approvedOptions: [Int] {
        guard let options = approval?.options else { return [] }
        return options.indices.filter { index in
            // A ballot that approves only other options is a No on this one.
            var alone = tally
            alone.yes = min(options[index].votes, tally.yes)
            alone.no += tally.yes - alone.yes
            return canWin(index) && Tally.isPassing(alone, total: totalPower, row: row)
        }
    }

    /// The indexes of the options or candidates that would win if the vote ended now, ascending.
    public var winners: [Int] {
        guard let approval else { return cumulativeWinners }
        let leaders = approval.leaders(among: approvedOptions)
        return leaders.count < approval.winnersMin ? [] : leaders.sorted()
    }
}

extension Governance {
    static func cast(_ cast: ApprovalCast, _ context: ActionContext, in state: inout State)
        throws(Rejection)
    {
        let proposal = try proposal(cast.proposal, in: state)
        guard proposal.phase == .voting else {
            throw .governance(.notVoting(proposal.id, proposal.status))
        }
        guard let tally = proposal.vote?.approval else {
            throw .community(.notApproval(proposal.id))
        }
        let list = proposal.isElection ? Nominations.list(of: proposal.id, in: state) : nil
        guard cast.candidatesHash == list?.hash else {
            throw .committee(.candidatesDiffer(proposal.id))
        }
        guard tally.accepts(cast.approved) else {
            throw .community(.approvalInvalid(options: UInt64(tally.options.count)))
        }
        let yes = BallotCast(
            proposal: proposal.id, contentHash: cast.contentHash,
            weights: BallotWeights(yes: 10_000), reason: cast.reason)
        try self.cast(yes, approved: cast.approved, context, in: &state)
    }

    /// Gives a vote that opens the count for its options or candidates, if it has any.
    static func beginCount(
        of vote: inout ProposalVote, on content: ProposalContent, _ revision: Revision,
        in state: State
    ) {
        if !content.options.isEmpty {
            vote.ranked = RankedTally(spendTracks: Tracks.spendTracks(of: content, in: state))
        } else if revision.hasApprovalVotes {
            vote.approval = content.decisions.approvalTally(
                candidates: Nominations.list(of: content.id, in: state).candidates.count)
        } else {
            vote.election = Elections.emptyCumulativeTally(for: content, in: state)
        }
    }

    /// Records the result of an approval vote that closes.
    static func declareWinners(of proposal: inout Proposal, in state: inout State) {
        guard let vote = proposal.vote, vote.approval != nil else { return }
        proposal.winners = vote.winners.map { UInt8($0) }
        guard !proposal.winners.isEmpty else { return }
        state.emit(.community(.optionsWon(proposal.id, options: proposal.winners)))
    }
}
