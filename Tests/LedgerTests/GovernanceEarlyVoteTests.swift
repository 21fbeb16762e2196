import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger

/// Votes that would begin before the stake that they are about can vote on them: they wait, and
/// nobody waits behind them.
@Suite struct GovernanceEarlyVoteTests {
    private static let warmUp = 30 * Milliseconds.second
    private static let escrow = EscrowID(1)

    private func world(revision: Revision = .newest) throws -> GovernanceWorld {
        var parameters = Parameters.development
        try parameters.set("staking.warmUp", to: .integer(Self.warmUp))
        return GovernanceWorld(
            powers: [400_000, 300_000, 200_000, 100_000], parameters: parameters,
            revision: revision)
    }

    /// Ends the epoch with the last block, as snapshots see it, and makes the next one.
    private func endEpoch(_ world: inout GovernanceWorld, wait: UInt64 = 1) {
        let record: EpochRecord? = world.state.read(.epoch(world.block.epoch))
        let height = world.block.height
        world.state.write(
            .epoch(world.block.epoch),
            EpochRecord(
                first: record?.first ?? Height(1), last: height, endTime: world.block.now))
        world.state.write(
            .epoch(world.block.epoch.advanced(by: 1)),
            EpochRecord(first: height.advanced(by: 1), last: Height(.max)))
        world.advance(by: wait, hasNewEpoch: true)
    }

    private func slash(_ world: inout GovernanceWorld) {
        let validator = GovernanceWorld.address(77)
        if world.state.read(.epoch(world.block.epoch), as: EpochRecord.self) == nil {
            world.state.write(
                .epoch(world.block.epoch), EpochRecord(first: Height(1), last: Height(.max)))
        }
        let clock = StakeClock(world.block, world.rules.parameters)
        let cut = Staking.slash(
            validator, for: .zero, Billionths(500_000_000), clock, in: &world.state)
        Staking.hold(
            cut, of: validator, for: .zero, holders: world.block.height.lowered(by: 1),
            reporter: nil, clock, in: &world.state)
    }

    // MARK: The first week

    @Test(arguments: [Revision.three, .newest])
    func `no spend opens before the stake that votes is as old as the warm-up`(revision: Revision)
        throws
    {
        var world = try world(revision: revision)
        let begun = world.block.now
        endEpoch(&world)
        let asset = AssetCreation(
            name: "Gold", asset: Asset(symbol: "gold", decimals: 2), mintAuthority: .governance,
            allotments: [])
        let spends = [
            try world.submit([.pay(1_000)]), try world.submit([.pay(300_000_000)]),
            try world.submit([.createAsset(asset), .pay(1)]),
            try world.submit([.set("treasury.outflowFloorLarge", 2_000_000_000)]),
        ]
        // These spend nothing. From version 4, only the poll opens at once.
        let others = [
            try world.submit(), try world.submit([.set("staking.minDelegation", 2)]),
            try world.submit([.set("block.gasLimit", 30_000_000)]),
        ]
        world.advance()
        let change: ProposalStatus = revision == .three ? .voting : .deposit
        #expect(others.map { world.status($0) } == [.voting, change, change])
        world.advance(to: begun.advanced(by: 2 * Self.warmUp - 1))
        #expect(spends.allSatisfy { world.status($0) == .deposit })
        world.advance(by: 1)
        #expect(world.status(spends[0]) == .voting)
        // A block opens four votes, and from version 4 six are waiting.
        if revision > .three { world.advance(by: 0) }
        #expect(spends.allSatisfy { world.status($0) == .voting })
        #expect(world.isSound)
    }

    @Test func `under revision one spends open at once`() throws {
        var world = try world(revision: .one)
        let id = try world.openProposal([.pay(1_000)])
        #expect(world.status(id) == .voting)
    }

    @Test func `the chain's own time counts, not the clocks of its leaders`() throws {
        var world = try world()
        endEpoch(&world)
        let id = try world.submit([.pay(1_000)])
        // The chain stood still for an hour.
        world.block.headerTime = world.block.headerTime.advanced(by: Milliseconds.hour)
        world.advance(by: 1_000)
        #expect(world.status(id) == .deposit)
        world.advance(by: 2 * Self.warmUp)
        #expect(world.status(id) == .voting)
    }

    @Test func `fifteen that are too early are passed in a line, and sixteen hold it up`() throws {
        for count in [Governance.earlyInLineMax - 1, Governance.earlyInLineMax] {
            // Since version 3 the whole constitution track waits.
            var world = try world(revision: .two)
            for number in 0..<count {
                // Of the constitution's row, with more than the next one has.
                try world.submit(
                    [.pay(300_000_000)], by: world.voters[number % 4],
                    deposit: Amount(200_000_001))
            }
            let id = try world.submit([.set("gov.textPeriod", 30_000)])
            world.advance()
            let isPassed = count < Governance.earlyInLineMax
            #expect((world.status(id) == .voting) == isPassed)
            // Whoever is held up outbids them.
            guard !isPassed else { continue }
            try world.deposit(10_000_000, to: id, by: world.outsider)
            world.advance()
            #expect(world.status(id) == .voting)
        }
    }

    @Test func `who waits for the week to pass is written anew in no block`() throws {
        var world = try world()
        let id = try world.submit([.pay(1_000)])
        world.advance()
        _ = world.state.takeEvents()
        var state = world.state
        let before = state.writtenByteCount
        world.block.pass(1)
        world.block.height = world.block.height.advanced(by: 1)
        Governance.beginBlock(&state, block: world.block, rules: world.rules)
        #expect(state.writtenByteCount == before)
        #expect(world.status(id) == .deposit)
    }

    // MARK: Pardons

    @Test func `no slashed stake votes on its own return`() throws {
        var world = try world()
        world.advance()
        endEpoch(&world, wait: 2 * Self.warmUp)
        world.advance()
        slash(&world)
        let id = try world.submit([.returnStake(Self.escrow)])
        let other = try world.submit([.set("staking.maxValidators", 22)])
        #expect(world.proposal(id).track == world.proposal(other).track)
        world.advance()
        // The newest epoch that is old enough ended before the slash.
        #expect(world.status(id) == .deposit)
        #expect(world.status(other) == .voting)
        #expect(world.proposal(other).vote?.totalPower == 1_000_000)
        endEpoch(&world, wait: Self.warmUp - 1)
        #expect(world.status(id) == .deposit)
        world.advance(by: 1)
        #expect(world.status(id) == .voting)
        #expect(world.proposal(id).vote?.totalPower == 500_000)
        #expect(world.isSound)
    }

    @Test func `under revision one slashed stake votes on itself`() throws {
        var world = try world(revision: .one)
        world.advance()
        endEpoch(&world, wait: Self.warmUp)
        slash(&world)
        let id = try world.openProposal([.returnStake(Self.escrow)])
        #expect(world.proposal(id).vote?.totalPower == 1_000_000)
    }

    @Test func `a return of two escrows waits for the later one`() throws {
        var world = try world()
        world.advance()
        slash(&world)
        endEpoch(&world, wait: 2 * Self.warmUp)
        slash(&world)
        let first = try world.submit([.returnStake(Self.escrow)])
        let both = try world.submit([.returnStake(Self.escrow), .returnStake(EscrowID(2))])
        world.advance()
        #expect([first, both].map { world.status($0) } == [.voting, .deposit])
        endEpoch(&world, wait: Self.warmUp)
        #expect(world.status(both) == .voting)
    }

    @Test func `what waits for its vote is held until the vote is over`() throws {
        var parameters = Parameters.development
        // As long as proposals may name an escrow, and longer: the longest warm-up there is.
        try parameters.set("staking.unbonding", to: .integer(12 * Milliseconds.minute))
        try parameters.set("staking.warmUp", to: .integer(6 * Milliseconds.minute))
        #expect(parameters.validate().isEmpty)
        #expect(parameters.warmUp > Staking.escrowPeriod(.development))
        var world = GovernanceWorld(
            powers: [400_000, 300_000, 200_000, 100_000], parameters: parameters, revision: .newest)
        func release() { Staking.releaseEscrows(world.block, rules: world.rules, in: &world.state) }
        world.advance()
        slash(&world)
        let id = try world.submit([.returnStake(Self.escrow)])
        endEpoch(&world)
        // The chain is young for two warm-ups.
        for _ in 0..<11 {
            world.advance(by: Milliseconds.minute)
            release()
            #expect(world.status(id) == .deposit)
            #expect(world.balance(ModuleAccounts.slashEscrow) == 500_000)
        }
        world.advance(by: Milliseconds.minute)
        release()
        #expect(world.status(id) == .voting)
        for voter in 0..<4 { try world.vote(voter, .allYes, on: id) }
        world.advance(by: 20_000)
        release()
        world.advance(by: 5_000)
        release()
        #expect(world.status(id) == .executed)
        try world.perform(.staking(.claimReturn(Self.escrow)), by: world.voters[0])
        #expect(world.balance(world.voters[0]) == GovernanceWorld.wealth + 200_000 - 30_000_000)
        #expect(world.isSound)
    }
}
