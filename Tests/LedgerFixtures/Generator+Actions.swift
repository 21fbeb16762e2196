import Chain
import Cryptography
import Ledger

extension Generator {
    /// An action with a sender who is likely to be entitled to it.
    typealias Move = (sender: Address, action: Action)

    func action(_ kind: ActionType) -> Move {
        switch kind {
        case .transfer: transfer()
        case .submitProposal: (account(), .submitProposal(draft()))
        case .proposeWithDocuments: (account(), .proposeWithDocuments(draft(), documents()))
        case .addDeposit:
            onProposal({ $0.status == .deposit }, { .addDeposit(proposal: $0, amount: amount()) })
        case .castBallot: ballot()
        case .cancelProposal: onProposal({ !$0.status.isFinal }, Action.cancelProposal)
        case .claimDeposit where dice.oneIn(4): claimCandidateDeposit()
        case .claimDeposit: onProposal({ $0.status.isFinal }, Action.claimDeposit)
        case .executeProposal: onProposal({ $0.failure != nil }, Action.executeProposal)
        case .signPetition: (account(), petition())
        case .setRepresentatives: (account(), representation())
        case .claimStream: claimStream()
        case .createValidator: createValidator()
        case .editValidator: (validator(), .staking(.editValidator(validatorEdit())))
        case .unjail: (validator(), .staking(.unjail))
        case .leaveValidator: (validator(), .staking(.leave))
        case .rotateKey: rotateKey()
        case .delegate: (account(), .staking(.delegate(validator: validator(), amount: amount())))
        case .undelegate: moveStake { .undelegate(from: $0, amount: stakeAmount()) }
        case .redelegate:
            moveStake { .redelegate(from: $0, to: validator(), amount: stakeAmount()) }
        case .setStakeMode:
            moveStake { .setMode(validator: $0.validator, dice.pick(StakeMode.allCases)) }
        case .cancelUnbonding: cancelUnbonding()
        case .claimStake: (account(), .staking(.claim))
        case .claimReturn: claimReturn()
        case .storeCode: (account(), .contract(storeCode()))
        case .createContract: (account(), .contract(createContract()))
        case .callContract: (account(), .contract(callContract()))
        case .migrateContract: administer(migrate)
        case .setKeeper: administer { .setKeeper($0, admin()) }
        case .createToken: createToken()
        case .mintToken: useToken { .mint($0, amount(), to: recipient()) }
        case .burnToken: useToken { .burn($0, amount()) }
        case .setMinter: useToken { .setMinter($0, dice.oneIn(3) ? nil : recipient()) }
        case .setAuthority: (account(), .account(.setAuthority(custody())))
        case .stopChange: (account(), .account(.stop))
        case .recoverAccount: recover()
        case .createAccount: (account(), .account(.create(custody())))
        case .grantSession: (account(), .account(.grant(session())))
        case .revokeSession, .revokeAllSessions: revocation(ofAll: kind == .revokeAllSessions)
        case .payFromStream: payFromStream()
        case .closeStream: closeStream()
        case .delegateFromStream: delegateFromStream(to: validator())
        case .createInvitation: (account(), createInvitation())
        case .cancelInvitation: cancelInvitation()
        case .acceptInvitation: (account(), .community(.acceptInvitation(invitation().id)))
        case .setProfile: (account(), .community(.setProfile(publicProfile())))
        case .propose: (account(), proposeDraftOrChoice())
        case .reviseProposal:
            onProposal({ $0.status == .draft }, { .community(.revise($0, submission())) })
        case .comment: (account(), comment())
        case .castRanking: (account(), castRanking())
        case .castApproval: (account(), castApproval())
        default: committeeAction(kind)
        }
    }

    private func committeeAction(_ kind: ActionType) -> Move {
        switch kind {
        case .stand: stand()
        case .withdrawCandidacy: withdrawCandidacy()
        case .castAllocation: castAllocation()
        case .createCommittee: (account(), .committee(.create(name: text(), roster())))
        case .setMembers: (account(), .committee(.setMembers(roster())))
        case .dissolveCommittee: (account(), .committee(.dissolve))
        case .resign: resign()
        case .openMotion: openMotion()
        case .approveMotion: onMotion(CommitteeAction.approve)
        case .rejectMotion: onMotion(CommitteeAction.reject)
        case .executeMotion: onMotion(CommitteeAction.execute)
        case .withdrawMotion: onMotion { id, _ in .withdraw(id) }
        // `HostileTransactionsTests` fails if an account action ends up here.
        default: (account(), .misplaced(decision(.spend)))
        }
    }

    private func revocation(ofAll: Bool) -> Move {
        (account(), .account(ofAll ? .revokeAll : .revoke(sessionKey)))
    }

    private func transfer() -> Move {
        let (sender, asset) = (account(), asset())
        let all = Queries.balance(of: sender, asset: asset, over: state)
        let amount = dice.oneIn(asset == .native ? 20 : 2) ? all : amount()
        return (sender, .transfer(to: recipient(), asset: asset, amount: amount))
    }

    // MARK: Governance

    private func onProposal(_ fits: (Proposal) -> Bool, _ action: (ProposalID) -> Action) -> Move {
        let found = proposal(where: fits)
        return (dice.oneIn(4) ? account() : found.proposer, action(found.id))
    }

    func documents() -> [Document] {
        dice.list(upTo: 2) {
            Document(
                name: text(), length: UInt32(truncatingIfNeeded: dice.number(1, 300_000)),
                root: .zero)
        }
    }

    private func ballot() -> Move {
        let found = proposal { $0.status == .voting }
        let (no, veto) = (basisPoints(), basisPoints())
        let weights = BallotWeights(yes: 10_000 &- no &- veto, no: no, veto: veto)
        let ballot = BallotCast(
            proposal: found.id, contentHash: found.hash, weights: weights, reason: text())
        return (account(), .castBallot(ballot))
    }

    private func petition() -> Action {
        let id = proposal { $0.status == .queued }.id
        return .signPetition(
            PetitionSignature(proposal: id, kind: dice.pick(PetitionKind.allCases)))
    }

    private func representation() -> Action {
        let list = dice.list(upTo: 3) {
            Representative(account: recipient(), weight: basisPoints())
        }
        return .representation(
            RepresentationAction(
                group: dice.pick(TopicGroup.allCases),
                representatives: list.sorted { $0.account < $1.account }))
    }

    private func claimStream() -> Move {
        let found = stream()
        return (found.recipient, .claimStream(found.id))
    }

    // MARK: Staking

    private func validator() -> Address {
        dice.oneIn(5) ? recipient() : dice.pick(Community.operators)
    }

    private func stakeAmount() -> StakeAmount { dice.oneIn(8) ? .all : .tokens(amount()) }

    private func consensusKey(of owner: Address) -> ProvenKey {
        ProvenKey(
            Community.signingKey(100 + dice.below(60)), chainID: Community.chainID,
            operatorAddress: owner)
    }

    private func profile() -> ValidatorProfile {
        ValidatorProfile(
            networkKey: Community.signingKey(200 + dice.below(60)).publicKey,
            endpoint: dice.usually(["", "node.example.org:26656"]) ?? text(), moniker: text())
    }

    private func createValidator() -> Move {
        let owner = account()
        let draft = ValidatorDraft(
            consensusKey: consensusKey(of: owner), profile: profile(), commission: basisPoints(),
            selfBond: amount())
        return (owner, .staking(.createValidator(draft)))
    }

    private func validatorEdit() -> ValidatorEdit {
        ValidatorEdit(
            profile: dice.oneIn(2) ? nil : profile(),
            commission: dice.oneIn(2) ? nil : basisPoints())
    }

    private func rotateKey() -> Move {
        let owner = validator()
        return (owner, .staking(.rotateKey(consensusKey(of: owner))))
    }

    private func holdings(of owner: Address) -> [StakeHolding] {
        StakeQueries.holdings(of: owner, limit: 20, at: chain.point, over: state).map(\.holding)
    }

    private func moveStake(_ action: (StakePlace) -> StakingAction) -> Move {
        let owner = account()
        var places: [StakePlace] = []
        for case .place(let place) in holdings(of: owner) { places.append(place) }
        return (owner, .staking(action(dice.usually(places) ?? .pool(validator()))))
    }

    private func cancelUnbonding() -> Move {
        var buckets: [(Address, BucketID)] = []
        for owner in Community.accounts {
            for case .bucket(let id) in holdings(of: owner) { buckets.append((owner, id)) }
        }
        let (owner, id) =
            dice.usually(buckets)
            ?? (account(), BucketID(validator: validator(), exit: Epoch(dice.number())))
        return (owner, .staking(.cancel(id, amount: stakeAmount())))
    }

    private func claimReturn() -> Move {
        let found = escrow()
        return (dice.oneIn(3) ? account() : found.validator, .staking(.claimReturn(found.id)))
    }

    // MARK: Contracts and tokens

    private func administer(_ action: (Address) -> ContractAction) -> Move {
        let found = contract()
        return (found.admin, .contract(action(found.address)))
    }

    private func createToken() -> Move {
        let owner = account()
        let action = TokenAction.create(
            name: text(), denomination(), minter: dice.usually([owner]), supply: amount())
        return (owner, .token(action))
    }

    private func useToken(_ action: (AssetID) -> TokenAction) -> Move {
        let found = asset { $0.token != nil }
        return (found.minter, .token(action(found.id)))
    }

    // MARK: Accounts

    private func custody() -> Custody {
        let keys = dice.list(upTo: 3) { AccountKey.ed25519(dice.pick(Community.keys)) }.sorted()
        let signers = SignerSet(
            keys: keys.map { Signer(key: $0, weight: UInt32(clamping: dice.number(1, 2))) },
            threshold: UInt32(clamping: dice.number(1, 2)))
        let guardians = Guardians(
            accounts: [recipient(), account()].sorted(), needed: UInt8(clamping: dice.number(2)),
            delay: duration())
        return Custody(signers, guardians: dice.oneIn(3) ? nil : guardians)
    }

    private func recover() -> Move {
        let pairs = Community.accounts.flatMap { owner in
            let guardians = Queries.rights(of: owner, over: state)?.custody.guardians
            return (guardians?.accounts ?? []).map { ($0, owner) }
        }
        let (guardian, owner) = dice.usually(pairs) ?? (account(), recipient())
        let signers = dice.usually([SignerSet(Community.keys[0])]) ?? custody().signers
        return (guardian, .account(.recover(owner, signers)))
    }

    private func session() -> Session {
        Session(
            key: sessionKey, may: Session.Permission.allCases.filter { _ in !dice.oneIn(4) },
            until: time(), lane: UInt16(clamping: dice.number(1)),
            daily: [AssetBalance(asset: asset(), amount: amount())])
    }
}
