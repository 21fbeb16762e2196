import Chain

/// Bounds what a node proposes for a transaction, because it can keep the signature for later.
package enum NodeProposal {
    /// A mempool holds at most this many transactions of one account.
    private static let pendingMax: UInt64 = 1_024
    /// Nodes propose less than 10,000 blocks; the rest allows for a slow request.
    private static let validityMax: UInt64 = 20_000

    /// The sequence to sign, which is never a used one. Nil if no mempool explains the proposal.
    package static func sequence(_ proposed: UInt64, proven: UInt64) -> UInt64? {
        guard proposed > proven else { return proven }
        return proposed - proven <= pendingMax ? proposed : nil
    }

    static func isValidity(_ validUntil: Height, after proven: Height) -> Bool {
        validUntil <= proven.advanced(by: validityMax)
    }
}
