import Discovery
import Glibc
import Logging
import NIOCore
import NIOPosix
import NIOSOCKS
import Sockets
import Synchronization

// Listening and calling.
extension Network {
    /// A stranger that has no place.
    private struct Refused: Error {}

    func listen(
        on group: MultiThreadedEventLoopGroup,
        _ handler: @escaping @Sendable (NetworkEvent) -> Void
    ) async throws(NetworkError) -> any NIOCore.Channel {
        let host = configuration.listenHost
        let port = configuration.listenPort
        let logger = logger
        let bootstrap = ServerBootstrap(group: group)
            .serverChannelOption(.backlog, value: 256)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .serverChannelInitializer { AcceptPause.add(to: $0, logger: logger) }
            .childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
            .childChannelOption(.recvAllocator, value: Self.receiveBuffers)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture { try self.accept(channel, handler) }
            }
        do {
            let server = try await bootstrap.bind(host: host, port: port).get()
            let bound = server.localAddress?.port ?? port
            state.withLock { state in
                state.boundPort = bound
                state.status.listenPort = UInt16(clamping: bound)
            }
            logger.info(
                "Listening for peers.",
                metadata: ["address": "\(PeerAddress(host: host, port: bound))"])
            handler(.listening(port: bound))
            return server
        } catch let error as IOError where error.errnoCode == EADDRINUSE {
            throw .portInUse(host: host, port: port)
        } catch {
            throw .cannotListen(host: host, port: port, reason: "\(error)")
        }
    }

    /// Most messages are small; blocks come in runs that grow the buffers by themselves.
    private static var receiveBuffers: AdaptiveRecvByteBufferAllocator {
        AdaptiveRecvByteBufferAllocator(minimum: 2_048, initial: 4_096, maximum: 256 << 10)
    }

    private func accept(
        _ channel: any NIOCore.Channel, _ handler: @escaping @Sendable (NetworkEvent) -> Void
    ) throws {
        guard !bypassesRelays(channel.remoteAddress) else { throw Refused() }
        let host = hostKey(of: channel.remoteAddress)
        let id = nextConnectionID()
        let (isAdmitted, rival) = state.withLock { state in
            guard case .running = state.phase else { return (false, PeerConnection?.none) }
            switch state.table.admit(id, from: host, at: .now()) {
            case .refused: return (false, nil)
            case .admitted(let closing): return (true, closing.flatMap { state.connections[$0] })
            }
        }
        guard isAdmitted else { throw Refused() }
        rival?.signal(.giveWay)
        do {
            try install(id, on: channel, attempt: nil, handler)
        } catch {
            handshakeFinished(id)
            throw error
        }
    }

    private func nextConnectionID() -> ConnectionID {
        state.withLock { state in
            state.nextConnection += 1
            return state.nextConnection
        }
    }

    /// Adds the handler, from where on its removal takes everything back.
    private func install(
        _ id: ConnectionID, on channel: any NIOCore.Channel, attempt: DialPlan.Attempt?,
        _ deliver: @escaping @Sendable (NetworkEvent) -> Void
    ) throws {
        let outbox = Outbox(channels: limits.channels)
        let isWanted = state.withLock { state in
            // Another one may have got its place just now, and found nobody here to tell.
            guard attempt != nil || state.table.isPending(id) else { return false }
            state.connections[id] = PeerConnection(id: id, channel: channel, outbox: outbox)
            return true
        }
        guard isWanted else { throw Refused() }
        #if os(Linux)
            // The kernel takes no more than this that it has not sent, so that a vote does not
            // wait behind megabytes of a block in its buffer (tcp(7), TCP_NOTSENT_LOWAT).
            let unsent = NIOBSDSocket.Option(rawValue: 25)
            channel.setOption(.tcpOption(unsent), value: 128 << 10).whenFailure { _ in }
        #endif
        do {
            if configuration.hasChangingLinks {
                try channel.pipeline.syncOperations.addHandler(LinkHandler(id: id, network: self))
            }
            try channel.pipeline.syncOperations.addHandler(
                ConnectionHandler(
                    id: id, network: self, outbox: outbox, attempt: attempt, deliver: deliver))
        } catch {
            state.withLock { $0.connections[id] = nil }
            throw error
        }
    }

    // MARK: Calling

    /// Looks at every tick whom to call.
    func startDialing(
        on group: MultiThreadedEventLoopGroup,
        _ handler: @escaping @Sendable (NetworkEvent) -> Void
    ) -> RepeatedTask {
        group.next().scheduleRepeatedTask(
            initialDelay: .zero, delay: .milliseconds(limits.dialTickMilliseconds)
        ) { [weak self] task in
            guard let self else { return task.cancel() }
            self.dialDue(on: group, handler)
        }
    }

    private func dialDue(
        on group: MultiThreadedEventLoopGroup,
        _ handler: @escaping @Sendable (NetworkEvent) -> Void
    ) {
        let (height, hasPeers) = state.withLock { ($0.status.headHeight, !$0.active.isEmpty) }
        perform(finder?.tick(height: height, hasPeers: hasPeers) ?? [])
        let now = NIODeadline.now()
        let due = state.withLock { state in
            guard case .running = state.phase else { return [DialPlan.Attempt]() }
            if now - state.lastPrune >= .seconds(2) {
                state.table.prune(at: now)
                state.lastPrune = now
            }
            return state.dialing.due(at: now) { peer in
                state.table.connection(of: peer) != nil || state.table.isBanned(peer, at: now)
            }
        }
        for attempt in due { dial(attempt, on: group, handler) }
    }

    private func dial(
        _ attempt: DialPlan.Attempt, on group: MultiThreadedEventLoopGroup,
        _ handler: @escaping @Sendable (NetworkEvent) -> Void
    ) {
        let relay = relay(for: attempt)
        let bootstrap = ClientBootstrap(group: group)
            .connectTimeout(.milliseconds(limits.connectTimeoutMilliseconds))
            .channelOption(.tcpOption(.tcp_nodelay), value: 1)
            .channelOption(.recvAllocator, value: Self.receiveBuffers)
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    if relay != nil {
                        try channel.pipeline.syncOperations.addHandler(self.tunnel(for: attempt))
                    }
                    try self.install(
                        self.nextConnectionID(), on: channel, attempt: attempt, handler)
                }
            }
        let connecting =
            (relay ?? endpoint(for: attempt)).map { bootstrap.connect(to: $0.socketAddress()) }
            ?? bootstrap.connect(host: attempt.address.host, port: attempt.address.port)
        connecting.whenFailure { _ in self.dialEnded(attempt, .failed) }
    }

    func dialEnded(_ attempt: DialPlan.Attempt, _ outcome: DialPlan.Outcome) {
        let jitter = Int64.random(in: -200...200)
        let now = NIODeadline.now()
        let news: PeerBook.Input? = state.withLock { state in
            if case .established = outcome { _ = state.dialing.isNews(nil, about: attempt) }
            guard attempt.origin.endpoint == nil else { return state.dialing.endedOnce(attempt) }
            let isReserved = attempt.address.id.map(state.table.reserved.contains) ?? true
            state.dialing.ended(attempt, outcome, isReserved: isReserved, jitter: jitter, at: now)
            return nil
        }
        if let news { tell(news) }
    }
}

extension HostKey {
    /// Nil for the machine's own addresses, and for those that are no IP addresses.
    init?(_ socket: SocketAddress?) {
        guard let address = IPAddress(socket), !address.isLoopback else { return nil }
        // One customer has a /64, so that this is what counts as one host.
        let (host, subnet) = address.isIPv4 ? (4, 3) : (8, 6)
        self.init(
            host: Array(address.bytes.prefix(host)), subnet: Array(address.bytes.prefix(subnet)))
    }
}
