import Chain
import Cryptography

// Actions as the chain has them.
extension ActionJSON {
    public init(_ action: Action, _ chain: ChainDescription) {
        switch action {
        case .transfer(let to, let asset, let amount):
            self = .transfer(to: chain.text(to), asset: asset, amount: amount)
        case .submitProposal(let draft):
            self = .submitProposal(
                title: draft.title, body: draft.body,
                actions: draft.decisions.map { ActionJSON($0, chain) },
                conditions: draft.conditions.map { ConditionJSON($0) }, deposit: draft.deposit)
        case .addDeposit(let id, let amount): self = .addDeposit(proposal: id, amount: amount)
        case .castBallot(let ballot):
            self = .castBallot(
                proposal: ballot.proposal, contentHash: ballot.contentHash,
                weights: WeightsJSON(ballot.weights), reason: ballot.reason)
        case .cancelProposal(let id): self = .cancelProposal(proposal: id)
        case .claimDeposit(let id): self = .claimDeposit(proposal: id)
        case .staking(let action): self.init(action, chain)
        case .claimStream(let id): self = .claimStream(stream: id)
        case .representation(let action):
            self = .setRepresentatives(
                topic: Name(action.group), representatives: chain.list(action.representatives))
        case .executeProposal(let id): self = .executeProposal(proposal: id)
        case .signPetition(let signature):
            self = .signPetition(proposal: signature.proposal, kind: Name(signature.kind))
        case .contract(let action): self.init(action, chain)
        case .token(let action): self.init(action, chain)
        case .account(.setAuthority(let signers)):
            self = .setAuthority(
                keys: signers.keys.map { WeightedKeyJSON(publicKey: $0.key, weight: $0.weight) },
                threshold: signers.threshold)
        case .misplaced(let decision): self.init(decision, chain)
        }
    }

    public init(_ decision: Decision, _ chain: ChainDescription) {
        switch decision {
        case .setParameter(let change):
            let id = ParameterID(name: change.name)
            self = .setParameter(
                name: change.name, value: ParameterValueJSON(change.value, id),
                expected: Nullable(change.expected.map { ParameterValueJSON($0, id) }),
                text: chain.text(of: change.value, id),
                expectedText: Nullable(change.expected.map { chain.text(of: $0, id) }))
        case .spend(let spend):
            self = .spend(
                payments: spend.payments.map {
                    PaymentJSON(
                        recipient: chain.text($0.recipient), asset: $0.asset, amount: $0.amount)
                })
        case .stream(let plan):
            self = .stream(
                recipient: chain.text(plan.recipient), asset: plan.asset,
                schedule: ScheduleJSON(plan.schedule))
        case .recallStream(let id): self = .recallStream(stream: id)
        case .createAsset(let creation):
            self = .createAsset(
                name: creation.name, symbol: creation.asset.symbol,
                decimals: creation.asset.decimals, mintAuthority: creation.mintAuthority.name,
                supply: creation.allotments.map {
                    AllotmentJSON(recipient: chain.text($0.recipient), amount: $0.amount)
                })
        case .mint(let mint):
            self = .mint(
                asset: mint.asset, amount: mint.amount, recipient: chain.text(mint.recipient))
        case .upgrade(let plan):
            self = .upgrade(
                name: plan.name, version: plan.version, firstEpoch: plan.firstEpoch,
                lastEpoch: plan.lastEpoch)
        case .pause(let pause):
            self = .pause(module: Name(pause.module), duration: Number(pause.duration))
        case .resume(let module): self = .resume(module: Name(module))
        case .cancelQueued(let id): self = .cancelQueued(proposal: id)
        case .cancelUpgrade(let version): self = .cancelUpgrade(version: version)
        case .returnStake(let escrow): self = .returnStake(escrow: escrow)
        case .contract(let action): self.init(action, chain)
        case .pauseContract(let contract, let duration):
            self = .pauseContract(contract: chain.text(contract), duration: Number(duration))
        case .resumeContract(let contract): self = .resumeContract(contract: chain.text(contract))
        case .misplaced(let action): self.init(action, chain)
        }
    }

    private init(_ action: ContractAction, _ chain: ChainDescription) {
        let text = chain.text(_:)
        switch action {
        case .store(let image): self = .storeCode(image: BytesJSON(image))
        case .create(let code, let keeper, let terms):
            self = .createContract(
                code: code, keeper: Nullable(keeper.map(text)),
                arguments: BytesJSON(terms.arguments),
                payments: terms.payments.map { CallPaymentJSON($0) }, depositMax: terms.depositMax)
        case .call(let contract, let code, let method, let terms):
            self = .callContract(
                contract: text(contract), code: Nullable(code), method: method,
                arguments: BytesJSON(terms.arguments),
                payments: terms.payments.map { CallPaymentJSON($0) }, depositMax: terms.depositMax)
        case .migrate(let contract, let code, let arguments, let depositMax):
            self = .migrateContract(
                contract: text(contract), code: code, arguments: BytesJSON(arguments),
                depositMax: depositMax)
        case .setKeeper(let contract, let keeper):
            self = .setKeeper(contract: text(contract), keeper: Nullable(keeper.map(text)))
        }
    }

    private init(_ action: TokenAction, _ chain: ChainDescription) {
        let text = chain.text(_:)
        switch action {
        case .create(let name, let asset, let minter, let supply):
            self = .createToken(
                name: name, symbol: asset.symbol, decimals: asset.decimals,
                minter: Nullable(minter.map(text)), amount: supply)
        case .mint(let asset, let amount, let recipient):
            self = .mintToken(asset: asset, amount: amount, recipient: text(recipient))
        case .burn(let asset, let amount): self = .burnToken(asset: asset, amount: amount)
        case .setMinter(let asset, let minter):
            self = .setMinter(asset: asset, minter: Nullable(minter.map(text)))
        }
    }

    private init(_ action: StakingAction, _ chain: ChainDescription) {
        switch action {
        case .createValidator(let draft):
            self = .createValidator(
                consensusKey: draft.consensusKey.key, proof: Nullable(draft.consensusKey.proof),
                profile: ProfileJSON(draft.profile),
                commission: draft.commission, selfBond: draft.selfBond)
        case .editValidator(let edit):
            self = .editValidator(
                profile: Nullable(edit.profile.map { ProfileJSON($0) }),
                commission: Nullable(edit.commission))
        case .unjail: self = .unjail
        case .leave: self = .leaveValidator
        case .claim: self = .claimStake
        case .claimReturn(let escrow): self = .claimReturn(escrow: escrow)
        case .rotateKey(let key):
            self = .rotateKey(consensusKey: key.key, proof: Nullable(key.proof))
        case .delegate(let validator, let amount):
            self = .delegate(validator: chain.text(validator), amount: amount)
        case .undelegate(let place, let amount):
            self = .undelegate(from: PlaceJSON(place, chain), amount: StakeAmountJSON(amount))
        case .cancel(let bucket, let amount):
            self = .cancelUnbonding(
                validator: chain.text(bucket.validator), exitEpoch: bucket.exit,
                origin: Nullable(bucket.origin.map { OriginJSON($0, chain) }),
                amount: StakeAmountJSON(amount))
        case .redelegate(let place, let validator, let amount):
            self = .redelegate(
                from: PlaceJSON(place, chain), to: chain.text(validator),
                amount: StakeAmountJSON(amount))
        case .setMode(let validator, let mode):
            self = .setStakeMode(validator: chain.text(validator), mode: Name(mode))
        }
    }
}

extension ChainDescription {
    func list(_ representatives: RepresentativeList) -> [RepresentativeJSON] {
        representatives.entries.map {
            RepresentativeJSON(account: text($0.account), weight: $0.weight)
        }
    }
}
