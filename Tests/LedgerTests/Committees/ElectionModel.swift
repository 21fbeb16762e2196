import Cryptography

/// A naive model of one election, written from the specification. It shares
/// no code with the ledger and updates no counter: it recounts all ballots after each one.
struct ElectionModel {
    enum Choice: Equatable {
        /// Basis points for each candidate, in nomination order.
        case split([UInt64])
        case no, abstain, veto
    }

    /// A track's thresholds.
    struct Rules {
        static let people = Rules(quorum: 20, approval: (3, 5), minYes: 8, days: 7, confirmDays: 1)
        static let constitution = Rules(
            quorum: 40, approval: (2, 3), minYes: 25, days: 21, confirmDays: 3)

        let quorum: UInt64
        let approval: (numerator: UInt64, denominator: UInt64)
        let minYes: UInt64
        let days: UInt64
        let confirmDays: UInt64
    }

    let seats: Int
    let threshold: Int
    let version: Int
    /// In nomination order.
    var candidates: [(account: Address, deposit: UInt64)] = []
    var stake: [Address: UInt64] = [:]
    /// Basis points, by delegator and representative.
    var delegations: [Address: [Address: UInt64]] = [:]
    var ballots: [Address: Choice] = [:] {
        didSet { votes = recount() }
    }
    private(set) var votes: [UInt64] = []

    /// The sitting committee is 2 of 3, and no vote has seated it.
    private var keepsStructure: Bool { threshold == 2 && seats == 3 }
    var rules: Rules { version != 5 || keepsStructure ? .people : .constitution }

    var needsRatification: Bool {
        version >= 6 && !winners.isEmpty && (!keepsStructure || winners.count < seats)
    }

    // MARK: Nominations

    /// - Parameter isLate: whether the last fifth of the period has begun.
    mutating func stand(_ account: Address, deposit: UInt64, isLate: Bool) -> Bool {
        if let index = candidates.firstIndex(where: { $0.account == account }) {
            guard deposit > candidates[index].deposit else { return false }
            candidates[index].deposit = deposit
            return true
        }
        guard deposit >= 100_000_000 else { return false }
        if candidates.count == 32 {
            let smallest = candidates.map(\.deposit).min() ?? 0
            guard !isLate, deposit >= 2 * smallest else { return false }
            let displaced = candidates.last { $0.deposit == smallest }?.account
            candidates.removeAll { $0.account == displaced }
        }
        candidates.append((account, deposit))
        return true
    }

    mutating func withdraw(_ account: Address, isLate: Bool) -> Bool {
        guard !isLate, candidates.count < 32, candidates.contains(where: { $0.account == account })
        else { return false }
        candidates.removeAll { $0.account == account }
        return true
    }

    func refund(of candidate: Int) -> UInt64 {
        let deposit = candidates[candidate].deposit
        let forfeits = winners.isEmpty ? candidates.count == 32 : !hasMinimumShare(candidate)
        return forfeits ? deposit - deposit / 5 : deposit
    }

    // MARK: Counting

    func power(of voter: Address) -> UInt64 {
        delegations.reduce(stake[voter] ?? 0) { sum, entry in
            guard let weight = entry.value[voter], ballots[entry.key] == nil else { return sum }
            return sum + stake[entry.key, default: 0] * weight / 10_000
        }
    }

    func power(for choice: Choice) -> UInt64 {
        ballots.filter { $0.value == choice }.keys.map(power).reduce(0, +)
    }

    private func recount() -> [UInt64] {
        var votes = candidates.map { _ in UInt64(0) }
        for case (let voter, .split(let weights)) in ballots {
            let power = power(of: voter)
            var parts = weights.map { power * $0 / 10_000 }
            let largest = weights.firstIndex { $0 == weights.max() } ?? 0
            parts[largest] += power - parts.reduce(0, +)
            votes = zip(votes, parts).map(+)
        }
        return votes
    }

    var yes: UInt64 { votes.reduce(0, +) }

    func hasMinimumShare(_ candidate: Int) -> Bool {
        let weight = votes[candidate] * 4 * UInt64(seats)
        return version >= 6 ? 100 * weight >= rules.quorum * total : weight >= max(1, yes)
    }

    func hasQuota(_ candidate: Int) -> Bool { votes[candidate] * UInt64(seats + 1) > yes }

    /// Candidates with the minimum share whom fewer than `seats` others beat.
    var leaders: [Int] {
        votes.indices.filter { candidate in
            let ahead = votes.indices.count { (votes[$0], candidate) > (votes[candidate], $0) }
            return ahead < seats && hasMinimumShare(candidate)
        }
    }

    /// The leaders who remain after weak ones have been dropped for lack of a mandate.
    var survivors: [Int] {
        var rest = leaders.sorted { (votes[$0], $1) > (votes[$1], $0) }
        while !hasMandate(rest), let weakest = rest.last, version > 4 || !hasQuota(weakest) {
            rest.removeLast()
        }
        return rest
    }

    /// Why nobody would be seated.
    var obstacle: String? {
        let decided = yes + power(for: .no) + power(for: .veto)
        guard 100 * (decided + power(for: .abstain)) >= rules.quorum * total else {
            return "quorum"
        }
        guard 3 * power(for: .veto) <= decided else { return "veto" }
        guard rules.approval.denominator * yes > rules.approval.numerator * decided,
            100 * yes >= rules.minYes * total
        else { return "approval" }
        guard leaders.count >= threshold else { return "too few leaders" }
        return survivors.count >= threshold && hasMandate(survivors) ? nil : "mandate"
    }

    var winners: [Address] {
        obstacle == nil ? survivors.sorted().map { candidates[$0].account } : []
    }

    private var total: UInt64 { stake.values.reduce(0, +) }

    /// Tries every coalition that could pass a motion.
    private func hasMandate(_ members: [Int]) -> Bool {
        (0..<1 << members.count).filter { $0.nonzeroBitCount == threshold }.allSatisfy {
            bits in
            let held = members.indices.filter { bits >> $0 & 1 == 1 }.map { votes[members[$0]] }
            return 100 * held.reduce(0, +) >= rules.minYes * total
        }
    }
}
