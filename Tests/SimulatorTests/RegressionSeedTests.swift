import Chain
import TestScale
import Testing

@testable import Simulator

/// Situations that exposed consensus bugs. An unrelated change can steer a seed away from its
/// situation, so each test asserts that the situation occurred.
@Suite(.slow) struct RegressionSeedTests {
    /// Runs seeds until one reaches the situation. Every run must pass the scenario's checks.
    private func reach(
        _ name: String, seeds: some Sequence<UInt64>, _ revision: Revision,
        edit: (inout WorldPlan) -> Void = { _ in }, situation: (Outcome) -> Bool
    ) throws {
        let scenario = try #require(ScenarioTable.named(name))
        for seed in seeds {
            var plan = scenario.plan(Scenario.Setting(seed: seed, revision: revision))
            edit(&plan)
            let outcome = World(plan).run()
            #expect(scenario.violations(of: outcome) == [], "seed \(seed)")
            if situation(outcome) { return }
        }
        Issue.record("no seed of \(name) reaches the situation; add one that does")
    }

    @Test(arguments: Revision.newestTwo)
    func `a node restarts between two commits of one certificate`(revision: Revision) throws {
        try reach("swarm", seeds: [22, 25, 37] + (1...60), revision) {
            $0.faults.removeAll { $0.name == "stalls" }
        } situation: {
            $0.nodes.contains { $0.restartsBetweenCommits > 0 }
        }
    }

    @Test(arguments: Revision.newestTwo)
    func `a node restarts without a block that it certified`(revision: Revision) throws {
        try reach("swarm", seeds: 1...40, revision) { plan in
            plan = WorldPlan(seed: plan.seed, validators: 4)
            (plan.revision, plan.milliseconds) = (revision, 8_000)
            // With node 0 gone, the chain stalls unless node 1 fetches the block again.
            plan.faults = [
                .dead(node: 0, from: 0), .readErrors(permille: 500),
                .crashAt(.logSynced, node: 1, count: Int(plan.seed)),
            ]
        } situation: {
            $0.nodes.contains { $0.restartsWithoutCertifiedBlock > 0 }
        }
    }

    @Test func `a fork halts a node that first rejects a proposal of the other branch`() throws {
        try reach("S29", seeds: [36], .one, situation: { $0.expected.contains { $0.rule == "X7" } })
    }

    @Test(arguments: Revision.newestTwo)
    func `a jailed validator is skipped in the first view`(revision: Revision) throws {
        // Every third seed jails a single validator.
        try reach("S49", seeds: stride(from: 11, to: 200, by: 3), revision) {
            $0.milliseconds = 10_000
        } situation: { outcome in
            outcome.timeline.entries.contains {
                $0.view == 1 && outcome.plan.excluded == [$0.leader]
            }
        }
    }
}
