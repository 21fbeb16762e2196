import API
import Chain
import Cryptography
import Terminal

// A node can keep a signature for a later sequence, so only proofs and the journal can raise it.
extension TransactionPlanner {
    /// How long a command waits for the pending transactions of another home.
    private static let waitMillisecondsMax: UInt64 = 10_000
    /// `tx wait` and `tx status` find an accepted transaction for this many later sequences.
    private static let sequencesKept: UInt64 = 64

    /// The sequence to sign. Waits for pending transactions that the journal does not have, because
    /// signing the proven sequence could replace one of them.
    ///
    /// - Parameter known: a sequence that this command has already proven, which saves a request.
    func sequence(of sender: Address, lane: UInt16, proven known: UInt64?) async throws -> UInt64 {
        if isUrgent { return try await provenLane(lane, of: sender).sequence }
        let wait = min(try options.timeoutMilliseconds(), Self.waitMillisecondsMax)
        let deadline = ContinuousClock.now + .milliseconds(wait)
        var known = known
        while true {
            let (next, pending) = try await queue(of: sender, lane: lane, proven: known)
            guard next < pending else { return next }
            if known == nil {
                guard ContinuousClock.now < deadline else {
                    guard options.sends else { return next }
                    throw CommandError(
                        "tx.queued",
                        "the node reports a pending transaction with sequence \(next), which this "
                            + "home directory did not send",
                        hint: "try again when it is final, or use another node", exit: .refused)
                }
                try await Task.sleep(for: .milliseconds(100))
            }
            known = nil
        }
    }

    /// The sequence after this home's pending transactions, and the one that the node proposes.
    package func queue(of sender: Address, lane: UInt16, proven known: UInt64?) async throws
        -> (next: UInt64, pending: UInt64)
    {
        // The node comes first, because a command records a transaction before it sends it.
        let proposed = try await proposedSequence(of: sender, lane: lane)
        let proven =
            if let known { known } else { try await provenLane(lane, of: sender).sequence }
        let own = try await recorded(of: sender, lane: lane, from: proven)
        var pending = proposed ?? proven
        // The node lists no lane whose first transaction still waits.
        while proposed == nil, let signed = own[pending],
            let status = try? await client.status(of: signed).unmarked(.checkedLocally).status,
            status != .unknown, status != .expired
        {
            pending = pending.advanced(clampingBy: 1)
        }
        return (
            JournalRule.sequence(proven: proven, recorded: Set(own.keys), pending: pending), pending
        )
    }

    /// A lane's next sequence, and the height at which it restarts, if it does.
    func provenLane(_ lane: UInt16, of sender: Address) async throws
        -> (sequence: UInt64, end: Height?)
    {
        guard lane != 0 else {
            return (try await client.get(Routes.account, chain.text(sender)).sequence.value, nil)
        }
        let live = try await liveLanes(of: sender).first { $0.lane == lane }
        return (live?.sequence.value ?? 0, live?.validUntil)
    }

    /// A lane's recorded transactions that can still execute, by sequence. Also deletes old
    /// accepted entries, which a script that never waits would otherwise accumulate.
    private func recorded(of sender: Address, lane: UInt16, from proven: UInt64) async throws
        -> [UInt64: SignedTransaction]
    {
        // `refuseRepeat` reports a damaged journal, except to a defensive transaction.
        guard let entries = try? journal.entries(of: sender, on: chain), !entries.isEmpty else {
            return [:]
        }
        let height = try await client.reachedHeight()
        var own: [UInt64: SignedTransaction] = [:]
        for entry in entries {
            let old = entry.transaction
            let isOld =
                old.lane == lane && old.sequence.advanced(clampingBy: Self.sequencesKept) < proven
            if entry.state == .accepted, isOld || old.validUntil < height {
                journal.remove(entry.signed.id)
            } else if entry.state != .refused, old.lane == lane, old.sequence >= proven,
                old.validUntil > height
            {
                own[old.sequence] = entry.signed
            }
        }
        return own
    }

    private func proposedSequence(of sender: Address, lane: UInt16) async throws -> UInt64? {
        let account = chain.text(sender)
        guard lane == 0 else {
            return try await client.unverifiedList(Routes.lanes, account, limit: Limits.allLanesMax)
                .unmarked(.checkedLocally).first { $0.lane == lane }?.pendingSequence.value
        }
        return try await client.unverified(Routes.account, account).unmarked(.checkedLocally)
            .pendingSequence.value
    }
}
