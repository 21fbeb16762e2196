import API

/// Computes the response of every route that follows from the state. A node serves these responses,
/// and a verifying client derives them again from proven records.
package struct StateRoutes: Sendable {
    package struct Handler: Sendable {
        package let route: RouteDescription
        /// Whether clients poll the route, so that it is served with an entity tag.
        package let isTagged: Bool
        package let answer:
            @Sendable (Query, PathParameters) async throws -> any Encodable & Sendable
    }

    struct Table {
        var handlers: [Handler] = []

        mutating func answer<Answer>(
            _ route: Route<Answer>, isTagged: Bool = false,
            _ body: @escaping @Sendable (Query, PathParameters) async throws -> Answer
        ) {
            handlers.append(
                Handler(route: route.description, isTagged: isTagged) { try await body($0, $1) })
        }
    }

    let node: StateSource
    package let validatorIndex = ValidatorIndexCache()

    package init(_ node: StateSource) { self.node = node }

    package func handlers() -> [Handler] {
        var table = Table()
        addAccountRoutes(to: &table)
        addCommitteeRoutes(to: &table)
        addCommunityRoutes(to: &table)
        addContractRoutes(to: &table)
        addGovernanceRoutes(to: &table)
        addHoldingRoutes(to: &table)
        addRepresentationRoutes(to: &table)
        addStakeRoutes(to: &table)
        addValidatorRoutes(to: &table)
        return table.handlers
    }

    package func answer(
        _ route: RouteDescription, _ path: PathParameters, _ query: Query
    ) async throws -> Result<any Encodable & Sendable, Problem> {
        guard let handler = handlers().first(where: { $0.route.path == route.path }) else {
            return .failure(.unknownRoute)
        }
        do {
            try route.check(query)
            return .success(try await handler.answer(query, path))
        } catch let problem as Problem {
            return .failure(problem)
        }
    }
}
