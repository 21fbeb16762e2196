import Chain
import Cryptography

/// Records the tracks on which an elected committee received funds or roles, so that replacing its
/// members is no cheaper than obtaining those (<doc:Committees#Membership-votes>).
///
/// Only proposals add tracks. If balances counted, members could entrench themselves with a loan.
enum CommitteeRoles {
    /// A committee with more open streams takes the strictest track.
    static let streamsMax = 256

    /// Call this after a decision has been performed.
    static func record(_ decision: Decision, _ context: DecisionContext, in state: inout State)
        throws(Rejection)
    {
        for beneficiary in Set(beneficiaries(of: decision)).sorted() {
            try state.work(GasSchedule.search)
            try Committees.checkNotDissolved(beneficiary, in: state)
            if context.block.revision.protectsCommitteeFunds,
                let committee = Committees.find(beneficiary, in: state),
                committee.isFrozen, !committee.isElected
            {
                throw .committee(.frozen(beneficiary))
            }
            // An admin can migrate a contract and take its funds. A payee that has become a
            // contract since the submission must not affect the committee that is its admin.
            var address = beneficiary
            if let contract = try? Contracts.record(of: beneficiary, in: state),
                decision.isOnContract || context.rechecksRecipients
                    || contract.height < submissionHeight(of: context.proposal, in: state)
            {
                address = contract.keeper ?? beneficiary
            }
            guard let seating: Committee.Seating = state.read(.committees(.elected(address)))
            else { continue }
            let vote = state.read(.proposal(context.proposal), as: Proposal.self)?.vote
            let spent = spendTrack(of: beneficiary, in: vote, context.earlier + [decision], state)
            let tracks = [try decision.rules.need().track, spent].compactMap(\.self)
            // Otherwise a shorter, cheaper vote could swap the members before the funds arrive.
            if let vote, seating.height > vote.openedHeight,
                !seating.row.covers(tracks, context.parameters)
            {
                throw .committee(.seatedDuringVote(address))
            }
            // Since version 6, a vote cannot raise a committee's price above its own.
            try add(
                tracks, to: address, countsStreams: !context.block.revision.overseesCommittees,
                in: &state)
        }
    }

    /// In a funding round, the track of what the beneficiary has won. A small bid must not entrench
    /// a committee with the track of a large budget.
    private static func spendTrack(
        of beneficiary: Address, in vote: ProposalVote?, _ performed: [Decision], _ state: State
    ) -> Track? {
        guard let track = vote?.spendTrack, vote?.approval != nil else { return vote?.spendTrack }
        let paid = Tracks.payments(of: performed)
        // A spend is compared with the treasury's balance before it.
        let own = Tracks.spendTrack(of: paid.filter { $0.recipient == beneficiary }) { asset in
            paid.reduce(Treasury.balance(of: asset, in: state)) { $0.advanced(by: $1.amount.value) }
        }
        return own.map { min($0, track) }
    }

    private static func submissionHeight(of id: ProposalID, in state: State) -> Height {
        state.read(.proposal(id), as: Proposal.self)?.steps.first?.height ?? .genesis
    }

    /// - Parameters:
    ///   - countsStreams: whether to add the track of the open streams too, taken as one spend.
    ///   - holding: native tokens that count towards that spend.
    static func add(
        _ tracks: [Track], to address: Address, countsStreams: Bool = true, holding: Amount = .zero,
        in state: inout State
    ) throws(Rejection) {
        guard var committee = Committees.find(address, in: state) else { return }
        let combined =
            countsStreams ? try combinedTrack(of: address, holding: holding, in: &state) : nil
        let all = committee.tracks + tracks
        committee.control = .elected(
            tracks: Track.allCases.filter { all.contains($0) || $0 == combined })
        Committees.store(committee, at: address, in: &state)
    }

    private static func combinedTrack(of address: Address, holding: Amount, in state: inout State)
        throws(Rejection) -> Track?
    {
        let ids: [StreamID] = state.values(in: .streams(of: address), limit: streamsMax + 1)
        try state.work(2 * GasSchedule.search * UInt64(ids.count))
        guard ids.count <= streamsMax else { return .constitution }
        var funds = [TreasuryPayment(recipient: address, asset: .native, amount: holding)]
        for id in ids {
            let stream = try Streams.record(id, in: state)
            let unpaid = stream.total.lowered(by: stream.claimed.value)
            funds.append(
                TreasuryPayment(recipient: address, asset: stream.plan.asset, amount: unpaid))
        }
        // A spend is compared with the treasury's balance before it.
        return Tracks.spendTrack(of: funds.filter { $0.amount > .zero }) { asset in
            funds.filter { $0.asset == asset }
                .reduce(Treasury.balance(of: asset, in: state)) { $0.advanced(by: $1.amount.value) }
        }
    }

    static func beneficiaries(of decision: Decision) -> [Address] {
        let paid = Tracks.payments(of: [decision]).map(\.recipient)
        switch decision {
        case .community(.grant(_, let account, _, _)), .contract(.create(_, let account?, _)),
            .contract(.setKeeper(_, let account?)):
            return paid + [account]
        case .community(.fundingRound(let round)): return round.bids.map(\.recipient)
        case .createAsset(let creation): return creation.allotments.map(\.recipient)
        case .setParameter, .spend, .stream, .recallStream, .mint, .returnStake, .pause, .resume,
            .cancelQueued, .upgrade, .cancelUpgrade, .contract, .pauseContract, .resumeContract,
            .community, .committee, .misplaced:
            return paid
        }
    }
}

extension TrackRow {
    /// Whether a vote under this row is as strict as one on each of these tracks.
    func covers(_ tracks: [Track], _ parameters: Parameters) -> Bool {
        var needed = tracks.reduce(self) { $0.strictest(parameters.row($1)) }
        // These two only decide when a vote opens.
        (needed.deposit, needed.places) = (deposit, places)
        return needed == self
    }

    /// The same for the quorum, the approval and the Minimum Yes alone.
    public func coversThresholds(of tracks: [Track], _ parameters: Parameters) -> Bool {
        let needed = tracks.reduce(self) { $0.strictest(parameters.row($1)) }
        return (needed.quorum, needed.approve, needed.minYes) == (quorum, approve, minYes)
    }
}
