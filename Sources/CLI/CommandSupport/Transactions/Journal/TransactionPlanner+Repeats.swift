import API
import Chain
import Cryptography
import Terminal

extension TransactionPlanner {
    var journal: TransactionJournal { TransactionJournal(home: options.client.home) }

    /// Throws if an identical transaction is unsettled, and forgets those that are settled.
    func refuseRepeat(_ new: Transaction) async throws {
        // A replacement takes the earlier one's sequence, so at most one of them executes.
        guard cancelled == nil, !isUrgent, !new.isDefensive else { return }
        for entry in try journal.entries(of: new.sender, on: chain)
        where JournalRule.isRepeat(new, of: entry.transaction) {
            let (hash, old) = (entry.signed.id, entry.transaction)
            if entry.state == .accepted, try await isClosed(old) {
                journal.remove(hash)
                continue
            }
            let status = try? await client.status(of: entry.signed).unmarked(.checkedLocally).value
            if let status, [.failed, .expired, .replaced].contains(status.status),
                status.mayRevive != true, try await client.isRuledOut(old, status, chain)
            {
                journal.remove(hash)
                continue
            }
            // A success keeps refusing: a retry loop must not pay again, or count it as its own.
            if let status, status.status == .succeeded,
                try await client.hasSucceeded(old, status, chain)
            {
                throw CommandError(
                    "tx.unsettled", "the identical transaction \(hash) has already succeeded",
                    hint: "nothing was sent. To send another on purpose, pass a different --memo, "
                        + "or first run: " + NextCommand.text(["tx", "wait", hash.hex]),
                    exit: .refused)
            }
            throw CommandError(
                "tx.unsettled", "the identical transaction \(hash) is not settled yet",
                hint: "nothing was sent. To complete it: "
                    + NextCommand.text(["tx", "wait", hash.hex])
                    + "\nTo cancel it: " + NextCommand.text(["tx", "cancel", hash.hex])
                    + "\nTo send another on purpose, pass a different --memo.", exit: .refused)
        }
    }

    private func isClosed(_ old: Transaction) async throws -> Bool {
        let lane = try await provenLane(old.lane, of: old.sender)
        return JournalRule.isClosed(
            old, proven: lane.sequence, laneEnd: lane.end, at: try await client.reachedHeight())
    }
}
