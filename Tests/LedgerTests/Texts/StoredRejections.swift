import Chain
import Cryptography

@testable import Ledger

// One reason of each kind. A new case does not compile until it has its place in here.
enum StoredRejections {
    private static let account = GovernanceWorld.address(0x11)
    private static let other = GovernanceWorld.address(0x22)
    private static let key = Person(1).key
    private static let digest = Digest(.dryRun, [])

    static var all: [Rejection] {
        var enacted = list(from: DecisionRejection.tooManyConditions(count: 9), next)
            .map(Rejection.decision)
        enacted += list(from: PauseRejection.pauseDuration(0), next).map(Rejection.pause)
        enacted += list(from: PetitionRejection.petitionClosed(ProposalID(7)), next)
            .map(Rejection.petition)
        enacted += list(from: TreasuryRejection.paymentCount(17), next).map(Rejection.treasury)
        enacted += list(from: StreamRejection.trancheCount(17), next).map(Rejection.stream)
        enacted += list(from: AssetRejection.assetName, next).map(Rejection.asset)
        enacted += list(from: UpgradeRejection.upgradeName, next).map(Rejection.upgrade)
        enacted += list(from: CommitteeRejection.name, next).map(Rejection.committee)
        let governance = list(from: GovernanceRejection.titleEmpty, next)
        let staking = list(from: StakingRejection.unknownValidator(account), next)
        let contracts = list(from: ContractRejection.tooDeep, next).map(Rejection.contract)
        let first =
            list(from: Rejection.oversized(bytes: 2, limit: 1), next) + contracts
            + list(from: AccountRejection.signers, next).map(Rejection.account)
            + list(from: CommunityRejection.milestones, next).map(Rejection.community)
        return first
            + staking.map { Rejection.staking($0) } + governance.map { Rejection.governance($0) }
            + enacted
    }

    private static func list<Reason>(from first: Reason, _ next: (Reason) -> Reason?) -> [Reason] {
        var all = [first]
        while let last = all.last, let reason = next(last) { all.append(reason) }
        return all
    }

    private static func next(_ reason: Rejection) -> Rejection? {
        switch reason {
        case .oversized: .wrongChain(expected: "a", found: "b")
        case .wrongChain: .expired(validUntil: Height(1), height: Height(2))
        case .expired: .validityTooLong(validUntil: Height(4), limit: Height(3))
        case .validityTooLong: .sequenceTooLow(expected: 6, found: 5)
        case .sequenceTooLow: .sequenceTooHigh(expected: 7, found: 8)
        case .sequenceTooHigh: .tooManyLanes(limit: 64)
        case .tooManyLanes: .noActions
        case .noActions: .tooManyActions(count: 65, limit: 64)
        case .tooManyActions: .memoTooLong(bytes: 257, limit: 256)
        case .memoTooLong: .wrongSigners(account)
        case .wrongSigners: .badSignature
        case .badSignature: .moduleCannotSign(account)
        case .moduleCannotSign: .notAnAccountAction("spend")
        case .notAnAccountAction: .gasLimitZero
        case .gasLimitZero: .gasLimitTooLow(limit: 1, needed: 2)
        case .gasLimitTooLow: .gasLimitTooHigh(limit: 4, blockLimit: 3)
        case .gasLimitTooHigh: .priceBelowFloor(maxFee: Amount(1), needed: Amount(2))
        case .priceBelowFloor:
            .cannotPayFee(payer: account, balance: Amount(1), needed: Amount(2))
        case .cannotPayFee: .blockFull
        case .blockFull: .outOfGas(limit: 9)
        case .outOfGas: .unknownAsset(AssetID(1))
        case .unknownAsset:
            .insufficientFunds(
                account: account, asset: AssetID(3), balance: Amount(1), needed: Amount(2))
        case .insufficientFunds: .amountZero
        case .amountZero: .balanceOverflow(account: account, asset: .native)
        case .balanceOverflow: .recipientIsModule(account)
        case .recipientIsModule:
            .balanceTooSmall(account: account, found: Amount(1), minimum: Amount(2))
        case .balanceTooSmall: .needsRevision(.two)
        case .needsRevision: .expiredAt(Timestamp(5))
        case .expiredAt: .recipientIsContract(account)
        case .recipientIsContract: .actionRemoved("pauseContract")
        case .actionRemoved, .account, .staking, .governance, .decision, .petition, .pause,
            .treasury,
            .stream, .asset, .upgrade, .contract, .community, .committee:
            nil
        }
    }

    private static func next(_ reason: CommitteeRejection) -> CommitteeRejection? {
        let (motion, id) = (MotionID(4), ProposalID(7))
        return switch reason {
        case .name: .roster
        case .roster: .term
        case .term: .cannotSign(account)
        case .cannotSign: .unknown(account)
        case .unknown: .notMember(account)
        case .notMember: .notSelfGoverned
        case .notSelfGoverned: .inUse(by: "funds")
        case .inUse: .dissolved(account)
        case .dissolved: .frozen(account)
        case .frozen: .termEnded(account)
        case .termEnded: .seatedTwice(account)
        case .seatedTwice: .fundedBeforeCreation(account)
        case .fundedBeforeCreation: .rulesTightened(account)
        case .rulesTightened: .seatedDuringVote(account)
        case .seatedDuringVote: .superseded(account, by: id)
        case .superseded: .wouldFreeze(account)
        case .wouldFreeze: .seatedSince(account)
        case .seatedSince: .suspended(account, until: Timestamp(9))
        case .suspended: .suspensionNotAlone
        case .suspensionNotAlone: .suspensionNotCancellable(id)
        case .suspensionNotCancellable: .ownSuspension
        case .ownSuspension: .suspensionTooSoon(last: id, until: Timestamp(9))
        case .suspensionTooSoon: .openingDelay(account)
        case .openingDelay: .noRepresentatives
        case .noRepresentatives: .waiting(motion, until: Timestamp(9))
        case .waiting: .held(motion, by: id)
        case .held: .needsWait(motion)
        case .needsWait: .title
        case .title: .lifetime
        case .lifetime: .actionNotAllowed("resign")
        case .actionNotAllowed: .dissolutionNotLast
        case .dissolutionNotLast: .tooManyMotions
        case .tooManyMotions: .unknownMotion(motion)
        case .unknownMotion: .notOpen(motion, .voided)
        case .notOpen: .contentDiffers(motion)
        case .contentDiffers: .notAuthor(motion)
        case .notAuthor: .belowThreshold(motion, missing: 2)
        case .belowThreshold: .seats
        case .seats: .lowersThreshold(current: 3)
        case .lowersThreshold: .becameRestructuring(account)
        case .becameRestructuring: .electionNotAlone
        case .electionNotAlone: .nominationPeriod
        case .nominationPeriod: .electionNotRevisable(id)
        case .electionNotRevisable: .notElection(id)
        case .notElection: .nominationsClosed(id)
        case .nominationsClosed: .candidatesLocked(id)
        case .candidatesLocked: .candidateDeposit(minimum: Amount(3))
        case .candidateDeposit: .notCandidate(account)
        case .notCandidate: .candidatesDiffer(id)
        case .candidatesDiffer: .allocation(seats: 2)
        case .allocation: .allocationRequired(id)
        case .allocationRequired: nil
        }
    }

    private static func next(_ reason: CommunityRejection) -> CommunityRejection? {
        let (stream, id, funds) = (StreamID(1), InvitationID(2), AssetBalance(amount: Amount(3)))
        return switch reason {
        case .milestones: .ownReviewer
        case .ownReviewer: .streamLifetime
        case .streamLifetime: .notManager(stream)
        case .notManager: .notClaimable(stream)
        case .notClaimable: .fixedRecipient(stream, account)
        case .fixedRecipient: .streamExpired(stream)
        case .streamExpired: .aboveAllowance(stream, available: funds)
        case .aboveAllowance: .paidDiffers(stream, paid: funds)
        case .paidDiffers: .notVesting(stream)
        case .notVesting: .allStaked(stream)
        case .allStaked: .irrevocable(stream)
        case .irrevocable: .otherAdvance(stream)
        case .otherAdvance: .invitationTooSmall(minimum: Amount(2))
        case .invitationTooSmall: .invitationLifetime
        case .invitationLifetime: .invitationExists(id)
        case .invitationExists: .invitationEnded(id)
        case .invitationEnded: .notFunder(id)
        case .notFunder: .invitationNotPayer
        case .invitationNotPayer: .profile(field: "link")
        case .profile: .discussionLength
        case .discussionLength: .urgentAction
        case .urgentAction: .isDraft(ProposalID(7))
        case .isDraft: .notRevisable(ProposalID(7))
        case .notRevisable: .tooManyRevisions(ProposalID(7))
        case .tooManyRevisions: .commentEmpty
        case .commentEmpty: .commentsClosed(ProposalID(7))
        case .commentsClosed: .unknownComment(number: 3)
        case .unknownComment: .options
        case .options: .optionLabel(number: 3)
        case .optionLabel: .notRanked(ProposalID(7))
        case .notRanked: .rankingRequired(ProposalID(7))
        case .rankingRequired: .rankingIncomplete
        case .rankingIncomplete: .approvalNotAlone
        case .approvalNotAlone: .approvalOptions
        case .approvalOptions: .approvalLabel(number: 3)
        case .approvalLabel: .bidAboveBudget(number: 3)
        case .bidAboveBudget: .notApproval(ProposalID(7))
        case .notApproval: .approvalRequired(ProposalID(7))
        case .approvalRequired: .approvalInvalid(options: 3)
        case .approvalInvalid: nil
        }
    }

    private static func next(_ reason: AccountRejection) -> AccountRejection? {
        switch reason {
        case .signers: .passkeysAlone
        case .passkeysAlone: .guardians
        case .guardians: .notGuardian(of: account)
        case .notGuardian: .exists(account)
        case .exists: .session
        case .session: .rightsChanged(signed: 1, current: 2)
        case .rightsChanged: .rightsVersionMissing
        case .rightsVersionMissing: .noSession
        case .noSession: .sessionEnded(Timestamp(5))
        case .sessionEnded: .notAllowed(action: "transfer")
        case .notAllowed: .otherLane(3)
        case .otherLane: .dailyLimit(asset: .native, left: Amount(1), needed: Amount(2))
        case .dailyLimit: nil
        }
    }

    private static func next(_ reason: ContractRejection) -> ContractRejection? {
        switch reason {
        case .tooDeep: .image(problem: "size", offset: 8)
        case .image: .unknownCode(digest)
        case .unknownCode: .unknown(account)
        case .unknown: .exists(account)
        case .exists: .codeChanged(account)
        case .codeChanged: .paused(account, until: Timestamp(5))
        case .paused: .notPaused(account)
        case .notPaused: .notKeeper(account)
        case .notKeeper: .atWork(account)
        case .atWork: .payments
        case .payments: .input
        case .input: .refused(account, text: String(repeating: "n", count: 256))
        case .refused: .stopped(account, cause: "jump", place: 0x1_0524)
        case .stopped: .deposit(needed: 2, limit: Amount(1))
        case .deposit: .events
        case .events: .notMinter(AssetID(3))
        case .notMinter: .burnsNative
        case .burnsNative: nil
        }
    }

    private static func next(_ reason: StakingRejection) -> StakingRejection? {
        switch reason {
        case .unknownValidator: .notAnOperator(account)
        case .notAnOperator: .validatorExists(account)
        case .validatorExists: .invalidKey(key)
        case .invalidKey: .keyTaken(key)
        case .keyTaken: .badProof(key)
        case .badProof: .keyDead(key)
        case .keyDead: .invalidField(.moniker)
        case .invalidField: .commissionTooHigh(found: 2, limit: 1)
        case .commissionTooHigh: .commissionTooLow(found: 3, limit: 4)
        case .commissionTooLow: .selfBondTooLow(found: Amount(1), minimum: Amount(2))
        case .selfBondTooLow: .nothingToChange
        case .nothingToChange: .notJailed(account)
        case .notJailed: .jailedUntil(Timestamp(5))
        case .jailedUntil: .validatorLeaving(account)
        case .validatorLeaving: .validatorBarred(account)
        case .validatorBarred: .poolEmpty(account)
        case .poolEmpty: .sameValidator(account)
        case .sameValidator: .selfBondStays(account)
        case .selfBondStays: .lotBound(source: account)
        case .lotBound: .noPosition
        case .noPosition: .amountTooSmall(found: Amount(1), minimum: Amount(2))
        case .amountTooSmall: .amountAboveStake(found: Amount(4), stake: Amount(3))
        case .amountAboveStake: .noShares(Amount(1))
        case .noShares: .tooManyPositions(limit: 16)
        case .tooManyPositions: .tooManyPlaces(limit: 64)
        case .tooManyPlaces: .alreadyInMode(.paying)
        case .alreadyInMode: .unknownEscrow(EscrowID(1))
        case .unknownEscrow: .notReturned(EscrowID(1))
        case .notReturned: .returnOver(EscrowID(1))
        case .returnOver: .nothingToReturn(EscrowID(1))
        case .nothingToReturn: .returnClaimed(EscrowID(1))
        case .returnClaimed:
            .stakeAboveBacking(account, found: Amount(3), limit: Amount(2))
        case .stakeAboveBacking: .monikerTaken("first", by: account)
        case .monikerTaken: nil
        }
    }

    private static func next(_ reason: GovernanceRejection) -> GovernanceRejection? {
        let id = ProposalID(7)
        return switch reason {
        case .titleEmpty: .titleTooLong(characters: 141)
        case .titleTooLong: .actionNotAllowed("transfer")
        case .actionNotAllowed: .mixedTopics
        case .mixedTopics: .unknownParameter("gov.unknown")
        case .unknownParameter: .duplicateParameter("gov.depositBase")
        case .duplicateParameter:
            .parameterInvalid(
                "gov.textPeriod", ParameterProblem("gov.textConfirm", .aboveHalf("gov.textPeriod")))
        case .parameterInvalid:
            .expectedDiffers("gov.depositBase", expected: .integer(1), current: .integer(2))
        case .expectedDiffers: .duplicateEscrow(EscrowID(1))
        case .duplicateEscrow: .escrowNotHeld(EscrowID(1))
        case .escrowNotHeld: .depositTooLow(deposit: Amount(1), minimum: Amount(2))
        case .depositTooLow: .depositTooHigh(deposit: Amount(4), missing: Amount(3))
        case .depositTooHigh: .depositComplete(id)
        case .depositComplete: .tooManyDepositors(limit: 64)
        case .tooManyDepositors: .nothingToClaim(id)
        case .nothingToClaim: .unknownProposal(id)
        case .unknownProposal: .notInDeposit(id, .voting)
        case .notInDeposit: .notVoting(id, .voting)
        case .notVoting(_, .voting): .notVoting(id, .queued)
        case .notVoting: .notProposer(id)
        case .notProposer: .tooLateToCancel(id, .executed)
        case .tooLateToCancel: .contentDiffers(id)
        case .contentDiffers: .weightsIncomplete(sum: 9_999)
        case .weightsIncomplete: .reasonTooLong(characters: 281)
        case .reasonTooLong: .noPower(voter: account, snapshot: Height(3))
        case .noPower: .tooManyRepresentatives(5)
        case .tooManyRepresentatives: .representsItself
        case .representsItself: .duplicateRepresentative(other)
        case .duplicateRepresentative: .representativeWithoutWeight(other)
        case .representativeWithoutWeight: .representativeWeights(sum: 10_001)
        case .representativeWeights: .escrowShort(balance: Amount(1), needed: Amount(2))
        case .escrowShort: .supplyChanged
        case .supplyChanged: .documentCount(0)
        case .documentCount: .documentName(number: 2)
        case .documentName: .duplicateDocument("budget.csv")
        case .duplicateDocument: .documentEmpty("budget.csv")
        case .documentEmpty: .documentsTooLarge(bytes: 10_485_761)
        case .documentsTooLarge: nil
        }
    }

    private static func next(_ reason: DecisionRejection) -> DecisionRejection? {
        let id = ProposalID(7)
        return switch reason {
        case .tooManyConditions: .contradictory(.module(.transfers))
        case .contradictory: .notQueued(id, .voting)
        case .notQueued: .notExecutable(id)
        case .notExecutable: .conditionFalse(.heightAtMost(Height(1)))
        case .conditionFalse: .supplyBroken(.native)
        case .supplyBroken: .charterNotAlone
        case .charterNotAlone: nil
        }
    }

    private static func next(_ reason: PauseRejection) -> PauseRejection? {
        switch reason {
        case .pauseDuration: .notPaused(.transfers)
        case .notPaused: .paused(.staking, until: Timestamp(5))
        case .paused: nil
        }
    }

    private static func next(_ reason: PetitionRejection) -> PetitionRejection? {
        switch reason {
        case .petitionClosed(let id): .alreadySigned(id, .reopen)
        case .alreadySigned: nil
        }
    }

    private static func next(_ reason: TreasuryRejection) -> TreasuryRejection? {
        switch reason {
        case .paymentCount: .paymentZero
        case .paymentZero: .paymentToModule(account)
        case .paymentToModule:
            .treasuryTooSmall(asset: .native, balance: Amount(1), needed: UInt128(UInt64.max) + 1)
        case .treasuryTooSmall: .outflowLimit(asset: .native, outflow: 2, limit: 1)
        case .outflowLimit: .mintLimit(asset: AssetID(1), minted: 2, limit: 1)
        case .mintLimit: .floorRaisedTooFast(.outflowFloorLarge, limit: Amount(2))
        case .floorRaisedTooFast: nil
        }
    }

    private static func next(_ reason: StreamRejection) -> StreamRejection? {
        switch reason {
        case .trancheCount: .trancheOrder
        case .trancheOrder: .streamTimes
        case .streamTimes: .streamTooLong
        case .streamTooLong: .streamEnded
        case .streamEnded: .streamOverflow
        case .streamOverflow: .unknownStream(StreamID(1))
        case .unknownStream: .duplicateRecall(StreamID(1))
        case .duplicateRecall: .notStreamRecipient(StreamID(1))
        case .notStreamRecipient: .nothingDue(StreamID(1), next: Timestamp(5))
        case .nothingDue: nil
        }
    }

    private static func next(_ reason: AssetRejection) -> AssetRejection? {
        switch reason {
        case .assetName: .assetSymbol("A")
        case .assetSymbol: .assetDecimals(19)
        case .assetDecimals: .assetExists("gold")
        case .assetExists: .assetEmpty
        case .assetEmpty: .supplyOverflow(symbol: "gold")
        case .supplyOverflow: .mintNative
        case .mintNative: .mintForbidden(AssetID(1))
        case .mintForbidden: nil
        }
    }

    private static func next(_ reason: UpgradeRejection) -> UpgradeRejection? {
        switch reason {
        case .upgradeName: .upgradeWithoutVersion
        case .upgradeWithoutVersion:
            .upgradeWindow(firstEpoch: Epoch(1), lastEpoch: Epoch(2), current: Epoch(3))
        case .upgradeWindow: .upgradeActive
        case .upgradeActive: .upgradeScheduled(version: digest)
        case .upgradeScheduled: .upgradeNotScheduled(version: digest)
        case .upgradeNotScheduled: nil
        }
    }
}
