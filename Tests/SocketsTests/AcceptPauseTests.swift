import Glibc
import Logging
import NIOCore
import NIOPosix
import Sockets
import TestScale
import Testing

@Suite(.live) struct AcceptPauseTests {
    /// Counts the errors of a listener, and tells of its first connection.
    private final class Witness: ChannelInboundHandler, Sendable {
        typealias InboundIn = any Channel

        let firstError: EventLoopPromise<Void>
        let errorCount: NIOLoopBoundBox<Int>

        init(on loop: any EventLoop) {
            firstError = loop.makePromise()
            errorCount = .makeBoxSendingValue(0, eventLoop: loop)
        }

        func errorCaught(context: ChannelHandlerContext, error: any Error) {
            errorCount.value += 1
            firstError.succeed()
            context.fireErrorCaught(error)
        }
    }

    /// Listens with pauses of so long.
    private static func listen(
        pausing time: TimeAmount, on loop: any EventLoop, _ witness: Witness,
        accepted: EventLoopPromise<Void>
    ) async throws -> any Channel {
        try await ServerBootstrap(group: loop)
            .serverChannelInitializer { listener in
                AcceptPause.add(to: listener, time: time, logger: Logger(label: "test")).flatMap {
                    listener.pipeline.addHandler(witness, position: .first)
                }
            }
            .childChannelInitializer { channel in
                accepted.succeed()
                return channel.eventLoop.makeSucceededVoidFuture()
            }
            .bind(host: "127.0.0.1", port: 0).get()
    }

    /// Takes all files that the process may have.
    private static func takeAllFiles() -> [Int32] {
        var limits = rlimit()
        let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
        getrlimit(resource, &limits)
        limits.rlim_cur = min(limits.rlim_cur, 256)
        setrlimit(resource, &limits)
        var taken: [Int32] = []
        while case let file = dup(0), file >= 0 { taken.append(file) }
        return taken
    }

    private static func call(_ listener: any Channel, from caller: Int32) -> Bool {
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_addr.s_addr = inet_addr("127.0.0.1")
        address.sin_port = in_port_t(listener.localAddress?.port ?? 0).bigEndian
        return withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { generic in
                connect(caller, generic, socklen_t(MemoryLayout<sockaddr_in>.size)) == 0
            }
        }
    }

    /// In processes of their own, because they take all files that a process may have.
    @Test func `a listener that has no file left does not ask on and on`() async {
        await #expect(processExitsWith: .success) {
            let loop = MultiThreadedEventLoopGroup.singleton.next()
            let witness = Witness(on: loop)
            let listener = try await Self.listen(
                pausing: .hours(1), on: loop, witness, accepted: loop.makePromise())
            let caller = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
            _ = Self.takeAllFiles()
            guard Self.call(listener, from: caller) else { exit(2) }
            try await witness.firstError.futureResult.get()
            // Each turn of the loop looks for events.
            for _ in 0..<100 { try await loop.submit {}.get() }
            let count = try await loop.submit { witness.errorCount.value }.get()
            exit(count == 1 ? 0 : 1)
        }
    }

    @Test func `a caller that had to wait for a file is connected once there is one`() async {
        await #expect(processExitsWith: .success) {
            let loop = MultiThreadedEventLoopGroup.singleton.next()
            let witness = Witness(on: loop)
            let accepted = loop.makePromise(of: Void.self)
            let listener = try await Self.listen(
                pausing: .milliseconds(1), on: loop, witness, accepted: accepted)
            let caller = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
            let taken = Self.takeAllFiles()
            guard Self.call(listener, from: caller) else { exit(2) }
            try await witness.firstError.futureResult.get()
            taken.forEach { close($0) }
            try await accepted.futureResult.get()
            exit(0)
        }
    }
}
