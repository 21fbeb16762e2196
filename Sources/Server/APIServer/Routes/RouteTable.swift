import API
import HummingbirdCore
import StateQueries

/// A route with what answers it.
struct ServedRoute: Sendable {
    typealias Handler = @Sendable (Request, APIContext) async throws -> Response

    let description: RouteDescription
    let path: PathPattern
    let respond: Handler
}

/// What a server answers: its router and its description are made of this.
struct RouteTable {
    private(set) var routes: [ServedRoute] = []

    /// Answers with a value that may be another one at the next question.
    mutating func answer<Answer>(
        _ route: Route<Answer>,
        _ handler: @Sendable @escaping (Request, APIContext) async throws -> Answer
    ) {
        add(route.description) { jsonResponse(try await handler($0, $1)) }
    }

    /// Answers with a value that clients may keep.
    mutating func keep<Answer>(
        _ route: Route<Answer>,
        _ handler: @Sendable @escaping (Request, APIContext) async throws -> (Answer, Keeping)
    ) {
        add(route.description) { request, context in
            let (value, keeping) = try await handler(request, context)
            return request.answer(value, keeping: keeping)
        }
    }

    /// Answers with something else than JSON, or with another status than 200.
    mutating func respond<Answer>(
        _ route: Route<Answer>,
        _ handler: @Sendable @escaping (Request, APIContext) async throws -> Response
    ) {
        add(route.description, handler)
    }

    mutating func add(_ handler: StateRoutes.Handler) {
        add(handler.route) { request, context in
            let value = try await handler.answer(request.query, context.path)
            return handler.isTagged
                ? request.answer(value, keeping: .whileUnchanged) : jsonResponse(value)
        }
    }

    private mutating func add(
        _ description: RouteDescription, _ respond: @escaping ServedRoute.Handler
    ) {
        let path = PathPattern(description.path)
        routes.append(
            ServedRoute(description: description, path: path) { request, context in
                try description.check(request.query)
                return try await respond(request, context)
            })
    }
}
