import Chain

/// What work costs. One gas stands for about one nanosecond of one core.
///
/// The figures keep a plain transfer below 30,000 gas, so that the default block of 60 M gas has
/// room for as many of them as fit its 512 KiB. A signature is charged a quarter of the 40 µs that
/// it takes, because it is verified before the block, once per node, on every core.
public enum GasSchedule {
    /// For being in a block at all: sequence, fee, receipt.
    public static let transaction: UInt64 = 5_000
    /// For each byte of the signed transaction.
    public static let transactionByte: UInt64 = 10
    /// For each signature.
    public static let signature: UInt64 = 10_000
    /// For one of P-256 or of a passkey: OpenSSL takes twice as long as libsodium for Ed25519
    /// (measured).
    public static let p256Signature: UInt64 = 20_000
    /// For finding that a new key of P-256 is a point of the curve (measured).
    public static let p256Point: UInt64 = 20_000
    /// For reading and writing the record of a session key that signs.
    public static let session: UInt64 = 5_000
    /// For each byte of keys and values that the actions write: hashing, disk, for ever.
    public static let writtenByte: UInt64 = 20

    /// For each action after the first. Its records may all be uncached, and take a transaction
    /// few bytes to name (`benchmark --only cold`).
    static let furtherAction: UInt64 = 8_000
    /// For updating the sum that is delegated to a representative: up to three uncached records.
    static let delegatedSum: UInt64 = 15_000
    /// For adding a key's link and, in advance, for removing it. Removals cost nothing, because
    /// they depend on the epoch and would make a dry run's gas unreliable.
    static let keyLink: UInt64 = 10_000
    /// For adding or removing the index entry of a committee's member.
    static let membership: UInt64 = 15_000
    /// For reading the rights of a member who has voted on a motion.
    static let motionVote: UInt64 = 5_000
    /// For each byte of a motion's content that is encoded and hashed, or read and decoded.
    static let motionByte: UInt64 = 40
    /// For checking a bid, and for its dry run apart from what that writes.
    static let bid: UInt64 = 100_000
    /// For finding the winners before and after any ballot in a cumulative election.
    static let electionBallot: UInt64 = 60_000
    /// For reading and rewriting a committee's waits, with any ballot on its suspension.
    static let suspensionBallot: UInt64 = 40_000
    /// For starting a motion's wait, and for moving its expiry then and after holds.
    static let motionWait: UInt64 = 40_000
    /// For an appointment, election or suspension, executed or tried; for opening a suspension.
    static let seating: UInt64 = 100_000

    /// For each record of the past that a vote, a petition or a claim reads: a search. In RocksDB
    /// it takes 2.0 µs where its block is hot, and 4.8 µs where it is only cached (measured, a
    /// million keys); of what a first vote is charged for about half are searches, the rest comes
    /// from what those found.
    public static let search: UInt64 = 2_000

    /// For a block that is full of bytes: the default block gas limit.
    static let blockOfBytes: UInt64 = 60_000_000
    /// What the actions of one proposal may use, executed or tried (<doc:Governance#Execution>).
    public static let proposalLimit: UInt64 = 10_000_000

    /// What a contract asks of the ledger (<doc:Contracts#Gas>); the processor counts instructions.
    public enum Contract {
        /// For 64 KiB of fresh memory, and for reading record and code.
        public static let call: UInt64 = 8_000
        public static let imageBytesPerGas: UInt64 = 4
        /// For hashing and checking each byte of an image that is stored.
        public static let storedByte: UInt64 = 5
        public static let hostCall: UInt64 = 200
        public static let facts: UInt64 = 500
        /// For a value of the state that is looked up.
        public static let record: UInt64 = 3_000
        /// For a new path in the tree and on the disk, which a record needs once however often an
        /// action changes it.
        public static let changedRecord: UInt64 = 16_000
        /// For looking at both accounts, and for the event that their histories get.
        public static let payment: UInt64 = 10_000
        public static let token: UInt64 = 20_000
        public static let event: UInt64 = 1_000
        /// For each byte of a result or an event.
        public static let toldByte: UInt64 = 10
    }

    /// For the work of an action besides what it writes.
    public static func cost(of action: Action) -> UInt64 {
        if case .misplaced(let decision) = action { return decision.rules.gas }
        return action.actionType.definition.gas + sizeCost(of: action)
    }

    /// What an action's lists add to the fixed gas that the schema gives it.
    private static func sizeCost(of action: Action) -> UInt64 {
        switch action {
        case .submitProposal(let draft), .proposeWithDocuments(let draft, _):
            5_000 * UInt64(draft.decisions.count)
                + bid * UInt64(draft.decisions.fundingRound?.bids.count ?? 0)
        case .community(.propose(let submission, _)), .community(.revise(_, let submission)):
            sizeCost(of: .submitProposal(submission.draft))
                + 25_000 * UInt64(submission.options.count)
        case .contract(.store(let image)): Contract.storedByte * UInt64(image.count)
        case .committee(.create(_, let roster)), .committee(.setMembers(let roster)):
            search * UInt64(roster.members.count)
        case .committee(.open(let content, _)): 2_000 * UInt64(content.actions.count)
        default: 0
        }
    }

    /// What a transaction uses at least, because its bytes take room in a block: a block that is
    /// full of bytes costs as much as one that is full of gas.
    static func occupied(byteCount: Int, _ rules: Rules) -> UInt64 {
        guard rules.revision >= .two else { return 0 }
        let gas = rules.revision.fixesBytePrice ? blockOfBytes : rules.blockGasLimit
        return multiplyDividingUp(UInt64(byteCount), gas, by: UInt64(Limits.transactionsBytesMax))
            ?? gas
    }

    /// What a transaction costs before anything that its actions write.
    ///
    /// - Parameter p256Count: how many of the signatures are not Ed25519.
    public static func intrinsic(
        _ transaction: Transaction, byteCount: Int, signatureCount: Int, p256Count: Int = 0,
        revision: Revision
    ) -> UInt64 {
        // Every count is bounded by `Limits`, so that no sum comes near 2^64.
        precondition(byteCount <= Limits.transactionBytesMax, "the size was checked")
        var gas = Self.transaction
        gas += transactionByte * UInt64(byteCount)
        gas += signature * UInt64(signatureCount - p256Count) + p256Signature * UInt64(p256Count)
        for action in transaction.actions {
            gas += cost(of: action)
        }
        if revision.chargesBatchedWrites {
            gas += furtherAction * UInt64(transaction.actions.dropFirst().count)
        }
        return gas
    }
}
