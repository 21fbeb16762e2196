import Chain
import Codec
import Consensus
import Cryptography
import Host
import Storage
import Testing

@testable import Node

/// Real shelves and exchanges in virtual time, among peers that lie. The honest ones are a chain
/// whose first node has two documents, so that each gets them through the one before it. For a
/// minute messages are lost and connections break.
private struct DocumentSwarm {
    /// All of them claim to have everything.
    enum Liar: CaseIterable {
        case silent, stalls, slow, lacks, flipsBit, cutsChunk, cutsProof, swapsChunk, swapsDocument
        case sendsUnasked
    }

    static let honest = 5
    private static let step: UInt64 = 125

    private let documents: [WholeDocument]
    private let benches: [ShelfBench]
    private let shelves: [DocumentShelf]
    private var exchanges: [DocumentExchange] = []
    private var liars: [Liar] = []
    private var links: [(node: Int, peer: Int)] = []
    private var underWay: [(at: UInt64, from: Int, to: Int, bytes: [UInt8])] = []
    private var draws: UInt64
    private(set) var now: UInt64 = 0
    /// By honest node: who has answered its question with a wrong chunk.
    private(set) var caught = [Set<Int>](repeating: [], count: honest)
    private let logs = (0..<honest).map { _ in LogLines() }

    init(seed: UInt64, _ documents: [WholeDocument]) throws {
        (draws, self.documents) = (seed, documents)
        benches = try (0..<Self.honest).map { _ in try ShelfBench() }
        for bench in benches { bench.name(documents.map(\.document)) }
        shelves = benches.map { $0.shelf() }
        for whole in documents {
            for (index, chunk) in zip(UInt32(0)..., whole.chunks) {
                #expect(shelves[0].take(chunk, at: index, given: whole.document) == nil)
            }
        }
        for (shelf, log) in zip(shelves, logs) {
            let seed = UInt64(draw(1 << 30))
            exchanges.append(
                DocumentExchange(NodeDocuments(shelf: shelf), seed: seed, logger: log.logger))
        }
        // In every second seed all do the same.
        let kinds = Liar.allCases
        for _ in 0..<8 {
            liars.append(kinds[seed % 2 == 0 ? Int(seed / 2) % kinds.count : draw(kinds.count)])
        }
        for node in 1..<Self.honest {
            links += liars.indices.map { (node, Self.honest + $0) }
            links += [(node, node - 1), (node - 1, node)]
        }
        for link in links { give(.connected(Self.key(link.peer)), to: link.node) }
    }

    private static func key(_ peer: Int) -> PublicKey {
        PublicKey([UInt8](repeating: UInt8(peer), count: 32))
    }

    private mutating func draw(_ bound: Int) -> Int {
        draws = draws &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
        return Int(draws >> 33) % bound
    }

    private var instant: Instant { Instant.zero.advanced(byMilliseconds: now) }

    private mutating func give(_ input: SnapshotSync<SystemFiles>.Input, to node: Int) {
        exchanges[node].handle(input, at: instant)
    }

    var isComplete: Bool { shelves.allSatisfy { $0.missing(atMost: 1).isEmpty } }

    func chunks(of whole: WholeDocument, at node: Int) -> [DocumentChunk?] {
        whole.chunks.indices.map { shelves[node].read(UInt32($0), of: whole.document.chunkSet) }
    }

    mutating func pass() throws {
        now += Self.step
        let due = underWay.filter { $0.at <= now }
        underWay.removeAll { $0.at <= now }
        for arrival in due {
            try take(ChunkMessage(decoding: arrival.bytes), from: arrival.from, at: arrival.to)
        }
        if now < 60_000, draw(20) == 0 {
            let link = links[draw(links.count)]
            underWay.removeAll { $0.from == link.peer && $0.to == link.node }
            give(.disconnected(Self.key(link.peer)), to: link.node)
            give(.connected(Self.key(link.peer)), to: link.node)
        }
        for node in 0..<Self.honest {
            let questions = exchanges[node].questions(at: instant)
            #expect(questions.count { $0.0.index != nil } <= ChunkFetcher.questionsMax)
            for (question, key) in questions {
                let peer = Int(key.bytes[0])
                #expect(!caught[node].contains(peer), "node \(node) asks liar \(peer) again")
                send(.question(question), from: node, to: peer)
            }
        }
    }

    private mutating func send(
        _ message: ChunkMessage, from sender: Int, to receiver: Int, after delay: UInt64 = 0
    ) {
        guard now >= 60_000 || draw(20) > 0 else { return }
        underWay.append((now + delay + UInt64(draw(300)), sender, receiver, message.encoded()))
    }

    private mutating func take(_ message: ChunkMessage, from sender: Int, at node: Int) throws {
        guard case .question(let question) = message else {
            let before = logs[node].count(of: "invalid document chunk")
            give(.message(message, from: Self.key(sender)), to: node)
            if logs[node].count(of: "invalid document chunk") > before {
                caught[node].insert(sender)
            }
            return try checkHeld(at: node, after: message)
        }
        if node < Self.honest {
            return send(try #require(exchanges[node].answer(question)), from: node, to: sender)
        }
        let liar = liars[node - Self.honest]
        guard let answer = try lie(to: question, as: liar) else { return }
        send(answer, from: node, to: sender, after: liar == .slow ? 9_000 : 0)
    }

    /// A shelf would find a wrong chunk out as it reads it, and then not hold it any more.
    private func checkHeld(at node: Int, after message: ChunkMessage) throws {
        guard case .chunk(let set, let chunk) = message,
            try #require(shelves[node].entry(set)).held.contains(UInt32(chunk.index))
        else { return }
        #expect(shelves[node].read(UInt32(chunk.index), of: set) != nil, "a wrong chunk was kept")
    }

    private mutating func lie(to question: ChunkQuestion, as liar: Liar) throws -> ChunkMessage? {
        let place = try #require(documents.firstIndex { $0.document.chunkSet == question.set })
        let chunks = documents[place].chunks
        guard liar != .silent else { return nil }
        guard var index = question.index else {
            return .held(set: question.set, ChunkBitmap(0..<chunks.count + draw(3)))
        }
        let next = (index + 1) % chunks.count
        var chunk = chunks[index]
        if liar == .swapsChunk { chunk = chunks[next] }
        if liar == .swapsDocument { chunk = documents[1 - place].chunks[index] }
        var (bytes, proof) = (chunk.bytes, chunk.siblings.flatMap(\.bytes))
        switch liar {
        case .silent, .stalls: return nil
        case .lacks: return .held(set: question.set, ChunkBitmap(0..<chunks.count))
        case .slow, .swapsChunk, .swapsDocument: break
        case .flipsBit: bytes[draw(bytes.count)] ^= 1 << UInt8(draw(8))
        case .cutsChunk: bytes.removeLast(1 + draw(bytes.count))
        case .cutsProof: proof.removeLast(1 + draw(proof.count))
        case .sendsUnasked: index = next
        }
        return .chunk(set: question.set, Chunk(index: index, bytes: bytes, proof: proof))
    }
}

@Suite struct DocumentSwarmTests {
    private static let documents = (1...2).compactMap { (number: Int) in
        let bytes = (0..<2 * Document.chunkBytes + 1_000).map { UInt8($0 * number % 251) }
        return WholeDocument(name: "\(number)", bytes: bytes)
    }

    @Test(arguments: 0..<20 as Range<UInt64>)
    func `documents reach all honest nodes among peers that lie, stall and cut chunks`(
        seed: UInt64
    ) throws {
        var swarm = try DocumentSwarm(seed: seed, Self.documents)
        while !swarm.isComplete {
            try #require(swarm.now < 300_000, "five minutes have passed")
            try swarm.pass()
        }
        for node in 0..<DocumentSwarm.honest {
            for whole in Self.documents {
                let isSame = swarm.chunks(of: whole, at: node) == whole.chunks
                #expect(isSame, "node \(node) has other bytes")
            }
            #expect(swarm.caught[node].allSatisfy { $0 >= DocumentSwarm.honest })
        }
        // These are the seeds in which all liars spoil what they send.
        if [8, 10, 12, 14, 16].contains(seed) { #expect(!swarm.caught[4].isEmpty) }
    }
}
