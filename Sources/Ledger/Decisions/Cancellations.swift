import Chain
import Cryptography
import StateTree

/// Drops another proposal that is queued.
struct QueueCancellation: DecisionRules {
    let proposal: ProposalID

    func need() -> DecisionNeed { DecisionNeed(group: .general, track: .fast) }

    var gas: UInt64 { 20_000 }

    func contradiction(to earlier: ArraySlice<Decision>) -> DecisionObject? {
        earlier.contains(.cancelQueued(proposal)) ? .proposal(proposal) : nil
    }

    func falseGuard(_ context: DecisionContext, in state: State) -> Rejection? {
        guard let target: Proposal = state.read(.proposal(proposal)) else {
            return .governance(.unknownProposal(proposal))
        }
        guard target.status == .queued, proposal != context.proposal else {
            return .decision(.notQueued(proposal, target.status))
        }
        return nil
    }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        try Governance.cancelDecision(proposal, by: context.proposal, at: context.block, in: &state)
    }
}
