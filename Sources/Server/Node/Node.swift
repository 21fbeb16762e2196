import API
import APIServer
import AlthingMalloc
import Chain
import Codec
import Consensus
import Cryptography
import Foundation
import HomeDirectory
import Host
import Ledger
import Logging
import Networking
import Replica
import ServiceLifecycle
import Storage

/// A node: the replica plugged into sockets and a disk.
///
/// Started in this order: the data is opened and checked, the log replayed, then the threads of the
/// loop, the executor and the disks run, then peers connect and the API answers. Stopped in the
/// reverse order; what was promised is durable before, so that stopping is only tidier than a
/// crash, and makes the next start quicker.
public final class Node: Service {
    public static let version = "0.6.0"

    private let logger: Logger
    private let network: Network
    private let server: Server
    private let loop: ReplicaLoop
    private let executor: Executor
    private let blockDisk: BlockDisk
    private let voteDisk: VoteDisk
    private let peerServer: PeerServer
    private let desk: ChunkDesk
    private let housekeeper: Housekeeper
    private let access: NodeAccess
    private let parts: AccessParts
    private let health: HealthMonitor
    private let surroundings: Surroundings

    private let inputs = Mailbox<LoopInput>(capacity: 65_536)
    private let executorJobs = Mailbox<Executor.Job>(capacity: 1_024)
    private let blockJobs = Mailbox<BlockJob>(capacity: 1_024)
    private let voteJobs = Mailbox<VoteJob>(capacity: 1_024)
    private let questions = QuestionQueue()
    private let tickets = TicketOffice()
    private let metrics = NodeMetrics()
    private let feed = FinalityFeed()
    private let starts: StartCount
    private let peersFile: PeersFile
    private let divergence: DivergenceFile
    private let dataLock: FileLock
    private let signerLock: FileLock

    /// Opens everything; nothing runs yet.
    ///
    /// - Parameters:
    ///   - networkKey: identifies the node, unless a remote signer supplies the validator's key.
    ///   - onListening: is told the port of the API once it listens.
    public init(
        configuration: NodeConfiguration, home: HomeFolder, genesis: Genesis,
        signing mode: Signing, networkKey ownKey: consuming SigningKey, logger: Logger,
        onListening: @escaping @Sendable (Int) async -> Void = { _ in }
    ) throws(NodeError) {
        Limits.check()
        let files = try OpenFiles.raiseLimit().checked()
        surroundings = try Surroundings(configuration, genesis, logger)
        let (clock, software) = (surroundings.clock, try Node.software(configuration, genesis))
        let report = ProgressReport { logger.notice("\($0)") }
        signerLock = try OpenedSigning.lock(home)
        let data = try DataFolder.open(home, configuration, genesis: genesis, software, report)
        var signer: VoteSigner<SystemFiles>?
        let signing = try OpenedSigning(mode, in: home, data.chain, local: &signer)
        let (current, keys, history) = (data.view, signing.keys, signing.history)
        let trust = HistoryTrust(home, genesis, configuration.disk, signing, at: current, clock)
        let identity = ValidatorIdentity(home, networkKey: ownKey.publicKey)
        let networkKey = signing.networkKey(or: ownKey)
        let epochs = EpochSource(
            blocks: data.blocks, keys: keys.map { OwnKeys($0) }, networkKey: networkKey.publicKey,
            silentSince: history?.silentSince, software: software)
        let recovery =
            history?.complete(data.chain.recovery, of: current.instance) ?? data.chain.recovery
        let view = StateView(current)
        (self.logger, peersFile) = (logger, PeersFile(path: home.peers))
        network = Network(
            configuration: configuration.network(genesis, peersFile, isValidator: keys != nil),
            key: networkKey, logger: logger)
        let verifier = Verifier(genesisHash: genesis.hash, view: view, loop: inputs, logger: logger)
        executor = Executor(
            jobs: executorJobs, loop: inputs, disk: blockJobs, verifier: verifier,
            genesisHash: genesis.hash, at: current, past: data.chain.past.map(\.hash),
            software: epochs.software, haltHeight: configuration.operations.haltHeight)
        blockDisk = BlockDisk(
            jobs: blockJobs, loop: inputs, executor: executorJobs, votes: voteJobs, epochs: epochs,
            trust.anchor, view: view, network: network, feed: feed, metrics: metrics, clock: clock)
        peerServer = PeerServer(
            questions: questions, disk: PeerAnswers(data.blocks.forOthers()), view: view,
            answers: PeerServer.Answers(over: network))
        (starts, divergence) = (StartCount(path: home.starts), .init(path: home.divergence))
        let lost = signing.lostBlocks(at: current, recovery, data.blocks)
        let halt = Node.halt(data.chain.halt, divergence, lost, at: current, inputs, logger)
        let replica = Node.replica(
            current, epochs, recovery,
            watch: signing.watch(configuration.watch(of: genesis.kind), at: current, logger),
            isCautious: Node.isLooping(starts, at: current, epochs, logger), kind: genesis.kind)
        let machinery = ReplicaLoop.Machinery(
            network: network, votes: voteJobs, blocks: blockJobs, executor: executorJobs,
            questions: questions, verifier: verifier, tickets: tickets, clock: clock,
            recordEnd: history?.lastVote.map { .init(epoch: $0.epoch, view: $0.view) },
            metrics: metrics, logger: logger, haltHeight: configuration.operations.haltHeight)
        loop = ReplicaLoop(inputs: inputs, machinery: machinery, replica: replica)
        parts = AccessParts(
            genesis: genesis, epochs: epochs, view: view, blocks: data.blocks.forOthers(),
            machinery: machinery, inputs: inputs, home: home, halt: halt,
            anchor: trust.anchor, signing: signing,
            documents: NodeDocuments(configuration.documents, home, view, data.blocks, machinery))
        health = HealthMonitor(parts, trust, identity)
        access = NodeAccess(parts, health)
        desk = ChunkDesk(parts, configuration.disk, home: home)
        housekeeper = Housekeeper(parts, configuration.disk, home: home, desk: desk.inputs)
        server = Server(
            configuration: Node.serverConfiguration(configuration, files, logger),
            node: access, feed: feed, logger: logger, onListening: onListening)
        Node.start(inputs, current, blocks: data.chain.past + data.chain.undecided, epochs, network)
        dataLock = data.lock
        voteDisk = VoteDisk(
            jobs: voteJobs, loop: inputs, metrics: metrics, remote: signing.remote?.votes,
            keeper: data.chain.keeper(signer: signer, remote: signing.remoteHistory))
    }

    /// What keeps the node from going on, which is said at once.
    private static func halt(
        _ safety: SafetyHalt?, _ file: DivergenceFile, _ lost: LostBlocks?,
        at view: StateView.Published, _ inputs: Mailbox<LoopInput>, _ logger: Logger
    ) -> EarlierHalt? {
        let halt = EarlierHalt.find(safety, file, lost, at: view)
        switch halt {
        case .safety(let halt): inputs.send(.halted(halt))
        case .divergence(let divergence):
            logger.critical(
                """
                The previous run stopped on a local divergence. Re-executing the block; the node \
                stops again if its result still differs.
                """,
                metadata: ["halt": "\(divergence)", "advice": "\(divergence.advice)"])
        case .lostBlocks(let lost):
            guard let notice = lost.notice(at: view) else { break }
            logger.critical(
                "The chain cannot continue.",
                metadata: ["halt": "\(notice.message)", "advice": "\(notice.advice)"])
        case nil: break
        }
        return halt
    }

    /// The first inputs of the loop, and what peers hear first.
    private static func start(
        _ inputs: Mailbox<LoopInput>, _ view: StateView.Published, blocks: [Block],
        _ epochs: EpochSource<NodeTables>, _ network: Network
    ) {
        let neighbours = epochs.neighbours(in: view.instance, over: view.snapshot)
        network.setValidators(neighbours.ids, at: neighbours.addresses)
        network.setHead(height: view.head.height.value, epoch: view.instance.epoch.value)
        if let version = epochs.unknownVersion(over: view.snapshot) {
            inputs.send(.outdated(version))
        }
        if let key = epochs.recordedNetworkKey(over: view.snapshot) {
            inputs.send(.misnamed(key))
        }
        inputs.send(.newKeys(epochs.newKeys(in: view.instance, over: view.snapshot)))
        inputs.send(.replica(.start(blocks: blocks)))
    }

    private static func replica(
        _ view: StateView.Published, _ epochs: EpochSource<NodeTables>,
        _ recovery: Consensus.Recovery, watch: UInt64, isCautious: Bool, kind: ChainKind
    ) -> Replica {
        let instance = view.instance
        return Replica(
            configuration: Replica.Configuration(
                watchMilliseconds: watch, isCautious: isCautious,
                distrustsClockSteps: kind != .development),
            epoch: epochs.resume(instance, over: view.snapshot, recovery),
            committed: view.head.height == instance.base.height ? instance.base : view.head)
    }

    private static func isLooping(
        _ starts: StartCount, at view: StateView.Published, _ epochs: EpochSource<NodeTables>,
        _ logger: Logger
    ) -> Bool {
        let hasSeat = epochs.seat(in: view.instance) != nil
        return starts.isLooping(at: view.head.height, hasSeat: hasSeat, logger)
    }

    private static func software(
        _ configuration: NodeConfiguration, _ genesis: Genesis
    ) throws(NodeError) -> SoftwareVersions {
        guard configuration.knownVersions.isEmpty || genesis.kind == .development else {
            throw .developmentOnly(setting: NodeConfiguration.knownKey)
        }
        return SoftwareVersions(
            alsoKnown: configuration.knownVersions,
            signalsReadiness: configuration.signalsReadiness)
    }

    private static func serverConfiguration(
        _ configuration: NodeConfiguration, _ files: OpenFiles, _ logger: Logger
    ) -> Server.Configuration {
        var server = Server.Configuration(
            host: configuration.api.host, port: configuration.api.port,
            allowedHosts: configuration.apiHosts,
            metricsNamespace: configuration.metricsNamespace)
        server.proxies = TrustedProxies(configuration.apiProxies) ?? .standard
        server.origins = CrossOrigins(configuration.corsOrigins) ?? CrossOrigins()
        server.metricsListener = configuration.operations.metrics.map { ($0.host, $0.port) }
        server.limits = configuration.operations.limits
        // One client never gets more than a quarter of the connections.
        let wanted = max(server.connectionsMax, 4 * server.limits.connections)
        server.connectionsMax = files.connectionsOfAPI(
            wanted: wanted, peers: configuration.networkLimits)
        if server.connectionsMax < wanted {
            server.limits.connections = min(server.limits.connections, server.connectionsMax / 4)
            server.limits.streams = min(server.limits.streams, server.connectionsMax / 4)
            logger.warning(
                """
                The open file limit is low, so the API accepts fewer clients. Raise `LimitNOFILE` \
                or `ulimit -Hn`.
                """,
                metadata: ["files": "\(files.limit)", "clients": "\(server.connectionsMax)"])
        }
        return server
    }

    // MARK: Running

    public var fetching: FetchProgress { parts.fetching }

    /// Gives a sentence on whether others can call the node; nil while it does not know.
    public var addressNote: @Sendable () -> String? { { [network] in network.ownAddress.note } }

    /// Runs until the service group stops gracefully, the task is cancelled, or something fails.
    ///
    /// - Throws: `NodeFailure`, `NetworkError` or the server's error; `SnapshotFetched` or
    ///   `RoleChange` if a new node is to be made of the same home.
    public func run() async throws {
        // Parsing and executing a large genesis leaves freed pages that glibc would keep.
        malloc_trim(0)
        surroundings.place(network)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { [executor] in await executor.run() }
            group.addTask { [blockDisk] in await blockDisk.run() }
            group.addTask { [voteDisk] in await voteDisk.run() }
            group.addTask { [peerServer] in await peerServer.run() }
            group.addTask { [loop] in try await loop.run() }
            group.addTask { [self] in
                try await network.run { [self] event in receive(event) }
            }
            group.addTask { [peersFile, network] in await peersFile.follow(network) }
            group.addTask { [server] in try await server.run() }
            group.addTask { [access, logger] in await ProgressLog.run(access, logger) }
            group.addTask { [health, access] in await health.run(access) }
            if let signer = parts.signing.remote {
                group.addTask { [self] in
                    try await signer.run(
                        inputs, metrics, signatures: parts.machinery.verifier.signatures)
                }
            }
            group.addTask { [desk] in try await desk.run() }
            group.addTask { [housekeeper] in await housekeeper.run() }
            group.addTask { [surroundings, network] in
                await surroundings.follow(network)
                try? await gracefulShutdown()
            }
            var failure: (any Error)?
            do {
                try await group.next()
            } catch {
                failure = error
            }
            stop()
            // At a graceful shutdown the server ends by itself, with its streams and requests.
            if !Task.isShuttingDownGracefully {
                group.cancelAll()
            }
            while let result = await group.nextResult() {
                if case .failure(let error) = result, !(error is CancellationError) {
                    failure = failure ?? error
                }
            }
            // A successor's votes can arrive before the news that this node was fenced.
            if case .keyInUse(let vote)? = failure as? NodeFailure,
                await parts.signing.remote?.announce(vote, in: parts.view.current.instance) == false
            {
                failure = RoleChange.fenced
            }
            if failure is RoleChange, Task.isShuttingDownGracefully { failure = nil }
            if case .divergence(let value)? = failure as? NodeFailure {
                do {
                    try divergence.write(value)
                } catch {
                    logger.error(
                        "Cannot record the divergence; the next start will not report it.",
                        metadata: ["path": "\(divergence.path)", "error": "\(error)"])
                }
            }
            // A port that is taken says nothing of what this node does at its height.
            if !(failure is NodeFailure) { starts.end() }
            // A role change reopens the database, and a failover must not wait for its recovery.
            if failure is RoleChange { parts.blocks.tables.states.flush() }
            if let failure { throw failure }
            if Task.isShuttingDownGracefully { parts.blocks.tables.states.flush() }
        }
    }

    private func stop() {
        logger.info("Stopping the node.")
        network.shutDown()
        inputs.send(.stop)
        executorJobs.close()
        voteJobs.close()
        parts.signing.remote?.votes.close()
        blockJobs.close()
        questions.close()
        desk.inputs.close()
        tickets.closeAll()
    }

    // MARK: The network's events

    private func receive(_ event: NetworkEvent) {
        desk.receive(event)
        switch event {
        case .listening:
            break
        case .connected(let id, _):
            logger.info("Peer connected.", metadata: ["peer": "\(id)"])
            inputs.send(.replica(.connected(Peer(key: id.publicKey))))
        case .disconnected(let id):
            logger.info("Peer disconnected.", metadata: ["peer": "\(id)"])
            inputs.send(.replica(.disconnected(Peer(key: id.publicKey))))
        case .received(let id, let channel, let message, let credit):
            guard let channel = PeerMessage.Channel(rawValue: channel.rawValue) else { return }
            do throws(DecodeError) {
                let message = try PeerMessage(channel: channel, decoding: message)
                inputs.send(.message(message, from: Peer(key: id.publicKey), credit: credit))
            } catch {
                network.report(.malformed, by: id)
            }
        }
    }
}

extension NodeConfiguration {
    var networkLimits: NetworkLimits {
        var limits = NetworkLimits()
        limits.connectionsPerHostMax = connectionsPerHost
        limits.connectionsPerSubnetMax = connectionsPerSubnet
        // With one thread the loop wakes no second one for a message to all peers.
        if ProcessInfo.processInfo.activeProcessorCount <= 4 { limits.threads = 1 }
        return limits
    }
}
