// Membership votes that opened under protocol version 4 or 5 need this guard.

import Chain
import Cryptography

extension CommitteeDecision {
    /// The guard of a vote that opened before version 6.
    func earlierGuard(_ context: DecisionContext, in state: State) -> Rejection? {
        let (sitting, revision) = (Committees.find(committee, in: state), context.block.revision)
        if sitting == nil {
            guard Appointments.hasStream(committee, in: state) else { return nil }
            guard revision.adoptsEarlierStreams else {
                return .committee(.fundedBeforeCreation(committee))
            }
        }
        // With one seat, the largest minority would win sole control of the funds.
        if case .elect(let plan) = self, let sitting, plan.threshold < sitting.threshold,
            !sitting.tracks.isEmpty
        {
            return .committee(.lowersThreshold(current: UInt64(sitting.threshold)))
        }
        if revision.protectsCommitteeSeats,
            let obstacle = Tenures.obstacle(to: self, context, in: state)
        {
            return .committee(obstacle)
        }
        guard let voted = state.read(.proposal(context.proposal), as: Proposal.self)?.vote?.row
        else { return nil }
        let tracks = Appointments.tracks(of: committee, revision, in: state)
        return voted.covers(tracks + [.people], context.parameters)
            ? nil : .committee(.rulesTightened(committee))
    }
}
