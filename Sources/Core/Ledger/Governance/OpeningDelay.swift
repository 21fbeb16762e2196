import Chain

/// A new chain's first two warm-up periods, in which members join and stake before any vote can
/// bind them (<doc:Governance#Opening-delays>).
enum OpeningDelay {
    static func isInForce(at now: Timestamp, warmUp: UInt64, in state: State) -> Bool {
        warmUp > 0 && now < end(warmUp: warmUp, in: state) ?? Timestamp(.max)
    }

    /// Nil during the first epoch. The delay does not count from the genesis time, because a chain
    /// may start long after it.
    static func end(warmUp: UInt64, in state: State) -> Timestamp? {
        let first: EpochRecord? = state.read(.epoch(.zero))
        return first?.endTime?.advanced(by: 2 * warmUp).advanced(by: pausedTime(in: state))
    }

    /// The height whose stake counts in a vote that opens now. Until the delay ends, hardly any
    /// member's stake is warm. A poll executes nothing. Version 6 treats a suspension as one.
    static func snapshot(
        for decisions: [Decision], at block: BlockContext, _ rules: Rules, in state: State
    ) -> Height {
        let warmUp = rules.parameters.warmUp
        let skipsWarmUp =
            block.revision.countsNewStakeInPolls
            && decisions.allSatisfy {
                $0.actionType == .approvalPoll
                    || $0.actionType == .suspendCommittee && !block.revision.delaysEarlyMotions
            }
            && isInForce(at: block.now, warmUp: warmUp, in: state)
        return Staking.snapshot(at: block, warmUp: skipsWarmUp ? 0 : warmUp, in: state)
    }

    /// The milliseconds that pauses add, including the rest of those in force.
    static func pausedTime(in state: State) -> UInt64 {
        state.read(.proposals(.openingDelayExtension)) ?? 0
    }

    /// Moves the end of the delay after the pauses have changed.
    static func followPauses(
        replacing old: PauseTable, at block: BlockContext, in state: inout State
    ) {
        guard block.revision.suspendsOpeningDelay,
            isInForce(at: block.now, warmUp: Decisions.parameters(in: state).warmUp, in: state)
        else { return }
        func remaining(_ pauses: PauseTable) -> UInt64 {
            let end = pauses.entries.filter(\.module.isNeededToJoin).map(\.until).max()
            return end?.lowered(by: block.now.value).value ?? 0
        }
        let before = pausedTime(in: state)
        let after = before - min(before, remaining(old)) + remaining(Pauses.table(in: state))
        guard after != before else { return }
        state.write(.proposals(.openingDelayExtension), after, removingIf: after == 0)
    }
}

extension PausableModule {
    /// Accepting an invitation needs `transfers`, and staking vesting tokens needs `streams`.
    public var isNeededToJoin: Bool { self == .transfers || self == .staking || self == .streams }
}

extension Track {
    /// Whether votes on this track wait for a new chain's opening delay.
    public func waitsForWarmUp(_ revision: Revision) -> Bool {
        switch self {
        case .text, .fast: false
        case .spendSmall, .spendMedium, .spendLarge: revision.delaysEarlySpends
        case .people, .constitution: revision.delaysEarlyRuleChanges
        case .parameter, .protocol: revision.delaysEveryExecutingTrack
        }
    }
}
