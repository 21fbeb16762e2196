import API
import AlthingClient
import Chain
import Cryptography
import Terminal

// Only the node knows its mempool, so it proposes the next sequence. Proofs bound its choice.
extension TransactionPlanner {
    /// The sequence to use, after the transactions in the node's mempool.
    ///
    /// - Parameter known: a sequence that this command has already proven, which saves a request.
    package func sequence(of sender: Address, lane: UInt16, proven known: UInt64?) async throws
        -> UInt64
    {
        let proposed = try await proposedSequence(of: sender, lane: lane)
        guard client.isChecked else { return proposed }
        if let next = known.flatMap({ NodeProposal.sequence(proposed, proven: $0) }) { return next }
        let proven = try await provenSequence(of: sender, lane: lane) ?? proposed
        guard let next = NodeProposal.sequence(proposed, proven: proven) else {
            throw CommandError(
                "proof.refused",
                "the node proposes sequence \(proposed), far above the verified \(proven)",
                hint: "wait for your pending transactions, or use another node", exit: .refused)
        }
        return next
    }

    /// Nil unless the client verifies.
    func provenSequence(of sender: Address, lane: UInt16) async throws -> UInt64? {
        guard client.isChecked else { return nil }
        let account = chain.text(sender)
        guard lane != 0 else { return try await client.get(Routes.account, account).sequence.value }
        let lanes = try await client.list(Routes.lanes, account, limit: Limits.allLanesMax)
        return lanes.first { $0.lane == lane }?.sequence.value ?? 0
    }

    private func proposedSequence(of sender: Address, lane: UInt16) async throws -> UInt64 {
        guard lane == 0 else {
            return try await liveLanes(of: sender).first { $0.lane == lane }?.pendingSequence.value
                ?? 0
        }
        let account = try await client.unverified(Routes.account, chain.text(sender)).unmarked(
            .checkedLocally)
        return (isUrgent ? account.sequence : account.pendingSequence).value
    }
}
