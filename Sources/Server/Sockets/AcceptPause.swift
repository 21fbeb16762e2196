import Glibc
import Logging
import NIOCore

/// Lets a listener rest for a while when no file is left for another connection.
///
/// The caller stays in the kernel's queue, and SwiftNIO would ask for it again at once, whatever
/// its `AcceptBackoffHandler` does: a read that failed is still pending, so that the listener's
/// events go on. Without `autoRead` they do not.
public final class AcceptPause: ChannelInboundHandler {
    public typealias InboundIn = any Channel

    /// How often the log says so while it lasts.
    private static let noticeInterval = TimeAmount.minutes(1)

    private let time: TimeAmount
    private let logger: Logger
    private var lastNotice: NIODeadline?

    private init(_ time: TimeAmount, _ logger: Logger) {
        self.time = time
        self.logger = logger
    }

    /// Gives a listener its pauses.
    public static func add(
        to listener: any Channel, time: TimeAmount = .seconds(1), logger: Logger
    ) -> EventLoopFuture<Void> {
        listener.eventLoop.submit {
            // Before all that would take the error for the listener's end.
            try listener.pipeline.syncOperations.addHandler(
                AcceptPause(time, logger), position: .first)
        }
    }

    public func errorCaught(context: ChannelHandlerContext, error: any Error) {
        guard let error = error as? IOError,
            [EMFILE, ENFILE, ENOBUFS, ENOMEM].contains(error.errnoCode)
        else {
            context.fireErrorCaught(error)
            return
        }
        notice(error, of: context.channel)
        let options = context.channel.syncOptions
        // Both fail on a listener that was closed, which takes no calls anyway.
        try? options?.setOption(.autoRead, value: false)
        context.eventLoop.assumeIsolated().scheduleTask(in: time) {
            try? options?.setOption(.autoRead, value: true)
        }
    }

    private func notice(_ error: IOError, of listener: any Channel) {
        let now = NIODeadline.now()
        if let lastNotice, now - lastNotice < Self.noticeInterval { return }
        lastNotice = now
        logger.warning(
            [EMFILE, ENFILE].contains(error.errnoCode)
                ? """
                Cannot accept connections: too many open files. Raise `LimitNOFILE` or `ulimit -n`.
                """
                : "Cannot accept connections: the system is out of memory.",
            metadata: [
                "port": "\(listener.localAddress?.port ?? 0)", "reason": "\(error)",
            ])
    }
}
