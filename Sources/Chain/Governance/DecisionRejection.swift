import Cryptography

/// Why something about a decision is refused, or why its execution failed.
public enum DecisionRejection: Error, Hashable, Sendable {
    // A draft.
    case tooManyConditions(count: UInt64)
    /// Two actions of one proposal are about the same.
    case contradictory(DecisionObject)
    case pauseDuration(UInt64)

    // A decision.
    case notQueued(ProposalID, ProposalStatus)
    case notExecutable(ProposalID)
    case notPaused(PausableModule)
    case conditionFalse(ProposalCondition)
    /// What spends took in 30 days, this one included, and what they may take.
    case outflowLimit(asset: AssetID, outflow: UInt128, limit: UInt128)
    /// Balances and supply no longer agree.
    case supplyBroken(AssetID)

    // A petition.
    case petitionClosed(ProposalID)
    case alreadySigned(ProposalID, PetitionKind)

    // A transaction.
    case paused(PausableModule, until: Timestamp)
}

extension DecisionRejection {
    public var code: String { reason.code }

    public var reason: Reason {
        switch self {
        case .tooManyConditions(let count):
            Reason("gov.too_many_conditions", ["count": .number(count)])
        case .contradictory(let object): Reason("gov.contradictory", [object.fact])
        case .pauseDuration(let duration):
            Reason("gov.pause_duration", ["duration": .duration(duration)])
        case .notQueued(let id, let status):
            Reason("gov.not_queued", ["proposal": .proposal(id), "status": .word(status.name)])
        case .notExecutable(let id): Reason("gov.not_executable", ["proposal": .proposal(id)])
        case .notPaused(let module): Reason("gov.not_paused", ["module": .word(module.name)])
        case .conditionFalse(let condition): Reason("gov.condition_false", [condition.fact])
        case .outflowLimit(let asset, let outflow, let limit):
            Reason(
                "gov.outflow_limit",
                ["outflow": .amount(outflow, of: asset), "limit": .amount(limit, of: asset)])
        case .supplyBroken(let asset): Reason("gov.supply_broken", ["asset": .asset(asset)])
        case .petitionClosed(let id): Reason("gov.petition_closed", ["proposal": .proposal(id)])
        case .alreadySigned(let id, let kind):
            Reason("gov.already_signed", ["kind": .word(kind.name), "proposal": .proposal(id)])
        case .paused(let module, let until):
            Reason("gov.paused", ["module": .word(module.name), "until": .deadline(until)])
        }
    }

    public var mayBeCuredByWaiting: Bool {
        switch self {
        case .notQueued, .notExecutable, .notPaused, .conditionFalse, .outflowLimit,
            .petitionClosed, .paused:
            true
        case .tooManyConditions, .contradictory, .pauseDuration, .supplyBroken, .alreadySigned:
            false
        }
    }
}

/// What a decision over other decisions is about.
public enum DecisionObject: Hashable, Sendable {
    case module(PausableModule)
    case contract(Address)
    case proposal(ProposalID)
    /// The upgrade to a version.
    case upgrade(Digest)

    fileprivate var fact: Fact {
        switch self {
        case .module(let module): Fact("module", .word(module.name))
        case .contract(let contract): Fact("contract", .account(contract))
        case .proposal(let id): Fact("proposal", .proposal(id))
        case .upgrade(let version): Fact("version", .version(version))
        }
    }
}

extension ProposalCondition {
    fileprivate var fact: Fact {
        switch self {
        case .treasuryAtLeast(let asset, let amount):
            Fact("treasuryAtLeast", .amount(amount, of: asset))
        case .heightAtMost(let height): Fact("heightAtMost", .height(height))
        case .executed(let id): Fact("executed", .proposal(id))
        }
    }
}
