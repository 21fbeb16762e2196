import Chain
import Cryptography
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// A seeded search for attacks on the treasury and on a board (<doc:AttackCosts#Method>).
@Suite struct SearchTests {
    private static let seedCount = scaled(
        32, all: 100, full: 1_000, variable: "ALTHING_SEARCH_SEEDS")

    /// The halves run in parallel.
    @Test(arguments: [0, 1] as [UInt64])
    func `an attacker with a fifth of the stake breaks no promise`(half: UInt64) throws {
        var (kept, drawn) = (Set<Finding.Outcome>(), Set<ActionType>())
        for seed in half * Self.seedCount / 2..<(half + 1) * Self.seedCount / 2 {
            let search = try Search(.newest, seed: seed)
            #expect(search.outcomes.findings == [], "seed \(seed)")
            kept.formUnion(search.outcomes.kept.keys)
            drawn.formUnion(search.attacker.drawn)
        }
        #expect(kept == [.latePayment, .lateRecall, .lateEmergencyVote, .cheapWinner])
        #expect(drawn == Set(ActionType.ofAccounts))
    }

    /// This tests the search itself.
    @Test(.slow) func `it finds the weaknesses of version 6`() throws {
        var missing: [String: (Finding) -> Bool] = [
            "an early suspension chooses its voters": {
                $0.isEarly && $0.outcome == .latePayment && $0.suspensions < 10
            },
            "suspensions exhaust the holders": {
                !$0.isEarly && $0.outcome == .latePayment && $0.suspensions > 50
            },
            "suspensions delay an emergency vote": {
                $0.outcome == .lateEmergencyVote && $0.suspensions > 0
            },
            "a board's stake defeats its recall": {
                $0.outcome == .lateRecall && $0.opposition > 260_000
            },
            "tokens are lost": { $0.outcome == .lostTokens },
        ]
        for seed in 0..<UInt64(400) where !missing.isEmpty {
            let findings = try Search(.six, seed: seed).outcomes.findings
            missing = missing.filter { !findings.contains(where: $0.value) }
        }
        #expect(missing.keys.sorted() == [])
    }
}

/// One run. The seed chooses the board, the chain's age when the attacker begins, and whether the
/// chain reaches the searched version by an upgrade.
private struct Search {
    private static let day = Milliseconds.day

    let attacker: Attacker
    private let net: SearchChain
    private let holders: Holders
    private let dice: Dice

    var outcomes: Outcomes { net.outcomes }

    init(_ revision: Revision, seed: UInt64) throws {
        dice = Dice(seed: seed)
        let isUpgraded = revision > .six && seed % 4 == 3
        net = try SearchChain(
            isUpgraded ? .six : revision, puppetSeats: dice.pick([0, 2, 3, 3]),
            delay: isUpgraded && dice.oneIn(2) ? 0 : 3)
        (holders, attacker) = (Holders(net, dice: dice), Attacker(net, dice: dice))
        if !isUpgraded { outcomes.since = .genesis }
        try run(
            revision, seed: seed, quietDays: dice.pick([0, 0, 0, 13, 16, 30]),
            days: isUpgraded ? 110 : 70)
        try net.chain.audit()
        try net.chain.auditRecords()
    }

    private func run(_ revision: Revision, seed: UInt64, quietDays: UInt64, days: UInt64) throws {
        let launch = net.now
        func day(_ number: UInt64) -> Timestamp { launch.advanced(by: number * Self.day) }
        // Members join during the first week; the attacker is the quickest.
        var joiners = SearchChain.stakes.map { stake in
            (
                stake,
                time: stake.owner == SearchChain.puppets[0] ? launch : day(UInt64(dice.below(6)))
            )
        }
        var restart = dice.oneIn(3) ? day(1 + dice.next() % days) : nil
        var nextUpgradeVote = launch
        // A petition and long epochs can delay the upgrade by months.
        while net.now < day(outcomes.since == nil ? 365 : quietDays + days) {
            for ((owner, tokens), time) in joiners where time <= net.now {
                let stakes = Community.operators.prefix(5).map {
                    Action.staking(.delegate(validator: $0, amount: .whole(tokens / 5)))
                }
                try #require(try net.send(stakes, from: owner))
            }
            joiners.removeAll { Staking.bonded(of: $0.0.owner, in: State(over: net.state)) > .zero }
            if net.now >= day(quietDays), let turn = attacker.nextTurn(before: holders.nextLook) {
                try attacker.play(at: turn)
                continue
            }
            try holders.look()
            // A snapshot is as coarse as the epochs. Long ones would leave out a holder who joined.
            for _ in 0..<(net.now < day(max(quietDays, 8)) ? 8 : 0) { try net.append([]) }
            // Under version 6, the attacker can delay the vote past the ballots, and then veto it.
            if net.revision < revision, net.now >= nextUpgradeVote, !net.isInOpeningDelay {
                try holders.pass(.upgrade(UpgradePlan(name: "next", version: revision.version)))
                nextUpgradeVote = net.now.advanced(by: 70 * Self.day)
            }
            if let time = restart, net.now >= time {
                try net.restart()
                restart = nil
            }
            noteUpgrade(to: revision)
        }
        try #require(outcomes.since != nil, "seed \(seed): the upgrade did not finish")
    }

    /// What began under the earlier version may still have its effect.
    private func noteUpgrade(to revision: Revision) {
        guard outcomes.since == nil, net.revision == revision else { return }
        outcomes.since = net.chain.head.height
    }
}
