/// Lends one asset against one collateral, so that a bad collateral hurts one market alone.
///
/// Lenders hold shares of the assets and borrowers owe parts of the debt, so that interest reaches
/// all of them without a loop. A share loses value only by debt that no collateral covers.
@main enum Lending: Contract {
    struct Terms: Value {
        let prices: Address, feed: UInt64, loan: Asset, collateral: Asset, shares: Asset
        static var type: StaticString {
            "prices: address, feed: u64, loan: asset, collateral: asset, shares: asset"
        }

        var price: UInt64 { ask(prices, "price", feed) }
    }

    struct Position: Stored { var collateral: Amount = 0, parts: UInt64 = 0 }

    static let terms = Global<Terms>(0)
    static let books = Global(1, Books())
    static let positions = Table<Address, Position>(2)

    static func create(loan: Asset, collateral: Asset, prices: Address, feed: UInt64)
        throws(Failure)
    {
        try require(loan != collateral, "the two assets must differ")
        // A wrong address would stay for good, so the deployment fails unless it answers.
        let _: UInt64 = ask(prices, "hour", feed.and(UInt64(0)))
        let shares = createAsset(symbol: "lent", name: "Shares of loans", decimals: 6)
        terms.value = Terms(
            prices: prices, feed: feed, loan: loan, collateral: collateral, shares: shares)
    }

    static func supply() throws(Failure) -> Amount {
        let terms = terms.value
        let amount = paid(terms.loan)
        var new = current()
        // Nobody owns 1,000 of the shares, so a first lender gains nothing by making one dear.
        let shares = share(amount, new.shares + 1_000, of: new.assets + 1_000)
        try require(shares > 0, "the payment gives no share")
        new.cash += amount
        new.shares += shares
        books.value = new
        mint(shares, terms.shares, to: caller)
        return shares
    }

    static func redeem() throws(Failure) -> Amount {
        let terms = terms.value
        let shares = paid(terms.shares)
        var new = current()
        // After a loss the formula alone would pay the last lender more than the lenders own.
        let amount = share(shares, new.assets + 1_000, of: new.shares + 1_000, most: new.assets)
        try require(amount > 0, "pay shares that are worth something")
        try require(amount <= new.cash, "the market has too little cash")
        new.cash -= amount
        new.shares -= shares
        books.value = new
        burn(shares, terms.shares)
        pay(amount, terms.loan, to: caller)
        return amount
    }

    static func pledge() throws(Failure) {
        let amount = paid(terms.value.collateral)
        try require(amount > 0, "pay collateral")
        var position = position(of: caller)
        position.collateral += amount
        keep(current(), position, of: caller)
    }

    static func borrow(amount: Amount) throws(Failure) {
        let terms = terms.value
        var (new, position) = (current(), position(of: caller))
        try require(amount > 0, "the amount is 0")
        try require(amount <= new.cash, "the market has too little cash")
        position.parts += new.lend(amount)
        try new.loan(of: position).requireCover(at: terms.price)
        keep(new, position, of: caller)
        pay(amount, terms.loan, to: caller)
    }

    static func repay() throws(Failure) {
        let asset = terms.value.loan
        var (new, position) = (current(), position(of: caller))
        let amount = min(paid(asset), new.loan(of: position).debt)
        try require(amount > 0, "you pay nothing or owe nothing")
        position.parts -= new.clear(amount, for: amount)
        let due = min(new.reserve, new.cash)
        new.reserve -= due
        new.cash -= due
        keep(new, position, of: caller)
        pay(due, asset, to: .treasury)
        pay(paid(asset) - amount, asset, to: caller)
    }

    static func free(amount: Amount) throws(Failure) {
        let (terms, new) = (terms.value, current())
        var position = position(of: caller)
        try require(amount > 0, "the amount is 0")
        try require(amount <= position.collateral, "you have less collateral")
        position.collateral -= amount
        try new.loan(of: position).requireCover(at: terms.price)
        keep(new, position, of: caller)
        pay(amount, terms.collateral, to: caller)
    }

    static func liquidate(account: Address) throws(Failure) {
        let terms = terms.value
        var (new, position) = (current(), position(of: account))
        let loan = new.loan(of: position)
        let part = try loan.liquidation(for: paid(terms.loan), at: terms.price)
        position.collateral -= part.collateral
        // Nobody repays a debt without collateral, so the market writes it off at once.
        position.parts -= new.clear(position.collateral > 0 ? part.debt : loan.debt, for: part.debt)
        keep(new, position, of: account)
        pay(part.collateral, terms.collateral, to: caller)
        pay(paid(terms.loan) - part.debt, terms.loan, to: caller)
    }

    static func current() -> Books {
        var new = books.value
        new.addInterest()
        return new
    }

    static func position(of account: Address) -> Position {
        positions[account] ?? Position()
    }

    static func keep(_ new: Books, _ position: Position, of account: Address) {
        books.value = new
        positions[account] = position.collateral > 0 || position.parts > 0 ? position : nil
    }

    static func methods(_ m: inout Methods) {
        m.add("init", "loan", "collateral", "prices", "feed", create)
        m.add("supply", supply)
        m.add("redeem", redeem)
        m.add("pledge", pledge)
        m.add("borrow", "amount", borrow)
        m.add("repay", repay)
        m.add("free", "amount", free)
        m.add("liquidate", "account", liquidate)
        m.add("position", "account") { current().loan(of: position(of: $0)) }
        m.add("books", current)
        m.add("terms") { terms.value }
    }
}
