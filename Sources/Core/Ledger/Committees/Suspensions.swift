import Chain
import Cryptography
import StateTree

/// Votes that hold an elected committee's waiting motions, and stop it if they pass
/// (<doc:Committees#Suspension>).
///
/// No step's work depends on how many suspensions are open.
enum Suspensions {
    /// An accomplice could otherwise collect the objections, and then let the proposal expire.
    static func checkForm(of submission: ProposalSubmission, isDraft: Bool) throws(Rejection) {
        let draft = submission.draft
        for case .committee(.suspend) in draft.decisions {
            guard draft.decisions.count == 1, draft.conditions.isEmpty, submission.options.isEmpty,
                !isDraft
            else { throw .committee(.suspensionNotAlone) }
        }
    }

    /// Whether a submission opens its vote. Nothing can then delay it until a wait has ended.
    static func opensAtOnce(_ decisions: [Decision], _ revision: Revision) -> Bool {
        revision.limitsSuspensions && decisions.first?.actionType == .suspendCommittee
    }

    /// Bounds the votes that holders must answer to one a day for each committee.
    static func checkCanOpen(
        _ content: ProposalContent, at block: BlockContext, _ rules: Rules, in state: State
    ) throws(Rejection) {
        guard opensAtOnce(content.decisions, block.revision),
            case .committee(let decision) = content.decisions.first
        else { return }
        let address = decision.committee
        let oversight = Oversight.record(of: address, in: state)
        // A longer warm-up can bring the delay back while motions wait.
        if oversight.waits.isEmpty {
            try Motions.checkOpeningDelayIsOver(for: address, at: block, rules, in: state)
        }
        // Such a vote would count as older than the seating, and use up the day for nothing.
        let seating: Committee.Seating? = state.read(.committees(.elected(address)))
        guard seating?.height != block.height else { throw .committee(.seatedSince(address)) }
        if let last = oversight.recentSuspension(at: block.now) {
            throw .committee(.suspensionTooSoon(last: last.proposal, until: last.until))
        }
    }

    /// Opens the suspensions that were submitted under version 6, greatest deposit first.
    ///
    /// - Parameter left: how many votes this block may still open.
    static func open(
        atMost left: inout Int, at block: BlockContext, rules: Rules, in state: inout State
    ) {
        let ids: [ProposalID] = state.values(in: .fundedSuspensions, limit: left)
        for id in ids {
            Governance.step(id, at: block, in: &state) { proposal, state throws(Rejection) in
                try Governance.open(&proposal, at: block, rules: rules, in: &state)
            }
        }
        left -= ids.count
    }

    static func checkMayTakePart(_ account: Address, in proposal: Proposal, _ state: State)
        throws(Rejection)
    {
        guard proposal.isSuspension,
            Oversight.role(of: proposal.id, in: state) == .suspension(committee: account)
        else { return }
        throw .committee(.ownSuspension)
    }

    /// Call this before the first ballot. A committee must not vote through representatives either.
    static func retractOwnPower(
        from proposal: Proposal, _ vote: inout ProposalVote, _ context: ActionContext,
        in state: inout State
    ) throws(Rejection) {
        guard case .suspension(let committee) = Oversight.role(of: proposal.id, in: state) else {
            return
        }
        let own = ActionContext(sender: committee, block: context.block, rules: context.rules)
        _ = try Governance.enter(proposal, &vote, own, in: &state)
    }

    /// Call this with every ballot. It starts the hold once Yes has reached the objection share.
    static func count(
        _ vote: inout ProposalVote, on id: ProposalID, _ context: ActionContext,
        in state: inout State
    ) throws(Rejection) {
        guard case .suspension(let committee) = Oversight.role(of: id, in: state) else { return }
        try state.work(GasSchedule.suspensionBallot)
        let key = StateKey.committees(.hold(committee, vote.openedHeight, id))
        guard vote.tally.yes >= CommitteeOversight.objectionPower(of: vote.totalPower),
            !state.contains(key), !Appointments.isSeated(committee, since: vote, in: state)
        else { return }
        state.write(key, SuspensionVote(proposal: id, openedAt: vote.openedAt))
        let hold = firstHold(of: committee, in: state)
        Oversight.update(committee, in: &state) { oversight in
            // A hold must not revive a wait that has lapsed.
            oversight.waits = oversight.waits.filter {
                !oversight.hasLapsed($0, at: context.block.now)
            }
            oversight.hold = hold
        }
        state.emit(.committee(.motionsHeld(id, committee: committee)))
        // A late hold must leave time to vote No, even if the extensions are used up.
        let end = context.block.now.advanced(by: vote.row.confirm)
        guard end > vote.end else { return }
        (vote.end, vote.hardEnd) = (end, max(end, vote.hardEnd))
        state.emit(.governance(.extended(id, end: end)))
    }

    /// Ends the hold of a suspension that has ended. If most voters backed it, the held motions
    /// need a new wait: a missed quorum or a petition must not count as their approval.
    static func release(
        _ committee: Address, from proposal: Proposal, at block: BlockContext, in state: inout State
    ) {
        guard let vote = proposal.vote else { return }
        let key = StateKey.committees(.hold(committee, vote.openedHeight, proposal.id))
        var ended: SuspensionVote? = state.read(key)
        state.removeIfPresent(key)
        if Appointments.isSeated(committee, since: vote, in: state) { ended = nil }
        var oversight = Oversight.record(of: committee, in: state)
        for index in oversight.waits.indices where ended?.covers(oversight.waits[index]) == true {
            MotionWaits.release(
                &oversight.waits[index], isLost: vote.hasMajority, at: block, in: &state)
        }
        if vote.hasMajority { oversight.waits.removeAll { ended?.covers($0) == true } }
        oversight.hold = firstHold(of: committee, in: state)
        oversight.rallies.removeAll { $0.proposal == proposal.id }
        Oversight.update(committee, in: &state) { $0 = oversight }
    }

    /// Voids the open motions without visiting them, as a seating does.
    static func suspend(_ address: Address, at block: BlockContext, in state: inout State)
        throws(Rejection)
    {
        guard var committee = Committees.find(address, in: state) else {
            throw .committee(.unknown(address))
        }
        let (voided, end) = (
            committee.queue.map(\.motion),
            block.now.advanced(by: CommitteeOversight.suspensionLength)
        )
        committee.queue = []
        Committees.store(committee, at: address, in: &state)
        Oversight.update(address, in: &state) { ($0.waits, $0.suspendedUntil) = ([], end) }
        state.emit(.committee(.suspended(committee: address, until: end, voided: voided)))
    }

    /// Suspensions that opened before the last seating concern other members, and hold nothing.
    private static func firstHold(of committee: Address, in state: State) -> SuspensionVote? {
        let seating: Committee.Seating? = state.read(.committees(.elected(committee)))
        let range = StateKeyRange.holds(of: committee, after: seating?.height ?? .genesis)
        return state.firstEntry(in: range).map { State.decode($0.value) }
    }
}

extension ProposalVote {
    var hasMajority: Bool { tally.yes > tally.no }
}
