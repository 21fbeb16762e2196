import Testing

@testable import Simulator

@Suite struct RemoteSignerTests {
    @Test(arguments: 1...3 as ClosedRange<UInt64>)
    func `signer crashes, lost replies and failovers break no rule`(seed: UInt64) {
        let scenario = ScenarioTable.remoteSigner
        let outcome = World(scenario.plan(.init(seed: seed))).run()
        #expect(scenario.violations(of: outcome).isEmpty)
    }
}
