import Chain
import Cryptography

/// Where a node stands.
public struct NodeStatus: Sendable {
    /// The program's version.
    public var version: String
    /// The node's network identity, as peers name it.
    public var nodeID: String
    /// Whether recovery is over and the node takes part.
    public var isStarted: Bool
    /// Whether it fetches blocks that others have already.
    public var isSyncing: Bool
    /// The highest height that a verified certificate shows or that most peers have named; at least
    /// `height`.
    public var networkHeight: Height
    public var height: Height
    public var hash: Digest
    public var timestamp: Timestamp
    /// The view that consensus is in.
    public var view: View
    public var epoch: Epoch
    public var finalizedView: View
    public var peerCount: Int
    /// Transactions and their bytes in the mempool.
    public var mempoolCount: Int
    public var mempoolByteCount: Int
    /// The cheapest offer of a full mempool: a newcomer must exceed it. nil while there is room.
    public var offerToExceed: GasOffer?
    /// Whether the disk has less room than the node needs to go on.
    public var isDiskLow: Bool
    /// This node's seat, if it has one, and its consensus key, if it has one.
    public var validatorIndex: UInt16?
    public var validatorKey: PublicKey?
    /// Milliseconds since the time of the last final block.
    public var finalityAge: UInt64
    /// How many milliseconds the last blocks took from their own times until they were final here:
    /// the middle one; nil where none became final while the node looked on.
    public var finalityTime: UInt64?
    /// The end of the epoch before this one; nil in the first.
    public var checkpoint: Checkpoint?
    /// The checkpoint that the node was given, until its blocks have led through it.
    public var awaitedCheckpoint: Checkpoint?
    /// For how many milliseconds the chain had stood still until that block (`ChainTime`), and for
    /// how many more if the next one came now.
    public var stood: UInt64
    public var standstill: UInt64
    /// Why no block comes, while that takes much longer than usual.
    public var standsStill: Standstill?
    /// Whether it does not vote yet, but listens whether somebody else uses its key.
    public var isWatching: Bool
    /// The genesis time, as long as it is ahead and the chain waits for it.
    public var beginsAt: Timestamp?
    /// Whether the chain follows rules that it does not know, so that it takes part in nothing.
    public var isOutdated: Bool
    /// Why it stopped by itself in an earlier run or cannot go on, as long as that stands.
    public var halt: HaltNotice?
    /// The configured halt height, once the node has stopped there.
    public var haltedAt: Height?
    /// The port at which it takes peers.
    public var peerPort: UInt16?
    /// The first block that it keeps.
    public var oldestHeight = Height(1)
    public var snapshot: SnapshotProgress?

    public init(
        version: String, nodeID: String, isStarted: Bool, isSyncing: Bool, networkHeight: Height,
        height: Height, hash: Digest, timestamp: Timestamp, view: View, epoch: Epoch,
        finalizedView: View, peerCount: Int, mempoolCount: Int, mempoolByteCount: Int,
        offerToExceed: GasOffer? = nil, isDiskLow: Bool = false, validatorIndex: UInt16? = nil,
        validatorKey: PublicKey? = nil,
        finalityAge: UInt64 = 0, stood: UInt64 = 0, standstill: UInt64 = 0,
        standsStill: Standstill? = nil,
        isWatching: Bool = false, beginsAt: Timestamp? = nil, isOutdated: Bool = false,
        halt: HaltNotice? = nil
    ) {
        self.version = version
        self.nodeID = nodeID
        self.isStarted = isStarted
        self.isSyncing = isSyncing
        self.networkHeight = networkHeight
        self.height = height
        self.hash = hash
        self.timestamp = timestamp
        self.view = view
        self.epoch = epoch
        self.finalizedView = finalizedView
        self.peerCount = peerCount
        self.mempoolCount = mempoolCount
        self.mempoolByteCount = mempoolByteCount
        self.offerToExceed = offerToExceed
        self.isDiskLow = isDiskLow
        self.validatorIndex = validatorIndex
        self.finalityAge = finalityAge
        self.stood = stood
        self.standstill = standstill
        self.standsStill = standsStill
        self.isWatching = isWatching
        self.beginsAt = beginsAt
        self.isOutdated = isOutdated
        self.halt = halt
        self.validatorKey = validatorKey
    }

    /// With a greater `lag` the node is not ready, and its responses carry `lagHeader`.
    public static let lagMax: UInt64 = 5
    public static let lagHeader = "Althing-Blocks-Behind"

    /// How many blocks the others have that the node does not.
    public var lag: UInt64 { networkHeight.lowered(by: height.value).value }

    /// `12300 of 50000 blocks, 24 %`.
    public var progress: String {
        let percent = UInt128(height.value) * 100 / UInt128(max(1, networkHeight.value))
        return "\(height) of \(networkHeight) blocks, \(min(percent, 100)) %"
    }
}

/// How much a node has of the snapshot that it fetches.
public struct SnapshotProgress: Hashable, Sendable {
    public let height: Height
    public let fetched: Int
    public let chunks: Int

    public init(height: Height, fetched: Int, chunks: Int) {
        self.height = height
        self.fetched = fetched
        self.chunks = chunks
    }
}

/// A peer that is connected.
public struct PeerDescription: Sendable {
    public let nodeID: String
    public let address: String
    public let isInbound: Bool
    public let height: Height

    public init(nodeID: String, address: String, isInbound: Bool, height: Height) {
        self.nodeID = nodeID
        self.address = address
        self.isInbound = isInbound
        self.height = height
    }
}
