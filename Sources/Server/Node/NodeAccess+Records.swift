import API
import APIServer
import Chain
import Codec
import Cryptography
import Host
import Ledger
import StateQueries
import Storage

extension NodeAccess {
    /// Sets every reader that needs only the database.
    mutating func connect(
        _ blocks: BlockStore<NodeTables>, state: @escaping @Sendable () -> Snapshot
    ) {
        let stored = StoredChain(blocks: blocks)
        block = stored.block
        blockHead = stored.blockHead
        heightOfBlock = stored.heightOfBlock
        oldestHeight = { blocks.lowest }
        transactionPlace = { id in
            // A client that hears of the end asks for a balance next, so the state must be there.
            guard let found = blocks.transaction(id), found.height <= state().height else {
                return nil
            }
            return TransactionPlace(height: found.height, index: found.index)
        }
        laneSigner = { blocks.signer(of: $0) }
        history = { HistoryPlaces(AccountIndex(blocks), $0) }
        uptimes = { blocks.uptimes(of: $0, in: $1) }
        keptUptimes = { blocks.keptUptimes }
        blockProof = { blocks.proof(of: $0) }
        finalState = { height throws(StateAbsence) in
            try stored.finalState(at: height, over: state())
        }
        epochProofs = { epoch, limit throws(EpochProofAbsence) in
            try stored.epochProofs(from: epoch, limit: limit, over: state())
        }

        let store = GovernanceArchive(blocks)
        archive.proposal = { store.proposal($0) }
        archive.ballots = { store.ballots(of: $0, after: $1, limit: $2) }
        archive.ballot = { store.ballot(of: $1, on: $0) }
        archive.comment = { store.comment($1, on: $0) }
        archive.revision = { store.revision($1, of: $0) }
        let motions = MotionArchive(blocks)
        archive.motion = { motions.motion($0, withContent: $1) }
        archive.motions = { motions.motions(of: $0, before: $1, limit: $2) }
        archive.executedMotions = { motions.motions(executedBy: $0) }

        let journal = Journal(blocks)
        books.movements = { journal.movements(at: $0) }
        books.statement = { try StatementBuilder($0, blocks, over: state()).page() }
        books.balances = { try journal.balances(at: $0, after: $1, limit: $2, over: state()) }
        books.funding = { journal.proposal(funding: $0) }
        books.treasuryDays = { journal.treasuryDays(of: $0, before: $1, limit: $2) }
    }

    /// Adds to the archive's records what only the document shelf knows.
    mutating func connect(_ shelf: DocumentShelf) {
        archive.proposal = { [stored = archive.proposal] id in
            guard var record = stored(id) else { return nil }
            if record.documents.contains(where: { shelf.entry($0.chunkSet)?.isComplete != true }) {
                record.status.missing.append(.documents)
            }
            return record
        }
        archive.hiddenTexts = { shelf.blocked() }
    }
}

extension HistoryPlaces {
    fileprivate init(_ index: AccountIndex<NodeTables>, _ question: HistoryQuestion) {
        // The lister may get further while the page is made, and the page lacks what it adds.
        let completeFrom = index.completeFrom ?? Height(1)
        let page = index.places(
            of: question.account, with: question.activity,
            before: question.before.map { .init(height: $0.height, position: $0.position) },
            limit: question.limit)
        self.init(
            page.found.map { Cursor(height: $0.height, position: $0.position) },
            next: page.next.map { Cursor(height: $0.height, position: $0.position) },
            completeFrom: completeFrom)
    }
}
