import Chain
import Codec
import Cryptography
import Ledger
import LightClient
import StateTree

@testable import Host

/// The rows of the state and of the signer's record, and the parts of actions and receipts: what a
/// proof or an answer may hold by itself.
extension FuzzTarget {
    static let rowsAndParts: [Decoder] =
        accountRecords + validatorRecords + stakeRecords + decisionRecords + treasuryRecords
        + voiceRecords + contractRecords
        // An input names its decoder by its place, so that a new one stands last.
        + [Decoder(VoteKind.self)] + documentRecords + rightsRecords + archiveRecords
        + signerRecords + versionFourRecords + committeeRecords

    private static let committeeRecords: [Decoder] = [
        Decoder(Committee.self, [Committee(name: "a", control: .elected(tracks: [.people]))]),
        Decoder(Committee.Control.self), Decoder(Committee.Member.self),
        Decoder(Committee.QueueEntry.self), Decoder(Roster.self), Decoder(Appointment.self),
        Decoder(CommitteeAction.self, [.open(motion, lifetime: 1)]),
        Decoder(CommitteeDecision.self), Decoder(CommitteeEvent.self),
        Decoder(MembershipChange.self), Decoder(Motion.self), Decoder(Motion.Vote.self),
        Decoder(Motion.End.self), Decoder(MotionStatus.self),
        Decoder(MotionContent.self, [motion]) { _ = (try? $0.check(), $0.paymentsHash) },
        Decoder(ElectionPlan.self), Decoder(Nominee.self), Decoder(CandidateList.self),
        Decoder(VoteShare.self, [VoteShare(UInt8(1), weight: 1)]), Decoder(AllocationCast.self),
        Decoder(
            Allocation.self, [Allocation([VoteShare(0, weight: .max), VoteShare(1, weight: 1)])]
        ) {
            _ = $0.split(.max)
        },
        // Archives from peers and responses from nodes contain tallies that no ledger has checked.
        Decoder(
            ElectionTally.self, [ElectionTally(seats: 1, threshold: 2, votes: [.max, .max, 1])]
        ) {
            _ = ($0.winners(of: .max, minYes: Ratio(1, 2)), $0.mandate)
        },
        Decoder(Tenure.self), Decoder(VoteOrder.self), Decoder(SeatingTerms.self),
        Decoder(SeatingTerms.Vacancy.self), Decoder(CommitteeOversight.self),
        Decoder(MotionWait.self), Decoder(SuspensionVote.self), Decoder(OversightRole.self),
        Decoder(Committee.Seating.self, [.init(height: Height(1), row: Track.people.standardRow)]),
    ]

    private static let motion = MotionContent(
        committee: Fixture.address(1), title: "t", actions: Array(Fixture.actions.prefix(3)))

    private static var archivedMotion: ArchivedMotion {
        var record = Motion(
            motion, id: MotionID(1), author: Fixture.address(2), openedHeight: Height(1),
            expiry: Timestamp(2), deposit: .zero)
        record.end = Motion.End(.executed, height: Height(3), time: Timestamp(4))
        return ArchivedMotion(record, encodedContent: motion.encoded())
    }

    private static let versionFourRecords = [
        Decoder(ActivationIndex.self), Decoder(ActivationCheckpoint.self),
        Decoder(DecayFactor.self), Decoder(DelegatedPowerCap.self),
    ]

    private static let signerRecords = [
        Decoder(SignerRequest.self), Decoder(SignerReply.self), Decoder(SignerStatus.self),
        Decoder(VoteRequest.self), Decoder(SigningHistory.self), Decoder(NodeReport.self),
        Decoder(NodeReport.RecordedVote.self),
    ]

    private static let archiveRecords = [
        Decoder(ArchiveRequest.self), Decoder(ArchivePage.self), Decoder(ArchivePart.self),
        Decoder(ArchivedProposal.self), Decoder(ArchiveInventory.self),
        Decoder(ArchiveInventory.Holding.self),
        Decoder(ArchivedMotion.self, [archivedMotion]) { _ = $0.content(of: $0.motion) },
        Decoder(Movement.self), Decoder(Movement.Kind.self), Decoder(BlockJournal.self),
        Decoder(BlockJournal.Source.self),
        Decoder(JournalGap.self), Decoder(TreasuryFlow.self),
    ]

    private static let point = [3] + [UInt8](repeating: 5, count: 32)

    private static let rightsRecords: [Decoder] = [
        Decoder(P256Key.self, [try? P256Key(decoding: point)].compactMap(\.self)) {
            _ = $0.isPoint
        },
        Decoder(PasskeyAssertion.self), Decoder(AccountKey.self), Decoder(Signer.self),
        Decoder(Guardians.self), Decoder(Custody.self), Decoder(Plan.self), Decoder(Agreement.self),
        Decoder(Session.self), Decoder(GenesisAuthority.self),
        Decoder(SessionRecord.self) {
            _ = try? $0.spending($0.session.daily, at: $0.session.until)
        },
    ]

    private static let documentRecords: [Decoder] = [
        Decoder(Document.self), Decoder(ProposalDocuments.self),
        Decoder(
            DocumentChunk.self, [DocumentChunk(bytes: [1], siblings: [.zero])],
            use: { (chunk) throws(FuzzFailure) in
                _ = Document(name: "", length: .max, root: .zero).has(chunk, at: 1)
            }),
    ]

    private static let contractRecords: [Decoder] = [
        Decoder(CallTerms.self),
        Decoder(ContractAction.self),
        Decoder(ContractEvent.self),
        Decoder(ContractRecord.self),
        Decoder(ContractUsage.self),
        Decoder(ContractClock.self),
        Decoder(Pause.self),
        Decoder(StorageEntry.self),
        Decoder(TokenAction.self),
        Decoder(TokenEvent.self),
        Decoder(TokenRecord.self),
    ]

    private static let accountRecords: [Decoder] = [
        Decoder(Signature.self),
        Decoder(AccountAction.self),
        Decoder(AccountEvent.self),
        Decoder(Rights.self),
        Decoder(SignerSet.self),
        Decoder(SignerBitmap.self),
        Decoder(StoredValidatorSet.self),
        Decoder(BlockProof.self),
        Decoder(Checkpoint.self),
        Decoder(EpochProof.self),
        Decoder(EpochProofs.self),
        Decoder(LightClient.self),
        Decoder(Chunk.self, [Chunk(index: 0, bytes: [1, 7, 1, 9], proof: [])]) {
            _ = StateChunk(bytes: $0.bytes, proof: $0.proof, at: .whole, under: .zero)
        },
        Decoder(ChunkBitmap.self, [ChunkBitmap([0, 9])]),
        Decoder(
            ChunkMessage.self,
            [
                .question(ChunkQuestion(set: .zero, index: 3)), .held(set: .zero, ChunkBitmap([1])),
                .archivePage(
                    ArchivePage(
                        request: ArchiveRequest(proposal: ProposalID(1), part: .ballots),
                        items: [[1]])),
            ]),
        Decoder(SnapshotManifest.self),
        Decoder(Continuation.self),
        Decoder(Seat.self),
        Decoder(ChainClock.self, [ChainClock(stood: 86_400_000)]),
        Decoder(ChainKind.self),
        Decoder(ProtocolVersion.self),
        Decoder(AssetAllotment.self),
        Decoder(AssetBalance.self),
        Decoder(AssetCreation.self),
        Decoder(AssetMint.self),
        Decoder(AssetRecord.self),
        Decoder(MintAuthority.self),
        Decoder(EpochRecord.self),
        Decoder(OffenceRecord.self),
        Decoder(Penalty.self),
        Decoder(LossMark.self),
        Decoder(ResumeMark.self),
    ]

    private static let validatorRecords: [Decoder] = [
        Decoder(CommissionRise.self),
        Decoder(Jail.self),
        Decoder(JailReason.self),
        Decoder(DowntimeHistory.self),
        Decoder(ParticipationCounts.self),
        Decoder(RecentBlock.self),
        Decoder(SeatCounts.self),
        Decoder(RewardPot.self),
        Decoder(ProvenKey.self),
        Decoder(ValidatorDraft.self),
        Decoder(ValidatorEdit.self),
        Decoder(ValidatorEvent.self),
        Decoder(ValidatorPool.self),
        Decoder(ValidatorProfile.self),
        Decoder(ValidatorStatus.self),
    ]

    private static let stakeRecords: [Decoder] = [
        Decoder(BucketID.self),
        Decoder(EscrowPart.self),
        Decoder(EscrowPhase.self),
        Decoder(LotID.self),
        Decoder(PositionTrace.self),
        Decoder(ShareRecord.self),
        Decoder(StakeAccount.self),
        Decoder(StakeAmount.self),
        Decoder(StakeEscrow.self),
        Decoder(StakeLot.self),
        Decoder(StakeMode.self),
        Decoder(StakeOrigin.self),
        Decoder(StakePlace.self),
        Decoder(StakePosition.self),
        Decoder(StakePrincipal.self),
        Decoder(StakingAction.self),
        Decoder(StakingEvent.self),
    ]

    private static let decisionRecords: [Decoder] = [
        Decoder(ProposalRound.self),
        Decoder(DepositRefund.self),
        Decoder(DryRun.self),
        Decoder(DryRunChange.self),
        Decoder(DryRunFlags.self),
        Decoder(ExecutionFailure.self),
        Decoder(ModulePause.self),
        Decoder(PausableModule.self),
        Decoder(PauseTable.self),
        Decoder(PetitionKind.self),
        Decoder(PetitionSignature.self),
        Decoder(PetitionTally.self),
        Decoder(ProposalCondition.self),
        Decoder(ProposalOutcome.self),
        Decoder(ProposalStatus.self),
        Decoder(
            FactValue.self,
            [
                .amount(UInt128(1) << 64, of: .native), .setting(.integer(1), of: "gov.textPeriod"),
                .text("Þing"),
            ]),
        Decoder(Fact.self, [Fact("limit", .number(1))]),
        Decoder(Reason.self, [Rejection.outOfGas(limit: 1).reason]),
        Decoder(
            StoredReason.self,
            Revision.allCases.map { StoredReason(.outOfGas(limit: 1), $0) },
            use: { (reason) throws(FuzzFailure) in
                // People are told of any text that decodes.
                _ = reason.told
            }),
        Decoder(TopicGroup.self),
    ]

    private static let treasuryRecords: [Decoder] = [
        Decoder(
            RevisionHistory.self,
            [RevisionHistory([.init(version: Revision.two.version, since: Epoch(7))])]),
        Decoder(ReadinessSignal.self),
        Decoder(ReadinessTable.self),
        Decoder(ScheduledUpgrade.self),
        Decoder(UpgradePlan.self),
        Decoder(StreamPlan.self),
        Decoder(StreamRecord.self),
        Decoder(StreamSchedule.self),
        Decoder(StreamTranche.self),
        Decoder(StreamTerms.self),
        Decoder(StreamManagement.self),
        Decoder(CommunityAction.self),
        Decoder(CommunityDecision.self),
        Decoder(CommunityEvent.self),
        Decoder(Milestone.self),
        Decoder(VestingPlan.self),
        Decoder(GenesisVesting.self),
        Decoder(GenesisInvitation.self),
        Decoder(Invitation.self),
        Decoder(InvitationID.self),
        Decoder(PublicProfile.self),
        Decoder(HashChain.self),
        Decoder(CommentPost.self),
        Decoder(CommentHeader.self),
        Decoder(ProposalComment.self),
        Decoder(ProposalRevision.self),
        Decoder(ProposalSubmission.self),
        Decoder(ProposalOption.self),
        Decoder(Ranking.self),
        Decoder(RankingCast.self),
        Decoder(ApprovalCast.self), Decoder(ApprovalPoll.self), Decoder(PollOption.self),
        Decoder(FundingRound.self) { _ = $0.decisions }, Decoder(Bid.self),
        Decoder(ApprovalTally.Option.self), Decoder(Finalists.self),
        Decoder(ApprovalTally.self) { _ = $0.leaders(among: Array($0.options.indices)) },
        Decoder(RankedTally.self),
        Decoder(TreasuryIntegral.self),
        Decoder(TreasuryPayment.self),
    ]

    private static let voiceRecords: [Decoder] = [
        Decoder(ReceivedShares.self),
        Decoder(ReceivedSlots.self),
        Decoder(ReceivedTrace.self),
        Decoder(RepresentationAction.self),
        Decoder(Representative.self),
        Decoder(RepresentativeList.self),
        Decoder(RepresentativeTable.self),
        Decoder(ShareKey.self),
    ]
}

private typealias Seat = Continuation.Seat
private typealias Pause = ContractClock.Pause
private typealias Plan = Rights.Plan
private typealias Agreement = Rights.Agreement
