import Consensus
import Cryptography
import Mutants

/// Decides whom to ask for which chunk, of any number of sets (<doc:PeerMessages#Chunks>). What a
/// chunk means, and whether it is right, is its user's business.
///
/// A peer has one question at a time. It is first asked what it holds, which takes none of the
/// places for chunks: so peers that know nothing of chunks cost nothing. A free place goes to the
/// peer that answered fastest, and half of the places are kept for peers that have given, so that
/// neither slow ones nor ever new ones can hold them all.
public struct ChunkFetcher: Sendable {
    public static let questionsMax = 4
    static let patienceMilliseconds: UInt64 = 10_000
    /// The channel takes sixteen messages a second.
    static let spacingMilliseconds: UInt64 = 63
    private static let pauses: ClosedRange<UInt64> = 1_000...60_000
    private static let rests: ClosedRange<UInt64> = 20_000...600_000
    private static let liarRestMilliseconds: UInt64 = 3_600_000
    /// Peers that are gone and remembered, so that coming again ends no rest.
    private static let goneMax = 256

    private struct Wanted: Sendable {
        let set: Digest
        let count: Int
        var held: ChunkBitmap
    }

    /// What a peer said of one set.
    private struct Holding: Sendable {
        var held = ChunkBitmap()
        var askAt = Instant.zero
        var pause = ChunkFetcher.pauses.lowerBound
    }

    private struct Source: Sendable {
        let key: PublicKey
        var isConnected = true
        var hasGiven = false
        var awaited: (question: ChunkQuestion, since: Instant)?
        var freeAt = Instant.zero
        var rest = ChunkFetcher.rests.lowerBound
        /// How long its last chunk took.
        var milliseconds: UInt64 = 0
        var holdings: [Digest: Holding] = [:]
    }

    private var wanted: [Wanted] = []
    private var sources: [Source] = []
    private var draws: UInt64

    /// - Parameter seed: nodes with different ones ask for different chunks first.
    public init(seed: UInt64) {
        draws = seed
    }

    // MARK: Sets and peers

    /// Fetches what is missing of a set, behind the sets that were wanted before. For a set that
    /// is wanted already it says anew what is here.
    public mutating func want(_ set: Digest, count: Int, held: ChunkBitmap) {
        precondition(count <= ChunkBitmap.countMax, "a set has no \(count) chunks")
        if let place = wanted.firstIndex(where: { $0.set == set }) {
            wanted[place].held = held
        } else {
            wanted.append(Wanted(set: set, count: count, held: held))
        }
    }

    public mutating func drop(_ set: Digest) {
        wanted.removeAll { $0.set == set }
        for place in sources.indices {
            sources[place].holdings[set] = nil
            if sources[place].awaited?.question.set == set { sources[place].awaited = nil }
        }
    }

    public mutating func connect(_ peer: PublicKey) {
        guard let place = place(of: peer) else { return sources.append(Source(key: peer)) }
        sources[place].isConnected = true
    }

    public mutating func disconnect(_ peer: PublicKey) {
        guard let place = place(of: peer) else { return }
        var source = sources.remove(at: place)
        source.isConnected = false
        source.awaited = nil
        source.holdings = [:]
        sources.append(source)
        guard sources.count(where: { !$0.isConnected }) > Self.goneMax,
            let oldest = sources.firstIndex(where: { !$0.isConnected })
        else { return }
        sources.remove(at: oldest)
    }

    /// What each connected peer has said that it holds of a set.
    public func holdings(of set: Digest) -> [ChunkBitmap] {
        sources.filter(\.isConnected).map { $0.holdings[set]?.held ?? ChunkBitmap() }
    }

    /// Whether a peer has sent a chunk that was right.
    public func hasGiven(_ peer: PublicKey) -> Bool {
        place(of: peer).map { sources[$0].hasGiven } ?? false
    }

    private func place(of peer: PublicKey) -> Int? { sources.firstIndex { $0.key == peer } }

    // MARK: Asking

    /// The questions that leave now. To be called after each answer, and many times a second.
    public mutating func questions(at now: Instant) -> [(ChunkQuestion, to: PublicKey)] {
        guard !wanted.isEmpty else { return [] }
        for place in sources.indices { giveUp(on: place, at: now) }
        let free = sources.indices
            .filter { sources[$0].isConnected && sources[$0].awaited == nil }
            .filter { sources[$0].freeAt <= now }
            .sorted { (sources[$0].milliseconds, $0) < (sources[$1].milliseconds, $1) }
        var questions: [(ChunkQuestion, to: PublicKey)] = []
        for place in free {
            guard let question = question(for: sources[place], at: now) else { continue }
            sources[place].awaited = (question, now)
            sources[place].freeAt = now.advanced(byMilliseconds: Self.spacingMilliseconds)
            questions.append((question, to: sources[place].key))
        }
        return questions
    }

    private mutating func giveUp(on place: Int, at now: Instant) {
        guard let since = sources[place].awaited?.since, !Mutant.isActive(.waitsForChunks),
            now >= since.advanced(byMilliseconds: Self.patienceMilliseconds)
        else { return }
        sources[place].awaited = nil
        sources[place].milliseconds = Self.patienceMilliseconds
        sources[place].freeAt = now.advanced(byMilliseconds: sources[place].rest)
        sources[place].rest = min(2 * sources[place].rest, Self.rests.upperBound)
    }

    private mutating func question(for source: Source, at now: Instant) -> ChunkQuestion? {
        let asked = sources.compactMap { $0.awaited?.question }.filter { $0.index != nil }
        let ofStrangers = sources.count { !$0.hasGiven && $0.awaited?.question.index != nil }
        let hasPlace =
            asked.count < Self.questionsMax
            && (source.hasGiven || ofStrangers < Self.questionsMax / 2
                || !sources.contains { $0.isConnected && $0.hasGiven })
        draws = draws &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
        let draw = Int(draws >> 33)
        for entry in wanted where entry.held.count < entry.count {
            let holding = source.holdings[entry.set] ?? Holding()
            let useful = (0..<entry.count).lazy.map { ($0 + draw) % entry.count }
                .filter { holding.held.contains($0) && !entry.held.contains($0) }
                .map { ChunkQuestion(set: entry.set, index: $0) }
            guard useful.first != nil else {
                if holding.askAt <= now { return ChunkQuestion(set: entry.set, index: nil) }
                continue
            }
            guard hasPlace else { continue }
            if let question = useful.first(where: { !asked.contains($0) }) { return question }
        }
        return nil
    }

    // MARK: Answers

    /// Whether a chunk is the answer to a question, and so worth its check.
    public func awaits(_ index: Int, of set: Digest, from peer: PublicKey) -> Bool {
        let question = ChunkQuestion(set: set, index: index)
        return place(of: peer).map { sources[$0].awaited?.question == question } ?? false
    }

    /// The chunk that was awaited of a peer was right, and is kept.
    public mutating func took(from peer: PublicKey, at now: Instant) {
        guard let place = place(of: peer), let (question, since) = sources[place].awaited,
            let index = question.index,
            let entry = wanted.firstIndex(where: { $0.set == question.set })
        else { return }
        wanted[entry].held.insert(index)
        sources[place].hasGiven = true
        sources[place].awaited = nil
        sources[place].rest = Self.rests.lowerBound
        sources[place].milliseconds = now.milliseconds - min(now, since).milliseconds
        sources[place].holdings[question.set]?.pause = Self.pauses.lowerBound
    }

    /// The chunk that was awaited of a peer was wrong. Its connection stays, for agreement must not
    /// suffer from that.
    public mutating func refused(from peer: PublicKey, at now: Instant) {
        guard let place = place(of: peer) else { return }
        sources[place].awaited = nil
        sources[place].holdings = [:]
        sources[place].freeAt = now.advanced(byMilliseconds: Self.liarRestMilliseconds)
    }

    /// A peer says what it holds of a set.
    public mutating func told(
        _ held: ChunkBitmap, of set: Digest, by peer: PublicKey, at now: Instant
    ) {
        guard let place = place(of: peer), let question = sources[place].awaited?.question,
            question.set == set
        else { return }
        var holding = sources[place].holdings[set] ?? Holding()
        // A peer that lacks what it had claimed is not believed again before its pause is over.
        holding.held = question.index == nil ? held : ChunkBitmap()
        holding.askAt = now.advanced(byMilliseconds: holding.pause)
        holding.pause = min(2 * holding.pause, Self.pauses.upperBound)
        sources[place].holdings[set] = holding
        sources[place].awaited = nil
    }
}
