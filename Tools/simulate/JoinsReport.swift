import ArgumentParser
import Simulator

/// Nodes that join by a snapshot: what broke, and how long it took.
enum JoinsReport {
    static func run(seeds: Range<UInt64>, seconds: UInt64?) throws {
        let start = ContinuousClock.now
        var outcomes: [JoinOutcome] = []
        for seed in seeds {
            if let seconds, .now - start > .seconds(seconds) { break }
            let outcome = JoinWorld.run(JoinPlan(seed: seed))
            for violation in outcome.violations { print("seed \(seed): \(violation)") }
            outcomes.append(outcome)
        }
        print("seeds: \(outcomes.count)")
        print("joined: \(PeersReport.spread(outcomes.map(\.milliseconds)))")
        print("kills: \(outcomes.reduce(0) { $0 + $1.crashes })")
        print("lies found out: \(outcomes.reduce(0) { $0 + $1.lies })")
        let violations = outcomes.reduce(0) { $0 + $1.violations.count }
        print("violations: \(violations)")
        if violations > 0 { throw ExitCode(1) }
    }
}
