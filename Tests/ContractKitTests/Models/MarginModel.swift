import ContractKit

struct MarginModel: Model {
    static let contract = StandardContract.margin
    static let cases = "offer withdraw take close closed ruined unopened lapsed"

    private struct Bet {
        var maker: Int, isLong: Bool, size: Wide, stake: Wide
        var taker = 0, seenHour: Wide = 0, prices: [Wide] = []
        var closedIn: Wide?

        var gainOfLong: Int128 {
            let change = Int128(prices.last ?? 0) - Int128(prices.first ?? 0)
            return min(max(Int128(size) * change / 1_000_000_000, -Int128(stake)), Int128(stake))
        }
    }

    private var offers: [Wide: Bet] = [:]
    private var trades: [Wide: Bet] = [:]
    private var last: Wide = 0

    init(_ trial: Trial) throws { try trial.call("init", .asset(0), .account(9), .number(1)) }

    func wait(_ trial: Trial) {
        trial.pass(
            trial.isOne(in: 100) ? (328 + trial.below(12)) * Trial.hour : trial.below(Trial.hour))
        let hour = trial.bench.now / Trial.hour
        guard trial.bench.hours[hour] == nil, trial.isOne(in: 2) else { return }
        let price = 900_000_000 + trial.below(200_000_000)
        trial.bench.hours[hour] =
            trial.isOne(in: 30) ? trial.pick([1, price * 1_000, Wide(UInt64.max)]) : price
    }

    mutating func step(_ trial: Trial) throws -> [Field] {
        let (offer, trade) = (trial.key(of: offers), trial.key(of: trades))
        let hour = trial.bench.now / Trial.hour
        switch trial.below(7) {
        case 0:
            let bet = Bet(
                maker: trial.caller, isLong: trial.isOne(in: 2), size: trial.amount(),
                stake: trial.amount())
            try trial.call("offer", .flag(bet.isLong), .number(bet.size), paying: [(0, bet.stake)])
            try need(bet.size > 0 && bet.stake > 0)
            last += 1
            offers[last] = bet
            return [.number(last)]
        case 1:
            try trial.call("withdraw", .number(offer))
            let bet = try existing(offers.removeValue(forKey: offer))
            try need(bet.maker == trial.caller)
            trial.pay(bet.stake, 0)
        case 2, 3:
            let paid = trial.around(offers[offer]?.stake ?? 0)
            try trial.call("take", .number(offer), paying: [(0, paid)])
            var bet = try existing(offers.removeValue(forKey: offer))
            try need(paid == bet.stake)
            (bet.taker, bet.seenHour) = (trial.caller, hour)
            trades[offer] = bet
            return [.number(offer)]
        case 4:
            try trial.call("close", .number(trade))
            let bet = try existing(trades[trade])
            try need([bet.maker, bet.taker].contains(trial.caller) && bet.closedIn == nil)
            trades[trade]?.closedIn = hour
        default:
            try trial.call("settle", .number(trade))
            return [.flag(try settle(trade, in: hour, trial))]
        }
        return []
    }

    private mutating func settle(_ id: Wide, in hour: Wide, _ trial: Trial) throws -> Bool {
        var bet = try existing(trades[id])
        var end = hour - bet.seenHour > 336 ? (bet.prices.isEmpty ? "unopened" : "lapsed") : nil
        let news = trial.bench.hours.filter { $0.key > bet.seenHour }.sorted { $0.key < $1.key }
        for (hour, price) in news where end == nil {
            bet.prices.append(price)
            bet.seenHour = hour
            if hour > bet.closedIn ?? .max { end = "closed" }
            if bet.gainOfLong.magnitude == bet.stake { end = "ruined" }
        }
        trades[id] = end == nil ? bet : nil
        guard let end else { return false }
        trial.notes.append(end)
        let forMaker = Wide(Int128(bet.stake) + (bet.isLong ? bet.gainOfLong : -bet.gainOfLong))
        trial.pay(forMaker, 0, to: bet.maker)
        trial.pay(2 * bet.stake - forMaker, 0, to: bet.taker)
        return true
    }

    func check(_ trial: Trial, before: MarginModel) throws {
        let offered = offers.values.reduce(0) { $0 + $1.stake }
        try trial.holdBalance(trades.values.reduce(offered) { $0 + 2 * $1.stake }, 0)
    }
}
