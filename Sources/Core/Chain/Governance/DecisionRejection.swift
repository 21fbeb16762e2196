import Cryptography

/// Why the ledger refuses the decisions of a proposal together, whatever their subjects are.
public enum DecisionRejection: Hashable, Sendable {
    case tooManyConditions(count: UInt64)
    /// Two actions of one proposal are about the same.
    case contradictory(DecisionObject)
    case notQueued(ProposalID, ProposalStatus)
    case notExecutable(ProposalID)
    case conditionFalse(ProposalCondition)
    /// Balances and supply no longer agree.
    case supplyBroken(AssetID)
    case charterNotAlone

    var reason: Reason {
        switch self {
        case .tooManyConditions(let count):
            Reason("gov.too_many_conditions", ["count": .number(count)])
        case .contradictory(let object): Reason("gov.contradictory", [object.fact])
        case .notQueued(let id, let status):
            Reason("gov.not_queued", ["proposal": .proposal(id), "status": .word(status.name)])
        case .notExecutable(let id): Reason("gov.not_executable", ["proposal": .proposal(id)])
        case .conditionFalse(let condition): Reason("gov.condition_false", [condition.fact])
        case .supplyBroken(let asset): Reason("gov.supply_broken", ["asset": .asset(asset)])
        case .charterNotAlone: Reason("gov.charter_not_alone")
        }
    }

    var mayBeCuredByWaiting: Bool {
        switch self {
        case .notQueued, .notExecutable, .conditionFalse: true
        case .tooManyConditions, .contradictory, .supplyBroken, .charterNotAlone: false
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
