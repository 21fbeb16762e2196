import Chain
import Cryptography
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct ApprovalModelTests {
    @Test func `counters and winners equal a recount after every ballot`() throws {
        var reached: Set<String> = []
        for seed in 1...scaled(45, full: 600) as ClosedRange<UInt64> {
            var run = try ApprovalRun(seed: seed)
            for _ in 0..<16 { try run.vote() }
            try run.close()
            reached.formUnion(run.reached)
        }
        let wanted: Set = [
            "changed ballot", "override", "no room", "smaller bid fits", "tie", "empty seat",
            "election executed", "election rejected", "round executed", "round rejected",
            "poll executed", "poll rejected",
        ]
        #expect(wanted.subtracting(reached) == [])
    }
}

/// One random election, round or poll, in which some voters have a representative.
private struct ApprovalRun {
    private let seed: Comment
    private let dice: Dice
    private let net: Mainnet
    private let id: ProposalID
    private let kind: String
    private let costs: [UInt64]
    private let capacity: UInt64
    private let least: Int
    /// Each has half of its delegator's votes.
    private let representatives: [Address: Address]
    private var answers: [Address: Recount.Answer] = [:]
    private(set) var reached: Set<String> = []

    init(seed: UInt64) throws {
        let dice = Dice(seed: seed)
        let count = dice.pick([3, 4, 6, 32])
        let delegations = Community.accounts[2...].filter { _ in dice.oneIn(3) }
            .map { ($0, dice.pick(Array(Community.accounts[..<2]))) }
        let world = try ElectionWorld { net in
            for (account, representative) in delegations {
                let list = [Representative(account: representative, weight: 5_000)]
                let actions = TopicGroup.allCases.map {
                    Action.representation(RepresentationAction(group: $0, representatives: list))
                }
                try #require(try net.attempt(all: actions, from: account) == "ok")
            }
        }
        let (ones, amounts) = (
            [UInt64](repeating: 1, count: count), (0..<count).map { _ in UInt64(1 + dice.below(5)) }
        )
        switch seed % 3 {
        case 0:
            try world.openVote(candidates: count)
            (id, kind, costs, capacity, least) = (world.id, "election", ones, 3, 2)
        case 1:
            id = try world.net.propose([.round(budget: 7, amounts)])
            (kind, costs, capacity, least) = ("round", amounts, 7, 1)
        default:
            id = try world.net.propose([.poll((0..<count).map { "\($0)" }, winners: 2)])
            (kind, costs, capacity, least) = ("poll", ones, 2, 1)
        }
        (self.seed, self.dice, net) = ("seed \(seed)", dice, world.net)
        representatives = Dictionary(uniqueKeysWithValues: delegations)
    }

    mutating func vote() throws {
        let voter = dice.pick(Community.accounts)
        let ticks = costs.indices.filter { _ in !dice.oneIn(4) }
        var answer =
            dice.oneIn(3) ? dice.pick([Recount.Answer.no, .abstain, .veto]) : .approve(Set(ticks))
        if answer == .approve([]) { answer = .no }
        let action =
            switch answer {
            case .approve: try net.view(id).ballot(approving: ticks)
            case .no: try net.ballot(on: id, BallotWeights(no: 10_000))
            case .abstain: try net.ballot(on: id, BallotWeights(abstain: 10_000))
            case .veto: try net.ballot(on: id, BallotWeights(veto: 10_000))
            }
        try net.send(action, from: voter)
        note("changed ballot", if: answers[voter] != nil)
        note(
            "override",
            if: answers[voter] == nil && representatives[voter].flatMap { answers[$0] } != nil)
        answers[voter] = answer == .veto && kind == "election" ? .no : answer

        let (vote, recount) = (try #require(try net.proposal(id).vote), recount)
        try #require(vote.approval?.options.map(\.votes) == costs.indices.map(recount.votes), seed)
        try #require(vote.winners == winners.sorted(), seed)
        try #require(vote.isPassing == !winners.isEmpty, seed)
    }

    mutating func close() throws {
        let (nominees, recount) = (ElectionWorld.nominees, recount)
        let before = nominees.map { net.tokens(of: $0) }
        let isExecuted = try net.skipToEnd(of: id) == .executed
        try #require(isExecuted == !winners.isEmpty, seed)
        try #require(try net.proposal(id).winners.map(Int.init) == winners.sorted(), seed)
        note("\(kind) \(isExecuted ? "executed" : "rejected")", if: true)
        for option in costs.indices {
            let paid = kind == "round" && winners.contains(option) ? costs[option] : 0
            try #require(net.tokens(of: nominees[option]) == before[option] + paid, seed)
        }
        guard let last = winners.last.map(recount.votes) else { return }
        let losers = costs.indices.filter { recount.passes($0) && !winners.contains($0) }
        note("no room", if: !losers.isEmpty)
        note("smaller bid fits", if: losers.contains { recount.votes(for: $0) > last })
        note("tie", if: losers.contains { recount.votes(for: $0) == last })
        guard kind == "election" else { return }
        note("empty seat", if: winners.count < 3)
        let board = CommitteeQueries.committee(CommitteeWorld.board, over: net.chain.state)
        #expect(board?.committee.roster.members == winners.sorted().map { nominees[$0] }, seed)
    }

    private var winners: [Int] { recount.winners(costs: costs, capacity: capacity, least: least) }

    private var recount: Recount {
        let stake = 100_000 * Community.token
        let ballots = Community.accounts.compactMap { account in
            answers[account].map { (stake, $0) }
                ?? representatives[account].flatMap { answers[$0] }.map { (stake / 2, $0) }
        }
        let thresholds =
            switch kind {
            case "election": Recount.Thresholds(quorum: (1, 5), approve: (3, 5), minYes: (8, 100))
            case "round": Recount.Thresholds(quorum: (15, 100), minYes: (3, 100))
            default: Recount.Thresholds(quorum: (15, 100))
            }
        return Recount(ballots: ballots, total: 12 * stake, thresholds: thresholds)
    }

    private mutating func note(_ situation: String, if occurred: Bool) {
        if occurred { reached.insert(situation) }
    }
}
