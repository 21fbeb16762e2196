import API
import AlthingClient
import Chain
import Cryptography
import Terminal

/// Asks for a transaction until it is final. A node that does not answer for a while changes
/// nothing: the question is asked again.
package struct TransactionWaiter {
    package let client: Client
    package let timeoutMilliseconds: UInt64

    package init(client: Client, timeoutMilliseconds: UInt64) {
        self.client = client
        self.timeoutMilliseconds = timeoutMilliseconds
    }

    /// Like `result`, but a verifying client accepts only a proven outcome.
    ///
    /// - Parameters:
    ///   - claimed: the node's result, if it has already given one.
    ///   - known: nil to load it after the wait, which outlasts an unreachable node.
    package func confirmedResult(
        of hash: Digest, sent: SignedTransaction?, claimed: Answered<TransactionJSON>? = nil,
        since start: ContinuousClock.Instant = .now, on known: ChainInfo? = nil
    ) async throws -> (result: Answered<TransactionJSON>, chain: ChainInfo) {
        let claimed = try await client.provingEnd(of: hash, sent) {
            if let claimed { claimed } else { try await result(of: hash, sent: sent, since: start) }
        }
        return try await client.lookingUp(hash) {
            let chain = if let known { known } else { try await ChainInfo(client) }
            let result = try await client.confirm(claimed, of: hash, sent: sent?.transaction, chain)
            return (result, chain)
        }
    }

    /// - Parameters:
    ///   - sent: the transaction if it was sent from here, to send it again where the node lets go
    ///     of it.
    ///   - start: when the wait began, which may have been with the request that sent it.
    /// - Throws: `tx.timeout` (exit code 4) if nothing is certain when the time is over,
    ///   `tx.expired` or `tx.superseded` if no block can contain it any more.
    package func result(
        of hash: Digest, sent: SignedTransaction? = nil, since start: ContinuousClock.Instant = .now
    ) async throws -> Answered<TransactionJSON> {
        let client = client
        async let _ = client.announceWait()
        let clock = ContinuousClock()
        let deadline = start + .milliseconds(Int64(clamping: timeoutMilliseconds))
        var pause: Duration = .milliseconds(20)
        while true {
            var reason = "it may still be included"
            var pending: TransactionJSON?
            var isUnknown = false
            do {
                let answer = try await client.unverified(Routes.transaction, hash).unmarked(
                    .checkedLocally)
                if answer.status != "pending" { return answer }
                pending = answer.value
            } catch let error as CommandError where error.exit == .notFound {
                try checkFate(error)
                if let sent { try await checkExpiry(of: sent) }
                if error.code != "tx.not_found" {
                    reason = "the node reports \(error.code), but it may still be included"
                } else if sent == nil {
                    isUnknown = true
                }
                // A node that had no place for it may have one now, and one that was started anew
                // has forgotten what waited. It happens once, however often it is sent.
                if TransactionWaiter.curable.contains(error.code), let sent {
                    let status = try await resubmit(sent)
                    if status == .unknown, error.code == "tx.not_found" { isUnknown = true }
                }
            } catch let error as CommandError
                where TransactionPlanner.takenSequence.contains(error.code)
            {
                reason = "the node reports \(error.code), but it may still be included"
            } catch let error as CommandError
                where [.notReached, .timedOut].contains(error.exit) || error.isOutage
            {
                reason = "the node is not responding"
            }
            guard clock.now < deadline else {
                // It may be final already, in a block that this node has pruned or not yet synced.
                if isUnknown {
                    throw CommandError(
                        "tx.timeout", "\(hash) is unknown to this node",
                        hint: CommandError.unknownTransactionHint, exit: .timedOut)
                }
                if let pending { reason = await obstacle(to: pending) ?? reason }
                throw CommandError(
                    "tx.timeout", "\(hash) is not final yet; \(reason)",
                    hint: "check again: " + NextCommand.text(["tx", "wait", hash.hex]),
                    exit: .timedOut)
            }
            try await Task.sleep(for: pause)
            pause = min(pause * 3 / 2, .milliseconds(250))
        }
    }

    /// Why a pending transaction is in no block, as far as the node tells.
    private func obstacle(to pending: TransactionJSON) async -> String? {
        if let missing = await missingSequence(before: pending) {
            return "it has sequence \(pending.sequence.value), but \(missing) is missing"
        }
        if let cause = await client.haltCause() { return cause }
        let gas = try? await client.unverified(Routes.gas).unmarked(.advice)
        return gas?.congestion == nil
            ? nil : "blocks are full, and transactions with a higher fee go first"
    }

    /// - Returns: the transaction's status, if the node reports that its sequence is used.
    /// - Throws: only if another transaction has certainly taken its place.
    private func resubmit(_ sent: SignedTransaction) async throws -> TransactionStatusJSON.Status? {
        do {
            try await client.send(sent)
        } catch let error as CommandError where error.code == "tx.sequence_too_low" {
            let found = try? await client.status(of: sent).unmarked(.checkedLocally).value
            guard let found else { return nil }
            guard found.status == .replaced, found.mayRevive != true else { return found.status }
            throw CommandError(
                "tx.superseded",
                "\(sent.id) was replaced by \(found.hash?.hex ?? "another transaction")",
                hint: TransactionStatusJSON(.replaced).detail)
        } catch {}
        return nil
    }

    /// The first sequence before a transaction's that is neither used nor in the node's pool; nil
    /// if there is none, or the node does not tell.
    private func missingSequence(before transaction: TransactionJSON) async -> UInt64? {
        let (node, sender) = (client.trusting, transaction.sender.text)
        let next =
            if transaction.lane == 0 {
                try? await node.get(Routes.account, sender).pendingSequence.value
            } else {
                try? await node.list(Routes.lanes, sender, limit: Limits.allLanesMax)
                    .first { $0.lane == transaction.lane }?.pendingSequence.value
            }
        return next.flatMap { $0 < transaction.sequence.value ? $0 : nil }
    }

    /// What a node says of a transaction that it takes again.
    private static let curable: Set = ["tx.dropped", "tx.not_found"]
    /// What a node says of a transaction that no block can contain any more.
    private static let certain: Set = ["tx.expired", "tx.superseded", "tx.wrong_signers"]

    /// - Throws: what the node says if that is certain.
    private func checkFate(_ error: CommandError) throws {
        guard TransactionWaiter.certain.contains(error.code) else { return }
        throw CommandError(error.code, error.message, hint: error.hint)
    }

    private func checkExpiry(of sent: SignedTransaction) async throws {
        let validUntil = sent.transaction.validUntil
        guard let status = try? await client.unverified(Routes.status).unmarked(.advice) else {
            return
        }
        let time = sent.transaction.expiresAt.flatMap { $0 <= status.timeMs ? $0 : nil }
        guard time != nil || status.height > validUntil else { return }
        // It may have been included in the meantime, or in a block that is pruned by now.
        let fate = try? await client.status(of: sent).unmarked(.checkedLocally).status
        guard fate == .expired else { return }
        let end = time.map { WhenText.time($0) } ?? "height \(validUntil)"
        throw CommandError(
            "tx.expired", "\(sent.id) was valid until \(end) and was not included in a block",
            hint: "it was not executed; send it again")
    }
}

extension Client {
    /// Runs requests that serve to prove an outcome, whose errors must not pass for that outcome.
    package func lookingUp<Value>(_ hash: Digest, _ requests: () async throws -> Value)
        async throws -> Value
    {
        do {
            return try await requests()
        } catch let error as CommandError where isChecked && !error.leavesOutcomeOpen {
            let unproven = CommandError.unproven(hash, as: "final")
            // The hint of a fork says where its evidence is.
            let isFork = error.code == "proof.fork"
            throw CommandError(
                isFork ? error.code : unproven.code,
                "cannot verify the outcome of \(hash): \(error.message)",
                hint: isFork ? error.hint : unproven.hint, exit: unproven.exit)
        }
    }

    /// Runs `wait`. A verifying client passes on an error about an accepted transaction only with a
    /// proof that it will never execute.
    func provingEnd<Value>(
        of hash: Digest, _ sent: SignedTransaction?, _ wait: () async throws -> Value
    ) async throws -> Value {
        do {
            return try await wait()
        } catch let error as CommandError
            where isChecked && !error.leavesOutcomeOpen
            && !TransactionPlanner.takenSequence.contains(error.code)
        {
            let chain = try await lookingUp(hash) { try await ChainInfo(self) }
            if let sent, let claim = try? await status(of: sent).unmarked(.checkedLocally).value,
                let outcome = try await lookingUp(
                    hash, { try await provenOutcome(of: sent.transaction, claim, chain) }),
                outcome == .expired || outcome == .replaced
            {
                // The node's own words could describe the other outcome.
                let isExpired = outcome == .expired
                throw CommandError(
                    isExpired ? "tx.expired" : "tx.superseded",
                    isExpired
                        ? "\(hash) expired before a block included it"
                        : "\(hash) was replaced by \(claim.hash?.hex ?? "another transaction")",
                    hint: isExpired
                        ? "it was not executed; send it again"
                        : TransactionStatusJSON(.replaced).detail)
            }
            guard await !requiresProof(on: chain) else {
                throw CommandError.unproven(hash, as: "rejected (\(error.code))")
            }
            throw CommandError(
                error.code, error.message,
                hint: "this is not verified; confirm it with `tx status` on a node that you trust")
        }
    }
}

extension CommandError {
    /// A node chooses its own codes and statuses, so the exit code alone does not show this.
    fileprivate var leavesOutcomeOpen: Bool {
        exit == .notReached && isOutage
            || exit == .timedOut && ["tx.timeout", "tx.unconfirmed", "proof.fork"].contains(code)
    }
}
