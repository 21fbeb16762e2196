import Chain
import Cryptography

/// One of each action, with all that it may say.
enum ActionSamples {
    /// The schema gives a sample of each action that has none here.
    static let all =
        written
        + ActionType.allCases.filter { !written.map(\.actionType).contains($0) }
        .compactMap { try? Encodings.sample(of: $0) }

    private static let written = beforeVersionFour + ofVersionFour + ofVersionSix

    private static let beforeVersionFour =
        ofAccounts + ofStake.map { .staking($0) } + decisions.map { .misplaced($0) }
        + [.submitProposal(draft)] + ofVersionTwo + ofRights.map { .account($0) }
        + ofVersionThree.map { .misplaced($0) } + ofCommunity + ofDebate.map { .community($0) }

    private static let roster = Roster([bob, FakeChain.alice.address], threshold: 2)
    private static let appointment = Decision.committee(
        .appoint(Appointment(name: "board", roster: roster)))
    private static let election = Decision.committee(
        .elect(ElectionPlan(name: "board", seats: 5, threshold: 3, term: 9)))
    private static let ofVersionFour: [Action] = [
        .committee(.create(name: "crew", roster)), .committee(.setMembers(roster)),
        .committee(.dissolve), .committee(.resign(committee: bob)),
        motion(ofAccounts[0], ofCommunity[1]),
        motion(.committee(.setMembers(roster)), .committee(.dissolve)),
        motion(.contract(call)), motion(.submitProposal(seating(appointment))),
        .committee(.approve(MotionID(4), contentHash: hash)),
        .committee(.reject(MotionID(4), contentHash: hash)),
        .committee(.execute(MotionID(4), contentHash: hash)), .committee(.withdraw(MotionID(4))),
        .committee(.stand(ProposalID(7), deposit: Amount(5))),
        .committee(.withdrawCandidacy(ProposalID(7))),
        .committee(
            .castAllocation(
                AllocationCast(
                    proposal: ProposalID(7), contentHash: .zero, candidatesHash: hash,
                    shares: [
                        VoteShare(bob, weight: 6_000),
                        VoteShare(FakeChain.alice.address, weight: 4_000),
                    ], reason: "Both"))),
        .misplaced(appointment), .misplaced(election), .submitProposal(seating(appointment)),
        .community(.propose(ProposalSubmission(seating(election)), discussion: Milliseconds.day)),
    ]
    private static let ofVersionSix = [Action.misplaced(.committee(.suspend(name: "board")))]

    private static func motion(_ actions: Action...) -> Action {
        let content = MotionContent(
            committee: FakeChain.alice.address, title: "March", actions: actions)
        return .committee(.open(content, lifetime: Milliseconds.day))
    }

    private static func seating(_ decision: Decision) -> ProposalDraft {
        ProposalDraft(title: "Board", body: "", decisions: [decision], deposit: Amount(5))
    }

    private static let choice = ProposalSubmission(
        ProposalDraft(
            title: "Which?", body: "", decisions: [.recallStream(StreamID(2))], deposit: Amount(5)),
        options: [ProposalOption("keep"), ProposalOption("recall", actionCount: 1)])
    private static let ofDebate: [CommunityAction] = [
        .propose(choice, discussion: 0), .revise(ProposalID(7), choice),
        .propose(
            ProposalSubmission(
                choice.draft, documents: [Document(name: "a.pdf", length: 3, root: .zero)]),
            discussion: Milliseconds.day),
        .comment(CommentPost(proposal: ProposalID(7), contentHash: .zero, text: "Why?")),
        .comment(CommentPost(proposal: ProposalID(7), contentHash: .zero, replyTo: 1, text: "No.")),
        .castRanking(
            RankingCast(
                proposal: ProposalID(7), contentHash: .zero, ranking: Ranking([3, 1, 1, 2]),
                reason: "Cheaper")),
        .castApproval(
            ApprovalCast(
                proposal: ProposalID(7), contentHash: .zero, candidatesHash: nil, approved: [0, 2],
                reason: "Both")),
        .castApproval(
            ApprovalCast(
                proposal: ProposalID(7), contentHash: .zero, candidatesHash: .zero, approved: [1])),
    ]

    private static let about = PublicProfile(
        name: "Docs", statement: "Hi", link: "https://b.example")
    private static let gold = AssetBalance(asset: AssetID(1), amount: Amount(5))
    private static let ofCommunity: [Action] = [
        .community(.payFromStream(StreamID(2), to: bob, gold, paidBefore: nil)),
        .community(.payFromStream(StreamID(2), to: bob, gold, paidBefore: Amount(3))),
        .community(.closeStream(StreamID(2))),
        .community(.delegateFromStream(StreamID(2), validator: bob, amount: Amount(5))),
        .community(.createInvitation(key: FakeChain.bob.key, amount: Amount(5), lifetime: 9)),
        .community(.cancelInvitation(InvitationID(3))),
        .community(.acceptInvitation(InvitationID(3))),
        .community(.setProfile(about)), .community(.setProfile(PublicProfile())),
        .misplaced(.community(.budget(manager: bob, gold, over: 7, lifetime: 9))),
        .misplaced(
            .community(
                .grant(
                    recipient: bob, reviewer: FakeChain.alice.address,
                    [Milestone("design", gold), Milestone("launch", gold, after: 4)],
                    lifetime: 9))),
        .misplaced(
            .community(
                .vesting(VestingPlan(recipient: bob, amount: Amount(5), cliff: 2, over: 9)))),
        .misplaced(.community(.describe(about))), .misplaced(.community(.amendCharter)),
        .misplaced(
            .community(
                .approvalPoll(
                    ApprovalPoll(options: [PollOption("hall"), PollOption("park")], winners: 1)))),
        .misplaced(
            .community(
                .fundingRound(
                    FundingRound(
                        asset: AssetID(1), budget: Amount(9),
                        bids: [
                            Bid("docs", recipient: bob, amount: Amount(5)),
                            Bid("audit", recipient: bob, amount: Amount(6), over: 7),
                        ])))),
    ]

    private static let ofVersionThree: [Decision] = [
        .stream(
            StreamPlan(
                recipient: bob,
                afterExecution: .linear(
                    amount: Amount(5), start: Timestamp(0), cliff: Timestamp(2), end: Timestamp(9)))
        ),
        .stream(
            StreamPlan(
                recipient: bob,
                afterExecution: .tranches([StreamTranche(time: Timestamp(5), amount: Amount(7))]))),
        .upgrade(UpgradePlan(name: "four", version: hash)),
    ]

    private static let passkey =
        AccountKey(.passkey, bytes: [2] + hash.bytes) ?? .ed25519(FakeChain.bob.key)
    private static let council = SignerSet(
        keys: [Signer(key: .ed25519(FakeChain.bob.key)), Signer(key: passkey, weight: 2)],
        threshold: 2)
    private static let guardians = Guardians(
        accounts: [FakeChain.alice.address, bob].sorted(), needed: 2, delay: 86_400_000)
    private static let ofRights: [AccountAction] = [
        .setAuthority(Custody(SignerSet(FakeChain.bob.key))), .stop, .recover(bob, council),
        .create(Custody(council, guardians: guardians)), .revoke(passkey), .revokeAll,
        .grant(
            Session(
                key: passkey, may: [.vote, .pay], until: Timestamp(1_800_000_000_000), lane: 3,
                daily: [AssetBalance(amount: Amount(5))])),
    ]

    private static let terms = CallTerms(
        arguments: [1, 255], payments: [AssetBalance(amount: Amount(5))], depositMax: Amount(9))
    private static let call = ContractAction.call(bob, code: hash, method: "swap", terms)
    private static let ofVersionTwo: [Action] = [
        .contract(.store(image: [1, 2])), .contract(.create(code: hash, keeper: bob, terms)),
        .contract(call), .contract(.setKeeper(bob, nil)),
        .contract(.migrate(bob, code: hash, arguments: [], depositMax: .zero)),
        .token(
            .create(
                name: "Gold", Asset(symbol: "gold", decimals: 3), minter: nil, supply: Amount(5))),
        .token(.mint(AssetID(1), Amount(5), to: bob)), .token(.burn(AssetID(1), Amount(5))),
        .token(.setMinter(AssetID(1), bob)),
        .misplaced(.pauseContract(bob, duration: 5)), .misplaced(.resumeContract(bob)),
        .submitProposal(
            ProposalDraft(title: "Swap", body: "", decisions: [.contract(call)], deposit: .zero)),
        .proposeWithDocuments(draft, [Document(name: "Zoë's plan.pdf", length: 7, root: hash)]),
    ]

    private static let bob = FakeChain.bob.address
    private static let hash = Digest(.message, [1])
    private static let key = ProvenKey(
        key: FakeChain.alice.key, proof: FakeChain.alice.sign([1]))
    private static let origin = StakeOrigin(validator: bob, exit: Epoch(9))
    private static let lot = StakePlace.lot(
        LotID(validator: FakeChain.alice.address, origin: origin))
    private static let profile = ValidatorProfile(
        networkKey: FakeChain.bob.key, endpoint: "127.0.0.1:26656", moniker: "Zoë",
        website: "https://example.org", contact: "")

    private static let draft = ProposalDraft(
        title: "All of it", body: "# Why\n\nSo.",
        decisions: decisions + [.misplaced(.claimStream(StreamID(1)))],
        conditions: [
            .treasuryAtLeast(asset: .native, amount: Amount(5)), .heightAtMost(Height(1 << 60)),
            .executed(ProposalID(3)),
        ], deposit: Amount(.max))

    private static let ofAccounts: [Action] = [
        .transfer(to: bob, asset: AssetID(3), amount: Amount(1 << 60)),
        .addDeposit(proposal: ProposalID(1), amount: Amount(1)),
        .castBallot(
            BallotCast(
                proposal: ProposalID(1), contentHash: hash,
                weights: BallotWeights(yes: 9_000, veto: 1_000), reason: "Mostly.")),
        .cancelProposal(ProposalID(1)), .claimDeposit(ProposalID(1)),
        .claimStream(StreamID(2)), .executeProposal(ProposalID(1)),
        .signPetition(PetitionSignature(proposal: ProposalID(1), kind: .reopen)),
        .representation(
            RepresentationAction(
                group: .treasury,
                representatives: [Representative(account: bob, weight: 5_000)])),
    ]

    private static let ofStake: [StakingAction] = [
        .createValidator(
            ValidatorDraft(
                consensusKey: key, profile: profile, commission: 500, selfBond: Amount(7))),
        .editValidator(ValidatorEdit()), .editValidator(ValidatorEdit(profile: profile)),
        .editValidator(ValidatorEdit(commission: 1)), .unjail, .leave, .rotateKey(key),
        .delegate(validator: bob, amount: Amount(5)),
        .undelegate(from: .pool(bob), amount: .all),
        .undelegate(from: lot, amount: .tokens(Amount(5))),
        .cancel(BucketID(validator: bob, exit: Epoch(7)), amount: .all),
        .cancel(BucketID(validator: bob, exit: Epoch(7), origin: origin), amount: .all),
        .redelegate(from: lot, to: bob, amount: .tokens(Amount(1))),
        .setMode(validator: bob, .paying),
        .claim, .claimReturn(EscrowID(1)),
    ]

    private static let decisions: [Decision] = [
        .setParameter(
            ParameterChange(
                name: "gov.spendSmallDelay", value: .integer(7_200_000),
                expected: .integer(14_400_000))),
        .setParameter(ParameterChange(name: "block.gasLimit", value: .integer(1 << 62))),
        .setParameter(
            ParameterChange(name: "gov.textQuorum", value: .ratio(numerator: 1, denominator: 0))),
        .spend(
            TreasurySpend(
                payments: [TreasuryPayment(recipient: bob, asset: .native, amount: Amount(5))])),
        .stream(
            StreamPlan(
                recipient: bob, asset: AssetID(1),
                schedule: .linear(
                    amount: Amount(5), start: Timestamp(1), cliff: Timestamp(2), end: Timestamp(3)))
        ),
        .stream(
            StreamPlan(
                recipient: bob,
                schedule: .tranches([
                    StreamTranche(time: Timestamp(5), amount: Amount(.max)),
                    StreamTranche(time: Timestamp(6), amount: Amount(1)),
                ]))),
        .recallStream(StreamID(1)),
        .createAsset(
            AssetCreation(
                name: "Gold", asset: Asset(symbol: "gold", decimals: 3), mintAuthority: .governance,
                allotments: [AssetAllotment(recipient: bob, amount: Amount(5))])),
        .mint(AssetMint(asset: AssetID(1), amount: Amount(5), recipient: bob)),
        .returnStake(EscrowID(1)), .pause(ModulePause(module: .staking, duration: 5)),
        .resume(.streams), .cancelQueued(ProposalID(1)),
        .upgrade(
            UpgradePlan(name: "three", version: hash, firstEpoch: Epoch(1), lastEpoch: Epoch(2))),
        .cancelUpgrade(hash),
    ]
}
