import API
import Chain
import Codec
import Cryptography
import HTTPTypes
import HummingbirdCore
import Ledger
import Metering
import NIOCore
import StateQueries

/// Builds, simulates, submits and tracks transactions.
struct TransactionRoutes: RouteGroup {
    let sources: RouteSources
    let gate: Gate
    let gas: GasRoute

    func addRoutes(to table: inout RouteTable) {
        addTransactionStatusRoutes(to: &table)
        addBuildRoute(to: &table)
        addMotionDryRunRoutes(to: &table)
        table.respond(Routes.submit) { request, context in
            try await submit(request, context)
        }
        table.respond(Routes.submitBatch) { request, context in
            try await submitBatch(request, context)
        }
        table.answer(Routes.simulate) { request, context in
            let transaction = try await readTransaction(request, context)
            let answer = await simulate(transaction)
            var json = SimulationJSON(
                answer, isSigned: !transaction.signatures.isEmpty,
                objection: await objection(to: transaction, answer), node.chain,
                await queries.dates())
            json.warnings = await Warnings(sources: sources).warnings(
                about: transaction.transaction, answer)
            json.congestion = await gas.congestionPrice().map { GasPriceJSON($0) }
            return json
        }
        table.respond(Routes.transaction) { request, context in
            try await transaction(request, context)
        }
    }

    // MARK: Reading

    private func transaction(_ request: Request, _ context: APIContext) async throws -> Response {
        let hash = try context.path.digest("hash")
        if let found = await finalTransaction(hash) {
            return request.answer(found, keeping: await keeping(of: hash))
        }
        if let pending = await node.pending(hash) {
            return jsonResponse(
                TransactionJSON(pending, nil, at: nil, node.chain, await queries.dates()))
        }
        let departure = await node.departure(hash)
        // Its block may have been written between the first question and the second.
        if let found = await finalTransaction(hash) {
            return request.answer(found, keeping: await keeping(of: hash))
        }
        if let departure { throw Problem(departure: departure, node.chain, await queries.dates()) }
        let oldest = await node.oldestHeight()
        let isPruned = oldest > Height(1)
        let older = "It may be in a pruned block before \(oldest); try an archive node. Or it"
        throw Problem(
            .transactionNotFound, "Transaction not found on this node.",
            hint: (isPruned ? older : "It")
                + " may not have reached this node. Resubmitting the same transaction is safe, "
                + "but a new one could pay twice.",
            details: isPruned ? ["oldestHeight": oldest.description] : [:])
    }

    /// Deadlines that a transaction told of move with the chain until its epoch has ended.
    private func keeping(of hash: Digest) async -> Keeping {
        guard let place = await node.transactionPlace(hash),
            let epoch = await node.blockHead(place.height)?.header.epoch,
            ChainTime.stood(atEndOf: epoch, over: await node.state()) != nil
        else { return .whileUnchanged }
        return .forever
    }

    private func finalTransaction(_ hash: Digest) async -> TransactionJSON? {
        guard let place = await node.transactionPlace(hash),
            let block = await finalizedBlock(place.height),
            block.receipts.indices.contains(place.index)
        else { return nil }
        return TransactionJSON(
            block.block.body.transactions[place.index], block.receipts[place.index], at: place,
            node.chain, await dates(of: block))
    }

    // MARK: One transaction

    private func submit(_ request: Request, _ context: APIContext) async throws -> Response {
        let query = request.query
        let isWaiting = try waits(query)
        let timeout = try query.number(
            "timeout", max: RequestLimits.waitMillisecondsMax,
            standard: RequestLimits.waitMillisecondsStandard)
        let transaction = try await readTransaction(request, context)
        gate.countSubmitted(1)
        guard isWaiting else {
            try await admit(transaction)
            return jsonResponse(HashJSON(hash: transaction.id), status: .accepted)
        }
        // Who waits is written down before the transaction can become final.
        guard let waiter = feed.wait(for: transaction.id) else {
            throw Problem(
                .tooManyWaiting, "Too many requests are waiting for transactions.",
                hint: "Send it without wait=final.")
        }
        defer { feed.stopWaiting(for: transaction.id, waiter.id) }
        try await admit(transaction)
        if await node.transactionPlace(transaction.id) == nil {
            try await context.waiting(mayRefuse: false) {
                await firstSignal(of: waiter.signal, within: .milliseconds(Int64(timeout)))
            }
        }
        guard let final = await finalTransaction(transaction.id) else {
            throw Problem(
                .transactionTimeout,
                "The transaction was not final within \(timeout) ms. It may still become final.",
                hint: "Poll /v1/txs/\(transaction.id.hex).",
                details: ["hash": transaction.id.hex])
        }
        return jsonResponse(final)
    }

    private func waits(_ query: Query) throws(Problem) -> Bool {
        switch query.text("wait") {
        case nil, "none": false
        case "final": true
        case .some: throw .badParameter("wait", "wait must be none or final.")
        }
    }

    /// Waits for the signal, the time, or the end of the feed.
    private func firstSignal(of signal: AsyncStream<Void>, within time: Duration) async {
        await withTaskGroup(of: Void.self) { group in
            group.addTask {
                for await _ in signal { return }
            }
            group.addTask { try? await Task.sleep(for: time) }
            await group.next()
            group.cancelAll()
        }
    }

    private func admit(_ transaction: SignedTransaction) async throws(Problem) {
        guard case let refusal?? = await refusals(of: [transaction]).first else { return }
        var problem = Problem(refusal, node.chain, await queries.dates())
        // The pool names the fee that would get in only to one who asks for it.
        if refusal.code == "pool.replacement_underpriced",
            let least = await node.objection(transaction)?.leastFee
        {
            problem.hint = "Offer at least \(node.chain.amountText(least))."
        }
        throw problem
    }

    /// Hands transactions in. One that is final already is not refused: its sender asks twice.
    private func refusals(of transactions: [SignedTransaction]) async -> [Refusal?] {
        // Other threads check these, out of the meter's sight.
        WorkMeter.charge(transactions.reduce(0) { $0 + max(1, $1.signatures.count) }, .signature)
        WorkMeter.charge(
            transactions.reduce(0) { $0 + $1.transaction.actions.dropFirst().count }, .seek)
        var refusals = await node.submit(transactions)
        for (index, transaction) in zip(refusals.indices, transactions) {
            guard refusals[index] != nil else { continue }
            if await node.transactionPlace(transaction.id) != nil { refusals[index] = nil }
        }
        return refusals
    }

    /// A transaction in binary, or in hexadecimal digits as text.
    func readTransaction(
        _ request: Request, _ context: APIContext
    ) async throws -> SignedTransaction {
        let type = request.headers[.contentType] ?? ""
        let isText = type.lowercased().hasPrefix("text/plain")
        let limit = Limits.transactionBytesMax
        let body = try await request.collectBody(
            limit: isText ? 2 * limit + 2 : limit, within: sources.bodyTime, context)
        do {
            guard isText else { return try decode(body) }
            guard let text = body.text else {
                throw Problem(
                    .malformedTransaction, "The body is not UTF-8 text.",
                    hint: "Save the file as UTF-8.")
            }
            let digits = text.drop(while: \.isWhitespace).prefix { !$0.isWhitespace }
            guard let bytes = [UInt8](hex: String(digits)) else {
                throw Problem(
                    .malformedTransaction,
                    "The body is not an even number of lower-case hexadecimal digits.")
            }
            return try SignedTransaction(decoding: bytes)
        } catch let error as DecodeError {
            var problem = Problem(malformed: "a signed transaction", .malformedTransaction, error)
            if !isText, [UInt8](hex: String((body.text ?? "").prefix(32)))?.count == 16 {
                problem.hint = "Send hexadecimal digits with Content-Type: text/plain."
            }
            throw problem
        }
    }

    private func decode(_ body: ByteBuffer) throws(DecodeError) -> SignedTransaction {
        var reader = ByteReader(body.readableBytesSpan)
        let transaction = try SignedTransaction(from: &reader)
        try reader.finish()
        return transaction
    }

    /// What would come of a transaction, or why the pool would not take it as it is. One that has
    /// no signature yet is tried as if it had.
    private func simulate(
        _ transaction: SignedTransaction
    ) async -> SimulationAnswer {
        let answer = await trial(of: transaction)
        guard case .executed = answer, !transaction.signatures.isEmpty else { return answer }
        WorkMeter.charge(transaction.signatures.count, .signature)
        let verified = try? Verified(transaction, genesisHash: node.chain.genesisHash)
        return verified == nil ? .refused(Refusal(.badSignature)) : answer
    }

    func objection(
        to transaction: SignedTransaction, _ answer: SimulationAnswer
    ) async -> Refusal? {
        guard case .executed = answer else { return nil }
        return await node.objection(transaction)
    }

    // MARK: Many

    static let batchBytesMax = 1 << 20

    private func submitBatch(
        _ request: Request, _ context: APIContext
    ) async throws -> Response {
        let body = try await request.collectBody(
            limit: Self.batchBytesMax, within: sources.bodyTime, context)
        let transactions = try decodeBatch(body)
        gate.countSubmitted(transactions.count)
        let refusals = await refusals(of: transactions)
        guard refusals.contains(where: { $0 != nil }) else {
            let text = BatchJSON.text(accepting: transactions.map(\.id))
            return jsonResponse(ByteBuffer(string: text))
        }
        let dates = await queries.dates()
        let results = zip(transactions, refusals).map { transaction, refusal in
            BatchJSON.Entry(
                hash: transaction.id,
                refusal: refusal.map { ReasonJSON($0.reason, node.chain, dates) })
        }
        return jsonResponse(BatchJSON(results))
    }

    private func decodeBatch(_ body: ByteBuffer) throws(Problem) -> [SignedTransaction] {
        var reader = ByteReader(body.readableBytesSpan)
        var transactions: [SignedTransaction] = []
        var count = 0
        do {
            // The smallest transaction has more than 100 bytes.
            count = try reader.readLength(
                limit: Self.batchBytesMax / 100, minimumElementSize: 100)
            transactions.reserveCapacity(count)
            for _ in 0..<count { transactions.append(try SignedTransaction(from: &reader)) }
            try reader.finish()
        } catch {
            let place = transactions.count < count ? " at index \(transactions.count)" : ""
            throw Problem(
                malformed: "a list of signed transactions" + place, .malformedBatch, error)
        }
        return transactions
    }
}
