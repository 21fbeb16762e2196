/// A debt with its collateral. The contracts `lending` and `coin` have the same copy of this file.
///
/// A price is base units of the debt for 10⁹ base units of the collateral.
struct Loan: Value {
    var collateral: Amount = 0, debt: Amount = 0
    static var type: StaticString { "collateral: u64, debt: u64" }

    /// A borrower without debt needs no price, so that silent feeders lock nothing.
    func requireCover(at price: @autoclosure () -> UInt64) throws(Failure) {
        guard debt > 0 else { return }
        try require(
            isCovered(percent: 150, at: price()), "the collateral must be worth 150 % of the debt")
    }

    /// Gives the collateral that a liquidator gets for a payment, and the debt that it pays.
    func liquidation(for payment: Amount, at price: UInt64) throws(Failure) -> Loan {
        try require(
            !isCovered(percent: 130, at: price), "the collateral is worth 130 % of the debt")
        var part = self
        if isCovered(percent: 100, at: price) {
            part.debt = min(payment, debt)
            // The liquidator earns 10 %, but must not leave the rest less covered than it was.
            let most = share(collateral, part.debt, of: debt)
            part.collateral = share(part.debt, 1_100_000_000, of: price, most: most)
        } else {
            part.debt = share(worth(at: price), 10, of: 11, up: true)
            try require(payment >= part.debt, "pay 10/11 of the worth of all the collateral")
        }
        try require(part.collateral > 0, "the payment gets no collateral")
        return part
    }

    private func isCovered(percent: UInt64, at price: UInt64) -> Bool {
        product(worth(at: price), 100) >= product(debt, percent)
    }

    private func worth(at price: UInt64) -> Amount {
        share(collateral, price, of: 1_000_000_000, most: .max)
    }
}
