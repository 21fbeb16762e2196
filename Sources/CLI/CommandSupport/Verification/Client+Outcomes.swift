import API
import AlthingClient
import Chain
import Cryptography
import LightClient
import Terminal

// Proofs of what happened in past blocks. A client that does not verify takes its node's word.
extension Client {
    /// Nil without a proof, which nodes of release 0.4 never give.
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

    /// Nil unless a proven block has this hash, with the expected content if that is known.
    package func provenStatus(of hash: Digest?, as expected: Transaction?) async throws
        -> Answered<TransactionStatusJSON>?
    {
        guard let hash, let proven = try await verifiedReceipt(of: hash),
            expected == nil || expected == proven.signed.transaction
        else { return nil }
        let status = TransactionStatusJSON(
            proven.receipt.status.isOK ? .succeeded : .failed, hash: hash)
        return try Answered(JSON(sent: status))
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

    /// The proven result of a finalized transaction, or else the node's with a warning.
    ///
    /// - Throws: `tx.unconfirmed` if the state does not bear out an unproven result.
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
        var isPlausible = claimed.hash == hash
        if isPlausible, let sent {
            isPlausible = try await hasLeftTraces(sent, succeeded: claimed.status == "ok", chain)
        }
        guard isPlausible else {
            throw CommandError(
                "tx.unconfirmed", "the node reports \(hash) as final, but does not prove it",
                hint: "before you send it again, ask a node that you trust: "
                    + "althing tx status \(hash) --node URL", exit: .timedOut)
        }
        Console.note(
            "warning: not verified: the result of \(hash); check it on a node that you trust")
        return claimed
    }

    /// Whether the state shows a used sequence and, after a success, every created account.
    package func hasLeftTraces(_ transaction: Transaction, succeeded: Bool, _ chain: ChainInfo)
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

    /// Whether a transaction's actions can be signed again without the risk that both take effect.
    ///
    /// - Parameter status: the node's claim that the transaction failed, expired or was replaced.
    package func isRuledOut(
        _ transaction: Transaction, _ status: TransactionStatusJSON, _ chain: ChainInfo
    ) async throws -> Bool {
        guard let check else { return true }
        var (inclusion, slot): (ProvenOutcome.Inclusion?, ProvenOutcome.Slot?)
        if let hash = status.hash {
            inclusion = try await verifiedReceipt(of: hash)?.inclusion
        } else if transaction.lane == 0, let block = await check.newest {
            // Read after the block, so it is at least that block's sequence.
            let next = try await get(Routes.account, chain.text(transaction.sender)).sequence
            slot = ProvenOutcome.Slot(next: next.value, at: block.height, block.timestamp)
        }
        let outcome = ProvenOutcome(of: transaction, inclusion, slot)
        return outcome != nil && outcome != .succeeded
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
