import Chain

/// A node that joins a chain whose peers have pruned its beginning
/// (<doc:SimulatedWorld#State-sync>).
public struct JoinPlan: Sendable {
    /// What a peer does with the questions of the joining node.
    enum Conduct: CaseIterable, Sendable {
        case honest
        /// Knows nothing of chunks, as a node of release 0.1.
        case deaf
        /// Offers and proves, and sends no chunk.
        case stalls
        /// Sends each answer just before it is given up.
        case slow
        case flipsBit
        case cutsChunk
        /// Leaves the last entry of each chunk out.
        case dropsEntry
        /// Answers with the chunks of its older snapshot.
        case servesOld
        /// Offers a state of its own making, under the finalization of the true one.
        case forgesState
        /// Offers the true state in crumbs that nobody else has, and sends them slowly.
        case crumbles
        /// Ends the first epoch at a final block that is not its last one.
        case endsEarly
    }

    public let seed: UInt64
    let revision: Revision
    /// One is honest at least.
    let peers: [Conduct]
    let lossPermille: UInt64
    /// In each step: that the joining node is killed, a connection breaks, or a file of it rots.
    let crashPermille: UInt64
    let breakPermille: UInt64
    let rotPermille: UInt64
    /// Whether all liars come again under new keys as soon as the node turns from an offer.
    var renewsKeys: Bool

    static let epochLength: UInt64 = 16
    static let snapshotInterval: UInt64 = 32
    static let chunkBytes = 1_024
    /// The chain's height as the node comes, and the time of each block after that.
    static let firstHeight: UInt64 = 102
    static let blockMilliseconds: UInt64 = 4_000
    /// Losses, kills and rot end then; liars go on.
    static let faultMilliseconds: UInt64 = 60_000
    static let joinMillisecondsMax: UInt64 = 900_000

    public init(seed: UInt64) {
        var random = SeededRandom(seed: seed, purpose: "join plan")
        self.seed = seed
        revision = .drawn(by: seed)
        // Liars of one kind outvote the honest peer, so that their offer is tried first.
        let kinds = seed % 2 == 0 ? Conduct.allCases : [random.pick(Conduct.allCases)]
        var peers = (0..<random.within(0...7)).map { _ in random.pick(kinds) }
        peers.insert(.honest, at: random.below(peers.count + 1))
        self.peers = peers
        lossPermille = random.pick([0, 0, 10, 50])
        crashPermille = random.pick([0, 10, 50])
        breakPermille = random.pick([0, 10])
        rotPermille = random.pick([0, 0, 20])
        renewsKeys = random.chance(300)
    }
}

/// What became of a `JoinPlan`.
public struct JoinOutcome: Equatable, Sendable {
    public internal(set) var violations: [Violation] = []
    /// Until the node had the chain's last block.
    public internal(set) var milliseconds: UInt64 = 0
    public internal(set) var crashes = 0
    /// Wrong chunks and offers that were found out.
    public internal(set) var lies = 0
}
