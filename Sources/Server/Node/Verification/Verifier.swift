import Chain
import Codec
import Consensus
import Cryptography
import Dispatch
import Foundation
import Host
import Ledger
import Logging
import Networking
import Replica
import Storage
import Synchronization

/// The door: decodes, checks and verifies what comes from outside, on many cores, before the core
/// sees it. What is urgent (votes, certificates, proposals) goes before transactions.
/// A few brief checks the loop does itself.
final class Verifier: Sendable {
    /// How many transactions one job checks; the jobs of a batch run side by side.
    private static let chunk = 64
    /// How many such jobs of a block each core does before the cores are dealt anew.
    private static let chunksOfRound = 16
    private static let briefBodyBytesMax = 2_048
    private static let coreCount = ProcessInfo.processInfo.activeProcessorCount

    private let genesisHash: Digest
    private let view: StateView
    private let cache: SignatureCache
    private let keys = KnownKeys()
    /// For votes and certificates, here and where blocks name votes.
    let signatures: SignatureCheck
    let violations: ViolationLog
    private let loop: Mailbox<LoopInput>
    private let budget = Mutex(RefusalBudget())
    /// Whether the ledger is executing the blocks of a range.
    let isLedgerReplaying = Atomic(false)
    private let isRechecking = Atomic(false)
    private let urgent = DispatchQueue(
        label: "althing.verify.urgent", qos: .userInitiated, attributes: .concurrent)
    private let bulk = DispatchQueue(
        label: "althing.verify.bulk", qos: .utility, attributes: .concurrent)
    private let admissions: WorkQueue

    init(
        genesisHash: Digest, view: StateView, cache: SignatureCache = SignatureCache(),
        loop: Mailbox<LoopInput>, logger: Logger
    ) {
        violations = ViolationLog(logger)
        self.genesisHash = genesisHash
        self.view = view
        self.cache = cache
        signatures = KnownSignatures(keys: keys).check
        self.loop = loop
        // From four cores on, half of them stay for agreement, however many transactions come.
        admissions = WorkQueue(on: bulk, workersMax: max(2, Verifier.coreCount / 2))
    }

    /// - Parameters:
    ///   - credit: the room in the peer's inbox, held until the loop has the result.
    ///   - allowance: how many more brief jobs the caller's own thread will do.
    func verify(
        _ job: VerificationJob, in instance: Instance, from peer: Peer, credit: InboxCredit?,
        allowance: inout Int
    ) {
        if case .transactions(let transactions) = job {
            check(transactions, source: peer.key, tickets: nil, credit: credit)
            return
        }
        let work: @Sendable () -> Void = { [self] in
            do throws(VerificationError) {
                let message = try Door.verified(
                    job, in: instance, genesisHash: genesisHash, signatures: signatures)
                verifyTransactions(in: message)
                loop.send(
                    .replica(
                        .verified(message, instance: instance.id, from: peer), credit: credit))
            } catch {
                loop.send(
                    .replica(.verificationFailed(error, instance: instance.id, from: peer)))
            }
        }
        guard allowance > 0, Verifier.isBrief(job) else { return urgent.async(execute: work) }
        allowance -= 1
        work()
    }

    /// Whether waking another thread for the job, and being woken by it, would take longer than the
    /// job. Only validators cause such jobs.
    private static func isBrief(_ job: VerificationJob) -> Bool {
        switch job {
        case .vote: return true
        case .proposal(let proposal):
            return proposal.justification.isEmpty && proposal.body.count <= briefBodyBytesMax
        case .certificates, .block, .range, .evidence, .blockTransactions, .transactions:
            return false
        }
    }

    /// Blocks are executed next: their transactions' signatures are checked while they arrive.
    private func verifyTransactions(in message: VerifiedMessage) {
        switch message {
        case .proposal(_, let block, _):
            if let block { verifySignatures(of: block.body.transactions) }
        case .block(let block):
            verifySignatures(of: block.body.transactions)
        case .range(let blocks, _):
            verifySignatures(of: blocks.flatMap { $0.body.transactions })
        case .blockTransactions(let response):
            verifySignatures(of: response.transactions)
        // What it names was verified on its way into the pool.
        case .compactProposal, .vote, .certificates, .evidence: return
        }
    }

    // MARK: Transactions

    /// Puts the signatures of a block's transactions that are not known yet into the cache; one
    /// that is wrong stays out, and the executor finds it.
    private func verifySignatures(of transactions: [SignedTransaction]) {
        let unknown = transactions.indices.filter { !cache.contains(transactions[$0].id) }
        guard !unknown.isEmpty else { return }
        // A key's table is fetched from memory once for all of its signatures.
        let chunks = unknown.map { transactions[$0].transaction.sender.words.w0 }.sortedIndices()
            .chunks(of: Verifier.chunk)
        for round in chunks.chunks(of: Verifier.chunksOfRound * Verifier.coreCount) {
            // The ledger has one thread. If it shared its core now, it would work alone in the end.
            let spared = isLedgerReplaying.load(ordering: .relaxed) ? 1 : 0
            let workerCount = min(max(1, Verifier.coreCount - spared), round.count)
            let next = Atomic(0)
            DispatchQueue.concurrentPerform(iterations: workerCount) { _ in
                while case let index = next.add(1, ordering: .relaxed).oldValue, index < round.count
                {
                    _ = verified(round[index].map { transactions[unknown[$0]] })
                }
            }
        }
    }

    /// The transaction with its signatures checked, from the cache if they were before.
    func verifiedTransaction(_ transaction: SignedTransaction) -> Verified<SignedTransaction>? {
        cache.contains(transaction.id) ? .restored(transaction) : verified([transaction])[0]
    }

    /// The same for many, which is faster. One that is among them several times is checked once.
    private func verified(_ transactions: [SignedTransaction]) -> [Verified<SignedTransaction>?] {
        var places = [Digest: Int](minimumCapacity: transactions.count)
        let isKnown = cache.contains(each: transactions.map(\.id))
        var unknown: [SignedTransaction] = []
        unknown.reserveCapacity(transactions.count)
        for (transaction, isKnown) in zip(transactions, isKnown)
        where !isKnown && places[transaction.id] == nil {
            places[transaction.id] = unknown.count
            unknown.append(transaction)
        }
        let results = Verified.each(of: unknown, genesisHash: genesisHash, areValid: keys.areValid)
        cache.insert(contentsOf: results.compactMap { $0?.value.id })
        guard unknown.count < transactions.count else { return results }
        return transactions.map { transaction in
            if let place = places[transaction.id] { results[place] } else { .restored(transaction) }
        }
    }

    /// Checks transactions on their way into the mempool: against the state first, the signatures
    /// last, because they cost most.
    ///
    /// - Parameter tickets: one for each transaction, if somebody waits.
    func check(
        _ transactions: [SignedTransaction], source: PublicKey?, tickets: TicketBatch?,
        credit: InboxCredit?
    ) {
        let chunks = Array(transactions.enumerated()).chunks(of: Verifier.chunk)
        for chunk in chunks {
            admissions.add { [self] in
                checkChunk(chunk, source: source, tickets: tickets, credit: credit)
            }
        }
    }

    private func checkChunk(
        _ chunk: [(offset: Int, element: SignedTransaction)], source: PublicKey?,
        tickets: TicketBatch?, credit: InboxCredit?
    ) {
        if let source {
            let now = MonotonicClock.now()
            guard budget.withLock({ $0.admits(chunk.count, of: source, at: now) }) else { return }
        }
        let current = view.current
        let height = current.head.height.advanced(by: 1)
        var admitted: [(index: Int, transaction: SignedTransaction, next: UInt64)] = []
        for (index, transaction) in chunk {
            guard !violations.isBanned(transaction.id) else {
                tickets?.resolve(at: index, BrokenInvariant.refusal)
                continue
            }
            do {
                let next = try Ledger.admit(
                    transaction, at: height, time: current.head.timestamp, over: current.snapshot,
                    rules: current.rules)
                admitted.append((index, transaction, next))
            } catch let rejection as Rejection {
                tickets?.resolve(at: index, Refusal(rejection))
            } catch {
                violations.record(BrokenInvariant(error), during: .admission)
                tickets?.resolve(at: index, BrokenInvariant.refusal)
            }
        }
        var refusedCount = chunk.count - admitted.count
        var inputs: [LoopInput] = []
        inputs.reserveCapacity(admitted.count)
        var isForgeryReported = false
        for ((index, _, next), verified) in zip(admitted, verified(admitted.map { $0.transaction }))
        {
            guard let verified else {
                // An honest node passes on only what it has verified itself.
                if let source, !isForgeryReported {
                    isForgeryReported = true
                    inputs.append(.replica(.forgedTransaction(from: Peer(key: source))))
                }
                refusedCount += 1
                tickets?.resolve(at: index, Refusal(Rejection.badSignature))
                continue
            }
            let content = verified.value.transaction
            Ledger.prefetch(content, over: current.snapshot)
            let facts = AdmissionFacts(
                verified.value, nextSequence: next, source: source, current.rules,
                over: current.snapshot)
            inputs.append(
                .replica(
                    .transaction(verified, facts, ticket: tickets?.ticket(at: index)),
                    credit: credit))
        }
        if let source, refusedCount > 0 { note(refused: refusedCount, of: source) }
        loop.send(contentsOf: inputs)
    }

    /// Asks the state about transactions that wait. One such job runs at a time, and what comes
    /// meanwhile is left out: the pool asks again.
    func recheck(_ transactions: [SignedTransaction]) {
        guard !isRechecking.exchange(true, ordering: .acquiring) else { return }
        bulk.async { [self] in
            let current = view.current
            let inputs = transactions.compactMap { transaction -> LoopInput? in
                do {
                    try Ledger.admit(
                        transaction, at: current.head.height.advanced(by: 1),
                        time: current.head.timestamp, over: current.snapshot, rules: current.rules)
                    return nil
                } catch let rejection as Rejection {
                    return .replica(.unfit(transaction.id, rejection))
                } catch {
                    violations.record(BrokenInvariant(error), during: .admission)
                    return nil
                }
            }
            isRechecking.store(false, ordering: .releasing)
            loop.send(contentsOf: inputs)
        }
    }

    /// What became of transactions that a peer sent.
    func note(refused: Int = 0, taken: Int = 0, of peer: PublicKey) {
        let now = MonotonicClock.now()
        budget.withLock { $0.note(refused: refused, taken: taken, of: peer, at: now) }
    }

    /// Transactions of peers that were dropped unread, as too many of theirs were refused.
    var droppedCount: UInt64 { budget.withLock { $0.droppedCount } }
}

extension Array {
    /// The elements in order, at most `size` at a time.
    func chunks(of size: Int) -> [[Element]] {
        stride(from: 0, to: count, by: size).map {
            Array(self[$0..<Swift.min($0 + size, count)])
        }
    }
}
