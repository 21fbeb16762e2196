extension ProblemKind {
    // Any request.
    public static let badParameter = ProblemKind(400, "request.bad_parameter")
    public static let unknownParameter = ProblemKind(400, "request.unknown_parameter")
    public static let unknownRoute = ProblemKind(404, "request.unknown_route")
    /// Nothing is there for this method.
    public static let unknownMethod = ProblemKind(405, "request.unknown_route")
    public static let badHost = ProblemKind(421, "request.bad_host")
    public static let foreignOrigin = ProblemKind(403, "request.foreign_origin")
    public static let rateLimited = ProblemKind(429, "request.rate_limited")

    static let ofAnyRequest = [badParameter, unknownParameter, badHost, foreignOrigin, rateLimited]

    // One that carries something.
    public static let tooLarge = ProblemKind(413, "request.too_large")
    public static let malformedTransaction = ProblemKind(400, "tx.malformed")
    public static let malformedBatch = ProblemKind(400, "tx.malformed_batch")

    public static let malformedIntent = ProblemKind(400, "tx.malformed_intent")
    public static let malformedQuery = ProblemKind(400, "contract.malformed_query")

    // A transaction that is sent. What pool and ledger refuse has codes of theirs.
    public static let refusedTransaction = ProblemKind(422, "*")
    public static let noRoom = ProblemKind(503, "pool.full")
    public static let transactionTimeout = ProblemKind(504, "tx.timeout")
    public static let tooManyWaiting = ProblemKind(503, "tx.too_many_waiting")

    // What is not there.
    public static let transactionNotFound = ProblemKind(404, "tx.not_found")
    /// What became of one that was taken; no other says that nothing of it will happen.
    public static let transactionExpired = ProblemKind(404, "tx.expired")
    public static let transactionReplaced = ProblemKind(404, "tx.replaced")
    public static let transactionSuperseded = ProblemKind(404, "tx.superseded")
    public static let transactionDropped = ProblemKind(404, "tx.dropped")
    public static let blockNotFound = ProblemKind(404, "block.not_found")
    public static let blockPruned = ProblemKind(410, "block.pruned")
    public static let statePruned = ProblemKind(410, "state.pruned")
    public static let eventsPruned = ProblemKind(410, "events.pruned")
    public static let epochNotFound = ProblemKind(404, "epoch.not_found")
    public static let epochProofPruned = ProblemKind(410, "epoch.proof_pruned")
    public static let validatorNotFound = ProblemKind(404, "validator.not_found")
    public static let escrowNotFound = ProblemKind(404, "staking.unknown_escrow")
    public static let proposalNotFound = ProblemKind(404, "gov.proposal_not_found")
    public static let dryRunNotFound = ProblemKind(404, "gov.no_dry_run")
    public static let parameterNotFound = ProblemKind(404, "gov.unknown_parameter")
    public static let invitationNotFound = ProblemKind(404, "invitation.not_found")
    public static let committeeNotFound = ProblemKind(404, "committee.unknown")
    public static let motionNotFound = ProblemKind(404, "motion.unknown")
    public static let streamNotFound = ProblemKind(404, "gov.stream_not_found")
    public static let assetNotFound = ProblemKind(404, "bank.asset_not_found")
    public static let contractNotFound = ProblemKind(404, "contract.unknown")
    public static let codeNotFound = ProblemKind(404, "contract.unknown_code")
    public static let methodNotFound = ProblemKind(404, "contract.unknown_method")

    // Documents.
    public static let documentNotFound = ProblemKind(404, "document.not_found")
    public static let documentIncomplete = ProblemKind(404, "document.incomplete")
    public static let documentRefused = ProblemKind(410, "document.refused")
    public static let malformedChunk = ProblemKind(400, "document.malformed_chunk")
    public static let wrongChunk = ProblemKind(422, "document.wrong_chunk")
    public static let noRoomForDocument = ProblemKind(503, "document.no_room")

    public static let tooManyStreams = ProblemKind(429, "request.too_many_streams")
}
