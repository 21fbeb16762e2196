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
}
