import Chain
import Cryptography
import StateTree

/// What the ledger does with one kind of decision. Each has all of it in one file of this folder,
/// beside the decision that undoes it; `Decision.rules` finds it.
protocol DecisionRules {
    /// What it is about, and the row of votes that it needs besides that of what it spends.
    ///
    /// - Throws: for what no proposal may decide.
    func need() throws(Rejection) -> DecisionNeed
    /// For its work besides what it writes.
    var gas: UInt64 { get }
    /// What leaves the treasury.
    var outflows: [TreasuryPayment] { get }
    /// New tokens, which the row of spends counts as well.
    var minted: [TreasuryPayment] { get }

    // A draft.
    var turn: CheckTurn { get }
    /// Refuses what is not well formed, or would not work today.
    func check(_ context: DecisionContext, in state: State) throws(Rejection)
    /// What is wrong if one of those before it is undone by this one, or says the same.
    func contradiction(to earlier: ArraySlice<Decision>) -> DecisionObject?
    /// The decision with the value that must still be there when it is executed; nil if it needs
    /// none.
    func guarded(_ context: DecisionContext, in state: State) -> Decision?
    /// Writes down that a proposal with it was submitted.
    func note(_ id: ProposalID, in state: inout State)

    // A vote.
    /// Whether the stake that votes on it must have been there for a while.
    var concernsTreasury: Bool { get }
    /// The height before which nobody's stake may vote on it; nil for any.
    func firstSnapshot(in state: State) -> Height?

    // The execution.
    /// Why the world is not the one that was voted on; nil if it is.
    func falseGuard(_ context: DecisionContext, in state: State) -> Rejection?
    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection)
}

/// The proposal that a decision is part of.
struct DecisionContext {
    /// 0 for a draft.
    let proposal: ProposalID
    let block: BlockContext
    /// As they were before the proposal.
    let parameters: Parameters
    /// Of a draft and of an execution: the decisions before this one.
    var earlier: ArraySlice<Decision> = []
    /// Of an execution: what is left of the proposal's gas, and with how many events in the state
    /// its contracts fail.
    var gasLeft: UInt64 = 0
    var gasLimit = GasSchedule.proposalLimit
    var eventsEnd = 0

    /// Whether an execution checks again that no recipient is a contract. A payee could then fail a
    /// whole payroll, by deploying one at its address.
    var rechecksRecipients: Bool { !block.revision.refusesLostPayments }
}

/// The topic of a decision, and its row.
struct DecisionNeed {
    let group: TopicGroup
    /// nil if the row follows from what is spent alone.
    let track: Track?
    /// An account that is stopped by a pause need not wait for it.
    var isAtOnce = false
}

/// When a decision of a draft is checked: receipts keep the first problem that was found, so that
/// the order is a rule.
enum CheckTurn: CaseIterable {
    case first, second, third, last
}

extension DecisionRules {
    var outflows: [TreasuryPayment] { [] }
    var minted: [TreasuryPayment] { [] }
    var turn: CheckTurn { .third }
    var concernsTreasury: Bool { !outflows.isEmpty || !minted.isEmpty }

    func check(_ context: DecisionContext, in state: State) throws(Rejection) {
        if let reason = falseGuard(context, in: state) { throw reason }
    }

    func contradiction(to earlier: ArraySlice<Decision>) -> DecisionObject? { nil }
    func guarded(_ context: DecisionContext, in state: State) -> Decision? { nil }
    func note(_ id: ProposalID, in state: inout State) {}
    func firstSnapshot(in state: State) -> Height? { nil }

    func falseGuard(_ context: DecisionContext, in state: State) -> Rejection? { nil }
}

extension Decision {
    var isOnContract: Bool { if case .contract = self { true } else { false } }

    var rules: any DecisionRules {
        switch self {
        case .setParameter(let change): change
        case .spend(let spend): spend
        case .stream(let plan): plan
        case .recallStream(let id): StreamRecall(id: id)
        case .createAsset(let creation): creation
        case .mint(let mint): mint
        case .returnStake(let escrow): StakeReturn(escrow: escrow)
        case .pause(let pause): pause
        case .resume(let module): ModuleResumption(module: module)
        case .cancelQueued(let proposal): QueueCancellation(proposal: proposal)
        case .upgrade(let plan): plan
        case .cancelUpgrade(let version): UpgradeCancellation(version: version)
        case .contract(let action): action
        case .pauseContract(let contract, let duration):
            ContractPause(contract: contract, duration: duration)
        case .resumeContract(let contract): ContractResumption(contract: contract)
        case .community(let decision): decision.rules
        case .committee(let decision): decision
        case .misplaced(let action): MisplacedAction(name: action.name)
        }
    }
}

/// What an account asks for has no place in a proposal.
private struct MisplacedAction: DecisionRules {
    let name: String
    let gas: UInt64 = 0

    func need() throws(Rejection) -> DecisionNeed { throw .governance(.actionNotAllowed(name)) }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        throw .governance(.actionNotAllowed(name))
    }
}
