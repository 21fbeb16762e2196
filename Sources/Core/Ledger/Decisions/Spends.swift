import Chain
import Cryptography
import StateTree

// Payments out of the treasury, at once.
extension TreasurySpend: DecisionRules {
    func need() -> DecisionNeed { DecisionNeed(group: .treasury, track: nil) }

    var gas: UInt64 { 5_000 + 2_000 * UInt64(payments.count) }
    var outflows: [TreasuryPayment] { payments }
    var turn: CheckTurn { .second }

    func check(_ context: DecisionContext, in state: State) throws(Rejection) {
        guard (1...TreasurySpend.paymentsMax).contains(payments.count) else {
            throw .treasury(.paymentCount(UInt64(payments.count)))
        }
        for payment in payments {
            guard payment.amount > .zero else { throw .treasury(.paymentZero) }
            guard !ModuleAccounts.holds(payment.recipient, in: state) else {
                throw .treasury(.paymentToModule(payment.recipient))
            }
            if context.block.revision >= .two, !Contracts.exists(payment.recipient, in: state) {
                try Streams.checkRecipient(payment.recipient, in: state)
            }
            guard payment.asset == .native || state.contains(.asset(payment.asset)) else {
                throw .unknownAsset(payment.asset)
            }
        }
    }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        try Treasury.spend(self, in: &state)
    }
}
