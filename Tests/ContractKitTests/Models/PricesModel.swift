import ContractKit

struct PricesModel: Model {
    static let contract = StandardContract.prices
    static let cases = "feeder post price hour known forgotten full"

    private let accounts: Wide
    private var terms: [Int: Range<Wide>] = [:]
    private var posts: [Int: [Int: (price: Wide, date: Wide, now: Wide)]] = [:]
    private var hours: [[Wide: Wide]] = [[:], [:]]
    private var steps: Wide = 0

    init(_ trial: Trial) throws {
        accounts = trial.pick([1, 3, 4, 6, 20])
        try trial.call("init")
    }

    func wait(_ trial: Trial) {
        if trial.isOne(in: accounts * 3) { trial.pass(trial.pick([1, 300_000, 600_000])) }
        if trial.isOne(in: 40) { trial.pass(trial.pick([1, 1, 23, 24, 335]) * Trial.hour) }
    }

    mutating func step(_ trial: Trial) throws -> [Field] {
        let (feed, now) = (trial.isOne(in: 5) ? 1 : 0, trial.bench.now)
        let hour = now / Trial.hour
        terms = terms.filter { $0.value.upperBound > now }
        steps += 1
        switch steps <= min(accounts, 15) ? 0 : trial.below(12) {
        case 0: try change(trial)
        case 1, 2:
            try trial.call("price", .asset(feed))
            return [.number(try existing(median(feed, since: 0, trial)))]
        case 3, 4:
            let asked = trial.key(of: hours[feed]) + trial.pick([0, 0, 0, 1, 336])
            try trial.call("hour", .asset(feed), .number(asked))
            guard let price = hours[feed][asked] else { return [.number(0)] }
            trial.notes.append(asked + 336 > hour ? "known" : "forgotten")
            return [.number(asked + 336 > hour ? price : 0)]
        default:
            let price = trial.amount()
            trial.caller = Int(trial.below(accounts))
            try trial.call("post", .asset(feed), .number(price))
            try need(price > 0 && terms[trial.caller]?.contains(now) == true)
            posts[feed, default: [:]][trial.caller] = (price, trial.bench.date, now)
            hours[feed][hour] = hours[feed][hour] ?? median(feed, since: hour * Trial.hour, trial)
        }
        return []
    }

    private mutating func change(_ trial: Trial) throws {
        let (account, feeds) = (
            Int(trial.below(accounts)), !trial.isOne(in: posts.isEmpty ? 20 : 3)
        )
        let time = trial.bench.now + (posts.isEmpty ? 0 : Trial.day)
        if !trial.isOne(in: 5) { trial.caller = 0 }
        try trial.call("feeder", .account(account), .flag(feeds))
        try need(trial.caller == 0)
        if feeds {
            try need(terms[account] == nil && terms.count < 15)
            terms[account] = time..<Wide.max
            if terms.count == 15 { trial.notes.append("full") }
        } else {
            let term = try existing(terms[account])
            try need(term.upperBound == .max)
            terms[account] = term.lowerBound..<time
        }
    }

    private func median(_ feed: Int, since: Wide, _ trial: Trial) -> Wide? {
        let feeders = terms.filter { $0.value.contains(trial.bench.now) }.keys
        let prices = feeders.compactMap { posts[feed]?[$0] }
            .filter { trial.bench.date - $0.date <= 10 * Trial.minute && $0.now >= since }.map(
                \.price)
        guard prices.count >= max(roundedUp(2 * Wide(feeders.count), over: 3), 1) else {
            return nil
        }
        return prices.sorted(by: >)[prices.count / 2]
    }

    func check(_ trial: Trial, before: PricesModel) throws {
        let hour = trial.bench.now / Trial.hour
        try trial.holdAnswer("hour", .number(0), .number(hour), is: [hours[0][hour] ?? 0])
    }
}
