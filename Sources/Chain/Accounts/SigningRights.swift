import Cryptography

/// Who may sign for an account after a block that changed it, for a pool, which reads no state.
public struct SigningRights: Hashable, Sendable {
    public let account: Address
    /// Nil while it belongs to the key that its address is the hash of.
    public let signers: SignerSet?
    public let sessions: [Session]

    public init(of account: Address, signers: SignerSet?, sessions: [Session]) {
        self.account = account
        self.signers = signers
        self.sessions = sessions
    }

    /// Whether a transaction that the account sends or pays for still has the signatures for that.
    public func allow(_ signed: SignedTransaction) -> Bool {
        let transaction = signed.transaction
        let keys = signed.signatures.map(\.key)
        let own = signers ?? keys.first { $0.isFirst(of: account) }.map { SignerSet($0) }
        guard let own, own.isReached(by: keys) else {
            return transaction.sender == account
                && sessions.contains {
                    $0.key == keys.first && $0.objection(to: transaction) == nil
                }
        }
        // Which keys another party needs, only the ledger knows.
        return transaction.otherPayer != nil
            || SignerSet.choose(from: keys, for: [own] + transaction.newSigners) == keys
    }
}
