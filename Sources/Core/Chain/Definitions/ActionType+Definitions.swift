// The table of actions.

extension ActionType {
    private typealias Row = ActionDefinition

    public var definition: ActionDefinition {
        switch self {
        case .transfer:
            Row(
                [0], since: .one, in: [.transaction, .motion], session: .pay, isRepeatable: false,
                .isPayment,
                fields: .funds(after: ["to": .address]))
        case .submitProposal:
            Row(
                [1], since: .one, in: [.transaction, .motion], session: nil, isRepeatable: false,
                fields: .draft)
        case .addDeposit:
            Row(
                [2], since: .one, in: [.transaction, .motion], session: nil, isRepeatable: false,
                fields: ["proposal": .u64, "amount": .u64])
        case .castBallot:
            Row(
                [3], since: .one, in: [.transaction, .motion], session: .vote, isRepeatable: true,
                fields: [
                    "proposal": .u64, "contentHash": .hash,
                    "weights": .record(["yes": .u16, "no": .u16, "abstain": .u16, "veto": .u16]),
                    "reason": .reason,
                ])
        case .cancelProposal:
            Row(
                [4], since: .one, in: [.transaction, .motion], session: nil, isRepeatable: false,
                fields: ["proposal": .u64])
        case .claimDeposit:
            Row(
                [5], since: .one, in: [.transaction, .motion], session: .claim, isRepeatable: true,
                fields: ["proposal": .u64])
        case .createValidator:
            Row(
                [6, 0], since: .one, in: .transaction, session: nil, isRepeatable: false,
                fields: .provenKey.then([
                    "profile": .profile, "commission": .u16,
                    "amount": .renamed(inAPI: "selfBond", .u64),
                ]))
        case .editValidator:
            Row(
                [6, 1], since: .one, in: .transaction, session: nil, isRepeatable: false,
                fields: ["profile": .optional(.profile), "commission": .optional(.u16)])
        case .unjail:
            Row(
                [6, 2], since: .one, in: .transaction, session: nil, isRepeatable: false,
                fields: [:])
        case .leaveValidator:
            Row(
                [6, 3], since: .one, in: .transaction, session: nil, isRepeatable: false,
                fields: [:])
        case .rotateKey:
            Row(
                [6, 4], since: .one, in: .transaction, session: nil, isRepeatable: false,
                fields: .provenKey)
        case .delegate:
            Row(
                [6, 5], since: .one, in: [.transaction, .motion], session: .stake,
                isRepeatable: false,
                fields: ["validator": .address, "amount": .u64])
        case .undelegate:
            Row(
                [6, 6], since: .one, in: [.transaction, .motion], session: nil, isRepeatable: false,
                fields: ["from": .position, "amount": .quantity])
        case .cancelUnbonding:
            Row(
                [6, 7], since: .one, in: [.transaction, .motion], session: nil, isRepeatable: false,
                fields: [
                    "validator": .address, "exitEpoch": .u64, "origin": .optional(.origin),
                    "amount": .quantity,
                ])
        case .redelegate:
            Row(
                [6, 8], since: .one, in: [.transaction, .motion], session: nil, isRepeatable: false,
                fields: ["from": .position, "to": .address, "amount": .quantity])
        case .setStakeMode:
            Row(
                [6, 9], since: .one, in: [.transaction, .motion], session: nil, isRepeatable: true,
                fields: ["validator": .address, "mode": .choice(StakeMode.allCases.map(\.name))])
        case .claimStake:
            Row(
                [6, 10], since: .one, in: [.transaction, .motion], session: .claim,
                isRepeatable: true,
                fields: [:])
        case .claimReturn:
            Row(
                [6, 11], since: .one, in: [.transaction, .motion], session: .claim,
                isRepeatable: true,
                fields: ["escrow": .u64])
        case .setRepresentatives:
            Row(
                [7], since: .one, in: [.transaction, .motion], session: nil, isRepeatable: true,
                fields: [
                    "topic": .choice(TopicGroup.allCases.map(\.name)),
                    "representatives": .list(
                        .record(["account": .address, "weight": .u16]),
                        max: RepresentativeList.decodedMax),
                ])
        // Not in a motion, because the proposal could replace the members in the middle of it.
        case .executeProposal:
            Row(
                [8], since: .one, in: .transaction, session: nil, isRepeatable: true,
                fields: ["proposal": .u64])
        case .signPetition:
            Row(
                [9], since: .one, in: [.transaction, .motion], session: .vote, isRepeatable: true,
                fields: ["proposal": .u64, "kind": .choice(PetitionKind.allCases.map(\.name))])
        case .claimStream:
            Row(
                [10], since: .one, in: [.transaction, .motion], session: .claim, isRepeatable: true,
                fields: ["stream": .u64])
        case .storeCode:
            Row(
                [11, 0], since: .two, in: [.transaction, .motion], session: nil,
                isRepeatable: false, .hasVaryingGas,
                fields: ["image": .bytes(max: Limits.transactionBytesMax)])
        case .createContract:
            Row(
                [11, 1], since: .two, in: [.transaction, .motion, .proposal], session: nil,
                isRepeatable: false, [.hasVaryingGas, .createsAddress],
                fields: .callTerms(after: ["code": .hash, "keeper": .optional(.address)]))
        // No session key: a contract holds the account's tokens, and pays whom the caller names.
        case .callContract:
            Row(
                [11, 2], since: .two, in: [.transaction, .motion, .proposal], session: nil,
                isRepeatable: false, .hasVaryingGas,
                fields: .callTerms(after: [
                    "contract": .address, "code": .optional(.hash),
                    "method": .text(max: Limits.Contract.nameBytesMax),
                ]))
        case .migrateContract:
            Row(
                [11, 3], since: .two, in: [.transaction, .motion, .proposal], session: nil,
                isRepeatable: false, .hasVaryingGas,
                fields: [
                    "contract": .address, "code": .hash,
                    "arguments": .bytes(max: Limits.Contract.inputBytesMax), "depositMax": .u64,
                ])
        case .setKeeper:
            Row(
                [11, 4], since: .two, in: [.transaction, .motion, .proposal], session: nil,
                isRepeatable: true, .hasVaryingGas,
                fields: ["contract": .address, "keeper": .optional(.address)])
        case .createToken:
            Row(
                [12, 0], since: .two, in: [.transaction, .motion], session: nil,
                isRepeatable: false,
                fields: .newAsset.then([
                    "minter": .optional(.address), "supply": .renamed(inAPI: "amount", .u64),
                ]))
        case .mintToken:
            Row(
                [12, 1], since: .two, in: [.transaction, .motion], session: nil,
                isRepeatable: false, .isPayment,
                fields: .funds.then(["to": .renamed(inAPI: "recipient", .address)]))
        case .burnToken:
            Row(
                [12, 2], since: .two, in: [.transaction, .motion], session: nil,
                isRepeatable: false,
                fields: .funds)
        case .setMinter:
            Row(
                [12, 3], since: .two, in: [.transaction, .motion], session: nil, isRepeatable: true,
                fields: ["asset": .u64, "minter": .optional(.address)])
        case .setAuthority:
            Row(
                [13, 0], since: .two, in: .transaction, session: nil, isRepeatable: true,
                [.managesKeys, .namesSigners, .changesRights],
                fields: .custody)
        case .stopChange:
            Row(
                [13, 1], since: .two, in: .transaction, session: nil, isRepeatable: true, .isUrgent,
                fields: [:])
        case .recoverAccount:
            Row(
                [13, 2], since: .two, in: .transaction, session: nil, isRepeatable: true,
                .managesKeys,
                fields: ["account": .address, "signers": .signers])
        case .createAccount:
            Row(
                [13, 3], since: .two, in: .transaction, session: nil, isRepeatable: false,
                [.managesKeys, .namesSigners, .createsAddress],
                fields: .custody)
        case .grantSession:
            Row(
                [13, 4], since: .two, in: .transaction, session: nil, isRepeatable: false,
                [.managesKeys, .changesRights],
                fields: [
                    "key": .key, "may": .flags(Session.Permission.allCases.map(\.name)),
                    "untilMs": .u64, "lane": .u16,
                    "daily": .list(.record(.funds), max: Session.assetsMax),
                ])
        case .revokeSession:
            Row(
                [13, 5], since: .two, in: .transaction, session: nil, isRepeatable: true,
                [.managesKeys, .isUrgent],
                fields: ["key": .key])
        case .revokeAllSessions:
            Row(
                [13, 6], since: .six, in: .transaction, session: nil, isRepeatable: true,
                [.managesKeys, .isUrgent, .hasVaryingGas],
                fields: [:])
        case .proposeWithDocuments:
            Row(
                [14], since: .two, in: [.transaction, .motion], session: nil, isRepeatable: false,
                fields: .draft.then(["documents": .documents]))
        case .payFromStream:
            Row(
                [15, 0], since: .three, in: [.transaction, .motion], session: nil,
                isRepeatable: false, .isPayment,
                fields: .funds(after: ["stream": .u64, "to": .address]).then([
                    "paidBefore": .optional(.u64)
                ]))
        case .closeStream:
            Row(
                [15, 1], since: .three, in: [.transaction, .motion], session: nil,
                isRepeatable: true,
                fields: ["stream": .u64])
        case .delegateFromStream:
            Row(
                [15, 2], since: .three, in: [.transaction, .motion], session: nil,
                isRepeatable: false,
                fields: ["stream": .u64, "validator": .address, "amount": .u64])
        case .createInvitation:
            Row(
                [15, 3], since: .three, in: [.transaction, .motion], session: nil,
                isRepeatable: false,
                fields: ["key": .hash, "amount": .u64, "expires": .u64])
        case .cancelInvitation:
            Row(
                [15, 4], since: .three, in: [.transaction, .motion], session: nil,
                isRepeatable: false,
                fields: ["invitation": .u64])
        case .acceptInvitation:
            Row(
                [15, 5], since: .three, in: .transaction, session: nil, isRepeatable: false,
                fields: ["invitation": .u64])
        case .setProfile:
            Row(
                [15, 6], since: .three, in: [.transaction, .motion], session: nil,
                isRepeatable: true,
                fields: .publicProfile)
        case .propose:
            Row(
                [15, 7], since: .three, in: [.transaction, .motion], session: nil,
                isRepeatable: false,
                fields: .submission.then(["discuss": .u64]))
        case .reviseProposal:
            Row(
                [15, 8], since: .three, in: [.transaction, .motion], session: nil,
                isRepeatable: false,
                fields: (["proposal": .u64] as ActionFields).then(.submission))
        case .comment:
            Row(
                [15, 9], since: .three, in: [.transaction, .motion], session: .vote,
                isRepeatable: false,
                fields: [
                    "proposal": .u64, "contentHash": .hash, "replyTo": .optional(.u64),
                    "text": .text(max: CommentPost.textBytesMax),
                ])
        case .castRanking:
            Row(
                [15, 10], since: .three, in: [.transaction, .motion], session: .vote,
                isRepeatable: true,
                fields: [
                    "proposal": .u64, "contentHash": .hash,
                    "ranks": .list(.u8, max: ProposalOption.counts.upperBound + 1),
                    "reason": .reason,
                ])
        case .createCommittee:
            Row(
                [16, 0], since: .four, in: .transaction, session: nil, isRepeatable: false,
                [.hasVaryingGas, .createsAddress],
                fields: .namedRoster)
        case .setMembers:
            Row(
                [16, 1], since: .four, in: .motion, session: nil, isRepeatable: true,
                .hasVaryingGas,
                fields: .roster)
        case .dissolveCommittee:
            Row(
                [16, 2], since: .four, in: .motion, session: nil, isRepeatable: false,
                .hasVaryingGas,
                fields: [:])
        case .resign:
            Row(
                [16, 3], since: .four, in: .transaction, session: nil, isRepeatable: false,
                .hasVaryingGas,
                fields: ["committee": .address])
        case .openMotion:
            Row(
                [16, 4], since: .four, in: .transaction, session: nil, isRepeatable: false,
                .hasVaryingGas,
                fields: [
                    "committee": .address, "title": .text(max: MotionContent.titleBytesMax),
                    "actions": .list(.action(in: .motion), max: Limits.transactionActionsMax),
                    "expires": .u64,
                ])
        case .approveMotion:
            Row(
                [16, 5], since: .four, in: .transaction, session: nil, isRepeatable: true,
                .hasVaryingGas,
                fields: .motionVote)
        case .rejectMotion:
            Row(
                [16, 6], since: .four, in: .transaction, session: nil, isRepeatable: true,
                .hasVaryingGas,
                fields: .motionVote)
        case .executeMotion:
            Row(
                [16, 7], since: .four, in: .transaction, session: nil, isRepeatable: true,
                .hasVaryingGas,
                fields: .motionVote)
        case .withdrawMotion:
            Row(
                [16, 8], since: .four, in: .transaction, session: nil, isRepeatable: true,
                .hasVaryingGas,
                fields: ["motion": .u64])
        case .stand:
            Row(
                [16, 9], since: .four, in: .transaction, session: nil, isRepeatable: false,
                .hasVaryingGas,
                fields: ["proposal": .u64, "deposit": .u64])
        case .withdrawCandidacy:
            Row(
                [16, 10], since: .four, in: .transaction, session: nil, isRepeatable: true,
                .hasVaryingGas,
                fields: ["proposal": .u64])
        case .castAllocation:
            Row(
                [16, 11], since: .four, in: [.transaction, .motion], session: .vote,
                isRepeatable: true, .hasVaryingGas,
                fields: [
                    "proposal": .u64, "contentHash": .hash, "candidatesHash": .hash,
                    "shares": .list(
                        .record(["candidate": .address, "weight": .u16]), max: Roster.membersMax),
                    "reason": .reason,
                ])

        case .setParameter:
            Row(
                proposal: [32], since: .one,
                fields: [
                    "name": .text(max: ParameterChange.nameBytesMax), "value": .parameterValue,
                    "expected": .optional(.parameterValue),
                ])
        case .spend:
            Row(
                proposal: [33], since: .one,
                fields: [
                    "payments": .list(
                        .record(.funds(after: ["recipient": .address])),
                        max: TreasurySpend.paymentsMax)
                ])
        case .stream:
            Row(
                proposal: [34], since: .one,
                fields: ["recipient": .address, "asset": .u64, "schedule": .schedule])
        case .recallStream: Row(proposal: [35], since: .one, fields: ["stream": .u64])
        case .createAsset:
            Row(
                proposal: [36], since: .one,
                fields: .newAsset.then([
                    "mintAuthority": .choice([MintAuthority.none, .governance].map(\.name)),
                    "supply": .list(
                        .record(["recipient": .address, "amount": .u64]),
                        max: AssetCreation.allotmentsMax),
                ]))
        case .mint: Row(proposal: [37], since: .one, fields: .funds.then(["recipient": .address]))
        case .returnStake: Row(proposal: [38], since: .one, fields: ["escrow": .u64])
        case .pause:
            Row(proposal: [40], since: .one, fields: ["module": .module, "duration": .u64])
        case .resume: Row(proposal: [41], since: .one, fields: ["module": .module])
        case .cancelQueued: Row(proposal: [42], since: .one, fields: ["proposal": .u64])
        case .upgrade:
            Row(
                proposal: [43], since: .one,
                fields: [
                    "name": .text(max: UpgradePlan.nameBytesMax), "version": .hash,
                    "firstEpoch": .u64, "lastEpoch": .u64,
                ])
        case .cancelUpgrade: Row(proposal: [44], since: .one, fields: ["version": .hash])
        case .pauseContract:
            Row(proposal: [46], since: .two, fields: ["contract": .address, "duration": .u64])
        case .resumeContract: Row(proposal: [47], since: .two, fields: ["contract": .address])
        case .budget:
            Row(
                proposal: [48, 0], since: .three,
                fields: .funds(after: ["manager": .address]).then(["over": .u64, "expires": .u64]))
        case .grant:
            Row(
                proposal: [48, 1], since: .three,
                fields: [
                    "recipient": .address, "reviewer": .address, "milestones": .milestones,
                    "expires": .u64,
                ])
        case .vesting:
            Row(
                proposal: [48, 2], since: .three,
                fields: ["recipient": .address, "amount": .u64, "cliff": .u64, "over": .u64])
        case .describe: Row(proposal: [48, 3], since: .three, fields: .publicProfile)
        case .appointCommittee:
            Row(proposal: [49, 0], since: .four, fields: .namedRoster.then(["term": .u64]))
        case .electCommittee:
            Row(
                proposal: [49, 1], since: .four,
                fields: ["name": .committeeName, "seats": .u8, "threshold": .u8, "term": .u64])
        case .suspendCommittee:
            Row(proposal: [49, 2], since: .six, fields: ["name": .committeeName])
        }
    }
}

extension ActionDefinition {
    /// An action that only a proposal may contain.
    fileprivate init(
        proposal tags: @autoclosure @escaping @Sendable () -> [UInt32], since: Revision,
        fields: @autoclosure @escaping @Sendable () -> ActionFields
    ) {
        self.init(
            tags(), since: since, in: .proposal, session: nil, isRepeatable: false, fields: fields()
        )
    }
}
