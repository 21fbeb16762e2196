import Cryptography
import Discovery

/// A network whose nodes know one address and have to find each other
/// (<doc:SimulatedWorld#Peer-discovery>).
public struct PeerPlan: Sendable {
    /// What happens once it has formed.
    public enum Event: CaseIterable, Sendable {
        case nothing
        /// Half of the nodes go at once, the known one among them.
        case halfGone
        /// Two halves are apart for long enough to forget each other.
        case partition
    }

    public let seed: UInt64
    public var nodes = 30
    public var event: Event
    public var hasLiars: Bool

    public init(seed: UInt64) {
        self.seed = seed
        event = Event.allCases[Int(seed % 3)]
        hasLiars = seed % 4 != 0
    }

    static let chain = Digest(.genesis, Array("peers".utf8))
    static let port: UInt16 = 26_656
    static let lossPermille: UInt64 = 100
    static let startMilliseconds: UInt64 = 10_000
    static let partitionMilliseconds: UInt64 = 300_000
    /// As `NetworkLimits` has them.
    static let inboundMax = 40
    static let guestsMax = 8
    static let inboundOfSubnetMax = 4
    static let connectMilliseconds: UInt64 = 3_000
    static let deadAfterMilliseconds: UInt64 = 15_000
    /// A connection to a node without a free place counts only if it lasts longer.
    static let visitMillisecondsMax: UInt64 = 2_000

    /// The one known address answers 400 questions a second, so many nodes need longer.
    var formingMillisecondsMax: UInt64 { Self.startMilliseconds + 60_000 + UInt64(nodes) * 100 }
    var healingMillisecondsMax: UInt64 { event == .partition ? 300_000 : 120_000 }

    static func key(_ number: Int) -> SigningKey {
        SigningKey(seed: Digest(.peerRecord, encoding: UInt64(number)).bytes)
    }

    static func record(of number: Int, at endpoints: [IPEndpoint], time: UInt64) -> PeerRecord {
        let key = key(number)
        return PeerRecord(
            key: key.publicKey, sequence: time, endpoints: endpoints, chain: chain,
            sign: { key.sign($0) })
    }
}

/// What became of a `PeerPlan`.
public struct PeerOutcome: Equatable, Sendable {
    public internal(set) var violations: [Violation] = []
    /// From the first start until every node had its honest connections.
    public internal(set) var formedMilliseconds: UInt64?
    /// From the loss of the half, or from the end of the partition.
    public internal(set) var healedMilliseconds: UInt64?
    /// The most connections that one node has begun to liars at one time.
    public internal(set) var liarCallsMax = 0
    public internal(set) var datagrams = 0
    /// Connections to an address that the dialer failed to reach before.
    public internal(set) var successfulRedials = 0
    /// The most datagrams in a row that were lost between two nodes, in one direction.
    public internal(set) var consecutiveLossesMax = 0
}
