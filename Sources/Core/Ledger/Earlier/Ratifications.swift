import Chain
import Cryptography

/// The yes/no vote on the winners of an election that opened under protocol version 6.
///
/// Invariant: an election with a ratification stays queued exactly as long as that is unfinished.
enum Ratifications {
    static func isRegular(
        _ plan: ElectionPlan, at now: Timestamp, _ parameters: Parameters, in state: State
    ) -> Bool {
        let address = Committee.address(electedAs: plan.name)
        let sitting = Committees.find(address, in: state)
        guard sitting != nil || !Appointments.hasStream(address, in: state) else { return false }
        return plan.isRegular(
            replacing: sitting, seats: Tenures.find(address, in: state)?.seats, at: now,
            checksTerms: parameters.rulesKind != .development)
    }

    /// Whether the present winners need a ratification even if nobody demands it.
    static func isRequired(for election: Proposal, isRegular: Bool, _ parameters: Parameters)
        -> Bool
    {
        let (filled, seats) = (election.vote?.winners.count ?? 0, election.vote?.election?.seats)
        return !isRegular
            || filled > 0 && filled < seats ?? 0 && parameters.rulesKind != .development
    }

    /// The election that a proposal ratifies, or else the proposal itself. Its vote decides whether
    /// a seating is stale, and which rules the seating records.
    static func origin(of id: ProposalID, in state: State) -> ProposalID {
        guard case .ratification(let election) = Oversight.role(of: id, in: state) else {
            return id
        }
        return election
    }

    /// Opens the ratification of an election whose timelock has ended, if it needs one.
    ///
    /// - Returns: whether the election must wait for it.
    static func openIfNeeded(
        for election: inout Proposal, at block: BlockContext, in state: inout State
    ) throws(Rejection) -> Bool {
        guard case .election(let isRegular, nil) = Oversight.role(of: election.id, in: state),
            let plan = Governance.content(of: election.id, in: state).decisions.election,
            let winners = Elections.winners(of: election, plan, in: state)
        else { return false }
        let parameters = Decisions.parameters(in: state, block.revision)
        guard
            election.petitions.reopenedFrom != nil
                || isRequired(for: election, isRegular: isRegular, parameters)
        else { return false }
        let ratification = try open(
            winners, of: election.id, needsQuorum: !isRegular, parameters, at: block, in: &state)
        state.write(
            .committees(.role(election.id)),
            OversightRole.election(isRegular: isRegular, ratification: ratification.id))
        // This closes the petition.
        election.petitions.reopenedFrom = election.petitions.reopenedFrom ?? election.eta
        Governance.move(
            &election, to: .queued(eta: nextCheck(of: ratification, at: block)),
            .awaitsRatification(ratification.id), at: block, in: &state)
        return true
    }

    /// When to look again at an election that awaits its ratification; nil for any other proposal.
    static func nextCheck(for election: Proposal, at block: BlockContext, in state: State)
        -> Timestamp?
    {
        guard election.isElection,
            case .election(_, let id?) = Oversight.role(of: election.id, in: state)
        else { return nil }
        return Governance.find(id, in: state).map { nextCheck(of: $0, at: block) }
    }

    /// Ends an election or a ratification, because the other one has ended.
    static func end(
        _ id: ProposalID, with partner: Proposal, at block: BlockContext, in state: inout State
    ) {
        guard let old = Governance.find(id, in: state), !old.status.isFinal else { return }
        var proposal = old
        proposal.deposit.refund = .all
        if partner.status == .executed {
            Nominations.settle(old, seating: old.vote?.winners ?? [], in: &state)
        } else if partner.status == .rejected || partner.status == .vetoed {
            Nominations.settle(old, seating: [], in: &state)
        }
        // Without this link, ending the proposal does not come back to its partner.
        let role = Oversight.role(of: id, in: state)
        state.remove(.committees(.role(id)))
        Governance.move(
            &proposal, to: .ended(partner.status == .vetoed ? .rejected : partner.status),
            .endedWith(partner.id), at: block, in: &state)
        if let role { state.write(.committees(.role(id)), role) }
        Governance.store(proposal, replacing: old, in: &state)
    }

    /// - Parameter needsQuorum: false after a regular election, or an objection would be a veto.
    private static func open(
        _ winners: Appointment, of election: ProposalID, needsQuorum: Bool,
        _ parameters: Parameters, at block: BlockContext, in state: inout State
    ) throws(Rejection) -> Proposal {
        let id = (state.read(.lastProposal) ?? ProposalID(0)).advanced(by: 1)
        let content = ProposalContent(
            id: id, proposer: ModuleAccounts.treasury,
            title: "Ratify the winners of election \(election.value)", body: "",
            decisions: [.committee(.appoint(winners))])
        let kind = try Tracks.classify(content.decisions, parameters: parameters, in: state)
        var row = kind.row
        row.places = 0
        if !needsQuorum { row.quorum = Ratio(0, 1) }
        var proposal = Proposal(
            id: id, proposer: content.proposer, contentHash: content.hash, group: kind.group,
            track: kind.track,
            deposit: ProposalDeposit(required: .zero, sum: .zero, escrowed: .zero, depositors: 0),
            phase: .voting)
        let snapshot = Staking.snapshot(at: block, warmUp: parameters.warmUp, in: state)
        var vote = ProposalVote(
            openedHeight: block.height, openedAt: block.now, snapshot: snapshot,
            totalPower: VotingPower.total(at: snapshot, in: state), row: row)
        vote.countsVetoAsNo = Oversight.countsVetoAsNo(in: content, block.revision)
        try FormerRepresentatives.override(in: proposal, &vote, &state)
        proposal.vote = vote
        state.write(.lastProposal, id)
        state.write(.proposalContent(id), content)
        state.write(.committees(.role(id)), OversightRole.ratification(election: election))
        state.write(.proposals(.dryRunDue(id)), id)
        state.emit(.governance(.submitted(id, proposer: content.proposer)))
        Governance.move(&proposal, to: .voting, .ratifies(election), at: block, in: &state)
        Governance.store(proposal, replacing: nil, in: &state)
        return proposal
    }

    /// Just after the ratification is expected to execute.
    private static func nextCheck(of ratification: Proposal, at block: BlockContext) -> Timestamp {
        let expected =
            ratification.failure?.until ?? ratification.eta
            ?? ratification.vote.map { $0.end.advanced(by: $0.timelock) }
        return max(expected ?? block.now, block.now).advanced(by: 1)
    }
}
