import Chain
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger

/// The limiter of the treasury. On a development chain its floors are 100 and 1,000 tokens.
@Suite struct OutflowLimitTests {
    private func world(treasury: UInt64, revision: Revision) -> GovernanceWorld {
        GovernanceWorld(treasury: treasury, revision: revision)
    }

    /// What the limiter says of one spend that has left the treasury already.
    private func take(
        _ amount: UInt64, _ track: Track, of asset: AssetID = .native,
        in world: inout GovernanceWorld
    ) -> String? {
        let balance = world.state.balance(of: ModuleAccounts.treasury, asset: asset).value
        var state = world.state
        state.write(
            .balance(ModuleAccounts.treasury, asset), Amount(balance - min(balance, amount)))
        do throws(Rejection) {
            try OutflowLimits(track: track, block: world.block).take(
                [(asset: asset, sum: UInt128(amount))], in: &state)
            world.state = state
            return nil
        } catch {
            return error.code
        }
    }

    @Test(
        arguments: Revision.newestTwo,
        [
            // 3 % of 1,000,000 tokens on the rows below spend-L, 10 % on it, to the unit.
            (.spendSmall, 1_000_000_000_000, 30_000_000_000),
            (.spendMedium, 1_000_000_000_000, 30_000_000_000),
            (.spendLarge, 1_000_000_000_000, 100_000_000_000),
            // Roundings: 3 % of 33 above the floor's reach.
            (.spendSmall, 1_000_000_000_033, 30_000_000_000),
            (.spendSmall, 1_000_000_000_034, 30_000_000_001),
            // The floors.
            (.spendSmall, 1_000_000_000, 100_000_000),
            (.spendLarge, 1_000_000_000, 1_000_000_000),
        ] as [(Track, UInt64, UInt64)])
    func `the limit is reached exactly`(revision: Revision, example: (Track, UInt64, UInt64)) {
        let (track, treasury, limit) = example
        var world = world(treasury: treasury, revision: revision)
        world.advance(by: 1_000)
        var other = world
        #expect(take(limit + 1, track, in: &other) == "gov.outflow_limit")
        #expect(take(limit, track, in: &world) == nil)
    }

    @Test(arguments: Revision.newestTwo)
    func `all spends of 30 days count together`(revision: Revision) {
        var world = world(treasury: 1_000_000_000_000, revision: revision)
        world.advance(by: 1_000)
        #expect(take(20_000_000_000, .spendMedium, in: &world) == nil)
        world.advance(by: 10 * Milliseconds.day)
        #expect(take(20_000_000_000, .spendLarge, in: &world) == nil)
        // 40,000 tokens are above 3 % and below 10 %.
        #expect(take(10_000_000_001, .spendSmall, in: &world) == "gov.outflow_limit")
        #expect(take(1, .spendLarge, in: &world) == nil)
        // The first has stopped counting.
        world.advance(by: 21 * Milliseconds.day)
        #expect(take(1, .spendSmall, in: &world) == nil)
    }

    @Test(arguments: Revision.newestTwo)
    func `a spend counts for 30 days and not for 31`(revision: Revision) {
        for (days, isCounted) in [(29, true), (30, true), (31, false)] as [(UInt64, Bool)] {
            var world = world(treasury: 1_000_000_000_000, revision: revision)
            world.advance(by: 1_000)
            #expect(take(30_000_000_000, .spendSmall, in: &world) == nil)
            // Back to the same balance, so that the average stays.
            world.state.write(
                .balance(ModuleAccounts.treasury, .native), Amount(1_000_000_000_000))
            world.advance(by: days * Milliseconds.day)
            let code = take(1, .spendSmall, in: &world)
            #expect((code == "gov.outflow_limit") == isCounted)
        }
    }

    @Test func `under revision one a spend of the constitution has no limit and is not counted`() {
        var world = world(treasury: 1_000_000_000_000, revision: .one)
        world.advance(by: 1_000)
        #expect(take(30_000_000_000, .spendSmall, in: &world) == nil)
        #expect(take(900_000_000_000, .constitution, in: &world) == nil)
        #expect(take(1, .spendSmall, in: &world) == "gov.outflow_limit")
        #expect(take(70_000_000_000, .constitution, in: &world) == nil)
        #expect(world.treasury == 0)
    }

    @Test(arguments: [Revision.one, .two, .newest])
    func `G-R28 no floor within its bounds blocks all spending`(revision: Revision) throws {
        // R28: a floor is at least one unit, a treasury of any size has a row that can spend it.
        for name in ["treasury.outflowFloorSmall", "treasury.outflowFloorLarge"] {
            for kind in ChainKind.allCases {
                var parameters = Parameters(kind: kind)
                try parameters.set(name, to: .integer(0))
                #expect(parameters.validate().map(\.parameter).contains(name))
                try parameters.set(name, to: .integer(1))
                #expect(parameters.validate() == [])
            }
        }
        for treasury in [1, 2, 999, 1_000, 1_000_000, 1 << 62] as [UInt64] {
            var parameters = Parameters.development
            try parameters.set("treasury.outflowFloorSmall", to: .integer(1))
            try parameters.set("treasury.outflowFloorLarge", to: .integer(1))
            let world = GovernanceWorld(
                treasury: treasury, parameters: parameters, revision: revision)
            let kind = try Tracks.classify(
                [.pay(treasury)], parameters: parameters, in: world.state)
            #expect(kind.track == .constitution)
            // Since revision two a third at once, and so on until nothing is left.
            let part = revision == .one ? treasury : treasury / 3 + (treasury % 3 == 0 ? 0 : 1)
            var trial = world
            #expect(take(part, kind.spendTrack ?? .text, in: &trial) == nil)
        }
    }

    @Test(arguments: Revision.newestTwo)
    func `G-R28 an exhausted limit stops neither the highest row nor a change of it`(
        revision: Revision
    ) throws {
        var world = world(treasury: 1_000_000_000_000, revision: revision)
        world.advance(by: 1_000)
        #expect(take(100_000_000_000, .spendLarge, in: &world) == nil)
        world.state.write(.balance(ModuleAccounts.treasury, .native), Amount(1_000_000_000_000))
        for amount in [1, 1_000_000_001, 20_000_000_000] as [UInt64] {
            var other = world
            let id = try other.submit([.pay(amount)])
            #expect(other.proposal(id).steps.last?.reason?.code == "gov.outflow_wait")
        }
        // From the vote to the payment.
        let spend = try world.openProposal([.pay(200_000_000_000)])
        let floor: UInt64 = 200_000_000
        let change = try world.openProposal([
            .set("treasury.outflowFloorSmall", floor),
            .set("treasury.outflowFloorLarge", floor),
        ])
        for id in [spend, change] { for voter in 0..<3 { try world.vote(voter, .allYes, on: id) } }
        world.advance(by: 20_000)
        world.advance(by: 5_000)
        #expect(world.status(spend) == .executed)
        #expect(world.status(change) == .executed)
        #expect(world.balance(GovernanceWorld.address(50)) == 200_000_000_000)
        world.advance(by: 31 * Milliseconds.day)
        let small = try world.openProposal([.pay(1)])
        try world.vote(0, .allYes, on: small)
        world.advance(by: 20_000)
        world.advance(by: 5_000)
        #expect(world.status(small) == .executed)
    }

    // MARK: The constitution's row since revision two

    @Test func `a spend of the constitution takes a third of the average at most`() {
        var world = world(treasury: 1_000_000_000_000, revision: .two)
        world.advance(by: 10 * Milliseconds.day, hasNewEpoch: true)
        // Three times as much for half of the time: 2,000,000 tokens on average.
        world.state.write(.balance(ModuleAccounts.treasury, .native), Amount(3_000_000_000_000))
        world.advance(by: 10 * Milliseconds.day, hasNewEpoch: true)
        var other = world
        #expect(take(666_666_666_668, .constitution, in: &other) == "gov.outflow_limit")
        #expect(take(666_666_666_667, .constitution, in: &world) == nil)
        #expect(take(1, .constitution, in: &world) == "gov.outflow_limit")
    }

    @Test func `G-R28 large decisions and small grants do not block each other`() {
        var world = world(treasury: 1_000_000_000_000, revision: .two)
        world.advance(by: 1_000)
        #expect(take(100_000_000_000, .spendLarge, in: &world) == nil)
        #expect(take(1, .spendSmall, in: &world) == "gov.outflow_limit")
        #expect(take(300_000_000_000, .constitution, in: &world) == nil)
        // A month later both may go on.
        world.advance(by: 31 * Milliseconds.day)
        #expect(take(200_000_000_000, .constitution, in: &world) == nil)
        #expect(take(10_000_000_000, .spendSmall, in: &world) == nil)
    }

    @Test func `the floor of large spends is the constitution's too`() {
        var world = world(treasury: 1_500_000_000, revision: .two)
        world.advance(by: 1_000)
        var other = world
        #expect(take(1_000_000_001, .constitution, in: &other) == "gov.outflow_limit")
        #expect(take(1_000_000_000, .constitution, in: &world) == nil)
    }

    @Test func `G-R28 an asset without an average is spent by thirds of what there is`() {
        // R28: it came a moment ago, or sixty-four others have their averages.
        var world = world(treasury: 0, revision: .two)
        world.advance(by: 100 * Milliseconds.day, hasNewEpoch: true)
        let asset = AssetID(500)
        world.state.write(.balance(ModuleAccounts.treasury, asset), Amount(1_000))
        var left: UInt64 = 1_000
        for _ in 0..<20 where left > 0 {
            let most = (left + 2) / 3
            var other = world
            #expect(take(most + 1, .constitution, of: asset, in: &other) != nil || left == 1)
            #expect(take(most, .constitution, of: asset, in: &world) == nil)
            left -= most
            world.advance(by: 31 * Milliseconds.day)
        }
        #expect(left == 0)
    }

    @Test func `the days of the constitution leave the state too`() {
        var world = world(treasury: 1_000_000_000_000, revision: .two)
        for _ in 0..<80 {
            world.advance(by: Milliseconds.day)
            _ = take(1_000_000, .constitution, in: &world)
        }
        let days = StateKeyRange(
            from: .treasury(.constitutionOutflow(.native, day: 0)),
            to: .treasury(.constitutionOutflow(.native, day: .max)))
        let count = world.state.entries(in: days, limit: 1_000).count
        #expect((30...32).contains(count))
    }

    // MARK: Averages

    @Test(arguments: Revision.newestTwo)
    func `another asset has no floor`(revision: Revision) {
        var world = world(treasury: 0, revision: revision)
        let asset = AssetID(5)
        world.state.write(.balance(ModuleAccounts.treasury, asset), Amount(1_000))
        world.advance(by: 1_000)
        var other = world
        #expect(take(31, .spendLarge, of: asset, in: &other) == nil)
        #expect(take(31, .spendMedium, of: asset, in: &world) == "gov.outflow_limit")
        #expect(take(30, .spendMedium, of: asset, in: &world) == nil)
        #expect(take(1, .constitution, of: asset, in: &world) == nil)
    }

    @Test(arguments: Revision.newestTwo)
    func `the average follows the balance at epoch starts`(revision: Revision) {
        // A chain of 10 days: 4 with 1,000,000 tokens, 6 with 2,000,000.
        var world = world(treasury: 1_000_000_000_000, revision: revision)
        world.advance(by: 4 * Milliseconds.day, hasNewEpoch: true)
        world.state.write(
            .balance(ModuleAccounts.treasury, .native), Amount(2_000_000_000_000))
        world.advance(by: 6 * Milliseconds.day, hasNewEpoch: true)
        var other = world
        // 3 % of 1,600,000.
        #expect(take(48_000_000_001, .spendSmall, in: &other) == "gov.outflow_limit")
        #expect(take(48_000_000_000, .spendSmall, in: &world) == nil)
    }

    @Test(arguments: Revision.newestTwo)
    func `a gift of the moment does not raise the limit`(revision: Revision) {
        var world = world(treasury: 1_000_000_000_000, revision: revision)
        world.advance(by: 50 * Milliseconds.day, hasNewEpoch: true)
        world.state.write(
            .balance(ModuleAccounts.treasury, .native), Amount(900_000_000_000_000))
        #expect(take(30_000_000_001, .spendSmall, in: &world) == "gov.outflow_limit")
    }

    @Test(arguments: Revision.newestTwo)
    func `what lies more than 90 days back no longer counts`(revision: Revision) {
        var world = world(treasury: 1_000_000_000_000, revision: revision)
        for _ in 0..<100 { world.advance(by: Milliseconds.day, hasNewEpoch: true) }
        world.state.write(
            .balance(ModuleAccounts.treasury, .native), Amount(3_000_000_000_000))
        for _ in 0..<45 { world.advance(by: Milliseconds.day, hasNewEpoch: true) }
        // Half of the 90 days had a third of the balance: 3 % of 2,000,000.
        var other = world
        #expect(take(60_000_000_001, .spendSmall, in: &other) == "gov.outflow_limit")
        #expect(take(60_000_000_000, .spendSmall, in: &world) == nil)
        for _ in 0..<45 { world.advance(by: Milliseconds.day, hasNewEpoch: true) }
        let samples = StateKeyRange(
            from: .treasury(.treasurySample(.native, day: 0)),
            to: .treasury(.treasurySample(.native, day: .max)))
        #expect(world.state.entries(in: samples, limit: 1_000).count <= 92)
    }

    @Test(arguments: Revision.newestTwo)
    func `an asset that was empty in between has the average of its time`(revision: Revision) {
        var world = world(treasury: 1_000_000_000_000, revision: revision)
        for _ in 0..<30 { world.advance(by: Milliseconds.day, hasNewEpoch: true) }
        world.state.remove(.balance(ModuleAccounts.treasury, .native))
        for _ in 0..<30 { world.advance(by: Milliseconds.day, hasNewEpoch: true) }
        world.state.write(
            .balance(ModuleAccounts.treasury, .native), Amount(1_000_000_000_000))
        // 30 of 60 days.
        #expect(take(15_000_000_001, .spendSmall, in: &world) == "gov.outflow_limit")
        #expect(take(15_000_000_000, .spendSmall, in: &world) == nil)
    }

    @Test(arguments: [Revision.one, .two])
    func `before version 3 a spend that breaks the limit is undone and says why`(revision: Revision)
        throws
    {
        // Each is allowed when it is submitted, both together are not.
        var world = world(treasury: 100_000_000_000, revision: revision)
        let ids = try (0..<2).map { _ in try world.submit([.pay(2_000_000_000)]) }
        #expect(ids.map { world.proposal($0).track } == [.spendLarge, .spendLarge])
        let small = try world.submit([.pay(90_000_000)])
        world.advance()
        for id in ids + [small] { try world.vote(0, .allYes, on: id) }
        world.advance(by: 20_000)
        #expect(world.proposal(small).vote?.spendTrack == .spendSmall)
        world.advance(by: 5_000)
        world.advance()
        #expect(ids.map { world.status($0) } == [.executed, .executed])
        // 4 % are gone.
        #expect(world.status(small) == .queued)
        #expect(world.reason(small).hasPrefix("gov.outflow_limit"))
        #expect(world.treasury == 96_000_000_000)
        world.advance(hasNewEpoch: true)
        #expect(world.dryRun(small).flags.contains(.failing))
        #expect(world.isSound)
    }

    @Test(arguments: Revision.newestTwo)
    func `old days leave the state`(revision: Revision) {
        var world = world(treasury: 1_000_000_000_000, revision: revision)
        for _ in 0..<80 {
            world.advance(by: Milliseconds.day)
            _ = take(1_000_000, .spendSmall, in: &world)
        }
        let days = StateKeyRange(
            from: .treasury(.outflow(.native, day: 0)),
            to: .treasury(.outflow(.native, day: .max)))
        #expect(world.state.entries(in: days, limit: 1_000).count <= 32)
    }
}
