import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger

/// Validators that vote every time and do not lead (<doc:Staking#Downtime>), from revision two on.
@Suite struct DowntimeTests {
    /// Ends an epoch of a hundred blocks.
    ///
    /// - Parameters:
    ///   - led: how many of twenty turns each validator led.
    ///   - votes: for how many blocks each voted; all for all of them if nil.
    /// - Returns: the validators that were down, by their numbers.
    private static func end(
        _ world: inout StakeWorld, led: [UInt32], votes: [UInt32]? = nil,
        powers: [UInt64] = [10, 10, 10, 10], turns: UInt32 = 20, revision: Revision = .newest
    ) throws -> [Int] {
        let seats = led.indices.map {
            Validator(key: TestKeys.key(UInt8(100 + $0)), power: powers[$0])
        }
        let set = try ValidatorSet(seats)
        let order = seats.map { set.index(of: $0.key) ?? .max }
        var counts = ParticipationCounts(
            blocks: 100,
            seats: [SeatCounts](repeating: SeatCounts(named: 100, slots: turns), count: led.count))
        for (index, seat) in order.enumerated() {
            counts.seats[Int(seat)].led = led[index]
            if let votes { counts.seats[Int(seat)].named = votes[index] }
        }
        world.state.write(.validatorSetHash(world.epoch), set.hash)
        world.state.write(.staking(.participation(world.epoch)), counts)
        let rules = Rules(
            facts: world.rules.facts, parameters: world.parameters, revision: revision)
        let down = Downtime.judge(world.clock, rules: rules, known: [set], in: &world.state)
        world.endEpoch()
        return led.indices.filter { down.contains(order[$0]) }
    }

    private static func jail(_ index: Int, _ world: StakeWorld) -> Jail? {
        world.state.read(.validator(world.validators[index]), as: ValidatorRecord.self)?.jail
    }

    @Test(arguments: [(0, true), (9, true), (10, false), (20, false)] as [(UInt32, Bool)])
    func `who leads less than half of its turns is down, even if it voted every time`(
        led: UInt32, isDown: Bool
    ) throws {
        var world = try StakeWorld(validators: 4, accounts: 1)
        let end = world.now
        #expect(try Self.end(&world, led: [20, led, 20, 20]) == (isDown ? [1] : []))
        #expect(
            Self.jail(1, world)
                == (isDown ? Jail(reason: .downtime, until: Timestamp(end + 10_000)) : nil))
        #expect([0, 2, 3].allSatisfy { Self.jail($0, world) == nil })
    }

    @Test func `in revision one votes are enough`() throws {
        var world = try StakeWorld(validators: 4, accounts: 1)
        #expect(try Self.end(&world, led: [20, 0, 20, 20], revision: .one) == [])
        #expect(Self.jail(1, world) == nil)
    }

    @Test(arguments: [(9, false), (10, true)] as [(UInt32, Bool)])
    func `who had fewer than ten turns is not judged by them`(
        turns: UInt32, isDown: Bool
    ) throws {
        var world = try StakeWorld(validators: 4, accounts: 1)
        #expect(try Self.end(&world, led: [9, 0, 9, 9], turns: turns) == (isDown ? [1] : []))
    }

    @Test func `nobody is jailed if those who lead have no quorum`() throws {
        var world = try StakeWorld(validators: 4, accounts: 1)
        #expect(try Self.end(&world, led: [20, 0, 0, 20]) == [])
        #expect((0..<4).allSatisfy { Self.jail($0, world) == nil })
    }

    /// The others pass it over until the epoch ends, whatever it does.
    @Test func `who was in jail as the epoch began is not judged by its turns`() throws {
        var world = try StakeWorld(validators: 4, accounts: 1, revision: .newest)
        #expect(try Self.end(&world, led: [20, 0, 20, 20]) == [1])
        // Still in jail, and out of it since: both have voted, and get their rewards.
        #expect(try Self.end(&world, led: [20, 0, 20, 20]) == [])
        world.advance(by: 10_000)
        try Staking.unjail(world.context(1), in: &world.state)
        #expect(try Self.end(&world, led: [20, 0, 20, 20]) == [])
        #expect(Self.jail(1, world) == nil)
        #expect(try Self.end(&world, led: [20, 0, 20, 20]) == [1])
        #expect(Self.jail(1, world) != nil)
    }

    /// Its vote ends a view before the others have the block, so that blocks name it alone.
    @Test func `beside one that is a quorum by itself the others are judged by their turns`()
        throws
    {
        var world = try StakeWorld(validators: 4, accounts: 1, revision: .newest)
        let votes: [UInt32] = [5, 100, 5, 5]
        let led: [UInt32] = [20, 20, 20, 9]
        #expect(try Self.end(&world, led: led, votes: votes, powers: [8, 76, 8, 8]) == [3])
        #expect([0, 1, 2].allSatisfy { Self.jail($0, world) == nil })
        // With two thirds and no more it needs another one.
        world = try StakeWorld(validators: 4, accounts: 1, revision: .newest)
        let quorum: [UInt32] = [100, 100, 100, 5]
        #expect(
            try Self.end(&world, led: [20, 20, 20, 20], votes: quorum, powers: [9, 66, 15, 9])
                == [3])
    }

    @Test func `nobody is jailed for the epoch in which it came out of jail`() throws {
        var world = try StakeWorld(validators: 4, accounts: 1, revision: .newest)
        let votes: [UInt32] = [100, 10, 100, 100]
        let led: [UInt32] = [20, 2, 20, 20]
        #expect(try Self.end(&world, led: led, votes: votes) == [1])
        world.advance(by: 10_000)
        try Staking.unjail(world.context(1), in: &world.state)
        // It gets no rewards for the epoch all the same.
        #expect(try Self.end(&world, led: led, votes: votes) == [1])
        #expect(Self.jail(1, world) == nil)
        #expect(try Self.end(&world, led: led, votes: votes) == [1])
        #expect(Self.jail(1, world) != nil)
    }

    /// Whole blocks: every view of one seat goes by without a block, and its votes are all there.
    @Test(arguments: [Revision.one, .two, .newest])
    func `a chain jails who votes and never leads`(revision: Revision) throws {
        var world = try EpochWorld(epochLength: 50, revision: revision)
        var schedule = LeaderSchedule(world.instance)
        while world.epoch == .zero {
            var next = (world.last?.view ?? .zero).advanced(by: 1)
            var skipped: UInt64 = 0
            while schedule.leader(of: next) == 2 {
                next = next.advanced(by: 1)
                skipped += 1
            }
            let votes = world.last.map { [world.votes(for: $0)] } ?? []
            try world.append(participation: votes, skipping: skipped)
        }
        let counts = try #require(Queries.participation(in: .zero, over: world.state))
        #expect(counts.seats[2].led == 0)
        #expect(counts.seats[2].slots >= 15)
        #expect(counts.seats[2].named == 49)
        let excluded = Queries.excludedSeats(in: world.instance.validators, over: world.state)
        #expect(excluded == (revision >= .two ? [2] : []))
        #expect(Invariants.violations(over: world.state).isEmpty)
    }
}
