import Chain
import Cryptography
import StateTree

// Slashed stake that holders give back (<doc:Staking#Slash-escrow>, <doc:Governance#Actions>).
extension Staking {
    fileprivate static func heldEscrow(
        _ id: EscrowID, in state: State
    ) throws(Rejection) -> StakeEscrow {
        guard let escrow = escrow(id, in: state) else {
            let last: EscrowID = state.read(.staking(.lastEscrow)) ?? EscrowID(0)
            guard id.value >= 1, id <= last else { throw .staking(.unknownEscrow(id)) }
            throw .governance(.escrowNotHeld(id))
        }
        guard case .held = escrow.phase else { throw .governance(.escrowNotHeld(id)) }
        return escrow
    }

    /// Lets the holders of what a slash cut claim it from now on.
    static func returnStake(
        _ id: EscrowID, by proposal: ProposalID, _ clock: StakeClock, in state: inout State
    ) throws(Rejection) {
        let before = try heldEscrow(id, in: state)
        var escrow = before
        let until = clock.now.advanced(by: claimPeriod(clock.kind))
        escrow.phase = .returned(by: proposal, until: until)
        setEscrow(escrow, id, replacing: before, in: &state)
        state.emit(
            .governance(
                .stakeReturned(proposal, escrow: id, amount: escrow.left, until: until)))
    }
}

/// Lets the holders of what a slash cut claim it.
struct StakeReturn: DecisionRules {
    let escrow: EscrowID

    func need() -> DecisionNeed { DecisionNeed(group: .people, track: .people) }

    var gas: UInt64 { 10_000 }
    var turn: CheckTurn { .last }

    /// It is held, and may still be named.
    func check(_ context: DecisionContext, in state: State) throws(Rejection) {
        guard !context.earlier.contains(.returnStake(escrow)) else {
            throw .governance(.duplicateEscrow(escrow))
        }
        let held = try Staking.heldEscrow(escrow, in: state)
        guard context.block.now < held.nameableUntil else {
            throw .governance(.escrowNotHeld(escrow))
        }
    }

    /// It is held as long as the proposal lives.
    func note(_ id: ProposalID, in state: inout State) {
        state.write(.staking(.escrowProposal(escrow, id)), id)
    }

    /// What was slashed does not vote on itself.
    func firstSnapshot(in state: State) -> Height? { Staking.escrow(escrow, in: state)?.height }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        let clock = StakeClock(context.block, context.parameters)
        try Staking.returnStake(escrow, by: context.proposal, clock, in: &state)
    }
}
