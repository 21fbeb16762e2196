import Chain
import Cryptography

/// The transactions that a client has sent, until their outcomes are proven to its caller.
///
/// A node can keep a signature and submit it later. So a new transaction takes the proven sequence
/// or follows recorded ones, and never repeats a recorded one in a way that lets both execute.
struct SentTransactions: Sendable {
    private struct Entry: Sendable {
        let signed: SignedTransaction
        /// False if its last submission failed, because a successor could then wait in vain.
        var holdsSequence: Bool
    }

    private struct LaneID: Hashable, Sendable {
        let sender: Address
        let number: UInt16

        init(_ transaction: Transaction) {
            (sender, number) = (transaction.sender, transaction.lane)
        }
    }

    private struct Position: Hashable, Sendable {
        let lane: LaneID
        var sequence: UInt64

        init(_ transaction: Transaction) {
            (lane, sequence) = (LaneID(transaction), transaction.sequence)
        }
    }

    private var entries: [Position: [Entry]] = [:]
    private var positions: [Transaction.Purpose: Set<Position>] = [:]
    /// Their senders may correct these, so another transaction can only replace them.
    private var refused: [SignedTransaction] = []
    /// Each lane's newest proven use, which may be later than a concurrent task's account proof.
    private var lastUses: [LaneID: (height: Height, sequence: UInt64)] = [:]

    /// By lane and sequence, which is the order for resubmitting them.
    var unsettled: [SignedTransaction] {
        entries.sorted {
            ($0.key.lane.number, $0.key.sequence) < ($1.key.lane.number, $1.key.sequence)
        }.flatMap { $0.value.map(\.signed) }
    }

    /// The recorded transactions with this one's purpose, sequence and expiry height.
    func copies(of transaction: Transaction) -> [SignedTransaction] {
        entries[Position(transaction), default: []].map(\.signed)
            .filter { $0.transaction.isCopy(of: transaction) }
    }

    /// Gives a draft its sequence, without reserving it.
    ///
    /// - Throws: `unsettled` if both the draft and a recorded transaction could take effect.
    func sequenced(_ draft: Transaction, after account: ProvenAccount) throws(NodeClientError)
        -> Transaction
    {
        let purpose = draft.purpose
        var position = Position(draft)
        position.sequence = account.nextSequence(inLane: draft.lane)
        if let use = lastUses[position.lane], use.height > account.header.height {
            position.sequence = use.sequence + 1
        }
        while entries[position, default: []].contains(where: {
            let earlier = $0.signed.transaction
            return $0.holdsSequence && !account.isPastExpiry(of: earlier)
                && earlier.purpose != purpose
        }) {
            position.sequence += 1
        }
        var transaction = draft
        transaction.sequence = position.sequence
        // Repeating a defence is harmless, and its outcome may be impossible to prove.
        guard !draft.defendsAccount else { return transaction }

        if let earlier = refused.first(where: {
            transaction.mustAwait(refused: $0.transaction) && !$0.transaction.defendsAccount
                && !account.rulesOut($0.transaction)
                // After its expiry, no account proof shows the outcome in another lane.
                && ($0.transaction.lane == 0 || !account.isPastExpiry(of: $0.transaction))
        }) {
            throw .unsettled(earlier)
        }
        let twins = positions[purpose, default: []].flatMap { entries[$0, default: []] }.filter {
            $0.signed.transaction.purpose == purpose && !account.rulesOut($0.signed.transaction)
        }
        // After a failed submission, a copy is safe: at most one of the two executes.
        if let first = twins.first { transaction.validUntil = first.signed.transaction.validUntil }
        for twin in twins {
            let earlier = twin.signed.transaction
            guard !twin.holdsSequence, earlier.isCopy(of: transaction),
                !account.isPastExpiry(of: earlier)
            else { throw .unsettled(twin.signed) }
        }
        return transaction
    }

    /// Call this before the signature leaves the client.
    mutating func record(_ signed: SignedTransaction) {
        let position = Position(signed.transaction)
        entries[position, default: []].removeAll { $0.signed.id == signed.id }
        entries[position, default: []].append(Entry(signed: signed, holdsSequence: true))
        positions[signed.transaction.purpose, default: []].insert(position)
    }

    /// Lets the next transaction use this one's sequence. This one stays unsettled.
    mutating func releaseSequence(of signed: SignedTransaction, isRefused: Bool = false) {
        let position = Position(signed.transaction)
        guard let index = entries[position]?.firstIndex(where: { $0.signed.id == signed.id })
        else { return }
        entries[position]?[index].holdsSequence = false
        if isRefused { refused = refused.filter { $0.id != signed.id } + [signed] }
    }

    /// Forgets a transaction whose proven outcome the caller is about to receive.
    ///
    /// - Parameter receipt: of the transaction that used its sequence, if any.
    mutating func settle(_ transaction: Transaction, by receipt: VerifiedReceipt?) {
        let position = Position(transaction)
        guard let before = entries[position] else { return }
        if let height = receipt?.header.height {
            let use = (height: height, sequence: position.sequence)
            if lastUses[position.lane].map({ $0 < use }) ?? true { lastUses[position.lane] = use }
        }
        let kept = before.filter {
            let other = $0.signed.transaction
            return !other.isCopy(of: transaction) && receipt?.rulesOut(other) != true
        }
        entries[position] = kept.isEmpty ? nil : kept
        refused.removeAll { signed in
            Position(signed.transaction) == position && !kept.contains { $0.signed.id == signed.id }
        }
        let keptPurposes = kept.map(\.signed.transaction.purpose)
        for purpose in before.map(\.signed.transaction.purpose) {
            if !keptPurposes.contains(purpose) { positions[purpose]?.remove(position) }
            if positions[purpose]?.isEmpty == true { positions[purpose] = nil }
        }
    }
}
