import API
import HTTPTypes
import HummingbirdCore
import NIOCore
import StateQueries

extension StatusRoutes {
    /// Serves only the metrics and probes, with connection slots that API clients cannot fill.
    func serveProbes(host: String, port: Int) async throws {
        var table = RouteTable()
        addProbes(to: &table, isPrivate: true)
        try await table.serve(host: host, port: port)
    }
}

/// Serves `/livez`, `/healthz` and `/metrics` for a process that is not a node.
public func serveProbes(
    host: String, port: Int, namespace: String,
    current: @escaping @Sendable () -> (health: HealthJSON, metrics: [MetricFamily])
) async throws {
    var table = RouteTable()
    let process = ProcessMetrics()
    table.respond(Routes.live) { _, _ in textResponse("ok\n") }
    table.respond(Routes.health) { _, _ in healthResponse(current().health) }
    table.respond(Routes.metrics) { _, _ in
        metricsResponse(current().metrics + process.families, namespace: namespace)
    }
    try await table.serve(host: host, port: port)
}

func healthResponse(_ health: HealthJSON) -> Response {
    jsonResponse(health, status: health.healthy ? .ok : .serviceUnavailable)
}

func metricsResponse(_ families: [MetricFamily], namespace: String) -> Response {
    var text = PrometheusText(namespace: namespace)
    for family in families { text.append(family) }
    return textResponse(text.text, type: "text/plain; version=0.0.4; charset=utf-8")
}

extension RouteTable {
    fileprivate func serve(host: String, port: Int) async throws {
        let listener = Listener(host: host, port: port, connectionsMax: 32) { _ in
        } respond: { [routes] request, channel in
            let parts = PathPattern.parts(of: request.uri.path)
            guard [.get, .head].contains(request.method),
                let route = routes.first(where: { $0.path.parameters(in: parts) != nil })
            else { return Response(status: .notFound) }
            do {
                return try await route.respond(request, APIContext(channel))
            } catch let problem as Problem {
                return problem.response()
            }
        }
        try await listener.run {
            HTTP1Channel(responder: $0, configuration: .init(idleTimeout: .seconds(60)))
        }
    }
}
