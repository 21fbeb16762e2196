import APIServer
import Chain
import Consensus
import Cryptography
import Host
import Logging
import Networking
import Storage

/// The documents' part of the desk for chunks: it fetches what the shelf lacks, and answers from
/// what it has (<doc:Governance#Documents>).
struct DocumentExchange {
    /// For all peers together, so that documents never crowd out blocks on a node's line.
    static let bytesPerSecond: UInt64 = 4 << 20
    /// A peer gets one question of the fetcher in this time. With the survey's, the answers to its
    /// own and all that a snapshot needs, that stays below the rate at which it would end the
    /// connection.
    private static let roundMilliseconds: UInt64 = 250
    /// A peer is asked about each set once a minute. Many more sets that nobody has would keep
    /// those behind them from ever being asked for.
    private static let fetchedMax = 128
    /// After so long a disk that took nothing is tried again.
    private static let pauseMilliseconds: UInt64 = 60_000

    private let shelf: DocumentShelf
    private let survey: DocumentSurvey
    private let logger: Logger
    private var fetcher: ChunkFetcher
    private var fetched: Set<Digest> = []
    private(set) var nextRound = Instant.zero
    private var pausedUntil = Instant.zero

    init(_ documents: NodeDocuments, seed: UInt64, logger: Logger) {
        fetcher = ChunkFetcher(seed: seed)
        shelf = documents.shelf
        survey = documents.survey
        self.logger = logger
    }

    // MARK: Serving

    func serves(_ message: ChunkMessage) -> Bool {
        guard case .question(let question) = message else { return false }
        return shelf.entry(question.set) != nil
    }

    /// Nil for a set that is not on the shelf.
    func answer(_ question: ChunkQuestion) -> ChunkMessage? {
        let set = question.set
        if let index = question.index, let chunk = shelf.read(UInt32(clamping: index), of: set) {
            let proof = chunk.siblings.flatMap(\.bytes)
            return .chunk(set: set, Chunk(index: index, bytes: chunk.bytes, proof: proof))
        }
        return shelf.entry(set).map { .held(set: set, Self.bitmap($0)) }
    }

    private static func bitmap(_ entry: DocumentShelf.Entry) -> ChunkBitmap {
        ChunkBitmap(entry.held.map { Int($0) })
    }

    // MARK: Fetching

    mutating func handle(_ input: SnapshotSync<SystemFiles>.Input, at now: Instant) {
        switch input {
        case .connected(let peer):
            fetcher.connect(peer)
            survey.connect(peer)
        case .disconnected(let peer):
            fetcher.disconnect(peer)
            survey.disconnect(peer)
        case .message(let message, let peer): receive(message, from: peer, at: now)
        case .tick: break
        }
    }

    /// Whether a peer has sent a chunk that was right.
    func hasGiven(_ peer: PublicKey) -> Bool { fetcher.hasGiven(peer) }

    /// The questions that leave now.
    mutating func questions(at now: Instant) -> [(ChunkQuestion, to: PublicKey)] {
        guard now >= nextRound else { return [] }
        nextRound = now.advanced(byMilliseconds: Self.roundMilliseconds)
        shelf.review()
        want(now < pausedUntil ? [] : shelf.missing(atMost: Self.fetchedMax))
        var questions = fetcher.questions(at: now)
        if let (set, peers) = survey.next(at: now, besides: fetched) {
            questions += peers.map { (ChunkQuestion(set: set, index: nil), to: $0) }
        }
        return questions
    }

    private mutating func want(_ missing: [DocumentShelf.Entry]) {
        let sets = missing.map(\.document.chunkSet)
        for set in fetched.subtracting(sets) { fetcher.drop(set) }
        fetched = Set(sets)
        for (set, entry) in zip(sets, missing) {
            fetcher.want(set, count: Int(entry.document.chunkCount), held: Self.bitmap(entry))
        }
    }

    /// Takes the answers that are about documents.
    private mutating func receive(_ message: ChunkMessage, from peer: PublicKey, at now: Instant) {
        if case .held(let set, let held) = message, let entry = shelf.entry(set) {
            fetcher.told(held, of: set, by: peer, at: now)
            survey.note(held, of: entry.document, by: peer)
        }
        guard case .chunk(let set, let chunk) = message,
            fetcher.awaits(chunk.index, of: set, from: peer)
        else { return }
        switch take(chunk, of: set) {
        case nil:
            fetcher.took(from: peer, at: now)
        case .wrongChunk:
            fetcher.refused(from: peer, at: now)
            logger.warning(
                "A peer sent an invalid document chunk; skipping that peer for an hour.",
                metadata: ["peer": "\(PeerID(peer).short)"])
        case .noRoom:
            logger.error("Cannot store a document chunk. Check the free disk space.")
            pausedUntil = now.advanced(byMilliseconds: Self.pauseMilliseconds)
            want([])
        case .unknown, .refused, .incomplete:
            fetcher.drop(set)
        }
    }

    /// The proof is the siblings, one after another.
    private func take(_ chunk: Chunk, of set: Digest) -> DocumentFault? {
        let proof = chunk.proof
        guard proof.count % 32 == 0, proof.count / 32 <= DocumentChunk.siblingsMax else {
            return .wrongChunk
        }
        let siblings = stride(from: 0, to: proof.count, by: 32).map {
            Digest(Array(proof[$0..<$0 + 32]))
        }
        return shelf.take(
            DocumentChunk(bytes: chunk.bytes, siblings: siblings),
            at: UInt32(clamping: chunk.index), of: set)
    }
}
