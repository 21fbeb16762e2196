import HummingbirdCore
import Logging
import NIOCore
import Synchronization

/// Closes connections that were accepted just as the server stopped. Hummingbird drops them
/// unhandled, and NIO traps when an unfinished writer is released.
struct ClosingChannel<Base: ServerChildChannel>: ServerChildChannel
where Base.Value == HTTP1Channel.Value {
    final class Value: ServerChildChannelValue {
        let connection: HTTP1Channel.Value
        let isHandled = Atomic(false)

        var channel: any Channel { connection.channel }

        init(_ connection: HTTP1Channel.Value) { self.connection = connection }

        deinit {
            guard !isHandled.load(ordering: .relaxed) else { return }
            // The server's task group has ended, and only this asynchronous call finishes a writer.
            _ = channel.eventLoop.makeFutureWithTask { [connection] in
                try await connection.executeThenClose { _, _ in }
            }
        }
    }

    let base: Base

    func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<Value> {
        base.setup(channel: channel, logger: logger).map { Value($0) }
    }

    func handle(value: Value, logger: Logger) async {
        value.isHandled.store(true, ordering: .relaxed)
        await base.handle(value: value.connection, logger: logger)
    }
}
