import Chain
import Cryptography

extension ApprovalPoll: DecisionRules {
    func need() -> DecisionNeed { DecisionNeed(group: .general, track: .text) }

    var gas: UInt64 { 0 }

    func check(_ context: DecisionContext, in state: State) throws(Rejection) {
        guard options.count >= 2, (1...options.count).contains(Int(winners)) else {
            throw .community(.approvalOptions)
        }
        try checkLabels(options.map(\.label))
    }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {}
}

// A round is classified as one spend of its whole budget. Its bids are tried and executed as the
// spends and streams in `decisions`.
extension FundingRound: DecisionRules {
    func need() -> DecisionNeed { DecisionNeed(group: .treasury, track: nil) }

    var gas: UInt64 { 0 }
    var turn: CheckTurn { .first }

    /// No recipient is known before the vote has closed.
    var outflows: [TreasuryPayment] {
        [TreasuryPayment(recipient: ModuleAccounts.treasury, asset: asset, amount: budget)]
    }

    func check(_ context: DecisionContext, in state: State) throws(Rejection) {
        guard !bids.isEmpty else { throw .community(.approvalOptions) }
        try checkLabels(bids.map(\.label))
        if let index = bids.firstIndex(where: { $0.amount > budget }) {
            throw .community(.bidAboveBudget(number: UInt64(index + 1)))
        }
        for decision in decisions { try decision.rules.check(context, in: state) }
    }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        state.violate("only the bids of a funding round are performed: \(context.proposal)")
    }
}

private func checkLabels(_ labels: [String]) throws(Rejection) {
    do {
        try ProposalOption.check(approvalLabels: labels)
    } catch {
        throw .community(error)
    }
}
