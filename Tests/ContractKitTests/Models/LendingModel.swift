import ContractKit

struct LendingModel: Model {
    static let contract = StandardContract.lending
    static let cases = "supply redeem pledge borrow repay free covered uncovered reserve"

    private static let year = 365 * Trial.day * 1_000_000

    private var collateral = Collateral()
    private var parts: [Wide] = [0, 0, 0, 0]
    private var cash: Wide = 0, debt: Wide = 0, reserve: Wide = 0, shares: Wide = 0, time: Wide = 0
    /// The model sums all interest without rounding, where the contract carries remainders.
    private var exactInterest: Wide = 0, charged: Wide = 0, lost: Wide = 0

    private var assets: Wide { cash + debt - reserve }
    private var allParts: Wide { parts.reduce(0, +) }

    init(_ trial: Trial) throws {
        try trial.call("init", .asset(0), .asset(1), .account(9), .number(1))
    }

    func wait(_ trial: Trial) {
        Collateral.movePrice(trial)
        trial.pass(trial.below(trial.pick([1, 1_000, Trial.hour, 60 * Trial.day])))
    }

    mutating func step(_ trial: Trial) throws -> [Field] {
        accrue(until: trial.bench.now)
        let caller = trial.caller
        switch trial.below(9) {
        case 0: return [.number(try supply(trial))]
        case 1: return [.number(try redeem(trial))]
        case 2: try collateral.pledge("pledge", trial)
        case 3: try collateral.free(debt: owed(caller), trial)
        case 4, 5:
            let amount = trial.around(min(cash, collateral.credit(beyond: owed(caller), trial)))
            try trial.call("borrow", .number(amount))
            try need(amount > 0 && amount <= cash)
            let added = allParts == 0 ? amount : roundedUp(amount * (allParts + 1), over: debt + 1)
            parts[caller] += added
            (cash, debt) = (cash - amount, debt + amount)
            try collateral.needCover(for: owed(caller), trial)
            trial.pay(amount, 0)
        case 6:
            let paid = trial.around(owed(caller))
            let amount = min(paid, owed(caller))
            try trial.call("repay", paying: [(0, paid)])
            try need(amount > 0)
            clear(amount, of: caller)
            let due = min(reserve, cash + amount)
            (cash, reserve) = (cash + amount - due, reserve - due)
            if due > 0 { trial.notes.append("reserve") }
            trial.pay(due, 0, to: Tokens.treasury)
            trial.pay(paid - amount, 0)
        default:
            let account = trial.person()
            let cost = try collateral.liquidate(account, debt: owed(account), in: 0, trial)
            let loss = trial.notes.contains("uncovered") ? owed(account) - cost : 0
            clear(cost + loss, of: account)
            lost += loss - min(loss, reserve)
            (cash, reserve) = (cash + cost, reserve - min(loss, reserve))
        }
        return []
    }

    private mutating func supply(_ trial: Trial) throws -> Wide {
        let amount = trial.amount()
        let minted = amount * (shares + 1_000) / (assets + 1_000)
        try trial.call("supply", paying: [(0, amount)])
        try need(minted > 0)
        try trial.expected.mint(minted, Tokens.own, to: trial.caller)
        (cash, shares) = (cash + amount, shares + minted)
        return minted
    }

    private mutating func redeem(_ trial: Trial) throws -> Wide {
        let burned = trial.around(trial.balance(Tokens.own))
        let amount = min(burned * (assets + 1_000) / (shares + 1_000), assets)
        try trial.call("redeem", paying: [(Tokens.own, burned)])
        try need(amount > 0 && amount <= cash)
        try trial.expected.burn(burned, Tokens.own)
        (cash, shares) = (cash - amount, shares - burned)
        trial.pay(amount, 0)
        return amount
    }

    private func owed(_ account: Int) -> Wide {
        parts[account] == 0 ? 0 : roundedUp(parts[account] * debt, over: allParts)
    }

    private mutating func clear(_ amount: Wide, of account: Int) {
        parts[account] = amount == owed(account) ? 0 : parts[account] - amount * allParts / debt
        debt -= amount
    }

    private mutating func accrue(until now: Wide) {
        if debt > 0 {
            let used: Wide = 1_000_000 * debt / (cash + debt)
            var rate: Wide = 20_000 + 180_000 * debt / (cash + debt)
            if used > 900_000 { rate += 10 * (used - 900_000) }
            exactInterest += debt * rate * (now - time)
        }
        let total = exactInterest / Self.year
        debt += total - charged
        reserve += total / 10 - charged / 10
        (charged, time) = (total, now)
    }

    func check(_ trial: Trial, before: LendingModel) throws {
        var new = self
        new.accrue(until: trial.bench.now)
        let rests = [new.exactInterest % Self.year, new.charged % 10]
        try trial.holdAnswer(
            "books", is: [cash, new.debt, new.reserve, shares, allParts, new.time] + rests)
        let position = [collateral.pledged[trial.caller], new.owed(trial.caller)]
        try trial.holdAnswer("position", .account(trial.caller), is: position)
        try trial.holdBalance(cash, 0)
        try trial.holdBalance(collateral.pledged.reduce(0, +), 1)
        try trial.hold(parts.indices.map(owed).reduce(0, +) >= debt, "somebody owes all debt")
        let worth: Wide = assets + 1_000 + lost - before.lost
        let least: Wide = (before.assets + 1_000) * (shares + 1_000)
        try trial.hold(worth * (before.shares + 1_000) >= least, "a share loses only by bad debt")
    }
}
