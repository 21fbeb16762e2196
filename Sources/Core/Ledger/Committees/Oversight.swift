import Chain
import Cryptography

/// The records by which holders oversee elected committees (<doc:Committees#Oversight>), and the
/// points at which a proposal's lifecycle consults them.
enum Oversight {
    static func record(of committee: Address, in state: State) -> CommitteeOversight {
        state.read(.committees(.oversight(committee))) ?? CommitteeOversight()
    }

    /// Writes nothing without a change, so earlier protocol versions can call it too.
    static func update(
        _ committee: Address, in state: inout State, _ change: (inout CommitteeOversight) -> Void
    ) {
        let old = record(of: committee, in: state)
        var new = old
        change(&new)
        guard new != old else { return }
        state.write(
            .committees(.oversight(committee)), new, removingIf: new == CommitteeOversight())
    }

    /// Nil for any other vote, and for one that opened before version 6.
    static func role(of id: ProposalID, in state: State) -> OversightRole? {
        state.read(.committees(.role(id)))
    }

    /// Queries check this first, because their reads define the proof format, in which these
    /// records appear only from protocol version 6.
    static func isRecorded(in state: State) -> Bool {
        Upgrades.recordedRevision(in: state).overseesCommittees
    }

    // MARK: Lifecycle

    /// Call this when the proposal has its vote.
    static func didOpen(
        _ proposal: inout Proposal, _ decisions: [Decision], at block: BlockContext, rules: Rules,
        in state: inout State
    ) {
        guard block.revision.overseesCommittees,
            let role = role(for: decisions, at: block.now, rules, in: state)
        else { return }
        state.write(.committees(.role(proposal.id)), role)
        if proposal.isElection { proposal.vote?.fixMinimumShare() }
        guard case .suspension(let committee) = role else { return }
        let vote = SuspensionVote(proposal: proposal.id, openedAt: block.now)
        update(committee, in: &state) { $0.didOpen(vote) }
    }

    private static func role(
        for decisions: [Decision], at now: Timestamp, _ rules: Rules, in state: State
    ) -> OversightRole? {
        for case .committee(let decision) in decisions {
            switch decision {
            case .appoint: return .appointment
            case .suspend: return .suspension(committee: decision.committee)
            case .elect(let plan):
                guard !rules.revision.hasApprovalVotes else { return .appointment }
                let isRegular = Ratifications.isRegular(plan, at: now, rules.parameters, in: state)
                return .election(isRegular: isRegular, ratification: nil)
            }
        }
        guard !rules.revision.limitsVetoes else { return nil }
        let isRecall = decisions.allSatisfy { decision in
            guard case .recallStream(let id) = decision,
                let stream = try? Streams.record(id, in: state)
            else { return false }
            return record(of: stream.plan.recipient, in: state).isSuspended(at: now)
        }
        return isRecall && !decisions.isEmpty ? .recall : nil
    }

    static func countsVetoAsNo(in content: ProposalContent, _ revision: Revision) -> Bool {
        GovernanceQueries.countsVetoAsNo(
            in: content.decisions, isRanked: !content.options.isEmpty, revision)
    }

    /// The weights with which a ballot counts.
    static func counted(_ weights: BallotWeights, on proposal: Proposal, in state: State)
        -> BallotWeights
    {
        guard weights.veto > 0, proposal.countsVetoAsNo(role: role(of: proposal.id, in: state))
        else { return weights }
        return BallotWeights(
            yes: weights.yes, no: weights.no + weights.veto, abstain: weights.abstain)
    }

    /// Call this when a proposal has ended, in whatever way.
    static func didEnd(_ proposal: Proposal, at block: BlockContext, in state: inout State) {
        guard block.revision.overseesCommittees, proposal.group == .people else { return }
        switch role(of: proposal.id, in: state) {
        case .suspension(let committee):
            Suspensions.release(committee, from: proposal, at: block, in: &state)
        case .election(_, let ratification?):
            Ratifications.end(ratification, with: proposal, at: block, in: &state)
        case .ratification(let election):
            Ratifications.end(election, with: proposal, at: block, in: &state)
        case .election, .appointment, .recall, nil: break
        }
    }
}

extension GovernanceQueries {
    /// Whether a vote that opens now records a Veto as No. A third of the votes must not keep a
    /// captured committee or its budget.
    public static func countsVetoAsNo(
        in decisions: [Decision], isRanked: Bool, _ revision: Revision
    ) -> Bool {
        let types: [ActionType] = [
            .appointCommittee, .electCommittee, .suspendCommittee, .recallStream,
        ]
        return revision.limitsVetoes && !isRanked && !decisions.isEmpty
            && decisions.allSatisfy { types.contains($0.actionType) }
    }
}
