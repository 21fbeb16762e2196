/// Lets two people stake on a price, long against short. Together they get what they put in.
///
/// A trade opens and closes at the price of an hour that had not begun when they asked, so that
/// neither trades on old news or chooses the moment.
@main enum Margin: Contract {
    struct Terms: Value {
        let prices: Address, feed: UInt64, stake: Asset
        static var type: StaticString { "prices: address, feed: u64, stake: asset" }
    }

    struct Offer: Value {
        let maker: Address, size: UInt64, stake: Amount, isLong: Bool
        static var type: StaticString { "maker: address, size: u64, stake: u64, isLong: bool" }
    }

    struct Trade: Value {
        let long: Address, short: Address, size: UInt64, stake: Amount
        /// Both prices are 0 until the trade opens.
        var opening: UInt64 = 0, latest: UInt64 = 0
        var nextHour: UInt64, closingHour = UInt64.max
        static var type: StaticString {
            """
            long: address, short: address, size: u64, stake: u64, opening: u64, latest: u64, \
            nextHour: u64, closingHour: u64
            """
        }

        var gain: Amount {
            share(size, max(opening, latest) - min(opening, latest), of: 1_000_000_000, most: stake)
        }
    }

    static let terms = Global<Terms>(0)
    static let last = Global<UInt64>(1, 0)
    static let offers = Table<UInt64, Offer>(2)
    static let trades = Table<UInt64, Trade>(3)

    /// The contract `prices` remembers 14 days, which is longer than any pause.
    static let hoursKept: UInt64 = 336
    static var thisHour: UInt64 { now / Milliseconds.hour }

    static func create(stake: Asset, prices: Address, feed: UInt64) {
        // A wrong address would stay for good, so the deployment fails unless it answers.
        let _: UInt64 = ask(prices, "hour", feed.and(UInt64(0)))
        terms.value = Terms(prices: prices, feed: feed, stake: stake)
    }

    /// The size is in base units of the asset that the feed prices.
    static func offer(isLong: Bool, size: UInt64) throws(Failure) -> UInt64 {
        let stake = paid(terms.value.stake)
        try require(stake > 0 && size > 0, "pay a stake and name a size above 0")
        let id = last.value + 1
        last.value = id
        offers[id] = Offer(maker: caller, size: size, stake: stake, isLong: isLong)
        return id
    }

    static func withdraw(id: UInt64) throws(Failure) {
        let offer = try offerOf(id)
        try require(caller == offer.maker, "the offer is not yours")
        offers[id] = nil
        pay(offer.stake, terms.value.stake, to: caller)
    }

    /// Turns an offer into the trade of the same number.
    static func take(id: UInt64) throws(Failure) -> UInt64 {
        let offer = try offerOf(id)
        try require(paid(terms.value.stake) == offer.stake, "pay the same stake as the offer")
        let (long, short) = offer.isLong ? (offer.maker, caller) : (caller, offer.maker)
        offers[id] = nil
        trades[id] = Trade(
            long: long, short: short, size: offer.size, stake: offer.stake, nextHour: thisHour + 1)
        return id
    }

    static func close(id: UInt64) throws(Failure) {
        var trade = try tradeOf(id)
        try require(caller == trade.long || caller == trade.short, "the trade is not yours")
        try require(trade.closingHour == .max, "the trade is closing already")
        trade.closingHour = thisHour + 1
        trades[id] = trade
    }

    /// Follows the hours in their order, and returns whether the trade is over and paid.
    static func settle(id: UInt64) throws(Failure) -> Bool {
        let terms = terms.value
        var trade = try tradeOf(id)
        // Nobody knows what happened in a forgotten hour, so the last known price ends the trade.
        var isOver = thisHour >= trade.nextHour + hoursKept
        for hour in trade.nextHour..<thisHour + 1 {
            if isOver { break }
            let price: UInt64 = ask(terms.prices, "hour", terms.feed.and(hour))
            guard price > 0 else { continue }
            if trade.opening == 0 { trade.opening = price }
            (trade.latest, trade.nextHour) = (price, hour + 1)
            isOver = hour >= trade.closingHour || trade.gain == trade.stake
        }
        trades[id] = isOver ? nil : trade
        guard isOver else { return false }
        let hasRisen = trade.latest > trade.opening
        pay(trade.stake + trade.gain, terms.stake, to: hasRisen ? trade.long : trade.short)
        pay(trade.stake - trade.gain, terms.stake, to: hasRisen ? trade.short : trade.long)
        return true
    }

    static func offerOf(_ id: UInt64) throws(Failure) -> Offer {
        guard let offer = offers[id] else { throw Failure("there is no such offer") }
        return offer
    }

    static func tradeOf(_ id: UInt64) throws(Failure) -> Trade {
        guard let trade = trades[id] else { throw Failure("there is no such trade") }
        return trade
    }

    static func methods(_ m: inout Methods) {
        m.add("init", "stake", "prices", "feed", create)
        m.add("offer", "long", "size", offer)
        m.add("withdraw", "offer", withdraw)
        m.add("take", "offer", take)
        m.add("close", "trade", close)
        m.add("settle", "trade", settle)
        m.add("offerOf", "offer", offerOf)
        m.add("tradeOf", "trade", tradeOf)
        m.add("terms") { terms.value }
    }
}
