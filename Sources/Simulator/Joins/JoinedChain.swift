import Chain
import Codec
import Consensus
import Cryptography
import Host
import StateTree

/// The chain that a node joins: it makes snapshots and prunes as a node with a small disk does, and
/// answers for all peers, each in its own way.
struct JoinedChain {
    private typealias Answers = SnapshotAnswers<NodeDisk, NodeDisk>

    private(set) var chain: ServedChain
    /// Of all blocks, by height.
    private(set) var headers: [Height: Header] = [:]
    private let shelf: SnapshotShelf<NodeDisk>
    private var answers: Answers
    /// What liars have made of the newest snapshot.
    private var forged: [JoinPlan.Conduct: Answers] = [:]
    private var earlyEnd: EpochProof.End?
    private let conducts: [JoinPlan.Conduct]
    private var random: SeededRandom
    private let schedule = SnapshotSchedule(interval: JoinPlan.snapshotInterval)

    init(_ plan: JoinPlan) throws {
        chain = try ServedChain(epochLength: JoinPlan.epochLength, revision: plan.revision)
        shelf = SnapshotShelf(root: "snapshots", on: NodeDisk())
        answers = Answers(shelf, chain.blocks)
        conducts = plan.peers
        random = SeededRandom(seed: plan.seed, purpose: "joined chain")
        for _ in 0..<JoinPlan.firstHeight { try makeBlock() }
    }

    mutating func makeBlock() throws {
        let payments = (0..<random.below(3)).map { sender in
            let account = Address(Digest(.address, encoding: random.next()).bytes)
            return (
                sender: sender,
                Action.transfer(to: account, asset: .native, amount: Amount(1 << 20))
            )
        }
        try chain.makeBlock(of: payments, isSigned: true)
        guard let head = chain.blocks.finalizedHead(at: chain.head) else {
            throw Violation("J5", "the newest block is gone")
        }
        let (header, finalization) = (head.header, head.certificate.value)
        headers[chain.head] = header
        if chain.head == Height(2) { earlyEnd = .init(header: header, finalization: finalization) }
        guard chain.head.value % JoinPlan.epochLength == 0 else { return }
        if schedule.isDue(
            at: chain.head, newest: shelf.all().first?.manifest.height, on: chain.genesis)
        {
            try Self.snapshot(chain.state, header, finalization, on: shelf)
            try shelf.tidy(for: header.genesisHash)
            answers.refresh()
            try forge(header, finalization)
        }
        try prune()
    }

    private static func snapshot(
        _ state: DiskState, _ header: Header, _ finalization: Certificate,
        on shelf: SnapshotShelf<NodeDisk>, chunkBytes: Int = JoinPlan.chunkBytes
    ) throws {
        var maker = try SnapshotMaker(
            state, after: header, finalization, into: shelf.made(at: header.height),
            chunkBytesMax: chunkBytes)
        _ = try maker.finish()
    }

    private func prune() throws {
        let oldest = shelf.all().last?.manifest.height
        let pruner = BlockPruner(chain.blocks, keeping: .small, schedule)
        while pruner.step(oldestSnapshot: oldest) {}
        guard chain.blocks.lowest <= (oldest ?? .genesis).advanced(by: 1) else {
            throw Violation("J5", "blocks behind the snapshot of \(oldest ?? .genesis) are pruned")
        }
    }

    // MARK: Lies

    private mutating func forge(_ header: Header, _ finalization: Certificate) throws {
        if conducts.contains(.crumbles) {
            let own = SnapshotShelf(root: "snapshots", on: NodeDisk())
            try Self.snapshot(chain.state, header, finalization, on: own, chunkBytes: 600)
            forged[.crumbles] = Answers(own, chain.blocks)
        }
        guard conducts.contains(.forgesState) else { return }
        let thief = StateKey.balance(Address(Digest.zero.bytes), .native).bytes
        let changes = StateTree.apply(
            [StateWrite(key: thief, value: Amount(1 << 40).encoded())],
            version: header.height.value + 1, over: chain.state)
        let disk = NodeDisk(chain.disk.memory)
        disk.commit(changes, with: [])
        var other = header
        other.stateRoot = changes.root
        // The proof of its own epoch would give the last block of one away.
        (other.height, other.epoch) = (header.height.advanced(by: 1), header.epoch.advanced(by: 1))
        let own = SnapshotShelf(root: "snapshots", on: NodeDisk())
        if let state = disk.state() { try Self.snapshot(state, other, finalization, on: own) }
        forged[.forgesState] = Answers(own, chain.blocks)
    }

    /// What a peer says; nil if it is silent.
    mutating func answer(_ message: ChunkMessage, as conduct: JoinPlan.Conduct) -> ChunkMessage? {
        guard conduct != .deaf else { return nil }
        let answer =
            forged[conduct] == nil ? answers.answer(message) : forged[conduct]?.answer(message)
        switch (answer, message) {
        case (.chunk(let set, let chunk)?, _):
            return spoiled(chunk, by: conduct).map { .chunk(set: set, $0) }
        case (.epochs(.zero, let proofs)?, _) where conduct == .endsEarly:
            let first = proofs.items.prefix(1).map {
                EpochProof(validators: $0.validators.set, end: earlyEnd)
            }
            return .epochs(from: .zero, EpochProofs(first + proofs.items.dropFirst()))
        case (nil, .question(let question)): return .held(set: question.set, ChunkBitmap())
        case (_, _): return answer
        }
    }

    private mutating func spoiled(_ chunk: Chunk, by conduct: JoinPlan.Conduct) -> Chunk? {
        var bytes = chunk.bytes
        switch conduct {
        case .honest, .slow, .forgesState, .crumbles, .endsEarly: return chunk
        case .deaf, .stalls: return nil
        case .servesOld: return shelf.all().last?.folder.chunk(chunk.index)
        case .flipsBit: if !bytes.isEmpty { bytes[random.below(bytes.count)] ^= 1 }
        case .cutsChunk: bytes.removeLast(random.below(bytes.count + 1))
        case .dropsEntry:
            var writer = ByteWriter()
            for entry in ((try? StateEntry.all(in: bytes)) ?? []).dropLast() {
                entry.append(to: &writer)
            }
            bytes = writer.bytes
        }
        return Chunk(index: chunk.index, bytes: bytes, proof: chunk.proof)
    }
}
