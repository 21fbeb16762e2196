import Chain
import Cryptography

/// Seats elected committees (<doc:Committees#Elected-committees>).
enum Appointments {
    static func seat(
        _ appointment: Appointment, as decision: CommitteeDecision, _ context: DecisionContext,
        in state: inout State
    ) throws(Rejection) {
        // A dry run can precede the vote.
        let origin = Ratifications.origin(of: context.proposal, in: state)
        let vote = state.read(.proposal(origin), as: Proposal.self)?.vote
        let seating = Committee.Seating(
            height: context.block.height, row: vote?.row ?? context.parameters.row(.people))
        let (address, revision) = (appointment.committee, context.block.revision)
        let isNew = !Committees.exists(address, in: state)
        seat(appointment, seating, at: context.block.now, in: &state)
        if isNew { CountedRange.elected.update(isAdded: true, in: &state) }
        if revision.adoptsEarlierStreams, isNew {
            try CommitteeRoles.add([], to: address, in: &state)
        }
        guard revision.protectsCommitteeSeats else { return }
        guard isOverseen(context, in: state) else {
            return Tenures.record(appointment.roster, seatedBy: decision, context, in: &state)
        }
        // An election records all its seats, so that the next one can fill them and be regular.
        let plan = state.read(.proposalContent(origin), as: ProposalContent.self)?.decisions
            .election
        let tenure = Tenure(
            seats: plan?.seats ?? UInt8(clamping: appointment.roster.members.count),
            isAppointed: plan == nil,
            vote: VoteOrder(openedHeight: vote?.openedHeight ?? seating.height, proposal: origin))
        state.write(.committees(.tenure(address)), tenure)
    }

    /// Whether a proposal follows the rules of version 6. Its opening decides that.
    static func isOverseen(_ context: DecisionContext, in state: State) -> Bool {
        guard context.block.revision.overseesCommittees else { return false }
        return Oversight.role(of: context.proposal, in: state) != nil
            || state.read(.proposal(context.proposal), as: Proposal.self)?.vote == nil
    }

    /// A block opens its votes before it executes proposals, so the same height counts as later.
    static func isSeated(_ address: Address, since vote: ProposalVote, in state: State) -> Bool {
        let seating: Committee.Seating? = state.read(.committees(.elected(address)))
        return seating.map { $0.height >= vote.openedHeight } ?? false
    }

    /// The tracks, besides *people* and that of a restructuring, which a membership vote takes.
    static func tracks(of address: Address, _ revision: Revision, in state: State) -> [Track] {
        if let committee = Committees.find(address, in: state) { return committee.tracks }
        return revision.adoptsEarlierStreams && hasStream(address, in: state) ? [.constitution] : []
    }

    /// No record has the tracks of streams that were granted before the committee's creation.
    static func hasStream(_ address: Address, in state: State) -> Bool {
        state.firstEntry(in: .streams(of: address)) != nil
    }

    private static func seat(
        _ appointment: Appointment, _ seating: Committee.Seating, at now: Timestamp,
        in state: inout State
    ) {
        let address = appointment.committee
        var committee =
            Committees.find(address, in: state)
            ?? Committee(name: appointment.name, control: .elected(tracks: []))
        committee.termEnd = appointment.term == 0 ? nil : now.advanced(by: appointment.term)
        state.write(.committees(.elected(address)), seating)
        Committees.seat(appointment.roster, in: committee, at: address, &state)
        Oversight.update(address, in: &state) { $0 = CommitteeOversight() }
    }

    /// Call this after all balances, stake and streams are written.
    static func writeGenesis(_ genesis: Genesis, into state: inout State) throws(Rejection) {
        let seating = Committee.Seating(height: .genesis, row: genesis.parameters.row(.people))
        for appointment in genesis.committees {
            let address = appointment.committee
            seat(appointment, seating, at: genesis.time, in: &state)
            // Stake from a vesting stream already counts as part of that stream.
            let stake = genesis.vesting.filter { $0.plan.recipient == address }
                .reduce(Staking.bonded(of: address, in: state)) { $0.lowered(by: $1.staked.value) }
            let held = state.balance(of: address).advanced(by: stake.value)
            try CommitteeRoles.add([], to: address, holding: held, in: &state)
        }
    }
}

extension CommitteeDecision: DecisionRules {
    /// A suspension has the rules of a recall. To a seating, `Tracks` adds the committee's tracks.
    func need() -> DecisionNeed {
        DecisionNeed(group: .people, track: actionType == .suspendCommittee ? .spendSmall : .people)
    }

    /// `perform` charges the work, so that a proposer pays for the dry run too.
    var gas: UInt64 { 0 }

    func check(_ context: DecisionContext, in state: State) throws(Rejection) {
        switch self {
        case .appoint(let appointment):
            try check(name: appointment.name, term: appointment.term)
            try Committees.check(appointment.roster, for: committee, in: state)
        case .elect(let plan):
            try check(name: plan.name, term: plan.term)
            guard plan.hasValidSeats else { throw .committee(.seats) }
        case .suspend:
            guard Committees.exists(committee, in: state) else {
                throw .committee(.unknown(committee))
            }
        }
        for case .committee(let other) in context.earlier where other.committee == committee {
            throw .committee(.seatedTwice(committee))
        }
        if let reason = falseGuard(context, in: state) { throw reason }
    }

    private func check(name: String, term: UInt64) throws(Rejection) {
        guard Committee.isValid(name: name) else { throw .committee(.name) }
        guard term <= Committee.termMax else { throw .committee(.term) }
    }

    /// A vote is stale once the committee has been seated since, or has become harder to seat.
    func falseGuard(_ context: DecisionContext, in state: State) -> Rejection? {
        guard Appointments.isOverseen(context, in: state) else {
            return earlierGuard(context, in: state)
        }
        let origin = Ratifications.origin(of: context.proposal, in: state)
        guard let vote = state.read(.proposal(origin), as: Proposal.self)?.vote else { return nil }
        if Appointments.isSeated(committee, since: vote, in: state) {
            return .committee(.seatedSince(committee))
        }
        if case .suspend = self { return nil }
        let tracks = Appointments.tracks(of: committee, context.block.revision, in: state)
        return vote.row.coversThresholds(of: tracks + [.people], context.parameters)
            ? nil : .committee(.rulesTightened(committee))
    }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        try state.work(GasSchedule.seating)
        switch self {
        case .appoint(let appointment):
            try Committees.check(appointment.roster, for: committee, in: state)
            try Appointments.seat(appointment, as: self, context, in: &state)
        case .elect(let plan): try Elections.seatWinners(of: plan, context, in: &state)
        case .suspend: try Suspensions.suspend(committee, at: context.block, in: &state)
        }
    }
}
