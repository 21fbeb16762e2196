import API
import HummingbirdCore

/// A route with what answers it.
struct ServedRoute: Sendable {
    typealias Handler<Answer> = @Sendable (Request, APIContext) async throws -> Answer

    let description: RouteDescription
    let path: PathPattern
    /// nil where the answer is no value that JSON tells.
    let answer: Handler<any Encodable & Sendable>?
    let respond: Handler<Response>
}

/// What a server answers: its router and its description are made of this.
struct RouteTable {
    private(set) var routes: [ServedRoute] = []

    /// Answers with a value that may be another one at the next question.
    mutating func answer<Answer>(
        _ route: Route<Answer>,
        _ handler: @Sendable @escaping (Request, APIContext) async throws -> Answer
    ) {
        add(route, answer: handler) { jsonResponse(try await handler($0, $1)) }
    }

    /// Answers with a value that clients may keep.
    mutating func keep<Answer>(
        _ route: Route<Answer>,
        _ handler: @Sendable @escaping (Request, APIContext) async throws -> (Answer, Keeping)
    ) {
        add(route, answer: { try await handler($0, $1).0 }) { request, context in
            let (value, keeping) = try await handler(request, context)
            return request.answer(value, keeping: keeping)
        }
    }

    /// Answers with something else than JSON, or with another status than 200.
    mutating func respond<Answer>(
        _ route: Route<Answer>,
        _ handler: @Sendable @escaping (Request, APIContext) async throws -> Response
    ) {
        add(route, handler)
    }

    private mutating func add<Answer>(
        _ route: Route<Answer>, answer: ServedRoute.Handler<Answer>? = nil,
        _ respond: @escaping ServedRoute.Handler<Response>
    ) {
        let description = route.description
        var value: ServedRoute.Handler<any Encodable & Sendable>?
        if let answer { value = { try await answer($0, $1) } }
        let path = PathPattern(description.path)
        routes.append(
            ServedRoute(description: description, path: path, answer: value) { request, context in
                try description.check(request.query)
                return try await respond(request, context)
            })
    }
}

extension RouteDescription {
    /// - Throws: for a parameter that is not known, without which the answer would be one to
    ///   another question.
    func check(_ query: Query) throws(Problem) {
        // Who watches a node may call it as any other service is called.
        guard path.hasPrefix("/v1/") else { return }
        let names = self.query.map(\.name)
        guard let unknown = query.firstName(notIn: names) else { return }
        throw Problem.unknownParameter(unknown, known: names)
    }
}

extension Problem {
    fileprivate static func unknownParameter(_ name: String, known: [String]) -> Problem {
        let name = String(name.prefix(64))
        let names = known.sorted().joined(separator: ", ")
        return Problem(
            .unknownParameter, "Unknown query parameter `\(name)`.",
            hint: known.isEmpty ? "This route takes no parameters." : "This route takes \(names).",
            details: ["parameter": name])
    }
}

/// A page of a list that is at hand as a whole; all of it, unless a limit is asked for.
func page<Item>(of items: [Item], _ query: Query) throws(Problem) -> Page<Item> {
    let start = Int(clamping: try query.numberCursor() ?? 0)
    let size = query.text("limit") == nil ? items.count : try query.pageSize()
    let rest = items.dropFirst(start)
    return Page(
        items: Array(rest.prefix(size)), next: rest.count > size ? String(start + size) : nil)
}

/// A page of a list in the state, and the place to go on behind if the list has more.
///
/// - Parameter read: gives at most so many items behind a place, or from the start for nil.
func readPage<Item, Place>(
    of size: Int, after start: Place?, by place: (Item) -> Place,
    _ read: (_ after: Place?, _ limit: Int) -> [Item]
) -> (found: [Item], next: Place?) {
    let found = read(start, size)
    guard found.count == size, let last = found.last.map(place), !read(last, 1).isEmpty else {
        return (found, nil)
    }
    return (found, last)
}

extension Page {
    /// - Parameter found: one more than `size` if there is a next page.
    init(first size: Int, of found: [Item], cursor: (Item) -> String) {
        let items = Array(found.prefix(size))
        self.init(items: items, next: found.count > size ? items.last.map(cursor) : nil)
    }
}
