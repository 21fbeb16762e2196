// Protocol version 5 needs these seating rules, as do votes that were open when a chain left it.

import Chain
import Cryptography

// Restructurings, vacancies and competing votes (<doc:Committees#Version-5>).
extension Tenures {
    static func versionFiveTerms(for decisions: [Decision], at block: BlockContext, in state: State)
        -> SeatingTerms?
    {
        if let plan = decisions.election {
            return SeatingTerms(isRestructuring: restructures(plan, at: block.now, in: state))
        }
        var vacancies: [SeatingTerms.Vacancy] = []
        for case .committee(.appoint(let appointment)) in decisions {
            let address = appointment.committee
            guard
                structure(of: address, in: state)?.hasVacancyFilled(by: appointment.roster) == true
            else { continue }
            let seatedBy = find(address, in: state)?.vote.proposal
            vacancies.append(SeatingTerms.Vacancy(appointment, seatedBy: seatedBy))
        }
        return vacancies.isEmpty ? nil : SeatingTerms(vacancies: vacancies)
    }

    /// Why a proposal must no longer seat its committee; nil if it may.
    static func obstacle(
        to decision: CommitteeDecision, _ context: DecisionContext, in state: State
    ) -> CommitteeRejection? {
        let (address, terms) = (decision.committee, terms(of: context.proposal, in: state))
        let (tenure, own) = (find(address, in: state), order(of: context.proposal, in: state))
        var rivals = [tenure?.vote]
        switch decision {
        case .appoint(let appointment):
            if let vacancy = terms?.vacancy(filledBy: appointment), let tenure,
                tenure.vote.proposal != vacancy.seatedBy
            {
                return .superseded(address, by: tenure.vote.proposal)
            }
            rivals.append(state.read(.committees(.filledVacancy(address))))
        case .elect:
            guard terms != nil else { return nil }
        case .suspend: return nil
        }
        guard let own else { return nil }
        if let newest = rivals.compactMap(\.self).max(), newest > own {
            return .superseded(address, by: newest.proposal)
        }
        // A filled vacancy leaves the tenure alone, so the term that it sets undoes no election.
        guard case .elect(let plan) = decision, terms?.isRestructuring == false, let tenure,
            let seating: Proposal = state.read(.proposal(tenure.vote.proposal)),
            seating.steps.last?.height ?? .genesis >= own.openedHeight
        else { return nil }
        return restructures(plan, at: context.block.now, in: state)
            ? .becameRestructuring(address) : nil
    }

    /// An earlier appointment whose result an ordinary election must await, and its next deadline.
    /// Otherwise a petition could delay a renewal until a cheaper election has overtaken it.
    static func awaitedAppointment(by election: Proposal, in state: State)
        -> (id: ProposalID, deadline: Timestamp)?
    {
        guard election.vote?.election != nil, election.vote?.powerToRatify == nil,
            terms(of: election.id, in: state)?.isRestructuring == false,
            let own = order(of: election.id, in: state),
            let plan = Governance.content(of: election.id, in: state).decisions.election
        else { return nil }
        var awaited: (id: ProposalID, deadline: Timestamp)?
        // Each entry holds a voting slot, or has passed its vote.
        state.forEach(in: .snapshots) { _, value in
            let id: ProposalID = State.decode(value)
            guard awaited == nil, let other: Proposal = state.read(.proposal(id)),
                other.group == .people, other.failure == nil, let vote = other.vote,
                VoteOrder(openedHeight: vote.openedHeight, proposal: id) < own
            else { return }
            let decisions = Governance.content(of: id, in: state).decisions
            for case .committee(.appoint(let appointment)) in decisions
            where appointment.name == plan.name
                && terms(of: id, in: state)?.vacancy(filledBy: appointment) == nil
            {
                awaited = (id, other.eta ?? vote.end)
            }
        }
        return awaited
    }

    /// Call this after a decision has seated `roster`.
    static func record(
        _ roster: Roster, seatedBy decision: CommitteeDecision, _ context: DecisionContext,
        in state: inout State
    ) {
        let (address, terms) = (decision.committee, terms(of: context.proposal, in: state))
        // A dry run can precede the vote.
        let vote =
            order(of: context.proposal, in: state)
            ?? VoteOrder(openedHeight: context.block.height, proposal: context.proposal)
        let filled = UInt8(clamping: roster.members.count)
        let tenure: Tenure
        switch decision {
        case .appoint(let appointment):
            guard terms?.vacancy(filledBy: appointment) == nil else {
                return state.write(.committees(.filledVacancy(address)), vote)
            }
            tenure = Tenure(seats: filled, isAppointed: true, vote: vote)
        case .elect(let plan):
            // Otherwise an ordinary election could take the seats that a restructuring left empty.
            let seats = terms?.isRestructuring == true ? filled : plan.seats
            tenure = Tenure(seats: seats, isAppointed: false, vote: vote)
        case .suspend: return
        }
        state.write(.committees(.tenure(address)), tenure)
    }

    private static func restructures(_ plan: ElectionPlan, at now: Timestamp, in state: State)
        -> Bool
    {
        structure(of: Committee.address(electedAs: plan.name), in: state)?
            .isRestructured(by: plan, at: now) ?? false
    }

    private static func structure(of address: Address, in state: State) -> CommitteeStructure? {
        guard let committee = Committees.find(address, in: state) else { return nil }
        let tenure = find(address, in: state)
        return CommitteeStructure(
            committee.roster, termEnd: committee.termEnd, seats: tenure?.seats,
            isAppointed: tenure?.isAppointed ?? false)
    }

    private static func order(of id: ProposalID, in state: State) -> VoteOrder? {
        state.read(.proposal(id), as: Proposal.self)?.vote.map {
            VoteOrder(openedHeight: $0.openedHeight, proposal: id)
        }
    }
}

extension SeatingTerms {
    fileprivate func vacancy(filledBy appointment: Appointment) -> Vacancy? {
        vacancies.first { $0.appointment == appointment }
    }
}
