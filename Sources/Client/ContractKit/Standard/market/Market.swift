/// Sells tokens for money outside the chain, with an arbiter, or for another asset at once.
///
/// The market holds exactly what is left in its offers and what is in its trades.
@main enum Market: Contract {
    /// An offer of `list` has a price; an offer of `sell` has an arbiter, and a price of 0.
    struct Offer: Value {
        var seller: Address, arbiter: Address, asset: Asset, left: Amount
        var least: Amount = 0, patience: UInt64 = 0, want = Asset.native, price: Amount = 0
        var trades: UInt64 = 0, isWithdrawn = false
        static var type: StaticString {
            """
            seller: address, arbiter: address, asset: asset, left: u64, least: u64, \
            patience: u64, want: asset, price: u64, trades: u64, isWithdrawn: bool
            """
        }
    }

    /// A trade passes the phases in this order, and can end in each.
    enum Phase: UInt8 { case taken, paid, disputed }

    struct Trade: Value {
        let buyer: Address, offer: UInt64, amount: Amount
        /// The seller may cancel from this time on.
        var deadline: UInt64
        var phase = Phase.taken
        static var type: StaticString {
            "buyer: address, offer: u64, amount: u64, deadline: u64, phase: u8"
        }
    }

    /// Offers and trades share one count, so that nobody takes one number for the other.
    static let last = Global<UInt64>(0, 0)
    static let offers = Table<UInt64, Offer>(1)
    static let trades = Table<UInt64, Trade>(2)

    static var waitMax: UInt64 { 30 * Milliseconds.day }

    static func sell(asset: Asset, arbiter: Address, least: Amount, patience: UInt64)
        throws(Failure) -> UInt64
    {
        try require(arbiter != caller, "the arbiter cannot trade")
        try require(
            patience >= Milliseconds.hour && patience <= waitMax, "patience is 1 hour to 30 days")
        var offer = Offer(seller: caller, arbiter: arbiter, asset: asset, left: paid(asset))
        (offer.least, offer.patience) = (least, patience)
        return try open(offer)
    }

    /// Sets tokens aside for the caller, who then pays the seller outside the chain.
    static func take(id: UInt64, amount: Amount) throws(Failure) -> UInt64 {
        var offer = try offerOf(id)
        try require(offer.price == 0, "the offer has a price: buy it")
        try require(caller != offer.arbiter, "the arbiter cannot trade")
        try require(amount <= offer.left, "the offer has less left")
        try require(amount > 0 && amount >= min(offer.least, offer.left), "the amount is too small")
        offer.left -= amount
        offer.trades += 1
        keep(offer, id)
        let trade = nextNumber()
        trades[trade] = Trade(
            buyer: caller, offer: id, amount: amount, deadline: now + offer.patience)
        return trade
    }

    static func markPaid(id: UInt64) throws(Failure) {
        var trade = try tradeOf(id)
        try require(caller == trade.buyer, "only the buyer says so")
        try require(trade.phase == .taken, "the buyer said so already")
        (trade.phase, trade.deadline) = (.paid, .max)
        trades[id] = trade
    }

    static func release(id: UInt64) throws(Failure) {
        let trade = try tradeOf(id)
        try require(caller == offerOf(trade.offer).seller, "only the seller releases")
        try end(trade, id, toBuyer: true)
    }

    static func cancel(id: UInt64) throws(Failure) {
        let trade = try tradeOf(id)
        if caller != trade.buyer {
            try require(caller == offerOf(trade.offer).seller, "the trade is not yours")
            try require(now >= trade.deadline, "the seller cannot cancel now")
        }
        try end(trade, id, toBuyer: false)
    }

    static func dispute(id: UInt64) throws(Failure) {
        var trade = try tradeOf(id)
        let seller = try offerOf(trade.offer).seller
        try require(caller == trade.buyer || caller == seller, "the trade is not yours")
        try require(trade.phase == .paid, "only a paid trade is disputed, and only once")
        // The deadline keeps a silent arbiter from locking the tokens for ever.
        (trade.phase, trade.deadline) = (.disputed, now + waitMax)
        trades[id] = trade
    }

    static func decide(id: UInt64, toBuyer: Bool) throws(Failure) {
        let trade = try tradeOf(id)
        try require(caller == offerOf(trade.offer).arbiter, "only the arbiter decides")
        try require(trade.phase == .disputed, "nobody disputes the trade")
        try end(trade, id, toBuyer: toBuyer)
    }

    static func withdraw(id: UInt64) throws(Failure) {
        var offer = try offerOf(id)
        try require(caller == offer.seller, "the offer is not yours")
        pay(offer.left, offer.asset, to: caller)
        (offer.left, offer.isWithdrawn) = (0, true)
        keep(offer, id)
    }

    /// Offers the caller's payment as a whole, for `price` base units of `want`.
    static func list(asset: Asset, want: Asset, price: Amount) throws(Failure) -> UInt64 {
        try require(price > 0 && want != asset, "ask a price in another asset")
        var offer = Offer(seller: caller, arbiter: caller, asset: asset, left: paid(asset))
        (offer.want, offer.price) = (want, price)
        return try open(offer)
    }

    static func buy(id: UInt64) throws(Failure) {
        let offer = try offerOf(id)
        try require(offer.price > 0, "the offer has no price: take it")
        try require(paid(offer.want) == offer.price, "pay exactly the price")
        offers[id] = nil
        pay(offer.price, offer.want, to: offer.seller)
        pay(offer.left, offer.asset, to: caller)
    }

    static func offerOf(_ id: UInt64) throws(Failure) -> Offer {
        guard let offer = offers[id] else { throw Failure("there is no such offer") }
        return offer
    }

    static func tradeOf(_ id: UInt64) throws(Failure) -> Trade {
        guard let trade = trades[id] else { throw Failure("there is no such trade") }
        return trade
    }

    static func open(_ offer: Offer) throws(Failure) -> UInt64 {
        try require(offer.left > 0, "pay what you want to sell")
        let id = nextNumber()
        keep(offer, id)
        return id
    }

    static func end(_ trade: Trade, _ id: UInt64, toBuyer: Bool) throws(Failure) {
        var offer = try offerOf(trade.offer)
        // A buyer who cancels must not reopen an offer that the seller withdrew.
        if toBuyer || offer.isWithdrawn {
            pay(trade.amount, offer.asset, to: toBuyer ? trade.buyer : offer.seller)
        } else {
            offer.left += trade.amount
        }
        offer.trades -= 1
        trades[id] = nil
        keep(offer, trade.offer)
    }

    /// Trades find their seller and arbiter in the offer, so it stays until the last one is over.
    static func keep(_ offer: Offer, _ id: UInt64) {
        offers[id] = offer.left > 0 || offer.trades > 0 ? offer : nil
    }

    static func nextNumber() -> UInt64 {
        let number = last.value + 1
        last.value = number
        return number
    }

    static func methods(_ m: inout Methods) {
        m.add("sell", "asset", "arbiter", "least", "patience", sell)
        m.add("take", "offer", "amount", take)
        m.add("paid", "trade", markPaid)
        m.add("release", "trade", release)
        m.add("cancel", "trade", cancel)
        m.add("dispute", "trade", dispute)
        m.add("decide", "trade", "toBuyer", decide)
        m.add("withdraw", "offer", withdraw)
        m.add("list", "asset", "want", "price", list)
        m.add("buy", "offer", buy)
        m.add("offerOf", "offer", offerOf)
        m.add("tradeOf", "trade", tradeOf)
    }
}
