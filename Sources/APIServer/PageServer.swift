import HTTPTypes
import HummingbirdCore
import NIOCore
import UnixSignals

/// Serves the page from this program to a browser on this machine, in front of a node anywhere: the
/// page asks its own origin, and what it asks goes on to the node.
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
        "content-type", "cache-control", "etag", "retry-after", "content-disposition",
        "x-content-type-options", "content-security-policy",
    ]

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
        guard parts.count > 1, parts[0] == "v1", [.get, .post].contains(request.method) else {
            return PageRoutes.answer(request) ?? Response(status: .notFound)
        }
        return try await forward(request)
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
        var response = Response(
            status: HTTPResponse.Status(code: answer.status),
            body: ResponseBody { writer in
                for try await part in answer.body {
                    try await writer.write(ByteBuffer(bytes: part))
                }
                try await writer.finish(nil)
            })
        for name in PageServer.keptHeaders {
            if let value = answer.headers[name] { response.headers.set(name, to: value) }
        }
        return response
    }
}
