import API
import AlthingClient
import Chain
import Codec
import Cryptography
import Foundation
import HomeDirectory
import KeyTool
import Terminal
import Texts

/// Signs and submits reviewed transactions, and reports their results.
struct TransactionSender {
    let builder: TransactionBuilder
    private var options: WriteOptions { builder.options }
    private var chain: ChainInfo { builder.chain }
    private var client: Client { builder.client }
    private var journal: TransactionJournal { builder.planner.journal }

    /// A transaction that the node has taken, or may have.
    struct Sent {
        let sender: String
        let transaction: SignedTransaction
        let time: ContinuousClock.Instant
        /// The node's answer, if it has said already what became of it.
        let result: Answered<TransactionJSON>?
        /// Every signature that was released for its sequence, including this one.
        let attempts: [SignedTransaction]
    }

    /// For how long one request waits: a script that reads the hash of `-q` wants it before long.
    private static let waitMillisecondsMax: UInt64 = 10_000

    /// Signs and submits. The hash is printed before the bytes leave, so that it is known whatever
    /// happens after; with `-q`, which is for scripts, when the node has answered.
    func submit(_ plan: TransactionPlan, waits: Bool) async throws -> Sent {
        var open: [SignedTransaction] = []
        do {
            return try await submit(plan, waits: waits, open: &open)
        } catch let error as CommandError {
            markRefused(open, by: error)
            throw doubting(error, about: open)
        }
    }

    private func markRefused(_ open: [SignedTransaction], by error: CommandError) {
        for signed in open { journal.markRefused(signed.id, by: error) }
    }

    /// - Parameter open: the released transactions that may still execute. They all have one lane
    ///   and sequence, so that at most one can.
    private func submit(_ plan: TransactionPlan, waits: Bool, open: inout [SignedTransaction])
        async throws -> Sent
    {
        var plan = plan
        let keys = try OpenKeys(for: plan, builder)
        let time = min(
            try options.timeoutMilliseconds(), Self.waitMillisecondsMax)

        for _ in 0..<TransactionPlanner.attemptsMax {
            let lock = try await reserveSequence(&plan, isSigned: !open.isEmpty)
            defer { lock.release() }

            let transaction = plan.transaction
            try builder.checkLimit(of: transaction, isRaised: !open.isEmpty)
            let shared = try await keys.sign(transaction)
            guard let signed = shared.signed(plan.parties) else { throw tooFew(shared, plan) }
            try builder.willRelease(transaction)
            try record(signed)
            open.append(signed)
            let start = ContinuousClock.now
            do {
                let result = try await release(signed, waitingFor: waits ? time : nil) {
                    lock.release()
                }
                return accept(
                    Sent(
                        sender: plan.sender, transaction: signed, time: start, result: result,
                        attempts: open))
            } catch let error as CommandError
                where TransactionPlanner.takenSequence.contains(error.code)
            {
                lock.release()
                try await Task.sleep(for: .milliseconds(Int64.random(in: 5...50)))
                try await builder.planner.moveOn(&plan)
                let next = plan.transaction
                if (next.lane, next.sequence) != (transaction.lane, transaction.sequence) {
                    if client.isChecked, let executed = try await executed(among: open) {
                        return accept(
                            Sent(
                                sender: plan.sender, transaction: executed, time: start,
                                result: nil, attempts: open))
                    }
                    for void in open { journal.remove(void.id) }
                    open = []
                }
                if next.sequence != transaction.sequence {
                    Console.note(
                        "sequence \(transaction.sequence) is taken; retrying with the next")
                }
                guard plan.transaction.maxFee > transaction.maxFee else { continue }
                try confirmFee(of: plan)
            } catch let error as CommandError where error.code == "pool.full" {
                lock.release()
                try await raise(&plan, after: error)
            }
        }
        throw CommandError(
            "tx.sequence_taken",
            plan.feeToReplace.map { builder.tooLowToReplace(needing: $0) }
                ?? "concurrent transactions from \(plan.sender) keep taking the next sequence")
    }

    /// Commands that share a home take turns, from reading the journal until the node has their
    /// transaction. An urgent transaction waits for nobody.
    private func reserveSequence(_ plan: inout TransactionPlan, isSigned: Bool) async throws
        -> FileLock
    {
        let planner = builder.planner
        guard !isSigned, planner.cancelled == nil, !planner.isUrgent else {
            return FileLock.editing(nil)
        }
        let reviewed = plan.transaction
        let lock = journal.lock(reviewed.sender, on: chain)
        let next = try await planner.sequence(
            of: reviewed.sender, lane: reviewed.lane, proven: plan.provenSequence)
        if next != reviewed.sequence {
            builder.note([.field("sequence", "\(next); \(reviewed.sequence) is taken").verbose])
        }
        plan.transaction.sequence = next
        // Another command may have sent the same since the review.
        try await planner.refuseRepeat(plan.transaction)
        return lock
    }

    private func record(_ signed: SignedTransaction) throws {
        do {
            try journal.record(signed, on: chain)
        } catch let error as CommandError
            where builder.planner.isUrgent || signed.transaction.isDefensive
        {
            builder.warn([error.message])
        }
    }

    private func release(
        _ signed: SignedTransaction, waitingFor milliseconds: UInt64?, onceAccepted: () -> Void
    ) async throws -> Answered<TransactionJSON>? {
        builder.report("hash", signed.id.hex)
        guard let milliseconds else {
            try await client.send(signed)
            return nil
        }
        // After an outage, the next request sends the same bytes again.
        do { try await client.send(signed) } catch let error as CommandError where error.isOutage {}
        onceAccepted()
        return try await client.provingEnd(of: signed.id, signed) {
            try await client.submit(signed, waitingFor: milliseconds)
        }
    }

    func forget(_ sent: Sent) {
        for attempt in sent.attempts { journal.remove(attempt.id) }
    }

    /// On a chain without receipt proofs, only a cancellation is trusted to settle another.
    private func settleReplaced(by final: Transaction, _ result: TransactionJSON) async {
        let isTrusted = !client.isChecked || final.isDefensive
        guard let height = result.height, isTrusted ? true : await client.requiresProof(on: chain)
        else { return }
        journal.settleReplaced(by: final, at: height, on: chain)
    }

    private func accept(_ sent: Sent) -> Sent {
        if options.client.quiet, isHashTheID { Console.write(sent.transaction.id.hex) }
        return sent
    }

    /// Waits until a block uses the sequence that the node reported as taken.
    ///
    /// - Returns: nil only with a proof that it was none of these transactions.
    private func executed(among open: [SignedTransaction]) async throws -> SignedTransaction? {
        let timeout = min(try options.timeoutMilliseconds(), Self.waitMillisecondsMax)
        let deadline = ContinuousClock.now + .milliseconds(timeout)
        while ContinuousClock.now < deadline {
            if let hash = try? await client.status(of: open[0]).unmarked(.checkedLocally).hash {
                if let own = open.first(where: { $0.id == hash }) { return own }
                if let proven = try await client.verifiedReceipt(of: hash) {
                    if open.contains(where: { $0.transaction == proven.signed.transaction }) {
                        return proven.signed
                    }
                    if open.allSatisfy({ proven.rulesOut($0.transaction) }) { return nil }
                    break
                }
            }
            try await Task.sleep(for: .milliseconds(200))
        }
        throw CommandError(
            "tx.sequence_taken",
            "the sequence is taken, and nothing proves that this transaction cannot execute",
            exit: .timedOut)
    }

    private func doubting(_ error: CommandError, about open: [SignedTransaction]) -> CommandError {
        let hasEnded = !client.isChecked && ["tx.expired", "tx.superseded"].contains(error.code)
        guard let last = open.last, !hasEnded, error.exit != .timedOut || error.hint == nil else {
            return error
        }
        return error.doubting(last.id)
    }

    /// A motion's number replaces the hash, but only a final block assigns it.
    private var isHashTheID: Bool {
        options.committee == nil ? !builder.hasOtherID : options.wait != .final
    }

    private func tooFew(_ shared: SharedTransaction, _ plan: TransactionPlan) -> CommandError {
        CommandError(
            "tx.signatures_missing",
            "the local keys are not enough; more signatures are needed "
                + builder.missing(shared, plan),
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
        try confirmFee(of: plan)
    }

    /// Asks again after a signature with a lower fee has left this process.
    private func confirmFee(of plan: TransactionPlan) throws {
        Console.note([.field("maximum fee", chain.text(plan.transaction.maxFee))])
        do {
            try builder.confirm()
        } catch let error as CommandError where error.code == "confirm.declined" {
            throw CommandError(
                error.code, "the node refused the first offer, and no higher fee was signed",
                exit: error.exit)
        }
    }

    func settle(
        _ sent: [Sent], _ failures: inout GroupFailures, _ excuse: TransactionBuilder.Excuse
    ) async throws -> [TransactionJSON] {
        guard options.wait == .final else {
            for attempt in sent.flatMap(\.attempts) { journal.accept(attempt.id) }
            if options.client.format == .json, !options.client.quiet {
                for one in sent {
                    let hash = JSON.string(one.transaction.id.hex)
                    Console.write(JSON.object(["hash": hash]).compact)
                }
            } else if !sent.isEmpty {
                options.note(TransactionView.submitted)
            }
            return []
        }
        let waiter = TransactionWaiter(
            client: client, timeoutMilliseconds: try options.timeoutMilliseconds())
        var results: [(sender: String, answer: Answered<TransactionJSON>)] = []
        var settled: [Sent] = []
        for one in sent {
            try await failures.collect(of: one.sender) {
                let signed = one.transaction
                do {
                    let result = try await waiter.confirmedResult(
                        of: signed.id, sent: signed, claimed: one.result, since: one.time, on: chain
                    ).result
                    await settleReplaced(by: signed.transaction, result.value)
                    // The builder settles a new motion, after its execution.
                    if signed.transaction.openedMotion == nil || result.status != "ok" {
                        settled.append(one)
                    }
                    results.append((one.sender, result))
                    builder.finalized.append(signed.transaction)
                } catch let error as CommandError {
                    markRefused(one.attempts, by: error)
                    throw doubting(error, about: one.attempts)
                }
            }
        }
        let all = results.map(\.answer.value)
        TransactionView(chain: chain).showResults(results, options.client)
        settled.forEach(forget)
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

extension CommandError {
    /// Adds that a node which has a signed transaction can execute it, whatever it replies.
    package func doubting(_ hash: Digest) -> CommandError {
        let commands = ["status", "wait", "cancel"].map {
            "\n  " + NextCommand.text(["tx", $0, hash.hex])
        }
        return CommandError(
            code, message,
            hint: "The node could still execute the transaction. Before you send it again, "
                + "check, resubmit or cancel it:" + commands.joined()
                + (hint.map { "\n" + $0 } ?? ""),
            exit: exit)
    }

    /// Whether a request got no response from the node itself, so that it may have had an effect.
    var isOutage: Bool {
        code.hasPrefix("http.5") || ["node.unreachable", "node.answer"].contains(code)
    }
}
