import API
import Chain
import Codec
import Cryptography
import Foundation
import FoundationNetworking

extension NodeClient {
    /// Signs actions with an account's key, sends them, and waits until they are final. The receipt
    /// may still say that they failed: the state may change between the trial and the block.
    ///
    /// - Parameter feeLimit: in base units; the node names the fee, and gets no more than this.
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
        let transaction = try await prepare(
            actions, from: Address(key.publicKey), feeLimit: feeLimit, memo: memo)
        let signed = sign(transaction, with: key)
        try await onSigned(signed)
        return try await submit(signed)
    }

    /// Has the node find sequence, gas and fee for actions, and try them.
    ///
    /// - Parameter lane: of a session key, if one is to sign.
    public func prepare(
        _ actions: [Action], from sender: Address, lane: UInt16 = 0, feeLimit: Amount,
        memo: String = ""
    ) async throws -> Transaction {
        let version = try await rightsVersion(for: actions, of: sender, isVerified: false)
        return try await build(
            actions, sender, lane, nil, feeLimit, memo, nil, rightsVersion: version)
    }

    /// Like `prepare`, with a fee payer, who must also sign, and an expiry time.
    public func build(
        _ actions: [Action], from sender: Address, lane: UInt16 = 0, feePayer: Address? = nil,
        feeLimit: Amount, memo: String = "", expiresAt: Timestamp? = nil
    ) async throws -> Transaction {
        let version = try await rightsVersion(for: actions, of: sender, isVerified: true)
        return try await build(
            actions, sender, lane, feePayer, feeLimit, memo, expiresAt, rightsVersion: version)
    }

    private func build(
        _ actions: [Action], _ sender: Address, _ lane: UInt16, _ feePayer: Address?,
        _ feeLimit: Amount, _ memo: String, _ expiresAt: Timestamp?, rightsVersion: UInt64?
    ) async throws -> Transaction {
        let chain = ChainDescription(genesis)
        let intent = Intent(
            sender: sender.text(prefix: genesis.prefix),
            actions: actions.map { ActionJSON($0, chain) }, memo: memo, lane: lane,
            feePayer: feePayer?.text(prefix: genesis.prefix), expiresAtMs: expiresAt,
            rightsVersion: rightsVersion)
        var request = try connection.request(Routes.build)
        request.post(API.json(intent), as: "application/json")
        async let proven = provenSlot(of: intent.sender, lane: lane)
        let built: BuildJSON = try await answer(to: request)
        guard built.simulation.code == ReceiptStatus.ok.code else {
            throw NodeClientError.wouldFail(built.simulation)
        }
        var wanted = Transaction(
            chainID: genesis.chainID, sender: sender, sequence: built.sequence.value, lane: lane,
            validUntil: built.validUntil, maxFee: built.maxFee, gasLimit: built.gasLimit.value,
            feePayer: feePayer, actions: actions, memo: Array(memo.utf8))
        wanted.expiresAt = expiresAt
        wanted.rightsVersion = intent.rightsVersion
        guard built.unsigned == wanted.encoded().hex else { throw NodeClientError.otherTransaction }
        guard wanted.maxFee <= feeLimit else { throw NodeClientError.feeTooHigh(wanted.maxFee) }
        guard let (next, height) = try await proven else { return wanted }
        guard let sequence = NodeProposal.sequence(wanted.sequence, proven: next),
            NodeProposal.isValidity(wanted.validUntil, after: height)
        else { throw NodeClientError.otherTransaction }
        wanted.sequence = sequence
        return wanted
    }

    private func provenSlot(of sender: String, lane: UInt16) async throws -> (UInt64, Height)? {
        guard canVerify else { return nil }
        if lane == 0 {
            let account = try await verified(Routes.account, sender)
            return (account.value.sequence.value, account.header.height)
        }
        let lanes = try await verified(Routes.lanes, sender, query: [("limit", "100")])
        let next = lanes.value.items.first { $0.lane == lane }?.sequence.value
        return (next ?? 0, lanes.header.height)
    }

    /// - Parameter isVerified: false for `prepare`, which must work without a current checkpoint.
    private func rightsVersion(for actions: [Action], of sender: Address, isVerified: Bool)
        async throws -> UInt64?
    {
        guard actions.contains(where: \.changesRights) else { return nil }
        let upgrade = try await isVerified ? verified(Routes.upgrade).value : get(Routes.upgrade)
        guard Revision(version: upgrade.version)?.checksPreconditions != false else { return nil }
        let name = sender.text(prefix: genesis.prefix)
        let account =
            try await isVerified ? verified(Routes.account, name).value : get(Routes.account, name)
        return account.rightsVersion?.value ?? 0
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

    /// Sends a transaction without waiting. A node can execute it despite returning an error.
    public func broadcast(_ transaction: SignedTransaction) async throws {
        _ = try await Self.body(
            of: connection.request(Routes.submit, carrying: transaction), connection)
    }

    /// Sends a transaction and waits until it is final. The same one happens once however often it
    /// is sent, so that after any error it can be sent again.
    ///
    /// - Throws: `NodeClientError.unproven` if the node reports a result without its proof.
    public func submit(_ transaction: SignedTransaction) async throws -> TransactionJSON {
        let request = try connection.request(
            Routes.submit, carrying: transaction, [("wait", "final")])
        return try await confirm(try await answer(to: request), of: transaction.id)
    }

    /// What became of a transaction, whichever keys signed it. Ask before you repeat a payment.
    public func status(of transaction: Transaction) async throws -> TransactionStatusJSON {
        let unsigned = SignedTransaction(transaction: transaction, signatures: [])
        return try await answer(to: connection.request(Routes.statusOfCopies, carrying: unsigned))
    }
}
