import API
import AlthingClient
import Chain
import Cryptography
import Ledger
import LightClient
import Terminal

// Proofs of what happened in past blocks. A client that does not verify takes its node's word.
extension Client {
    /// Nil without a proof.
    package func verifiedReceipt(of hash: Digest) async throws -> VerifiedReceipt? {
        guard let check,
            let given = try? await unverified(Routes.receiptProof, hash).unmarked(.checkedLocally)
                .value
        else { return nil }
        do {
            let header = try await check.verify(given.proof, through: trusting).block.header
            return VerifiedReceipt(given, of: hash, in: header)
        } catch  where (error as? CommandError)?.code != "proof.fork" {
            return nil
        }
    }

    /// Whether an outcome without a proof is unknown. Nodes of older chains may serve no receipts.
    package func requiresProof(on chain: ChainInfo) async -> Bool {
        guard let check else { return false }
        // An old state could name a version that the chain has left.
        let isOld = await check.hasOldState
        return chain.revision.servesReceiptProofs || isOld
    }

    /// The node's status of a transaction, corrected by proofs, or unknown if it needs one.
    ///
    /// - Parameter own: nil if only its hash is known.
    package func checked(
        _ claimed: Unverified<Answered<TransactionStatusJSON>>, of hash: Digest?,
        _ own: Transaction?, _ chain: ChainInfo
    ) async throws -> Answered<TransactionStatusJSON> {
        let claim = claimed.unmarked(.checkedLocally)
        var outcome: ProvenOutcome?
        if let own {
            outcome = try await provenOutcome(of: own, claim.value, chain)
        } else if let hash, let proven = try await verifiedReceipt(of: hash) {
            outcome = proven.receipt.status.isOK ? .succeeded : .failed
        }
        if let status = outcome.flatMap({ TransactionStatusJSON.Status(rawValue: $0.rawValue) }) {
            let executed = status == .expired ? nil : own == nil ? hash : claim.hash
            return try Answered(JSON(sent: TransactionStatusJSON(status, hash: executed)))
        }
        guard isChecked else { return claim }
        let isOpen = [.pending, .unknown].contains(claim.status)
        guard !isOpen, await requiresProof(on: chain) else {
            // The advice comes from this client, not from the node.
            if claim.status != .unknown || claim.unused { _ = claimed.marked }
            var status = TransactionStatusJSON(
                claim.status, hash: claim.hash,
                unused: claim.unused && claim.status == .unknown, queued: claim.queued)
            status.mayRevive = claim.mayRevive
            return try Answered(JSON(sent: status))
        }
        let note = "The node reports \"\(claim.status.rawValue)\", but does not prove it."
        return try Answered(JSON(sent: TransactionStatusJSON(.unknown, note: note)))
    }

    package func result(_ proven: VerifiedReceipt, _ chain: ChainInfo) async throws
        -> TransactionJSON
    {
        // The proof of any account includes the chain's clock.
        if await check?.stood == nil {
            _ = try await get(Routes.account, chain.text(proven.signed.transaction.sender))
        }
        return TransactionJSON(
            proven.signed, proven.receipt,
            at: TransactionPlace(height: proven.header.height, index: proven.index),
            chain.description, DeadlineDates(stood: await check?.stood ?? 0))
    }

    /// The proven result of a finalized transaction. On older chains, the node's result counts
    /// with a warning if the state supports it.
    ///
    /// - Throws: `tx.unconfirmed`.
    package func confirm(
        _ claimed: Answered<TransactionJSON>, of hash: Digest, sent: Transaction?,
        _ chain: ChainInfo
    )
        async throws -> Answered<TransactionJSON>
    {
        guard isChecked else { return claimed }
        // The node announces a block just before it has stored it.
        for pause in [0, 100, 500] {
            try await Task.sleep(for: .milliseconds(pause))
            guard let proven = try await verifiedReceipt(of: hash) else { continue }
            return try Answered(JSON(sent: await result(proven, chain)))
        }
        var isPlausible = await !requiresProof(on: chain) && claimed.hash == hash
        if isPlausible, let sent {
            isPlausible = try await hasLeftTraces(sent, succeeded: claimed.status == "ok", chain)
        }
        guard isPlausible else { throw CommandError.unproven(hash, as: "final") }
        Console.note(
            "warning: not verified: the result of \(hash); check it on a node that you trust")
        return claimed
    }

    /// A transaction with its proven result, or marked as unverified while it is pending.
    package func transaction(_ hash: Digest, _ chain: ChainInfo) async throws
        -> Answered<TransactionJSON>
    {
        let claimed: Unverified<Answered<TransactionJSON>>
        do {
            claimed = try await unverified(Routes.transaction, hash)
        } catch let error as CommandError where isChecked && !error.isOutage {
            throw CommandError(
                error.exit == .notFound ? ProblemKind.transactionNotFound.code : error.code,
                "the node does not show \(hash) (\(error.code))",
                hint: CommandError.unknownTransactionHint, exit: error.exit)
        }
        let claim = claimed.unmarked(.checkedLocally)
        let hasResult = claim.height != nil || claim.code != nil || claim.fee != nil
        guard claim.status == "pending", !hasResult, claim.events.isEmpty, claim.hint == nil else {
            return try await confirm(claim, of: hash, sent: nil, chain)
        }
        return claimed.marked
    }

    /// Whether the state shows a used sequence and, after a success, every created account.
    private func hasLeftTraces(_ transaction: Transaction, succeeded: Bool, _ chain: ChainInfo)
        async throws -> Bool
    {
        guard let check else { return true }
        let sender = chain.text(transaction.sender)
        if transaction.lane == 0 {
            guard try await get(Routes.account, sender).sequence.value > transaction.sequence else {
                return false
            }
        } else {
            let lane = try await list(Routes.lanes, sender, limit: Limits.allLanesMax).first {
                $0.lane == transaction.lane
            }
            let mayBeForgotten = await check.newest?.height ?? .genesis >= transaction.validUntil
            guard mayBeForgotten || lane?.sequence.value ?? 0 > transaction.sequence else {
                return false
            }
        }
        guard succeeded else { return true }
        for address in transaction.createdAccounts + transaction.createdCommittees {
            let account = try await get(Routes.account, chain.text(address)).value
            guard account.authority.signers != nil || account.isCommittee else { return false }
        }
        for address in transaction.createdContracts {
            guard try await find(Routes.contract, chain.text(address)) != nil else { return false }
        }
        return true
    }

    /// Whether a transaction that the node reports as successful may be recorded as such.
    package func hasSucceeded(
        _ transaction: Transaction, _ status: TransactionStatusJSON, _ chain: ChainInfo
    ) async throws -> Bool {
        guard await requiresProof(on: chain) else {
            return try await hasLeftTraces(transaction, succeeded: true, chain)
        }
        return try await provenOutcome(of: transaction, status, chain) == .succeeded
    }

    /// Whether a transaction's actions can be signed again without the risk that both take effect.
    ///
    /// - Parameter status: the node's claim that the transaction failed, expired or was replaced.
    package func isRuledOut(
        _ transaction: Transaction, _ status: TransactionStatusJSON, _ chain: ChainInfo
    ) async throws -> Bool {
        guard isChecked else { return true }
        let outcome = try await provenOutcome(of: transaction, status, chain)
        return outcome != nil && outcome != .succeeded
    }

    /// Nil without a proof. The node's `status` only says which proof to request.
    func provenOutcome(of own: Transaction, _ status: TransactionStatusJSON, _ chain: ChainInfo)
        async throws -> ProvenOutcome?
    {
        if let hash = status.hash {
            return ProvenOutcome(of: own, try await verifiedReceipt(of: hash)?.inclusion, nil)
        }
        guard status.status == .expired else { return nil }
        return ProvenOutcome(of: own, nil, try? await provenSlot(of: own, chain))
    }

    private func provenSlot(of own: Transaction, _ chain: ChainInfo) async throws
        -> ProvenOutcome.Slot?
    {
        guard let check else { return nil }
        let sender = chain.text(own.sender)
        _ = try await get(Routes.account, sender)
        guard let block = await check.newest else { return nil }
        if own.lane == 0 {
            // Read after the block, so it is at least that block's sequence.
            let next = try await get(Routes.account, sender).sequence
            return ProvenOutcome.Slot(next: next.value, at: block.height, block.timestamp)
        }
        // Another lane remembers a transaction only until its `validUntil`.
        let height = min(block.height, own.validUntil)
        _ = try await get(Routes.account, sender, query: [("at", "\(height)")])
        let lanes = try await check.lastProven(.lanes(own.sender))
        guard Lanes.ruleOut(own, through: height, account: nil, lanes: lanes) else { return nil }
        return ProvenOutcome.Slot(next: own.sequence, at: height, block.timestamp)
    }

    /// A height that the chain has reached: for a verifying client, the newest proven one.
    package func reachedHeight() async throws -> Height {
        if let check { return await check.newest?.height ?? .genesis }
        return try await unverified(Routes.status).unmarked(.advice).height
    }

    /// The node's latest checkpoint. Others will trust it, so its block must be final.
    package func checkpoint() async throws -> Checkpoint? {
        let claimed = try await unverified(Routes.status).unmarked(.checkedLocally).checkpoint
        guard let check, let claimed else { return claimed }
        let proofs = try? await FollowedChain.proofs(
            from: claimed.epoch, limit: 1, through: trusting)
        guard let end = proofs?.first?.end, end.header.hash == claimed.hash,
            end.header.epoch == claimed.epoch
        else {
            throw CommandError(
                "proof.missing", "the node cannot prove its checkpoint", hint: "use another node",
                exit: .refused)
        }
        let block = BlockProof(header: end.header, finalization: end.finalization)
        _ = try await check.verify(ProofJSON([], block), through: trusting)
        return claimed
    }
}

extension CommandError {
    static let unknownTransactionHint =
        "it may be in a pruned block, or not have reached this node; try an archive node. "
        + "Resubmitting the same transaction is safe, but a new one could pay twice"

    static func unproven(_ hash: Digest, as claim: String) -> CommandError {
        CommandError(
            "tx.unconfirmed", "the node reports \(hash) as \(claim), but does not prove it",
            hint: "before you send it again, ask a node that you trust: "
                + "althing tx status \(hash) --node URL", exit: .timedOut)
    }
}
