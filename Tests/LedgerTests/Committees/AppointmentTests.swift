import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct AppointmentTests {
    private let board = CommitteeWorld.board
    private let others = Roster(Community.operators, threshold: 4)

    @Test(arguments: [(1, "ok"), (0, "committee.term_ended")] as [(UInt64, String)])
    func `a budget outlasts the term`(left: UInt64, code: String) throws {
        let term = 30 * Milliseconds.day
        let world = try CommitteeWorld(term: term)
        let net = world.net
        try net.enactQuickly(.budgeting(500))
        let payment = Action.community(
            .payFromStream(StreamID(1), to: Mainnet.carol, .native(9_000), paidBefore: nil))
        let id = try world.approved([payment])
        try net.sendNext(at: net.chain.genesis.time.advanced(by: term - left))
        #expect(try world.finish(id) == code)
        let dryRun = try net.chain.dryRun(world.content([payment]), by: Mainnet.bob)
        #expect(dryRun.failure == .committee(.termEnded(board)))
        try net.enactQuickly(.appointing())
        #expect(try world.run(payment) == "ok")
    }

    @Test func `an appointment is checked at its submission`() throws {
        let (net, decade) = (try Mainnet(age: 0), 3_650 * Milliseconds.day)
        let cases: KeyValuePairs<[Decision], String> = [
            [.appointing(term: decade), .appointing(as: "council")]: "ok",
            [.appointing(term: decade + 1)]: "committee.term",
            [.appointing(as: "Board")]: "committee.name",
            [.appointing(Roster([board], threshold: 1))]: "committee.member_cannot_sign",
            [.appointing(), .appointing(others)]: "committee.seated_twice",
            [.appointing(), .budgeting(9)]: "gov.mixed_topics",
        ]
        for (decisions, code) in cases {
            #expect(try net.attempt(net.submission(decisions, deposit: .whole(300))) == code)
        }
    }

    @Test func `an address that has a stream cannot become a committee in version 4`() throws {
        let net = try Mainnet(.four, age: 0)
        try net.skipOpeningDelay()
        _ = try net.approve(.budgeting(500))
        #expect(try net.skipToEnd(of: net.approve(.appointing())) == .expired)
        #expect(
            try net.attempt(net.submission([.appointing()])) == "committee.funded_before_creation")
    }

    @Test func `open budgets add up, and each column takes its strictest track permanently`() throws
    {
        let world = try CommitteeWorld(term: 0, revision: .five)
        let net = world.net
        try net.send(.give(500_000, to: board))
        for tracks in [[Track.spendMedium], [.spendMedium, .spendLarge]] {
            try net.enactQuickly(.budgeting(6_000))
            #expect(world.committee?.tracks == tracks)
        }
        #expect(try world.run(.community(.closeStream(StreamID(1)))) == "ok")
        try net.enactQuickly(.budgeting(1))
        try net.enactQuickly(.appointing(others))
        let vote = try #require(try net.proposal(net.propose([.appointing()])).vote)
        #expect(vote.row == net.chain.parameters.row(.spendLarge))
        #expect(!vote.allowsSecondCall)
    }

    @Test func `more than 256 open streams take the constitution track`() throws {
        let world = try CommitteeWorld(term: 0, revision: .five)
        for _ in 0..<32 {
            let id = try world.net.propose(Array(repeating: .budgeting(1), count: 8))
            try world.net.vote(.allYes, on: id, by: Community.operators[..<3])
            for days: UInt64 in [7, 2] { try world.net.skip(days: days) }
        }
        #expect(world.committee?.tracks == [.spendSmall])
        try world.net.enactQuickly(.budgeting(1))
        #expect(world.committee?.tracks == [.spendSmall, .constitution])
    }

    @Test func `a payment, a review and a contract each record their track`() throws {
        let image = Assembler.image(["go": []])
        let payment = TreasuryPayment(recipient: board, asset: .native, amount: .whole(20_000))
        let milestone = Milestone("m", AssetBalance(amount: payment.amount), after: 0)
        for decision in [
            Decision.spend(TreasurySpend(payments: [payment])),
            .community(
                .grant(
                    recipient: Mainnet.bob, reviewer: board, [milestone],
                    lifetime: 90 * Milliseconds.day)),
            .contract(
                .create(code: Digest(.code, image), keeper: board, CallTerms(depositMax: .whole(1)))
            ),
        ] {
            let world = try CommitteeWorld(term: 0)
            try world.net.send(.store(image))
            try world.net.enactQuickly(decision)
            let track = try world.net.proposal(ProposalID(1)).track
            #expect(world.committee?.tracks.contains(track) == true)
        }
    }

    @Test(arguments: [(500, .executed), (5_000, .expired)] as [(UInt64, ProposalStatus)])
    func `a membership vote expires if its rules tighten`(budget: UInt64, status: ProposalStatus)
        throws
    {
        let world = try CommitteeWorld(term: 0, revision: .five)
        _ = try world.net.approve(.budgeting(budget))
        try world.net.skip(days: 6)
        #expect(try world.net.skipToEnd(of: world.net.approve(.appointing(others))) == status)
        #expect((world.committee?.roster == others) == (status == .executed))
    }

    /// A medium spend has only a longer period and timelock than the people track.
    @Test(arguments: [(5_000, .executed), (20_000, .expired)] as [(UInt64, ProposalStatus)])
    func `from version 6, only a higher threshold expires a membership vote`(
        budget: UInt64, status: ProposalStatus
    ) throws {
        let net = try CommitteeWorld(term: 0).net
        let funding = try net.approve(.budgeting(budget))
        try net.wait(for: funding, toLeave: .voting)
        #expect(try net.skipToEnd(of: net.approve(.appointing(others))) == status)
        #expect(try net.proposal(funding).status == .executed)
    }

    @Test(arguments: [(500, .executed), (5_000, .failed)] as [(UInt64, ProposalStatus)])
    func `members seated during a stricter funding vote get nothing`(
        budget: UInt64, status: ProposalStatus
    ) throws {
        let net = try CommitteeWorld(term: 0).net
        _ = try net.approve(.appointing(others))
        try net.skip(days: 2)
        let id = try net.approve(.budgeting(budget))
        #expect(try net.skipToEnd(of: id) == status)
        let reason = try net.proposal(id).steps.last?.told
        #expect((reason?.code == "committee.seated_during_vote") == (status == .failed))
    }

    @Test func `smaller budgets do not unlock a large one for members seated during its vote`()
        throws
    {
        let world = try CommitteeWorld(term: 0, revision: .five)
        let net = world.net
        let swap = try net.approve(.appointing(others))
        try net.skip(days: 7)
        let large = try net.approve(.budgeting(20_000))
        try #require(try net.skipToEnd(of: swap) == .executed)
        _ = try net.approve(.budgeting(6_000))
        try net.enactQuickly(.budgeting(6_000))
        try #require(world.committee?.tracks == [.spendMedium, .spendLarge])
        try #require(try net.proposal(large).status == .queued)
        #expect(try net.skipToEnd(of: large) == .failed)
        #expect(try net.proposal(large).steps.last?.told?.code == "committee.seated_during_vote")
    }

    @Test func `members seated during a funding vote under equally strict rules are funded`() throws
    {
        let world = try CommitteeWorld(term: 0)
        try world.net.enactQuickly(.budgeting(3_000))
        let swap = try world.net.approve(.appointing(others))
        try world.net.skip(days: 2)
        let renewal = try world.net.approve(.budgeting(3_000))
        for id in [swap, renewal] { #expect(try world.net.skipToEnd(of: id) == .executed) }
        #expect(world.committee?.tracks == [.spendMedium])
    }

    @Test func `funding a contract records the track for its admin`() throws {
        let (world, image) = (try CommitteeWorld(term: 0), Assembler.image(["go": []]))
        try world.net.send(.give(100, to: board))
        try #require(try world.run(.store(image), .create(image, keeper: board)) == "ok")
        let vault = Address(creator: board, lane: 0, sequence: 1, actionIndex: 1)
        let terms = CallTerms(payments: [AssetBalance(amount: .whole(20_000))], depositMax: .zero)
        try world.net.enactQuickly(.contract(.call(vault, code: nil, method: "go", terms)))
        let vote = try world.net.proposal(world.net.propose([.appointing(others)])).vote
        #expect(vote?.row == world.net.chain.parameters.row(.spendLarge))
    }

    @Test func `a seating is compared with each funding vote, not with their sum`() throws {
        let world = try CommitteeWorld(term: 0, revision: .five)
        _ = try world.net.approve(.appointing(others))
        try world.net.skip(days: 2)
        let budgets = try (0..<2).map { _ in try world.net.approve(.budgeting(600)) }
        for id in budgets { #expect(try world.net.skipToEnd(of: id) == .executed) }
        #expect(world.committee?.tracks == [.spendSmall, .spendMedium])
    }

    @Test func `tightening the people track does not upgrade an earlier seating`() throws {
        let net = try CommitteeWorld(term: 0).net
        let needed = net.chain.parameters.row(.spendMedium)
        let change = try net.approve(
            .set(ParameterID.track(.people, .period).name, needed.period),
            .set(ParameterID.track(.people, .delay).name, needed.delay))
        try net.skip(days: 21)
        let swap = try net.approve(.appointing(others))
        try net.skip(days: 3)
        let budget = try net.approve(.budgeting(5_000))
        for id in [swap, change] { try #require(try net.skipToEnd(of: id) == .executed) }
        try #require(net.chain.parameters.row(.people).covers([.spendMedium], net.chain.parameters))
        #expect(try net.skipToEnd(of: budget) == .failed)
        #expect(try net.proposal(budget).steps.last?.told?.code == "committee.seated_during_vote")
    }

    @Test func `an election cannot hand a funded committee to a single winner`() throws {
        let net = try CommitteeWorld(term: 0, revision: .five).net
        func propose(_ election: Decision) throws -> String {
            try net.attempt(
                .propose(.of([[election]]), discussion: Milliseconds.day), by: Mainnet.alice)
        }
        #expect(try propose(.electing(seats: 1, threshold: 1)) == "ok")
        try net.enactQuickly(.budgeting(1))
        #expect(try propose(.electing(seats: 1, threshold: 1)) == "election.lowers_threshold")
        #expect(try propose(.electing()) == "ok")
    }

    @Test func `genesis funds, stake and vesting count as one spend`() throws {
        let third = Amount.whole(4_000)
        let world = try CommitteeWorld(term: 0) {
            $0.accounts.append(
                GenesisAccount(address: board, balances: [AssetBalance(amount: third)]))
            $0.delegations.append(
                GenesisDelegation(
                    delegator: board, validator: Community.operators[0], amount: third))
            $0.vesting = [
                GenesisVesting(
                    VestingPlan(recipient: board, amount: third, cliff: 0, over: Milliseconds.day))
            ]
        }
        #expect(world.committee?.tracks == [.spendLarge])
        #expect(try world.run(.claimStream(StreamID(1)), .give(8_000)) == "ok")
    }

    @Test func `a genesis encodes its committees and reports each problem`() throws {
        func paths(_ revision: Revision = .four, _ committees: [Appointment]) throws -> [String] {
            var genesis = Community.genesis(revision, .standard)
            genesis.committees = committees
            #expect(try Genesis(decoding: genesis.encoded()) == genesis)
            return genesis.check().map(\.path)
        }
        let valid = Appointment(name: "board", roster: others, term: Committee.termMax)
        #expect(try paths(.four, [valid]) == [])
        #expect(try paths(.three, [valid]) == ["committees"])
        let keyless = Roster([board, ModuleAccounts.treasury], threshold: 3)
        let broken = Appointment(name: "A", roster: keyless, term: valid.term + 1)
        let expected = [
            "[1].name", "[2].name", "[2]", "[2].members[0]", "[2].members[1]", "[2].term",
        ]
        #expect(try paths(.four, [valid, valid, broken]) == expected.map { "committees" + $0 })
    }
}
