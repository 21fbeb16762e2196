/// Why a transaction is not taken, or waits no more though no block has it.
///
/// The ledger, the pool and the node all answer with this, and it reaches the API as they made it.
/// It has no words: those for its reason are in the target `Texts`, in `Sentences`.
public struct Refusal: Error, Equatable, Sendable {
    public let reason: Reason
    /// Whether the same transaction may be taken later, as when the pool is full or a sequence is
    /// missing; of one that has left the pool, whether a block may still contain it.
    public let mayBeCuredByWaiting: Bool
    /// The least highest fee with which it would get into the pool. The pool names one only when
    /// it is asked beforehand, and only where a fee helps.
    public var leastFee: Amount?

    public init(_ reason: Reason, mayBeCuredByWaiting: Bool) {
        self.reason = reason
        self.mayBeCuredByWaiting = mayBeCuredByWaiting
    }

    public init(_ rejection: Rejection) {
        self.init(rejection.reason, mayBeCuredByWaiting: rejection.mayBeCuredByWaiting)
    }

    public var code: String { reason.code }
}
