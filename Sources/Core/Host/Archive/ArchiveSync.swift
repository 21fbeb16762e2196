import Chain
import Codec
import Consensus
import Cryptography
import Ledger
import StateTree

/// Completes the governance archive from peers and keeps it within its budget. It audits one
/// proposal or batch of motions at a time, round-robin, with one request in flight.
public struct ArchiveSync<Disk: Tables> {
    private struct Source {
        let key: PublicKey
        var freeAt: Instant
    }

    /// With the requests for documents, this stays below the channel's message rate.
    private static var spacingMilliseconds: UInt64 { 600 }
    private static var timeoutMilliseconds: UInt64 { 10_000 }
    /// For a peer that sent invalid data or nothing, as release 0.2 does.
    private static var restMilliseconds: UInt64 { 600_000 }
    private static var retryMilliseconds: ClosedRange<UInt64> { 5_000...3_600_000 }
    /// Ballots without power cannot be refuted, so an untrusted peer could fill the disk with them.
    private static var untrustedBallotsMax: UInt64 { 10_000 }
    /// Keys cost nothing, so ever new silent peers could otherwise stall an audit.
    private static var untrustedAttemptsMax: Int { 8 }
    private static var stepsPerTick: Int { 16 }
    private static var proposalsPerTick: UInt64 { 64 }

    /// Counts the changes after which the node's documents need a review.
    public private(set) var changeCount = 0

    private let archive: GovernanceArchive<Disk>
    private let budget: UInt64
    private var inventories: [ProposalID: ArchiveInventory] = [:]
    /// Receipts that need no more work.
    private var settled: Set<ProposalID> = []
    /// Proposals that are not receipts yet, and whose debate is complete. Commits keep it so.
    private var followed: Set<ProposalID> = []
    private var retries: [ProposalID: (at: Instant, pause: UInt64)] = [:]
    private var cursor = ProposalID(0)
    private var audit: ArchiveAudit<Disk>?
    private var motions: MotionAudit<Disk>

    private var sources: [Source] = []
    private var resting: [PublicKey: Instant] = [:]
    /// The peers that could not complete the current part.
    private var tried: Set<PublicKey> = []
    private var last: (request: ArchiveRequest, peer: PublicKey)?
    private var isLastTrusted = false
    /// Set while `last` is unanswered.
    private var deadline: Instant?

    /// - Parameters:
    ///   - budget: in bytes.
    ///   - keepsAllMotions: on an archive node, whose blocks hold the same bytes anyway.
    public init(_ archive: GovernanceArchive<Disk>, budget: UInt64, keepsAllMotions: Bool = false) {
        (self.archive, self.budget) = (archive, budget)
        motions = MotionAudit(MotionArchive(archive), budget: keepsAllMotions ? .max : budget / 4)
        archive.tables.forEachPage(.index, prefix: ArchiveKey.inventories) { rows in
            for inventory in rows.compactMap({ try? ArchiveInventory(decoding: $0.value) }) {
                note(inventory)
            }
        }
        enforceBudget()
    }

    public mutating func connect(_ peer: PublicKey, at now: Instant) {
        disconnect(peer)
        sources.append(Source(key: peer, freeAt: now))
        let soon = now.advanced(byMilliseconds: Self.retryMilliseconds.lowerBound)
        retries = retries.mapValues { (min($0.at, soon), $0.pause) }
        motions.retry(by: soon)
    }

    public mutating func disconnect(_ peer: PublicKey) {
        sources.removeAll { $0.key == peer }
        if last?.peer == peer { abandon(peer) }
    }

    /// Does a bounded amount of work. Call it a few times a second.
    ///
    /// - Parameter isTrusted: whether a peer is a validator or one that the operator named.
    /// - Returns: a request to send.
    public mutating func tick(
        at now: Instant, over state: some StateReader, isTrusted: (PublicKey) -> Bool
    )
        -> (request: ArchiveRequest, peer: PublicKey)?
    {
        if let deadline, let last {
            guard now >= deadline else { return nil }
            rest(last.peer, at: now)
        }
        for _ in 0..<Self.stepsPerTick {
            if audit == nil, !motions.isRequesting {
                (last, tried) = (nil, [])
                audit = nextAudit(at: now, over: state)
            }
            switch audit?.step() ?? motions.step(at: now, over: state).map({ .needs($0) }) {
            case nil: return nil
            case .working: continue
            case .finished: finishAudit(at: now)
            case .needs(let request):
                if let last, last.request.part != request.part { (self.last, tried) = (nil, []) }
                guard let index = source(for: request, at: now, isTrusted) else {
                    if request.isForMotions { motions.skip() } else { audit?.skipPart() }
                    continue
                }
                guard sources[index].freeAt <= now else { return nil }
                sources[index].freeAt = now.advanced(byMilliseconds: Self.spacingMilliseconds)
                last = (request, sources[index].key)
                isLastTrusted = isTrusted(sources[index].key)
                deadline = now.advanced(byMilliseconds: Self.timeoutMilliseconds)
                return last
            }
        }
        return nil
    }

    /// - Returns: false if the page contradicts the chain.
    public mutating func receive(_ page: ArchivePage, from peer: PublicKey, at now: Instant) -> Bool
    {
        guard deadline != nil, let last, last == (page.request, peer) else { return true }
        deadline = nil
        if page.request.isForMotions {
            let supplied = motions.accept(page)
            if supplied == nil { rest(peer, at: now) } else if supplied == 0 { abandon(peer) }
            return supplied != nil
        }
        if isLastTrusted, page.request.part == .ballots, !page.items.isEmpty {
            audit?.hasTrustedBallots = true
        }
        guard page.items.isEmpty || audit?.accept(page) == true else {
            // Ballots are checked against a record that another peer may have falsified.
            if page.request.part == .ballots { abandon(peer) } else { rest(peer, at: now) }
            return false
        }
        if page.items.count < ArchivePage.itemsMin { abandon(peer) }
        if page.request.part == .text, !page.items.isEmpty { changeCount += 1 }
        return true
    }

    // MARK: Peers

    /// The peer that sent the previous page, or else a trusted one if there is any.
    private func source(
        for request: ArchiveRequest, at now: Instant, _ isTrusted: (PublicKey) -> Bool
    ) -> Int? {
        let usable = sources.indices.filter {
            !tried.contains(sources[$0].key) && resting[sources[$0].key] ?? .zero <= now
        }
        if let same = usable.first(where: { sources[$0].key == last?.peer }) { return same }
        let trusted = usable.filter { isTrusted(sources[$0].key) }
        let needsTrust =
            request.part == .ballots && audit?.ballotCount ?? 0 > Self.untrustedBallotsMax
            || tried.count { !isTrusted($0) } >= Self.untrustedAttemptsMax
        return (needsTrust || !trusted.isEmpty ? trusted : usable).min {
            sources[$0].freeAt < sources[$1].freeAt
        }
    }

    private mutating func abandon(_ peer: PublicKey) {
        deadline = nil
        tried.insert(peer)
        audit?.changePeer()
    }

    private mutating func rest(_ peer: PublicKey, at now: Instant) {
        resting = resting.filter { $0.value > now }
        resting[peer] = now.advanced(byMilliseconds: Self.restMilliseconds)
        abandon(peer)
    }

    // MARK: Proposals

    private mutating func nextAudit(at now: Instant, over state: some StateReader) -> ArchiveAudit<
        Disk
    >? {
        let newest = GovernanceQueries.lastProposal(over: state)
        for _ in 0..<min(newest.value, Self.proposalsPerTick) {
            cursor = cursor < newest ? cursor.advanced(by: 1) : ProposalID(1)
            guard !settled.contains(cursor), retries[cursor]?.at ?? .zero <= now,
                let proposal: Proposal = State(over: state).read(.proposal(cursor)),
                proposal.isReceipt || !followed.contains(cursor)
            else { continue }
            let election =
                proposal.isElection ? GovernanceQueries.proposal(cursor, over: state) : nil
            return ArchiveAudit(proposal, election: election, in: archive)
        }
        return nil
    }

    private mutating func finishAudit(at now: Instant) {
        guard let audit = audit.take() else { return }
        let (id, inventory) = (audit.proposal.id, audit.inventory)
        let limits = Self.retryMilliseconds
        let pause = retries[id].map { min(2 * $0.pause, limits.upperBound) } ?? limits.lowerBound
        retries[id] =
            inventory.unsettled.isEmpty ? nil : (now.advanced(byMilliseconds: pause), pause)
        guard audit.proposal.isReceipt else {
            if inventory.unsettled.isEmpty { followed.insert(id) }
            return
        }
        followed.remove(id)
        let hasGrown = inventory.bytes != inventories[id]?.bytes ?? 0
        archive.save(inventory)
        note(inventory)
        if hasGrown { enforceBudget() }
    }

    private mutating func note(_ inventory: ArchiveInventory) {
        if inventory.bytes > 0 { inventories[inventory.id] = inventory }
        if inventory.unsettled.isEmpty {
            settled.insert(inventory.id)
        } else {
            settled.remove(inventory.id)
        }
    }

    private mutating func enforceBudget() {
        for inventory in ArchiveInventory.fit(inventories.values, into: budget) {
            archive.save(inventory)
            note(inventory)
            retries[inventory.id] = nil
            changeCount += 1
        }
    }
}
