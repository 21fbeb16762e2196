import Chain
import Cryptography
import HomeDirectory
import Host
import Logging
import Networking
import ServiceLifecycle
import Storage

/// What runs in the place of a node whose genesis continues another chain, until it has a state: it
/// finds peers and fetches a snapshot, and does nothing else.
public final class FirstState: Service {
    private let network: Network
    private let desk: ChunkDesk
    private let lock: FileLock

    public let fetching = FetchProgress()

    public init(
        configuration: NodeConfiguration, home: HomeFolder, genesis: Genesis,
        networkKey: consuming SigningKey, logger: Logger
    ) throws(NodeError) {
        let clock = try Surroundings(configuration, genesis, logger).clock
        do {
            lock = try FileSystem.lock(home.data)
        } catch {
            throw .storage(error)
        }
        network = Network(
            configuration: configuration.network(
                genesis, PeersFile(path: home.peers), isValidator: false),
            key: networkKey, logger: logger)
        var sync = SnapshotSync<SystemFiles>.Configuration(genesis: genesis)
        sync.checkpoint = configuration.disk.trustedCheckpoint
        sync.trustingMilliseconds = genesis.trustingMilliseconds(
            atMost: configuration.disk.trustingMillisecondsMax)
        // Any snapshot is better than none, however close to the genesis it is.
        sync.lead = 0
        desk = ChunkDesk(
            sync, home: home, blocks: nil,
            ChunkDesk.Surroundings(
                network: network, clock: clock, head: { (genesis.height, nil) }, progress: fetching,
                logger: logger))
    }

    /// - Throws: `SnapshotFetched`, or `NetworkError`.
    public func run() async throws {
        try await withThrowingTaskGroup(of: Void.self) { [network, desk] group in
            group.addTask { try await desk.run() }
            group.addTask { try await network.run { desk.receive($0) } }
            group.addTask { try? await gracefulShutdown() }
            defer {
                network.shutDown()
                desk.inputs.close()
                group.cancelAll()
            }
            try await group.next()
        }
    }
}
