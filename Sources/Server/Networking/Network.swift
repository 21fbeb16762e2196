import Codec
import Cryptography
import Logging
import NIOCore
import NIOPosix
import Synchronization

/// The encrypted connections of one node: it listens, calls, and carries messages.
///
/// One TCP connection for each pair of nodes, secured by Noise XX, with every node's key proven
/// inside the handshake (<doc:WireProtocol#Handshake>). On it ten channels, each with its own
/// limits and its own share (<doc:WireProtocol#Channels>). It knows nothing of what the messages
/// mean.
///
/// Invariants:
/// - Memory is bounded by the limits of `NetworkConfiguration`: queues, inboxes, reassembly,
///   handshakes, connections, and what is remembered of peers.
/// - A connection's state belongs to its event loop. What loops share is in one `Mutex`, and the
///   book of peers in another; neither is held across a callback.
/// - Per peer, events come in order (`NetworkEvent`), and at most one connection is active.
/// - Nothing that a peer sends can trap: it ends the connection, with a `PeerFault`.
public final class Network: Sendable {
    enum Phase {
        case idle
        /// It was shut down before it ran.
        case calledOff
        case running(stop: EventLoopPromise<NetworkError?>)
        case stopped
    }

    struct State {
        var phase = Phase.idle
        var table: PeerTable
        var dialing: DialPlan
        var status = LocalIdentity.Status()
        var boundPort: Int?
        var nextConnection: ConnectionID = 0
        /// Every connection, also those in their handshake.
        var connections: [ConnectionID: PeerConnection] = [:]
        var active: [PeerID: PeerConnection] = [:]
        var peers: [PeerID: PeerInfo] = [:]
        /// Ways that are not as they are by themselves.
        var links: [PeerID: Link] = [:]
        var validators: (ids: Set<PeerID>, addresses: [PeerAddress]) = ([], [])
        var dialsValidators = false
        var lastPrune = NIODeadline.now()
    }

    let configuration: NetworkConfiguration
    let identity: LocalIdentity
    let logger: Logger
    let counters = NetworkCounters()
    let inboxTotal: InboxTotal
    let state: Mutex<State>
    let finder: PeerFinder?

    /// Who this node is to others.
    public let localID: PeerID

    /// - Parameter key: the node's network key.
    public convenience init(
        configuration: NetworkConfiguration, key: consuming SigningKey, logger: Logger
    ) {
        let holder = KeyHolder(key)
        self.init(
            configuration: configuration, publicKey: holder.publicKey, logger: logger,
            sign: { holder.sign($0) })
    }

    /// - Parameter sign: signs with the network key, on any thread.
    public init(
        configuration: NetworkConfiguration, publicKey: PublicKey, logger: Logger,
        sign: @escaping @Sendable ([UInt8]) -> Signature
    ) {
        configuration.limits.channels.check()
        self.configuration = configuration
        self.logger = logger
        localID = PeerID(publicKey)
        identity = LocalIdentity(
            networkID: configuration.networkID, nodeKey: publicKey, role: configuration.role,
            staticKey: NoiseKey(AgreementKey.random()), sign: sign)
        let isRelayed = !configuration.relays.isEmpty
        let seeds = isRelayed ? configuration.discovery?.known ?? [] : []
        finder = (isRelayed ? nil : configuration.discovery).map { [identity] in
            PeerFinder(
                $0, places: configuration.limits.inboundPeersMax, identity: identity, logger: logger
            )
        }
        inboxTotal = InboxTotal(
            bytesMax: configuration.limits.inboxBytesMax,
            transactionBytesMax: configuration.limits.inboxTransactionBytesMax)
        let reserved = Set(configuration.peers.compactMap(\.id))
        state = Mutex(
            State(
                table: PeerTable(
                    ownID: PeerID(publicKey), reserved: reserved, limits: configuration.limits,
                    takesGuests: finder != nil),
                dialing: DialPlan(
                    addresses: configuration.peers + seeds, limits: configuration.limits, at: .now()
                )))
    }

    var limits: NetworkLimits { configuration.limits }

    // MARK: Running

    /// Listens and calls until the task is cancelled or `shutDown` is called; then says goodbye to
    /// every peer and returns. It runs once.
    ///
    /// - Parameter handler: takes every event; see `NetworkEvent`.
    /// - Throws: `NetworkError` when it cannot listen, now or any more.
    public func run(
        _ handler: @escaping @Sendable (NetworkEvent) -> Void
    ) async throws(NetworkError) {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: limits.threads)
        let stop = group.next().makePromise(of: NetworkError?.self)
        let before = state.withLock { state in
            let before = state.phase
            if case .idle = before { state.phase = .running(stop: stop) }
            return before
        }
        guard case .idle = before else {
            stop.succeed(nil)
            try? await group.shutdownGracefully()
            if case .calledOff = before { return }
            throw .alreadyStarted
        }
        do throws(NetworkError) {
            let server = try await listen(on: group, handler)
            // Nobody could call this node any more, and nothing else would say so.
            server.closeFuture.whenComplete { [weak self] _ in
                self?.finish(.listenerLost)
            }
            if let address = server.localAddress {
                finder?.open(beside: address, on: server.eventLoop) { self.perform($0) }
            }
            let dialer = startDialing(on: group, handler)
            let failure = await withTaskCancellationHandler {
                (try? await stop.futureResult.get()) ?? nil
            } onCancel: {
                shutDown()
            }
            dialer.cancel()
            await close(server)
            if let failure { throw failure }
            try? await group.shutdownGracefully()
        } catch {
            shutDown()
            try? await group.shutdownGracefully()
            throw error
        }
    }

    /// Makes `run` return. Safe to call at any time, and more than once.
    public func shutDown() {
        finish(nil)
    }

    /// Makes `run` end so; only the first end counts.
    private func finish(_ failure: NetworkError?) {
        let stop: EventLoopPromise<NetworkError?>? = state.withLock { state in
            if case .idle = state.phase { state.phase = .calledOff }
            guard case .running(let stop) = state.phase else { return nil }
            state.phase = .stopped
            return stop
        }
        stop?.succeed(failure)
    }

    private func close(_ server: any NIOCore.Channel) async {
        try? await server.close().get()
        await finder?.close()
        let connections = state.withLock { Array($0.connections.values) }
        for connection in connections { connection.signal(.close(sayGoodbye: true)) }
        for connection in connections { try? await connection.channel.closeFuture.get() }
        state.withLock { $0.boundPort = nil }
    }

    // MARK: Sending

    /// Hands a message over for one peer. It never waits; the limits of the channel decide.
    @discardableResult
    public func send(_ message: [UInt8], on channel: Channel, to peer: PeerID) -> SendOutcome {
        guard let connection = state.withLock({ $0.active[peer] }) else { return .notConnected }
        return send(message, on: channel, over: [connection])[0]
    }

    /// The same for those of several peers that are connected.
    public func send(_ message: [UInt8], on channel: Channel, to peers: [PeerID]) {
        let connections = state.withLock { state in peers.compactMap { state.active[$0] } }
        send(message, on: channel, over: connections)
    }

    /// Hands a message over for every connected peer but one.
    public func broadcast(_ message: [UInt8], on channel: Channel, except: PeerID? = nil) {
        let connections = state.withLock { state in
            state.active.compactMap { $0.key == except ? nil : $0.value }
        }
        send(message, on: channel, over: connections)
    }

    @discardableResult
    private func send(
        _ message: [UInt8], on channel: Channel, over connections: [PeerConnection]
    ) -> [SendOutcome] {
        let outcomes = PeerConnection.send(message, on: channel, over: connections)
        for outcome in outcomes { counters.note(outcome) }
        if outcomes.contains(.invalidSize) {
            logger.error(
                "A message was not sent: its size is not allowed.",
                metadata: ["channel": "\(channel)", "bytes": "\(message.count)"])
        }
        return outcomes
    }

    /// Whether a channel's queue has room for any of its messages, so that an answer is worth its
    /// work. If not, the answer that is not made counts as dropped.
    public func hasRoom(on channel: Channel, for peer: PeerID) -> Bool {
        guard let connection = state.withLock({ $0.active[peer] }) else { return false }
        guard connection.outbox.hasRoom(on: channel) else {
            counters.note(.dropped)
            return false
        }
        return true
    }

    // MARK: Peers

    /// The port that it listens on; nil unless it runs.
    public var boundPort: Int? { state.withLock { $0.boundPort } }

    public var connectedPeers: [PeerID] { state.withLock { $0.active.keys.sorted() } }

    /// What is known of the connected peers, by key.
    public var peers: [PeerInfo] {
        state.withLock { state in
            state.active.keys.sorted().compactMap { state.peers[$0] }
        }
    }

    /// Whether a peer is a validator of this epoch or the next, or one that the operator has named.
    public func isReserved(_ peer: PeerID) -> Bool {
        state.withLock { $0.table.reserved.contains(peer) }
    }

    public var statistics: NetworkStatistics { counters.statistics }

    /// Keeps a connection to one more address from now on.
    public func connect(to address: PeerAddress) {
        state.withLock { state in
            state.dialing.add(address, at: .now())
            guard let id = address.id else { return }
            state.table.setReserved(state.table.reserved.union([id]))
        }
    }

    /// Closes the connection to a peer, and keeps it away for a time.
    public func disconnect(_ peer: PeerID, banSeconds: Int64 = 0) {
        let connection = state.withLock { state in
            if banSeconds > 0 { state.table.ban(peer, for: .seconds(banSeconds), at: .now()) }
            return state.active[peer]
        }
        connection?.signal(.close(sayGoodbye: true))
    }

    /// Tells what a peer did, as the consumer saw it; a peer that has done too much is sent away.
    public func report(_ conduct: PeerConduct, by peer: PeerID) {
        guard mustLeave(peer, after: conduct) else { return }
        logger.warning(
            "Peer banned.",
            metadata: ["peer": "\(peer.short)", "conduct": "\(conduct)"])
        state.withLock { $0.active[peer] }?.signal(.close(sayGoodbye: false))
    }

    var headHeight: UInt64 { state.withLock { $0.status.headHeight } }

    func noteHead(_ height: UInt64, of peer: PeerID) {
        state.withLock { $0.peers[peer]?.headHeight = height }
    }

    func noteClockLead(_ milliseconds: Int64, over peer: PeerID) {
        state.withLock { $0.peers[peer]?.clockLead = milliseconds }
    }

    /// How many milliseconds this node's clock is ahead of the median peer's. Anybody can connect
    /// with a false time, so validators and configured peers take precedence.
    public var clockLead: Int64 {
        let all = peers
        let reserved = all.filter { isReserved($0.id) }
        let leads = (reserved.isEmpty ? all : reserved).map(\.clockLead).sorted()
        guard !leads.isEmpty else { return 0 }
        // On a tie this node's own clock decides.
        return max(leads[(leads.count - 1) / 2], min(0, leads[leads.count / 2]))
    }

    /// What this node says of itself from now on.
    public func setHead(height: UInt64, epoch: UInt64) {
        state.withLock { state in
            state.status.headHeight = height
            state.status.epoch = epoch
        }
    }
}

/// The owner of the network key, which cannot be copied into a closure.
final class KeyHolder: Sendable {
    private let key: SigningKey

    init(_ key: consuming SigningKey) {
        self.key = key
    }

    var publicKey: PublicKey { key.publicKey }

    func sign(_ message: [UInt8]) -> Signature { key.sign(message) }
}
