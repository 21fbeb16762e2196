/// Every action and every proposal action, by its `type` in the API.
///
/// Each has one `definition`. `Tools/generate/run` derives the JavaScript client's table, the SDK's
/// types and <doc:ActionEncoding> from them. Tests compare them with the hand-written codecs.
public enum ActionType: String, CaseIterable, Sendable {
    case transfer, submitProposal, addDeposit, castBallot, cancelProposal, claimDeposit
    case createValidator, editValidator, unjail, leaveValidator, rotateKey, delegate, undelegate
    case cancelUnbonding, redelegate, setStakeMode, claimStake, claimReturn
    case setRepresentatives, executeProposal, signPetition, claimStream
    case storeCode, createContract, callContract, migrateContract, setKeeper
    case createToken, mintToken, burnToken, setMinter
    case setAuthority, stopChange, recoverAccount, createAccount, grantSession, revokeSession
    case revokeAllSessions
    case proposeWithDocuments
    case payFromStream, closeStream, delegateFromStream, createInvitation, cancelInvitation
    case acceptInvitation, setProfile, propose, reviseProposal, comment, castRanking
    case createCommittee, setMembers, dissolveCommittee, resign, openMotion, approveMotion
    case rejectMotion, executeMotion, withdrawMotion, stand, withdrawCandidacy, castAllocation
    case setParameter, spend, stream, recallStream, createAsset, mint, returnStake, pause, resume
    case cancelQueued, upgrade, cancelUpgrade, pauseContract, resumeContract
    case budget, grant, vesting, describe, appointCommittee, electCommittee, suspendCommittee
}

/// One row of the table of actions.
public struct ActionDefinition: Sendable {
    /// What may contain an action.
    public struct Places: OptionSet, Sendable {
        public static let transaction = Places(rawValue: 1)
        public static let motion = Places(rawValue: 2)
        public static let proposal = Places(rawValue: 4)

        public let rawValue: UInt8

        public init(rawValue: UInt8) { self.rawValue = rawValue }
    }

    /// What a client must know to build a transaction and to report its result.
    public struct Traits: OptionSet, Sendable {
        /// It pays `amount` of `asset` to `to`, and counts towards a motion's payments hash.
        public static let isPayment = Traits(rawValue: 1)
        /// It creates an account whose address derives from the transaction's sequence.
        public static let createsAddress = Traits(rawValue: 2)
        /// Other transactions can raise its gas between the dry run and the block.
        public static let hasVaryingGas = Traits(rawValue: 4)
        /// It names keys, so it needs cosigners or a review of the account's current keys.
        public static let managesKeys = Traits(rawValue: 8)
        /// Its `signers` must sign too.
        public static let namesSigners = Traits(rawValue: 16)
        /// It lets a key or a guardian act for the sender, and so needs a `rightsVersion`.
        public static let changesRights = Traits(rawValue: 32)
        /// It defends an account, so it must not wait for a thief's pending transactions.
        public static let isUrgent = Traits(rawValue: 64)

        public let rawValue: UInt8

        public init(rawValue: UInt8) { self.rawValue = rawValue }
    }

    /// The first protocol version that decodes it.
    public let since: Revision
    public let places: Places
    /// Nil if no session key may sign it.
    public let permission: Session.Permission?
    /// Whether a duplicate costs no more than its fee.
    public let isRepeatable: Bool
    public let traits: Traits
    // The ledger reads a definition for every action, which must not allocate these.
    private let lazyTags: @Sendable () -> [UInt32]
    private let lazyFields: @Sendable () -> ActionFields

    init(
        _ tags: @autoclosure @escaping @Sendable () -> [UInt32], since: Revision, in places: Places,
        session permission: Session.Permission?, isRepeatable: Bool, _ traits: Traits = [],
        fields: @autoclosure @escaping @Sendable () -> ActionFields
    ) {
        (self.since, self.places, self.permission) = (since, places, permission)
        (self.isRepeatable, self.traits) = (isRepeatable, traits)
        (lazyTags, lazyFields) = (tags, fields)
    }

    public var tags: [UInt32] { lazyTags() }
    public var fields: ActionFields { lazyFields() }

    /// The tags inside a proposal, where the treasury's contract actions have their own first tag.
    public var proposalTags: [UInt32] {
        places == .proposal ? tags : [Decision.contractTag] + tags.dropFirst()
    }
}
