import ContractKit

struct VestingModel: Model {
    static let contract = StandardContract.vesting
    static let cases = "grant claim revoke claimRevoked"

    private struct Grant {
        var giver: Int, to: Int, total: Wide, start: Wide, cliff: Wide, end: Wide, isRevocable: Bool
        var claimed: Wide = 0, revokedAt = Wide.max

        func due(_ date: Wide) -> Wide {
            let time = min(date, revokedAt, end)
            return time < cliff ? 0 : total * (time - start) / (end - start)
        }
    }

    private var grants: [Wide: Grant] = [:]
    private var last: Wide = 0

    init(_ trial: Trial) throws { try trial.call("init") }

    func wait(_ trial: Trial) { trial.pass(trial.below(3) * Trial.day) }

    mutating func step(_ trial: Trial) throws -> [Field] {
        if trial.isOne(in: 4) { return try give(trial) }
        let (id, date, isClaim) = (trial.key(of: grants), trial.bench.date, !trial.isOne(in: 3))
        try trial.call(isClaim ? "claim" : "revoke", .number(id))
        var grant = try existing(grants[id])
        if isClaim {
            try need(grant.due(date) > grant.claimed)
            trial.pay(grant.due(date) - grant.claimed, 1, to: grant.to)
            grant.claimed = grant.due(date)
            if grant.revokedAt <= date { trial.notes.append("claimRevoked") }
        } else {
            try need(trial.caller == grant.giver && grant.isRevocable && grant.revokedAt == .max)
            trial.pay(grant.total - grant.due(date), 1)
            grant.revokedAt = date
        }
        grants[id] = grant.claimed == grant.due(.max) ? nil : grant
        return []
    }

    private mutating func give(_ trial: Trial) throws -> [Field] {
        let start = trial.bench.date - 5 * Trial.day + trial.below(10) * Trial.day
        let cliff = start + trial.below(8) * Trial.day - trial.below(2)
        let end = cliff + trial.below(20) * Trial.day - trial.below(2)
        let grant = Grant(
            giver: trial.caller, to: Int(trial.below(5)), total: trial.amount(), start: start,
            cliff: cliff, end: end, isRevocable: !trial.isOne(in: 3))
        try trial.call(
            "grant", .account(grant.to), .number(start), .number(cliff), .number(end),
            .flag(grant.isRevocable), paying: [(1, grant.total)])
        try need(start < end && (start...end).contains(cliff) && end > trial.bench.date)
        try need(grant.total > 0 && grant.to != Tokens.contract)
        last += 1
        grants[last] = grant
        return [.number(last)]
    }

    func check(_ trial: Trial, before: VestingModel) throws {
        try trial.holdBalance(grants.values.reduce(0) { $0 + $1.due(.max) - $1.claimed }, 1)
        let isWithin = grants.values.allSatisfy { $0.claimed <= $0.due(trial.bench.date) }
        try trial.hold(isWithin, "nobody got more than is due")
        try trial.hold(
            trial.bench.storage.count <= grants.count + 1, "a paid grant leaves no entry")
    }
}
