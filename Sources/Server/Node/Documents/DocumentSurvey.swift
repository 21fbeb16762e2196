import API
import Chain
import Consensus
import Cryptography
import Host
import Synchronization

/// What peers say they hold of documents, for the people who ask this node: a proposer waits until
/// others have its files, and a voter wants to know whether missing chunks can come at all.
final class DocumentSurvey: Sendable {
    /// For so long after a question to the API, peers are asked about a set.
    private static let interestMilliseconds: UInt64 = 5_000
    /// Between two questions to a peer, whatever their sets.
    private static let spacingMilliseconds: UInt64 = 450
    private static let interestsMax = 64

    private struct Content {
        var peers: Set<PublicKey> = []
        var interests: [Digest: (until: Instant, asked: Instant)] = [:]
        var freeAt = Instant.zero
        /// By set and peer, a bit for each chunk: a document has at most 40.
        var told: [Digest: [PublicKey: UInt64]] = [:]
    }

    private let content = Mutex(Content())

    // MARK: For the API

    /// Adds what peers have said, and has them asked again.
    func complete(_ holding: inout DocumentHolding, of entry: DocumentShelf.Entry) {
        let (set, now) = (entry.document.chunkSet, MonotonicClock.now())
        let (peers, told) = content.withLock { content in
            if content.interests[set] != nil || content.interests.count < Self.interestsMax {
                content.interests[set, default: (now, .zero)].until =
                    now.advanced(byMilliseconds: Self.interestMilliseconds)
            }
            return (content.peers.count, Array((content.told[set] ?? [:]).values))
        }
        let all = Self.bits(0..<entry.document.chunkCount)
        holding.peers = UInt32(clamping: peers)
        holding.peersAnswered = UInt32(clamping: told.count)
        holding.peersComplete = UInt32(clamping: told.count { $0 == all })
        holding.chunksNowhere = UInt32(
            (all & ~told.reduce(Self.bits(entry.held), |)).nonzeroBitCount)
    }

    private static func bits(_ indices: some Sequence<UInt32>) -> UInt64 {
        indices.reduce(0) { $0 | 1 << UInt64($1) }
    }

    // MARK: For the desk

    func connect(_ peer: PublicKey) {
        content.withLock { _ = $0.peers.insert(peer) }
    }

    func disconnect(_ peer: PublicKey) {
        content.withLock { content in
            content.peers.remove(peer)
            for set in Array(content.told.keys) { content.told[set]?[peer] = nil }
        }
    }

    /// Notes what a peer holds of a document that the node keeps.
    func note(_ held: ChunkBitmap, of document: Document, by peer: PublicKey) {
        let bits = Self.bits((0..<document.chunkCount).filter { held.contains(Int($0)) })
        content.withLock { $0.told[document.chunkSet, default: [:]][peer] = bits }
    }

    /// The set about which peers are asked now, if any; it forgets what nobody needs any more.
    ///
    /// - Parameter fetched: the sets about which the fetcher asks. An answer to another question
    ///   about them would look like a peer that lacks the chunk which it was asked for.
    func next(at now: Instant, besides fetched: Set<Digest>) -> (set: Digest, of: [PublicKey])? {
        content.withLock { content in
            let interests = content.interests.filter { $0.value.until > now }
            content.interests = interests
            content.told = content.told.filter {
                fetched.contains($0.key) || interests[$0.key] != nil
            }
            let due = interests.filter { !fetched.contains($0.key) }
            guard now >= content.freeAt,
                let set = due.min(by: { $0.value.asked < $1.value.asked })?.key
            else { return nil }
            content.interests[set]?.asked = now
            content.freeAt = now.advanced(byMilliseconds: Self.spacingMilliseconds)
            return (set, Array(content.peers))
        }
    }
}
