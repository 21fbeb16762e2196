import API
import Chain
import Cryptography
import Ledger
import Metering
import StateQueries
import StateTree

// What proposers and voters should know about the oversight of committees.
extension Warnings {
    func oversight(_ view: ProposalView, at head: NodeStatus, over state: some StateReader)
        -> [String]
    {
        let parameters = Queries.parameters(over: state)
        guard parameters.revision.overseesCommittees, let decisions = view.content?.decisions else {
            return []
        }
        var warnings = expiredElections(by: view, decisions, parameters, over: state)
        if let plan = decisions.election, view.proposal.vote == nil,
            !parameters.revision.hasApprovalVotes,
            !CommitteeQueries.isRegular(plan, at: head.chainTime, over: state)
        {
            warnings.append(
                "If its vote opened now, this election would not be regular, so its winners would "
                    + "also need a yes/no vote with a full quorum. A regular election keeps the "
                    + "seats and threshold, opens in the last 90 days of the present term or "
                    + "later, and sets a term of over 90 days.")
        }
        return warnings
    }

    /// The running elections whose committee this proposal seats, or makes harder to seat.
    private func expiredElections(
        by view: ProposalView, _ decisions: [Decision], _ parameters: Parameters,
        over state: some StateReader
    ) -> [String] {
        let paid = GovernanceQueries.beneficiaries(of: decisions)
        let seated = decisions.compactMap(\.seatedCommittee)
        guard !paid.isEmpty || !seated.isEmpty else { return [] }
        let elections = GovernanceQueries.unfinished(over: state).filter {
            $0.isElection && $0.vote != nil && $0.id != view.proposal.id
                && view.role != .ratification(election: $0.id)
        }.prefix(Self.comparedMax)
        WorkMeter.charge(elections.count, .request)
        return elections.compactMap { election in
            let content = GovernanceQueries.proposal(election.id, over: state)?.content
            guard let address = content?.decisions.first?.seatedCommittee, let vote = election.vote
            else { return nil }
            let isNew = CommitteeQueries.committee(address, over: state) == nil
            let track = isNew ? Track.constitution : view.proposal.track
            let tightens =
                paid.contains(address) && !vote.row.coversThresholds(of: [track], parameters)
            guard tightens || seated.contains(address) else { return nil }
            return "If this proposal executes first, election \(election.id) expires."
        }
    }
}
