import API
import Chain
import Cryptography
import Ledger
import Metering
import StateQueries
import StateTree

// A transaction is reported as not executed only if the node's data rules execution out, because a
// user who reads that will pay again.
extension TransactionRoutes {
    private typealias Answer = TransactionStatusJSON

    /// History entries that one request searches.
    private static let searchedMax = 1_000

    func addTransactionStatusRoutes(to table: inout RouteTable) {
        table.answer(Routes.transactionStatus) { _, context in
            await status(ofHash: try context.path.digest("hash"))
        }
        table.answer(Routes.statusOfCopies) { request, context in
            let signed = try await readTransaction(request, context)
            if let answer = await result(of: signed.id) { return answer }
            return await status(ofCopies: signed)
        }
    }

    private func result(of hash: Digest) async -> Answer? {
        guard let place = await node.transactionPlace(hash) else { return nil }
        return await finalizedBlock(place.height)?.receipts.dropFirst(place.index).first
            .map { Answer($0) }
    }

    private func status(ofHash hash: Digest) async -> Answer {
        // The blocks come last, because a transaction moves there from the mempool.
        let (pending, departure) = (await node.pending(hash), await node.departure(hash))
        if let answer = await result(of: hash) { return answer }
        guard pending == nil else { return Answer(.pending) }
        guard let departure else { return Answer(.unknown) }
        let reason = ReasonJSON(departure.reason, node.chain, await queries.dates())
        guard departure.code == ProblemKind.transactionSuperseded.code else {
            // After a key change, a copy with other signatures may still have been executed.
            let isExpired = departure.code == ProblemKind.transactionExpired.code
            return Answer(
                departure.mayBeCuredByWaiting ? .pending : isExpired ? .expired : .unknown,
                note: reason.message)
        }
        let facts: [String: FactJSON]? = reason.facts
        return Answer(.replaced, hash: facts?["other"].flatMap { Digest(hex: $0.value) })
    }

    private func status(ofCopies signed: SignedTransaction) async -> Answer {
        let transaction = signed.transaction
        let (sender, lane) = (transaction.sender, transaction.lane)
        let pooled = await node.nextSequence(sender, lane) ?? 0
        let head = await node.status()
        let state = await node.state()
        // Once the height has expired, the lane may have been forgotten and restarted at 0.
        let isLate = await node.status().height >= transaction.validUntil
        let isLaneIntact = lane == 0 || !isLate
        let isExpired =
            head.height >= transaction.validUntil
            || transaction.expiresAt.map { $0 < head.timestamp } == true
        let height = head.height.advanced(by: 1)
        let next = Queries.nextSequence(of: sender, lane: lane, at: height, over: state)
        if isLaneIntact, next <= transaction.sequence {
            guard !isExpired else { return Answer(.expired) }
            guard pooled <= transaction.sequence else { return Answer(.pending) }
            let isQueued = max(next, pooled) < transaction.sequence
            let isPending = await node.pending(signed.id) != nil
            return Answer(isPending ? .pending : .unknown, unused: !isPending, queued: isQueued)
        }
        let (found, rival, isComplete) = await search(for: transaction)
        if let found { return Answer(found) }
        guard let rival, isLaneIntact || isComplete else {
            return Answer(isExpired && isComplete ? .expired : .unknown)
        }
        let mayRevive = Queries.liveLanes(of: sender, at: height, over: state)
            .contains { $0.number == lane && $0.validUntil < transaction.validUntil }
        guard mayRevive, !isExpired else { return Answer(.replaced, hash: rival) }
        var answer = Answer(
            .replaced, hash: rival,
            note: "It becomes valid again when its lane expires, unless you cancel it.")
        answer.mayRevive = true
        return answer
    }

    /// An entry of the history costs its whole block, which may have thousands of transactions.
    private static let searchWorkMax = 1_000 * Work.request.nanoseconds

    /// Searches the sender's history by content: the hash depends on who signed.
    ///
    /// - Returns: a copy's receipt, the latest other transaction with the same sequence, and
    ///   whether every block that could contain a copy was searched.
    private func search(
        for wanted: Transaction
    ) async -> (found: Receipt?, rival: Digest?, isComplete: Bool) {
        let lifetime = wanted.lane == 0 ? .max : Limits.laneValidityHeightsMax(.newest)
        let first = max(wanted.validUntil.lowered(by: lifetime), Height(1))
        let history = await node.history(
            HistoryQuestion(
                account: wanted.sender, activity: nil, before: Cursor(endOf: wanted.validUntil),
                limit: Self.searchedMax))
        var (rival, block, items) = (Digest?.none, FinalizedBlock?.none, [BlockItem]())
        for place in history.places where place.height >= first {
            if block?.height != place.height {
                guard WorkMeter.current?.nanoseconds ?? 0 < Self.searchWorkMax else {
                    return (nil, rival, false)
                }
                block = await finalizedBlock(place.height)
                items = block?.items ?? []
            }
            guard let entry = block?.entry(at: place, among: items) else {
                return (nil, rival, false)
            }
            guard let other = entry.transaction,
                (other.sender, other.lane, other.sequence) == (
                    wanted.sender, wanted.lane, wanted.sequence
                )
            else { continue }
            guard other != wanted else { return (entry.receipt, nil, true) }
            rival = rival ?? entry.receipt.transactionID
        }
        let oldest = max(history.completeFrom, await node.oldestHeight())
        return (nil, rival, oldest <= first && history.next.map { $0.height < first } != false)
    }
}

extension TransactionStatusJSON {
    fileprivate init(_ receipt: Receipt) {
        self.init(receipt.status.isOK ? .succeeded : .failed, hash: receipt.transactionID)
    }
}
