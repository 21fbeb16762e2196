import Chain
import Codec
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct TreasuryDefaultsTests {
    private let charter = Decision.community(.amendCharter)

    /// One voter has 8 % of the power.
    @Test(arguments: Revision.newestTwo)
    func `nothing is paid without a full quorum`(revision: Revision) throws {
        let net = try Mainnet(revision)
        let ids = try [[.payBob(900)], [.budgeting(900, for: Mainnet.bob)], []].map {
            try net.propose($0)
        }
        for id in ids { try net.vote(.allYes, on: id, by: [Mainnet.bob]) }
        let paid = revision == .six ? ProposalStatus.executed : .rejected
        #expect(try ids.map(net.skipToEnd) == [paid, paid, .executed])
    }

    @Test func `a ranked poll gets no second call`() throws {
        let net = try Mainnet()
        #expect(try net.proposal(net.submit(.of([[], []]))).vote?.allowsSecondCall == false)
    }

    @Test(arguments: Revision.newestTwo)
    func `a second constitution spend waits for the first, as forecast`(revision: Revision) throws {
        let net = try Mainnet(revision)
        let first = try net.approve(.payBob(200_000))
        let second = try net.approve(.payBob(170_000))
        let views = GovernanceQueries.proposals(limit: 2, over: net.chain.state)
        let forecasts = views.map {
            SpendForecast(of: $0, among: views, at: net.chain.point, over: net.chain.state)
        }
        #expect(forecasts.map(\.?.earlier) == [[first], nil])
        #expect(try net.skipToEnd(of: first) == .executed)
        #expect(try net.proposal(second).failure == nil || revision == .six)
        #expect(forecasts[0]?.waitsUntil == (revision == .six ? nil : try net.proposal(second).eta))
        #expect(try net.skipToEnd(of: second) == (revision == .six ? .failed : .executed))
    }

    @Test func `a third large spend would wait too long, and fails as forecast`() throws {
        let net = try Mainnet()
        let ids = try (0..<3).map { _ in try net.approve(.payBob(60_000)) }
        let views = GovernanceQueries.proposals(limit: 3, over: net.chain.state)
        let forecast = SpendForecast(
            of: views[0], among: views, at: net.chain.point, over: net.chain.state)
        #expect(forecast?.earlier == [ids[0], ids[1]] && forecast?.waitsUntil == nil)
        #expect(try ids.map(net.skipToEnd) == [.executed, .executed, .failed])
    }

    @Test func `a charter poll has the constitution's rules, and no second call`() throws {
        let net = try Mainnet()
        let proposal = try net.proposal(net.approve(charter))
        #expect(proposal.track == .constitution && proposal.group == .protocol)
        #expect(proposal.vote?.allowsSecondCall == false)
        #expect(try net.skipToEnd(of: proposal.id) == .executed)
    }

    @Test func `no other proposal chooses its track`() throws {
        let net = try Mainnet()
        let upgrade = Decision.upgrade(UpgradePlan(name: "8", version: .zero))
        for lists in [[[charter, upgrade]], [[charter], []]] {
            let action = Action.community(.propose(.of(lists), discussion: 0))
            #expect(try net.attempt(action) == "gov.charter_not_alone")
        }
    }

    @Test(arguments: [20, 100] as [UInt64])
    func `the genesis fixes how much stake a self-bond carries`(multiple: UInt64) throws {
        let net = try Mainnet(age: 0) { $0.selfBondMultiple = multiple }
        #expect(try Genesis(decoding: net.chain.genesis.encoded()).selfBondMultiple == multiple)
        try net.bond(1_000)
        try net.restart(cancelling: [])
        func stake(_ tokens: UInt64) throws -> String {
            let action = StakingAction.delegate(validator: Mainnet.alice, amount: .whole(tokens))
            return try net.attempt(.staking(action), from: Mainnet.bob)
        }
        #expect(try stake((multiple - 1) * 1_000) == "ok" && stake(1) != "ok")
        #expect(net.chain.genesis.selfBondMultiple == multiple)
    }

    @Test(arguments: [(.seven, 19), (.seven, 101), (.six, 21)] as [(Revision, UInt64)])
    func `other multiples are refused`(revision: Revision, multiple: UInt64) {
        var genesis = Community.genesis(
            revision, Parameters(kind: .main, decimals: 6, for: revision))
        genesis.selfBondMultiple = multiple
        #expect(genesis.check().map(\.path) == ["selfBondMultiple"])
    }
}
