import Chain
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// The security page's remedies for committees. Most tests also show the fault without its remedy.
@Suite(.slow) struct CommitteeRemedyTests {
    private let alice = Mainnet.alice
    private let bob = Mainnet.bob
    private let carol = Mainnet.carol

    /// A quarter of the stake reaches the quorum of a medium spend, but not that of a large one.
    /// Remedy for ALT-06.
    @Test(
        arguments: [([8_000, 8_000], .executed), ([16_000], .rejected)]
            as [([UInt64], ProposalStatus)])
    func `one budget protects a committee better than two halves`(
        budgets: [UInt64], takeover: ProposalStatus
    ) throws {
        let net = try CommitteeWorld(term: 0).net
        for budget in budgets { try net.enactQuickly(.budgeting(budget)) }
        let id = try net.propose([.appointing(Roster(Community.operators, threshold: 4))])
        try net.vote(.allYes, on: id, by: Community.operators.prefix(3))
        #expect(try net.skipToEnd(of: id) == takeover)
    }

    /// Remedy for ALT-07.
    @Test(arguments: [false, true])
    func `voting No on a stream saves a new committee's election`(isOpposed: Bool) throws {
        var board = try ContestedBoard(stake: 110_000)
        board.plan = ElectionPlan(name: "council", seats: 5, threshold: 3)
        let plan = VestingPlan(
            recipient: Committee.address(electedAs: "council"), amount: .whole(1), cliff: 0,
            over: Milliseconds.day)
        let stream = try board.net.propose([.community(.vesting(plan))])
        try board.net.send(board.net.ballot(on: stream))
        if isOpposed {
            try board.net.vote(BallotWeights(no: 10_000), on: stream, by: ContestedBoard.voters)
        }
        let election = try board.holdElection(favourites: 5)
        #expect(try board.net.outcome(of: election) == (isOpposed ? .executed : .expired))
    }

    /// Remedy for ALT-17.
    @Test(arguments: [(2, "ok"), (3, "committee.would_freeze")] as [(UInt8, String)])
    func `a spare member lets another resign`(threshold: UInt8, code: String) throws {
        let world = try CommitteeWorld(Roster([alice, bob, carol], threshold: threshold))
        let resign = Action.committee(.resign(committee: world.address))
        #expect(try world.net.attempt(resign, from: carol) == code)
        #expect(world.committee?.isFrozen == false)
    }

    /// Among equal deposits, the latest nomination is displaced.
    /// Remedy for ALT-22.
    @Test(arguments: [false, true])
    func `a raised deposit keeps a candidate on a full list`(isRaised: Bool) throws {
        let world = try ElectionWorld()
        for nominee in 0..<32 { try #require(try world.stand(nominee) == "ok") }
        if isRaised { try #require(try world.stand(31, deposit: .whole(300)) == "ok") }
        #expect(try world.stand(32, deposit: .whole(200)) == "ok")
        #expect((world.list.index(of: ElectionWorld.nominees[31]) != nil) == isRaised)
    }
}
