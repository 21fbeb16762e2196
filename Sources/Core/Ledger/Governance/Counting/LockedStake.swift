import Chain
import Cryptography
import StateTree

/// Stake that can be paid out before a vote ends has no power in it
/// (<doc:Governance#Locked-stake>).
struct LockedStake {
    private let unbonding: UInt64
    private let warmUp: UInt64

    /// Nil under rules that do not cap votes.
    init?(_ rules: Rules) {
        guard rules.revision.capsVotesByLockedStake else { return nil }
        (unbonding, warmUp) = (rules.parameters.unbonding, rules.parameters.warmUp)
    }

    /// Limits an account's own power to its stake that is bonded or cannot mature by `end`.
    ///
    /// - Parameter count: charges searches, and may end them.
    func cap<Failure: Error>(
        _ power: UInt64, of account: Address, until end: Timestamp, positionsMax: Int = .max,
        in state: State, counting count: (Int) throws(Failure) -> Void
    ) throws(Failure) -> UInt64 {
        var locked: UInt64 = 0
        var range = StateKeyRange.positions(of: account)
        var left = positionsMax
        while locked < power, left > 0, let entry = state.firstEntry(in: range) {
            left -= 1
            try count(2)
            guard let holding = StakeHolding(positionKey: entry.key) else {
                corruptStorage("a position's key names a record")
            }
            range = range.after(.staking(.position(account, holding)))
            if case .bucket(let id) = holding,
                StakeClock.isFree(id.exit, at: end, unbonding: unbonding, in: state)
            {
                continue
            }
            locked += Staking.value(of: account, in: holding, state)
        }
        return min(power, locked)
    }

    /// The height at which delegated power is read a second time. Nil if no stake of the snapshot
    /// can mature within the voting period.
    func delegationHeight(of vote: ProposalVote) -> Height? {
        guard warmUp > 0, warmUp + vote.row.period > unbonding else { return nil }
        return vote.openedHeight.lowered(by: 1)
    }

    /// The cap of a representative that had received power at the snapshot; nil if none applies.
    func cap<Failure: Error>(
        received: UInt64, of representative: Address, on proposal: Proposal, in state: State,
        counting count: (Int) throws(Failure) -> Void
    ) throws(Failure) -> DelegatedPowerCap? {
        guard received > 0, let height = proposal.vote.flatMap(delegationHeight) else { return nil }
        var prices = StakePrices(at: height)
        var cap = Governance.cap(of: representative, proposal.id, in: state)
        cap.atSnapshot = received
        cap.atOpening = try VotingPower.received(
            by: representative, proposal.group, &prices, in: state, counting: count)
        return cap
    }
}

extension Governance {
    /// The part of the sender's own power that is locked until `end`.
    static func locked(
        _ power: UInt64, until end: Timestamp, _ context: ActionContext, in state: inout State
    ) throws(Rejection) -> UInt64 {
        try state.searching { state, count throws(Rejection) in
            try LockedStake(context.rules)?
                .cap(power, of: context.sender, until: end, in: state, counting: count) ?? power
        }
    }

    static func cap(of representative: Address, _ id: ProposalID, in state: State)
        -> DelegatedPowerCap
    {
        state.read(.representation(.cap(id, representative))) ?? DelegatedPowerCap()
    }
}
