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
}
