import ArgumentParser
import Simulator

/// Networks that form from one known address: what broke, and how long it took.
enum PeersReport {
    static func run(nodes: Int, seeds: Range<UInt64>, seconds: UInt64?) throws {
        let start = ContinuousClock.now
        var runs: [(plan: PeerPlan, outcome: PeerOutcome)] = []
        for seed in seeds {
            if let seconds, .now - start > .seconds(seconds) { break }
            var plan = PeerPlan(seed: seed)
            plan.nodes = nodes
            let outcome = PeerWorld(plan).run()
            for violation in outcome.violations { print("seed \(seed): \(violation)") }
            runs.append((plan, outcome))
        }
        func healings(after event: PeerPlan.Event) -> [UInt64] {
            runs.filter { $0.plan.event == event }.compactMap(\.outcome.healedMilliseconds)
        }
        print("seeds: \(runs.count), each with \(nodes) nodes")
        print("formed: \(spread(runs.compactMap(\.outcome.formedMilliseconds)))")
        print("healed after half was gone: \(spread(healings(after: .halfGone)))")
        print("healed after a partition: \(spread(healings(after: .partition)))")
        print("most calls of a node to liars: \(runs.map(\.outcome.liarCallsMax).max() ?? 0)")
        let violations = runs.reduce(0) { $0 + $1.outcome.violations.count }
        print("violations: \(violations)")
        if violations > 0 { throw ExitCode(1) }
    }

    static func spread(_ milliseconds: [UInt64]) -> String {
        let sorted = milliseconds.sorted()
        guard let worst = sorted.last else { return "in no run" }
        return "median \(sorted[sorted.count / 2] / 1_000) s, worst \(worst / 1_000) s"
    }
}
