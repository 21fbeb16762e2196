import API
import Chain
import Cryptography
import Foundation
import FoundationNetworking
import Synchronization

// A node's claim about a transaction only says which proof to request.
extension NodeClient {
    /// The transactions that this client has sent, and whose proven outcomes you have not received.
    public var unsettled: [SignedTransaction] { journal.withLock { $0.unsettled } }

    /// Sends a transaction without waiting. A node can execute it despite returning an error. It
    /// stays unsettled until `submit`, `status(of:)` or `verifiedReceipt(of:)` proves its outcome.
    public func broadcast(_ transaction: SignedTransaction) async throws {
        try await post(transaction, query: [])
    }

    /// Sends a transaction and waits for its proven result. After an error, submit the same
    /// transaction again: it executes at most once.
    ///
    /// - Throws: `NodeClientError.notExecuted` if it is proven to have expired or been replaced.
    ///   After any other error, such as `unproven`, the outcome is unknown.
    public func submit(_ transaction: SignedTransaction) async throws -> TransactionJSON {
        let own = transaction.transaction
        var failure: any Error = NodeClientError.unproven
        var found: Outcome?
        do {
            try await post(transaction, query: [("wait", "final")])
            // The node announces a block just before it has stored it.
            for pause in [0, 100, 500] where found == nil {
                try await Task.sleep(for: .milliseconds(pause))
                found = (try? await receipt(of: transaction.id)).flatMap { Outcome(of: own, $0) }
            }
        } catch NodeClientError.refused(let problem) {
            failure = NodeClientError.refused(problem)
        }
        if found == nil { found = try? await outcome(of: own) }
        guard let found, found.status.status != .pending else { throw failure }
        guard let receipt = found.receipt, found.status.status != .replaced else {
            journal.withLock { $0.settle(own, by: found.receipt) }
            throw NodeClientError.notExecuted(found.status)
        }
        let result = await result(receipt)
        journal.withLock { $0.settle(own, by: receipt) }
        return result
    }

    /// The proven status of a transaction, whichever keys signed it. `pending` means that it has
    /// not been executed and still can be, whether or not a mempool has it.
    ///
    /// - Throws: `NodeClientError.unproven` if the outcome is unknown.
    public func status(of transaction: Transaction) async throws -> TransactionStatusJSON {
        let found = try await outcome(of: transaction)
        if found.status.status != .pending {
            journal.withLock { $0.settle(transaction, by: found.receipt) }
        }
        return found.status
    }

    /// What a finalized transaction did. An error does not prove that it was not executed.
    public func verifiedReceipt(of hash: Digest) async throws -> VerifiedReceipt {
        let proven = try await receipt(of: hash)
        journal.withLock { $0.settle(proven.signed.transaction, by: proven) }
        return proven
    }

    /// Replaces a response about one transaction with its proven form. Any other is unchanged.
    func proving<Answer>(_ claim: Answer, about name: String?) async throws -> Answer {
        func provenReceipt() async throws -> VerifiedReceipt {
            guard let hash = name.flatMap({ Digest(hex: $0) }) else {
                throw NodeClientError.unproven
            }
            return try await verifiedReceipt(of: hash)
        }
        let proven: Any
        if let claimed = claim as? TransactionJSON {
            if claimed.status == "pending", claimed.code == nil, claimed.height == nil,
                claimed.events.isEmpty
            {
                return claim
            }
            proven = await result(try await provenReceipt())
        } else if let claimed = claim as? TransactionStatusJSON {
            if [.pending, .unknown].contains(claimed.status) {
                proven = TransactionStatusJSON(claimed.status)
            } else {
                proven = Outcome(executed: try await provenReceipt()).status
            }
        } else {
            return claim
        }
        guard let answer = proven as? Answer else { throw NodeClientError.unproven }
        return answer
    }

    private func post(_ transaction: SignedTransaction, query: [(String, String)]) async throws {
        journal.withLock { $0.record(transaction) }
        do {
            _ = try await Self.body(
                of: connection.request(Routes.submit, carrying: transaction, query), connection)
        } catch NodeClientError.refused(let problem) {
            // A timeout means that the mempool has it.
            if problem.code != ProblemKind.transactionTimeout.code {
                journal.withLock { $0.releaseSequence(of: transaction, isRefused: true) }
            }
            throw NodeClientError.refused(problem)
        } catch {
            journal.withLock { $0.releaseSequence(of: transaction) }
            throw error
        }
    }

    private func outcome(of own: Transaction) async throws -> Outcome {
        // A final outcome is true at any age, so only `pending` needs a fresh block.
        var account = try await provenAccount(own.sender, trust: .anyAge)
        if own.lane != 0, account.header.height > own.validUntil,
            // The lane may have been forgotten since. The node may have pruned that state, too.
            let last = try? await provenAccount(own.sender, at: own.validUntil, trust: .anyAge)
        {
            account = last
        }
        if account.rulesOut(own) { return Outcome(.expired) }
        if account.hasNotExecuted(own) {
            try checkAge(of: account.header)
            return Outcome(.pending)
        }
        // A node searches only an account's recent history, so known hashes come first.
        for copy in journal.withLock({ $0.copies(of: own) }) {
            if let proven = try? await receipt(of: copy.id), let found = Outcome(of: own, proven) {
                return found
            }
        }
        let unsigned = SignedTransaction(transaction: own, signatures: [])
        let claim: TransactionStatusJSON = try await answer(
            to: connection.request(Routes.statusOfCopies, carrying: unsigned))
        guard let hash = claim.hash, let found = Outcome(of: own, try await receipt(of: hash))
        else { throw NodeClientError.unproven }
        return found
    }

    private func result(_ proven: VerifiedReceipt) async -> TransactionJSON {
        // Its proof includes the chain's clock, which turns the events' deadlines into dates.
        _ = try? await read(Routes.upgrade, trust: .anyAge)
        return TransactionJSON(
            proven.signed, proven.receipt,
            at: TransactionPlace(height: proven.header.height, index: proven.index),
            ChainDescription(genesis), DeadlineDates(stood: stood.withLock { $0 }))
    }
}

/// A proven status, with the receipt of the transaction that used the sequence.
private struct Outcome {
    let status: TransactionStatusJSON
    let receipt: VerifiedReceipt?

    init(_ status: TransactionStatusJSON.Status, _ receipt: VerifiedReceipt? = nil) {
        self.status = TransactionStatusJSON(status, hash: receipt?.signed.id)
        self.receipt = receipt
    }

    init(executed proven: VerifiedReceipt) {
        self.init(proven.receipt.status.isOK ? .succeeded : .failed, proven)
    }

    /// Nil if the receipt does not decide the transaction's outcome.
    init?(of own: Transaction, _ proven: VerifiedReceipt) {
        if proven.signed.transaction.isCopy(of: own) {
            self.init(executed: proven)
        } else if proven.rulesOut(own) {
            self.init(.replaced, proven)
        } else {
            return nil
        }
    }
}
