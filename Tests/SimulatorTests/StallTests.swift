import Mutants
import Testing

@testable import Simulator

/// Nodes whose threads overtake each other.
@Suite struct StallTests {
    private static func brokenRules(seed: UInt64 = 1) throws -> [String] {
        try #require(Trial.named("stalled")).run(seed).map(\.rule)
    }

    @Test func `nodes whose threads stand still one by one keep all rules`() throws {
        #expect(try Self.brokenRules() == [])
    }

    #if MUTANTS
        @Test func `stalls let a range overtake what the engine tells`() async {
            await #expect(processExitsWith: .success) {
                Mutant.active = .takesFinalityTwice
                let isCaught = try (1...24).contains {
                    try StallTests.brokenRules(seed: $0).first == "I18"
                }
                #expect(isCaught)
            }
        }
    #endif

    @Test func `a node is not blamed for certificates whose votes the checker has forgotten`() {
        var plan = WorldPlan(seed: 1, validators: 1)
        (plan.followers, plan.latency, plan.blockInterval, plan.milliseconds) = (1, 2, 20, 12_000)
        plan.epochs = WorldPlan.Epochs(length: 8, seats: 1)
        plan.faults = [.crash(node: 1, at: 500, downMilliseconds: nil)]
        let outcome = World(plan).run()
        #expect(outcome.epochs > 40)
        #expect(outcome.violations.isEmpty, "\(outcome.violations)")
    }
}
