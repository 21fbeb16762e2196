import Chain
import Cryptography
import StateTree

// Who opens, and when (<doc:Governance#Voting-slots>).
extension Governance {
    /// Opens what has a place, greatest deposit first, a few per block.
    ///
    /// A proposal that needs more free places than there are (its strictest row has fewer than its
    /// track) lets a few that wait behind it go first, but not for ever: once it has waited for a
    /// quarter of the time that it may wait, nobody behind it opens, so that it has its place when
    /// enough of the votes of its track have ended. Greater deposits go before it, as ever.
    static func open(at block: BlockContext, rules: Rules, in state: inout State) {
        var left = openingsPerBlock
        let first: Track? = block.revision.opensFastVotesFirst ? .fast : nil
        if let first { open(first, atMost: &left, at: block, rules: rules, in: &state) }
        if block.revision.overseesCommittees {
            Suspensions.open(atMost: &left, at: block, rules: rules, in: &state)
        }
        let line = StateKeyRange(
            from: .waiting(.text, deposit: Amount(.max), ProposalID(0)),
            to: .waiting(.constitution, deposit: .zero, ProposalID(.max)))
        guard state.firstEntry(in: line) != nil else { return }
        for track in Track.allCases where track != first {
            open(track, atMost: &left, at: block, rules: rules, in: &state)
        }
    }

    /// Opens what has a place in one line.
    ///
    /// - Parameter left: how many this block may still open.
    private static func open(
        _ track: Track, atMost left: inout Int, at block: BlockContext, rules: Rules,
        in state: inout State
    ) {
        let range = StateKeyRange(
            from: .waiting(track, deposit: Amount(.max), ProposalID(0)),
            to: .waiting(track, deposit: .zero, ProposalID(.max)))
        let row = rules.parameters.row(track)
        var lower = range.lower
        var (passed, early) = (0, 0)
        // Every pass takes one out of the line, or goes on behind it.
        while left > 0, let entry = state.firstEntry(from: lower, to: range.upper) {
            let id: ProposalID = State.decode(entry.value)
            // Those behind it have deposited less, and need as much.
            guard hasPlace(id, on: track, row, at: block, rules, in: state) else { return }
            if block.revision >= .two, isEarly(id, on: track, at: block, rules: rules, in: state) {
                early += 1
                guard early < earlyInLineMax else { return }
                lower = entry.key + [0]
                continue
            }
            step(id, at: block, in: &state) { proposal, state throws(Rejection) in
                try open(&proposal, at: block, rules: rules, in: &state)
            }
            guard state.firstEntry(from: lower, to: range.upper) == entry else {
                left -= 1
                continue
            }
            passed += 1
            guard passed < passedInLineMax, mayBePassed(id, at: block, in: state) else { return }
            lower = entry.key + [0]
        }
    }

    /// Whether those behind a proposal that finds no place may open before it.
    private static func mayBePassed(
        _ id: ProposalID, at block: BlockContext, in state: State
    ) -> Bool {
        guard let proposal: Proposal = state.read(.proposal(id)),
            case .waiting(let until) = proposal.phase
        else { return false }
        return block.now < until.lowered(by: waitingPeriod - waitingPeriod / 4)
    }

    // MARK: Places

    /// Whether a proposal that waits finds a place on its track.
    private static func hasPlace(
        _ id: ProposalID, on track: Track, _ row: TrackRow, at block: BlockContext,
        _ rules: Rules, in state: State
    ) -> Bool {
        // Most lines have free places, and need no look at the deposit.
        if openCount(of: track, in: state) < row.places { return true }
        guard block.revision >= .two, let proposal: Proposal = state.read(.proposal(id)) else {
            return false
        }
        return hasPlace(
            for: proposal.deposit.sum, on: track, row, at: block, rules, in: state)
    }

    /// Whether a place is free or, from revision two on, a deposit is worth one more.
    ///
    /// Twice the least deposit in voting opens a place more than the row has, four times a second
    /// one, and so on. So nobody keeps others out with less money than they have, and the number of
    /// votes grows only with the logarithm of the money: never by more than 63.
    static func hasPlace(
        for deposit: Amount, on track: Track, _ row: TrackRow, at block: BlockContext,
        _ rules: Rules, in state: State
    ) -> Bool {
        let open = openCount(of: track, in: state)
        guard open >= row.places else { return true }
        guard block.revision >= .two else { return false }
        let extra = open - row.places + 1
        // Votes that were opened under revision one are not in the index. They have what their row
        // asked for and no more, so that this counts while there are no others.
        let least =
            state.firstEntry(in: .openDeposits(of: track)).map { ProposalKey.openDeposit($0.key) }
            ?? Tracks.deposit(of: row, rules.parameters)
        return extra < 64 && deposit.value >> extra >= least.value
    }

    /// Writes down what holds a place.
    static func noteOpenDeposit(
        of proposal: Proposal, at block: BlockContext, in state: inout State
    ) {
        guard block.revision >= .two, proposal.vote?.takesSlot != false else { return }
        state.write(openDepositKey(of: proposal), proposal.id)
    }

    /// Forgets what held a place, of a proposal as it was in voting.
    static func forgetOpenDeposit(of proposal: Proposal, in state: inout State) {
        let key = openDepositKey(of: proposal)
        // A vote that was opened under revision one has no entry.
        guard state.contains(key) else { return }
        state.remove(key)
    }

    /// Neither the track nor the sum changes while a vote goes on.
    private static func openDepositKey(of proposal: Proposal) -> StateKey {
        .proposals(.openDeposit(proposal.track, deposit: proposal.deposit.sum, proposal.id))
    }

    // MARK: Too early

    /// Whether a vote would begin before the stake that it is about, or that guards the treasury,
    /// can vote on it. Such a proposal waits and holds up nobody, as long as fewer than
    /// `earlyInLineMax` of them stand before the others.
    ///
    /// - A spend, or a change of what guards the treasury, until the stake that votes is itself as
    ///   old as the warm-up: before that hardly more than the stake of the genesis votes, and
    ///   a holder who has most of it would have the treasury.
    /// - Since version 3, for the same time, anything on a track that `waitsForWarmUp`.
    /// - A return of slashed stake, while the snapshot is from before the slash: what was slashed
    ///   would vote on itself.
    private static func isEarly(
        _ id: ProposalID, on track: Track, at block: BlockContext, rules: Rules, in state: State
    ) -> Bool {
        let warmUp = rules.parameters.warmUp
        let decisions = content(of: id, in: state).decisions
        let isDelayedTrack =
            block.revision.delaysEarlyRuleChanges && track.waitsForWarmUp(block.revision)
        if OpeningDelay.isInForce(at: block.now, warmUp: warmUp, in: state),
            isDelayedTrack || decisions.contains(where: \.rules.concernsTreasury)
        {
            return true
        }
        var snapshot: Height?
        for decision in decisions {
            guard let first = decision.rules.firstSnapshot(in: state) else { continue }
            let height = snapshot ?? Staking.snapshot(at: block, warmUp: warmUp, in: state)
            guard height >= first else { return true }
            snapshot = height
        }
        return false
    }
}
