/// A path of the HTTP interface, with all that its server, its clients and its description share.
///
/// The server answers what it was given a route for, and `/v1/openapi.json` is written from the
/// same routes, so that neither says what the other does not do.
public struct Route<Answer: Codable & Sendable>: Sendable {
    public let description: RouteDescription

    /// - Parameters:
    ///   - path: with `:name` for each parameter that stands in it.
    ///   - summary: one sentence for people.
    ///   - body: what is sent to the path; nil where something is read.
    ///   - method: of a request with a body.
    ///   - status: of the answer.
    ///   - mediaType: of the answer.
    init(
        _ path: String, _ summary: String, _ parameters: [Parameter] = [],
        body: BodyDescription? = nil, method: RouteDescription.Method = .post, status: UInt16 = 200,
        mediaType: String = "application/json", problems: [ProblemKind] = []
    ) {
        description = RouteDescription(
            method: body == nil ? .get : method, path: path, summary: summary,
            parameters: parameters, body: body,
            answers: [AnswerDescription(Answer.self, status: status, mediaType: mediaType)],
            problems: problems)
    }

    /// The path of one question.
    ///
    /// - Parameter names: what stands for each parameter of the path, in order.
    public func path(_ names: [String]) -> String {
        var names = names[...]
        return description.path.split(separator: "/")
            .map { "/" + ($0.hasPrefix(":") ? names.popFirst() ?? "" : String($0)) }
            .joined()
    }

    private init(_ description: RouteDescription) {
        self.description = description
    }

    /// A route whose answer follows from the state alone: it can be that after another block, and
    /// come with its proof (<doc:Proofs>).
    static func ofState(
        _ path: String, _ summary: String, _ parameters: [Parameter] = [],
        problems: [ProblemKind] = []
    ) -> Route where Answer: ProvableResponse {
        var description = Route(
            path, summary, parameters + [.at, .proof],
            problems: problems + [.blockNotFound, .statePruned]
        ).description
        description.isOfState = true
        description.answers = description.answers.map(\.withProof)
        return Route(description)
    }

    /// The same route, which may also answer with something else.
    func or<Other: Codable & Sendable>(_ answer: Other.Type, status: UInt16) -> Route {
        var description = description
        description.answers.append(AnswerDescription(answer, status: status))
        return Route(description)
    }
}

public struct RouteDescription: Sendable {
    public enum Method: String, Sendable {
        case get, post, put
    }

    public let method: Method
    public let path: String
    public let summary: String
    public let parameters: [Parameter]
    public let body: BodyDescription?
    public fileprivate(set) var answers: [AnswerDescription]
    public let problems: [ProblemKind]
    /// Whether the answer follows from the state alone.
    public fileprivate(set) var isOfState = false

    /// The parameters after the question mark.
    public var query: [Parameter] { parameters.filter { !isInPath($0) } }

    func isInPath(_ parameter: Parameter) -> Bool {
        path.split(separator: "/").contains(":\(parameter.name)")
    }
}

public struct AnswerDescription: Sendable {
    public let status: UInt16
    let mediaType: String
    let schema: @Sendable (SchemaBook) -> AnyJSON

    init<Answer: Codable & Sendable>(
        _ answer: Answer.Type, status: UInt16, mediaType: String = "application/json"
    ) {
        self.init(status: status, mediaType: mediaType) { $0.schema(of: answer) }
    }

    private init(
        status: UInt16, mediaType: String, schema: @escaping @Sendable (SchemaBook) -> AnyJSON
    ) {
        self.status = status
        self.mediaType = mediaType
        self.schema = schema
    }

    fileprivate var withProof: AnswerDescription {
        AnswerDescription(status: status, mediaType: mediaType) { [schema] book in
            book.withProof(schema(book))
        }
    }
}

extension SchemaBook {
    /// The schema of an answer that may carry its proof.
    func withProof(_ answer: AnyJSON) -> AnyJSON {
        let proof: AnyJSON = ["proof": schema(of: ProofJSON.self)]
        return ["allOf": [answer, ["type": "object", "properties": proof]]]
    }
}

/// What a request carries.
public struct BodyDescription: Sendable {
    let summary: String
    /// By media type.
    let content: @Sendable (SchemaBook) -> [String: AnyJSON]

    /// - Parameter isAlsoText: whether the bytes may come as a text of hexadecimal digits, too.
    init(summary: String, isAlsoText: Bool) {
        self.summary = summary
        content = { _ in
            let text: AnyJSON = ["schema": ["type": "string", "pattern": "^([0-9a-f]{2})+$"]]
            let bytes: AnyJSON = ["schema": ["type": "string", "format": "binary"]]
            return ["application/octet-stream": bytes].merging(
                isAlsoText ? ["text/plain": text] : [:]
            ) { $1 }
        }
    }

    init<Body: Codable & Sendable>(_ body: Body.Type, summary: String, isAlsoBinary: Bool = false) {
        self.summary = summary
        content = { book in
            var forms = isAlsoBinary ? Self(summary: summary, isAlsoText: false).content(book) : [:]
            forms["application/json"] = ["schema": book.schema(of: body)]
            return forms
        }
    }
}

/// What a request may say besides its path.
public struct Parameter: Sendable {
    public let name: String
    let summary: String
    let schema: AnyJSON
    /// Whether there is no answer without it. What stands in a path always is.
    let isRequired: Bool

    init(_ name: String, _ summary: String, _ schema: AnyJSON, isRequired: Bool = false) {
        self.isRequired = isRequired
        self.name = name
        self.summary = summary
        self.schema = schema
    }
}

/// What can go wrong with a request. Programs compare the code, which stays.
public struct ProblemKind: Hashable, Sendable {
    public let status: UInt16
    public let code: String

    public init(_ status: UInt16, _ code: String) {
        self.status = status
        self.code = code
    }
}
