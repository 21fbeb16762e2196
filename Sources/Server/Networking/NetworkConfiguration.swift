import Cryptography
import Discovery

/// What one node's network needs to know at its start.
public struct NetworkConfiguration: Sendable {
    public var listenHost: String
    /// 0 takes any free port; `Network.boundPort` tells which.
    public var listenPort: Int
    /// The genesis hash: nodes of different chains fail in the handshake.
    public var networkID: Digest
    /// Who to keep a connection to. Those with a key always have a slot, like the validators.
    public var peers: [PeerAddress]
    /// Nil for a node that looks for nobody.
    public var discovery: DiscoveryConfiguration?
    /// SOCKS5 proxies for all outbound connections. They turn discovery off, except for its seed
    /// nodes and address rules.
    public var relays: [IPEndpoint] = []
    public var role: PeerRole
    public var limits: NetworkLimits
    /// Whether `Network.setLinks` has an effect.
    public var hasChangingLinks = false

    public init(
        listenHost: String, listenPort: Int, networkID: Digest, peers: [PeerAddress] = [],
        role: PeerRole = .full, limits: NetworkLimits = NetworkLimits()
    ) {
        self.listenHost = listenHost
        self.listenPort = listenPort
        self.networkID = networkID
        self.peers = peers
        self.role = role
        self.limits = limits
    }
}

/// The limits of <doc:PeerLimits> that are not of one channel.
public struct NetworkLimits: Sendable {
    public var channels = ChannelTable()

    /// Connections that others began, without the reserved peers'.
    public var inboundPeersMax = 40
    /// Further ones, which the book of peers tells of others and then ends.
    public var guestsMax = 8
    /// Connections that we began, without the reserved peers'.
    public var outboundPeersMax = 16
    /// Of one address (IPv6: of one /64), and of one /24 (IPv4) or /48 (IPv6), as far as others
    /// began them and without the reserved peers'. The machine itself is exempt: its other nodes
    /// are the operator's own.
    public var connectionsPerHostMax = 3
    public var connectionsPerSubnetMax = 4
    /// Handshakes that others began and have not finished; of one address no more than connections.
    public var pendingHandshakesMax = 128
    public var handshakeIntervalMilliseconds: Int64 = 2_000
    public var handshakeTimeoutMilliseconds: Int64 = 5_000
    public var connectTimeoutMilliseconds: Int64 = 3_000

    /// What the consumer holds unread, of all peers, on the channels that are neither urgent nor
    /// proposals. The whole is bounded by this and the sum of those channels' own limits.
    public var inboxBytesMax = 256 << 20
    /// Of transactions, which do not count there.
    public var inboxTransactionBytesMax = 64 << 20

    /// A silent peer is asked after this time.
    public var pingAfterMilliseconds: Int64 = 5_000
    /// A silent peer, or one that takes nothing off us, is given up after this time.
    public var deadAfterMilliseconds: Int64 = 15_000
    /// A message whose next fragment does not come in this time ends the connection.
    public var fragmentTimeoutMilliseconds: Int64 = 10_000

    /// A new key for each direction after this many frames or this time, whichever is first.
    public var rekeyAfterFrames: UInt64 = 1 << 32
    public var rekeyAfterMilliseconds: Int64 = 3_600_000

    /// How often it is looked whom to call.
    public var dialTickMilliseconds: Int64 = 50
    /// The first retry, quick so that nodes that start together find each other at once.
    public var firstRetryMilliseconds: Int64 = 200
    /// The second; it doubles from there.
    public var retryMilliseconds: Int64 = 1_000
    public var retryReservedMillisecondsMax: Int64 = 30_000
    public var retryMillisecondsMax: Int64 = 600_000

    /// Event loops for all connections.
    public var threads = 2

    public init() {}
}
