import Chain

extension ActionType {
    /// Stands for every proposal action outside a proposal.
    static let misplaced = spend
    /// Everything that an account can sign.
    static let ofAccounts = allCases.filter { $0.definition.places != .proposal } + [misplaced]

    var needsMotion: Bool { definition.places == .motion }

    init(_ action: Action) {
        self = if case .misplaced = action { .misplaced } else { action.actionType }
    }
}

/// Every decision that a proposal can contain.
enum DecisionKind: CaseIterable {
    case setParameter, spend, stream, recallStream, createAsset, mint, returnStake, pause, resume
    case cancelQueued, upgrade, cancelUpgrade, pauseContract, resumeContract
    case storeCode, createContract, callContract, migrateContract, setKeeper
    case budget, grant, vesting, describe, appointCommittee, electCommittee, suspendCommittee
    case amendCharter, approvalPoll, fundingRound, misplaced

    init(_ decision: Decision) {
        self =
            switch decision {
            case .setParameter: .setParameter
            case .spend: .spend
            case .stream: .stream
            case .recallStream: .recallStream
            case .createAsset: .createAsset
            case .mint: .mint
            case .returnStake: .returnStake
            case .pause: .pause
            case .resume: .resume
            case .cancelQueued: .cancelQueued
            case .upgrade: .upgrade
            case .cancelUpgrade: .cancelUpgrade
            case .pauseContract: .pauseContract
            case .resumeContract: .resumeContract
            case .community(.budget): .budget
            case .community(.grant): .grant
            case .community(.vesting): .vesting
            case .community(.describe): .describe
            case .community(.amendCharter): .amendCharter
            case .community(.approvalPoll): .approvalPoll
            case .community(.fundingRound): .fundingRound
            case .committee(.appoint): .appointCommittee
            case .committee(.elect): .electCommittee
            case .committee(.suspend): .suspendCommittee
            case .contract(.store): .storeCode
            case .contract(.create): .createContract
            case .contract(.call): .callContract
            case .contract(.migrate): .migrateContract
            case .contract(.setKeeper): .setKeeper
            case .misplaced: .misplaced
            }
    }
}
