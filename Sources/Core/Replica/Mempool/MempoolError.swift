import Chain

/// Why the pool does not take a transaction.
public enum MempoolError: Error, Equatable, Sendable {
    /// The very same transaction is in the pool, or was in a recent block.
    case known
    case sequenceTooLow(next: UInt64)
    case sequenceTooFarAhead(next: UInt64)
    case laneFull(limit: Int)
    case accountFull(limit: Int)
    case sourceFull
    /// The payer cannot cover the maximum fees of all its waiting transactions.
    case feesExceedBalance
    /// Another transaction has this sequence, and a replacement must offer an eighth more.
    case replacementUnderpriced
    /// Everything in the pool offers at least as much.
    case poolFull
    case expired(validUntil: Height, height: Height)

    /// What the sender is told.
    var refusal: Refusal { Refusal(reason, mayBeCuredByWaiting: mayBeCuredByWaiting) }

    private var reason: Reason {
        switch self {
        case .known: Reason("tx.known")
        case .sequenceTooLow(let next): Reason("tx.sequence_too_low", ["expected": .number(next)])
        case .sequenceTooFarAhead(let next):
            Reason("tx.sequence_too_far", ["expected": .number(next)])
        case .laneFull(let limit): Reason("pool.lane_full", ["limit": .number(UInt64(limit))])
        case .accountFull(let limit): Reason("pool.account_full", ["limit": .number(UInt64(limit))])
        case .feesExceedBalance: Reason("pool.fees_exceed_balance")
        case .sourceFull: Reason("pool.source_full")
        case .replacementUnderpriced: Reason("pool.replacement_underpriced")
        case .poolFull: Reason("pool.full")
        // The pool knows the last final block, and the ledger's reason names the next one.
        case .expired(let validUntil, let height):
            Rejection.expired(validUntil: validUntil, height: height.advanced(by: 1)).reason
        }
    }

    /// Whether another node, whose pool has another past, may have taken it and name it in a block.
    var leavesItToOthers: Bool {
        switch self {
        case .known, .sequenceTooLow, .expired: false
        case .sequenceTooFarAhead, .laneFull, .accountFull, .sourceFull, .feesExceedBalance,
            .poolFull,
            .replacementUnderpriced:
            true
        }
    }

    /// Whether the same transaction may be taken later.
    private var mayBeCuredByWaiting: Bool {
        switch self {
        case .sequenceTooFarAhead, .laneFull, .accountFull, .sourceFull, .feesExceedBalance,
            .poolFull:
            true
        case .known, .sequenceTooLow, .replacementUnderpriced, .expired: false
        }
    }
}
