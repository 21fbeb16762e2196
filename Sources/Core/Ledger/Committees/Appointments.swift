import Chain
import Cryptography

/// Seats elected committees (<doc:Committees#Elected-committees>).
enum Appointments {
    static func seat(
        _ appointment: Appointment, as decision: CommitteeDecision, _ context: DecisionContext,
        in state: inout State
    ) throws(Rejection) {
        // A dry run can precede the vote.
        let vote = state.read(.proposal(context.proposal), as: Proposal.self)?.vote
        let seating = Committee.Seating(
            height: context.block.height, row: vote?.row ?? context.parameters.row(.people))
        let (address, revision) = (appointment.committee, context.block.revision)
        let isNew = !Committees.exists(address, in: state)
        seat(appointment, seating, at: context.block.now, in: &state)
        if revision.adoptsEarlierStreams, isNew {
            try CommitteeRoles.add([], to: address, in: &state)
        }
        guard revision.protectsCommitteeSeats else { return }
        Tenures.record(appointment.roster, seatedBy: decision, context, in: &state)
    }

    /// The tracks, besides *people* and that of a restructuring, which a membership vote takes.
    static func tracks(of address: Address, _ revision: Revision, in state: State) -> [Track] {
        if let committee = Committees.find(address, in: state) { return committee.tracks }
        return revision.adoptsEarlierStreams && hasStream(address, in: state) ? [.constitution] : []
    }

    /// No record has the tracks of streams that were granted before the committee's creation.
    fileprivate static func hasStream(_ address: Address, in state: State) -> Bool {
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
    /// `Tracks` adds the tracks of the committee's roles.
    func need() -> DecisionNeed { DecisionNeed(group: .people, track: .people) }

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

    /// The vote must be as strict as one that opened now.
    func falseGuard(_ context: DecisionContext, in state: State) -> Rejection? {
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

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        try state.work(GasSchedule.seating)
        switch self {
        case .appoint(let appointment):
            try Committees.check(appointment.roster, for: committee, in: state)
            try Appointments.seat(appointment, as: self, context, in: &state)
        case .elect(let plan): try Elections.seatWinners(of: plan, context, in: &state)
        }
    }
}
