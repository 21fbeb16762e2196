import API
import Chain
import Codec
import Consensus
import Cryptography
import Host
import Ledger
import LightClient
import Logging
import Metering
import Networking
import Replica
import StateQueries
import Storage
import Synchronization

/// Ends a node's run: a snapshot is whole, and the next start makes its database of it.
public struct SnapshotFetched: Error, Sendable {}

/// How far the fetching of a snapshot is, for those who only look.
public final class FetchProgress: Sendable {
    private let value = Mutex<SnapshotProgress?>(nil)
    /// The height at which state sync last failed for lack of a recent checkpoint.
    let blockedAt = Mutex<Height?>(nil)

    public internal(set) var current: SnapshotProgress? {
        get { value.withLock { $0 } }
        set { value.withLock { $0 = newValue } }
    }
}

/// The thread that fetches chunks and serves them (<doc:PeerMessages#Chunks>). Blocks are served by
/// another one, so that nothing which agreement needs waits for a chunk.
actor ChunkDesk {
    indirect enum Input: Sendable {
        case peer(SnapshotSync<SystemFiles>.Input, credit: InboxCredit?)
        /// A snapshot was made or removed.
        case shelfChanged
        /// The archive has all that the node's own blocks can give it, so peers may add the rest.
        case replayEnded
    }

    /// What the desk knows of its node.
    struct Surroundings: Sendable {
        let network: Network
        let clock: WallClock
        /// The height of the node's state, and the end of its last epoch; nil where the node takes
        /// part in nothing.
        let head: @Sendable () -> (height: Height, checkpoint: Checkpoint?)?
        let progress: FetchProgress
        let logger: Logger
    }

    /// After so long a disk that took nothing is tried again.
    private static let pauseMilliseconds: UInt64 = 60_000

    private let thread = DedicatedThread(name: "althing.chunks")
    nonisolated var unownedExecutor: UnownedSerialExecutor { thread.asUnownedSerialExecutor() }

    nonisolated let inputs = Mailbox<Input>(capacity: .max)
    private nonisolated let node: Surroundings
    private let path: String
    private var sync: SnapshotSync<SystemFiles>
    private var snapshots: SnapshotAnswers<SystemFiles, NodeTables>
    private var turns = ChunkTurns()
    private var documents: DocumentExchange?
    private var archive: ArchiveExchange?
    private var documentTurns = ChunkTurns(bytesPerSecond: DocumentExchange.bytesPerSecond)
    private var pausedUntil = Instant.zero

    /// A node that has no state yet has neither blocks nor documents.
    init(
        _ configuration: SnapshotSync<SystemFiles>.Configuration, home: HomeFolder,
        blocks: BlockStore<NodeTables>?, documents: NodeDocuments? = nil,
        archive: sending ArchiveExchange? = nil, _ node: Surroundings
    ) {
        var configuration = configuration
        configuration.seed = UInt64.random(in: 0...UInt64.max)
        self.node = node
        self.archive = archive
        path = home.data
        self.documents = documents.map {
            DocumentExchange($0, seed: .random(in: 0...UInt64.max), logger: node.logger)
        }
        snapshots = SnapshotAnswers(home.snapshots, blocks)
        sync = SnapshotSync(
            configuration, into: home.snapshots.fetched, head: node.head()?.height ?? Height(.max),
            at: MonotonicClock.now())
    }

    /// Takes what of the network's events concerns it, on any thread.
    nonisolated func receive(_ event: NetworkEvent) {
        switch event {
        case .listening: return
        case .connected(let id, _): inputs.send(.peer(.connected(id.publicKey), credit: nil))
        case .disconnected(let id): inputs.send(.peer(.disconnected(id.publicKey), credit: nil))
        case .received(let id, let channel, let bytes, let credit):
            guard channel == .snapshots else { return }
            do throws(DecodeError) {
                let message = try ChunkMessage(decoding: bytes)
                inputs.send(.peer(.message(message, from: id.publicKey), credit: credit))
            } catch {
                // A later release may say more on this channel.
                if case .unknownTag = error { return }
                node.network.report(.malformed, by: id)
            }
        }
    }

    /// Works until the mailbox is closed.
    func run() throws(SnapshotFetched) {
        var wake = MonotonicClock.now()
        while let batch = inputs.receive(until: wake) {
            for input in batch { try take(input) }
            if let head = node.head() { try fetch(.tick(head: head.height, head.checkpoint)) }
            for (question, peer) in documents?.questions(at: MonotonicClock.now()) ?? [] {
                _ = send(.question(question), to: peer)
            }
            if !sync.isAtWork, let (request, peer) = archive?.request(at: MonotonicClock.now()) {
                _ = send(.archiveRequest(request), to: peer)
            }
            serve(&turns)
            serve(&documentTurns)
            wake = MonotonicClock.now().advanced(byMilliseconds: sync.isAtWork ? 20 : 250)
            wake = [turns.nextAt, documentTurns.nextAt, documents?.nextRound].compactMap(\.self)
                .reduce(wake, min)
        }
    }

    private func take(_ input: Input) throws(SnapshotFetched) {
        switch input {
        case .replayEnded: archive?.isActive = true
        case .shelfChanged: snapshots.refresh()
        case .peer(.message(let message, let peer), let credit) where message.isQuestion:
            let gives = node.network.isReserved(PeerID(peer)) || sync.hasGiven(peer)
            let question = ChunkTurns.Question(message: message, peer: peer, credit: credit)
            if case .archiveRequest = message {
                // A snapshot download uses all of the channel's message rate.
                if !sync.isAtWork { documentTurns.append(question, gives: gives) }
            } else if let documents, documents.serves(message) {
                documentTurns.append(question, gives: gives || documents.hasGiven(peer))
            } else {
                turns.append(question, gives: gives)
            }
        case .peer(let input, let credit):
            documents?.handle(input, at: MonotonicClock.now())
            archive?.handle(input, at: MonotonicClock.now())
            if node.head() != nil { try fetch(input) }
            withExtendedLifetime(credit) {}
        }
    }

    private func send(_ message: ChunkMessage, to peer: PublicKey) -> Int {
        let bytes = message.encoded()
        node.network.send(bytes, on: .snapshots, to: PeerID(peer))
        return bytes.count
    }

    // MARK: Serving

    private func serve(_ turns: inout ChunkTurns) {
        let now = MonotonicClock.now()
        guard let question = turns.next(at: now),
            node.network.hasRoom(on: .snapshots, for: PeerID(question.peer))
        else { return }
        let (response, meter) = WorkMeter.measure { answer(question.message) }
        let sent = response.map { send($0, to: question.peer) } ?? 0
        // A page of proofs or ballots may read more than fits in a message.
        turns.charge(question.peer, bytes: max(sent, meter.bytesRead), at: now)
    }

    private func answer(_ message: ChunkMessage) -> ChunkMessage? {
        if let answer = snapshots.answer(message) { return answer }
        if case .archiveRequest(let request) = message {
            return archive.map { .archivePage($0.archive.page(for: request)) }
        }
        guard case .question(let question) = message else { return nil }
        return documents?.answer(question) ?? .held(set: question.set, ChunkBitmap())
    }

    // MARK: Fetching a snapshot

    private func fetch(_ input: SnapshotSync<SystemFiles>.Input) throws(SnapshotFetched) {
        let now = Moment(monotonic: MonotonicClock.now(), wall: node.clock.now())
        switch input {
        case .connected, .disconnected: break
        case .message, .tick: guard now.monotonic >= pausedUntil else { return }
        }
        var outputs: [SnapshotSync<SystemFiles>.Output] = []
        do throws(StorageError) {
            if case .message(.chunk, _) = input, sync.isAtWork {
                try DataFolder.checkRoom(at: path)
            }
            try sync.handle(input, at: now, into: &outputs)
        } catch {
            node.logger.error("Cannot store the snapshot.", metadata: ["cause": "\(error)"])
            pausedUntil = now.monotonic.advanced(byMilliseconds: Self.pauseMilliseconds)
        }
        for output in outputs { try perform(output) }
    }

    private func perform(_ output: SnapshotSync<SystemFiles>.Output) throws(SnapshotFetched) {
        let (logger, progress) = (node.logger, node.progress)
        switch output {
        case .send(let message, let peer): _ = send(message, to: peer)
        case .fetched(let count, let manifest):
            let chunks = manifest.prefixes.count
            if progress.current == nil {
                // It takes the place of the one that was fetched before.
                snapshots.refresh()
                logger.notice(
                    "Downloading a snapshot.",
                    metadata: ["height": "\(manifest.height)", "chunks": "\(chunks)"])
            }
            progress.current = .init(height: manifest.height, fetched: count, chunks: chunks)
            guard count == chunks else { return }
            logger.notice("Snapshot downloaded; restarting from its state.")
            throw SnapshotFetched()
        case .abandoned:
            progress.current = nil
            logger.notice("Snapshot abandoned: block sync was faster, or no peer serves it.")
        case .unproven(let problem, let peer):
            logger.warning(
                "Rejected a peer's snapshot: \(problem.text).",
                metadata: ["peer": "\(PeerID(peer).short)"])
        case .forgeable:
            let height = node.head()?.height
            progress.blockedAt.withLock { $0 = height }
            logger.warning(
                "Rejected a snapshot: state sync needs a recent checkpoint.",
                metadata: [
                    "advice": .string(
                        "set \(DiskSettings.checkpointKey) from `althing node status` on a "
                            + "trusted node, and restart")
                ])
        case .wrongChunk(let peer):
            logger.warning(
                "A peer sent an invalid snapshot chunk; skipping that peer for an hour.",
                metadata: ["peer": "\(PeerID(peer).short)"])
        case .stranded(let height):
            logger.warning(
                "No peer has the next block, and an archive node cannot use state sync.",
                metadata: [
                    "snapshot": "\(height)",
                    "advice": "add an archive node to p2p.peers, or set disk.keep to default",
                ])
        }
    }
}

extension ChunkDesk {
    /// The desk of a node that has a state.
    init(_ parts: AccessParts, _ settings: DiskSettings, home: HomeFolder) {
        var sync = SnapshotSync<SystemFiles>.Configuration(genesis: parts.genesis)
        sync.checkpoint = settings.trustedCheckpoint
        sync.trustingMilliseconds = parts.genesis.trustingMilliseconds(
            unbonding: parts.view.current.rules.parameters.unbonding,
            atMost: settings.trustingMillisecondsMax)
        sync.mayJump = settings.retention != .archive
        self.init(
            sync, home: home, blocks: parts.blocks, documents: parts.documents,
            archive: ArchiveExchange(parts, settings),
            Surroundings(
                network: parts.network, clock: parts.clock,
                head: {
                    let current = parts.view.current
                    // A snapshot could lie beyond the halt height.
                    return parts.abstention == nil && parts.machinery.haltHeight == nil
                        ? (current.head.height, current.instance.checkpoint) : nil
                },
                progress: parts.fetching, logger: parts.machinery.logger))
    }
}

extension SnapshotTrust.Problem {
    /// For people.
    public var text: String {
        switch self {
        case .unproven(.otherChain(let hash)): "it belongs to the chain with genesis hash \(hash)"
        case .unproven(.fromFuture): "its block time is ahead of this machine's clock"
        case .unproven: "it is not signed by the chain's validators"
        case .otherHistory(let epoch): "it does not match the last block of epoch \(epoch)"
        case .incomplete: "epoch proofs up to its block or the checkpoint are missing"
        case .otherCheckpoint(let checkpoint):
            "its history does not include the checkpoint \(checkpoint)"
        case .tooOld(let checkpoint):
            "it is so much older than the checkpoint \(checkpoint) that it could be forged"
        }
    }
}
