import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

// The attacks on oversight and its costs, and the attacks that version 6 closes.
extension AttackCostsTests {
    private static let oversightVersions = [Revision.five, .newest]
    private static let refusal = BallotWeights(no: 10_000)

    private func price(_ attack: String, _ budget: UInt64) throws -> UInt64 {
        try AttackPrices.figures(attack)[0] * budget / 100
    }

    /// These rows have one figure for each version.
    private func figure(_ attack: String, _ revision: Revision) throws -> UInt64 {
        try #require(AttackPrices.figures(attack).dropLast(revision == .five ? 1 : 0).last)
    }

    private func captured(stake: UInt64) throws -> ContestedBoard {
        try ContestedBoard(
            stake: stake, funds: 90_000,
            members: ContestedBoard.puppets + ContestedBoard.voters)
    }

    // MARK: Raids

    @Test(arguments: budgets)
    func `outvoting a suspension`(budget: UInt64) throws {
        let board = try captured(stake: price("Pay yourself against objectors", budget))
        let raid = try board.approve([.give(90_000)])
        let id = try board.net.propose([.suspending()])
        try board.net.vote(.allYes, on: id, by: ContestedBoard.voters)
        try board.net.send(board.net.ballot(on: id, BallotWeights(veto: 10_000)))
        try board.net.outcome(of: id)
        #expect(try (board.net.attempt(raid) == "ok") == (budget > 100))
    }

    @Test(arguments: budgets)
    func `raiding when too few holders object`(budget: UInt64) throws {
        let objectors = try AttackPrices.figures("Pay yourself unnoticed")[1] * budget / 100
        let board = try captured(stake: objectors)
        let raid = try board.approve([.give(90_000)])
        try board.net.send(board.net.ballot(on: board.net.propose([.suspending()])))
        try board.net.skip(days: 3)
        #expect(try board.net.attempt(raid) == (budget > 100 ? "motion.held" : "ok"))
    }

    @Test func `dividing the objectors with decoys`() throws {
        let figures = try AttackPrices.figures("Divide the objectors")
        let net = try captured(stake: 1_000).net
        var ids: [ProposalID] = []
        for _ in 0..<7 * 4 {
            let before = GovernanceQueries.lastProposal(over: net.chain.state)
            if try net.attempt(net.submission([.suspending()])) == "ok" {
                ids.append(before.advanced(by: 1))
            }
            try net.wait(hours: 6)
        }
        #expect(UInt64(ids.count) == 7 * figures[0])
        try net.outcome(of: ids[0])
        let deposit = try net.proposal(ids[0]).deposit
        #expect(
            [deposit.sum, deposit.sum.subtracting(deposit.escrowed)]
                == figures[1...].map(Amount.whole))
    }

    @Test func `an individual manager does not wait`() throws {
        let net = try CommitteeWorld.overseen().net
        let tokens = try price("Take a budget that you manage", 100)
        try net.enactQuickly(.budgeting(tokens, for: Mainnet.alice))
        let funds = AssetBalance(amount: .whole(tokens))
        try net.send(
            .community(.payFromStream(StreamID(1), to: Mainnet.bob, funds, paidBefore: nil)))
    }

    // MARK: Costs for an honest committee

    @Test(arguments: budgets)
    func `holding an honest payment`(budget: UInt64) throws {
        let figures = try AttackPrices.figures("Hold an honest")
        let board = try ContestedBoard(stake: figures[0] * budget / 100, funds: 90_000)
        let (net, payment) = (board.net, try board.approve([.give(1)]))
        let start = net.now
        try net.wait(hours: 71)
        let id = try net.propose([.suspending()])
        try net.send(net.ballot(on: id))
        try net.vote(Self.refusal, on: id, by: ContestedBoard.voters)
        try net.wait(hours: 1)
        for _ in 0..<20 {
            if try net.attempt(payment, from: board.members[0]) == "ok" { break }
            try net.wait(days: 1)
        }
        let days = (net.now.value - start.value) / Milliseconds.day
        #expect(days == (budget > 100 ? figures[1] : 3))
    }

    @Test(arguments: budgets)
    func `restarting an honest payment's wait`(budget: UInt64) throws {
        let figures = try AttackPrices.figures("Make it wait again")
        let board = try ContestedBoard(stake: figures[0] * budget / 100, funds: 90_000)
        let (net, payment) = (board.net, try board.approve([.give(1)]))
        let id = try net.propose([.suspending()])
        try net.send(net.ballot(on: id))
        try net.wait(days: 4)
        if budget > 100 { try net.outcome(of: id) }
        let code = try net.attempt(payment, from: board.members[0])
        #expect(code == (budget > 100 ? "motion.needs_wait" : "ok"))
        try net.outcome(of: id)
        let deposit = try net.proposal(id).deposit
        #expect(deposit.sum.subtracting(deposit.escrowed) == .whole(figures[1]))
    }

    @Test(arguments: budgets)
    func `suspending a committee unopposed`(budget: UInt64) throws {
        let figures = try AttackPrices.figures("Suspend a committee")
        let board = try ContestedBoard(stake: figures[0] * budget / 100, term: 0)
        let id = try board.net.propose([.suspending()])
        try board.net.send(board.net.ballot(on: id))
        try board.net.outcome(of: id)
        let view = CommitteeQueries.committee(ContestedBoard.address, over: board.net.chain.state)
        let end = board.net.now.advanced(by: figures[1] * Milliseconds.day)
        #expect(view?.oversight?.suspendedUntil == (budget > 100 ? end : nil))
    }

    @Test func `an elected committee misses a fast vote`() throws {
        let board = try ContestedBoard(stake: 1_000)
        let id = try board.net.propose([.pause(ModulePause(module: .staking, duration: 1_000_000))])
        let ballot = try board.approve([board.net.ballot(on: id)])
        try board.net.wait(days: price("Let a *fast* vote", 100))
        #expect(try board.net.attempt(ballot, from: board.members[0]) == "gov.not_voting")
    }

    @Test func `a resignation voids waiting payments`() throws {
        let board = try ContestedBoard(stake: 1_000, funds: 90_000)
        let payment = try board.approve([.give(1)])
        try board.net.wait(days: price("Resign just before", 100))
        try board.net.send(
            .committee(.resign(committee: ContestedBoard.address)), from: board.members[4])
        #expect(try board.net.attempt(payment, from: board.members[0]) == "motion.not_open")
    }

    @Test(arguments: budgets)
    func `expiring an election with a seating`(budget: UInt64) throws {
        let board = try ContestedBoard(stake: price("Make an election expire", budget))
        let net = board.net
        try net.send(
            net.ballot(on: net.propose([.appointing(Roster(board.members, threshold: 3))])))
        let election = try board.holdElection(favourites: 5)
        #expect(try net.outcome(of: election) == (budget > 100 ? .expired : .executed))
    }

    // MARK: Closed by version 6

    /// The appointment changes two of five members, which version 5 takes for filling a vacancy.
    @Test(arguments: oversightVersions)
    func `electing away a newly appointed board`(revision: Revision) throws {
        let board = try ContestedBoard(stake: 90_000, funds: 90_000, revision: revision)
        let members = Array(Community.operators.suffix(4)) + [Community.members[5]]
        try board.net.enactQuickly(
            .appointing(Roster(members, threshold: 3), term: 730 * Milliseconds.day))
        let id = try board.holdElection(favourites: 2)
        try board.net.send(board.ballot(in: id, for: board.slate))
        try board.finish(id, alice: .allYes)
        let seats = board.members.count(where: board.slate.contains)
        #expect(try seats == figure("Win an election just after", revision))
    }

    @Test(arguments: oversightVersions)
    func `streaming dust to a board during an election`(revision: Revision) throws {
        let board = try ContestedBoard(stake: 1_000, funds: 0, revision: revision)
        let net = board.net
        let create = TokenAction.create(
            name: "Dust", Asset(symbol: "dust", decimals: 0), minter: nil, supply: Amount(1_000))
        try net.send(.token(create))
        try net.send(
            .transfer(to: ModuleAccounts.treasury, asset: AssetID(1), amount: Amount(1_000)))
        let dust = Decision.community(
            .budget(
                manager: ContestedBoard.address, AssetBalance(asset: AssetID(1), amount: Amount(1)),
                over: 0, lifetime: 365 * Milliseconds.day))
        for _ in 0..<2 { _ = try net.approve(dust) }
        let failures = try net.outcome(of: board.holdElection(favourites: 5)) == .executed ? 0 : 1
        #expect(try failures == figure("Stream two worthless", revision))
    }

    @Test(arguments: oversightVersions)
    func `returning through a vacancy`(revision: Revision) throws {
        let kept = Array(Community.operators.prefix(3))
        let board = try ContestedBoard(
            stake: 1_000, members: kept + [Mainnet.alice], revision: revision)
        let net = board.net
        let removal = try net.approve(
            .appointing(Roster(kept + [Community.operators[3]], threshold: 3)))
        try net.wait(days: 1)
        let vacancy = try net.approve(
            .appointing(Roster(board.members + [Community.operators[4]], threshold: 3)))
        for id in [removal, vacancy] { try net.outcome(of: id) }
        let seats = board.members.count { $0 == Mainnet.alice }
        #expect(try seats == figure("Fill an empty seat during", revision))
    }

    /// Voters who see the actual winners reject them.
    @Test(arguments: oversightVersions)
    func `displacing a third favourite`(revision: Revision) throws {
        let board = try ContestedBoard(stake: 22_000, funds: 200_000, revision: revision)
        let (net, people) = (board.net, Array(Community.operators.prefix(3)))
        let id = try board.callElection(people + [Mainnet.alice])
        try net.wait(hours: 25)
        let ballot = try board.ballot(in: id, for: people, weights: [6_000, 3_400, 600])
        for voter in people { try net.send(ballot, from: voter) }
        try net.send(board.ballot(in: id, for: [Mainnet.alice]))
        try board.finish(id, honest: Self.refusal, alice: .allYes)
        let seats = board.members.count { $0 == Mainnet.alice }
        #expect(try seats == figure("Displace an unevenly backed", revision))
    }
}
