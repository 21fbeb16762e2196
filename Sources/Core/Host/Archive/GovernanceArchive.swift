import Chain
import Codec
import Cryptography
import Ledger
import StateTree

/// What a node permanently keeps of proposals, outside the state and beyond block pruning
/// (<doc:RecordsReference#Governance-archive>).
///
/// Comments and revisions are written with the commit of their block, and everything else with the
/// commit that removes it from the state. So a crash leaves no gap, and voting costs nothing extra.
/// `ArchiveSync` fetches what is missing, evicts, and is the only writer of inventories.
public struct GovernanceArchive<Disk: Tables> {
    let tables: Disk

    public init(_ blocks: BlockStore<Disk>) {
        tables = blocks.tables
    }

    // MARK: Writing

    func add(_ execution: BlockExecution, before: some StateReader, in writes: inout [RowWrite]) {
        for case .community(let event) in execution.receipts.lazy.flatMap(\.events) {
            if case .commented(let comment) = event {
                let key = ArchiveKey.comment.key(comment.header.proposal, comment.header.number)
                writes.append(.put(.index, key, comment.encoded()))
            } else if case .revised(let revision) = event {
                let key = ArchiveKey.revision.key(revision.content.id, revision.number)
                writes.append(.put(.index, key, revision.encoded()))
            }
        }
        MotionArchive(self).add(execution, in: &writes)
        let changes = execution.changes.writeList
        for key in changes.removedKeys(in: .allBallots) {
            guard let ballot = before.value(for: key) else { continue }
            let id = ProposalID(endOf: key.dropLast(32))
            writes.append(.put(.index, ArchiveKey.ballot.prefix(id) + key.suffix(32), ballot))
        }
        for key in changes.removedKeys(in: .allContents) {
            let view = GovernanceQueries.proposal(ProposalID(endOf: key), over: before)
            if let record = view.flatMap({ ArchivedProposal($0) }) { writes += rows(of: record) }
        }
    }

    func rows(of record: ArchivedProposal) -> [RowWrite] {
        let id = record.proposal.id
        return [.put(.index, ArchiveKey.record.prefix(id), record.encoded())]
            + record.documents.enumerated().map {
                .put(.index, ArchiveKey.documents + [UInt8($0)] + bigEndian(id.value), $1.encoded())
            }
    }

    public func copy(to other: GovernanceArchive) {
        let prefixes = [ArchiveKey.proposals, ArchiveKey.documents, ArchiveKey.inventories]
        for prefix in prefixes + [MotionArchive<Disk>.prefix] {
            tables.copyIndex(prefix: prefix, to: other.tables)
        }
    }

    /// Copies what happened up to a restart into the new chain's database. That chain uses the
    /// numbers of dropped proposals, comments and motions again.
    public func copy(to other: GovernanceArchive, through last: Height) {
        guard let state = other.tables.state().map({ State(over: $0) }) else { return }
        func hadEnded(_ id: ProposalID) -> Bool {
            guard let proposal: Proposal = state.read(.proposal(id)) else { return false }
            return proposal.status.isFinal && proposal.steps.last?.height ?? .genesis <= last
        }
        tables.copyIndex(prefix: ArchiveKey.proposals, to: other.tables) { row in
            // The key starts with `g`, the proposal and the kind.
            switch ArchiveKey(rawValue: row.key[9]) {
            case .comment:
                (try? ProposalComment(decoding: row.value)).map { $0.header.height <= last }
                    ?? false
            case .revision:
                (try? ProposalRevision(decoding: row.value)).map { $0.height <= last } ?? false
            case .record, .ballot, .fetchedBallot, nil:
                hadEnded(ProposalID(bigEndian(row.key[1..<9])))
            }
        }
        for prefix in [ArchiveKey.documents, ArchiveKey.inventories] {
            tables.copyIndex(prefix: prefix, to: other.tables) {
                hadEnded(ProposalID(bigEndian($0.key.suffix(8))))
            }
        }
        MotionArchive(self).copy(to: MotionArchive(other), through: last)
    }

    // MARK: Reading

    public func proposal(_ id: ProposalID) -> ArchivedProposal? {
        guard var record: ArchivedProposal = tables.decoded(.index, ArchiveKey.record.prefix(id))
        else { return nil }
        if let inventory = inventory(of: id) {
            record.status.missing = inventory.missing
            if inventory.servesFetchedBallots { record.status.unverified.append(.ballots) }
        }
        return record
    }

    public func comment(_ number: UInt64, on id: ProposalID) -> ProposalComment? {
        tables.decoded(.index, ArchiveKey.comment.key(id, number))
    }

    public func revision(_ number: UInt64, of id: ProposalID) -> ProposalRevision? {
        tables.decoded(.index, ArchiveKey.revision.key(id, number))
    }

    /// Those that the state no longer has, by address.
    public func ballots(of id: ProposalID, after voter: Address?, limit: Int) -> [BallotView] {
        let prefix = ballotPrefix(of: id)
        return tables.rows(
            .index, prefix: prefix, after: voter.map { prefix + $0.bytes }, limit: limit
        ).compactMap {
            try? BallotView(voter: Address($0.key.suffix(32)), ballot: Ballot(decoding: $0.value))
        }
    }

    public func ballot(of voter: Address, on id: ProposalID) -> Ballot? {
        tables.decoded(.index, ballotPrefix(of: id) + voter.bytes)
    }

    private func ballotPrefix(of id: ProposalID) -> [UInt8] {
        (inventory(of: id)?.servesFetchedBallots == true ? ArchiveKey.fetchedBallot : .ballot)
            .prefix(
                id)
    }

    /// The documents of all archived proposals, and whether each is within the budget.
    public func documents() -> [(document: Document, isKept: Bool)] {
        tables.rows(.index, prefix: ArchiveKey.documents, limit: .max).compactMap { row in
            let isEvicted =
                inventory(of: ProposalID(endOf: row.key))?[.documents].isEvicted ?? false
            return (try? Document(decoding: row.value)).map { ($0, !isEvicted) }
        }
    }

    func inventory(of id: ProposalID) -> ArchiveInventory? {
        tables.decoded(.index, ArchiveKey.inventory(id))
    }

    func save(_ inventory: ArchiveInventory) {
        tables.write([.put(.index, ArchiveKey.inventory(inventory.id), inventory.encoded())])
    }
}

extension GovernanceArchive: Sendable where Disk: Sendable {}

/// Rows of the index: `g` ‖ proposal ‖ kind ‖ number or voter.
enum ArchiveKey: UInt8 {
    case comment, revision, record, ballot
    /// Kept apart from the node's own, and not served until they add up to the result.
    case fetchedBallot

    static let proposals = [UInt8(ascii: "g")]
    static let documents = [UInt8(ascii: "o")]
    static let inventories = [UInt8(ascii: "i")]

    static func inventory(_ id: ProposalID) -> [UInt8] { inventories + bigEndian(id.value) }

    func prefix(_ id: ProposalID) -> [UInt8] { Self.proposals + bigEndian(id.value) + [rawValue] }
    func key(_ id: ProposalID, _ number: UInt64) -> [UInt8] { prefix(id) + bigEndian(number) }
}

extension WriteList {
    fileprivate func removedKeys(in range: StateKeyRange) -> [[UInt8]] {
        places(from: range.lower, to: range.upper).filter { value(at: $0) == nil }.map(rows.key)
    }
}
