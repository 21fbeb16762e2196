import ContractKit

struct PoolModel: Model {
    static let contract = StandardContract.pool
    static let cases = "add remove quote swap split"

    private var held: [Wide] = [0, 0]
    private var shares: Wide = 0

    init(_ trial: Trial) throws { try trial.call("init", .asset(0), .asset(1)) }

    mutating func step(_ trial: Trial) throws -> [Field] {
        let (side, amount) = (trial.pick([0, 1]), trial.amount())
        let counted = amount * 997 / 1_000
        let out = held[1 - side] * counted / max(held[side] + counted, 1)
        switch trial.below(6) {
        case 0: return try add([amount, trial.amount()], trial)
        case 1:
            let burned = trial.around(trial.balance(Tokens.own))
            try trial.call("remove", paying: [(Tokens.own, burned)])
            try need(burned > 0)
            for asset in 0...1 {
                trial.pay(held[asset] * burned / shares, asset)
                held[asset] -= held[asset] * burned / shares
            }
            shares -= burned
            try trial.expected.burn(burned, Tokens.own)
            return []
        case 2:
            try trial.call("quote", .asset(side), .number(amount))
            try need(shares > 0)
            try split(amount, side, givesAtMost: out, trial)
        default:
            let least = trial.around(out)
            try trial.call("swap", .number(least), paying: [(side, amount)])
            try need(out > 0 && out >= least)
            held[side] += amount
            held[1 - side] -= out
            trial.pay(out, 1 - side)
        }
        return [.number(out)]
    }

    private mutating func add(_ paid: [Wide], _ trial: Trial) throws -> [Field] {
        var new: Wide
        if shares == 0 {
            // The model takes Newton's way to the root, and the contract another.
            new = max(paid[0], paid[1])
            while new * new > paid[0] * paid[1] { new = (new + paid[0] * paid[1] / new) / 2 }
        } else {
            new = min(paid[0] * shares / held[0], paid[1] * shares / held[1])
        }
        let minted = shares == 0 ? max(new, 1_000) - 1_000 : new
        let least = trial.around(minted)
        try trial.call("add", .number(least), paying: [(0, paid[0]), (1, paid[1])])
        try need(minted > 0 && minted >= least)
        for asset in 0...1 {
            let taken = shares == 0 ? paid[asset] : roundedUp(new * held[asset], over: shares)
            held[asset] += taken
            trial.pay(paid[asset] - taken, asset)
        }
        shares += new
        try trial.expected.mint(minted, Tokens.own, to: trial.caller)
        return [.number(minted)]
    }

    private func split(_ amount: Wide, _ side: Int, givesAtMost out: Wide, _ trial: Trial) throws {
        var bench = trial.bench
        let first = trial.below(amount + 1)
        for part in [first, amount - first] {
            let call = Bench.Call(
                caller: trial.caller, method: "swap", arguments: [.number(0)],
                payments: [(side, part)])
            guard case .result = bench.run(call) else { return }
        }
        let got = bench.tokens.balances[1 - side][trial.caller] - trial.balance(1 - side)
        try trial.hold(got <= out, "a swap in two parts gains nothing")
        trial.notes.append("split")
    }

    func check(_ trial: Trial, before: PoolModel) throws {
        try trial.holdAnswer("reserves", is: held + [shares])
        for asset in 0...1 { try trial.holdBalance(held[asset], asset) }
        let new = (held[0] * held[1]).multipliedFullWidth(by: before.shares * before.shares)
        let old = (before.held[0] * before.held[1]).multipliedFullWidth(by: shares * shares)
        try trial.hold(new >= old, "x·y/shares² never falls")
    }
}
