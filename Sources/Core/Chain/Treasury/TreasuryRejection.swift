import Cryptography

/// Why the ledger refuses a payment out of the treasury.
public enum TreasuryRejection: Hashable, Sendable {
    case paymentCount(UInt64)
    case paymentZero
    case paymentToModule(Address)
    case treasuryTooSmall(asset: AssetID, balance: Amount, needed: UInt128)
    /// What spends took in 30 days, this one included, and what they may take.
    case outflowLimit(asset: AssetID, outflow: UInt128, limit: UInt128)
    /// What proposals minted in 30 days, this one included, and what they may mint.
    case mintLimit(asset: AssetID, minted: UInt128, limit: UInt128)
    case floorRaisedTooFast(GeneralParameter, limit: Amount)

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
        case .mintLimit(let asset, let minted, let limit):
            Reason(
                "gov.mint_limit",
                ["minted": .amount(minted, of: asset), "limit": .amount(limit, of: asset)])
        case .floorRaisedTooFast(let floor, let limit):
            Reason(
                "gov.parameter_raised_too_fast",
                ["parameter": .parameter(floor.definition.name), "limit": .amount(limit)])
        }
    }

    var mayBeCuredByWaiting: Bool {
        switch self {
        case .treasuryTooSmall, .outflowLimit, .mintLimit, .floorRaisedTooFast: true
        case .paymentCount, .paymentZero, .paymentToModule: false
        }
    }
}
