import Chain
import Cryptography

/// What the door knows of a transaction's lane when it lets the transaction in.
public struct AdmissionFacts: Hashable, Sendable {
    /// The next sequence of (sender, lane) in the finalized state.
    public let nextSequence: UInt64
    /// The peer that sent the transaction; nil if it was submitted here.
    public let source: PublicKey?
    /// The fee payer's balance in the finalized state; nil skips the check of its total fees.
    public let payerBalance: Amount?
    /// Whether its gas limit exceeds half a block, so that even a half-empty block can skip it.
    public var isBulky = false
    /// The sender's voting power if it is a first ballot on a proposal, and otherwise zero.
    public var firstBallotPower: UInt64 = 0

    public init(nextSequence: UInt64, source: PublicKey?, payerBalance: Amount? = nil) {
        self.nextSequence = nextSequence
        self.source = source
        self.payerBalance = payerBalance
    }
}
