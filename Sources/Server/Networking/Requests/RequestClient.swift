import Cryptography
import NIOCore
import NIOPosix
import Synchronization

/// Sends blocking requests to a `RequestServer`, and connects whenever it has no connection.
public final class RequestClient: Sendable {
    public enum Failure: Error, Sendable {
        case unreachable
        case timedOut
        /// The server has another key or offers another service.
        case wrongServer
    }

    private static let responseBytesMax = 64 << 20
    /// Not the shared event loops, which API clients can keep busy.
    private static let loop = MultiThreadedEventLoopGroup(numberOfThreads: 1).next()

    private let identity: LocalIdentity
    private let server: (key: PublicKey, host: String, port: Int)
    private let connection = Mutex<Connection?>(nil)

    public init(
        key: consuming SigningKey, service: Digest, server: PublicKey, host: String, port: Int
    ) {
        identity = LocalIdentity(key, service: service)
        self.server = (server, host, port)
    }

    deinit { connection.withLock { $0.take()?.channel.close(promise: nil) } }

    /// After a failure the server may or may not have handled the request. The connection is then
    /// closed, so that a late response is never taken for that of the next request.
    public func send(_ request: [UInt8], timeoutMilliseconds: Int64) throws(Failure) -> [UInt8] {
        let deadline = NIODeadline.now() + .milliseconds(timeoutMilliseconds)
        return try connection.withLock { connection throws(Failure) in
            do {
                if connection?.channel.isActive != true {
                    connection = try connect(by: deadline)
                }
                guard let open = connection else { throw Failure.unreachable }
                let response = open.waiter.expect(by: deadline)
                open.channel.writeAndFlush(request).whenFailure { _ in
                    open.waiter.resume(.failure(.unreachable))
                }
                return try response.wait()
            } catch {
                connection.take()?.channel.close(promise: nil)
                throw error as? Failure ?? .unreachable
            }
        }
    }

    private func connect(by deadline: NIODeadline) throws -> Connection {
        let waiter = Waiter()
        let handshake = waiter.expect(by: deadline)
        let channel = try ClientBootstrap(group: Self.loop)
            .connectTimeout(deadline - .now())
            .channelOption(.tcpOption(.tcp_nodelay), value: 1)
            .channelInitializer { [identity, server] channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(
                        RequestHandler(
                            identity, server: server.key, bytesMax: Self.responseBytesMax
                        ) { event, _ in waiter.handle(event) })
                }
            }
            .connect(host: server.host, port: server.port).wait()
        handshake.whenFailure { _ in channel.close(promise: nil) }
        _ = try handshake.wait()
        return Connection(channel: channel, waiter: waiter)
    }

    private struct Connection {
        let channel: any NIOCore.Channel
        let waiter: Waiter
    }

    /// Hands a connection's next event to the thread that waits for it.
    private final class Waiter: Sendable {
        private let promise = Mutex<EventLoopPromise<[UInt8]>?>(nil)

        func expect(by deadline: NIODeadline) -> EventLoopFuture<[UInt8]> {
            let next = loop.makePromise(of: [UInt8].self)
            promise.withLock { $0 = next }
            let timer = loop.scheduleTask(deadline: deadline) { next.fail(Failure.timedOut) }
            return next.futureResult.always { _ in timer.cancel() }
        }

        func handle(_ event: RequestHandler.Event) {
            switch event {
            case .established: resume(.success([]))
            case .message(let response, _): resume(.success(response))
            case .closed(let fault): resume(.failure(fault == nil ? .unreachable : .wrongServer))
            }
        }

        func resume(_ result: Result<[UInt8], Failure>) {
            promise.withLock { $0.take() }?.completeWith(result.mapError { $0 })
        }
    }
}
