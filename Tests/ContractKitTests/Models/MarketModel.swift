import ContractKit

struct MarketModel: Model {
    static let contract = StandardContract.market
    static let cases = "sell take paid release cancel dispute decide withdraw list buy late silent"

    private struct Offer {
        var seller: Int, asset: Int, left: Wide
        var arbiter: Int?
        var least: Wide = 0, patience: Wide = 0, price: Wide = 0, isWithdrawn = false
    }

    private struct Trade {
        var buyer: Int, offer: Wide, amount: Wide, takenAt: Wide, isPaid = false
        var disputedAt: Wide?
    }

    private var offers: [Wide: Offer] = [:]
    private var trades: [Wide: Trade] = [:]
    private var last: Wide = 0

    init(_ trial: Trial) throws { try trial.call("init") }

    func wait(_ trial: Trial) {
        if trial.isOne(in: 4) { trial.pass(trial.around(trial.pick([1, 720]) * Trial.hour)) }
    }

    mutating func step(_ trial: Trial) throws -> [Field] {
        let before = last
        switch offers.isEmpty ? 0 : trial.below(trades.isEmpty ? 5 : 16) {
        case 0: try open(trial)
        case 1...4: try useOffer(trial)
        default: try useTrade(trial)
        }
        let busy = Set(trades.values.map(\.offer))
        offers = offers.filter { $0.value.left > 0 || busy.contains($0.key) }
        return last > before ? [.number(last)] : []
    }

    private mutating func open(_ trial: Trial) throws {
        var offer = Offer(seller: trial.caller, asset: trial.pick([0, 1]), left: trial.amount())
        let payments = [(offer.asset, offer.left)]
        if trial.isOne(in: 3) {
            let want = trial.pick([0, 1])
            offer.price = trial.amount()
            try trial.call(
                "list", .asset(offer.asset), .asset(want), .number(offer.price), paying: payments)
            try need(offer.price > 0 && want != offer.asset)
        } else {
            let arbiter = trial.person()
            (offer.arbiter, offer.least) = (arbiter, trial.amount() / 4)
            offer.patience = trial.around(trial.pick([1, 720]) * Trial.hour)
            try trial.call(
                "sell", .asset(offer.asset), .account(arbiter), .number(offer.least),
                .number(offer.patience), paying: payments)
            try need(
                arbiter != offer.seller && (Trial.hour...30 * Trial.day).contains(offer.patience))
        }
        try need(offer.left > 0)
        last += 1
        offers[last] = offer
    }

    private mutating func useOffer(_ trial: Trial) throws {
        let id = trial.key(of: offers)
        switch trial.below(5) {
        case 0:
            try trial.call("withdraw", .number(id))
            let offer = try existing(offers[id])
            try need(trial.caller == offer.seller)
            trial.pay(offer.left, offer.asset)
            offers[id]?.left = 0
            offers[id]?.isWithdrawn = true
        case 1:
            let (want, paid) = (1 - (offers[id]?.asset ?? 0), trial.around(offers[id]?.price ?? 0))
            try trial.call("buy", .number(id), paying: [(want, paid)])
            let offer = try existing(offers.removeValue(forKey: id))
            try need(offer.arbiter == nil && paid == offer.price)
            trial.pay(paid, want, to: offer.seller)
            trial.pay(offer.left, offer.asset)
        default:
            let amount = trial.around(trial.pick([offers[id]?.left, offers[id]?.least]) ?? 1)
            try trial.call("take", .number(id), .number(amount))
            let offer = try existing(offers[id])
            try need(existing(offer.arbiter) != trial.caller && amount > 0)
            try need(amount == offer.left || (amount >= offer.least && amount < offer.left))
            offers[id]?.left -= amount
            last += 1
            trades[last] = Trade(
                buyer: trial.caller, offer: id, amount: amount, takenAt: trial.bench.now)
        }
    }

    private mutating func useTrade(_ trial: Trial) throws {
        let (id, now) = (trial.key(of: trades), trial.bench.now)
        let method = trial.pick([
            "paid", "paid", "dispute", "dispute", "decide", "release", "cancel",
        ])
        let toBuyer = method == "release" || (method == "decide" && trial.isOne(in: 2))
        // Strangers alone would seldom bring a trade to its later phases.
        if let trade = trades[id], let offer = offers[trade.offer], !trial.isOne(in: 3) {
            let party = ["paid": trade.buyer, "decide": offer.arbiter ?? 0][method]
            trial.caller = party ?? offer.seller
        }
        try trial.call(method, .number(id))
        if method == "decide" { try trial.call(method, .number(id), .flag(toBuyer)) }
        let trade = try existing(trades[id])
        let offer = try existing(offers[trade.offer])
        let (isBuyer, isSeller) = (trial.caller == trade.buyer, trial.caller == offer.seller)
        switch method {
        case "paid":
            try need(isBuyer && !trade.isPaid)
            trades[id]?.isPaid = true
            return
        case "dispute":
            try need((isBuyer || isSeller) && trade.isPaid && trade.disputedAt == nil)
            trades[id]?.disputedAt = now
            return
        case "decide": try need(trial.caller == offer.arbiter && trade.disputedAt != nil)
        case "release": try need(isSeller)
        default:
            let isLate = !trade.isPaid && now - trade.takenAt >= offer.patience
            let isSilent = now - (trade.disputedAt ?? now) >= 30 * Trial.day
            try need(isBuyer || (isSeller && (isLate || isSilent)))
            if !isBuyer { trial.notes.append(isLate ? "late" : "silent") }
        }
        trades[id] = nil
        if toBuyer {
            trial.pay(trade.amount, offer.asset, to: trade.buyer)
        } else if offer.isWithdrawn {
            trial.pay(trade.amount, offer.asset, to: offer.seller)
        } else {
            offers[trade.offer]?.left += trade.amount
        }
    }

    func check(_ trial: Trial, before: MarketModel) throws {
        var held: [Wide] = [0, 0]
        for offer in offers.values { held[offer.asset] += offer.left }
        for trade in trades.values { held[try existing(offers[trade.offer]).asset] += trade.amount }
        for asset in 0...1 { try trial.holdBalance(held[asset], asset) }
        let entries = offers.count + trades.count + (last > 0 ? 1 : 0)
        try trial.hold(trial.bench.storage.count == entries, "what is over leaves no entry")
    }
}
