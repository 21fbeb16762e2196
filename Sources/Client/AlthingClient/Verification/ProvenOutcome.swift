import Chain

/// What proofs show to have become of a transaction (<doc:Proofs#Receipts>). The JavaScript client
/// decides alike, and `Tests/ClientScenarios/outcomes.json` tests both.
package enum ProvenOutcome: String, Sendable {
    case succeeded, failed, replaced, expired

    /// A transaction in a finalized block.
    package struct Inclusion: Sendable {
        let transaction: Transaction
        let isOK: Bool
        let height: Height

        package init(_ transaction: Transaction, isOK: Bool, at height: Height) {
            (self.transaction, self.isOK, self.height) = (transaction, isOK, height)
        }

        func sharesSlot(with own: Transaction) -> Bool {
            (transaction.sender, transaction.lane, transaction.sequence)
                == (own.sender, own.lane, own.sequence)
        }

        package func rulesOut(_ own: Transaction) -> Bool {
            guard transaction != own else { return !isOK }
            // Any other lane restarts at 0 after its last transaction expires, so `own` could have
            // executed before a restart, or could still execute after one.
            return sharesSlot(with: own)
                && (own.lane == 0
                    || height <= own.validUntil && own.validUntil <= transaction.validUntil)
        }
    }

    /// The next sequence of a transaction's lane, after a finalized block.
    package struct Slot: Sendable {
        let next: UInt64
        let height: Height
        let time: Timestamp

        package init(next: UInt64, at height: Height, _ time: Timestamp) {
            (self.next, self.height, self.time) = (next, height, time)
        }

        func rulesOut(_ own: Transaction) -> Bool {
            let hasExpired = height >= own.validUntil || own.expiresAt.map { time >= $0 } == true
            // A lane other than 0 remembers a transaction only until its `validUntil`.
            return hasExpired && next <= own.sequence && (own.lane == 0 || height <= own.validUntil)
        }
    }

    /// Nil if the transaction may have been executed, or still can be.
    package init?(of own: Transaction, _ inclusion: Inclusion?, _ slot: Slot?) {
        if let inclusion, inclusion.transaction == own {
            self = inclusion.isOK ? .succeeded : .failed
        } else if inclusion?.rulesOut(own) == true || slot?.rulesOut(own) == true {
            self = inclusion?.sharesSlot(with: own) == true ? .replaced : .expired
        } else {
            return nil
        }
    }
}
