import Chain
import Cryptography

/// Where an event stands, when it is not shown inside its transaction.
public struct EventPlaceJSON: Codable, Sendable {
    public let cursor: Cursor
    public let height: Height
    /// null for what the block did by itself.
    @Nullable public var tx: Digest?

    public init(cursor: Cursor, height: Height, transaction: Digest?) {
        self.cursor = cursor
        self.height = height
        tx = transaction
    }
}

public typealias PlacedEventJSON = Joined<EventPlaceJSON, EventJSON>

public struct EventPageJSON: Codable, Sendable {
    public let items: [PlacedEventJSON]
    /// What to pass as `since` to go on; null when everything final was seen.
    @Nullable public var next: Cursor?
    /// How far this page looked, whether or not there was an event.
    public let cursor: Cursor

    public init(items: [PlacedEventJSON], next: Cursor?, cursor: Cursor) {
        self.items = items
        self.next = next
        self.cursor = cursor
    }
}

/// One thing that happened.
public indirect enum EventJSON: Codable, Sendable {
    case transferred(from: AddressJSON, to: AddressJSON, asset: AssetID, amount: Amount)

    // Who may act for an account. Its guardians have all but the last two in their histories.
    case accountCreated(account: AddressJSON, creator: AddressJSON)
    case authorityPlanned(account: AddressJSON, at: TimeJSON, atMs: Timestamp)
    case authorityChanged(account: AddressJSON)
    case changeStopped(account: AddressJSON)
    case recoveryVoted(account: AddressJSON, guardian: AddressJSON)
    case recoveryAgreed(account: AddressJSON, at: TimeJSON, atMs: Timestamp)
    case sessionGranted(account: AddressJSON, key: BytesJSON, kind: Name<AccountKey.Kind>)
    case sessionRevoked(account: AddressJSON, key: BytesJSON, kind: Name<AccountKey.Kind>)

    // Validators; commissions are in basis points.
    /// With `isFallback` the election gave no set, so that the one before stands again.
    case setElected(epoch: Epoch, setHash: Digest, isFallback: Bool)
    case offenceProven(
        `operator`: AddressJSON, consensusKey: PublicKey, epoch: Epoch, view: View,
        reporter: AddressJSON)
    case validatorCreated(validator: AddressJSON, consensusKey: PublicKey)
    case validatorEdited(validator: AddressJSON)
    case commissionAnnounced(
        validator: AddressJSON, commission: UInt16, notBefore: TimeJSON, notBeforeMs: Timestamp)
    case commissionChanged(validator: AddressJSON, commission: UInt16)
    case keyRotated(validator: AddressJSON, consensusKey: PublicKey)
    case validatorJailed(
        validator: AddressJSON, reason: Name<JailReason>, until: TimeJSON, untilMs: Timestamp)
    case validatorUnjailed(validator: AddressJSON)
    case validatorLeaving(validator: AddressJSON)
    case validatorRemoved(validator: AddressJSON)

    // Stake.
    case delegated(account: AddressJSON, validator: AddressJSON, amount: Amount)
    case undelegated(
        account: AddressJSON, validator: AddressJSON, amount: Amount, exitEpoch: Epoch)
    case unbondingCancelled(account: AddressJSON, validator: AddressJSON, amount: Amount)
    case redelegated(
        account: AddressJSON, from: AddressJSON, to: AddressJSON, amount: Amount, exitEpoch: Epoch)
    case stakeModeChanged(account: AddressJSON, validator: AddressJSON, mode: Name<StakeMode>)
    case rewardsClaimed(account: AddressJSON, validator: AddressJSON, amount: Amount)
    case unbonded(account: AddressJSON, validator: AddressJSON, amount: Amount)
    case stakeMerged(account: AddressJSON, validator: AddressJSON, amount: Amount)
    case slashed(validator: AddressJSON, epoch: Epoch, amount: Amount)
    case slashReleased(
        validator: AddressJSON, treasury: Amount, reporter: Nullable<AddressJSON>, reward: Amount)
    case slashReturned(
        account: AddressJSON, validator: AddressJSON, escrow: EscrowID, amount: Amount)
    case slashReleaseFailed(validator: AddressJSON, escrow: EscrowID, code: String)
    /// The commission is part of the amount.
    case validatorRewarded(
        validator: AddressJSON, epoch: Epoch, amount: Amount, commission: Amount)
    case rewardsPaid(epoch: Epoch, amount: Amount, minted: Amount, treasury: Amount)
    /// The rate is in 10⁻¹² a year.
    case inflated(epoch: Epoch, rate: Number, mintable: Amount, fees: Amount, treasury: Amount)

    // Proposals.
    case proposalSubmitted(proposal: ProposalID, proposer: AddressJSON)
    case deposited(proposal: ProposalID, account: AddressJSON, amount: Amount)
    case proposalStatusChanged(proposal: ProposalID, status: Name<ProposalStatus>)
    case ballotCast(proposal: ProposalID, voter: AddressJSON, power: AmountsJSON)
    case voteExtended(proposal: ProposalID, endsAt: TimeJSON, endsAtMs: Timestamp)
    case depositClaimed(proposal: ProposalID, account: AddressJSON, amount: Amount)
    case depositForfeited(proposal: ProposalID, amount: Amount)
    case depositDestroyed(proposal: ProposalID, amount: Amount)
    case powerTakenBack(
        proposal: ProposalID, representative: AddressJSON, voter: AddressJSON, taken: Amount,
        power: AmountsJSON)
    case representativesSet(
        account: AddressJSON, topic: Name<TopicGroup>, representatives: [RepresentativeJSON])
    case dryRunChanged(proposal: ProposalID, flags: [String])
    case executionFailed(proposal: ProposalID, code: String)
    case petitionSigned(
        proposal: ProposalID, kind: Name<PetitionKind>, signer: AddressJSON, power: Amount)
    case voteReopened(proposal: ProposalID, endsAt: TimeJSON, endsAtMs: Timestamp)

    // What proposals decided.
    case parameterChanged(
        proposal: ProposalID, name: String, from: ParameterValueJSON, to: ParameterValueJSON,
        fromText: String, toText: String)
    case stakeReturned(
        proposal: ProposalID, escrow: EscrowID, amount: Amount, until: TimeJSON,
        untilMs: Timestamp)
    case modulePaused(
        proposal: ProposalID, module: Name<PausableModule>, until: TimeJSON, untilMs: Timestamp)
    case moduleResumed(proposal: ProposalID, module: Name<PausableModule>)
    case pauseEnded(proposal: ProposalID, module: Name<PausableModule>)
    case streamCreated(
        proposal: ProposalID, stream: StreamID, recipient: AddressJSON, asset: AssetID,
        amount: Amount)
    case streamClaimed(
        proposal: ProposalID, stream: StreamID, recipient: AddressJSON, asset: AssetID,
        amount: Amount)
    case streamRecalled(
        proposal: ProposalID, stream: StreamID, recipient: AddressJSON, paid: Amount,
        returned: Amount)
    case assetCreated(
        proposal: ProposalID, asset: AssetID, symbol: String, decimals: UInt8, supply: Amount)
    case minted(proposal: ProposalID, asset: AssetID, recipient: AddressJSON, amount: Amount)
    case upgradeScheduled(
        proposal: ProposalID, name: String, version: Digest, firstEpoch: Epoch, lastEpoch: Epoch)
    case upgradeActivated(proposal: ProposalID, number: UInt16, version: Digest, epoch: Epoch)
    case upgradePostponed(proposal: ProposalID, firstEpoch: Epoch, lastEpoch: Epoch)
    case upgradeDropped(proposal: ProposalID, version: Digest)
    case upgradeCancelled(proposal: ProposalID, version: Digest)

    // Contracts, and the tokens of users.
    case codeStored(code: Digest, sender: AddressJSON)
    case contractCreated(contract: AddressJSON, code: Digest, creator: AddressJSON)
    case contractCalled(
        contract: AddressJSON, caller: AddressJSON, method: String, result: BytesJSON)
    /// `fields` is the decoded data of a typed event.
    case contractEmitted(
        contract: AddressJSON, name: String, data: BytesJSON, fields: [EventFieldJSON]?)
    case contractMigrated(contract: AddressJSON, code: Digest)
    case keeperChanged(contract: AddressJSON, keeper: Nullable<AddressJSON>)
    case contractPaused(contract: AddressJSON, until: TimeJSON, untilMs: Timestamp)
    case contractResumed(contract: AddressJSON)
    /// The symbol has the token's number.
    case tokenCreated(asset: AssetID, symbol: String, decimals: UInt8, creator: AddressJSON)
    case tokenMinted(asset: AssetID, amount: Amount, recipient: AddressJSON)
    case tokenBurned(asset: AssetID, amount: Amount, account: AddressJSON)
    case minterChanged(asset: AssetID, minter: Nullable<AddressJSON>)
    case tokenClosed(asset: AssetID)

    case streamPaid(
        stream: StreamID, manager: AddressJSON, recipient: AddressJSON, asset: AssetID,
        amount: Amount)
    case streamClosed(
        stream: StreamID, manager: AddressJSON, recipient: AddressJSON, asset: AssetID,
        returned: Amount)
    case invitationCreated(
        invitation: InvitationID, funder: AddressJSON, key: PublicKey, amount: Amount)
    case invitationAccepted(
        invitation: InvitationID, funder: AddressJSON, key: PublicKey, member: AddressJSON,
        amount: Amount)
    case invitationReturned(
        invitation: InvitationID, funder: AddressJSON, key: PublicKey, amount: Amount)
    case profileChanged(account: AddressJSON)
    case commentPosted(proposal: ProposalID, number: Number, author: AddressJSON, text: String)
    /// Revision 1 is a draft's original.
    case revisionPublished(proposal: ProposalID, number: Number, contentHash: Digest)
    /// `option` is an index, counted from 0.
    case optionWon(proposal: ProposalID, option: UInt8)

    /// A committee was created or seated, changed its members, or lost one by resignation.
    case membersChanged(
        committee: AddressJSON, name: String, elected: Bool, members: [AddressJSON],
        threshold: UInt8, termEnd: Nullable<TimeJSON>, termEndMs: Nullable<Timestamp>,
        removed: [AddressJSON], voided: [MotionID])
    case committeeDissolved(committee: AddressJSON)
    case motionOpened(
        motion: MotionID, committee: AddressJSON, author: AddressJSON, title: String,
        contentHash: Digest, expires: TimeJSON, expiresMs: Timestamp)
    case motionVoted(motion: MotionID, committee: AddressJSON, member: AddressJSON, approves: Bool)
    /// Precedes the events of an executed motion's actions.
    case motionEnded(motion: MotionID, committee: AddressJSON, status: Name<MotionStatus>)
    /// `deposit` is the candidate's total.
    case nominated(proposal: ProposalID, candidate: AddressJSON, deposit: Amount)
    case candidacyEnded(proposal: ProposalID, candidate: AddressJSON, displaced: Bool)
    /// Holders can object until the wait ends. The motion now expires 60 days after this event.
    case motionWaiting(
        motion: MotionID, committee: AddressJSON, until: TimeJSON, untilMs: Timestamp)
    /// The suspension `proposal` has enough Yes votes to hold the committee's waiting motions.
    case motionsHeld(proposal: ProposalID, committee: AddressJSON)
    case committeeSuspended(
        committee: AddressJSON, until: TimeJSON, untilMs: Timestamp, voided: [MotionID])

    case unknown([String: AnyJSON])

    enum CodingKeys: String, CodingKey, CaseIterable {
        case transferred, setElected, offenceProven, validatorCreated, validatorEdited
        case commissionAnnounced, commissionChanged, keyRotated, validatorJailed
        case validatorUnjailed, validatorLeaving, validatorRemoved, delegated, undelegated
        case unbondingCancelled, redelegated, stakeModeChanged, rewardsClaimed, unbonded
        case stakeMerged, slashed, slashReleased, slashReturned, slashReleaseFailed
        case validatorRewarded, rewardsPaid, inflated, proposalSubmitted, deposited
        case proposalStatusChanged, ballotCast, voteExtended, depositClaimed, depositForfeited
        case depositDestroyed, powerTakenBack, representativesSet, dryRunChanged, executionFailed
        case petitionSigned, voteReopened, parameterChanged, stakeReturned, modulePaused
        case moduleResumed, pauseEnded, streamCreated, streamClaimed, streamRecalled
        case assetCreated, minted, upgradeScheduled, upgradeActivated, upgradePostponed
        case upgradeDropped, upgradeCancelled, codeStored, contractCreated, contractCalled
        case contractEmitted, contractMigrated, keeperChanged, contractPaused, contractResumed
        case tokenCreated, tokenMinted, tokenBurned, minterChanged, tokenClosed, authorityChanged
        case accountCreated, authorityPlanned, changeStopped, recoveryVoted, recoveryAgreed
        case sessionGranted, sessionRevoked, streamPaid, streamClosed, invitationCreated
        case invitationAccepted, invitationReturned, profileChanged, commentPosted
        case revisionPublished, optionWon, membersChanged, committeeDissolved, motionOpened
        case motionVoted, motionEnded, nominated, candidacyEnded, motionWaiting, motionsHeld
        case committeeSuspended
        case unknown = "*"
    }

    /// Every `type` that an event can have.
    public static let types = Set(CodingKeys.names).subtracting([CodingKeys.unknown.rawValue])

    /// The `type` field, which is the name of the case.
    public var type: String { Mirror(reflecting: self).children.first?.label ?? "" }
}

extension Decoder {
    func container(
        keyedBy keys: EventJSON.CodingKeys.Type
    ) throws -> KeyedDecodingContainer<EventJSON.CodingKeys> { try form(keys) }
}

extension Encoder {
    func container(
        keyedBy keys: EventJSON.CodingKeys.Type
    ) -> KeyedEncodingContainer<EventJSON.CodingKeys> { form(keys) }
}
