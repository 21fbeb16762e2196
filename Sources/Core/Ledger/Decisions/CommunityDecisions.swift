import Chain
import Cryptography

extension CommunityDecision {
    var rules: any DecisionRules {
        switch self {
        case .budget(let manager, let funds, let over, let lifetime):
            let start = Timestamp(0)
            let schedule: StreamSchedule =
                over == 0
                ? .tranches([StreamTranche(time: start, amount: funds.amount)])
                : .linear(amount: funds.amount, start: start, cliff: start, end: Timestamp(over))
            let plan = StreamPlan(recipient: manager, asset: funds.asset, afterExecution: schedule)
            return ManagedFunding(plan: plan, manager: manager, lifetime: lifetime)
        case .grant(let recipient, let reviewer, let milestones, let lifetime):
            let tranches = milestones.map {
                StreamTranche(time: Timestamp($0.after), amount: $0.funds.amount)
            }
            let plan = StreamPlan(
                recipient: recipient, asset: milestones.first?.funds.asset ?? .native,
                afterExecution: .tranches(tranches))
            return ManagedFunding(
                plan: plan, manager: reviewer, lifetime: lifetime, milestones: milestones)
        case .vesting(let plan): return plan
        case .describe(let profile): return profile
        case .amendCharter: return CharterAmendment()
        case .approvalPoll(let poll): return poll
        case .fundingRound(let round): return round
        }
    }
}

/// The charter is off-chain, so the vote itself is the decision.
private struct CharterAmendment: DecisionRules {
    func need() -> DecisionNeed { DecisionNeed(group: .protocol, track: .constitution) }

    var gas: UInt64 { 0 }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {}
}

/// Creates a budget or a grant.
private struct ManagedFunding: DecisionRules {
    let plan: StreamPlan
    let manager: Address
    let lifetime: UInt64
    /// Nil for a budget.
    var milestones: [Milestone]?

    func need() -> DecisionNeed { plan.need() }

    var gas: UInt64 { plan.gas }

    var outflows: [TreasuryPayment] { plan.outflows }

    func check(_ context: DecisionContext, in state: State) throws(Rejection) {
        if let milestones {
            guard manager != plan.recipient else { throw .community(.ownReviewer) }
            // Compared as bytes: String equality depends on the runtime's Unicode tables.
            let labels = Set(milestones.map { Array($0.label.utf8) })
            guard !milestones.isEmpty, labels.count == milestones.count,
                milestones.allSatisfy({ $0.funds.asset == plan.asset }),
                milestones.allSatisfy({ isPlainText($0.label, bytesMax: Milestone.labelBytesMax) }),
                milestones.map(\.after) == milestones.map(\.after).sorted()
            else { throw .community(.milestones) }
        }
        try Streams.checkForm(plan, isManaged: true, in: state)
        try Streams.checkRecipient(manager, in: state)
        guard plan.schedule.end.value < lifetime, lifetime <= StreamSchedule.spanMax else {
            throw .community(.streamLifetime)
        }
    }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        if context.rechecksRecipients { try check(context, in: state) }
        let management = StreamManagement(
            manager: manager, expiry: context.block.now.advanced(by: lifetime),
            milestones: milestones ?? [])
        try Streams.create(
            plan, terms: .managed(management), of: context.proposal, at: context.block, in: &state)
    }
}

extension VestingPlan: DecisionRules {
    func need() -> DecisionNeed { stream.need() }

    var gas: UInt64 { stream.gas }

    var outflows: [TreasuryPayment] { stream.outflows }

    func check(_ context: DecisionContext, in state: State) throws(Rejection) {
        try stream.check(context, in: state)
    }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        if context.rechecksRecipients { try Streams.checkForm(stream, in: state) }
        try Streams.create(
            stream, terms: .vesting(advanced: .zero), of: context.proposal, at: context.block,
            in: &state)
    }
}

extension PublicProfile: DecisionRules {
    func need() -> DecisionNeed { DecisionNeed(group: .general, track: .parameter) }

    var gas: UInt64 { 5_000 }

    func check(_ context: DecisionContext, in state: State) throws(Rejection) {
        try Profiles.check(self)
    }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        Profiles.store(self, of: ModuleAccounts.treasury, in: &state)
    }
}
