import Chain
import Codec
import Cryptography
import StateTree

/// Chooses and executes the transactions of a leader's block. This is policy, not consensus.
///
/// Candidates are taken in order, best price first. If they may not all fit, urgent transactions go
/// first, in up to a tenth of the block.
struct BlockFiller {
    private struct Lane: QuicklyHashable {
        let sender: Address
        let number: UInt16

        var quickHash: QuickHash { sender.words.quickHash(with: UInt64(number)) }
    }

    static let reservedParts = 10
    /// Urgent transactions that fail pay nothing, so the work on each queue is bounded.
    private static let urgentAttemptsMax = 512
    /// A slow leader may run out of time after this many transactions.
    private static let assuredAttempts = 32

    private(set) var run: BlockRun
    private(set) var included: [Verified<SignedTransaction>] = []
    private(set) var dropped: [BuiltBody.Dropped] = []
    private(set) var violations: [BrokenInvariant] = []
    private var bytes = 0
    private let bytesMax: Int

    init(_ run: BlockRun, bytesMax: Int) {
        self.run = run
        self.bytesMax = bytesMax
    }

    /// A transaction without room is skipped with the rest of its lane, and holds up nobody else.
    ///
    /// - Parameter isFirstOverdue: whether the first candidate precedes even urgent ones.
    /// - Parameter ballots: the candidates in the mempool's reserve, most voting power first.
    mutating func fill(
        from candidates: [Verified<SignedTransaction>], isFirstOverdue: Bool, ballots: [Digest],
        shouldStop: () -> Bool
    ) {
        var candidates = candidates
        if isFirstOverdue, !candidates.isEmpty { take(candidates.removeFirst()) }
        let failures =
            candidates.count <= Self.assuredAttempts && hasRoom(forAll: candidates)
            ? [:]
            : takeUrgent(from: [Self.select(ballots, of: candidates), candidates], shouldStop)
        let urgent = Set(included.map(\.value.id))
        var skipped: Set<Lane> = []
        for candidate in candidates where !urgent.contains(candidate.value.id) {
            let transaction = candidate.value.transaction
            let lane = Lane(sender: transaction.sender, number: transaction.lane)
            guard !skipped.contains(lane), hasRoom(for: candidate.value) else {
                skipped.insert(lane)
                // Otherwise it would use up an attempt in every block.
                if let failure = failures[candidate.value.id] { drop(candidate, failure) }
                continue
            }
            guard !shouldStop() else { return }
            take(candidate)
        }
    }

    private static func select(_ ids: [Digest], of candidates: [Verified<SignedTransaction>])
        -> [Verified<SignedTransaction>]
    {
        guard !ids.isEmpty else { return [] }
        let wanted = Set(ids)
        var found: [Digest: Verified<SignedTransaction>] = [:]
        for candidate in candidates where wanted.contains(candidate.value.id) {
            found[candidate.value.id] = candidate
        }
        return ids.compactMap { found[$0] }
    }

    private mutating func take(_ candidate: Verified<SignedTransaction>) {
        do {
            try run.apply(candidate.value)
            include(candidate)
        } catch {
            drop(candidate, error)
        }
    }

    private func hasRoom(forAll candidates: [Verified<SignedTransaction>]) -> Bool {
        var (gas, bytes) = (UInt128(run.gasUsed), bytes)
        return candidates.allSatisfy {
            gas += UInt128($0.value.transaction.gasLimit)
            bytes += $0.value.encodedByteCount
            return gas <= run.context.gasLimit && bytes <= bytesMax
        }
    }

    private func hasRoom(for signed: SignedTransaction) -> Bool {
        // A gas limit that no block has room for does not wait: it is rejected.
        let hasGas =
            run.hasRoom(for: signed.transaction)
            || signed.transaction.gasLimit > run.context.gasLimit
        return hasGas && signed.encodedByteCount <= bytesMax - bytes
            && included.count < Limits.blockTransactionsMax
    }

    /// Only transactions that succeed use the reserved space: failures could be repeated forever.
    /// Each account gets one attempt per queue, and failures in one queue cost the next none.
    ///
    /// - Returns: why attempts failed, by transaction.
    private mutating func takeUrgent(
        from queues: [[Verified<SignedTransaction>]], _ shouldStop: () -> Bool
    ) -> [Digest: any Error] {
        let gasLimit = run.context.gasLimit
        let gasMax = min(gasLimit, run.gasUsed + gasLimit / UInt64(Self.reservedParts))
        let bytesMax = min(bytesMax, bytes + bytesMax / Self.reservedParts)
        var failures: [Digest: any Error] = [:]
        for queue in queues {
            var senders: Set<Address> = []
            var attemptedGas: UInt64 = 0
            for candidate in queue {
                let transaction = candidate.value.transaction
                guard transaction.gasLimit <= gasMax - run.gasUsed,
                    candidate.value.encodedByteCount <= bytesMax - bytes,
                    isUrgent(transaction), failures[candidate.value.id] == nil,
                    senders.insert(transaction.sender).inserted
                else { continue }
                guard senders.count <= Self.urgentAttemptsMax, attemptedGas < gasLimit / 2,
                    !shouldStop()
                else { break }
                var attempt = run
                do {
                    try attempt.apply(candidate.value)
                    attemptedGas += attempt.gasUsed - run.gasUsed
                    if let failure = attempt.failure { throw failure }
                    run = attempt
                    include(candidate)
                } catch {
                    failures[candidate.value.id] = error
                }
            }
        }
        return failures
    }

    private func isUrgent(_ transaction: Transaction) -> Bool {
        let sender = transaction.sender
        guard transaction.actions.count == 1, isUrgent(transaction.actions[0], from: sender) else {
            return false
        }
        let next = Lanes.nextSequence(
            of: sender, lane: transaction.lane, at: run.context.height, in: run.state)
        return transaction.sequence == next
    }

    /// Requiring stake makes it costly to use up the attempts with many accounts.
    private func isUrgent(_ action: Action, from sender: Address) -> Bool {
        if case .account(.stop) = action, let rights: Rights = run.state.read(.rights(sender)) {
            return rights.planned != nil || rights.agreed?.isStopped == false
        }
        if case .signPetition = action { return run.state.contains(.staking(.account(sender))) }
        return action.proposal(firstVotedOnBy: sender, in: run.state) != nil
    }

    private mutating func include(_ candidate: Verified<SignedTransaction>) {
        included.append(candidate)
        bytes += candidate.value.encodedByteCount
    }

    private mutating func drop(_ candidate: Verified<SignedTransaction>, _ error: any Error) {
        guard let rejection = error as? Rejection else {
            return violations.append(BrokenInvariant(error))
        }
        dropped.append(BuiltBody.Dropped(id: candidate.value.id, rejection: rejection))
    }
}
