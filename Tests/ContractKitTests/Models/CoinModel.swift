import ContractKit

struct CoinModel: Model {
    static let contract = StandardContract.coin
    static let cases = "open draw repay free covered uncovered"

    private var collateral = Collateral()
    private var debts: [Wide] = [0, 0, 0, 0]

    init(_ trial: Trial) throws { try trial.call("init", .asset(1), .account(9), .number(1)) }

    func wait(_ trial: Trial) { Collateral.movePrice(trial) }

    mutating func step(_ trial: Trial) throws -> [Field] {
        let debt = debts[trial.caller]
        switch trial.below(7) {
        case 0: try collateral.pledge("open", trial)
        case 1: try collateral.free(debt: debt, trial)
        case 2, 3:
            let amount = trial.around(collateral.credit(beyond: debt, trial))
            try trial.call("draw", .number(amount))
            try need(amount > 0)
            try collateral.needCover(for: debt + amount, trial)
            debts[trial.caller] += amount
            try trial.expected.mint(amount, Tokens.own, to: trial.caller)
        case 4:
            let paid = trial.around(trial.balance(Tokens.own))
            try trial.call("repay", paying: [(Tokens.own, paid)])
            try need(paid > 0 && debt > 0)
            debts[trial.caller] -= min(paid, debt)
            try trial.expected.burn(min(paid, debt), Tokens.own)
            trial.pay(paid - min(paid, debt), Tokens.own)
        default:
            let account = trial.person()
            let cost = try collateral.liquidate(
                account, debt: debts[account], in: Tokens.own, trial)
            debts[account] -= cost
            try trial.expected.burn(cost, Tokens.own)
        }
        return []
    }

    func check(_ trial: Trial, before: CoinModel) throws {
        let account = trial.caller
        try trial.holdAnswer(
            "position", .account(account), is: [collateral.pledged[account], debts[account]])
        try trial.holdBalance(collateral.pledged.reduce(0, +), 1)
        try trial.hold(
            trial.bench.tokens.supply(Tokens.own) == debts.reduce(0, +), "each coin is a debt")
    }
}
