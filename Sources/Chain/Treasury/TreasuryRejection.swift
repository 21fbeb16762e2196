import Cryptography

/// Why the ledger refuses a payment out of the treasury.
public enum TreasuryRejection: Hashable, Sendable {
    case paymentCount(UInt64)
    case paymentZero
    case paymentToModule(Address)
    case treasuryTooSmall(asset: AssetID, balance: Amount, needed: UInt128)
    /// What spends took in 30 days, this one included, and what they may take.
    case outflowLimit(asset: AssetID, outflow: UInt128, limit: UInt128)

    var reason: Reason {
        switch self {
        case .paymentCount(let count): Reason("gov.payment_count", ["count": .number(count)])
        case .paymentZero: Reason("gov.payment_zero")
        case .paymentToModule(let account):
            Reason("gov.payment_to_module", ["account": .account(account)])
        case .treasuryTooSmall(let asset, let balance, let needed):
            Reason(
                "gov.treasury_too_small",
                ["balance": .amount(balance, of: asset), "needed": .amount(needed, of: asset)])
        case .outflowLimit(let asset, let outflow, let limit):
            Reason(
                "gov.outflow_limit",
                ["outflow": .amount(outflow, of: asset), "limit": .amount(limit, of: asset)])
        }
    }

    var mayBeCuredByWaiting: Bool {
        switch self {
        case .treasuryTooSmall, .outflowLimit: true
        case .paymentCount, .paymentZero, .paymentToModule: false
        }
    }
}
