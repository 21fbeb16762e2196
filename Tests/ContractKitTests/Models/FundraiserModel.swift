import ContractKit

struct FundraiserModel: Model {
    static let contract = StandardContract.fundraiser
    static let cases = "give collect refund exactly"

    private let goal: Wide, end: Wide
    private var gifts: [Wide] = [0, 0, 0, 0]
    private var isCollected = false
    private var sum: Wide { gifts.reduce(0, +) }

    init(_ trial: Trial) throws {
        (goal, end) = (trial.amount() + 1, trial.bench.date + 200)
        try trial.call("init", .asset(1), .number(goal), .number(end), .account(3))
    }

    func wait(_ trial: Trial) { trial.pass(1) }

    mutating func step(_ trial: Trial) throws -> [Field] {
        let isOver = trial.bench.date >= end
        switch trial.below(6) {
        case 0:
            try trial.call("collect")
            try need(isOver && sum >= goal && !isCollected)
            trial.pay(sum, 1, to: 3)
            isCollected = true
            if sum == goal { trial.notes.append("exactly") }
        case 1:
            try trial.call("refund")
            try need(isOver && sum < goal && gifts[trial.caller] > 0)
            trial.pay(gifts[trial.caller], 1)
            gifts[trial.caller] = 0
        default:
            // The last gifts aim at the goal, so that histories end on both sides of it.
            let lack = max(goal, sum) - sum
            let amount =
                trial.bench.date + 2 < end ? trial.below(lack / 50 + 2) : trial.around(lack)
            try trial.call("give", paying: [(1, amount)])
            try need(!isOver && amount > 0)
            gifts[trial.caller] += amount
        }
        return []
    }

    func check(_ trial: Trial, before: FundraiserModel) throws {
        try trial.holdBalance(isCollected ? 0 : sum, 1)
        try trial.holdAnswer("giftOf", .account(trial.caller), is: [gifts[trial.caller]])
    }
}
