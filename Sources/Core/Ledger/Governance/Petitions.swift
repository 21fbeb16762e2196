import Chain
import Cryptography
import StateTree

// What holders can do about a decision before it is executed (<doc:Governance#Petitions>).
extension Governance {
    /// Signs a petition: one tenth of the power reopens the vote, once; one third drops the
    /// decision. Each signer counts its own stake at the proposal's snapshot, once, and nothing
    /// that was lent to it.
    static func sign(
        _ signature: PetitionSignature, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let id = signature.proposal
        let kind = signature.kind
        let old = try proposal(id, in: state)
        guard case .queued(let eta) = old.phase, let vote = old.vote, old.failure == nil,
            context.block.now < eta,
            kind != .reopen || old.isReopenable
        else { throw .petition(.petitionClosed(id)) }
        try Suspensions.checkMayTakePart(context.sender, in: old, state)
        let isRestarted = vote.ranked?.hasChangedWinner == true
        let key: StateKey =
            kind == .cancel && isRestarted
            ? .community(.secondCancellation(id, context.sender))
            : .proposals(.petition(id, kind, context.sender))
        guard !state.contains(key) else {
            throw .petition(.alreadySigned(id, kind))
        }
        let own = try petitionPower(of: context.sender, on: old, vote, in: &state)
        let power = try locked(own, until: eta, context, in: &state)
        guard power > 0 else {
            throw .governance(.noPower(voter: context.sender, snapshot: vote.snapshot))
        }
        state.write(key, power)
        var proposal = old
        // Parts of the total, each once.
        proposal.petitions[kind] += power
        state.emit(
            .governance(
                .petitionSigned(id, kind, signer: context.sender, power: power)))
        let needed = (kind == .reopen ? vote.powerToRatify : nil) ?? vote.powerNeeded(to: kind)
        if proposal.petitions[kind] >= needed {
            grant(kind, &proposal, vote, eta: eta, at: context, in: &state)
        }
        store(proposal, replacing: old, in: &state)
    }

    private static func petitionPower(
        of account: Address, on proposal: Proposal, _ vote: ProposalVote, in state: inout State
    ) throws(Rejection) -> UInt64 {
        try state.searching { state, count throws(Rejection) -> UInt64 in
            var prices = StakePrices(at: vote.snapshot)
            return try VotingPower.held(
                by: account, proposal.group, &prices, in: state, counting: count
            ).own
        }
    }
}

extension Proposal {
    var isReopenable: Bool { petitions.reopenedFrom == nil && vote?.isEmergency != true }
}

extension ProposalVote {
    /// The power with which the petition to reopen demands a ratification instead. Nil unless this
    /// is an election under version 6.
    public var powerToRatify: UInt64? {
        election?.fixedMinimum.map { _ in CommitteeOversight.objectionPower(of: totalPower) }
    }

    /// The power that a petition needs. After a second call, as much as voted Yes cancels, and a
    /// quarter of that reopens, so that representatives can still vote No with delegated power.
    public func powerNeeded(to kind: PetitionKind) -> UInt64 {
        let share = kind.threshold
        let usual =
            multiplyDividingUp(totalPower, UInt64(share.numerator), by: UInt64(share.denominator))
            ?? totalPower
        guard isSecondCall else { return usual }
        return min(usual, kind == .cancel ? tally.yes : tally.yes.dividedUp(by: 4))
    }
}
