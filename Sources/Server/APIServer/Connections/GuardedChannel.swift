import HummingbirdCore
import Logging
import NIOCore
import NIOHTTP1

/// The framework's connections, each with a place in `Connections` and a `ConnectionHandler`.
struct GuardedChannel: ServerChildChannel {
    typealias Value = HTTP1Channel.Value

    /// There is no place; the client sees the connection end.
    private struct NoPlace: Error {}

    let http: HTTP1Channel
    let connections: Connections
    let unreadTime: TimeAmount

    func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<Value> {
        guard let id = connections.admit(channel) else {
            channel.close(promise: nil)
            return channel.eventLoop.makeFailedFuture(NoPlace())
        }
        return http.setup(channel: channel, logger: logger).flatMapThrowing { value in
            let pipeline = channel.pipeline.syncOperations
            let decoder = try pipeline.handler(
                type: ByteToMessageHandler<HTTPRequestDecoder>.self)
            try pipeline.addHandler(
                ConnectionHandler(id: id, connections: connections, unreadTime: unreadTime),
                position: .after(decoder))
            return value
        }
    }

    func handle(value: Value, logger: Logger) async {
        await http.handle(value: value, logger: logger)
    }
}
