import Chain
import Cryptography
import Simulator
import TestScale
import Testing

@testable import Ledger
@testable import Node

/// Mainnet epochs with the real leader schedule, in which one validator has seeded faults.
@Suite struct JailForecastTests {
    private static let length: UInt32 = 3_600
    /// A check every 15 seconds at the shortest block interval of a busy chain.
    private static let scrapeBlocks: UInt32 = 30

    private struct Fault {
        let blocks: Range<UInt32>
        /// The percentages that are missed.
        let votes: Int
        let turns: Int
    }

    /// - Parameter repair: how many blocks after a lasting warning the operator ends all faults.
    /// - Returns: `warning` is where the warning began that lasted until the end or the repair.
    private func epoch(_ seed: UInt64, _ faults: [Fault], repair: UInt32? = nil) throws -> (
        isDown: Bool, warning: UInt32?, hasWarned: Bool
    ) {
        var random = SeededRandom(seed: seed)
        let keys = (1...4).map { SigningKey(seed: [UInt8](repeating: $0, count: 32)).publicKey }
        // The smallest has barely enough turns to be judged by them.
        let power: UInt64 = [9, 12, 30, 150, 999][Int(seed % 5)]
        let set = try ValidatorSet(
            zip(keys, [1_000, 1_000, 1_000, power]).map { Validator(key: $0, power: $1) })
        var schedule = LeaderSchedule(
            seed: Digest(.genesis, Array("\(seed)".utf8)), validators: set, revision: .newest)
        let rule = DowntimeRule(seat: 3, in: set, .newest, couldLead: true)
        var counts = ParticipationCounts(seats: Array(repeating: SeatCounts(), count: 4))
        var (view, warning, hasWarned, faults) = (View.zero, UInt32?.none, false, faults)
        while counts.blocks < Self.length {
            view = view.advanced(by: 1)
            if let warning, let repair, counts.blocks >= warning + repair { faults = [] }
            let fault = faults.first { $0.blocks.contains(counts.blocks) }
            let draw = Int(random.next() % 100)
            if schedule.leader(of: view) == 3 {
                counts.seats[3].slots += 1
                guard draw >= fault?.turns ?? 0 else { continue }
                counts.seats[3].led += 1
            }
            if counts.blocks > 0, draw >= fault?.votes ?? 0 { counts.seats[3].named += 1 }
            counts.blocks += 1
            guard counts.blocks % Self.scrapeBlocks == 0 else { continue }
            let forecast = JailForecast(
                rule: rule, counts: counts, blocksLeft: Self.length - counts.blocks)
            warning = forecast.isAtRisk ? warning ?? counts.blocks : nil
            hasWarned = hasWarned || warning != nil
        }
        return (rule.isDown(counts), warning, hasWarned)
    }

    @Test func `every jailing is announced in time for a repair five minutes later`() throws {
        var jailings = 0
        let seeds = UInt64(scaled(200, full: 5_000))
        for seed in 0..<seeds {
            var random = SeededRandom(seed: ~seed)
            let faults = (0...seed % 3).map { _ in
                let start = UInt32(random.next() % 2_400)
                return Fault(
                    blocks: start..<start + UInt32(random.next() % 4_800),
                    votes: [0, 55, 80, 100][Int(random.next() % 4)],
                    turns: [0, 55, 80, 100][Int(random.next() % 4)])
            }
            let unattended = try epoch(seed, faults)
            guard unattended.isDown else { continue }
            jailings += 1
            #expect(unattended.warning != nil, "seed \(seed)")
            #expect(try !epoch(seed, faults, repair: 600).isDown, "seed \(seed)")
        }
        #expect(jailings > seeds / 5)
    }

    @Test func `a restart and occasional lost votes raise no warning`() throws {
        for seed in 0..<UInt64(scaled(50, full: 1_000)) {
            let start = UInt32(seed / 5 * 397 % 3_600)
            let faults = [
                Fault(blocks: start..<start + 120, votes: 100, turns: 100),
                Fault(blocks: 0..<Self.length, votes: 5, turns: 1),
            ]
            #expect(try !epoch(seed, faults).hasWarned, "seed \(seed)")
        }
    }
}
