import Chain
import Cryptography
import StateTree

// First ballots compete for reserved space by voting power, because a ballot that fails or expires
// pays no fee (<doc:StateAndEncoding#Block-building>). This is policy, not consensus.
extension Ledger {
    /// Bounds the unpaid work on a representative, whose further pools and lots are ignored.
    private static let delegationSlotsMax = 64
    /// The same for the voter's own positions, because an account can open hundreds of unbondings.
    private static let positionsMax = 64

    /// The voting power behind a transaction that a leader would try in the reserved block space,
    /// before overrides. Zero for any other transaction.
    public static func firstBallotPower(
        of transaction: Transaction, _ rules: Rules, over reader: some StateReader
    ) -> UInt64 {
        guard transaction.actions.count == 1,
            transaction.gasLimit <= rules.blockGasLimit / UInt64(BlockFiller.reservedParts)
        else { return 0 }
        let (voter, state) = (transaction.sender, State(over: reader))
        guard let id = transaction.actions[0].proposal(firstVotedOnBy: voter, in: state),
            let proposal = try? Governance.proposal(id, in: state), let vote = proposal.vote
        else { return 0 }
        var prices = StakePrices(at: vote.snapshot)
        let own = VotingPower.held(by: voter, proposal.group, &prices, in: state) { _ in }.own
        let locked = LockedStake(rules)?.cap(
            own, of: voter, until: vote.end, positionsMax: positionsMax, in: state,
            counting: SearchMeter.uncounted)
        let received = VotingPower.received(
            by: voter, proposal.group, &prices, slotsMax: delegationSlotsMax, in: state,
            counting: SearchMeter.uncounted)
        return (locked ?? own) + received
    }
}

extension Action {
    /// The open proposal on which this is a staked account's first ballot, if any.
    func proposal(firstVotedOnBy sender: Address, in state: State) -> ProposalID? {
        guard let proposal = ballotProposal, state.contains(.proposalOfStatus(.voting, proposal)),
            state.contains(.staking(.account(sender))), !state.contains(.ballot(proposal, sender))
        else { return nil }
        return proposal
    }
}
