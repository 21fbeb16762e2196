// The rules of protocol version 2 that clients depend on.
extension Revision {
    /// Accounts keep a minimum balance, and new balances take a storage deposit.
    public var chargesBalanceDeposits: Bool { self >= .two }

    /// Votes on the spend tracks wait until members' stake has warmed up.
    public var delaysEarlySpends: Bool { self >= .two }
}

// The rules that protocol version 3 introduces (<doc:StateAndEncoding>).
extension Revision {
    /// A redelegation moves stake that is still warming up before it moves counted stake.
    public var movesWaitingStakeFirst: Bool { self >= .three }

    /// An outflow floor at most doubles in 30 days, and a raise never applies to open proposals.
    public var raisesFloorsGradually: Bool { self >= .three }

    /// Mints and user-created tokens have outflow limits.
    public var limitsEveryAsset: Bool { self >= .three }

    /// Large spends do not count against the limit for small and medium spends.
    public var separatesLargeSpends: Bool { self >= .three }

    /// A lower-track spend that is blocked only by an outflow limit waits instead of failing.
    public var defersLimitedSpends: Bool { self >= .three }

    /// No petition to reopen a vote can delay or evade an emergency decision.
    public var protectsEmergencyDecisions: Bool { self >= .three }

    /// Votes on the constitution and people tracks wait until members' stake has warmed up.
    public var delaysEarlyRuleChanges: Bool { self >= .three }

    /// An ended stream rejects transfers, and recalling it does nothing.
    public var remembersEndedStreams: Bool { self >= .three }

    /// A proposal that is withdrawn free of charge leaves only its receipt in the state.
    public var prunesWithdrawnProposals: Bool { self >= .three }

    /// A transaction can expire at a time, and be bound to the rights that its signers saw.
    public var checksPreconditions: Bool { self >= .three }

    /// Streams and upgrade windows can be counted in time from the execution of their proposal.
    public var countsFromExecution: Bool { self >= .three }

    /// An exit period is limited to a day at the block rate of the epoch before it.
    public var boundsExitPeriodInTime: Bool { self >= .three }

    /// Fee bounds follow the decimals, and no vote can make fees zero or price out validators.
    public var boundsCosts: Bool { self >= .three }

    /// Lowering the number of validator seats takes the constitution track.
    public var protectsValidatorSeats: Bool { self >= .three }

    /// Inflation is limited to `staking.yieldMax` of the bonded stake.
    public var capsStakingYield: Bool { self >= .three }

    /// The gas per transaction byte does not depend on the block gas limit.
    public var fixesBytePrice: Bool { self >= .three }

    /// Batched actions and delegated votes pay gas for the records that they add to a block.
    public var chargesBatchedWrites: Bool { self >= .three }

    /// A vote with clear support but low turnout can get a second call.
    public var hasSecondCall: Bool { self >= .three }

    /// Deposits of a cancelled vote are settled by its tally.
    public var settlesCancelledVotes: Bool { self >= .three }

    /// Balance deposits and rounding remainders emit events, as all other movements do.
    public var reportsEveryMovement: Bool { self >= .three }

    /// Stake that has finished unbonding can pay the fee of the transaction that claims it.
    public var paysFeesFromMaturedStake: Bool { self >= .three }

    /// Multisigs, guardians, session keys and representative lists pay for their state.
    public var chargesAccountRecords: Bool { self >= .three }

    /// The `now` of contracts stops during pauses.
    public var stopsContractClock: Bool { self >= .three }

    /// Budgets, grants, vesting streams, invitations and profiles exist.
    public var hasCommunityFeatures: Bool { self >= .three }
}

// The rules that protocol version 4 introduces.
extension Revision {
    /// Every position has its own counted stake, which no other account can take or inherit.
    public var countsStakePerPosition: Bool { self >= .four }

    /// Stake that can be paid out before a vote ends has no power in that vote.
    public var capsVotesByLockedStake: Bool { self >= .four }

    /// Only polls, small and medium spends and upgrades can get a second call.
    public var restrictsSecondCalls: Bool { self >= .four }

    /// Tighter parameter bounds keep a vote from disabling a module or a defence.
    public var keepsModulesUsable: Bool { self >= .four }

    /// The genesis can hold invitations, whose unused funds go to the treasury.
    public var hasGenesisInvitations: Bool { self >= .four }

    /// Every track except *text* and *fast* waits for the opening delay.
    public var delaysEveryExecutingTrack: Bool { self >= .four }

    /// The opening delay does not run while joining or staking is paused.
    public var suspendsOpeningDelay: Bool { self >= .four }

    /// Recalled funds that still count towards an outflow limit offset the same proposal's spends.
    public var offsetsRecalledFunds: Bool { self >= .four }

    /// A funded proposal forfeits nothing because its required deposit rose later.
    public var refundsRaisedDeposits: Bool { self >= .four }

    /// An emergency cancellation skips targets that have ended.
    public var skipsEndedTargets: Bool { self >= .four }

    /// A pause of the contract module that began before the contract clock existed stops it.
    public var honoursEarlierPause: Bool { self >= .four }

    /// The contract clock stops for a pause of the module, but not of a single contract.
    public var isolatesContractPauses: Bool { self >= .four }

    /// Committees, motions and elections exist.
    public var hasCommittees: Bool { self >= .four }
}

// The rules that protocol version 5 introduces.
extension Revision {
    /// Restructuring a committee takes the *constitution* track, and the newer membership vote
    /// stands. A new election also gets `SeatingTerms`, which select its other corrected rules.
    public var protectsCommitteeSeats: Bool { self >= .five }

    /// No resignation freezes a self-governed committee, and no proposal pays a frozen one.
    public var protectsCommitteeFunds: Bool { self >= .five }

    /// A committee can be created at an address that has a stream, on the *constitution* track.
    public var adoptsEarlierStreams: Bool { self >= .five }

    /// The state permanently keeps the hash of each ended motion.
    public var commitsEndedMotions: Bool { self >= .five }

    /// Every node that can run this version serves receipt proofs, so clients may insist on them.
    public var servesReceiptProofs: Bool { self >= .five }
}

// The rules that protocol version 6 introduces.
extension Revision {
    /// Key links prove that the records behind an account's voting power are complete.
    public var linksStakeKeys: Bool { self >= .six }

    /// Elected committees' motions wait, and holders can suspend a committee or demand a
    /// ratification. These rules replace restructurings, vacancies and competing votes.
    public var overseesCommittees: Bool { self >= .six }

    /// During the opening delay, a poll counts the stake of the block before it opens.
    public var countsNewStakeInPolls: Bool { self >= .six }
}
