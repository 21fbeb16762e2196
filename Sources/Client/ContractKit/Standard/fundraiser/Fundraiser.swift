/// Collects gifts until a date. Then one recipient gets them all, or each giver its own.
///
/// Nothing ends before that date, so that no giver is surprised.
@main enum Fundraiser: Contract {
    struct Fund: Value {
        let to: Address, asset: Asset, goal: Amount, end: UInt64
        var sum: Amount = 0, isCollected = false
        static var type: StaticString {
            "to: address, asset: asset, goal: u64, end: u64, sum: u64, isCollected: bool"
        }
    }

    static let fund = Global<Fund>(0)
    static let gifts = Table<Address, Amount>(1)

    static func create(asset: Asset, goal: Amount, end: UInt64, to: Address) throws(Failure) {
        try require(goal > 0, "the goal is 0")
        try require(end > date, "the end has passed")
        try require(to != ownAddress, "the contract cannot pay itself")
        fund.value = Fund(to: to, asset: asset, goal: goal, end: end)
    }

    static func give() throws(Failure) {
        var state = fund.value
        let amount = paid(state.asset)
        try require(date < state.end, "the end has passed")
        try require(amount > 0, "pay your gift")
        state.sum += amount
        fund.value = state
        gifts[caller] = gift(of: caller) + amount
    }

    static func collect() throws(Failure) {
        var state = fund.value
        try require(date >= state.end, "the end has not come")
        try require(state.sum >= state.goal, "the gifts missed the goal")
        try require(!state.isCollected, "the gifts are collected already")
        state.isCollected = true
        fund.value = state
        pay(state.sum, state.asset, to: state.to)
    }

    static func refund() throws(Failure) {
        let (state, amount) = (fund.value, gift(of: caller))
        try require(date >= state.end, "the end has not come")
        try require(state.sum < state.goal, "the gifts reached the goal")
        try require(amount > 0, "no gift of yours is here")
        gifts[caller] = nil
        pay(amount, state.asset, to: caller)
    }

    static func gift(of account: Address) -> Amount {
        gifts[account] ?? 0
    }

    static func methods(_ m: inout Methods) {
        m.add("init", "asset", "goal", "end", "to", create)
        m.add("give", give)
        m.add("collect", collect)
        m.add("refund", refund)
        m.add("giftOf", "account", gift)
        m.add("fund") { fund.value }
    }
}
