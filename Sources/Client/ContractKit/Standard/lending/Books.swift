/// The sums of a lending market. They never have more parts than debt.
struct Books: Value {
    var cash: Amount = 0, debt: Amount = 0, reserve: Amount = 0
    var shares: Amount = 0, parts: UInt64 = 0, time: UInt64 = 0
    /// The books carry what their divisions leave, or a call every second would make loans free.
    var interestRest: UInt64 = 0, reserveRest: UInt64 = 0

    static var type: StaticString {
        """
        cash: u64, debt: u64, reserve: u64, shares: u64, parts: u64, time: u64, \
        interestRest: u64, reserveRest: u64
        """
    }

    /// The lenders own this much.
    var assets: Amount { cash + debt - reserve }

    func loan(of position: Lending.Position) -> Loan {
        let owed = share(position.parts, debt, of: max(parts, 1), up: true)
        return Loan(collateral: position.collateral, debt: owed)
    }

    /// Charges 2 % a year and 18 % of the share that is lent out; a tenth of it is reserve. Above
    /// 90 % the rate rises by another 100 % a year, so that borrowers repay and lenders can redeem.
    mutating func addInterest() {
        let total = max(cash + debt, 1)
        let excess = max(share(1_000_000, debt, of: total), 900_000) - 900_000
        let millionths = 20_000 + share(180_000, debt, of: total) + 10 * excess
        let unit = UInt128(1_000_000 * 365 * Milliseconds.day)
        let exact = product(debt, millionths * (now - time)) + UInt128(interestRest)
        // Interest ends at the greatest supply of an asset, or an overflow would stop every call.
        let room = max(Amount(Int64.max), cash + debt) - (cash + debt)
        let interest = Amount(min(exact / unit, UInt128(room)))
        interestRest = UInt64(exact % unit)
        debt += interest
        reserve += (interest + reserveRest) / 10
        reserveRest = (interest + reserveRest) % 10
        time = now
    }

    /// Returns the parts that the borrower owes for the amount.
    mutating func lend(_ amount: Amount) -> UInt64 {
        let added = share(amount, parts + 1, of: debt + 1, up: true)
        cash -= amount
        debt += amount
        parts += added
        return added
    }

    /// Takes debt off the books and returns its parts. The reserve bears what the payment lacks,
    /// and after it the lenders.
    mutating func clear(_ amount: Amount, for payment: Amount) -> UInt64 {
        let removed = share(amount, parts, of: debt)
        cash += payment
        debt -= amount
        parts -= removed
        reserve -= min(reserve, amount - payment)
        return removed
    }
}
