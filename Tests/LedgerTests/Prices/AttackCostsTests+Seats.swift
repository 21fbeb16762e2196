import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

// The attacks that version 5 closes. Version 4 shows that each is a real one.
extension AttackCostsTests {
    private static let committeeVersions = [Revision.four, .five]

    /// These rows end with one figure for each version.
    private func result(of attack: String, _ revision: Revision) throws -> UInt64 {
        try #require(AttackPrices.figures(attack).dropLast(revision == .four ? 1 : 0).last)
    }

    @Test(arguments: committeeVersions, budgets)
    func `outnumbering appointed members`(revision: Revision, budget: UInt64) throws {
        let stake = try result(of: "Call an election for 11 seats", revision) * budget / 100
        var board = try ContestedBoard(stake: stake, funds: 90_000, revision: revision)
        try board.appointMembers()
        board.plan = ElectionPlan(name: "board", seats: 11, threshold: 6)
        try contest(board, favourites: 5)
        #expect(board.isCaptured == (budget > 100))
    }

    @Test(arguments: committeeVersions, budgets)
    func `cutting a committee to one seat`(revision: Revision, budget: UInt64) throws {
        let stake = try result(of: "Cut an unfunded committee", revision) * budget / 100
        var board = try ContestedBoard(stake: stake, funds: 0, revision: revision)
        board.plan = ElectionPlan(name: "board", seats: 1, threshold: 1)
        let id = try board.holdElection(favourites: 1)
        try board.net.send(
            board.ballot(in: id, for: [Community.operators[1]]), from: ContestedBoard.voters[1])
        try board.net.send(board.ballot(in: id, for: board.slate))
        try board.net.outcome(of: id)
        #expect(board.isCaptured == (budget > 100))
    }

    @Test(arguments: budgets)
    func `opening an appointed committee to ordinary elections`(budget: UInt64) throws {
        let stake = try AttackPrices.figures("Help the appointed members")[0] * budget / 100
        let board = try ContestedBoard(stake: stake, funds: 90_000, revision: .five)
        try board.appointMembers()
        let id = try board.holdElection(favourites: 5)
        try board.net.send(board.ballot(in: id, for: board.members))
        try board.net.outcome(of: id)
        try contest(board, favourites: 5)
        #expect(board.isCaptured == (budget > 100))
    }

    @Test(arguments: budgets)
    func `winning a blocking seat in a restructuring`(budget: UInt64) throws {
        let stake = try AttackPrices.figures("Stand alone in a restructuring")[0] * budget / 100
        let board = try ContestedBoard(stake: stake, funds: 90_000, revision: .five)
        try board.appointMembers()
        let id = try board.holdElection(favourites: 2)
        try board.net.send(board.ballot(in: id, for: [Mainnet.alice]))
        try board.net.outcome(of: id)
        #expect((board.members == ContestedBoard.voters + [Mainnet.alice]) == (budget > 100))
    }

    @Test(arguments: committeeVersions)
    func `reopening an older appointment`(revision: Revision) throws {
        let board = try ContestedBoard(stake: 100_000, revision: revision)
        let (net, kept) = (board.net, Array(board.members.prefix(4)))
        let older = try net.approve(.appointing(Roster(kept + [Mainnet.alice], threshold: 3)))
        let newer = try net.approve(.appointing(Roster(kept, threshold: 3)))
        try net.wait(for: older, toLeave: .voting)
        try net.wait(days: 1)
        try net.petition(.reopen, older, signers: 1)
        for id in [newer, older] { try net.outcome(of: id) }
        let count = board.members.count { $0 == Mainnet.alice }
        #expect(try count == result(of: "Reopen an older appointment", revision))
    }

    @Test(arguments: committeeVersions)
    func `delaying a renewal until an election overtakes it`(revision: Revision) throws {
        let board = try ContestedBoard(stake: 100_000, revision: revision)
        let (net, day) = (board.net, Milliseconds.day)
        try board.appointMembers(term: 92 * day)
        let renewal = try net.approve(
            .appointing(Roster(board.members, threshold: 3), term: 730 * day))
        try net.wait(days: 2)
        let election = try board.holdElection(favourites: 2)
        try #require(try net.proposal(election).track == .people)
        try net.send(board.ballot(in: election, for: board.slate))
        try net.wait(for: renewal, toLeave: .voting)
        try net.petition(.reopen, renewal, signers: 1)
        try net.outcome(of: election)
        let seats = board.members.count(where: board.slate.contains)
        #expect(try seats == result(of: "Delay a renewal", revision))
        #expect(try net.outcome(of: renewal) == .executed)
    }

    @Test func `delaying a seating with a decoy appointment`() throws {
        let figures = try AttackPrices.figures("Delay the seating")
        var board = try ContestedBoard(stake: 1_000, funds: 200_000, revision: .five)
        board.plan = ElectionPlan(name: "council", seats: 5, threshold: 3)
        let net = board.net
        let decoy = try net.propose([.appointing(), .appointing(as: "council")])
        let election = try board.holdElection(favourites: 5)
        try net.wait(for: election, toLeave: .voting)
        let due = try #require(try net.proposal(election).eta)
        #expect(try net.outcome(of: election) == .executed)
        // The decoy opened a day earlier than it had to.
        let days = (net.now.value - due.value + Milliseconds.day / 2) / Milliseconds.day
        #expect(days + 1 == figures[1])
        let deposit = try net.proposal(decoy).deposit
        #expect(deposit.sum.subtracting(deposit.escrowed) == .whole(figures[0]))
    }

    @Test(arguments: budgets)
    func `streaming to a committee during its first election`(budget: UInt64) throws {
        let stake = try AttackPrices.figures("Make a new committee's")[0] * budget / 100
        var board = try ContestedBoard(stake: stake)
        board.plan = ElectionPlan(name: "council", seats: 5, threshold: 3)
        let plan = VestingPlan(
            recipient: Committee.address(electedAs: "council"), amount: .whole(1), cliff: 0,
            over: Milliseconds.day)
        let stream = try board.net.propose([.community(.vesting(plan))])
        try board.net.send(board.net.ballot(on: stream))
        let election = try board.holdElection(favourites: 5)
        #expect(try board.net.outcome(of: election) == (budget > 100 ? .expired : .executed))
    }

    @Test(arguments: committeeVersions)
    func `filling a vacancy during an election`(revision: Revision) throws {
        let board = try ContestedBoard(stake: 1_000, revision: revision)
        let (net, winners) = (board.net, Array(Community.members.suffix(5)))
        let election = try board.callElection(winners)
        try net.wait(hours: 25)
        for voter in Community.operators {
            try net.send(board.ballot(in: election, for: winners), from: voter)
        }
        let roster = Roster(board.members.dropLast() + [Mainnet.alice], threshold: 3)
        let vacancy = try net.approve(.appointing(roster))
        #expect(try net.outcome(of: election) == .executed)
        try net.outcome(of: vacancy)
        let unseated = winners.count { !board.members.contains($0) }
        #expect(try unseated == result(of: "Fill a vacancy", revision))
    }

    @Test(arguments: committeeVersions)
    func `vetoing the winners with a condition`(revision: Revision) throws {
        let board = try ContestedBoard(stake: 1_000, revision: revision)
        let (net, winners) = (board.net, Array(Community.members.suffix(5)))
        // True when the vote opens, and false when the timelock ends.
        let limit = net.chain.head.height.advanced(by: 200)
        let id = try board.callElection(winners, conditions: [.heightAtMost(limit)])
        try net.wait(hours: 25)
        for voter in Community.operators {
            try net.send(board.ballot(in: id, for: winners), from: voter)
        }
        try net.outcome(of: id)
        let unseated = winners.count { !board.members.contains($0) }
        #expect(try unseated == result(of: "Attach a condition", revision))
    }

    /// A fourth leader gets a full quota, and the weakest three then lack the mandate.
    @Test(arguments: committeeVersions)
    func `defeating an election with a small Yes ballot`(revision: Revision) throws {
        let board = try ContestedBoard(stake: 14_000, funds: 200_000, revision: revision)
        let (net, people) = (board.net, Array(Community.operators.prefix(5)))
        let id = try board.callElection(people)
        try net.wait(hours: 25)
        let ballot = try board.ballot(
            in: id, for: people, weights: [3_200, 2_800, 1_800, 1_100, 1_100])
        for voter in people.prefix(2) { try net.send(ballot, from: voter) }
        try net.send(net.ballot(on: id, BallotWeights(abstain: 10_000)), from: people[2])
        try net.send(board.ballot(in: id, for: [people[3]]))
        let failures = try net.outcome(of: id) == .executed ? 0 : 1
        #expect(try failures == result(of: "Give a weak leader", revision))
    }

    @Test(arguments: committeeVersions)
    func `resigning during a funding vote`(revision: Revision) throws {
        let world = try CommitteeWorld(
            Roster([Mainnet.alice, Mainnet.bob], threshold: 2), tokens: 0, revision: revision)
        let payment = TreasuryPayment(
            recipient: world.address, asset: .native, amount: .whole(50_000))
        let id = try world.net.approve(.spend(TreasurySpend(payments: [payment])))
        _ = try world.net.attempt(.committee(.resign(committee: world.address)))
        #expect(try world.net.skipToEnd(of: id) == .executed)
        let lost = world.committee?.isFrozen == true ? world.net.tokens(of: world.address) : 0
        #expect(try lost == result(of: "Resign from", revision))
    }

    @Test(arguments: committeeVersions)
    func `vesting before the first seating`(revision: Revision) throws {
        let net = try Mainnet(revision)
        let plan = VestingPlan(
            recipient: CommitteeWorld.board, amount: .whole(900), cliff: 0, over: Milliseconds.day)
        try net.enactQuickly(.community(.vesting(plan)))
        var lost: UInt64 = 900
        if try net.chain.simulate(
            net.chain.transaction([net.submission([.appointing()])], from: Mainnet.alice)
        ).failure == nil {
            try net.enactQuickly(.appointing())
            let content = MotionContent(
                committee: CommitteeWorld.board, title: "t", actions: [.claimStream(StreamID(1))])
            try net.send(.committee(.open(content, lifetime: Milliseconds.day)))
            for action in [CommitteeAction.approve, CommitteeAction.execute] {
                try net.send(.committee(action(MotionID(1), content.hash)), from: Mainnet.bob)
            }
            lost -= net.tokens(of: CommitteeWorld.board)
        }
        #expect(try lost == result(of: "Vest 900", revision))
    }
}
