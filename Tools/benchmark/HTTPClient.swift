import Foundation
import NIOCore
import NIOHTTP1
import NIOPosix
import Synchronization
import Terminal

/// Speaks to the nodes over kept connections.
///
/// It shares the cores with what it measures. `URLSession` took a twentieth of them under load, and
/// a tenth while latency was measured.
final class HTTPClient: Sendable {
    struct Answer: Sendable {
        let status: Int
        let body: [UInt8]

        var json: JSON? { try? JSON(parsing: body) }
    }

    private static let bodyBytesMax = 64 << 20
    private let loop = MultiThreadedEventLoopGroup.singleton.next()
    /// The connections on which nothing is asked now, by the base of their API.
    private let idle = Mutex<[String: [any Channel]]>([:])

    /// - Throws: if no answer comes at all.
    func get(_ base: String, _ path: String) async throws -> Answer {
        try await send(.GET, base, path, [])
    }

    func post(_ base: String, _ path: String, _ bytes: [UInt8]) async throws -> Answer {
        try await send(.POST, base, path, bytes)
    }

    /// The answer's JSON.
    ///
    /// - Throws: also for an answer that is no success.
    func json(_ base: String, _ path: String) async throws -> JSON {
        let answer = try await get(base, path)
        guard answer.status == 200, let json = answer.json else {
            throw CommandError(
                "benchmark.answer", "\(base)\(path) answers \(answer.status)")
        }
        return json
    }

    private func send(
        _ method: HTTPMethod, _ base: String, _ path: String, _ body: [UInt8]
    ) async throws -> Answer {
        let channel = try await connection(to: base)
        var head = HTTPRequestHead(version: .http1_1, method: method, uri: path)
        head.headers = [
            "Host": String(base.trimmingPrefix("http://")), "Content-Length": "\(body.count)",
            "Content-Type": "application/octet-stream",
        ]
        let answer = loop.makePromise(of: Answer.self)
        let timeout = loop.scheduleTask(in: .seconds(30)) { channel.close(promise: nil) }
        defer { timeout.cancel() }
        let sent: EventLoopFuture<Void> = channel.writeAndFlush(
            Exchange.Question(head: head, body: body, answer: answer))
        sent.whenFailure { answer.fail($0) }
        let result = try await answer.futureResult.get()
        idle.withLock { $0[base, default: []].append(channel) }
        return result
    }

    private func connection(to base: String) async throws -> any Channel {
        while let channel = idle.withLock({ $0[base]?.popLast() }) {
            if channel.isActive { return channel }
        }
        return try await ClientBootstrap(group: loop).channelInitializer { channel in
            channel.eventLoop.makeCompletedFuture {
                let pipeline = channel.pipeline.syncOperations
                try pipeline.addHTTPClientHandlers()
                try pipeline.addHandlers(
                    NIOHTTPClientResponseAggregator(maxContentLength: Self.bodyBytesMax), Exchange()
                )
            }
        }.connect(to: Self.address(of: base)).get()
    }

    static func address(of base: String) throws -> SocketAddress {
        guard let url = URL(string: base), let host = url.host, let port = url.port else {
            throw CommandError("benchmark.address", "\(base) is not an address")
        }
        return try SocketAddress(ipAddress: host, port: port)
    }
}

/// One question at a time on a connection, and its answer.
private final class Exchange: ChannelDuplexHandler {
    struct Question: Sendable {
        let head: HTTPRequestHead
        let body: [UInt8]
        let answer: EventLoopPromise<HTTPClient.Answer>
    }

    typealias InboundIn = NIOHTTPClientResponseFull
    typealias OutboundIn = Question
    typealias OutboundOut = HTTPClientRequestPart

    private var answer: EventLoopPromise<HTTPClient.Answer>?

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        let question = unwrapOutboundIn(data)
        answer = question.answer
        let body = IOData.byteBuffer(ByteBuffer(bytes: question.body))
        context.write(wrapOutboundOut(.head(question.head)), promise: nil)
        context.write(wrapOutboundOut(.body(body)), promise: nil)
        context.write(wrapOutboundOut(.end(nil)), promise: promise)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let response = unwrapInboundIn(data)
        let answer = answer.take()
        if !response.head.isKeepAlive { context.close(promise: nil) }
        answer?.succeed(
            HTTPClient.Answer(
                status: Int(response.head.status.code),
                body: response.body.map { Array(buffer: $0) } ?? []))
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        answer.take()?.fail(error)
        context.close(promise: nil)
    }

    func channelInactive(context: ChannelHandlerContext) {
        answer.take()?.fail(ChannelError.eof)
    }
}
