/// The rules that the models of `lending` and `coin` share. The collateral is asset 1.
struct Collateral {
    static let unit: Wide = 1_000_000_000

    private(set) var pledged: [Wide] = [0, 0, 0, 0]

    /// The price mostly drifts; sometimes it is silent, absurd, or wrong by a thousand times.
    static func movePrice(_ trial: Trial) {
        let price = trial.bench.price ?? unit
        let next: Wide? =
            switch trial.below(60) {
            case 0, 1, 2: nil
            case 3: trial.pick([price * 1_000, price / 1_000, 1, .max])
            case 4..<20: price * (75 + trial.below(50)) / 100
            default: price
            }
        trial.bench.price = next.map { min(max($0, 1), Wide(UInt64.max)) }
    }

    func credit(beyond debt: Wide, _ trial: Trial) -> Wide {
        let worth = pledged[trial.caller] * (trial.bench.price ?? Self.unit) / Self.unit
        return max(worth * 2 / 3, debt) - debt
    }

    func needCover(for debt: Wide, _ trial: Trial) throws {
        guard debt > 0 else { return }
        try need(pledged[trial.caller] * existing(trial.bench.price) / Self.unit * 2 >= debt * 3)
    }

    mutating func pledge(_ method: String, _ trial: Trial) throws {
        let amount = trial.amount()
        try trial.call(method, paying: [(1, amount)])
        try need(amount > 0)
        pledged[trial.caller] += amount
    }

    mutating func free(debt: Wide, _ trial: Trial) throws {
        let amount = trial.around(pledged[trial.caller])
        try trial.call("free", .number(amount))
        try need(amount > 0 && amount <= pledged[trial.caller])
        pledged[trial.caller] -= amount
        try needCover(for: debt, trial)
        trial.pay(amount, 1)
    }

    /// Returns what the liquidator pays.
    mutating func liquidate(_ account: Int, debt: Wide, in asset: Int, _ trial: Trial) throws
        -> Wide
    {
        let paid = min(trial.around(debt), trial.balance(asset))
        try trial.call("liquidate", .account(account), paying: [(asset, paid)])
        let price = try existing(trial.bench.price)
        let worth = pledged[account] * price / Self.unit
        try need(worth * 10 < debt * 13)
        var (cost, seized) = (roundedUp(worth * 10, over: 11), pledged[account])
        if worth >= debt {
            cost = min(paid, debt)
            seized = min(cost * 11 * Self.unit / (10 * price), seized * cost / debt)
        }
        try need(paid >= cost && seized > 0)
        trial.notes.append(worth >= debt ? "covered" : "uncovered")
        pledged[account] -= seized
        trial.pay(seized, 1)
        trial.pay(paid - cost, asset)
        return cost
    }
}
