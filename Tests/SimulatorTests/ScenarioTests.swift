import Chain
import Simulator
import TestScale
import Testing

@Suite struct ScenarioTests {
    /// These measure performance over many nodes or blocks. `.ci/run long-scenarios` runs them.
    private static let slow: Set = ["S19", "S31", "S50"]
    private static let quick = ScenarioTable.scenarios.map(\.name).filter { !slow.contains($0) }

    /// On a new chain; `.ci/run long-scenarios` covers every protocol version.
    @Test(arguments: scaled(["S01", "S02", "S18", "S52"], all: quick))
    func `a scenario meets its criterion`(name: String) throws {
        let scenario = try #require(ScenarioTable.named(name))
        let setting = Scenario.Setting(seed: 1, revision: .newest)
        let outcome = World(scenario.plan(setting)).run()
        let violations = scenario.violations(of: outcome)
        #expect(violations.isEmpty, "\(name): \(violations)")
    }

    @Test func `each scenario has a name of its own and says what it proves`() {
        let names = ScenarioTable.all.map(\.name)
        #expect(Set(names).count == names.count)
        #expect(ScenarioTable.all.allSatisfy { $0.title.hasSuffix(".") })
        #expect(ScenarioTests.slow.isSubset(of: names))
    }

    /// A criterion that nothing can break proves nothing.
    @Test(
        arguments: [
            ("S02", "S18"), ("S06", "S18"), ("S13", "S18"), ("S47", "S18"), ("S32", "S18"),
            ("S05", "S52"), ("S08", "S52"), ("S09", "S52"), ("S34", "S18"), ("S46", "S52"),
            ("S24", "S52"), ("S29", "S52"), ("S33", "S52"), ("S48", "S52"), ("S40", "S18"),
            ("S07b", "S52"), ("S14", "S52"), ("S44", "S18"), ("S01", "S18"), ("S04", "S52"),
            ("unsynced", "S52"), ("stalled", "S52"), ("S34b", "S18"),
        ])
    func `a criterion fails on a run of another scenario`(name: String, other: String) throws {
        let scenario = try #require(ScenarioTable.named(name))
        let wrong = try #require(ScenarioTable.named(other))
        var plan = wrong.plan(Scenario.Setting(seed: 1))
        plan.milliseconds = min(plan.milliseconds, 20_000)
        plan.validators = max(plan.validators, 4)
        let outcome = World(plan).run()
        let own = scenario.violations(of: outcome)
        #expect(own.contains { $0.rule == name }, "\(name) accepts a run of \(other)")
    }

    /// Six of ten: in 15 seconds there is time for 30 blocks.
    @Test(arguments: Revision.newestTwo)
    func `S53 strangers who never lead do not stall a chain`(revision: Revision) throws {
        let scenario = try #require(ScenarioTable.named("S53"))
        let setting = Scenario.Setting(seed: 2, validators: 10, revision: revision)
        var plan = scenario.plan(setting)
        plan.milliseconds = 15_000
        let outcome = World(plan).run()
        #expect(outcome.violations.isEmpty, "\(outcome.violations)")
        #expect(outcome.height >= 24, "\(outcome.height)")
    }

    /// Without a healing there is nothing that "progress within H" could be asked of.
    @Test func `every scenario that asks for progress after the faults ends them`() {
        let without = ScenarioTable.all.filter { !$0.plan(Scenario.Setting(seed: 1)).heals }
        #expect(
            without.map(\.name).sorted() == [
                "S27", "S29", "S31", "S47", "S50", "S53", "scale", "slow",
            ])
    }

    /// What each of these wants is there, but for one thing.
    private static let spoiled: [String: @Sendable (inout WorldPlan) -> Void] = [
        // The half that hears nothing must come to give its view up.
        "S05": { $0.faults = [.scripted(.deafHalf(at: 2_000, milliseconds: 400))] },
        // The node must give up a view that the others have.
        "S06": {
            $0.faults = [.scripted(.cut(from: [1, 2, 3], to: [0], at: 3_000, milliseconds: 90))]
        },
        // Two nodes alone have the notarization, so that no quorum gives the view up.
        "S07b": {
            $0.faults.append(
                .scripted(.cut(from: [2, 3], to: [0, 1], at: 4_000, milliseconds: 6_000)))
        },
        // Evidence must come soon.
        "S27": { $0.corrupted = [Corruption(node: 0, behaviour: "silent")] },
        // Half of the progress must remain.
        "S28": { $0.faults = [.scripted(.lostProposals(at: 2_000, milliseconds: 8_000))] },
        // A twin too few for a fork.
        "S29": { $0.corrupted.removeLast() },
        // The others must not lose views.
        "S33": { $0.faults.append(.dead(node: ($0.divergentNodes.first ?? 0) ^ 1, from: 1_000)) },
        // Votes must be split.
        "S45": { $0.corrupted[0].behaviour = "time-skewer" },
        // Nobody may give up a view without a transaction of its own.
        "S48": { $0.faults.append(.scripted(.lostProposals(at: 1_000, milliseconds: 9_000))) },
        // With a jailed leader who is dead too its views are lost.
        "S49": { $0.faults = [.dead(node: 0, from: 1_000)] },
    ]

    @Test(arguments: spoiled.keys.sorted())
    func `a criterion fails when one thing is not as it says`(name: String) throws {
        let scenario = try #require(ScenarioTable.named(name))
        let spoil = try #require(ScenarioTests.spoiled[name])
        var plan = scenario.plan(Scenario.Setting(seed: 3))
        plan.milliseconds = 10_000
        plan.heals = false
        spoil(&plan)
        let own = scenario.violations(of: World(plan).run())
        #expect(own.contains { $0.rule == name }, "\(own)")
    }

    /// The rules for all hold beside every behaviour alone, and beside some of the pairs;
    /// `Tools/simulate --scenario S28 --seeds 190` goes through them all.
    @Test func `every Byzantine behaviour has its adversaries, and every adversary its behaviour`()
    {
        let behaviours = ByzantineScenarios.behaviours
        #expect(behaviours.map(\.number) == Array(1...17) + [19, 20])
        #expect(behaviours.flatMap(\.adversaries).sorted() == AdversaryLibrary.names.sorted())
    }

    @Test(arguments: Array(0..<19) + [58, 101, 150])
    func `S28 a Byzantine behaviour breaks no rule`(number: Int) throws {
        let scenario = try #require(ScenarioTable.named("S28"))
        #expect(ByzantineScenarios.combinations.count == 190)
        var plan = scenario.plan(Scenario.Setting(seed: UInt64(number)))
        #expect(plan.corrupted.count == (number % 190 < 19 ? 1 : 2))
        // A block forger must get a turn to lead, and the order changes with the genesis.
        plan.milliseconds = number == 11 ? 15_000 : 3_000
        plan.progressHeights = 2
        plan.followers = 0
        plan.faults = []
        let outcome = World(plan).run()
        #expect(outcome.violations.isEmpty, "\(plan.corrupted): \(outcome.violations)")
        #expect(outcome.height > 1)
        // Three seconds bring no question to some, and twins both speak the truth.
        let idle = ["reason-withholder", "resolver-liar", "range-liar", "twin"]
        for corruption in plan.corrupted where !idle.contains(corruption.behaviour) {
            #expect(outcome.nodes[corruption.node].lies > 0, "\(corruption)")
        }
    }
}
