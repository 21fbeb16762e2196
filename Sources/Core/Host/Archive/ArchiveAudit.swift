import Chain
import Codec
import Cryptography
import Ledger
import StateTree

/// Goes through the parts of one proposal in bounded steps: measures what is stored, deletes what
/// is evicted, and requests and verifies what is missing.
struct ArchiveAudit<Disk: Tables> {
    enum Step: Equatable {
        case working, finished
        /// Follow with `accept`, `changePeer` or `skipPart`.
        case needs(ArchiveRequest)
    }

    /// How far the current part is.
    private struct Progress {
        var bytes: UInt64 = 0
        /// The comments or revisions that remain to be found.
        var rest: HashChain?
        var ownBallots: (count: UInt64, lastKey: [UInt8]?) = (0, nil)
        var download: BallotSum?
    }

    private static var rowsPerStep: Int { 4_096 }

    let proposal: Proposal
    private(set) var inventory: ArchiveInventory
    /// Set when a trusted peer has ballots. If they do not fit, the record is fetched again.
    var hasTrustedBallots = false
    private let archive: GovernanceArchive<Disk>
    /// The receipt with its candidates, which a fetched election must match too.
    private let election: ProposalView?
    private var parts: [ArchivePart]
    private var progress = Progress()
    private var record: ArchivedProposal?
    private var id: ProposalID { proposal.id }

    init(_ proposal: Proposal, election: ProposalView?, in archive: GovernanceArchive<Disk>) {
        (self.proposal, self.election, self.archive) = (proposal, election, archive)
        let stored = proposal.isReceipt ? archive.inventory(of: proposal.id) : nil
        inventory = stored ?? ArchiveInventory(proposal)
        record = archive.proposal(proposal.id).flatMap { $0.matches(proposal) ? $0 : nil }
        if record?.isFetched == true, !inventory[.text].isSettled { record = nil }
        // Only a receipt of a vote has more than a debate in the archive.
        if record == nil, proposal.outcome?.totalPower ?? 0 == 0 {
            for part in [ArchivePart.text, .documents, .ballots] {
                inventory[part].isSettled = true
            }
        }
        if proposal.comments == .empty { inventory[.comments].isSettled = true }
        if proposal.revisions == .empty { inventory[.revisions].isSettled = true }
        parts = inventory.unsettled
    }

    /// As the record claims it.
    var ballotCount: UInt64 { record?.proposal.vote?.ballots ?? 0 }

    mutating func step() -> Step {
        guard let part = parts.first else { return .finished }
        guard !inventory[part].isEvicted else { return purge(part) }
        switch (part, record) {
        case (.comments, _), (.revisions, _): return walkChain(of: part)
        case (.text, nil): return .needs(ArchiveRequest(proposal: id, part: .text))
        case (.text, let record?): settle(bytes: UInt64(record.encoded().count))
        case (.documents, let record?): settle(bytes: record.documents.bytes)
        case (.ballots, .some): return countBallots()
        case (.documents, nil), (.ballots, nil), (.timeline, _), (.effects, _): skipPart()
        }
        return .working
    }

    /// Gives up on the current part, which no peer has.
    mutating func skipPart() {
        let part = parts.removeFirst()
        inventory[part].bytes = max(inventory[part].bytes, progress.bytes)
        progress = Progress()
        if hasTrustedBallots, !inventory[.ballots].isSettled, record?.isFetched == true {
            inventory[.text].isSettled = false
        }
    }

    /// Ballots are checked as a whole, so all of them must come from one peer.
    mutating func changePeer() {
        if progress.download?.last != nil { progress = Progress() }
    }

    private mutating func settle(bytes: UInt64) {
        inventory[parts[0]].isSettled = true
        progress.bytes = bytes
        skipPart()
    }

    // MARK: Local rows

    private mutating func purge(_ part: ArchivePart) -> Step {
        let kinds: [ArchivePart: [ArchiveKey]] = [
            .comments: [.comment], .revisions: [.revision],
            .ballots: inventory.hasFetchedBallots ? [.fetchedBallot] : [.ballot, .fetchedBallot],
        ]
        if !kinds[part, default: []].contains(where: deleteSome) { settle(bytes: 0) }
        return .working
    }

    /// - Returns: whether there were any rows.
    private func deleteSome(of kind: ArchiveKey) -> Bool {
        let rows = archive.tables.rows(.index, prefix: kind.prefix(id), limit: Self.rowsPerStep)
        if !rows.isEmpty { archive.tables.write(rows.map { .delete(.index, $0.key) }) }
        return !rows.isEmpty
    }

    private mutating func walkChain(of part: ArchivePart) -> Step {
        for _ in 0..<Self.rowsPerStep / 16 {
            let rest = progress.rest ?? (part == .comments ? proposal.comments : proposal.revisions)
            guard rest.count > 0 else {
                settle(bytes: progress.bytes)
                break
            }
            progress.rest = rest
            guard let entry = archive.tables.value(.index, key(rest.count, of: part)),
                follow(entry, of: part)
            else {
                return .needs(ArchiveRequest(proposal: id, part: part, number: rest.count))
            }
        }
        return .working
    }

    private func key(_ number: UInt64, of part: ArchivePart) -> [UInt8] {
        (part == .comments ? ArchiveKey.comment : .revision).key(id, number)
    }

    /// Moves past the entry if it is the newest that remains of the hash chain.
    private mutating func follow(_ bytes: [UInt8], of part: ArchivePart) -> Bool {
        let entry: (any HashChainEntry)? =
            if part == .comments {
                (try? ProposalComment(decoding: bytes)).flatMap {
                    CommentHeader.hash(ofText: $0.text) == $0.header.textHash ? $0.header : nil
                }
            } else {
                try? ProposalRevision(decoding: bytes)
            }
        guard let entry, entry.number > 0, HashChain(through: entry) == progress.rest else {
            return false
        }
        progress.rest = HashChain(count: entry.number - 1, hash: entry.previous)
        progress.bytes += UInt64(bytes.count)
        return true
    }

    private mutating func countBallots() -> Step {
        if let download = progress.download {
            return .needs(ArchiveRequest(proposal: id, part: .ballots, voter: download.last))
        }
        let (count, lastKey) = progress.ownBallots
        let rows = archive.tables.rows(
            .index, prefix: ArchiveKey.ballot.prefix(id), after: lastKey, limit: Self.rowsPerStep)
        // The size of an earlier download must not count as the node's own ballots.
        if inventory.hasFetchedBallots { inventory[.ballots].bytes = 0 }
        inventory.hasFetchedBallots = false
        if let last = rows.last {
            progress.ownBallots = (count + UInt64(rows.count), last.key)
            progress.bytes += UInt64(rows.reduce(0) { $0 + $1.key.count + $1.value.count })
        } else if count == ballotCount {
            settle(bytes: progress.bytes)
        } else if !deleteSome(of: .fetchedBallot) {
            progress.download = record?.proposal.vote.map { BallotSum(of: $0) }
        }
        return .working
    }

    // MARK: Responses

    /// Verifies and stores the response to the last request.
    ///
    /// - Returns: false if it contradicts the chain.
    mutating func accept(_ page: ArchivePage) -> Bool {
        let part = page.request.part
        if part == .text { return page.items.prefix(1).allSatisfy { acceptRecord($0) } }
        if part == .ballots { return acceptBallots(page.items) }
        var writes: [RowWrite] = []
        for item in page.items {
            guard let number = progress.rest?.count, follow(item, of: part) else { break }
            writes.append(.put(.index, key(number, of: part), item))
        }
        archive.tables.write(writes)
        return writes.count == page.items.count
    }

    private mutating func acceptRecord(_ bytes: [UInt8]) -> Bool {
        guard var fetched = try? ArchivedProposal(decoding: bytes), fetched.matches(proposal),
            election.map({ fetched.restoring($0) != nil }) ?? true
        else {
            return false
        }
        fetched.status = ArchiveStatus(unverified: [.timeline, .effects])
        // First, so that readers never take the other parts for complete.
        archive.save(inventory)
        archive.tables.write(archive.rows(of: fetched))
        record = fetched
        return true
    }

    private mutating func acceptBallots(_ items: [[UInt8]]) -> Bool {
        guard var sum = progress.download else { return false }
        let prefix = ArchiveKey.fetchedBallot.prefix(id)
        var writes: [RowWrite] = []
        for item in items {
            let (voter, value) = (Array(item.prefix(32)), Array(item.dropFirst(32)))
            guard let ballot = try? Ballot(decoding: value), sum.add(ballot, of: Address(voter))
            else { return false }
            writes.append(.put(.index, prefix + voter, value))
        }
        guard !sum.isFinished || sum.addsUp else { return false }
        archive.tables.write(writes)
        progress.download = sum
        progress.bytes += UInt64(items.reduce(0) { $0 + prefix.count + $1.count })
        if sum.isFinished {
            inventory.hasFetchedBallots = true
            settle(bytes: progress.bytes)
        }
        return true
    }
}

extension ArchivedProposal {
    fileprivate var isFetched: Bool { status.unverified.contains(.timeline) }
}
