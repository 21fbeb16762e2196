import Chain
import StateTree

// Spends that wait for an outflow limit (<doc:Governance#Outflow-limits>). Waiting extends the
// timelock, so petitions and emergency votes can still cancel the spend.
extension Governance {
    static func limits(of proposal: Proposal, at block: BlockContext) -> OutflowLimits? {
        proposal.vote?.spendTrack.map {
            OutflowLimits(track: $0, block: block, openedAt: proposal.vote?.openedAt)
        }
    }

    /// A notice for the proposal's history if a vote that opened now could end in a wait.
    static func waitNotice(
        for id: ProposalID, _ kind: ProposalClass, at block: BlockContext, in state: State
    ) -> Reason? {
        let content = content(of: id, in: state)
        let ends = zip(content.alternatives, Tracks.spendTracks(of: content, in: state)).map {
            alternative, track in
            track.flatMap {
                OutflowLimits(track: $0, block: block).endOfWait(
                    for: alternative.decisions, in: state)
            }
        }
        let end = ends.compactMap(\.self).max()
        let eta = block.now.advanced(by: kind.row.period).advanced(by: kind.row.delay)
        return end.flatMap { $0 > eta ? .outflowWait(until: $0) : nil }
    }

    /// When an approved spend is expected to fit the limits; nil unless it must and may wait.
    static func endOfWait(
        of proposal: Proposal, at block: BlockContext, in state: State
    ) -> Timestamp? {
        guard let vote = proposal.vote, let limits = limits(of: proposal, at: block),
            let end = limits.endOfWait(
                for: approved(by: proposal, in: state).decisions, in: state)
        else { return nil }
        return end <= latestPayment(after: vote) ? end : nil
    }

    /// Retries of a failed execution do not prolong a wait beyond its limit.
    static func endOfRetries(of proposal: Proposal, _ usual: Timestamp) -> Timestamp {
        guard let vote = proposal.vote,
            proposal.steps.last?.reason?.code == Reason.outflowWait(until: usual).code
        else { return usual }
        return min(usual, latestPayment(after: vote))
    }

    private static func latestPayment(after vote: ProposalVote) -> Timestamp {
        vote.end.advanced(by: vote.timelock).advanced(by: OutflowLimits.waitMax)
    }
}
