import Codec
import Cryptography

extension Transaction {
    /// The keys that the sender names for itself or for a new account. They sign along, so that a
    /// mistyped one locks nobody out.
    public var newSigners: [SignerSet] {
        var sets: [SignerSet] = []
        for case .account(let action) in actions {
            if case .setAuthority(let custody) = action { sets.append(custody.signers) }
            if case .create(let custody) = action { sets.append(custody.signers) }
        }
        return sets
    }

    /// The fee payer, if it is not the sender.
    public var otherPayer: Address? { feePayer == sender ? nil : feePayer }
}
