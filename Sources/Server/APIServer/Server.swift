import API
import Chain
import HummingbirdCore
import Logging
import NIOCore
import ServiceLifecycle
import Sockets

/// The node's HTTP interface: resources under `/v1`, `/livez`, `/readyz`, `/metrics`.
///
/// It reads immutable snapshots through `NodeAccess` and takes nothing but transactions and chunks
/// of documents. It knows nothing of consensus, peers or keys, has no verb for administrators,
/// and answers only the hosts and web origins that it was told of. Everything that a client sends
/// has a bound before it is read. What finalized blocks say arrives through `FinalityFeed`.
///
/// An open stream, a slow reader or a half-sent body never keeps the process from stopping: at
/// graceful shutdown streams and waits end at once, and what is left ends with
/// `Configuration.stopTime`.
public struct Server: Service {
    public struct Configuration: Sendable {
        /// A name or an address to listen on.
        public var host: String
        /// 0 takes a free port.
        public var port: Int
        /// More names that requests may carry as their `Host`.
        public var allowedHosts: [String]
        /// The prefix of every metric.
        public var metricsNamespace: String
        /// A private listener for the metrics and probes.
        public var metricsListener: (host: String, port: Int)?
        /// Whose `X-Forwarded-For` is believed.
        public var proxies = TrustedProxies.standard
        public var origins = CrossOrigins()
        public var limits = ClientLimits()
        /// How many connections there are at once. One more takes the place of an idle one.
        public var connectionsMax = 4_096
        /// How long a client may take to send a body.
        public var bodyTime = TimeAmount.seconds(15)
        /// How long a connection may say nothing.
        public var idleSeconds = 60
        /// How long a client may take nothing of an answer.
        public var unreadTime = TimeAmount.seconds(15)
        /// How long requests may go on after the order to stop.
        public var stopTime = Duration.seconds(5)
        /// How often a stream without news shows that it lives.
        public var keepAliveTime = Duration.seconds(15)

        public init(
            host: String = "127.0.0.1", port: Int = 7_070, allowedHosts: [String] = [],
            metricsNamespace: String = "althing"
        ) {
            self.host = host
            self.port = port
            self.allowedHosts = allowedHosts
            self.metricsNamespace = metricsNamespace
        }
    }

    /// How many connections there may be for a moment above `Configuration.connectionsMax`.
    public static let closingMax = 64

    /// How often who listens for votes is told of them: at most two views each time.
    private static let viewTime = Duration.milliseconds(200)

    private let configuration: Configuration
    private let connections: Connections
    let api: Handlers
    private let logger: Logger
    private let onListening: @Sendable (Int) async -> Void

    /// - Parameter onListening: is told the port once the server listens.
    public init(
        configuration: Configuration, node: NodeAccess, feed: FinalityFeed, logger: Logger,
        onListening: @escaping @Sendable (Int) async -> Void = { _ in }
    ) {
        self.configuration = configuration
        self.logger = logger
        self.onListening = onListening
        connections = Connections(
            countMax: configuration.connectionsMax, limits: configuration.limits,
            proxies: configuration.proxies)
        let sources = RouteSources(node, feed, bodyTime: configuration.bodyTime)
        let gate = Gate(
            hosts: HostRule(names: configuration.allowedHosts + [configuration.host]),
            proxies: configuration.proxies, limits: configuration.limits,
            origins: configuration.origins)
        api = Handlers(
            sources: sources, gate: gate,
            status: StatusRoutes(
                sources: sources, connections: connections, gate: gate,
                metricsNamespace: configuration.metricsNamespace,
                hasMetricsListener: configuration.metricsListener != nil))
    }

    /// Serves until the service group stops gracefully or the task is cancelled.
    ///
    /// - Throws: `ServerError` if it cannot listen.
    public func run() async throws {
        let feed = api.feed
        let keepAliveTime = configuration.keepAliveTime
        let stopTime = configuration.stopTime
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await listen() }
            if let (host, port) = configuration.metricsListener {
                group.addTask {
                    try await api.status.serveProbes(host: host, port: port)
                    // Ending first would cut the API's last requests short.
                    try await Task.sleep(for: stopTime)
                }
            }
            group.addTask {
                while true {
                    try await Task.sleep(for: keepAliveTime)
                    feed.wakeReaders()
                }
            }
            group.addTask { [node = api.node] in
                while true {
                    try await Task.sleep(for: Server.viewTime)
                    if feed.isViewWanted { feed.publish(await node.views()) }
                }
            }
            group.addTask {
                try await gracefulShutdown()
                feed.finish()
                try await Task.sleep(for: stopTime)
            }
            defer { group.cancelAll() }
            try await group.next()
        }
    }

    private func listen() async throws {
        let (router, lag) = (api.makeRouter(), LagHeader(api.node))
        let listener = Listener(
            host: configuration.host, port: configuration.port,
            // Those that are just being closed have a descriptor, too.
            connectionsMax: configuration.connectionsMax + Server.closingMax,
            onListening: { channel in
                try? await AcceptPause.add(to: channel, logger: logger).get()
                await onListening(channel.localAddress?.port ?? 0)
            },
            respond: { request, channel in
                var response = try await api.gate.pass(request, APIContext(channel), to: router)
                await lag.add(to: &response.headers)
                return response
            })
        let http = HTTP1Channel.Configuration(
            idleTimeout: .seconds(Int64(configuration.idleSeconds)),
            httpDecoderConfiguration: HTTP1Channel.Configuration.DecoderConfiguration(
                maxHeaderFieldSize: 16 * 1_024, maxHeaderListSize: 32 * 1_024,
                maxHeaderFieldCount: 100))
        try await listener.run { responder in
            GuardedChannel(
                http: HTTP1Channel(responder: responder, configuration: http),
                connections: connections, unreadTime: configuration.unreadTime)
        }
    }
}
