import Chain
import Cryptography
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Recounts from every holder's effective ballot, and finds strongest paths by trying all paths.
private struct RankedModel {
    enum Vote { case ranks([UInt8]), abstain, veto }

    let count: Int
    let powers: [UInt64]
    /// The representative of each holder.
    let lends: [Int: Int]
    var votes: [Int: Vote] = [:]

    func power(where fits: (Vote) -> Bool) -> UInt64 {
        powers.indices.filter { (votes[$0] ?? lends[$0].flatMap { votes[$0] }).map(fits) ?? false }
            .reduce(0) { $0 + powers[$1] }
    }

    func prefer(_ a: Int, _ b: Int) -> UInt64 {
        power { if case .ranks(let ranks) = $0 { ranks[a] < ranks[b] } else { false } }
    }

    /// By the thresholds of the spend-S track.
    func qualified(total: UInt64) -> [Int] {
        let (veto, turnout) = (
            power { if case .veto = $0 { true } else { false } }, power { _ in true }
        )
        return (0..<count).filter {
            let (yes, all) = (prefer($0, count), prefer($0, count) + prefer(count, $0) + veto)
            guard 100 * turnout >= 15 * total, 100 * yes >= 3 * total else { return false }
            return 2 * yes > all && 3 * veto <= all
        }
    }

    func winner(total: UInt64) -> Int? {
        let all = qualified(total: total)
        let margins = (0..<count).map { a in
            (0..<count).map { Int(prefer(a, $0)) - Int(prefer($0, a)) }
        }
        func strength(_ from: Int, _ to: Int, via: [Int]) -> Int {
            via.reduce(margins[from][to]) { best, next in
                guard margins[from][next] > best else { return best }
                return max(
                    best,
                    min(margins[from][next], strength(next, to, via: via.filter { $0 != next })))
            }
        }
        let unbeaten = all.filter { a in
            all.allSatisfy { b in
                let others = all.filter { $0 != a && $0 != b }
                return strength(a, b, via: others) >= strength(b, a, via: others)
            }
        }
        return unbeaten.max { (prefer($0, count), -$0) < (prefer($1, count), -$1) }
    }
}

@Suite struct RankedModelTests {
    @Test(arguments: 1...scaled(2, all: 7, full: 14) as ClosedRange<UInt64>)
    func `the running count equals a recount, and only its winner executes`(seed: UInt64) throws {
        let (net, dice, people) = (try Mainnet(age: 0), Dice(seed: seed), Community.accounts)
        // These holders use distinct pools: shares of one pool are summed before rounding.
        let lends = Dictionary(uniqueKeysWithValues: (2..<8).map { ($0, dice.below($0)) })
        for holder in 2..<8 {
            let list = [Representative(account: people[lends[holder] ?? 0], weight: 10_000)]
            try net.send(
                .representation(RepresentationAction(group: .treasury, representatives: list)),
                from: people[holder])
        }
        try net.wait(days: 15)
        let count = 2 + Int(seed % 7)
        let payees = (0..<count).map { GovernanceWorld.address(UInt8($0)) }
        let id = try net.submit(.of(payees.map { [.pay(900 * Community.token, to: $0)] }))
        #expect(try net.proposal(id).track == .spendSmall)
        let powers = try people.map {
            try #require(GovernanceQueries.weight(of: $0, on: id, over: net.chain.state)).own
        }
        var model = RankedModel(count: count, powers: powers, lends: lends)
        for _ in 0..<30 {
            let voter = dice.below(people.count)
            let choice: RankedModel.Vote =
                dice.oneIn(6)
                ? dice.pick([.abstain, .veto]) : .ranks(dice.ranking(of: count).ranks)
            switch choice {
            case .ranks(let ranks): try net.rank(ranks, on: id, by: [people[voter]])
            case .abstain: try net.vote(.allAbstain, on: id, by: [people[voter]])
            case .veto: try net.vote(.allVeto, on: id, by: [people[voter]])
            }
            model.votes[voter] = choice
            try compare(#require(try net.proposal(id).vote), with: model)
        }
        let winner = model.winner(total: try #require(try net.proposal(id).vote).totalPower)
        #expect(try (net.outcome(of: id) == .executed) == (winner != nil))
        #expect(payees.map { net.tokens(of: $0) } == (0..<count).map { $0 == winner ? 900 : 0 })
    }

    private func compare(_ vote: ProposalVote, with model: RankedModel) throws {
        let ranked = try #require(vote.ranked)
        for a in 0...model.count {
            for b in 0...model.count {
                try #require(ranked.matrix[a, over: b] == model.prefer(a, b))
            }
        }
        for option in 0..<model.count {
            let ranking = ranked.support(for: option) + ranked.opposition(to: option)
            #expect(ranking + vote.tally.abstain + vote.tally.veto == model.power { _ in true })
        }
        #expect(vote.qualifiedOptions == model.qualified(total: vote.totalPower))
        #expect(ranked.leader.map(Int.init) == model.winner(total: vote.totalPower))
        #expect(vote.isPassing == (ranked.leader != nil))
    }
}
