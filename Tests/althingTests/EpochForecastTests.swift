import API
import Chain
import Testing

@testable import ClientCommands

@Suite struct EpochForecastTests {
    @Test(
        arguments: [(200, 5_000), (500, 5_000), (500, 1_500), (500, 500), (200, 200)]
            as [(UInt64, UInt64)])
    func `the window contains the execution at the current block rate`(
        interval: UInt64, blockTime: UInt64
    ) throws {
        var parameters = Parameters.standard
        try parameters.set(.general(.blockInterval), to: .integer(interval))
        let first = EpochForecast(current: Epoch(7), blockTime: blockTime, parameters).windowStart
            .value
        let executions = [21, 28].map { (days: UInt64) in
            7 + days * Milliseconds.day / (3_600 * blockTime)
        }
        #expect(executions.allSatisfy((first..<first + UpgradePlan.windowMax - 1).contains))
    }

    @Test(arguments: [(3_600, 700), (1, 5_000)] as [(UInt64, UInt64)])
    func `an epoch that a restart cut short does not set the block rate`(
        blocks: UInt64, expected: UInt64
    ) {
        let old = EpochRecord(after: .genesis, length: 3_600)
        let new = EpochRecord(after: old.last, length: blocks)
        let epochs = [
            EpochJSON(.zero, old, endTime: Timestamp(1_000)),
            EpochJSON(Epoch(1), new, endTime: Timestamp(1_000 + 700 * blocks)),
        ]
        #expect(EpochForecast.blockTime(over: epochs, .standard) == expected)
        #expect(EpochForecast.blockTime(over: [epochs[0]], .standard) == 5_000)
    }

    @Test func `an outage counts as a quiet epoch`() {
        let old = EpochRecord(after: .genesis, length: 3_600)
        let new = EpochRecord(after: old.last, length: 3_600)
        let epochs = [
            EpochJSON(.zero, old, endTime: Timestamp(1_000)),
            EpochJSON(Epoch(1), new, endTime: Timestamp(3 * Milliseconds.day)),
        ]
        #expect(EpochForecast.blockTime(over: epochs, .standard) == 5_000)
    }
}
