import API
import AlthingClient
import CommandSupport
import Foundation
import FoundationNetworking
import Terminal

/// What a node answers to those who watch it: no JSON, or JSON with the status of an error.
extension Client {
    /// - Throws: `URLError` if no answer comes.
    func metrics() async throws -> MetricsAnswer {
        MetricsAnswer(String(decoding: try await body(at: Routes.metrics.path([])), as: UTF8.self))
    }

    /// All checks with their reasons, whether the node is ready or not.
    func readiness() async throws -> ReadinessJSON {
        let body = try await body(at: Routes.ready.path([]) + "?verbose=1")
        return try JSONDecoder().decode(ReadinessJSON.self, from: body)
    }

    /// A public node hides the health probe, so its readiness checks stand in.
    func health() async throws -> HealthJSON {
        if let health = try await reportedHealth() { return health }
        return HealthJSON(problems: try await readiness().problems)
    }

    /// Nil if the node or its proxy does not publish the probe.
    func reportedHealth() async throws -> HealthJSON? {
        let body = try await body(at: Routes.health.path([]))
        return try? JSONDecoder().decode(HealthJSON.self, from: body)
    }

    private func body(at path: String) async throws -> Data {
        guard let url = URL(string: base + path), let node = NodeConnection(base, patience: 10)
        else { throw URLError(.badURL) }
        return try await node.reply(to: URLRequest(url: url)).body
    }
}

extension HealthJSON {
    var votingText: String {
        if voting { return "yes" }
        if shouldVote {
            let isWaiting =
                healthy && problems.contains { $0.cause == HealthCause.genesis.rawValue }
            return isWaiting ? "from the launch" : "NO, although the validator has a seat"
        }
        return role == "validator" ? "no: no seat in this epoch" : "no: a \(printable(role))"
    }
}
