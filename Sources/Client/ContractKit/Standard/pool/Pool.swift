/// Trades two assets against each other, at the price that keeps the product of its reserves.
///
/// No call lowers x·y/shares². The pool goes by its books and never by its balances, so nobody
/// moves the price by sending it tokens.
@main enum Pool: Contract {
    struct Terms: Value {
        let x: Asset, y: Asset, shares: Asset
        static var type: StaticString { "x: asset, y: asset, shares: asset" }
    }

    struct Reserves: Value {
        var x: Amount = 0, y: Amount = 0, shares: Amount = 0
        static var type: StaticString { "x: u64, y: u64, shares: u64" }
    }

    static let terms = Global<Terms>(0)
    static let reserves = Global(1, Reserves())

    /// Nobody owns the first shares, so nobody can empty the pool and make one share dear.
    static let sharesLocked: Amount = 1_000

    static func create(x: Asset, y: Asset) throws(Failure) {
        try require(x != y, "the two assets must differ")
        let shares = createAsset(symbol: "pool", name: "Shares of a pool", decimals: 6)
        terms.value = Terms(x: x, y: y, shares: shares)
    }

    /// Gives shares for both assets, and returns what the caller paid beyond the pool's ratio.
    static func add(least: Amount) throws(Failure) -> Amount {
        let (terms, old) = (terms.value, reserves.value)
        let (x, y) = (paid(terms.x), paid(terms.y))
        try require(x > 0 && y > 0, "pay both assets")
        var added = Reserves(x: x, y: y)
        if old.shares == 0 {
            added.shares = squareRoot(product(x, y))
            try require(added.shares > sharesLocked, "the first payment is too small")
        } else {
            let forX = share(x, old.shares, of: old.x, most: .max)
            added.shares = share(y, old.shares, of: old.y, most: forX)
            added.x = share(added.shares, old.x, of: old.shares, up: true)
            added.y = share(added.shares, old.y, of: old.shares, up: true)
        }
        let minted = added.shares - (old.shares == 0 ? sharesLocked : 0)
        try require(minted >= max(least, 1), "the payment gives too few shares")
        book(Reserves(x: old.x + added.x, y: old.y + added.y, shares: old.shares + added.shares))
        mint(minted, terms.shares, to: caller)
        pay(x - added.x, terms.x, to: caller)
        pay(y - added.y, terms.y, to: caller)
        return minted
    }

    static func remove() throws(Failure) {
        let (terms, old) = (terms.value, reserves.value)
        let shares = paid(terms.shares)
        try require(shares > 0, "pay shares of this pool")
        let x = share(shares, old.x, of: old.shares)
        let y = share(shares, old.y, of: old.shares)
        book(Reserves(x: old.x - x, y: old.y - y, shares: old.shares - shares))
        burn(shares, terms.shares)
        pay(x, terms.x, to: caller)
        pay(y, terms.y, to: caller)
    }

    static func quote(asset: Asset, amount: Amount) throws(Failure) -> Amount {
        try proceeds(of: Payment(asset: asset, amount: amount), terms.value, reserves.value)
    }

    /// The caller names the least that it takes, because others may trade before it.
    static func swap(least: Amount) throws(Failure) -> Amount {
        let (terms, old) = (terms.value, reserves.value)
        let payment = try onlyPayment()
        let out = try proceeds(of: payment, terms, old)
        try require(out >= max(least, 1), "the swap gives too little")
        if payment.asset == terms.x {
            book(Reserves(x: old.x + payment.amount, y: old.y - out, shares: old.shares))
            pay(out, terms.y, to: caller)
        } else {
            book(Reserves(x: old.x - out, y: old.y + payment.amount, shares: old.shares))
            pay(out, terms.x, to: caller)
        }
        return out
    }

    static func proceeds(of payment: Payment, _ terms: Terms, _ held: Reserves) throws(Failure)
        -> Amount
    {
        let isX = payment.asset == terms.x
        try require(isX || payment.asset == terms.y, "the pool does not trade this asset")
        try require(held.shares > 0, "the pool is empty")
        let (same, other) = isX ? (held.x, held.y) : (held.y, held.x)
        // The pool keeps a fee of 0.3 % for the holders of its shares.
        let counted = share(payment.amount, 9_970, of: 10_000)
        return share(other, counted, of: same + counted)
    }

    /// The event lets a reader of receipts follow the price over time.
    static func book(_ new: Reserves) {
        reserves.value = new
        emit("reserves", new)
    }

    static func squareRoot(_ square: UInt128) -> UInt64 {
        var root: UInt64 = 0
        for bit in (0..<64).reversed() {
            let next = root | 1 << bit
            if product(next, next) <= square { root = next }
        }
        return root
    }

    static func methods(_ m: inout Methods) {
        m.add("init", "x", "y", create)
        m.add("swap", "least", swap)
        m.add("quote", "asset", "amount", quote)
        m.add("add", "least", add)
        m.add("remove", remove)
        m.add("reserves") { reserves.value }
        m.add("terms") { terms.value }
    }
}
