import Chain
import Cryptography
import Testing

@Suite struct LeaderScheduleTests {
    private static let seed = Digest(.seed, [7])

    private static func set(_ powers: [UInt64]) throws -> ValidatorSet {
        try ValidatorSet(
            powers.enumerated().map { index, power in
                Validator(
                    key: SigningKey(seed: [UInt8](repeating: 9, count: 31) + [UInt8(index)])
                        .publicKey,
                    power: power)
            })
    }

    private static func leaders(
        _ powers: [UInt64], views: UInt64, seed: Digest = seed, revision: Revision = .newest
    ) throws -> [UInt16] {
        var schedule = LeaderSchedule(seed: seed, validators: try set(powers), revision: revision)
        return (1...views).map { schedule.leader(of: View($0)) }
    }

    @Test func `in revision one every seat has a turn in each round, whatever its power`() throws {
        let leaders = try Self.leaders([50, 30, 10, 5, 5], views: 50, revision: .one)
        var rounds = LeaderRounds(seed: Self.seed, count: 5)
        #expect(leaders == (1...50).map { rounds.leader(of: View($0)) })
    }

    /// Computed a second time by a program that shares no code.
    @Test func `turns of a fixed set`() throws {
        let powers: [UInt64] = [50, 30, 10, 5, 5]
        let leaders = try Self.leaders(powers, views: 24)
        #expect(
            leaders == [2, 0, 0, 1, 0, 2, 1, 0, 1, 0, 4, 1, 0, 2, 0, 0, 1, 0, 3, 1, 0, 1, 0, 0])
        var schedule = LeaderSchedule(
            seed: Self.seed, validators: try Self.set(powers), revision: .two)
        #expect(schedule.leader(of: View(.max)) == 1)
        #expect(schedule.leader(of: View(1_000_000)) == 0)
        #expect(schedule.leader(of: View(0)) == leaders[0])
    }

    /// Of 14,000 views, many times as many as a validator set usually has.
    @Test(
        arguments: [
            [1], [1, 1], [1, 1, 1, 1], [UInt64](repeating: 7, count: 21),
            (1...100).map { 2_520_000 / $0 },
            [1 << 58, 1 << 57, 3, 2, 1],
            [UInt64](repeating: 1_000_000, count: 7)
                + [UInt64](repeating: 1, count: 93),
        ] as [[UInt64]])
    func `in any run of views a seat has its share of the turns but for fewer than six`(
        powers: [UInt64]
    ) throws {
        let views = 14_000
        for number in 0..<3 as Range<UInt8> {
            let leaders = try Self.leaders(
                powers, views: UInt64(views), seed: Digest(.seed, [number]))
            let sorted = try Self.set(powers).validators.map { Int128($0.power) }
            let total = sorted.reduce(0, +)
            for (seat, power) in sorted.enumerated() {
                // Turns above the share since view 1, times the total power: a run of views has the
                // difference of two of these.
                var above: Int128 = 0
                var (least, most): (Int128, Int128) = (0, 0)
                for leader in leaders {
                    above += (Int(leader) == seat ? total : 0) - power
                    least = min(least, above)
                    most = max(most, above)
                }
                #expect(most - least < 6 * total, "seat \(seat) of \(powers.count)")
            }
        }
    }

    @Test func `nobody with less than 38 % of the power leads twice in a row`() throws {
        let leaders = try Self.leaders([37, 33, 30], views: 10_000)
        #expect(!zip(leaders, leaders.dropFirst()).contains { $0 == $1 })
    }

    /// What chain time counts on is twelve (<doc:StateAndEncoding#Chain-time>); a leader's timeout
    /// grows with each.
    @Test func `six of 21 equal seats lead at most six views in a row`() throws {
        for number in 0..<200 as Range<UInt8> {
            let leaders = try Self.leaders(
                [UInt64](repeating: 1, count: 21), views: 500, seed: Digest(.seed, [number]))
            let group = Shuffle.order(of: 21, seed: Digest(.block, [number])).prefix(6)
            var (run, longest) = (0, 0)
            for leader in leaders {
                run = group.contains(leader) ? run + 1 : 0
                longest = max(longest, run)
            }
            #expect(longest <= 6)
        }
    }

    @Test func `93 strangers with hardly any power lead hardly ever`() throws {
        let powers =
            [UInt64](repeating: 1_000_000, count: 7) + [UInt64](repeating: 100, count: 93)
        let leaders = try Self.leaders(powers, views: 3_600)
        #expect(leaders.count { $0 >= 7 } <= 9)
        // In revision one they lead 93 of 100 views.
        let rounds = try Self.leaders(powers, views: 3_600, revision: .one)
        #expect(rounds.count { $0 >= 7 } == 3_348)
    }

    /// One turn in twenty epochs or so: it must not be the same seats that have none in any epoch.
    @Test func `who is too small for a turn in each epoch has one in some`() throws {
        let powers: [UInt64] = [9_000, 9_000, 9_000, 10]
        var turns = 0
        for number in 0..<200 as Range<UInt8> {
            turns += try Self.leaders(powers, views: 100, seed: Digest(.seed, [number]))
                .count { $0 == 3 }
        }
        // 200 · 100 · 10 / 27,010 = 7.4.
        #expect((2...16).contains(turns))
    }

    @Test func `the seed decides the order`() throws {
        let powers = [UInt64](repeating: 1, count: 21)
        #expect(
            try Self.leaders(powers, views: 21)
                != Self.leaders(powers, views: 21, seed: Digest(.seed, [8])))
    }
}
