import Mutants
import Simulator
import Testing

/// The rule `durability`, as far as it is about the log of votes.
@Suite struct DurabilityTests {
    private static func brokenRules() throws -> [String] {
        try #require(Trial.named("unsynced")).run(1).map(\.rule)
    }

    @Test func `nodes that die before a sync have all that their logs promised`() throws {
        #expect(try Self.brokenRules() == [])
    }

    // A mutant is on for a whole process, so each has one of its own.
    #if MUTANTS
        @Test func `a promise before the sync is found`() async {
            await #expect(processExitsWith: .success) {
                Mutant.active = .promisesBeforeSync
                let rules = try DurabilityTests.brokenRules()
                #expect(rules.first == "durability")
            }
        }

        @Test func `pruning above the floor is found`() async {
            await #expect(processExitsWith: .success) {
                Mutant.active = .prunesTooEarly
                let rules = try DurabilityTests.brokenRules()
                #expect(rules.first == "durability")
            }
        }
    #endif
}
