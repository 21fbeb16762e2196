import Chain
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Plays random motions, suspensions, seatings and delays on a chain and on the model.
@Suite struct OversightModelTests {
    @Test func `the ledger agrees with the model on every motion`() throws {
        var seen: Set<String> = []
        let expected: Set = [
            "ok", "closed", "committee.suspended", "motion.held", "motion.waiting",
            "motion.needs_wait", "motion.below_threshold",
        ]
        for seed in 0..<UInt64(60) where seed < scaled(4, all: 6, full: 60) || seen != expected {
            let game = try OversightGame(seed: seed)
            for _ in 0..<300 { try game.play() }
            try game.audit()
            seen.formUnion(game.codes)
        }
        #expect(seen == expected)
    }

    @Test(arguments: Revision.allCases.filter { $0.overseesCommittees && !$0.isDraft })
    func `oversight keeps the state roots of each released version`(revision: Revision) throws {
        let roots = try (0..<2).map { (seed: UInt64) in
            let game = try OversightGame(seed: seed, revision: revision)
            for _ in 0..<300 { try game.play() }
            return game.root.hex
        }
        #expect(roots == Self.recordedRoots[revision])
    }

    private static let recordedRoots: [Revision: [String]] = [
        .six: [
            "dd75fda4a9ed4072ac169b32d85f6a2fe57a5dab5e53b1b64ed0c9a05ab2be87",
            "1f51ea1c4f779bb35855bded9d4ef968cddc7d1385e37b65555fec19f685760c",
        ]
    ]
}

private final class OversightGame {
    private let world: CommitteeWorld
    private let dice: Dice
    private let seed: UInt64
    private var model = OversightModel(delay: 3 * Milliseconds.day)
    private var motions: [MotionID] = []
    private(set) var codes: Set<String> = []

    private var net: Mainnet { world.net }
    /// The model has only the newest rules.
    private var isNewest: Bool { net.chain.genesis.revision == .newest }
    var root: Digest { net.chain.state.root }

    init(seed: UInt64, revision: Revision = .newest) throws {
        (world, dice, self.seed) = (try .overseen(revision: revision), Dice(seed: seed), seed)
    }

    func audit() throws {
        try net.chain.audit()
        try net.chain.auditRecords()
    }

    func play() throws {
        let (member, id) = (dice.below(3), dice.pick(Array(motions.suffix(3)) + [MotionID(1)]))
        switch dice.below(40) {
        case 0..<4:
            let next = CommitteeQueries.lastMotion(over: net.chain.state).advanced(by: 1)
            guard (world.committee?.queue.count ?? 0) < 16 else { return }
            let code = try act(world.opening([.give(1)]), by: member)
            check(code, model.open(next.value, by: member, now: net.now.value))
            if code == "ok" { motions.append(next) }
        case 4..<13:
            let approves = !dice.oneIn(8)
            let code = try act(world.vote(id, approves: approves), by: member)
            check(
                code, model.vote(on: id.value, by: member, approves: approves, now: net.now.value))
        case 13..<20:
            let code = try act(world.execution(id), by: member)
            check(code, model.execute(id.value, now: net.now.value))
        case 20..<22: try block([(Mainnet.alice, net.submission([.suspending()]))])
        case 22..<27: try voteOnSuspension()
        case 27 where dice.oneIn(2):
            let days: UInt64 = dice.pick([isNewest ? 2 : 0, 1, 5])
            try pass(
                dice.oneIn(2)
                    ? .appointing() : .setting(.committeeDelay, to: days * Milliseconds.day))
        default: try block([], hours: dice.pick([6, 24, 24, 48]))
        }
    }

    private func check(_ code: String, _ expected: String) {
        guard isNewest else { return }
        let isClosed = ["motion.not_open", "motion.unknown"].contains(code)
        #expect((isClosed ? "closed" : code) == expected, "seed \(seed), \(net.chain.head.height)")
        codes.insert(expected)
    }

    private func act(_ action: Action, by member: Int) throws -> String {
        model.delay = net.chain.parameters.committeeDelay
        return try #require(try block([(Community.members[member], action)]).first).status.code
    }

    /// A fifth of one voter is below the objection share, and two such ballots are above it.
    private func voteOnSuspension() throws {
        guard !model.openSuspensions.isEmpty else { return }
        let number = dice.pick(model.openSuspensions)
        let id = ProposalID(number)
        let weights = dice.pick([
            BallotWeights(yes: 2_000, no: 8_000), BallotWeights(yes: 6_000, no: 4_000), .allYes,
            BallotWeights(veto: 10_000),
        ])
        try block([(dice.pick(Community.operators), net.ballot(on: id, weights))])
        guard let vote = try net.proposal(id).vote, try !net.proposal(id).status.isFinal else {
            return
        }
        model.count(yes: vote.tally.yes, of: vote.totalPower, on: number, now: net.now.value)
    }

    private func pass(_ decision: Decision) throws {
        try block([(Mainnet.alice, net.submission([decision]))])
        let id = GovernanceQueries.lastProposal(over: net.chain.state)
        try block([])
        try block(Community.accounts.map { ($0, try net.ballot(on: id)) })
    }

    /// Tells the model what the block's steps did, in their order. A suspension opens in its
    /// transaction, after the steps.
    @discardableResult
    private func block(_ moves: [(Address, Action)], hours: UInt64 = 0) throws -> [Receipt] {
        let signed = moves.map { net.chain.signed(net.chain.transaction([$1], from: $0)) }
        let executed = try net.chain.append(signed, after: max(hours * Milliseconds.hour, 1_000))
        let now = net.now.value
        for event in executed.execution.blockEvents + executed.execution.receipts.flatMap(\.events)
        {
            if case .committee(.membersChanged) = event { model.seat() }
            guard case .governance(.statusChanged(let id, let status)) = event,
                try net.proposal(id).isSuspension
            else { continue }
            if status == .voting, !model.openSuspensions.contains(id.value) {
                model.openSuspension(id.value, now: now)
            } else if status.isFinal {
                let passed = status != .rejected
                let tally = try net.proposal(id).vote?.tally ?? .zero
                let takesEffect = model.endSuspension(
                    id.value, passed: passed, hasMajority: tally.yes > tally.no, now: now)
                #expect(status == (takesEffect ? .executed : passed ? .expired : .rejected))
            }
        }
        return executed.execution.receipts
    }
}
