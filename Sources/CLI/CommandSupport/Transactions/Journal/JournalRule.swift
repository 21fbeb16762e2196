import Chain
import Cryptography

/// How the journal constrains a new transaction (<doc:UseTheCLI#Check-transaction-status>).
enum JournalRule {
    /// Whether both would have the same effect. The fee, lane, sequence and expiry do not count.
    static func isRepeat(_ new: Transaction, of old: Transaction) -> Bool {
        !new.isDefensive
            && (new.sender, new.actions, new.memo) == (old.sender, old.actions, old.memo)
    }

    /// The proven sequence, or the first one after it that no recorded transaction has.
    ///
    /// - Parameter pending: the node's next sequence after its mempool. It can only lower the
    ///   result, so that nothing waits behind a transaction which the node has lost or refused.
    static func sequence(proven: UInt64, recorded: Set<UInt64>, pending: UInt64) -> UInt64 {
        var next = proven
        while next < pending, recorded.contains(next) { next += 1 }
        return next
    }

    /// Whether a proven state shows that no later block can contain a transaction.
    ///
    /// - Parameter laneEnd: the height at which its lane restarts at 0; nil if it never does.
    static func isClosed(
        _ transaction: Transaction, proven: UInt64, laneEnd: Height?, at height: Height
    ) -> Bool {
        let end = transaction.validUntil
        return height >= end || proven > transaction.sequence && (laneEnd ?? end) >= end
    }
}

extension Transaction {
    /// Whether it only stops a thief or another transaction. The journal never blocks these.
    package var isDefensive: Bool {
        actions.allSatisfy { action in
            if case .account(.revoke) = action { return true }
            return [.account(.stop), .account(.revokeAll), .cancellation(by: sender)]
                .contains(action)
        }
    }
}

extension Action {
    /// Uses up a sequence and changes nothing else.
    package static func cancellation(by sender: Address) -> Action {
        .transfer(to: sender, asset: .native, amount: Amount(1))
    }
}
