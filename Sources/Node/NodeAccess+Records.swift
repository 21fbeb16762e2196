import APIServer
import Chain
import Host
import Ledger
import Storage

extension NodeAccess {
    /// Sets the readers of the governance archive and the journal.
    mutating func connectRecords(_ parts: AccessParts) {
        let (store, shelf) = (GovernanceArchive(parts.blocks), parts.documents.shelf)
        archive.proposal = { id in
            guard var record = store.proposal(id) else { return nil }
            if record.documents.contains(where: { shelf.entry($0.chunkSet)?.isComplete != true }) {
                record.status.missing.append(.documents)
            }
            return record
        }
        archive.ballots = { store.ballots(of: $0, after: $1, limit: $2) }
        archive.ballot = { store.ballot(of: $1, on: $0) }
        archive.comment = { store.comment($1, on: $0) }
        archive.revision = { store.revision($1, of: $0) }
        archive.hiddenTexts = { shelf.blocked() }

        let journal = Journal(parts.blocks)
        let state = { @Sendable in parts.view.current.snapshot.forOthers() }
        books.movements = { journal.movements(at: $0) }
        books.statement = { try StatementBuilder($0, parts.blocks, over: state()).page() }
        books.balances = { try journal.balances(at: $0, after: $1, limit: $2, over: state()) }
        books.treasuryDays = { journal.treasuryDays(of: $0, before: $1, limit: $2) }
    }
}
