/// Tells other contracts the median of the prices that its feeders post.
///
/// A price is base units of the quote for 10⁹ base units of the asset. The feeders agree among
/// themselves which number of a feed means which pair.
@main enum Prices: Contract {
    struct Board: Value {
        let owner: Address
        var seats: UInt8 = 0, hasPosts = false
        static var type: StaticString { "owner: address, seats: u8, hasPosts: bool" }
    }

    struct Seat: Value {
        let feeder: Address, from: UInt64
        var until = UInt64.max
        static var type: StaticString { "feeder: address, from: u64, until: u64" }
    }

    struct Source: Stored { let feed: UInt64, feeder: Address }
    struct Post: Stored { let price: UInt64, date: UInt64, hour: UInt64 }
    struct Slot: Stored { let feed: UInt64, index: UInt64 }
    struct HourlyPrice: Stored { let hour: UInt64, price: UInt64 }

    static let board = Global<Board>(0)
    static let seats = Table<UInt8, Seat>(1)
    static let posts = Table<Source, Post>(2)
    static let history = Table<Slot, HourlyPrice>(3)

    static let hoursKept: UInt64 = 336
    /// The hours are the chain's, so that a standstill costs nobody the time to read them.
    static var thisHour: UInt64 { now / Milliseconds.hour }

    static func create() {
        board.value = Board(owner: caller)
    }

    /// Adds or removes a feeder a day from now, so that users who distrust the change can leave.
    ///
    /// Before the first post nobody has used a price, and the change counts at once.
    static func feeder(address: Address, feeds: Bool) throws(Failure) {
        var state = board.value
        try require(caller == state.owner, "only the owner changes the feeders")
        let time = state.hasPosts ? now + Milliseconds.day : now
        if case (let index, var seat)? = find(address, among: state.seats) {
            try require(seat.until == .max, "the feeder is leaving")
            try require(!feeds, "the account is a feeder already")
            seat.until = time
            seats[index] = seat
            return
        }
        try require(feeds, "the account is no feeder")
        guard let free = (0..<15).first(where: { seats[$0]?.until ?? 0 <= now }) else {
            throw Failure("there are 15 feeders already")
        }
        seats[free] = Seat(feeder: address, from: time)
        state.seats = max(state.seats, free + 1)
        board.value = state
    }

    static func post(feed: UInt64, price: UInt64) throws(Failure) {
        let state = board.value
        guard let (_, seat) = find(caller, among: state.seats), seat.from <= now else {
            throw Failure("only a feeder posts")
        }
        try require(price > 0, "a price is above 0")
        if !state.hasPosts { board.value.hasPosts = true }
        posts[Source(feed: feed, feeder: caller)] = Post(price: price, date: date, hour: thisHour)
        // Only posts of this hour make its price, so that nobody knew the price before it began.
        if hour(feed: feed, n: thisHour) == 0, let first = median(of: feed, since: thisHour) {
            let slot = Slot(feed: feed, index: thisHour % hoursKept)
            history[slot] = HourlyPrice(hour: thisHour, price: first)
        }
    }

    static func price(feed: UInt64) throws(Failure) -> UInt64 {
        guard let price = median(of: feed, since: 0) else {
            throw Failure("too few feeders posted in the last 10 minutes")
        }
        return price
    }

    /// Gives 0 for an hour without a price, because a contract that asks cannot catch a refusal.
    static func hour(feed: UInt64, n: UInt64) -> UInt64 {
        guard let kept = history[Slot(feed: feed, index: n % hoursKept)] else { return 0 }
        return kept.hour == n && thisHour - n < hoursKept ? kept.price : 0
    }

    static func seat(index: UInt8) throws(Failure) -> Seat {
        guard let seat = seats[index] else { throw Failure("there is no such seat") }
        return seat
    }

    static func find(_ feeder: Address, among count: UInt8) -> (UInt8, Seat)? {
        for index in 0..<count {
            if let seat = seats[index], seat.feeder == feeder, now < seat.until {
                return (index, seat)
            }
        }
        return nil
    }

    /// Takes the lower of two middle prices, so that the result is one that a feeder posted.
    static func median(of feed: UInt64, since hour: UInt64) -> UInt64? {
        var sorted = InlineArray<15, UInt64>(repeating: 0)
        var (feeders, count) = (0, 0)
        for index in 0..<board.value.seats {
            guard let seat = seats[index], seat.from <= now, now < seat.until else { continue }
            feeders += 1
            // Markets move while a chain stands still, so a post ages by the date.
            guard let post = posts[Source(feed: feed, feeder: seat.feeder)], post.hour >= hour,
                date <= post.date + 10 * Milliseconds.minute
            else { continue }
            var place = count
            while place > 0, sorted[place - 1] > post.price {
                sorted[place] = sorted[place - 1]
                place -= 1
            }
            sorted[place] = post.price
            count += 1
        }
        return count > 0 && 3 * count >= 2 * feeders ? sorted[(count - 1) / 2] : nil
    }

    static func methods(_ m: inout Methods) {
        m.add("init", create)
        m.add("price", "feed", price)
        m.add("hour", "feed", "n", hour)
        m.add("post", "feed", "price", post)
        m.add("feeder", "address", "feeds", feeder)
        m.add("board") { board.value }
        m.add("seat", "index", seat)
    }
}
