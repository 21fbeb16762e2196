import Chain
import Codec
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Recalled funds pay for the same proposal's spends (<doc:Governance#Recalls>). The 30-day limit
/// is just under 100,000 tokens, and a large spend that does not wait takes 21 days.
@Suite(.slow) struct RecallOffsetTests {
    private static let versions = [Revision.three, .newest]
    private let recall = Decision.recallStream(StreamID(1))

    private func budget(_ tokens: UInt64, of asset: AssetID = .native) -> Decision {
        .community(
            .budget(
                manager: Mainnet.bob, AssetBalance(asset: asset, amount: .whole(tokens)), over: 0,
                lifetime: 200 * Milliseconds.day))
    }

    /// A chain that has just created a budget.
    private func funded(with tokens: UInt64 = 60_000, _ revision: Revision = .newest) throws
        -> Mainnet
    {
        let net = try Mainnet(revision)
        try execute(net.approve(budget(tokens)), on: net)
        return net
    }

    /// Returns the whole days from the opening of the vote to the execution.
    @discardableResult
    private func execute(_ id: ProposalID, on net: Mainnet) throws -> UInt64 {
        try #require(try net.outcome(of: id) == .executed)
        let vote = try #require(try net.proposal(id).vote)
        return (net.now.value - vote.openedAt.value) / Milliseconds.day
    }

    private func pay(_ tokens: UInt64, from id: StreamID = StreamID(1), on net: Mainnet) throws {
        let payment = CommunityAction.payFromStream(
            id, to: Mainnet.carol, AssetBalance(amount: .whole(tokens)), paidBefore: nil)
        try net.send(.community(payment), from: Mainnet.bob)
    }

    /// The tokens that count against the 3 % limit, the 10 % limit and the constitution's.
    private func used(of asset: AssetID = .native, on net: Mainnet) -> [UInt64] {
        let block = BlockContext(after: net.chain.point, over: net.chain.state)
        return Queries.outflowLimits(of: asset, in: block, over: net.chain.state).map {
            UInt64($0.used) / Community.token
        }
    }

    @Test(arguments: versions, [true, false])
    func `replacing a manager does not wait, and stays on the track of the gross amount`(
        revision: Revision, recallsFirst: Bool
    ) throws {
        let net = try funded(revision)
        let id =
            try recallsFirst
            ? net.approve(recall, budget(60_000)) : net.approve(budget(60_000), recall)
        let proposal = try net.proposal(id)
        #expect(proposal.track == .spendLarge)
        #expect((proposal.steps.last?.reason != nil) == (revision == .three))
        #expect(try execute(id, on: net) == (revision == .three ? 30 : 21))
        #expect(net.stream(StreamID(1)) == nil && net.tokens(of: StreamID(2).account) == 60_000)
        #expect(used(on: net) == [0, 60_000, 0])
    }

    @Test(arguments: versions)
    func `a stream's vested part keeps counting, claimed or not`(revision: Revision) throws {
        let net = try Mainnet(revision)
        try execute(net.approve(.streamToBob(60_000, from: net.now, days: 420)), on: net)
        try net.send(.claimStream(StreamID(1)), from: Mainnet.bob)
        let days = try execute(net.approve(recall, budget(60_000)), on: net)
        #expect(days == (revision == .three ? 30 : 21))
        // A tenth has vested after the two votes.
        #expect(used(on: net) == [0, revision == .three ? 60_000 : 66_000, 0])
    }

    @Test func `repeated replacements offset only what the managers have not paid out`() throws {
        let net = try funded(with: 70_000)
        let rounds: [(paid: UInt64, days: UInt64, used: UInt64)] = [
            (20_000, 21, 90_000), (40_000, 30, 70_000), (5_000, 21, 75_000),
        ]
        for (number, round) in zip(UInt64(1)..., rounds) {
            let id = try net.approve(.recallStream(StreamID(number)), budget(70_000))
            try pay(round.paid, from: StreamID(number), on: net)
            #expect(try execute(id, on: net) == round.days)
            #expect(used(on: net) == [0, round.used, 0])
        }
    }

    @Test func `funds that no longer count offset nothing`() throws {
        let net = try funded()
        try net.wait(days: 12)
        let other = try net.approve(.payBob(50_000))
        let replacement = try net.approve(recall, budget(60_000))
        #expect(try [other, replacement].map { try execute($0, on: net) } == [21, 51])
    }

    @Test func `two proposals cannot use the same recall`() throws {
        let net = try funded()
        let ids = try (0..<2).map { _ in try net.approve(recall, budget(60_000)) }
        #expect(try ids.map { try execute($0, on: net) } == [21, 51])
    }

    @Test(
        arguments: [
            (60_000, 0, [0, 60_000, 0]), (60_000, 5_000, [5_000, 60_000, 0]),
            (9_000, 5_000, [9_000, 9_000, 0]), (9_000, 20_000, [0, 20_000, 0]),
            (200_000, 60_000, [0, 60_000, 200_000]),
        ] as [(UInt64, UInt64, [UInt64])])
    func `a recall frees at most the new spend, from the limits that it counted against`(
        old: UInt64, new: UInt64, expected: [UInt64]
    ) throws {
        let net = try funded(with: old)
        try execute(new == 0 ? net.approve(recall) : net.approve(recall, budget(new)), on: net)
        #expect(used(on: net) == expected)
    }

    @Test func `several recalls of one day add up`() throws {
        let net = try Mainnet()
        try execute(net.approve(budget(35_000), budget(35_000), .payBob(10_000)), on: net)
        let id = try net.approve(recall, .recallStream(StreamID(2)), budget(80_000))
        #expect(try execute(id, on: net) == 21)
        #expect(used(on: net) == [0, 90_000, 0])
    }

    @Test func `a recall offsets only its own asset`() throws {
        let net = try Mainnet()
        let (coin, asset) = (AssetID(1), Asset(symbol: "usd", decimals: 6))
        try net.send(.token(.create(name: "Dollar", asset, minter: nil, supply: .whole(900))))
        try net.send(.transfer(to: ModuleAccounts.treasury, asset: coin, amount: .whole(900)))
        try execute(net.approve(budget(70, of: coin), .payBob(30_000)), on: net)
        let id = try net.approve(recall, budget(60, of: coin), .payBob(20_000))
        #expect(try execute(id, on: net) == 21)
        #expect(used(on: net) == [0, 50_000, 0])
        #expect(used(of: coin, on: net) == [0, 70, 0])
    }

    @Test(arguments: [true, false])
    func `only the winning option's recall counts`(recallWins: Bool) throws {
        let net = try Mainnet()
        let first = try net.submit(.of([[.payBob(1)], [budget(60_000)]]))
        try net.rank([2, 1, 3], on: first, by: Community.accounts)
        try execute(first, on: net)
        let id = try net.submit(.of([[budget(60_000)], [recall, budget(60_000)]]))
        try net.rank(recallWins ? [2, 1, 3] : [1, 2, 3], on: id, by: Community.accounts)
        #expect(try execute(id, on: net) == (recallWins ? 21 : 30))
        #expect((net.stream(StreamID(1)) == nil) == recallWins)
    }

    @Test func `a budget from version 3 is offset after the upgrade`() throws {
        let net = try Mainnet(.three)
        let first = try net.approve(budget(60_000))
        try net.wait(days: 1)
        let upgrade = try net.approveUpgrade()
        try execute(first, on: net)
        let replacement = try net.approve(recall, budget(60_000))
        try net.activate(upgrade)
        #expect(try execute(replacement, on: net) == 21)
        #expect(used(on: net) == [0, 60_000, 0])
    }
}
