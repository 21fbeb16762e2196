import Chain

/// Every action that an account can sign. The initializers in this file switch exhaustively, so a
/// new action or decision does not compile until the generator can draw it.
enum ActionKind: CaseIterable {
    case transfer, submitProposal, proposeWithDocuments, addDeposit, castBallot, cancelProposal
    case claimDeposit, claimStream, representation, executeProposal, signPetition
    case createValidator, editValidator, unjail, leave, rotateKey, delegate, undelegate
    case cancelUnbonding, redelegate, setMode, claimStake, claimReturn
    case storeCode, createContract, callContract, migrateContract, setKeeper
    case createToken, mintToken, burnToken, setMinter
    case setAuthority, stopChange, recoverAccount, createAccount, grantSession, revokeSession
    case revokeAllSessions
    case payFromStream, closeStream, delegateFromStream, createInvitation, cancelInvitation
    case acceptInvitation, setProfile, propose, revise, comment, castRanking
    case stand, withdrawCandidacy, castAllocation, createCommittee, setMembers, dissolveCommittee
    case resign, openMotion, approveMotion, rejectMotion, executeMotion, withdrawMotion
    case misplaced

    var needsMotion: Bool { self == .setMembers || self == .dissolveCommittee }

    init(_ action: Action) {
        self =
            switch action {
            case .transfer: .transfer
            case .submitProposal: .submitProposal
            case .proposeWithDocuments: .proposeWithDocuments
            case .addDeposit: .addDeposit
            case .castBallot: .castBallot
            case .cancelProposal: .cancelProposal
            case .claimDeposit: .claimDeposit
            case .claimStream: .claimStream
            case .representation: .representation
            case .executeProposal: .executeProposal
            case .signPetition: .signPetition
            case .staking(.createValidator): .createValidator
            case .staking(.editValidator): .editValidator
            case .staking(.unjail): .unjail
            case .staking(.leave): .leave
            case .staking(.rotateKey): .rotateKey
            case .staking(.delegate): .delegate
            case .staking(.undelegate): .undelegate
            case .staking(.cancel): .cancelUnbonding
            case .staking(.redelegate): .redelegate
            case .staking(.setMode): .setMode
            case .staking(.claim): .claimStake
            case .staking(.claimReturn): .claimReturn
            case .contract(.store): .storeCode
            case .contract(.create): .createContract
            case .contract(.call): .callContract
            case .contract(.migrate): .migrateContract
            case .contract(.setKeeper): .setKeeper
            case .token(.create): .createToken
            case .token(.mint): .mintToken
            case .token(.burn): .burnToken
            case .token(.setMinter): .setMinter
            case .account(.setAuthority): .setAuthority
            case .account(.stop): .stopChange
            case .account(.recover): .recoverAccount
            case .account(.create): .createAccount
            case .account(.grant): .grantSession
            case .account(.revoke): .revokeSession
            case .account(.revokeAll): .revokeAllSessions
            case .community(.payFromStream): .payFromStream
            case .community(.closeStream): .closeStream
            case .community(.delegateFromStream): .delegateFromStream
            case .community(.createInvitation): .createInvitation
            case .community(.cancelInvitation): .cancelInvitation
            case .community(.acceptInvitation): .acceptInvitation
            case .community(.setProfile): .setProfile
            case .community(.propose): .propose
            case .community(.revise): .revise
            case .community(.comment): .comment
            case .community(.castRanking): .castRanking
            case .committee(.create): .createCommittee
            case .committee(.setMembers): .setMembers
            case .committee(.dissolve): .dissolveCommittee
            case .committee(.resign): .resign
            case .committee(.open): .openMotion
            case .committee(.approve): .approveMotion
            case .committee(.reject): .rejectMotion
            case .committee(.execute): .executeMotion
            case .committee(.withdraw): .withdrawMotion
            case .committee(.stand): .stand
            case .committee(.withdrawCandidacy): .withdrawCandidacy
            case .committee(.castAllocation): .castAllocation
            case .misplaced: .misplaced
            }
    }
}

/// Every decision that a proposal can contain.
enum DecisionKind: CaseIterable {
    case setParameter, spend, stream, recallStream, createAsset, mint, returnStake, pause, resume
    case cancelQueued, upgrade, cancelUpgrade, pauseContract, resumeContract
    case storeCode, createContract, callContract, migrateContract, setKeeper
    case budget, grant, vesting, describe, appointCommittee, electCommittee, suspendCommittee
    case misplaced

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
