import API
import AlthingClient
import Chain
import Cryptography
import Terminal

extension TransactionPlanner {
    var journal: TransactionJournal { TransactionJournal(home: options.client.home) }

    /// Throws if a transaction repeats an unsettled one or follows a refused one, and forgets those
    /// that are settled.
    func refuseRepeat(_ new: Transaction) async throws {
        // A replacement takes the earlier one's sequence, so at most one of them executes.
        guard cancelled == nil, !isUrgent, !new.isDefensive else { return }
        for entry in try journal.entries(of: new.sender, on: chain) {
            let old = entry.transaction
            if JournalRule.isRepeat(new, of: old) {
                try await settle(entry, isIdentical: true)
            } else if entry.state == .refused, !old.isDefensive, new.mustAwait(refused: old) {
                // Soon after its expiry, no node can prove the outcome in another lane.
                if old.lane != 0, try await client.reachedHeight() >= old.validUntil { continue }
                try await settle(entry, isIdentical: false)
            }
        }
    }

    /// - Throws: `tx.unsettled`, unless the entry is proven to be harmless.
    private func settle(_ entry: TransactionJournal.Entry, isIdentical: Bool) async throws {
        let (hash, old) = (entry.signed.id, entry.transaction)
        if entry.state == .accepted, try await isClosed(old) { return journal.remove(hash) }
        var status: TransactionStatusJSON?
        do {
            status = try await client.status(of: entry.signed).unmarked(.checkedLocally).value
        } catch let error as CommandError where !error.isOutage {}
        if let status, [.failed, .expired, .replaced].contains(status.status),
            status.mayRevive != true, try await client.isRuledOut(old, status, chain)
        {
            return journal.remove(hash)
        }
        func unsettled(_ state: String, _ advice: String) -> CommandError {
            CommandError(
                "tx.unsettled",
                "the \(isIdentical ? "identical" : "refused") transaction \(hash) \(state)",
                hint: "nothing was sent. " + advice
                    + (entry.state == .refused
                        ? "" : "\nTo send another on purpose, pass a different --memo."),
                exit: .refused)
        }
        let wait = NextCommand.text(["tx", "wait", hash.hex])
        // A success keeps refusing: a retry loop must not pay again, or count it as its own.
        if let status, status.status == .succeeded,
            try await client.hasSucceeded(old, status, chain)
        {
            throw unsettled("has already succeeded", "To settle it: \(wait)")
        }
        guard try await !isClosed(old) else {
            throw unsettled(
                "can no longer execute, but this node does not prove whether it did",
                "To settle it with an archive node: \(wait)\nOr check your records, and delete "
                    + journal.path(hash, entry.state))
        }
        throw unsettled(
            "is not settled yet",
            "To complete it: \(wait)\nTo cancel it: "
                + NextCommand.text(["tx", "cancel", hash.hex]))
    }

    private func isClosed(_ old: Transaction) async throws -> Bool {
        let lane = try await provenLane(old.lane, of: old.sender)
        return JournalRule.isClosed(
            old, proven: lane.sequence, laneEnd: lane.end, at: try await client.reachedHeight())
    }
}
