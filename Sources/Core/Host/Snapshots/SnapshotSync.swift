import Chain
import Consensus
import Cryptography
import Replica
import StateTree

/// Finds a snapshot that is ahead of a node, shows that it is final, and fetches it
/// (<doc:Snapshots#State-sync>). It runs beside the replica, which fetches blocks meanwhile: who is
/// first wins.
///
/// A node wants one while it is new, and when no block has come for long: then its peers may have
/// pruned what it lacks. The shell makes a database of the snapshot at the next start.
public struct SnapshotSync<Disk: Files> {
    public struct Configuration: Sendable {
        public let genesis: Genesis
        /// The end of an epoch that the operator vouches for.
        public var checkpoint: Checkpoint?
        /// False for a node that must have every block: it only tells that it could go on.
        public var mayJump = true
        /// A new node executes so many blocks sooner than it has a snapshot.
        public var lead: UInt64 = 64
        /// A snapshot of which less comes in half a minute is given up, if a peer has another.
        public var windowBytesMin = 4 * Chunk.bytesMax
        /// For how long the genesis or a checkpoint vouches for a history; nil: for ever.
        public var trustingMilliseconds: UInt64?
        public var signatures = SignatureCheck.ed25519
        public var seed: UInt64 = 0

        public init(genesis: Genesis) {
            self.genesis = genesis
            trustingMilliseconds = genesis.trustingMilliseconds()
        }
    }

    public indirect enum Input: Sendable {
        case connected(PublicKey)
        case disconnected(PublicKey)
        case message(ChunkMessage, from: PublicKey)
        /// Time has passed; the node's state is that of this height, behind this end of an epoch.
        case tick(head: Height, Checkpoint?)
    }

    public indirect enum Output: Sendable {
        case send(ChunkMessage, to: PublicKey)
        /// So many chunks of a final snapshot are here; all of them, when it is ready.
        case fetched(Int, of: SnapshotManifest)
        case abandoned
        case unproven(SnapshotTrust.Problem, by: PublicKey)
        /// A snapshot is signed and not taken, since nothing recent vouches for its history.
        case forgeable
        case wrongChunk(by: PublicKey)
        /// No block comes, a peer offers a snapshot of this height, and the node may not take it.
        case stranded(Height)
    }

    private struct Source {
        let key: PublicKey
        var offers: [SnapshotManifest] = []
        var askAt = Instant.zero
        var isAsked = false
    }

    private struct Following {
        let manifest: SnapshotManifest
        let peer: PublicKey
        var trust: SnapshotTrust
        var portion = 0
        var askAt: Instant
        var deadline: Instant?
    }

    private struct Fetching {
        let manifest: SnapshotManifest
        /// Who offered it as it was chosen.
        let backers: [PublicKey]
        var held: ChunkBitmap
        /// How many bytes have come since when.
        var window: (start: Instant, bytes: Int)
    }

    /// A peer that could not back its offer.
    private struct Doubt {
        let key: PublicKey
        let until: Instant
        let milliseconds: UInt64
    }

    /// Legal next: the one below, or `looking`; none after `ready`.
    private indirect enum Phase {
        /// Since when there is an offer: others may be better.
        case looking(offeredSince: Instant?)
        case following(Following)
        case fetching(Fetching)
        case ready
    }

    private static var newMilliseconds: UInt64 { 60_000 }
    private static var stuckMilliseconds: UInt64 { 5_000 }
    private static var askMilliseconds: UInt64 { 5_000 }
    /// How long an offer waits for better ones; and, at a node that has a history to lose, for the
    /// blocks that a peer may give after all.
    private static var choiceMilliseconds: UInt64 { 500 }
    /// It ends behind a round of answers, so that the node does not choose among stale offers.
    private static var lastResortMilliseconds: UInt64 { 2 * askMilliseconds + 1_000 }
    private static var windowMilliseconds: UInt64 { 30_000 }
    /// For how long the offers of a doubted peer do not count. It doubles each time, so that liars
    /// cannot take turns for ever.
    private static var doubts: ClosedRange<UInt64> { 60_000...3_600_000 }
    private static var doubtedMax: Int { 256 }
    /// Less than an honest peer sends of the largest proofs, if it has more.
    private static var proofsMin: Int { 32 }

    private let configuration: Configuration
    private let folder: SnapshotFolder<Disk>
    private var fetcher: ChunkFetcher
    private var phase = Phase.looking(offeredSince: nil)
    private var sources: [Source] = []
    private var doubted: [Doubt] = []
    private var head: Height
    private var ownCheckpoint: Checkpoint?
    private var headSince: Instant
    /// Until when the node counts as new; the time runs from the first answer on.
    private var newUntil: Instant
    /// Whether it was new as it chose the last snapshot.
    private var wasNew: Bool
    /// Whether the next choice is left to the peer that has waited longest, as every second one is.
    /// Liars may be most of the peers and shed all doubt with new keys, but those queue up behind.
    private var isSeniorsTurn = false

    /// Goes on with the snapshot that an earlier run has begun to fetch.
    ///
    /// - Parameter head: the height of the node's state.
    public init(
        _ configuration: Configuration, into folder: SnapshotFolder<Disk>, head: Height,
        at now: Instant
    ) {
        self.configuration = configuration
        self.folder = folder
        self.head = head
        fetcher = ChunkFetcher(seed: configuration.seed)
        headSince = now
        let genesis = configuration.genesis
        // A node that was stopped in its first join may have executed some blocks meanwhile.
        wasNew = configuration.mayJump && (head <= genesis.height || folder.isOfNewNode)
        newUntil = wasNew ? .distantFuture : .zero
        if configuration.mayJump, let manifest = folder.wanted(under: configuration.checkpoint),
            manifest.height > head, manifest.header.genesisHash == genesis.hash,
            let held = try? folder.held(of: manifest.prefixes.count)
        {
            fetch(manifest, held: held, at: now)
        } else {
            try? folder.dropOffer()
        }
    }

    /// Whether it has questions to ask many times a second.
    public var isAtWork: Bool {
        switch phase {
        case .looking(let since): since != nil
        case .following, .fetching: true
        case .ready: false
        }
    }

    /// Whether a peer has sent a chunk that was right.
    public func hasGiven(_ peer: PublicKey) -> Bool { fetcher.hasGiven(peer) }

    /// - Throws: when the disk takes nothing; a later input tries again.
    public mutating func handle(
        _ input: Input, at now: Moment, into outputs: inout [Output]
    ) throws(StorageError) {
        switch input {
        case .connected(let peer):
            sources.append(Source(key: peer))
            fetcher.connect(peer)
        case .disconnected(let peer):
            sources.removeAll { $0.key == peer }
            fetcher.disconnect(peer)
        case .message(let message, let peer):
            try receive(message, from: peer, at: now, into: &outputs)
        case .tick(let height, let checkpoint):
            ownCheckpoint = checkpoint
            if height > head { (head, headSince) = (height, now.monotonic) }
        }
        try advance(at: now.monotonic, into: &outputs)
    }

    private mutating func advance(
        at now: Instant, into outputs: inout [Output]
    ) throws(StorageError) {
        switch phase {
        case .looking(let since):
            guard now < newUntil || isStuck(at: now) else {
                return phase = .looking(offeredSince: nil)
            }
            askForOffers(at: now, into: &outputs)
            try choose(offeredSince: since, at: now, into: &outputs)
        case .following(var following):
            let isGone = !sources.contains { $0.key == following.peer }
            guard !isGone, now < following.deadline ?? .distantFuture else {
                doubt(following.peer, at: now)
                return try folder.dropOffer()
            }
            guard following.deadline == nil, now >= following.askAt,
                let epoch = following.trust.nextEpoch
            else { return }
            following.askAt = now.advanced(byMilliseconds: ChunkFetcher.spacingMilliseconds)
            following.deadline = now.advanced(byMilliseconds: ChunkFetcher.patienceMilliseconds)
            phase = .following(following)
            outputs.append(.send(.epochsQuestion(from: epoch), to: following.peer))
        case .fetching(let fetching): try advance(fetching, at: now, into: &outputs)
        case .ready: return
        }
    }

    // MARK: Offers

    private func isStuck(at now: Instant) -> Bool {
        now >= headSince.advanced(byMilliseconds: Self.stuckMilliseconds)
    }

    private mutating func askForOffers(at now: Instant, into outputs: inout [Output]) {
        for place in sources.indices where sources[place].askAt <= now {
            sources[place].askAt = now.advanced(byMilliseconds: Self.askMilliseconds)
            sources[place].isAsked = true
            outputs.append(.send(.snapshotsQuestion(above: head), to: sources[place].key))
        }
    }

    /// The peers that offer a snapshot, as far as their word counts.
    private func holders(of id: Digest, at now: Instant) -> [Source] {
        sources.filter { source in
            source.offers.contains { $0.id == id } && !isDoubted(source.key, at: now)
        }
    }

    private func isDoubted(_ peer: PublicKey, at now: Instant) -> Bool {
        doubted.contains { $0.key == peer && now < $0.until }
    }

    /// What most peers offer, then the newest, then that with the fewest chunks: a liar may cut a
    /// true state into crumbs that nobody else has.
    private func best(
        above height: Height, at now: Instant
    ) -> (manifest: SnapshotManifest, holders: [Source])? {
        let senior = sources.first { source in
            !isDoubted(source.key, at: now) && source.offers.contains { $0.height > height }
        }
        let offers = isSeniorsTurn ? senior?.offers ?? [] : sources.flatMap(\.offers)
        return offers.filter { $0.height > height }
            .map { (manifest: $0, holders: holders(of: $0.id, at: now)) }
            .filter { !$0.holders.isEmpty }
            .max {
                ($0.holders.count, $0.manifest.height, -$0.manifest.prefixes.count)
                    < ($1.holders.count, $1.manifest.height, -$1.manifest.prefixes.count)
            }
    }

    private mutating func choose(
        offeredSince since: Instant?, at now: Instant, into outputs: inout [Output]
    ) throws(StorageError) {
        let least = isStuck(at: now) ? head : head.advanced(by: configuration.lead)
        guard let (offer, holders) = best(above: least, at: now), let source = holders.first,
            let manifest = source.offers.first(where: { $0.id == offer.id })
        else { return phase = .looking(offeredSince: nil) }
        let wait = now < newUntil ? Self.choiceMilliseconds : Self.lastResortMilliseconds
        guard now >= (since ?? now).advanced(byMilliseconds: wait) else {
            return phase = .looking(offeredSince: since ?? now)
        }
        // The first of them is the last one next time, should it fail.
        sources = sources.filter { $0.key != source.key } + [source]
        isSeniorsTurn.toggle()
        guard configuration.mayJump else {
            outputs.append(.stranded(manifest.height))
            for holder in holders { doubt(holder.key, at: now) }
            return
        }
        guard
            var trust = try? SnapshotTrust(
                manifest, of: configuration.genesis,
                checkpoints: [configuration.checkpoint, ownCheckpoint].compactMap(\.self),
                signatures: configuration.signatures)
        else { return doubt(source.key, at: now) }
        trust.trustingMilliseconds = configuration.trustingMilliseconds
        wasNew = now < newUntil
        try folder.begin(under: configuration.checkpoint, isOfNewNode: wasNew)
        phase = .following(
            Following(manifest: manifest, peer: source.key, trust: trust, askAt: now))
    }

    /// Looks again, and for a while without this peer.
    private mutating func doubt(_ peer: PublicKey, at now: Instant) {
        let before = doubted.first { $0.key == peer }?.milliseconds ?? 0
        let time = min(max(2 * before, Self.doubts.lowerBound), Self.doubts.upperBound)
        doubted = doubted.filter { $0.key != peer }.suffix(Self.doubtedMax - 1)
        doubted.append(
            Doubt(key: peer, until: now.advanced(byMilliseconds: time), milliseconds: time))
        phase = .looking(offeredSince: nil)
        // The time that a liar has taken does not make the node an old one.
        if wasNew { newUntil = now.advanced(byMilliseconds: Self.newMilliseconds) }
    }

    // MARK: Fetching

    private mutating func fetch(_ manifest: SnapshotManifest, held: ChunkBitmap, at now: Instant) {
        let backers = holders(of: manifest.id, at: now).map(\.key)
        phase = .fetching(
            Fetching(manifest: manifest, backers: backers, held: held, window: (now, 0)))
        fetcher.want(manifest.id, count: manifest.prefixes.count, held: held)
    }

    private mutating func advance(
        _ before: Fetching, at now: Instant, into outputs: inout [Output]
    ) throws(StorageError) {
        var fetching = before
        let manifest = fetching.manifest
        guard manifest.height > head else { return try abandon(manifest, into: &outputs) }
        guard fetching.held.count < manifest.prefixes.count else {
            try folder.write(manifest, as: "manifest")
            phase = .ready
            return outputs.append(.fetched(manifest.prefixes.count, of: manifest))
        }
        let isDue = now >= fetching.window.start.advanced(byMilliseconds: Self.windowMilliseconds)
        if isDue && fetching.window.bytes < configuration.windowBytesMin
            || isWithdrawn(fetching, at: now)
        {
            let holders = holders(of: manifest.id, at: now).map(\.key)
            let others = sources.filter { source in
                !holders.contains(source.key)
                    && source.offers.contains { !self.holders(of: $0.id, at: now).isEmpty }
            }
            if !others.isEmpty {
                if wasNew { newUntil = now.advanced(byMilliseconds: Self.newMilliseconds) }
                for holder in holders { doubt(holder, at: now) }
                // Liars could escape doubt by withdrawing each offer before it is fetched.
                if others.contains(where: { !fetching.backers.contains($0.key) }) {
                    for peer in fetching.backers where !holders.contains(peer) {
                        doubt(peer, at: now)
                    }
                }
                return try abandon(manifest, into: &outputs)
            }
        }
        if isDue {
            fetching.window = (now, 0)
            phase = .fetching(fetching)
        }
        askForOffers(at: now, into: &outputs)
        outputs += fetcher.questions(at: now).map { .send(.question($0), to: $1) }
    }

    /// Whether all who offered it have said since that they have other ones.
    private func isWithdrawn(_ fetching: Fetching, at now: Instant) -> Bool {
        !fetching.backers.isEmpty && holders(of: fetching.manifest.id, at: now).isEmpty
            && fetching.backers.allSatisfy { key in
                sources.contains { $0.key == key && !$0.offers.isEmpty }
            }
    }

    private mutating func abandon(
        _ manifest: SnapshotManifest, into outputs: inout [Output]
    ) throws(StorageError) {
        fetcher.drop(manifest.id)
        phase = .looking(offeredSince: nil)
        outputs.append(.abandoned)
        try folder.remove()
    }

    // MARK: Answers

    private mutating func receive(
        _ message: ChunkMessage, from peer: PublicKey, at now: Moment, into outputs: inout [Output]
    ) throws(StorageError) {
        switch message {
        case .snapshots(let offers):
            guard let place = sources.firstIndex(where: { $0.key == peer && $0.isAsked }) else {
                return
            }
            sources[place].offers = offers
            sources[place].isAsked = false
            if newUntil == .distantFuture {
                newUntil = now.monotonic.advanced(byMilliseconds: Self.newMilliseconds)
            }
        case .epochs(let epoch, let proofs):
            guard case .following(let following) = phase, following.peer == peer,
                following.deadline != nil, following.trust.nextEpoch == epoch
            else { return }
            try follow(proofs.items, following, at: now, into: &outputs)
        case .held(let set, let held): fetcher.told(held, of: set, by: peer, at: now.monotonic)
        case .chunk(let set, let chunk):
            guard case .fetching(var fetching) = phase,
                fetcher.awaits(chunk.index, of: set, from: peer)
            else { return }
            let manifest = fetching.manifest
            guard manifest.open(chunk) != nil else {
                fetcher.refused(from: peer, at: now.monotonic)
                return outputs.append(.wrongChunk(by: peer))
            }
            try folder.write(chunk, as: "\(chunk.index)")
            fetcher.took(from: peer, at: now.monotonic)
            fetching.held.insert(chunk.index)
            fetching.window.bytes += chunk.bytes.count
            phase = .fetching(fetching)
            let count = fetching.held.count
            if count < manifest.prefixes.count { outputs.append(.fetched(count, of: manifest)) }
        case .question, .snapshotsQuestion, .epochsQuestion, .archiveRequest, .archivePage: return
        }
    }

    /// All proofs come from one peer: it may end an epoch at a block that is not its last one, and
    /// then those of everybody else would look wrong.
    private mutating func follow(
        _ proofs: [EpochProof], _ before: Following, at now: Moment, into outputs: inout [Output]
    ) throws(StorageError) {
        var following = before
        let earlier: [EpochProof]
        do throws(SnapshotTrust.Problem) {
            earlier = try following.trust.follow(proofs, at: now.wall)
            guard following.trust.nextEpoch == nil || proofs.count >= Self.proofsMin else {
                throw .incomplete
            }
        } catch {
            outputs.append(.unproven(error, by: following.peer))
            doubt(following.peer, at: now.monotonic)
            return try folder.dropOffer()
        }
        if !earlier.isEmpty {
            try folder.write(EpochProofs(earlier), as: "epochs-\(following.portion)")
            following.portion += 1
        }
        following.deadline = nil
        guard following.trust.nextEpoch == nil else { return phase = .following(following) }
        guard !following.trust.isForgeable(at: now.wall) else {
            // The peer may be honest. The doubt only keeps the node from asking it without pause.
            outputs.append(.forgeable)
            doubt(following.peer, at: now.monotonic)
            return try folder.dropOffer()
        }
        try folder.want(following.manifest)
        fetch(following.manifest, held: ChunkBitmap(), at: now.monotonic)
        outputs.append(.fetched(0, of: following.manifest))
    }
}
