import Chain
import Cryptography

// An account's first ballot in a vote weighs its stake and overrides its representatives
// (<doc:Governance#Vote-delegation>).
extension Governance {
    /// - Returns: the sender's own power at the snapshot, the delegated power that it carries, and
    ///   whether it overrides a representative.
    static func enter(
        _ proposal: Proposal, _ vote: inout ProposalVote, _ context: ActionContext,
        in state: inout State
    ) throws(Rejection) -> (own: UInt64, received: UInt64, overrides: Bool) {
        let (voter, snapshot, locked) = (context.sender, vote.snapshot, LockedStake(context.rules))
        let (held, received, cap) = try state.searching { state, count throws(Rejection) in
            var prices = StakePrices(at: snapshot)
            let held = try VotingPower.held(
                by: voter, proposal.group, &prices, in: state, counting: count)
            let received = try VotingPower.received(
                by: voter, proposal.group, &prices, in: state, counting: count)
            let cap = try locked?.cap(
                received: received, of: voter, on: proposal, in: state, counting: count)
            return (held, received, cap)
        }
        var overrides = false
        if !FormerRepresentatives.areOverridden(of: voter, in: vote, state) {
            overrides = try override(
                held.lent, of: voter, on: proposal, &vote, context.rules, in: &state)
        }
        guard received > 0 else { return (held.own, 0, overrides) }
        let retracted = retracted(from: voter, proposal.id, in: state)
        guard state.require(retracted <= received, "overridden power was delegated: \(retracted)")
        else { return (held.own, 0, overrides) }
        if let cap { state.write(.representation(.cap(proposal.id, voter)), cap) }
        return (held.own, cap?.power(retracted: retracted) ?? received - retracted, overrides)
    }

    /// Takes a voter's delegated power out of its representatives' ballots.
    ///
    /// - Returns: whether there was any.
    static func override(
        _ delegations: [VotingPower.Lent], of voter: Address, on proposal: Proposal,
        _ vote: inout ProposalVote, _ rules: Rules, in state: inout State
    ) throws(Rejection) -> Bool {
        var overrides = false
        for lent in delegations {
            let representative = lent.representative.account
            let part = try counted(lent, proposal.group, at: vote.snapshot, in: &state)
            guard part > 0 else { continue }
            overrides = true
            state.write(
                .representation(.retracted(proposal.id, representative)),
                retracted(from: representative, proposal.id, in: state) + part)
            recount(representative, without: part, of: voter, proposal.id, &vote, in: &state)
        }
        if let height = LockedStake(rules)?.delegationHeight(of: vote) {
            try lowerCaps(for: voter, at: height, proposal, &vote, in: &state)
        }
        return overrides
    }

    /// The power that accounts have taken back from a representative by voting themselves.
    static func retracted(
        from representative: Address, _ id: ProposalID, in state: State
    ) -> UInt64 {
        state.read(.representation(.retracted(id, representative)), as: UInt64.self) ?? 0
    }

    /// Stake that backs the voter's own ballot must not also back a representative's.
    private static func lowerCaps(
        for voter: Address, at height: Height, _ proposal: Proposal, _ vote: inout ProposalVote,
        in state: inout State
    ) throws(Rejection) {
        let held = try state.searching { state, count throws(Rejection) in
            var prices = StakePrices(at: height)
            return try VotingPower.held(
                by: voter, proposal.group, &prices, in: state, counting: count)
        }
        for lent in held.lent {
            let representative = lent.representative.account
            var cap = cap(of: representative, proposal.id, in: state)
            cap.overridden += try counted(lent, proposal.group, at: height, in: &state)
            state.write(.representation(.cap(proposal.id, representative)), cap)
            recount(representative, without: 0, of: voter, proposal.id, &vote, in: &state)
        }
    }

    /// The part of a vote delegation that had a slot with the representative.
    private static func counted(
        _ lent: VotingPower.Lent, _ group: TopicGroup, at height: Height, in state: inout State
    ) throws(Rejection) -> UInt64 {
        let places = try state.searching { state, count throws(Rejection) in
            try Received.counted(
                with: lent.representative.account, group, at: height, in: state, counting: count)
        }
        return lent.sum(within: places)
    }

    /// Updates a representative's ballot, if it has one, after an override.
    private static func recount(
        _ representative: Address, without part: UInt64, of voter: Address, _ id: ProposalID,
        _ vote: inout ProposalVote, in state: inout State
    ) {
        let key = StateKey.ballot(id, representative)
        guard var ballot: Ballot = state.read(key) else { return }
        var lost = part
        let cap = cap(of: representative, id, in: state)
        if cap.atSnapshot > 0 {
            // The cap may have excluded the part already; removing it again would hurt others.
            let rest = cap.power(retracted: retracted(from: representative, id, in: state))
            lost = ballot.received - min(ballot.received, rest)
        }
        guard lost > 0 else { return }
        guard ballot.received >= lost, ballot.weights.isComplete else {
            return state.violate("a ballot carries what is taken back: \(lost)")
        }
        vote.subtract(ballot)
        ballot.received -= lost
        ballot.amounts = Tally.split(ballot.power, by: ballot.weights)
        vote.add(ballot)
        state.write(key, ballot)
        state.emit(
            .governance(
                .takenBack(
                    id, representative: representative, by: voter, power: lost,
                    amounts: ballot.amounts)))
    }
}
