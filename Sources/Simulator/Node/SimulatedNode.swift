import Chain
import Consensus
import Cryptography
import Host
import Ledger
import Replica
import StateTree

/// One node: the real replica, executor and ledger over a virtual disk, and what the real node has
/// threads for as machines that take virtual time.
final class SimulatedNode {
    /// A process of its own; twins share the member.
    let endpoint: Int
    let member: Int
    var networkKey: PublicKey
    /// What the next process starts with, if it is another one.
    var nextNetworkKey: PublicKey?
    let consensusKey: PublicKey?
    let isByzantine: Bool
    let timing: Timing
    /// One way to the others, in milliseconds.
    let latency: UInt64
    /// Whatever it computes takes so many times longer.
    var slowness: UInt64 = 1
    /// Where cores are shared: until when each has work, and the disk's thread with commits.
    var cores: [UInt64] = []
    var commitsEnd: UInt64 = 0

    // The machine.
    let disk: NodeDisk
    /// Nil if the node signs locally.
    var signer: SimulatedSigner?
    /// Whether the record of what the key signed was lost since the last start.
    var hasLostRecord = false
    var isUp = false
    /// Whether its process stands still, and what happened to it meanwhile.
    var isPaused = false
    var held: [ScheduledEvent] = []
    /// Until when the fault `stalls` holds each part up.
    var stallEnds: [StalledPart: UInt64] = [:]
    /// Counts the processes, so that what one had begun does not reach the next.
    var incarnation: UInt64 = 0
    /// Milliseconds that the wall clock is ahead, and how fast both clocks run.
    var skew: Int64 = 0
    var drift: Int64 = 0

    // What a process holds in memory.
    var replica: Replica
    var executor: BlockExecutor<DiskState>
    var instance: Instance
    var ownIndex: UInt16?
    /// Up to which record a log's disk has said that it is durable.
    var promisedRecords: (instance: Digest, sequence: UInt64)?
    var certificates = CertificatePromises()
    var voteKeeper: VoteKeeper<NodeDisk, NodeDisk>?
    var votes = Machine<VoteJob, VoteKeeper<NodeDisk, NodeDisk>.Pending>()
    var blockKeeper: BlockKeeper<NodeDisk>
    var blocks = Machine<BlockJob, BlockJob>()
    var ledger = Machine<LedgerJob<DiskState>, LedgerJob<DiskState>>()
    /// Nil for an archive.
    var chores: Chores?
    var timers: [ReplicaTimer: Instant] = [:]
    /// The state that everybody who only reads sees.
    var published: DiskState
    var head: BlockSummary
    var rules: Rules
    /// By endpoint: the connection to it.
    var connections: [Int: UInt64] = [:]
    /// By endpoint: the key of its last handshake. The peer may have started with another since.
    var handshakeKeys: [Int: PublicKey] = [:]
    /// By which key the replica knows each connection.
    var names = PeerNames()
    var epochs: EpochSource<NodeDisk>?
    /// Endpoints that are not spoken to, and until when.
    var banned: [Int: UInt64] = [:]
    var verifiedTransactions: Set<Digest> = []

    // What the simulation knows of it.
    var view = View.zero
    var adversary: (any Adversary)?
    var stepCounts: [Step: Int] = [:]
    var facts = NodeFacts()

    init(
        endpoint: Int, member: Int, cast: Cast, plan: WorldPlan, genesis: StateChanges,
        election: Election
    ) {
        self.endpoint = endpoint
        self.member = member
        networkKey = cast.members[member].networkKey
        consensusKey = cast.members[member].consensusKey
        isByzantine = plan.isByzantine(member)
        timing = plan.timing
        latency = plan.latency
        disk = NodeDisk(retainedHeights: plan.retainedHeights)
        disk.commit(genesis, with: [])
        disk.sync()
        if consensusKey != nil { _ = disk.replace(SimulatedNode.signedVotes, by: []) }
        guard let state = disk.state(),
            let instance = Queries.instance(of: .zero, after: cast.genesis.summary, over: state)
        else { preconditionFailure("a genesis has a first epoch") }
        published = state
        head = cast.genesis.summary
        rules = Rules(over: published)
        self.instance = instance
        let epochs = EpochSource(
            blocks: BlockStore(disk), keys: nil, networkKey: networkKey, silentSince: nil)
        blockKeeper = BlockKeeper(
            epochs: epochs, head: head, state: state, instance: instance, at: .zero)
        replica = Replica(
            configuration: Replica.Configuration(), epoch: epochs.start(instance, over: state),
            committed: head)
        executor = BlockExecutor(
            genesisHash: cast.genesisHash, instance: instance, committed: head,
            base: published, signatures: ToySignature.check, election: election,
            software: plan.software(of: member))
    }

    /// The record of the votes that the consensus key has signed.
    static let signedVotes = "signer/votes"
    /// The logs of consensus.
    static let logs = "log"

    // MARK: Clocks

    /// The monotonic clock at a moment of virtual time.
    func monotonic(_ now: UInt64) -> UInt64 {
        let shift = Int64(now / 1_000_000) * drift
        return UInt64(max(0, Int64(now) + 1_000_000_000 + shift))
    }

    /// The first moment of virtual time at which the monotonic clock has reached a deadline.
    func moment(of deadline: UInt64, now: UInt64) -> UInt64 {
        var moment = now
        while monotonic(moment) < deadline {
            guard deadline - monotonic(moment) < 1 << 62 else { return .max }
            moment += deadline - monotonic(moment)
        }
        return moment
    }

    func wall(_ now: UInt64) -> Timestamp {
        let local = Int64(monotonic(now) / WorldPlan.nanosecondsPerMillisecond) - 1_000
        return Timestamp(UInt64(max(1, Int64(Cast.originMilliseconds) + local + skew)))
    }

    func moment(_ now: UInt64) -> Moment {
        Moment(monotonic: Instant(nanoseconds: monotonic(now)), wall: wall(now))
    }

    func isConnected(_ endpoint: Int) -> Bool { connections[endpoint] != nil }
}

/// What one node has done, for measurements.
public struct NodeFacts: Hashable, Sendable {
    public var bytesSent: UInt64 = 0
    public var signatureChecks: UInt64 = 0
    public var viewsEntered: UInt64 = 0
    public var timeouts: UInt64 = 0
    public var rangesReplayed: UInt64 = 0
    public var snapshots: UInt64 = 0
    /// How often it has started from the snapshot of another node.
    public var jumps: UInt64 = 0
    public var prunedBlocks: UInt64 = 0
    /// Rare situations, counted so that regression tests can assert that they reached them.
    public var restartsBetweenCommits: UInt64 = 0
    public var restartsWithoutCertifiedBlock: UInt64 = 0
    public var signerCrashes: UInt64 = 0
    public var lostSignerReplies: UInt64 = 0
    public var fencedRequests: UInt64 = 0
    /// Starts that loaded the state tree from its files, the first start included.
    public var treeRecoveries: UInt64 = 0
    /// Starts that had to rebuild the state tree from the database.
    public var treeRebuilds: UInt64 = 0
    public var failedTreeWrites: UInt64 = 0
    /// How often its adversary did anything but what the honest code would have done.
    public var lies: UInt64 = 0
    /// Transactions that proposals named since the last start, and those that were not here.
    public var namedTransactions: UInt64 = 0
    public var missingTransactions: UInt64 = 0
}
