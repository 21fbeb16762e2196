/// The description of a node's HTTP interface for programs, by OpenAPI 3.1.
public enum OpenAPI {
    public static func document(of routes: [RouteDescription]) -> AnyJSON {
        let book = SchemaBook()
        var paths: [String: [String: AnyJSON]] = [:]
        for route in routes {
            paths[path(of: route), default: [:]][route.method.rawValue] = operation(route, book)
        }
        let written = paths.mapValues { AnyJSON.object($0) }
        return [
            "openapi": "3.1.0",
            "info": [
                "title": "Althing", "version": .text(StatusJSON.interface),
                "summary": "The HTTP API of an Althing node.",
            ],
            "paths": .object(written), "components": ["schemas": .object(book.components)],
        ]
    }

    /// `/v1/accounts/{address}` for `/v1/accounts/:address`.
    private static func path(of route: RouteDescription) -> String {
        "/"
            + route.path.split(separator: "/")
            .map { $0.hasPrefix(":") ? "{\($0.dropFirst())}" : String($0) }
            .joined(separator: "/")
    }

    private static func operation(_ route: RouteDescription, _ book: SchemaBook) -> AnyJSON {
        var operation: [String: AnyJSON] = [
            "operationId": .text(name(of: route)), "summary": .text(route.summary),
            "parameters": .list(route.parameters.map { parameter($0, of: route) }),
            "responses": .object(responses(of: route, book)),
        ]
        if let body = route.body {
            operation["requestBody"] = [
                "description": .text(body.summary), "required": true,
                "content": .object(body.content(book)),
            ]
        }
        return .object(operation)
    }

    /// `accountsAddressStake` for `/v1/accounts/:address/stake`.
    private static func name(of route: RouteDescription) -> String {
        let words = route.path.split { "/:.".contains($0) }.filter { $0 != "v1" }
            .map { $0.prefix(1).uppercased() + $0.dropFirst() }
        let name = words.joined()
        return route.method == .get
            ? name.prefix(1).lowercased() + name.dropFirst() : route.method.rawValue + name
    }

    private static func parameter(_ parameter: Parameter, of route: RouteDescription) -> AnyJSON {
        let isInPath = route.isInPath(parameter)
        return [
            "name": .text(parameter.name), "in": isInPath ? "path" : "query",
            "required": .boolean(isInPath || parameter.isRequired),
            "description": .text(parameter.summary),
            "schema": parameter.schema,
        ]
    }

    private static func responses(
        of route: RouteDescription, _ book: SchemaBook
    ) -> [String: AnyJSON] {
        var responses: [String: AnyJSON] = [:]
        for answer in route.answers {
            responses[String(answer.status)] = [
                "description": .text(route.summary),
                "content": [answer.mediaType: ["schema": answer.schema(book)]],
            ]
        }
        let problems = Dictionary(
            grouping: ProblemKind.ofAnyRequest + route.problems, by: \.status)
        let plain = book.schema(of: ProblemJSON.self)
        for (status, kinds) in problems where responses[String(status)] == nil {
            let codes = kinds.map {
                $0.code == "*" ? "a mempool or ledger error code" : "`\($0.code)`"
            }
            let schema = route.isOfState && status == 404 ? book.withProof(plain) : plain
            responses[String(status)] = problem(codes.joined(separator: ", "), schema)
        }
        responses["default"] = problem("Any other error.", plain)
        return responses
    }

    private static func problem(_ description: String, _ schema: AnyJSON) -> AnyJSON {
        [
            "description": .text(description),
            "content": ["application/problem+json": ["schema": schema]],
        ]
    }
}
