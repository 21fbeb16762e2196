/// Mints a coin against collateral, without interest. One coin counts as one of the feed's quote.
///
/// The supply never exceeds the sum of the debts.
@main enum Coin: Contract {
    struct Terms: Value {
        let prices: Address, feed: UInt64, collateral: Asset, coin: Asset
        static var type: StaticString {
            "prices: address, feed: u64, collateral: asset, coin: asset"
        }

        var price: UInt64 { ask(prices, "price", feed) }
    }

    static let terms = Global<Terms>(0)
    static let vaults = Table<Address, Loan>(1)

    static func create(collateral: Asset, prices: Address, feed: UInt64) throws(Failure) {
        // A wrong address would stay for good, so the deployment fails unless it answers.
        let _: UInt64 = ask(prices, "hour", feed.and(UInt64(0)))
        let coin = createAsset(symbol: "coin", name: "Coin against collateral", decimals: 6)
        try require(coin != collateral, "the coin cannot cover itself")
        terms.value = Terms(prices: prices, feed: feed, collateral: collateral, coin: coin)
    }

    /// Opens the caller's vault, or adds collateral to it.
    static func open() throws(Failure) {
        let amount = paid(terms.value.collateral)
        try require(amount > 0, "pay collateral")
        var vault = vault(of: caller)
        vault.collateral += amount
        keep(vault, of: caller)
    }

    static func draw(amount: Amount) throws(Failure) {
        let terms = terms.value
        var vault = vault(of: caller)
        try require(amount > 0, "the amount is 0")
        try require(amount <= .max - vault.debt, "the amount is too large")
        vault.debt += amount
        try vault.requireCover(at: terms.price)
        keep(vault, of: caller)
        mint(amount, terms.coin, to: caller)
    }

    static func repay() throws(Failure) {
        let coin = terms.value.coin
        var vault = vault(of: caller)
        let amount = min(paid(coin), vault.debt)
        try require(amount > 0, "you pay nothing or owe nothing")
        vault.debt -= amount
        keep(vault, of: caller)
        burn(amount, coin)
        pay(paid(coin) - amount, coin, to: caller)
    }

    static func free(amount: Amount) throws(Failure) {
        let terms = terms.value
        var vault = vault(of: caller)
        try require(amount > 0, "the amount is 0")
        try require(amount <= vault.collateral, "you have less collateral")
        vault.collateral -= amount
        try vault.requireCover(at: terms.price)
        keep(vault, of: caller)
        pay(amount, terms.collateral, to: caller)
    }

    /// Debt that the collateral did not cover stays in the vault, because its coins still exist.
    static func liquidate(account: Address) throws(Failure) {
        let terms = terms.value
        var vault = vault(of: account)
        let part = try vault.liquidation(for: paid(terms.coin), at: terms.price)
        vault.collateral -= part.collateral
        vault.debt -= part.debt
        keep(vault, of: account)
        burn(part.debt, terms.coin)
        pay(part.collateral, terms.collateral, to: caller)
        pay(paid(terms.coin) - part.debt, terms.coin, to: caller)
    }

    static func vault(of account: Address) -> Loan {
        vaults[account] ?? Loan()
    }

    static func keep(_ vault: Loan, of account: Address) {
        vaults[account] = vault.collateral > 0 || vault.debt > 0 ? vault : nil
    }

    static func methods(_ m: inout Methods) {
        m.add("init", "collateral", "prices", "feed", create)
        m.add("open", open)
        m.add("draw", "amount", draw)
        m.add("repay", repay)
        m.add("free", "amount", free)
        m.add("liquidate", "account", liquidate)
        m.add("position", "account", vault)
        m.add("terms") { terms.value }
    }
}
