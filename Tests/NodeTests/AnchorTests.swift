import Chain
import Cryptography
import Foundation
import Host
import TestScale
import Testing

@testable import Node

/// A node follows no history but that of the checkpoint that it was given.
@Suite(.live, .serialized, .timeLimit(.minutes(10))) struct AnchorTests {
    private struct Status: Decodable {
        let epoch: UInt64
        let checkpoint: String?
    }

    private struct Readiness: Decodable {
        struct Check: Decodable {
            let name: String
            let reason: String?
        }

        let checks: [Check]

        var behind: String? { checks.first { $0.name == "behind" }?.reason }
    }

    private static let wrong = Checkpoint(epoch: .zero, hash: Digest(.block, [7]))

    /// One validator whose epochs end within a second.
    private func network(checkpoint: Checkpoint? = nil) throws -> TestNetwork {
        var network = try TestNetwork(validators: 1, blockInterval: 20)
        try network.genesis.parameters.set("consensus.idleInterval", to: .integer(20))
        try network.genesis.parameters.set("consensus.epochLength", to: .integer(16))
        network.members[0].configuration.disk.checkpoint = checkpoint
        return network
    }

    /// Runs the node until it is in an epoch; `behind` is why it is not ready then, if so.
    private func run(
        _ network: TestNetwork, to epoch: UInt64
    ) async throws -> (checkpoint: Checkpoint?, behind: String?) {
        let found = try await withThrowingTaskGroup(of: Void.self) { group in
            let (node, port) = try network.node(0)
            group.addTask { try await node.run() }
            defer { group.cancelAll() }
            let client = try await TestClient(port: port.value())
            var status = try await client.get("/v1/status", as: Status.self)
            while status.epoch < epoch {
                try await Task.sleep(for: .milliseconds(20))
                status = try await client.get("/v1/status", as: Status.self)
            }
            let text = try await client.text("/readyz?verbose=true")
            let readiness = try JSONDecoder().decode(Readiness.self, from: Data(text.utf8))
            return (status.checkpoint.flatMap { Checkpoint($0) }, readiness.behind)
        }
        try await network.waitUntilClosed()
        return found
    }

    @Test func `a node stops where its blocks leave the checkpoint, and does not start with them`()
        async throws
    {
        let network = try network(checkpoint: Self.wrong)
        defer { network.remove() }
        let failure = await #expect(throws: NodeFailure.self) {
            try await network.node(0).node.run()
        }
        guard case .otherHistory(let history)? = failure else {
            Issue.record("it ended with \(String(describing: failure))")
            return
        }
        #expect(history.checkpoint == Self.wrong)
        try await network.waitUntilClosed()
        #expect(NodeErrorTests.startError(network) == history.description)
    }

    @Test func `a start holds the end of an old epoch against the checkpoint`() async throws {
        var network = try network()
        defer { network.remove() }
        let checkpoint = try #require(try await run(network, to: 1).checkpoint)
        network.members[0].configuration.disk.checkpoint = checkpoint
        #expect(try await run(network, to: checkpoint.epoch.value + 3).behind == nil)
        let wrong = Checkpoint(epoch: checkpoint.epoch, hash: Self.wrong.hash)
        network.members[0].configuration.disk.checkpoint = wrong
        #expect(
            NodeErrorTests.startError(network)
                == OtherHistory(checkpoint: wrong, end: checkpoint.hash).description)
    }

    @Test func `a node is not ready before it has come to its checkpoint`() async throws {
        let network = try network(checkpoint: Checkpoint(epoch: Epoch(900), hash: Self.wrong.hash))
        defer { network.remove() }
        let reason = try #require(try await run(network, to: 1).behind)
        #expect(
            reason.hasSuffix("snapshots.checkpoint, at the end of epoch 900."))
    }
}
