import Chain
import Cryptography

/// What an account's records cost, in multiples of the minimum balance.
///
/// Stake locks far more than these records cost, so it covers an account's own. A member who has
/// staked everything, and whose fees a sponsor pays, can still delegate votes and add keys.
enum RecordDeposits: UInt8 {
    case sessions, representatives, profile

    private static let perRecord: UInt64 = 2
    private static let perCustody: UInt64 = 8

    /// Takes or refunds the deposit when the sender's number of records changes.
    func update(from old: Int, to new: Int, _ context: ActionContext, in state: inout State)
        throws(Rejection)
    {
        let owner = context.sender
        guard new > old else { return refund(old - new, of: old, to: owner, in: &state) }
        let price = Self.price(Self.perRecord * UInt64(new - old), for: owner, context, in: state)
        guard price > .zero else { return }
        try Transfers.transfer(
            price, of: .native, from: owner, to: BalanceDeposits.account, as: .deposit, in: &state)
        let key = StateKey.recordDeposit(owner, kind: rawValue)
        state.write(key, price.advanced(by: state.read(key, as: Amount.self)?.value ?? 0))
    }

    /// Takes or refunds the difference, for a record that is priced by its size.
    func set(to price: Amount, for owner: Address, in state: inout State) throws(Rejection) {
        let key = StateKey.recordDeposit(owner, kind: rawValue)
        let held: Amount = state.read(key) ?? .zero
        guard price != held else { return }
        let (from, to) =
            price > held ? (owner, BalanceDeposits.account) : (BalanceDeposits.account, owner)
        let difference = max(price, held).lowered(by: min(price, held).value)
        try Transfers.transfer(
            difference, of: .native, from: from, to: to, as: price > held ? .deposit : .refund,
            in: &state)
        state.write(key, price, removingIf: price == .zero)
    }

    /// Refunds the removed records' share of what was deposited, whatever the price is now.
    func refund(_ removed: Int, of count: Int, to owner: Address, in state: inout State) {
        let key = StateKey.recordDeposit(owner, kind: rawValue)
        guard let held: Amount = state.read(key),
            let share = multiplyDividingDown(held.value, UInt64(removed), by: UInt64(count)),
            share > 0
        else { return }
        state.write(key, held.lowered(by: share), removingIf: share == held.value)
        do {
            try Transfers.transfer(
                Amount(share), of: .native, from: BalanceDeposits.account, to: owner, as: .refund,
                in: &state)
        } catch {
            state.violate("the deposit account holds what it owes: \(error.code)")
        }
    }

    /// A custody record is never removed, so the treasury gets its price, as for contract code.
    static func chargeCustody(of account: Address, _ context: ActionContext, in state: inout State)
        throws(Rejection)
    {
        let price = price(perCustody, for: account, context, in: state)
        guard price > .zero else { return }
        try Transfers.transfer(
            price, of: .native, from: context.sender, to: ModuleAccounts.treasury, as: .charge,
            in: &state)
    }

    private static func price(
        _ multiple: UInt64, for owner: Address, _ context: ActionContext, in state: State
    ) -> Amount {
        guard context.rules.revision.chargesAccountRecords,
            !state.contains(.staking(.account(owner)))
        else { return .zero }
        // The bounds of the gas price keep a minimum balance below 2^29.
        return Amount(multiple * BalanceDeposits.least(context.rules).value)
    }
}
