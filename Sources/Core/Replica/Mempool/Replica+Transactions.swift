import Chain
import Consensus
import Cryptography
import OrderedCollections

/// Transactions that peers have not been told of.
struct Outbox: Sendable {
    /// How long transactions gather after a message. A full message or a proposal ends it early.
    static let pauseMilliseconds: UInt64 = 2

    var transactions: [SignedTransaction] = []
    var byteCount = 0
    var isTimerSet = false
    /// When the pause after the last message ends.
    var pauseEnd: Instant?
}

extension Replica {
    mutating func admit(
        _ transaction: Verified<SignedTransaction>, facts: AdmissionFacts, ticket: UInt64?,
        at now: Moment, into effects: inout [ReplicaEffect]
    ) {
        let id = transaction.value.id
        offer(transaction.value, at: now, into: &effects)
        let leads: Bool
        do throws(MempoolError) {
            leads = try mempool.admit(
                transaction, facts: facts, height: finalized.height, view: tenure.currentView)
        } catch {
            guard let ticket else { return }
            // Submitting the same transaction again is no mistake: its fate is asked for by its id.
            let effect: ReplicaEffect =
                error == .known
                ? .admitted(id, ticket: ticket) : .refused(id, error.refusal, ticket: ticket)
            effects.append(effect)
            return
        }
        if let ticket {
            effects.append(.admitted(id, ticket: ticket))
        }
        // What waits behind a gap is no work, and must cost none.
        if !tenure.isWorkPending, leads || followsUnfinalized(transaction.value) {
            isWorkStale = true
        }
        tell(transaction.value, source: facts.source, at: now, into: &effects)
    }

    func recheck(_ transactions: [SignedTransaction], into effects: inout [ReplicaEffect]) {
        if !transactions.isEmpty { effects.append(.recheck(transactions)) }
    }

    /// Whether the blocks above the last final one leave a lane where this transaction stands.
    private func followsUnfinalized(_ signed: SignedTransaction) -> Bool {
        let content = signed.transaction
        return tree.contains(
            LaneAdvance(
                sender: content.sender, lane: content.lane, nextSequence: content.sequence),
            to: tenure.engine.highestCertified, above: finalized.height)
    }

    /// A node passes a transaction on unless a validator has told it, and it is itself connected to
    /// all validators: then that one most likely is too. A peer without a seat has only a few.
    private mutating func tell(
        _ transaction: SignedTransaction, source: PublicKey?, at now: Moment,
        into effects: inout [ReplicaEffect]
    ) {
        let others = instance.validators.count - (roster.own == nil ? 0 : 1)
        let isFromValidator = source.flatMap { roster.seat(of: $0) } != nil
        guard !isFromValidator || connectedSeatCount < others else { return }
        guard !peers.isEmpty else { return }
        if outbox.byteCount + transaction.encodedByteCount
            > PeerMessage.transactionBatchBytesMax - 64
            || outbox.transactions.count >= PeerMessage.transactionBatchCountMax
        {
            flushGossip(at: now, into: &effects)
        }
        outbox.transactions.append(transaction)
        outbox.byteCount += transaction.encodedByteCount
        guard !outbox.isTimerSet else { return }
        outbox.isTimerSet = true
        // A timer that is due fires after the inputs that have come together with this one.
        effects.append(.setTimer(.gossip, max(now.monotonic, outbox.pauseEnd ?? now.monotonic)))
    }

    private var connectedSeatCount: Int {
        peers.keys.reduce(0) { $0 + (roster.seat(of: $1) == nil ? 0 : 1) }
    }

    mutating func flushGossip(at now: Moment, into effects: inout [ReplicaEffect]) {
        outbox.isTimerSet = false
        guard !outbox.transactions.isEmpty else { return }
        effects.append(.send(.transactions(outbox.transactions), to: .everyone(except: nil)))
        outbox = Outbox(pauseEnd: now.monotonic.advanced(byMilliseconds: Outbox.pauseMilliseconds))
    }
}
