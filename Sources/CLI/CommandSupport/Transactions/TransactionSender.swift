import API
import Chain
import Codec
import Cryptography
import Terminal
import Texts

/// Signs and submits reviewed transactions, and reports their results.
struct TransactionSender {
    let builder: TransactionBuilder
    private var options: WriteOptions { builder.options }
    private var chain: ChainInfo { builder.chain }
    private var client: Client { builder.client }

    /// A transaction that the node has taken, or may have.
    struct Sent {
        let sender: String
        let transaction: SignedTransaction
        let time: ContinuousClock.Instant
        /// The node's answer, if it has said already what became of it.
        let result: Answered<TransactionJSON>?
    }

    /// For how long one request waits: a script that reads the hash of `-q` wants it before long.
    private static let waitMillisecondsMax: UInt64 = 10_000

    /// Signs and submits. The hash is printed before the bytes leave, so that it is known whatever
    /// happens after; with `-q`, which is for scripts, when the node has answered.
    func submit(_ plan: TransactionPlan, waits: Bool) async throws -> Sent {
        var plan = plan
        let keys = try OpenKeys(for: plan, builder)
        let time = min(
            try options.timeoutMilliseconds(), Self.waitMillisecondsMax)
        for _ in 0..<TransactionPlanner.attemptsMax {
            let transaction = plan.transaction
            try builder.checkLimit(of: transaction)
            let shared = keys.sign(transaction)
            guard let signed = shared.signed(plan.parties) else { throw tooFew(shared, plan) }
            try builder.willRelease(transaction)
            announce(signed.id)
            let start = ContinuousClock.now
            do {
                let result = try await UnconfirmedTransaction.keeping(signed, builder) {
                    () -> Answered<TransactionJSON>? in
                    if waits { return try await client.submit(signed, waitingFor: time) }
                    try await client.send(signed)
                    return nil
                }
                if options.client.quiet, isHashTheID {
                    Console.write(signed.id.hex)
                }
                return Sent(sender: plan.sender, transaction: signed, time: start, result: result)
            } catch let error as CommandError
                where TransactionPlanner.takenSequence.contains(error.code)
            {
                try await Task.sleep(for: .milliseconds(Int64.random(in: 5...50)))
                try await builder.planner.moveOn(&plan)
                Console.note("sequence \(transaction.sequence) is taken; retrying with the next")
                guard plan.transaction.maxFee > transaction.maxFee else { continue }
                Console.note("  maximum fee  \(chain.text(plan.transaction.maxFee))")
                try builder.confirm()
            } catch let error as CommandError where error.code == "pool.full" {
                try await raise(&plan, after: error)
            } catch let error as CommandError
                where ["tx.bad_signature", "tx.wrong_signers", "account.not_allowed"].contains(
                    error.code)
                && builder.planner.last != nil
            {
                throw LastTransaction.Outdated()
            }
        }
        throw CommandError(
            "tx.sequence_taken",
            "concurrent transactions from \(plan.sender) keep taking the next sequence")
    }

    /// A motion's number replaces the hash, but only a final block assigns it.
    private var isHashTheID: Bool {
        options.committee == nil ? !builder.hasOtherID : options.wait != .final
    }

    private func tooFew(_ shared: SharedTransaction, _ plan: TransactionPlan) -> CommandError {
        CommandError(
            "tx.signatures_missing",
            "the local keys are not enough; more signatures are needed \(builder.missing(shared, plan))",
            hint: "use --save FILE to create a file for the other signers. Revoked or expired "
                + "session keys cannot sign", exit: .refused)
    }

    /// The pool has filled since the transaction was shown: offers what gets in now, if that is
    /// more, and asks again, since it is more than was agreed to.
    private func raise(_ plan: inout TransactionPlan, after error: CommandError) async throws {
        let fee = try await builder.planner.offer(isNamed: false, isFull: true).fee(
            forGas: plan.transaction.gasLimit, chain.text)
        guard options.fee == nil, fee > plan.transaction.maxFee else {
            let double = plan.transaction.maxFee.value.advanced(
                clampingBy: plan.transaction.maxFee.value)
            let more = fee > plan.transaction.maxFee ? fee : Amount(double)
            throw CommandError(
                error.code, error.message,
                hint: "raise the fee, for example with --fee "
                    + AmountText.number(more, decimals: chain.decimals) + chain.symbol
                    + ", or wait",
                exit: error.exit)
        }
        try plan.offer(fee)
        Console.note("the mempool is full; it currently accepts:")
        Console.note("  maximum fee  \(chain.text(fee))")
        try builder.confirm()
    }

    private func announce(_ hash: Digest) {
        guard !options.client.quiet else { return }
        switch options.client.format {
        case .table: Console.write("hash         \(hash)")
        case .json: Console.note("hash         \(hash)")
        }
    }

    /// Lets the next payment take the short way, which signs with the first key of an account.
    private func keep(_ result: TransactionJSON, _ signed: SignedTransaction, paid: [Address]?) {
        let sender = signed.transaction.sender
        guard signed.transaction.lane == 0, chain.text(sender) == result.sender.text,
            signed.signatures.count == 1, signed.signatures[0].key.isFirst(of: sender)
        else { return }
        var recipients = paid
        for case .transfer(let recipient, _, _) in signed.transaction.actions {
            recipients = recipients.map { [recipient] + $0.filter { $0 != recipient } }
        }
        LastTransaction.keep(
            result, builder.answer.chain, asked: builder.answer.time,
            recipients: recipients?.prefix(LookAlikes.recipientsMax).map {
                AddressJSON(chain.text($0))
            },
            options.client)
    }

    func settle(
        _ sent: [Sent], _ failures: inout GroupFailures, _ excuse: Excuse, paid: [Address]?
    ) async throws -> [TransactionJSON] {
        guard options.wait == .final else {
            if options.client.format == .json, !options.client.quiet {
                for one in sent {
                    let hash = JSON.string(one.transaction.id.hex)
                    Console.write(JSON.object(["hash": hash]).compact)
                }
            }
            return []
        }
        let waiter = TransactionWaiter(
            client: client, timeoutMilliseconds: try options.timeoutMilliseconds())
        var results: [(sender: String, answer: Answered<TransactionJSON>)] = []
        for one in sent {
            try await failures.collect(of: one.sender) {
                let signed = one.transaction
                var result = one.result
                if result == nil {
                    result = try await UnconfirmedTransaction.keeping(signed, builder) {
                        try await waiter.result(of: signed.id, sent: signed, since: one.time)
                    }
                }
                if let result { results.append((one.sender, result)) }
            }
        }
        let all = results.map(\.answer.value)
        if let last = all.last, let signed = sent.last?.transaction {
            keep(last, signed, paid: paid)
        }
        for (sender, result) in results {
            TransactionView(chain: chain).showResult(
                result, options.client, of: builder.senders.count > 1 ? sender : nil)
        }
        let reason = try await excuse(all)
        for (sender, result) in results {
            if let reason = reason(result.value) {
                Console.note(builder.names.relabel(reason))
                continue
            }
            try await failures.collect(of: sender) {
                do {
                    try TransactionView.checkSuccess(result.value)
                } catch let error as CommandError {
                    throw builder.names.relabel(error)
                }
            }
        }
        return all
    }
}
