import Chain
import Cryptography

/// Tokens that one action of a motion takes from the committee, or issues in its name.
package struct MotionOutflow: Sendable {
    package enum Kind: CaseIterable, Sendable {
        case payment, mint, invitation, contract, deposit, stake, burn
    }

    package let kind: Kind
    package let funds: AssetBalance
    /// Nil if the action names no account that receives the tokens.
    package var payee: Address?
    /// The stream that pays instead of the committee's balance.
    package var stream: StreamID?
}

extension MotionContent {
    /// Every amount that the actions name. A storage deposit counts with its limit.
    ///
    /// Unlike `payments`, this is no part of the protocol.
    package var outflows: [MotionOutflow] {
        actions.flatMap { Self.outflows(of: $0) }.filter { $0.funds.amount > .zero }
    }

    /// Largest payment first.
    package var payees: [Address] {
        var seen: Set<Address> = []
        return outflows.sorted { $0.funds.amount > $1.funds.amount }.compactMap(\.payee)
            .filter { seen.insert($0).inserted }
    }

    private static func outflows(of action: Action) -> [MotionOutflow] {
        if let draft = action.proposalDraft { return [native(.deposit, draft.deposit)] }
        switch action {
        case .transfer(let to, let asset, let amount):
            let funds = AssetBalance(asset: asset, amount: amount)
            return [MotionOutflow(kind: .payment, funds: funds, payee: to)]
        case .community(.payFromStream(let stream, let to, let funds, _)):
            return [MotionOutflow(kind: .payment, funds: funds, payee: to, stream: stream)]
        case .token(.mint(let asset, let amount, let to)):
            let funds = AssetBalance(asset: asset, amount: amount)
            return [MotionOutflow(kind: .mint, funds: funds, payee: to)]
        case .token(.burn(let asset, let amount)):
            return [MotionOutflow(kind: .burn, funds: AssetBalance(asset: asset, amount: amount))]
        case .community(.createInvitation(_, let amount, _)): return [native(.invitation, amount)]
        case .community(.delegateFromStream(let stream, _, let amount)):
            return [
                MotionOutflow(kind: .stake, funds: AssetBalance(amount: amount), stream: stream)
            ]
        case .staking(.delegate(_, let amount)): return [native(.stake, amount)]
        case .addDeposit(_, let amount): return [native(.deposit, amount)]
        case .contract(.create(_, _, let terms)): return outflows(of: terms, to: nil)
        case .contract(.call(let contract, _, _, let terms)):
            return outflows(of: terms, to: contract)
        case .contract(.migrate(_, _, _, let depositMax)): return [native(.deposit, depositMax)]
        default: return []
        }
    }

    private static func outflows(of terms: CallTerms, to contract: Address?) -> [MotionOutflow] {
        terms.payments.map { MotionOutflow(kind: .contract, funds: $0, payee: contract) }
            + [native(.deposit, terms.depositMax)]
    }

    private static func native(_ kind: MotionOutflow.Kind, _ amount: Amount) -> MotionOutflow {
        MotionOutflow(kind: kind, funds: AssetBalance(amount: amount))
    }
}
