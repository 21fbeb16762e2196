import HTTPTypes
import HummingbirdCore
import NIOCore

extension Handlers {
    /// Serves only the metrics and probes, with connection slots that API clients cannot fill.
    func serveProbes(host: String, port: Int) async throws {
        var table = RouteTable()
        addProbes(to: &table, isPrivate: true)
        let listener = Listener(host: host, port: port, connectionsMax: 32) { _ in
        } respond: { [routes = table.routes] request, channel in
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
