import Chain
import StateTree

/// What every block does besides its transactions, in the order of
/// <doc:StateAndEncoding#Block-execution>: evidence, closings, expiries, openings, executions,
/// transactions, end of the epoch.
///
/// Every step is a total function: it cannot throw, so that no state of the chain stops it.
/// Evidence comes before all of them, in `BlockRun`; what it costs is the first of them.
enum BlockSteps {
    static func begin(_ state: inout State, context: BlockContext, rules: Rules) {
        Staking.raisePenalties(context, rules: rules, in: &state)
        Lanes.sweep(&state, at: context.height)
        if rules.revision >= .two { Custodies.sweep(&state, at: context) }
        Upgrades.take(context, in: &state)
        Staking.releaseEscrows(context, rules: rules, in: &state)
        Governance.beginBlock(&state, block: context, rules: rules)
        guard rules.revision.hasCommunityFeatures else { return }
        Debate.endDiscussions(at: context, rules: rules, in: &state)
        ManagedStreams.expire(at: context, in: &state)
        Invitations.expire(at: context, in: &state)
        if rules.revision.hasCommittees { Motions.expire(at: context, in: &state) }
    }

    static func end(
        _ state: inout State, context: BlockContext, rules: Rules, collectedFees: Amount,
        election: Election, known: [ValidatorSet]
    ) {
        collect(collectedFees, in: &state)
        Epochs.end(&state, context: context, rules: rules, election: election, known: known)
        if rules.revision.linksStakeKeys { KeyLinks.extend(in: &state) }
    }

    /// Fees wait with the collector until rewards pay them out.
    private static func collect(_ fees: Amount, in state: inout State) {
        guard fees > .zero else { return }
        do {
            try state.credit(ModuleAccounts.feeCollector, fees, as: nil)
        } catch {
            state.violate("all fees are part of the supply, which fits: \(error.code)")
        }
    }
}
