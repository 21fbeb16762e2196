import Consensus
import Cryptography
import Host
import Networking

/// Whose question for a chunk is answered next, and when.
///
/// Validators, the operator's own peers and peers that have given a chunk come before those that
/// only take. Among equals the peer that has had least comes first.
struct ChunkTurns: Sendable {
    struct Question: Sendable {
        let message: ChunkMessage
        let peer: PublicKey
        /// The question keeps its room in the peer's inbox until it is answered.
        let credit: InboxCredit?
    }

    /// What a question costs besides the bytes of its answer.
    private static let questionBytes = 4_096
    private static let perPeerMax = 8

    private let bytesPerSecond: UInt64
    private var givers = FairTurns<Question>(perPeerMax: perPeerMax)
    private var takers = FairTurns<Question>(perPeerMax: perPeerMax)
    private var served = ServedBytes()
    private var freeAt = Instant.zero

    /// - Parameter bytesPerSecond: for all peers together; without it, four of them at the full
    ///   rate of their channels.
    init(bytesPerSecond: UInt64 = 64 << 20) {
        self.bytesPerSecond = bytesPerSecond
    }

    /// When the next question may be answered; nil while none waits.
    var nextAt: Instant? { givers.count + takers.count > 0 ? freeAt : nil }

    /// Drops the question if too many of its peer wait.
    mutating func append(_ question: Question, gives: Bool) {
        let waiting = givers.peers + takers.peers
        if served.isCrowded { served.keep(Set(waiting)) }
        if !waiting.contains(question.peer) { served.begin(question.peer) }
        _ =
            gives
            ? givers.append(question, of: question.peer)
            : takers.append(question, of: question.peer)
    }

    mutating func next(at now: Instant) -> Question? {
        guard now >= freeAt else { return nil }
        let question =
            givers.next(by: served).map { givers.pop(of: $0.peer) }
            ?? takers.next(by: served).map { takers.pop(of: $0.peer) }
        if let question { served.take(question.peer) }
        return question
    }

    /// Notes what a peer was sent.
    mutating func charge(_ peer: PublicKey, bytes: Int, at now: Instant) {
        let cost = bytes + Self.questionBytes
        served.charge(peer, cost)
        let nanoseconds = UInt64(cost) * 1_000_000_000 / bytesPerSecond
        freeAt = Instant(nanoseconds: now.nanoseconds + nanoseconds)
    }
}
