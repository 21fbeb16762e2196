import Chain
import Cryptography
import Testing

@testable import Ledger
@testable import LedgerFixtures

extension AttackCostsTests {
    /// A column of the capture table, and genesis funds that put the board on its track.
    private static let boards: [(column: Int, funds: UInt64)] = [(0, 1), (1, 90_000), (2, 200_000)]

    private func board(_ attack: String, _ budget: UInt64, column: Int = 0, funds: UInt64 = 1)
        throws -> ContestedBoard
    {
        try ContestedBoard(stake: AttackPrices.figures(attack)[column] * budget / 100, funds: funds)
    }

    private func boardBudget(_ tokens: UInt64) -> Decision {
        .community(
            .budget(
                manager: ContestedBoard.address, AssetBalance(amount: .whole(tokens)), over: 0,
                lifetime: 365 * Milliseconds.day))
    }

    private func attemptTakeover(on net: Mainnet) throws {
        let id = try net.propose([ContestedBoard.takeover])
        try net.vote(.allYes, on: id, by: [Mainnet.alice])
        try net.outcome(of: id)
    }

    @Test(arguments: boards, budgets)
    func `appointing a committee`(row: (column: Int, funds: UInt64), budget: UInt64) throws {
        let board = try board("Appoint your own", budget, column: row.column, funds: row.funds)
        try attemptTakeover(on: board.net)
        #expect(board.isCaptured == (budget > 100))
    }

    @Test(arguments: [Revision.five, .newest], budgets)
    func `capturing a committee with two medium budgets`(revision: Revision, budget: UInt64) throws
    {
        let figures = try AttackPrices.figures("Appoint your own members to a committee with two")
        let stake = figures[revision == .five ? 0 : 1] * budget / 100
        let board = try ContestedBoard(stake: stake, revision: revision)
        for id in try (0..<2).map({ _ in try board.net.approve(boardBudget(9_000)) }) {
            #expect(try board.net.outcome(of: id) == .executed)
        }
        try attemptTakeover(on: board.net)
        #expect(board.isCaptured == (budget > 100))
    }

    @Test(arguments: budgets)
    func `a takeover during the funding vote stops the budget`(budget: UInt64) throws {
        let board = try board("Stop a committee's first", budget)
        let funding = try board.net.approve(boardBudget(90_000))
        try attemptTakeover(on: board.net)
        #expect(board.isCaptured == (budget > 100))
        #expect(try board.net.outcome(of: funding) == (budget > 100 ? .failed : .executed))
    }

    /// The honest voters tick only two names, so that their own list cannot win.
    @Test(arguments: boards, budgets)
    func `winning an election`(row: (column: Int, funds: UInt64), budget: UInt64) throws {
        let board = try board(
            "Win an election against", budget, column: row.column, funds: row.funds)
        try contest(board, favourites: 2)
        #expect(board.isCaptured == (budget > 100))
    }

    @Test(arguments: budgets)
    func `winning an election that only version 6 makes cheap`(budget: UInt64) throws {
        let stake = try AttackPrices.figures("Win three seats against two")[0] * budget / 100
        let board = try ContestedBoard(stake: stake, revision: .six)
        try contest(board, favourites: 2)
        #expect(board.isCaptured == (budget > 100))
    }

    @Test(arguments: budgets)
    func `overturning an election of version 6`(budget: UInt64) throws {
        let stake = try AttackPrices.figures("Overturn an election")[0] * budget / 100
        let board = try ContestedBoard(stake: stake, revision: .six)
        let id = try board.holdElection(favourites: 5)
        try board.net.demandRatification(of: id, by: Mainnet.alice)
        let outcome = try board.finish(id, alice: BallotWeights(no: 10_000))
        #expect(outcome == (budget > 100 ? .rejected : .executed))
    }

    @Test(arguments: budgets)
    func `winning a bid that the other voters ignore`(budget: UInt64) throws {
        let net = try board("Win a bid", budget).net
        let payees = [Community.newcomers[0], Community.newcomers[1]]
        let id = try net.propose([.round(budget: 900, [400, 400], to: payees)])
        for voter in ContestedBoard.voters {
            try net.send(net.view(id).ballot(approving: [0]), from: voter)
        }
        try net.send(net.view(id).ballot(approving: [0, 1]))
        #expect(try net.outcome(of: id) == .executed)
        #expect(net.tokens(of: payees[1]) == (budget > 100 ? 400 : 0))
    }

    func contest(_ board: ContestedBoard, favourites: Int) throws {
        let id = try board.holdElection(favourites: favourites)
        try board.net.send(board.ballot(in: id, for: board.slate))
        try board.net.outcome(of: id)
    }

    @Test(arguments: budgets)
    func `defeating an election`(budget: UInt64) throws {
        let board = try board("Defeat an election", budget)
        let id = try board.holdElection(favourites: 5)
        try board.net.vote(BallotWeights(veto: 10_000), on: id, by: [Mainnet.alice])
        #expect(try board.net.outcome(of: id) == (budget > 100 ? .rejected : .executed))
    }

    @Test func `a tie cannot use up an election's last extension`() throws {
        let board = try ContestedBoard(stake: 1_000)
        let (net, people) = (board.net, Community.operators)
        let id = try board.holdElection(favourites: 5)
        // The last seat goes to the earlier of two candidates with equal votes.
        for voter in ContestedBoard.voters {
            try net.send(board.ballot(in: id, for: people), from: voter)
        }
        func vote() throws -> ProposalVote { try #require(net.proposal(id).vote) }
        // Each flip comes just before the end.
        for flip in 0..<6 {
            while try net.now.advanced(by: Milliseconds.hour) < vote().end {
                try net.wait(hours: 1)
            }
            try net.send(board.ballot(in: id, for: people[..<4] + [people[5 - flip % 2]]))
        }
        #expect(
            try vote().finalists?.map(Int.init) == vote().approvedOptions
                && vote().winners == [0, 1, 2, 3, 4])
        // A last-minute No that defeats the election still leaves time to respond.
        try net.vote(BallotWeights(no: 10_000), on: id, by: people[2..<4])
        #expect(try !vote().isPassing && vote().end == net.now.advanced(by: vote().row.confirm))
    }

    @Test(arguments: budgets)
    func `crowding out a candidate`(budget: UInt64) throws {
        let figures = try AttackPrices.figures("Exclude a candidate")
        let board = try ContestedBoard(stake: 1_000)
        let (net, rival, id) = (board.net, ContestedBoard.voters[0], try board.callElection([]))
        let keys = (0..<32).map { Community.signingKey(500 + $0).publicKey }
        func attempt(_ action: CommitteeAction, by key: PublicKey) throws -> String {
            try net.attempt(
                SignedTransaction(
                    transaction: net.chain.transaction([.committee(action)], from: Address(key)),
                    signatures: [TransactionSignature(key: key, signature: Community.signature)]))
        }
        try net.send(.committee(.stand(id, deposit: .whole(1_000))), from: rival)
        // The rival's deposit must be the smallest, and the last one must double it.
        let unit = figures[0] * budget / 100 / 33
        for key in keys {
            try net.send(.transfer(to: Address(key), asset: .native, amount: .whole(3_000)))
            let deposit = Amount.whole(key == keys.last ? 2 * unit : unit)
            #expect(try attempt(.stand(id, deposit: deposit), by: key) == "ok")
        }
        #expect((board.candidates(in: id).index(of: rival) == nil) == (budget > 100))
        guard budget > 100 else { return }

        // Neither standing again with less nor voting for its own candidates cuts the loss.
        #expect(try attempt(.withdrawCandidacy(id), by: keys[0]) != "ok")
        try net.wait(hours: 25)
        try net.send(board.ballot(in: id, for: keys.suffix(5).map { Address($0) }))
        try net.vote(BallotWeights(no: 10_000), on: id, by: ContestedBoard.voters)
        #expect(try net.outcome(of: id) == .rejected)
        let left = board.candidates(in: id).candidates.reduce(0) { $0 + $1.deposit.value }
        let lost = 33 * unit - left / Community.token
        #expect((figures[1]...figures[1] * 104 / 100).contains(lost))
    }
}
