import API
import APIServer
import Chain
import Codec
import Consensus
import Cryptography
import Foundation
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
    public static let version = "0.2.0"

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
    private let dataLock: DirectoryLock
    private let signerLock: DirectoryLock?

    /// Opens everything; nothing runs yet.
    ///
    /// - Parameters:
    ///   - consensusKey: the key of a validator; nil for a node that only follows.
    ///   - nextKey: reads the key that a rotation gives the validator, if one waits in the home.
    ///   - networkKey: the key by which peers know the node.
    ///   - lostSignerRecord: whether the operator says that the record of what the key signed is
    ///     lost, and that nothing else uses the key: it signs nothing until the next epoch begins.
    ///   - onListening: is told the port of the API once it listens.
    public init(
        configuration: NodeConfiguration, home: HomeFolder, genesis: Genesis,
        consensusKey: consuming SigningKey?, networkKey: consuming SigningKey, logger: Logger,
        lostSignerRecord: Bool = false,
        nextKey: @escaping @Sendable () -> SigningKey? = { nil },
        onListening: @escaping @Sendable (Int) async -> Void = { _ in }
    ) throws(NodeError) {
        Limits.check()
        let files = OpenFiles.raiseLimit()
        surroundings = try Surroundings(configuration, genesis, logger)
        let (clock, software) = (surroundings.clock, try Node.software(configuration, genesis))
        let data = try DataFolder.open(home, configuration.disk, genesis: genesis, software)
        let (current, anchor) = (data.view, data.anchor)
        let keys = Node.keys(consensusKey, next: nextKey)
        let missing = data.chain.missingRecord(
            isLost: lostSignerRecord, of: keys?.ownKey, at: clock.now())
        var signer: VoteSigner<SystemFiles>?
        signerLock = try Node.open(&signer, of: keys, home: home, missing: missing)
        let epochs = EpochSource(
            blocks: data.blocks, keys: keys.map { OwnKeys($0) }, networkKey: networkKey.publicKey,
            silentSince: signer?.silentSince, software: software)
        let recovery =
            signer?.complete(data.chain.recovery, of: current.instance) ?? data.chain.recovery
        let view = StateView(current)
        (self.logger, peersFile) = (logger, PeersFile(path: home.peers))
        network = Network(
            configuration: configuration.network(genesis, peersFile, isValidator: keys != nil),
            key: networkKey, logger: logger)
        let verifier = Verifier(genesisHash: genesis.hash, view: view, loop: inputs)
        executor = Executor(
            jobs: executorJobs, loop: inputs, disk: blockJobs, verifier: verifier,
            genesisHash: genesis.hash, at: current, past: data.chain.past.map(\.hash),
            software: epochs.software)
        blockDisk = BlockDisk(
            jobs: blockJobs, loop: inputs, executor: executorJobs, votes: voteJobs, epochs: epochs,
            anchor, view: view, network: network, feed: feed, metrics: metrics, clock: clock)
        peerServer = PeerServer(
            questions: questions, disk: PeerAnswers(data.blocks.forOthers()), view: view,
            answers: PeerServer.Answers(over: network))
        (starts, divergence) = (StartCount(path: home.starts), .init(path: home.divergence))
        let lost = Node.lostBlocks(
            keys, at: current, recovery, data.blocks, isSilent: signer?.silentSince != nil)
        let halt = Node.halt(data.chain.halt, divergence, lost, at: current, inputs, logger)
        let replica = Node.replica(
            current, epochs, recovery, signer?.resumption,
            watch: configuration.watch(of: genesis.kind),
            isCautious: Node.isLooping(starts, at: current, epochs, logger))
        let machinery = ReplicaLoop.Machinery(
            network: network, votes: voteJobs, blocks: blockJobs, executor: executorJobs,
            questions: questions, verifier: verifier, tickets: tickets, clock: clock,
            recordEnd: signer?.lastVote.map { .init(epoch: $0.epoch, view: $0.view) },
            metrics: metrics, logger: logger)
        loop = ReplicaLoop(inputs: inputs, machinery: machinery, replica: replica)
        parts = AccessParts(
            genesis: genesis, epochs: epochs, view: view, blocks: data.blocks.forOthers(),
            machinery: machinery, inputs: inputs, dataPath: home.data, halt: halt,
            anchor: anchor,
            documents: NodeDocuments(configuration.documents, home, view, data.blocks, machinery))
        access = NodeAccess(parts: parts)
        desk = ChunkDesk(parts, configuration.disk, home: home)
        housekeeper = Housekeeper(parts, configuration.disk, home: home, desk: desk.inputs)
        server = Server(
            configuration: Node.serverConfiguration(configuration, files, logger),
            node: access, feed: feed, logger: logger, onListening: onListening)
        Node.start(inputs, current, blocks: data.chain.past + data.chain.undecided, epochs, network)
        dataLock = data.lock
        voteDisk = VoteDisk(
            jobs: voteJobs, loop: inputs, metrics: metrics,
            keeper: data.chain.keeper(signer: signer))
    }

    private static func lostBlocks(
        _ keys: ConsensusKeys?, at view: StateView.Published, _ recovery: Consensus.Recovery,
        _ blocks: BlockStore<NodeTables>, isSilent: Bool
    ) -> LostBlocks? {
        LostBlocks(
            keys?.ownKey, in: view.instance, at: view.head.height,
            votes: recovery.signedVotes.map(\.value), forgotten: recovery.forgotten,
            isSilent: isSilent, hasBlock: blocks.hasBlock)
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
        _ recovery: Consensus.Recovery, _ resumption: Resumption?, watch: UInt64, isCautious: Bool
    ) -> Replica {
        let instance = view.instance
        return Replica(
            configuration: Replica.Configuration(
                watchMilliseconds: Node.watch(watch, resumption, at: view),
                isCautious: isCautious),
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

    /// How long the validator listens before it votes. Where its record has a gap it has to hear
    /// what the others hold, which they repeat in each retry interval of a standstill.
    private static func watch(
        _ configured: UInt64, _ resumption: Resumption?, at view: StateView.Published
    ) -> UInt64 {
        guard let resumption, view.instance.epoch <= resumption.epoch else {
            return configured
        }
        return max(configured, 4 * Queries.parameters(over: view.snapshot).retryInterval)
    }

    private static func keys(
        _ key: consuming SigningKey?, next: @escaping @Sendable () -> SigningKey?
    ) -> ConsensusKeys? {
        guard let key else { return nil }
        return ConsensusKeys(own: key, readNext: next)
    }

    /// Opens the record of what the keys sign.
    ///
    /// - Returns: the lock on its folder, apart from the data's: with an empty folder in the place
    ///   of the data in use, two processes would each know half of what the key has signed.
    private static func open(
        _ signer: inout VoteSigner<SystemFiles>?, of keys: ConsensusKeys?, home: HomeFolder,
        missing: VoteSigner<SystemFiles>.MissingRecord
    ) throws(NodeError) -> DirectoryLock? {
        guard let keys else { return nil }
        do throws(StorageError) {
            let lock = try DirectoryLock(home.signer)
            signer = try VoteSigner(
                keys: OwnKeys(keys), record: home.signedVotes, on: SystemFiles(),
                missing: missing)
            return lock
        } catch .missing(let path) {
            throw .signerRecordMissing(path: path)
        } catch .corruptLog(let path, let offset, let detail) {
            throw .signerRecordDamaged(.corruptLog(path: path, offset: offset, detail: detail))
        } catch {
            throw .storage(error)
        }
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
        let wanted = server.connectionsMax
        server.connectionsMax = files.connectionsOfAPI(
            wanted: wanted, peers: configuration.networkLimits)
        if server.connectionsMax < wanted {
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
    /// - Throws: `NodeFailure`, `NetworkError` or the server's error; `SnapshotFetched` if a new
    ///   node is to be made of the same home.
    public func run() async throws {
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
            group.addTask { [access, logger] in await AbsenceLog.run(access, logger) }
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
            if case .divergence(let value)? = failure as? NodeFailure { divergence.write(value) }
            // A port that is taken says nothing of what this node does at its height.
            if !(failure is NodeFailure) { starts.end() }
            if let failure { throw failure }
            if Task.isShuttingDownGracefully { parts.blocks.tables.database.emptyLog() }
        }
    }

    private func stop() {
        logger.info("Stopping the node.")
        network.shutDown()
        inputs.send(.stop)
        executorJobs.close()
        voteJobs.close()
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
