import Chain
import OperatorCommands
import Simulator

/// A simulation of the same nodes, in which hours pass in seconds and a seed repeats everything.
package struct SimulatedStage: ScenarioStage {
    private let world: World
    private let count: Int

    package init(validators count: Int, seed: UInt64) {
        var plan = WorldPlan(seed: seed, validators: count)
        plan.latency = 1
        plan.faults = [.jitter(2)]
        // As a chain of development has them.
        let parameters = Parameters.development
        plan.blockInterval = parameters.blockInterval
        plan.idleInterval = parameters.idleInterval
        plan.retryInterval = parameters.retryInterval
        plan.revision = .newest
        world = World(plan)
        self.count = count
        // All run before the first step, as processes do: what does not run cannot be killed.
        world.pass(milliseconds: 1)
    }

    package var time: UInt64 { world.milliseconds }

    /// All that has happened so far.
    package var trace: Trace { world.trace }

    package func pass(milliseconds: UInt64) { world.pass(milliseconds: milliseconds) }

    package func perform(_ fault: DevnetFault) {
        switch fault {
        case .partition(let groups):
            world.separate(
                groups: (1...count).map { node in groups.firstIndex { $0.contains(node) } ?? 0 })
        case .heal:
            world.reconnect()
            for node in 0..<count { world.delay(node, milliseconds: 0) }
        case .delay(let milliseconds, let nodes):
            for node in nodes { world.delay(node - 1, milliseconds: milliseconds) }
        case .kill(let nodes): for node in nodes { world.kill(node - 1) }
        case .start(let nodes): for node in nodes { world.start(node - 1) }
        case .pause(let nodes): for node in nodes { world.pause(node - 1) }
        case .resume(let nodes): for node in nodes { world.resume(node - 1) }
        case .warp(let milliseconds): world.warp(milliseconds: Int64(clamping: milliseconds))
        }
    }

    package func heights() -> [Int: Height] {
        (1...count).reduce(into: [:]) { $0[$1] = world.height(of: $1 - 1) }
    }

    package func violations() -> [String] { world.violations.map(\.description) }
}
