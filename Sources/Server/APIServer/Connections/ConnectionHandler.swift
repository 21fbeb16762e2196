import NIOCore
import NIOHTTP1

/// Asks a client that waits for leave to send its body for that body (`Expect: 100-continue`).
struct BodyIsWelcome: Sendable {}

/// What the framework leaves out, between the decoder and the framework on one connection: clients
/// of HTTP/1.0, those that offer another protocol, those that ask before they send a body, and
/// those that do not read their answers.
final class ConnectionHandler: ChannelDuplexHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias InboundOut = HTTPServerRequestPart
    typealias OutboundIn = HTTPServerResponsePart
    typealias OutboundOut = HTTPServerResponsePart

    private let id: ConnectionTable.ID
    private let connections: Connections
    private let unreadTime: TimeAmount

    /// Whether the client speaks HTTP/1.0, which knows no chunks and no second request.
    private var isOld = false
    /// Whether the newest request is the last that the connection serves.
    private var isEnding = false
    private var unanswered = 0
    private var waitingWrites = 0
    private var finishedWrites: UInt64 = 0
    private var watch: Scheduled<Void>?

    /// - Parameter unreadTime: how long a client may take nothing of what it asked for.
    init(id: ConnectionTable.ID, connections: Connections, unreadTime: TimeAmount) {
        self.id = id
        self.connections = connections
        self.unreadTime = unreadTime
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        watch?.cancel()
        watch = nil
    }

    // MARK: Requests

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard case .head(let head) = unwrapInboundIn(data) else {
            context.fireChannelRead(data)
            return
        }
        connections.beginRequest(id)
        unanswered += 1
        context.fireChannelRead(wrapInboundOut(.head(modern(head))))
    }

    /// The request as HTTP/1.1 says it. The framework compares `Connection` with one word.
    private func modern(_ head: HTTPRequestHead) -> HTTPRequestHead {
        var head = head
        isOld = (head.version.major, head.version.minor) < (1, 1)
        if isOld, !head.headers.contains(name: "Host") {
            // It may be left out. A browser, which a page could misuse, always sends it.
            head.headers.add(name: "Host", value: "localhost")
        }
        // The decoder reads nothing behind an offer of another protocol, taken or not.
        isEnding = isOld || !head.isKeepAlive || head.headers.contains(name: "Upgrade")
        if isEnding { head.headers.replaceOrAdd(name: "Connection", value: "close") }
        return head
    }

    // MARK: Answers

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        var part = unwrapOutboundIn(data)
        switch part {
        case .head(var head):
            if isOld { head.version = .http1_0 }
            unanswered -= 1
            if isEnding, unanswered == 0 {
                head.headers.replaceOrAdd(name: "Connection", value: "close")
            }
            part = .head(head)
        case .body: break
        case .end: connections.endRequest(id)
        }
        let promise = promise ?? context.eventLoop.makePromise(of: Void.self)
        waitingWrites += 1
        promise.futureResult.assumeIsolated().whenComplete { [self] _ in
            waitingWrites -= 1
            finishedWrites += 1
        }
        context.write(wrapOutboundOut(part), promise: promise)
        if watch == nil { watchReader(context, finished: finishedWrites, buffered: .max) }
    }

    func triggerUserOutboundEvent(
        context: ChannelHandlerContext, event: Any, promise: EventLoopPromise<Void>?
    ) {
        guard event is BodyIsWelcome else {
            context.triggerUserOutboundEvent(event, promise: promise)
            return
        }
        guard !isOld else {
            promise?.succeed()
            return
        }
        let head = HTTPResponseHead(version: .http1_1, status: .continue)
        context.writeAndFlush(wrapOutboundOut(.head(head)), promise: promise)
    }

    /// Looks after a while whether the system took anything of what waits, and ends the connection
    /// if not: its client would keep the place, and the memory, for ever.
    private func watchReader(_ context: ChannelHandlerContext, finished: UInt64, buffered: Int) {
        watch = context.eventLoop.assumeIsolated().scheduleTask(in: unreadTime) { [self] in
            watch = nil
            guard waitingWrites > 0 else { return }
            let options = context.channel.syncOptions
            let left = (try? options?.getOption(.bufferedWritableBytes)) ?? 0
            guard finishedWrites != finished || left < buffered else {
                context.close(promise: nil)
                return
            }
            watchReader(context, finished: finishedWrites, buffered: left)
        }
    }
}
