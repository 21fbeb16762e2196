import API
import Chain
import Codec
import Cryptography
import Foundation
import FoundationNetworking
import Synchronization

extension NodeClient {
    /// Signs actions with an account's key, sends them, and waits until they are final. The receipt
    /// may still say that they failed: the state may change between the trial and the block.
    ///
    /// - Parameter feeLimit: in base units; the node names the fee, and gets no more than this.
    /// - Throws: `NodeClientError.unsettled` while the outcome of an identical call is unknown.
    public func send(
        _ actions: [Action], signedBy key: borrowing SigningKey, feeLimit: Amount, memo: String = ""
    ) async throws -> TransactionJSON {
        try await send(actions, signedBy: key, feeLimit: feeLimit, memo: memo) { _ in }
    }

    /// - Parameter onSigned: runs before the transaction is sent. Keep it, to `submit` it again
    ///   after an error.
    public func send(
        _ actions: [Action], signedBy key: borrowing SigningKey, feeLimit: Amount,
        memo: String = "", onSigned: (SignedTransaction) async throws -> Void
    ) async throws -> TransactionJSON {
        let (draft, account) = try await draft(
            actions, from: Address(key.publicKey), feeLimit: feeLimit, memo: memo)
        // One critical section, so that concurrent calls get consecutive sequences.
        let signed = try journal.withLock { journal in
            let signed = sign(try journal.sequenced(draft, after: account), with: key)
            journal.record(signed)
            return signed
        }
        do {
            try await onSigned(signed)
        } catch {
            journal.withLock { $0.releaseSequence(of: signed) }
            throw error
        }
        return try await submit(signed)
    }

    /// Like `build`, without a fee payer or an expiry time.
    public func prepare(
        _ actions: [Action], from sender: Address, lane: UInt16 = 0, feeLimit: Amount,
        memo: String = ""
    ) async throws -> Transaction {
        try await build(actions, from: sender, lane: lane, feeLimit: feeLimit, memo: memo)
    }

    /// Builds a transaction with the proven sequence, or the next one after this client's unsettled
    /// transactions. Only `broadcast` or `submit` reserves that sequence.
    ///
    /// - Parameters:
    ///   - lane: of a session key, if one is to sign.
    ///   - feePayer: must also sign.
    /// - Throws: `NodeClientError.unsettled` while the outcome of an identical one is unknown.
    public func build(
        _ actions: [Action], from sender: Address, lane: UInt16 = 0, feePayer: Address? = nil,
        feeLimit: Amount, memo: String = "", expiresAt: Timestamp? = nil
    ) async throws -> Transaction {
        try await draft(
            actions, from: sender, lane: lane, feePayer: feePayer, feeLimit: feeLimit, memo: memo,
            expiresAt: expiresAt
        ).transaction
    }

    private func draft(
        _ actions: [Action], from sender: Address, lane: UInt16 = 0, feePayer: Address? = nil,
        feeLimit: Amount, memo: String, expiresAt: Timestamp? = nil
    ) async throws -> (transaction: Transaction, account: ProvenAccount) {
        var wanted = Transaction(
            chainID: genesis.chainID, sender: sender, sequence: 0, lane: lane, validUntil: .genesis,
            maxFee: .zero, gasLimit: 0, feePayer: feePayer, actions: actions, memo: Array(memo.utf8)
        )
        let trust: Trust = wanted.defendsAccount ? .expired : .recent(nil)
        wanted.expiresAt = expiresAt
        wanted.rightsVersion = try await rightsVersion(for: actions, of: sender, trust: trust)

        let chain = ChainDescription(genesis)
        let intent = Intent(
            sender: sender.text(prefix: genesis.prefix),
            actions: actions.map { ActionJSON($0, chain) }, memo: memo, lane: lane,
            feePayer: feePayer?.text(prefix: genesis.prefix), expiresAtMs: expiresAt,
            rightsVersion: wanted.rightsVersion)
        var request = try connection.request(Routes.build)
        request.post(API.json(intent), as: "application/json")
        async let proven = provenAccount(sender, trust: trust)
        let built: BuildJSON = try await answer(to: request)
        let account = try await proven
        // The node's sequence serves only to compare its bytes.
        (wanted.sequence, wanted.validUntil) = (built.sequence.value, built.validUntil)
        (wanted.maxFee, wanted.gasLimit) = (built.maxFee, built.gasLimit.value)
        // A repeat is reported first, because the earlier payment can make its dry run fail.
        var transaction = try journal.withLock { try $0.sequenced(wanted, after: account) }
        guard built.simulation.code == ReceiptStatus.ok.code else {
            throw NodeClientError.wouldFail(built.simulation)
        }
        guard built.unsigned == wanted.encoded().hex,
            NodeProposal.isValidity(wanted.validUntil, after: account.header.height)
        else { throw NodeClientError.otherTransaction }
        // A thief's pending transaction may have this sequence.
        if transaction.defendsAccount, let fee = try? await simulate(transaction).pool?.leastFee {
            transaction.maxFee = max(transaction.maxFee, fee)
        }
        guard transaction.maxFee <= feeLimit else {
            throw NodeClientError.feeTooHigh(transaction.maxFee)
        }
        return (transaction, account)
    }

    private func rightsVersion(for actions: [Action], of sender: Address, trust: Trust)
        async throws -> UInt64?
    {
        guard actions.contains(where: \.changesRights) else { return nil }
        let upgrade = try await read(Routes.upgrade, trust: trust).value
        guard Revision(version: upgrade.version)?.checksPreconditions != false else { return nil }
        let name = sender.text(prefix: genesis.prefix)
        return try await read(Routes.account, [name], trust: trust).value.rightsVersion?.value ?? 0
    }

    private struct Intent: Encodable {
        let sender: String
        let actions: [ActionJSON]
        let memo: String
        let lane: UInt16
        let feePayer: String?
        let expiresAtMs: Timestamp?
        let rightsVersion: UInt64?
    }

    public func sign(_ transaction: Transaction, with key: borrowing SigningKey)
        -> SignedTransaction
    {
        let signature = key.sign(transaction.signBytes(genesisHash: genesisHash))
        return SignedTransaction(
            transaction: transaction,
            signatures: [TransactionSignature(key: key.publicKey, signature: signature)])
    }

    /// - Parameter signers: no more than needed, in the ledger's order: the sender's by ascending
    ///   key, then the fee payer's.
    public func sign(_ transaction: Transaction, with signers: [any TransactionSigner]) async throws
        -> SignedTransaction
    {
        var signatures: [TransactionSignature] = []
        for signer in signers where !signatures.contains(where: { $0.key == signer.key }) {
            signatures.append(try await signer.sign(transaction, genesisHash: genesisHash))
        }
        return SignedTransaction(transaction: transaction, signatures: signatures)
    }

    /// What the node says that a transaction would do now. It needs no signatures.
    public func simulate(_ transaction: Transaction) async throws -> SimulationJSON {
        try await answer(
            to: connection.request(
                Routes.simulate,
                carrying: SignedTransaction(transaction: transaction, signatures: [])))
    }
}
