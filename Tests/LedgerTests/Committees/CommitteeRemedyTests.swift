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

    /// Remedy for ALT-01.
    @Test(arguments: [false, true])
    func `a vote for a delay lets holders stop a raid`(hasDelay: Bool) throws {
        let world = try CommitteeWorld.overseen(days: 0)
        if hasDelay {
            try world.net.enactQuickly(.setting(.committeeDelay, to: 3 * Milliseconds.day))
        }
        let raid = try world.approved([.give(9_000)])
        try world.object()
        try world.net.skip(days: 4)
        #expect(try world.execute(raid) == (hasDelay ? "motion.held" : "ok"))
    }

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

    /// Remedy for ALT-08.
    @Test func `a separate proposal survives another payee's dissolution`() throws {
        let world = try CommitteeWorld(tokens: 0)
        let payment = TreasuryPayment(recipient: world.address, asset: .native, amount: .whole(5))
        let bundled = try world.net.approve(.spend(TreasurySpend(payments: [payment])), .payBob(5))
        let separate = try world.net.approve(.payBob(5))
        #expect(try world.run(.committee(.dissolve)) == "ok")
        #expect(try world.net.skipToEnd(of: separate) == .executed)
        #expect(try world.net.skipToEnd(of: bundled) == .failed)
    }

    /// Remedy for ALT-16.
    @Test func `members reject a motion again after a restart has reopened it`() throws {
        let world = try CommitteeWorld()
        let id = try world.open()
        let kept = world.net.chain
        func reject() throws {
            for member in [bob, carol] {
                try world.net.send(world.vote(id, approves: false), from: member)
            }
        }
        try reject()
        world.net.chain = kept
        try world.net.restart(cancelling: [])
        #expect(world.motion(id)?.status == .open)
        try reject()
        #expect(world.motion(id)?.status == .rejected)
        #expect(try world.finish(id) == "motion.not_open")
    }

    /// Remedy for ALT-17.
    @Test(arguments: [(2, "ok"), (3, "committee.would_freeze")] as [(UInt8, String)])
    func `a spare member lets another resign`(threshold: UInt8, code: String) throws {
        let world = try CommitteeWorld(Roster([alice, bob, carol], threshold: threshold))
        let resign = Action.committee(.resign(committee: world.address))
        #expect(try world.net.attempt(resign, from: carol) == code)
        #expect(world.committee?.isFrozen == false)
    }

    /// Remedy for ALT-18.
    @Test func `a committee claims its refund and hands over its contract before it dissolves`()
        throws
    {
        let (world, image) = (try CommitteeWorld(), Assembler.image(["go": []]))
        let net = world.net
        try #require(try world.run(.store(image), .create(image, keeper: world.address)) == "ok")
        let contract = Address(creator: world.address, lane: 0, sequence: 1, actionIndex: 1)
        try #require(try world.run(net.submission([])) == "ok")
        try net.skipToEnd(of: ProposalID(1))

        let before = net.tokens(of: world.address)
        let handover = Action.contract(.setKeeper(contract, bob))
        #expect(try world.run(.claimDeposit(ProposalID(1)), handover) == "ok")
        #expect(net.tokens(of: world.address) == before + 80)
        let rest = Amount(net.units(of: world.address))
        let payout = Action.transfer(to: bob, asset: .native, amount: rest)
        #expect(try world.run(payout, .committee(.dissolve)) == "ok")
        #expect(try net.attempt(.contract(.setKeeper(contract, carol)), from: bob) == "ok")
    }

    /// Remedy for ALT-19.
    @Test func `a committee that stays can spend a contract's later payment`() throws {
        let world = try CommitteeWorld(tokens: 0)
        let image = Assembler.image(["go": [.host(.pay, [.address(world.address), 0, 5_000])]])
        let contract = Address(creator: carol, lane: 0, sequence: 0, actionIndex: 1)
        let call = Action.call(contract, paying: [.native(5_000)])
        #expect(try world.net.attempt(.store(image), .create(image), call, from: carol) == "ok")
        let payout = Action.transfer(to: bob, asset: .native, amount: Amount(5_000))
        #expect(try world.run(payout, .committee(.dissolve)) == "ok")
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
