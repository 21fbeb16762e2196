import Chain

/// Bounds what a node proposes for a transaction, because it can keep the signature for later.
enum NodeProposal {
    /// Nodes propose less than 10,000 blocks; the rest allows for a slow request.
    private static let validityMax: UInt64 = 20_000

    static func isValidity(_ validUntil: Height, after proven: Height) -> Bool {
        validUntil <= proven.advanced(by: validityMax)
    }
}
