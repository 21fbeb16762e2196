import Chain
import Codec
import Consensus
import Cryptography
import Host
import Ledger
import Replica
import StateTree

/// One node that fetches a snapshot in virtual time, makes its database of it and executes the
/// blocks behind it, among peers that lie (<doc:SimulatedWorld#State-sync>).
public final class JoinWorld {
    private typealias Sync = SnapshotSync<NodeDisk>

    private static let step: UInt64 = 100

    private let plan: JoinPlan
    private var random: SeededRandom
    private var now: UInt64 = 0
    private var outcome = JoinOutcome()
    private var source: JoinedChain
    /// The joining node: its files, what its database holds, and its process.
    private let files = NodeDisk()
    private var own: ServedChain
    private var sync: Sync?
    private var arrivals: [(time: UInt64, peer: Int, message: ChunkMessage)] = []
    /// The chunks that the node has stored, of the snapshot that it fetches.
    private var stored: (set: Digest, count: Int)?
    /// Then the next start has to begin anew.
    private var isManifestRotten = false
    /// How often the liars have taken new keys, and whether they are about to.
    private var renewals: UInt64 = 0
    private var isOfferRefused = false

    private var folder: SnapshotFolder<NodeDisk> { SnapshotShelf(root: "in", on: files).fetched }
    private var hasFaults: Bool { now < JoinPlan.faultMilliseconds }

    public static func run(_ plan: JoinPlan) -> JoinOutcome {
        var world: JoinWorld?
        do {
            world = try JoinWorld(plan)
            try world?.run()
            return world?.outcome ?? JoinOutcome()
        } catch {
            let violation = error as? Violation ?? Violation("J2", "\(error)")
            var outcome = world?.outcome ?? JoinOutcome()
            outcome.violations = [
                Violation(violation.rule, "at \(world?.now ?? 0) ms: \(violation.detail)")
            ]
            return outcome
        }
    }

    private init(_ plan: JoinPlan) throws {
        self.plan = plan
        random = SeededRandom(seed: plan.seed, purpose: "join")
        source = try JoinedChain(plan)
        own = try ServedChain(epochLength: JoinPlan.epochLength, revision: plan.revision)
    }

    private func run() throws {
        while own.head < source.chain.head {
            guard now < JoinPlan.joinMillisecondsMax else {
                throw Violation("J3", "the node is at \(own.head) of \(source.chain.head)")
            }
            now += Self.step
            if now % JoinPlan.blockMilliseconds == 0 { try source.makeBlock() }
            if hasFaults { try strike() }
            if sync == nil { try start() }
            let due = arrivals.filter { $0.time <= now }
            arrivals.removeAll { $0.time <= now }
            for arrival in due { try give(.message(arrival.message, from: key(arrival.peer))) }
            try give(.tick(head: own.head, own.checkpoint))
            if isOfferRefused, plan.renewsKeys { try renewKeys() }
            try fetchBlocks()
        }
        outcome.milliseconds = now
        try checkEnd()
    }

    private func key(_ peer: Int) -> PublicKey {
        let number = UInt64(peer) + (isTrue(peer) ? 0 : renewals << 8)
        return PublicKey(Digest(.network, encoding: number).bytes)
    }

    // MARK: The node

    private func start() throws {
        if let manifest = folder.wanted, folder.manifest != nil { try install(manifest) }
        if isManifestRotten { (stored, isManifestRotten) = (nil, false) }
        var configuration = Sync.Configuration(genesis: own.genesis)
        configuration.signatures = ToySignature.check
        configuration.windowBytesMin = 4 * JoinPlan.chunkBytes
        configuration.lead = JoinPlan.epochLength
        configuration.seed = random.next()
        sync = Sync(configuration, into: folder, head: own.head, at: moment.monotonic)
        arrivals = []
        for peer in plan.peers.indices { try give(.connected(key(peer))) }
    }

    private func install(_ manifest: SnapshotManifest) throws {
        let disk = NodeDisk(isServed: true)
        guard try folder.install(manifest, of: own.genesis, into: BlockStore(disk)) else {
            return stored = nil
        }
        guard manifest.header == source.headers[manifest.height],
            Self.root(of: disk) == manifest.header.stateRoot
        else { throw Violation("J1", "the state at \(manifest.height) is not the chain's") }
        try folder.settle()
        own = try ServedChain(own.cast, disk)
    }

    /// Of the values alone.
    private static func root(of disk: NodeDisk) -> Digest {
        let rows = disk.rows(.values, from: [], to: [.max], limit: .max)
        return StateTree(rows.map { TreeLeaf(hashing: $0.key, $0.value) }).hashes.hash.digest
    }

    /// Takes the blocks that an honest peer has; how a replica gets them is simulated in `World`.
    private func fetchBlocks() throws {
        let first = own.head.advanced(by: 1)
        let blocks = source.chain.blocks
        guard let request = RangeRequest(first: first, last: first.advanced(by: 7)),
            case .rangeResponse(let range)? = PeerAnswers(blocks)
                .answer(.range(request), over: source.chain.state)
        else { return }
        for block in try range.blocks.map({ try Block(decoding: $0) }) {
            try own.follow(block, blocks.finalizedHead(at: block.header.height)?.certificate.value)
        }
    }

    private var moment: Moment {
        Moment(
            monotonic: Instant.zero.advanced(byMilliseconds: now),
            wall: Timestamp(Cast.originMilliseconds + 1_000 * JoinPlan.firstHeight + now))
    }

    private func give(_ input: Sync.Input) throws {
        var outputs: [Sync.Output] = []
        try sync?.handle(input, at: moment, into: &outputs)
        for output in outputs {
            switch output {
            case .send(let message, let peer): try send(message, to: peer)
            case .fetched(let count, let manifest):
                if let stored, stored.set == manifest.id, count < stored.count {
                    throw Violation("J6", "\(stored.count) chunks were stored, and now \(count)")
                }
                stored = (manifest.id, count)
                if count == manifest.prefixes.count { sync = nil }
            case .abandoned: (stored, isOfferRefused) = (nil, true)
            case .wrongChunk(let peer), .unproven(_, let peer):
                outcome.lies += 1
                isOfferRefused = true
                guard !plan.peers.indices.contains(where: { key($0) == peer && isTrue($0) }) else {
                    throw Violation("J4", "an honest peer is blamed: \(output)")
                }
            case .forgeable, .stranded: throw Violation("J3", "the node takes no snapshot")
            }
        }
    }

    private func isTrue(_ peer: Int) -> Bool { [.honest, .slow].contains(plan.peers[peer]) }

    // MARK: The others

    private func send(_ question: ChunkMessage, to key: PublicKey) throws {
        guard let peer = plan.peers.indices.first(where: { self.key($0) == key }),
            !(hasFaults && random.chance(plan.lossPermille)),
            let answer = source.answer(question, as: plan.peers[peer])
        else { return }
        let isSlow = plan.peers[peer] == .slow || plan.peers[peer] == .crumbles && answer.isChunk
        let time = now + (isSlow ? 9_000 : random.within(10...300))
        arrivals.append((time, peer, try ChunkMessage(decoding: answer.encoded())))
    }

    private func renewKeys() throws {
        let liars = plan.peers.indices.filter { !isTrue($0) }
        arrivals.removeAll { liars.contains($0.peer) }
        for peer in liars { try give(.disconnected(key(peer))) }
        renewals += 1
        for peer in liars { try give(.connected(key(peer))) }
        isOfferRefused = false
    }

    private func strike() throws {
        if random.chance(plan.crashPermille) {
            files.memory.crash()
            sync = nil
            outcome.crashes += 1
        }
        if random.chance(plan.breakPermille) {
            let peer = random.below(plan.peers.count)
            arrivals.removeAll { $0.peer == peer }
            try give(.disconnected(key(peer)))
            try give(.connected(key(peer)))
        }
        if random.chance(plan.rotPermille), !files.memory.fileNames.isEmpty {
            let name = random.pick(files.memory.fileNames)
            files.memory.damage(name, bit: random.below(300))
            if name == folder.path + "/wanted" { isManifestRotten = true }
        }
    }

    private func checkEnd() throws {
        guard Self.root(of: own.disk) == source.chain.state.root else {
            throw Violation("J1", "the last state is not the chain's")
        }
        try own.state.checkTree()
        for chain in [own, source.chain] {
            _ = try chain.blocks.checkBlocks(of: chain.genesis)
            let proofs = chain.blocks.epochProofs(from: .zero, limit: .max, over: chain.state)
            guard proofs.count == 1 + chain.head.value / JoinPlan.epochLength else {
                throw Violation("J5", "only \(proofs.count) epochs have a proof")
            }
        }
    }
}

extension ChunkMessage {
    fileprivate var isChunk: Bool {
        if case .chunk = self { true } else { false }
    }
}
