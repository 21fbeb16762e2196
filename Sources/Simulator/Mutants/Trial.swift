import Chain
import Consensus

/// One way to look for a bug: a seed, and what is wrong with it. Sound code passes every trial.
public struct Trial: Sendable {
    public let name: String
    /// How many seeds are tried before the next trial.
    public let seeds: UInt64
    private let find: @Sendable (UInt64, Revision?) -> [Violation]

    init(
        _ name: String, seeds: UInt64,
        _ find: @escaping @Sendable (UInt64, Revision?) -> [Violation]
    ) {
        self.name = name
        self.seeds = seeds
        self.find = find
    }

    /// - Parameter revision: of the chain's rules; nil: the trial's own, or what the seed draws.
    public func run(_ seed: UInt64, revision: Revision? = nil) -> [Violation] {
        find(seed, revision)
    }

    // MARK: Engines alone

    /// Milliseconds each.
    static let scripts: [Trial] = [
        Trial("straggler", seeds: 1) { TwinScripts.straggler($1 ?? .drawn(by: $0)) },
        Trial("selective votes", seeds: 1) { TwinScripts.selectiveVotes($1 ?? .drawn(by: $0)) },
        Trial("late notarization", seeds: 1) { TwinScripts.lateNotarization($1 ?? .drawn(by: $0)) },
        Trial("fork", seeds: 1) { TwinScripts.fork($1 ?? .drawn(by: $0)) },
        Trial("equivocation", seeds: 1) { TwinScripts.equivocation($1 ?? .drawn(by: $0)) },
        Trial("divided leader", seeds: 1) { TwinScripts.dividedLeader($1 ?? .drawn(by: $0)) },
        Trial("forged messages", seeds: 1) { _, _ in ForgedMessages.violations() },
        Trial("damaged logs", seeds: 1) { _, _ in DamagedLogs.violations() },
    ]

    static func twins(_ seeds: UInt64) -> Trial {
        Trial("twins", seeds: seeds) {
            TwinCampaign.run(TwinCampaign.sample($0, revision: $1)).violations
        }
    }

    static func sharedGuard(_ seeds: UInt64) -> Trial {
        Trial("twins with one table", seeds: seeds) {
            TwinScripts.sharedGuard(seed: $0, revision: $1)
        }
    }

    // MARK: Whole nodes

    static func swarm(_ seeds: UInt64) -> Trial {
        Trial("swarm", seeds: seeds) { seed, revision in
            var plan = Swarm.plan(seed: seed, validators: 4 + Int(seed % 3))
            plan.revision = revision ?? plan.revision
            plan.milliseconds = 20_000
            return World(plan).run().violations
        }
    }

    static func named(_ scenario: String, seeds: UInt64) -> Trial {
        Trial(scenario, seeds: seeds) { seed, revision in
            guard let chosen = ScenarioTable.named(scenario) else {
                return [Violation("trial", "there is no scenario \(scenario)")]
            }
            return chosen.violations(
                of: World(chosen.plan(Scenario.Setting(seed: seed, revision: revision))).run())
        }
    }

    /// A leader whose blocks are never right, until it sits in jail for that.
    static let flawedBlocks = Trial("flawed blocks", seeds: 4) { seed, revision in
        var plan = WorldPlan(seed: seed, validators: 4)
        plan.revision = revision ?? plan.revision
        plan.milliseconds = 5_000
        plan.blockInterval = 100
        plan.idleInterval = 100
        plan.corrupted = [Corruption(node: 0, behaviour: "block-forger")]
        return World(plan).run().violations
    }

    /// While no view has a block, only certificates say where everybody is; one node finds its log
    /// deleted.
    static let lostLog = Trial("lost log", seeds: 2) { seed, revision in
        var plan = WorldPlan(seed: seed, validators: 4)
        plan.revision = revision ?? plan.revision
        plan.milliseconds = 60_000
        plan.faults = [
            .scripted(.lostProposals(at: 5_000, milliseconds: 50_000)), .lostLog(node: 0),
            .crash(node: 0, at: 50_000, downMilliseconds: 500),
        ]
        return World(plan).run().violations
    }

    /// A range overtakes the engine in about one seed of six, and which seeds those are changes
    /// with the protocol.
    private static let stalled = named("stalled", seeds: 24)

    /// Whole nodes in situations of one kind each: most take a second or less.
    static let directed: [Trial] = [
        flawedBlocks, lostLog, named("unsynced", seeds: 2), stalled,
        named("failures", seeds: 2), named("slow", seeds: 2), named("S21", seeds: 2),
        named("hailstorm", seeds: 6), named("away", seeds: 6), named("S02", seeds: 1),
        named("S08", seeds: 1), named("S17", seeds: 2), named("S33", seeds: 1),
        named("S49", seeds: 3), named("repeated", seeds: 2),
    ]

    static let peers = Trial("peers", seeds: 3) { seed, _ in
        PeerWorld(PeerPlan(seed: seed)).run().violations
    }

    static let joins = Trial("joins", seeds: 24) { seed, _ in
        JoinWorld.run(JoinPlan(seed: seed)).violations
    }

    /// Everything, from cheap to dear: what each mutant goes through until it is found.
    public static let all: [Trial] =
        scripts + [twins(60), sharedGuard(20)] + directed
        + [peers, joins, swarm(40), twins(1_000), swarm(1_000)]

    /// What sound code must pass before a mutant's failing means anything.
    public static let baseline: [Trial] =
        scripts + [twins(60), sharedGuard(20)] + directed + [peers, joins, swarm(6)]

    public static func named(_ name: String) -> Trial? { all.first { $0.name == name } }
}
