import Chain
import Codec
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Each attack also runs against version 2, where it succeeds.
@Suite(.slow) struct TreasuryAttackTests {
    private static let versions = [Revision.two, .newest]

    private func floor(_ tokens: UInt64) -> Decision {
        .setting(.outflowFloorLarge, to: tokens * Community.token)
    }

    @Test(arguments: versions)
    func `one round of votes cannot raise the floor and drain the treasury`(revision: Revision)
        throws
    {
        let net = try Mainnet(revision)
        let isOpen = revision == .two
        if !isOpen {
            #expect(
                try net.attempt(net.submission([floor(20_001)])) == "gov.parameter_raised_too_fast")
        }
        _ = try net.approve(floor(isOpen ? 1_000_000_000 : 20_000))
        let spends = try (0..<2).map { _ in try net.approve(.payBob(330_000)) }
        #expect(try spends.map(net.outcome) == [.executed, isOpen ? .executed : .failed])
    }

    @Test func `a raised floor applies only to votes that open later`() throws {
        let net = try Mainnet()
        for doublings in 1...5 {
            #expect(try net.outcome(of: net.approve(floor(10_000 << doublings))) == .executed)
            try net.wait(days: 31)
        }
        let raise = try net.approve(floor(640_000))
        let spends = try (0..<2).map { _ in try net.approve(.payBob(300_000)) }
        #expect(try net.outcome(of: raise) == .executed)
        #expect(
            try net.attempt(net.submission([floor(640_001)])) == "gov.parameter_raised_too_fast")
        #expect(try net.outcome(of: spends[0]) == .executed)
        try net.wait(days: 1)
        #expect(try net.proposal(spends[1]).status == .queued)
        #expect(try net.attempt(net.submission([.payBob(400_000)])) == "ok")
    }

    @Test(arguments: versions)
    func `mints add at most half of the supply in 30 days`(revision: Revision) throws {
        let net = try Mainnet(revision)
        let creation = AssetCreation(
            name: "Silver", asset: Asset(symbol: "silver", decimals: 6), mintAuthority: .governance,
            allotments: [AssetAllotment(recipient: Mainnet.alice, amount: .whole(1_000))])
        try net.outcome(of: net.approve(.createAsset(creation)))
        let mints = try [300, 200, 1].map {
            try net.approve(
                .mint(AssetMint(asset: AssetID(1), amount: .whole($0), recipient: Mainnet.bob)))
        }
        for id in mints { try net.outcome(of: id) }
        #expect(net.tokens(of: Mainnet.bob, AssetID(1)) == (revision == .two ? 501 : 500))
    }

    @Test(arguments: versions)
    func `a user's token cannot leave in one round`(revision: Revision) throws {
        let net = try Mainnet(revision)
        let (coin, asset) = (AssetID(1), Asset(symbol: "usd", decimals: 6))
        try net.send(.token(.create(name: "Dollar", asset, minter: nil, supply: .whole(900))))
        try net.send(.transfer(to: ModuleAccounts.treasury, asset: coin, amount: .whole(900)))
        let spends = try (0..<3).map { _ in try net.approve(.payBob(300, of: coin)) }
        for id in spends { try net.outcome(of: id) }
        #expect(net.tokens(of: Mainnet.bob, coin) == (revision == .two ? 900 : 300))
    }

    @Test(arguments: versions)
    func `a payroll of 4 percent blocks no small grant`(revision: Revision) throws {
        let net = try Mainnet(revision)
        let payroll = try net.approve(.payBob(40_000))
        try net.wait(for: payroll, toLeave: .voting)
        let grant = try net.approve(.payBob(50))
        try net.wait(days: 9, hours: 1)
        #expect(try net.proposal(payroll).status == .executed)
        #expect(try net.proposal(grant).status == (revision == .two ? .queued : .executed))
    }

    /// Remedy for ALT-12.
    @Test func `a spend over the limit waits until the announced date, and can be cancelled`()
        throws
    {
        let net = try Mainnet()
        try net.outcome(of: net.approve(.payBob(99_000)))
        let (kept, dropped) = (try net.approve(.payBob(9_000)), try net.approve(.payBob(9_000)))
        let announced = try net.proposal(kept).steps.first?.reason
        #expect(GovernanceQueries.proposal(kept, over: net.chain.state)?.dryRun?.changes != [])
        try net.wait(days: 25)
        let eta = try #require(try net.proposal(kept).eta)
        #expect(announced == .outflowWait(until: eta))
        try net.petition(.cancel, dropped, signers: 5)
        #expect(try net.proposal(dropped).status == .cancelled)
        #expect(try net.outcome(of: kept) == .executed)
        #expect((eta...eta.advanced(by: Milliseconds.hour)).contains(net.now))
    }

    @Test func `waiting spends respect the limit, and wait at most 45 days`() throws {
        let net = try Mainnet()
        let spends = try (0..<3).map { _ in try net.approve(.payBob(90_000)) }
        var days: [UInt64] = []
        for (id, expected) in zip(spends, [ProposalStatus.executed, .executed, .failed]) {
            #expect(try net.outcome(of: id) == expected)
            days.append(net.now.value / Milliseconds.day)
        }
        #expect(days.map { $0 - days[0] } == [0, 31, 45])
    }

    @Test(arguments: versions)
    func `an ended stream loses no tokens and breaks no recall`(revision: Revision) throws {
        let net = try Mainnet(revision)
        try net.outcome(of: net.approve(.streamToBob(100, from: net.now, days: 12)))
        let replacement = try net.approve(.recallStream(StreamID(1)), .payBob(5))
        try net.wait(days: 4)
        try net.send(.claimStream(StreamID(1)), from: Mainnet.bob)
        let refund = Action.transfer(to: StreamID(1).account, asset: .native, amount: .whole(5))
        #expect(try (net.attempt(refund) == "ok") == (revision == .two))
        #expect(try net.outcome(of: replacement) == (revision == .two ? .failed : .executed))
    }

    @Test(arguments: [Revision.one, .two])
    func `an upgrade recovers tokens that were lost in an ended stream`(from old: Revision) throws {
        let net = try Mainnet(old)
        try net.outcome(of: net.approve(.streamToBob(100, from: net.now, days: 1)))
        try net.send(.claimStream(StreamID(1)), from: Mainnet.bob)
        let refund = Action.transfer(to: StreamID(1).account, asset: .native, amount: .whole(5))
        try net.send(refund)
        let plan = UpgradePlan(
            name: "next", version: Revision.newest.version, firstEpoch: .zero, lastEpoch: Epoch(900)
        )
        try net.outcome(of: net.approve(.upgrade(plan)))
        try net.wait(days: 1)
        #expect(Queries.revision(over: net.chain.state) == .newest)
        #expect(net.chain.instance.validators.totalPower > 1_200_000 * Community.token)
        #expect(net.tokens(of: StreamID(1).account) == 0)
        #expect(try net.attempt(refund) == Rejection.recipientIsModule(Mainnet.bob).code)
    }
}
