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

    func check(_ context: DecisionContext, in state: State) throws(Rejection) {
        if let obstacle = obstacle(context, in: state) { throw obstacle }
    }

    func falseGuard(_ context: DecisionContext, in state: State) -> Rejection? {
        isSkipped(context, in: state) ? nil : obstacle(context, in: state)
    }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        guard !isSkipped(context, in: state) else { return }
        try Governance.cancelDecision(proposal, by: context.proposal, at: context.block, in: &state)
    }

    /// A target that has ended must not save the proposal's other targets.
    private func isSkipped(_ context: DecisionContext, in state: State) -> Bool {
        context.block.revision.skipsEndedTargets
            && state.read(.proposal(proposal), as: Proposal.self)?.status.isFinal == true
    }

    private func obstacle(_ context: DecisionContext, in state: State) -> Rejection? {
        guard let target: Proposal = state.read(.proposal(proposal)) else {
            return .governance(.unknownProposal(proposal))
        }
        guard target.isCancellable(context.block.revision), proposal != context.proposal else {
            return .decision(.notQueued(proposal, target.status))
        }
        return nil
    }
}

extension Proposal {
    /// A reopened vote counts too: otherwise a tenth of the stake could evade a cancellation by
    /// reopening its target.
    func isCancellable(_ revision: Revision) -> Bool {
        let isReopened = phase == .voting && petitions.reopenedFrom != nil
        return status == .queued || revision.protectsEmergencyDecisions && isReopened
    }
}

extension Governance {
    /// Extends the timelocks of a passed cancellation's targets beyond its own.
    static func holdTargets(of id: ProposalID, until eta: Timestamp, in state: inout State) {
        var targets: [ProposalID] = []
        for case .cancelQueued(let target) in content(of: id, in: state).decisions {
            targets.append(target)
            // An election's winners are seated by its ratification.
            if case .election(_, let ratification?) = Oversight.role(of: target, in: state) {
                targets.append(ratification)
            }
        }
        for target in targets {
            guard let old: Proposal = state.read(.proposal(target)), let due = old.eta, due <= eta
            else { continue }
            var held = old
            held.phase = .queued(eta: eta.advanced(by: 1))
            store(held, replacing: old, in: &state)
        }
    }
}
