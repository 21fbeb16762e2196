import Chain
import Consensus
import Cryptography

/// What the criteria of several scenarios are made of. Times are in milliseconds.
extension Scenario.Setting {
    /// A plan with 50 ms between any two nodes and one transaction a second, without a fault.
    func plan(validators most: Int, milliseconds: UInt64, latency: UInt64 = 50) -> WorldPlan {
        var plan = WorldPlan(seed: seed, validators: validators ?? most)
        plan.latency = latency
        plan.load = WorldPlan.Load(perSecondThousandths: 1_000)
        plan.milliseconds = milliseconds
        plan.keepsTimeline = true
        return plan
    }
}

extension WorldPlan {
    /// What the machines may add to a step of the protocol: four syncs, an execution and a build,
    /// and the checks of signatures.
    var machineTime: UInt64 {
        4 * machines.syncMilliseconds + 2 * machines.executionMilliseconds + 10
    }

    /// A view that fails because nothing is proposed.
    var leaderTimeout: UInt64 { timing.leaderTimeout }

    /// Without what goes wrong: what a run is compared with.
    var faultFree: WorldPlan {
        var plan = self
        plan.faults = []
        plan.corrupted = []
        plan.heals = false
        return plan
    }

    func allBut(_ node: Int) -> [Int] { (0..<nodes).filter { $0 != node } }

    /// The faults by which no proposal of any validator has its justification.
    var bareProposals: [Fault] { (0..<validators).map { .scripted(.bareProposals(node: $0)) } }

    var hasBareProposals: Bool {
        faults.contains { if case .scripted(.bareProposals) = $0 { true } else { false } }
    }
}

/// Holds an outcome against the criteria of one scenario. What is not met is a violation of the
/// rule that has the scenario's name.
struct Judge {
    private let name: String
    private let outcome: Outcome
    /// Those of the rules for all, then those of the criteria.
    private(set) var violations: [Violation]

    init(_ name: String, of outcome: Outcome) {
        self.name = name
        self.outcome = outcome
        violations = outcome.violations
    }

    mutating func fail(_ detail: String) { require(false, detail) }

    mutating func require(_ isMet: Bool, _ detail: @autoclosure () -> String, rule: String? = nil) {
        if !isMet { violations.append(Violation(rule ?? name, detail())) }
    }

    /// Progress within H of <doc:SimulatedWorld#Healing> after the faults.
    mutating func requireHeal() {
        guard let healing = outcome.healing, healing.took > healing.bound else { return }
        fail("progress took \(healing.took) ms of \(healing.bound) after the faults")
    }

    /// No height becomes final between two moments.
    mutating func requireNoFinality(from start: UInt64, to end: UInt64) {
        let (before, after) = (outcome.timeline.height(at: start), outcome.timeline.height(at: end))
        require(before == after, "heights \(before + 1)...\(after) became final")
    }

    /// Nobody but some nodes gives up a view of another leader than these.
    mutating func requireNoTimeouts(
        of nodes: [Int] = [], but leaders: [Int], to end: UInt64 = .max / 2_000_000
    ) {
        let unit = WorldPlan.nanosecondsPerMillisecond
        let wrong = outcome.timeline.timeouts.first {
            $0.at <= end * unit && !leaders.contains($0.leader) && !nodes.contains($0.node)
        }
        guard let wrong else { return }
        fail(
            "node \(wrong.node) gave up view \(wrong.view) of leader \(wrong.leader) "
                + "after \(wrong.at / unit) ms")
    }

    /// Nobody signs a nullify vote, for whatever reason.
    mutating func requireNoNullifyVotes() {
        guard let given = outcome.timeline.signings.first(where: \.isNullify) else { return }
        fail("node \(given.node) gave up view \(given.view)")
    }

    /// At least so many heights more between two moments.
    mutating func requireHeights(_ least: UInt64, from start: UInt64, to end: UInt64) {
        let (first, last) = (outcome.timeline.height(at: start), outcome.timeline.height(at: end))
        let gained = last > first ? last - first : 0
        require(gained >= least, "\(gained) heights from \(start) to \(end) ms are below \(least)")
    }

    /// A node has a height by a moment.
    mutating func requireHeight(_ height: UInt64, of node: Int, by most: UInt64) {
        let reached = outcome.timeline.reached(height, by: node)
        require(
            reached.map { $0 <= most } ?? false,
            "node \(node) had height \(height) at \(reached ?? 0), not by \(most) ms")
    }

    /// So many percent of the blocks that the honest leaders alone would have made in the time: of
    /// what the same network makes without a fault, the share of their slots.
    mutating func requireShare(percent: UInt64) {
        let plan = outcome.plan
        let usual = World(plan.faultFree).run().timeline.height(at: plan.milliseconds)
        let made = outcome.timeline.height(at: plan.milliseconds)
        let count = UInt64(plan.validators)
        let slots = count - UInt64(plan.corrupted.count)
        require(
            made * count * 100 >= usual * slots * percent,
            "\(made) blocks are below \(percent) % of \(slots) in \(count) of \(usual)")
        require(usual > 0 && !plan.corrupted.isEmpty, "nobody is Byzantine")
    }
}

extension Outcome {
    /// Who has the seats of an epoch, in their order: by power, then by key.
    func seats(of epoch: UInt64) -> [Seating.Seat] {
        let cast = Cast(plan)
        return Seating(plan).expectedSeats(of: Epoch(epoch)).sorted { a, b in
            guard a.power == b.power else { return a.power > b.power }
            let keys = [a, b].map { cast.members[$0.node].consensusKey?.bytes ?? [] }
            return keys[0].lexicographicallyPrecedes(keys[1])
        }
    }

    /// The nodes that follow the protocol and are not switched off for good.
    var honest: [Int] {
        let dead = plan.deadNodes
        return (0..<plan.nodes).filter { !plan.isByzantine($0) && !dead.contains($0) }
    }

    /// When the last of some nodes had entered each view of an epoch, in nanoseconds; only views
    /// that all of them entered.
    func lastEntries(of nodes: [Int], epoch: UInt64 = 0) -> [UInt64: (at: UInt64, leader: Int)] {
        var seen: [UInt64: (at: UInt64, leader: Int, count: Int)] = [:]
        for entry in timeline.entries where entry.epoch == epoch && nodes.contains(entry.node) {
            let count = (seen[entry.view]?.count ?? 0) + 1
            seen[entry.view] = (entry.at, entry.leader, count)
        }
        return seen.filter { $0.value.count >= nodes.count }
            .mapValues { (at: $0.at, leader: $0.leader) }
    }
}
