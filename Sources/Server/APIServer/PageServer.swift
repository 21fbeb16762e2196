import API
import HTTPTypes
import HummingbirdCore
import NIOCore
import ServiceLifecycle
import StateQueries
import UnixSignals

/// Serves the page from this program to a browser on this machine, in front of a node anywhere: the
/// page asks its own origin, and what it asks goes on to the node.
///
/// The node is untrusted. Browsers store the wallet's keys per origin, so any script that the node
/// could run at this origin could sign with them.
public struct PageServer: Sendable {
    public struct Question: Sendable {
        public let method: String
        /// Path and query.
        public let target: String
        public let contentType: String?
        public let body: [UInt8]
    }

    public struct Answer: Sendable {
        public let status: Int
        public let headers: [String: String]
        /// In parts, as they come: a stream of events does not end.
        public let body: AsyncThrowingStream<[UInt8], any Error>

        public init(
            status: Int, headers: [String: String],
            body: AsyncThrowingStream<[UInt8], any Error>
        ) {
            self.status = status
            self.headers = headers
            self.body = body
        }
    }

    /// Of a batch of transactions.
    private static let bodyBytesMax = 8 << 20
    private static let keptHeaders = [
        "cache-control", "etag", "retry-after", NodeStatus.lagHeader.lowercased(),
    ]
    /// Sent as attachments: a browser may render a feed as XML, which can embed a page.
    private static let downloadedTypes = [
        "application/octet-stream", "application/atom+xml", "text/calendar",
    ]
    /// The API's media types. A browser runs none of them as a document or a script.
    private static let relayedTypes =
        ["application/json", "application/problem+json", "text/event-stream"] + downloadedTypes

    private let port: Int
    private let ask: @Sendable (Question) async throws -> Answer
    private let onListening: @Sendable () async -> Void

    /// - Parameters:
    ///   - ask: asks the node; an error stands for a node that does not answer.
    ///   - onListening: is called once the browser can come.
    public init(
        port: Int, ask: @escaping @Sendable (Question) async throws -> Answer,
        onListening: @escaping @Sendable () async -> Void
    ) {
        self.port = port
        self.ask = ask
        self.onListening = onListening
    }

    /// Serves until the task is cancelled or the process is told to end.
    ///
    /// - Throws: `ServerError` if it cannot listen.
    public func run() async throws {
        let listener = Listener(
            host: "127.0.0.1", port: port, signals: [.sigterm, .sigint],
            onListening: { _ in await onListening() },
            respond: { request, _ in try await respond(to: request) })
        try await listener.run { HTTP1Channel(responder: $0) }
    }

    private func respond(to request: Request) async throws -> Response {
        // It answers for this machine's own names alone, as a node does.
        guard HostRule(names: []).allows(request.head.authority) else {
            return Response(status: .misdirectedRequest)
        }
        let parts = PathPattern.parts(of: request.uri.path)
        guard parts.count > 1, parts[0] == "v1", [.get, .post, .put].contains(request.method) else {
            return PageRoutes.answer(request) ?? Response(status: .notFound)
        }
        do {
            try CrossOrigins().checkWrite(request)
        } catch {
            let hint = "Call a node directly whose api.corsOrigins lists your origin."
            return Problem(error.kind, error.detail, hint: hint).response()
        }
        var response = try await forward(request)
        response.headers[.contentSecurityPolicy] = "sandbox; default-src 'none'"
        response.headers[.xContentTypeOptions] = "nosniff"
        return response
    }

    private func forward(_ request: Request) async throws -> Response {
        let body = try await request.body.collect(upTo: PageServer.bodyBytesMax)
        let answer: Answer
        do {
            answer = try await ask(
                Question(
                    method: request.method.rawValue, target: request.head.path ?? "/",
                    contentType: request.headers[.contentType], body: Array(body.readableBytesView))
            )
        } catch {
            // The page knows by this status that the node is gone.
            return Response(status: .badGateway)
        }
        return PageServer.relay(answer)
    }

    private static func relay(_ answer: Answer) -> Response {
        let declaredType = answer.headers["content-type"]?.prefix { !"; ".contains($0) }
        // Send our own spelling: browsers read "application/json;, text/html" as HTML.
        let type = relayedTypes.first { $0 == declaredType?.lowercased() }
        let isError = (400..<600).contains(answer.status)
        guard isError || (200..<300).contains(answer.status) && type != nil else {
            return Response(status: .badGateway)
        }
        let status = HTTPResponse.Status(code: answer.status)
        var headers = HTTPFields()
        for name in keptHeaders {
            if let value = answer.headers[name] { headers.set(name, to: value) }
        }
        // A proxy's HTML error page keeps its status and loses its body.
        guard let type else { return Response(status: status, headers: headers) }
        headers[.contentType] = type
        if downloadedTypes.contains(type) { headers[.contentDisposition] = "attachment" }
        return Response(
            status: status, headers: headers,
            body: ResponseBody { writer in
                // An event stream would otherwise delay the shutdown forever.
                for try await part in answer.body.cancelOnGracefulShutdown() {
                    try await writer.write(ByteBuffer(bytes: part))
                }
                try await writer.finish(nil)
            })
    }
}
