import Chain
import Cryptography
import StateTree

// What an epoch's start sets going, a few steps in each block from its first one on.
extension Governance {
    /// Notices the first block of an epoch.
    static func beginRound(at block: BlockContext, rules: Rules, in state: inout State) {
        let old: ProposalRound? = state.read(.proposals(.round))
        guard block.epoch > old?.epoch ?? .zero else { return }
        TreasuryAverage.integrate(
            from: old?.startedAt ?? rules.facts.time, at: block, in: &state)
        // Dry runs that are not through go on, so that nobody is passed over for ever.
        let hasOpen = state.firstEntry(in: .snapshots) != nil
        let hasFailed = state.firstEntry(in: .retries) != nil
        let start = ProposalRound.Place(snapshot: .genesis, id: ProposalID(0))
        state.write(
            .proposals(.round),
            ProposalRound(
                epoch: block.epoch, height: block.height, startedAt: block.now,
                dryRunsAfter: old?.dryRunsAfter ?? (hasOpen ? start : nil),
                retriesAfter: hasFailed ? ProposalID(0) : nil))
    }

    /// Tries failed executions again, in the order of their ids.
    ///
    /// - Parameter limit: how many records this block may still visit.
    static func retry(_ limit: Int, at block: BlockContext, in state: inout State) {
        guard limit > 0, var round: ProposalRound = state.read(.proposals(.round)),
            let after = round.retriesAfter
        else { return }
        // One more, to see whether these are the last.
        let range = StateKeyRange.retries.after(.proposals(.retry(after)))
        let found: [ProposalID] = state.values(in: range, limit: limit + 1)
        let ids = found.prefix(limit)
        for id in ids {
            step(id, at: block, in: &state) { proposal, state throws(Rejection) in
                // What failed since the epoch began waits for the next one.
                guard let failure = proposal.failure, failure.height < round.height else {
                    return
                }
                execute(&proposal, at: block, in: &state)
            }
        }
        round.retriesAfter = found.count > limit ? ids.last : nil
        state.write(.proposals(.round), round)
    }

    /// Makes the dry runs that are due, then those of the epoch's start by the heights of their
    /// snapshots.
    static func runDry(at block: BlockContext, in state: inout State) {
        let due: [ProposalID] = state.values(in: .dueDryRuns, limit: dryRunsPerBlock)
        for id in due {
            DryRuns.refresh(id, at: block, in: &state)
        }
        let left = dryRunsPerBlock - due.count
        guard left > 0, var round: ProposalRound = state.read(.proposals(.round)),
            let after = round.dryRunsAfter
        else { return }
        let range = StateKeyRange.snapshots.after(
            .proposals(.snapshot(after.snapshot, after.id)))
        let found: [ProposalID] = state.values(in: range, limit: left + 1)
        let ids = found.prefix(left)
        var place: ProposalRound.Place?
        for id in ids {
            DryRuns.refresh(id, at: block, in: &state)
            let proposal: Proposal? = state.read(.proposal(id))
            place = proposal?.vote.map { ProposalRound.Place(snapshot: $0.snapshot, id: id) }
        }
        round.dryRunsAfter = found.count > left ? place : nil
        state.write(.proposals(.round), round)
    }
}
