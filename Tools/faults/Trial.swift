import Foundation
import Harness

/// How a scenario is to run.
struct Setup: Sendable {
    let scenario: Scenario
    /// Among all scenarios; it decides the ports.
    let number: Int
    let program: String
    let kills: Int
    let seed: UInt64
    let isolation: Isolation
}

/// What a running scenario is given: the setup, its chance, and networks.
final class Trial {
    private let setup: Setup
    /// The scenario's own: the same seed gives the same draws whether or not others ran before.
    var random: SplitMix
    private var networks: [TestNetwork] = []

    init(_ setup: Setup) {
        self.setup = setup
        let hash = setup.scenario.name.utf8.reduce(UInt64(14_695_981_039_346_656_037)) {
            ($0 ^ UInt64($1)) &* 1_099_511_628_211
        }
        random = SplitMix(seed: setup.seed ^ hash)
    }

    private var scenario: String { setup.scenario.name }
    var kills: Int { setup.kills }
    var isolation: Isolation { setup.isolation }

    /// Homes and a genesis for validators of equal power, of which none runs yet.
    ///
    /// - Parameters:
    ///   - epochLength: in blocks; if not given, the shortest that there is, so that faults meet
    ///     boundaries.
    ///   - validators: at most the usual four, which have ports.
    func network(
        epochLength: Int = 16, validators: Int = TestNetwork.validatorCount
    ) async throws -> TestNetwork {
        let folder = "\(Guardian.folder)/\(scenario)-\(networks.count + 1)"
        let nodes = try await Ceremony(program: setup.program, folder: folder).found(
            ports: ports..<ports + validators,
            parameters: [
                "consensus.blockInterval=100ms", "consensus.idleInterval=200ms",
                "consensus.epochLength=\(epochLength)",
            ], accounts: ["alice", "bob", "carol", "dave"])
        let network = TestNetwork(folder: folder, program: setup.program, nodes: nodes)
        networks.append(network)
        return network
    }

    /// Below the ports that the system gives to outgoing connections: one of those could take the
    /// port of a node that is down. No two scenarios have the same, nor two runs as a rule.
    private var ports: Int {
        27_000 + Int(getpid()) % 15 * 200 + setup.number * TestNetwork.validatorCount
    }

    /// The same as `network` with all four at work.
    func runningNetwork(epochLength: Int = 16) async throws -> TestNetwork {
        let network = try await network(epochLength: epochLength)
        try await network.startAll()
        return network
    }

    func end() async {
        for network in networks {
            await network.nodes.remove(with: network.folder)
        }
        networks = []
    }

    /// Copies the logs to where they stay.
    func keepLogs() -> String? {
        let files = FileManager.default
        let kept = NSTemporaryDirectory() + "althing-faults-\(scenario)-\(UUID().uuidString)"
        guard !networks.isEmpty,
            (try? files.createDirectory(atPath: kept, withIntermediateDirectories: true)) != nil
        else { return nil }
        for (number, network) in networks.enumerated() {
            for node in network.nodes {
                let name = "\(number + 1)-validator\(node.number).log"
                try? files.copyItem(atPath: node.logFile, toPath: "\(kept)/\(name)")
            }
        }
        return kept
    }

    /// A line for who waits.
    func note(_ text: String) {
        FileHandle.standardError.write(Data("  \(scenario): \(text)\n".utf8))
    }
}
