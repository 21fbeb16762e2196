import Chain
import Cryptography

extension Transaction {
    /// What stays the same when a program repeats a payment.
    struct Purpose: Hashable, Sendable {
        let sender: Address
        let actions: [Action]
        let memo: [UInt8]
    }

    var purpose: Purpose { Purpose(sender: sender, actions: actions, memo: memo) }

    /// Whether both have the same purpose, and at most one can execute. That needs the same
    /// `validUntil`, because a lane other than 0 restarts once its transactions have expired.
    func isCopy(of other: Transaction) -> Bool {
        (lane, sequence, validUntil) == (other.lane, other.sequence, other.validUntil)
            && purpose == other.purpose
    }

    /// Whether it does nothing but stop a pending change, revoke session keys or replace keys.
    var defendsAccount: Bool {
        actions.allSatisfy { action in
            guard case .account(let change) = action else { return false }
            if case .setAuthority = change { return true }
            return change.actionType.definition.traits.contains(.isUrgent)
        }
    }
}
