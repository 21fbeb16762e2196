import Cryptography
import Logging
import NIOCore
import NIOPosix
import Sockets
import Synchronization

/// Answers authenticated clients one request at a time, on a thread of its own that may block.
public final class RequestServer: Sendable {
    /// A client that is not allowed gets its response and is disconnected. Nil only disconnects.
    public typealias Responder =
        @Sendable ([UInt8], _ client: PublicKey) -> (response: [UInt8], isAllowed: Bool)?

    private struct Connection {
        let channel: any NIOCore.Channel
        /// Nil until an allowed client has sent a request.
        var client: PublicKey?
    }

    private static let requestBytesMax = 1_024
    private static let anonymousMax = 128
    private static let perClientMax = 8

    private let identity: LocalIdentity
    private let respond: Responder
    /// The least recently used comes first.
    private let connections = Mutex<[Connection]>([])

    /// - Parameter service: the handshake fails unless the client names the same service.
    public init(key: consuming SigningKey, service: Digest, respond: @escaping Responder) {
        identity = LocalIdentity(key, service: service)
        self.respond = respond
    }

    /// Serves until the task is cancelled.
    public func run(
        host: String, port: Int, logger: Logger, onListening: (_ port: Int) -> Void
    ) async throws {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        defer { group.shutdownGracefully { _ in } }
        let listener = try await ServerBootstrap(group: group)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .serverChannelInitializer { AcceptPause.add(to: $0, logger: logger) }
            .childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture { try self.accept(channel) }
            }
            .bind(host: host, port: port).get()
        onListening(listener.localAddress?.port ?? port)
        try await withTaskCancellationHandler {
            try await listener.closeFuture.get()
        } onCancel: {
            listener.close(promise: nil)
        }
    }

    private func accept(_ channel: any NIOCore.Channel) throws {
        touch(channel, of: nil)
        let handler = RequestHandler(identity, server: nil, bytesMax: Self.requestBytesMax) {
            [self] event, channel in
            switch event {
            case .established: break
            case .closed: connections.withLock { $0.removeAll { $0.channel === channel } }
            case .message(let request, let client):
                guard let (response, isAllowed) = respond(request, client) else {
                    return channel.close(promise: nil)
                }
                if isAllowed { touch(channel, of: client) }
                channel.writeAndFlush(response, promise: nil)
                if !isAllowed { channel.close(promise: nil) }
            }
        }
        try channel.pipeline.syncOperations.addHandler(handler)
    }

    /// A connection evicts only the same client's oldest, so a flood cannot displace others.
    private func touch(_ channel: any NIOCore.Channel, of client: PublicKey?) {
        let limit = client == nil ? Self.anonymousMax : Self.perClientMax
        let evicted = connections.withLock { all -> Connection? in
            all.removeAll { $0.channel === channel }
            all.append(Connection(channel: channel, client: client))
            guard all.count(where: { $0.client == client }) > limit else { return nil }
            return all.firstIndex { $0.client == client }.map { all.remove(at: $0) }
        }
        evicted?.channel.close(promise: nil)
    }
}
