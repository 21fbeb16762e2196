import API
import HTTPTypes
import HummingbirdCore
import StateQueries

/// Finds the route that answers a request.
struct Router: Sendable {
    /// A request is held against the few routes of its subject.
    private let routes: [Substring?: [ServedRoute]]
    private let states: StateRule

    init(routes: [ServedRoute], states: StateRule) {
        self.routes = Dictionary(grouping: routes, by: \.path.subject)
        self.states = states
    }

    func respond(to request: Request, _ context: APIContext) async throws -> Response {
        let parts = PathPattern.parts(of: request.uri.path)
        let found = routes[PathPattern.subject(of: parts), default: []].compactMap { route in
            route.path.parameters(in: parts).map { (route: route, parameters: $0) }
        }
        // What stands for a parameter elsewhere may be the name of a path of its own.
        let named = found.filter(\.parameters.values.isEmpty)
        let offered = named.isEmpty ? found : named
        guard !offered.isEmpty else { throw Problem.unknownRoute }
        guard let match = offered.first(where: { $0.route.methods.contains(request.method) }) else {
            var response = Problem.unknownMethod.response()
            response.headers[.allow] =
                offered.flatMap(\.route.methods).map(\.rawValue).joined(separator: ", ")
            return response
        }
        var context = context
        context.path = match.parameters
        if match.route.description.isOfState,
            let response = try await states.respond(
                to: request, match.route.description, context.path)
        {
            return response
        }
        return try await match.route.respond(request, context)
    }
}

extension ServedRoute {
    fileprivate var methods: [HTTPRequest.Method] {
        switch description.method {
        case .get: [.get, .head]
        case .post: [.post]
        case .put: [.put]
        }
    }
}
