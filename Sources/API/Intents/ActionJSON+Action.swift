import Chain
import Cryptography

// The way back from the JSON of an action to the action.
extension Action {
    /// - Throws: where a value is none of this chain.
    public init(_ json: ActionJSON, _ chain: ChainDescription) throws(IntentProblem) {
        if let action = try json.stakingAction(chain) {
            self = .staking(action)
        } else if let action = try json.contractOrTokenAction(chain) {
            self = action
        } else if let decision = try json.decision(chain) {
            self = .misplaced(decision)
        } else {
            self = try json.ownAction(chain)
        }
    }
}

extension Decision {
    init(_ json: ActionJSON, _ chain: ChainDescription) throws(IntentProblem) {
        if let decision = try json.decision(chain) {
            self = decision
            return
        }
        let action = try Action(json, chain)
        if case .contract(let action) = action {
            self = .contract(action)
            return
        }
        guard case .submitProposal = action else {
            self = .misplaced(action)
            return
        }
        throw IntentProblem("type", "a proposal submits no other")
    }
}

extension ActionJSON {
    fileprivate func ownAction(_ chain: ChainDescription) throws(IntentProblem) -> Action {
        switch self {
        case .transfer(let to, let asset, let amount):
            return .transfer(to: try chain.address(to, "to"), asset: asset, amount: amount)
        case .submitProposal(let title, let body, let actions, let conditions, let deposit):
            return .submitProposal(
                ProposalDraft(
                    title: title, body: body,
                    decisions: try actions.reading("actions") { json throws(IntentProblem) in
                        try Decision(json, chain)
                    },
                    conditions: try conditions.reading("conditions") { json throws(IntentProblem) in
                        try ProposalCondition(json)
                    },
                    deposit: deposit))
        case .addDeposit(let proposal, let amount):
            return .addDeposit(proposal: proposal, amount: amount)
        case .castBallot(let proposal, let hash, let weights, let reason):
            return .castBallot(
                BallotCast(
                    proposal: proposal, contentHash: hash, weights: BallotWeights(weights),
                    reason: reason))
        case .cancelProposal(let proposal): return .cancelProposal(proposal)
        case .claimDeposit(let proposal): return .claimDeposit(proposal)
        case .executeProposal(let proposal): return .executeProposal(proposal)
        case .signPetition(let proposal, let kind):
            return .signPetition(
                PetitionSignature(proposal: proposal, kind: try kind.known("kind")))
        case .setRepresentatives(let topic, let list):
            return .representation(
                RepresentationAction(
                    group: try topic.known("topic"),
                    representatives: try list.reading("representatives") {
                        item throws(IntentProblem) in
                        Representative(
                            account: try chain.address(item.account, "account"),
                            weight: item.weight)
                    }))
        case .claimStream(let stream): return .claimStream(stream)
        case .setAuthority(let keys, let threshold):
            return .account(.setAuthority(SignerSet(keys, threshold: threshold)))
        case .unknown(let fields):
            throw IntentProblem("type", "there is no action `\(fields["type"]?.plain ?? "")`")
        case .createValidator, .editValidator, .unjail, .leaveValidator, .rotateKey, .delegate,
            .undelegate, .cancelUnbonding, .redelegate, .setStakeMode, .claimStake, .claimReturn,
            .setParameter, .spend, .stream, .recallStream, .createAsset, .mint, .returnStake,
            .upgrade, .cancelUpgrade, .pause, .resume, .cancelQueued, .storeCode, .createContract,
            .callContract, .migrateContract, .setKeeper, .createToken, .mintToken, .burnToken,
            .setMinter, .pauseContract, .resumeContract:
            preconditionFailure("all other kinds were read before: \(self)")
        }
    }

    /// Nil for what has nothing to do with stake.
    fileprivate func stakingAction(
        _ chain: ChainDescription
    ) throws(IntentProblem) -> StakingAction? {
        switch self {
        case .createValidator(let key, let proof, let profile, let commission, let selfBond):
            return .createValidator(
                ValidatorDraft(
                    consensusKey: try ProvenKey(key, proof), profile: ValidatorProfile(profile),
                    commission: commission, selfBond: selfBond))
        case .editValidator(let profile, let commission):
            return .editValidator(
                ValidatorEdit(
                    profile: profile.wrappedValue.map { ValidatorProfile($0) },
                    commission: commission.wrappedValue))
        case .unjail: return .unjail
        case .leaveValidator: return .leave
        case .rotateKey(let key, let proof): return .rotateKey(try ProvenKey(key, proof))
        case .delegate(let validator, let amount):
            return .delegate(validator: try chain.address(validator, "validator"), amount: amount)
        case .undelegate(let place, let amount):
            return .undelegate(from: try chain.place(place, "from"), amount: StakeAmount(amount))
        case .cancelUnbonding(let validator, let exit, let origin, let amount):
            let bucket = BucketID(
                validator: try chain.address(validator, "validator"), exit: exit,
                origin: try chain.origin(origin.wrappedValue, "origin"))
            return .cancel(bucket, amount: StakeAmount(amount))
        case .redelegate(let place, let validator, let amount):
            return .redelegate(
                from: try chain.place(place, "from"), to: try chain.address(validator, "to"),
                amount: StakeAmount(amount))
        case .setStakeMode(let validator, let mode):
            return .setMode(
                validator: try chain.address(validator, "validator"), try mode.known("mode"))
        case .claimStake: return .claim
        case .claimReturn(let escrow): return .claimReturn(escrow)
        case .transfer, .submitProposal, .addDeposit, .castBallot, .cancelProposal, .claimDeposit,
            .executeProposal, .signPetition, .setRepresentatives, .claimStream, .setAuthority,
            .setParameter,
            .spend, .stream, .recallStream, .createAsset, .mint, .returnStake, .upgrade,
            .cancelUpgrade, .pause, .resume, .cancelQueued, .storeCode, .createContract,
            .callContract, .migrateContract, .setKeeper, .createToken, .mintToken, .burnToken,
            .setMinter, .pauseContract, .resumeContract, .unknown:
            return nil
        }
    }

    fileprivate func contractOrTokenAction(
        _ chain: ChainDescription
    ) throws(IntentProblem) -> Action? {
        switch self {
        case .storeCode(let image): return .contract(.store(image: image.bytes))
        case .createContract(let code, let keeper, let arguments, let payments, let depositMax):
            let terms = CallTerms(
                arguments: arguments.bytes, payments: payments.map(\.value), depositMax: depositMax)
            return .contract(
                .create(code: code, keeper: try chain.address(keeper, "keeper"), terms))
        case .callContract(let to, let code, let method, let arguments, let payments, let most):
            let terms = CallTerms(
                arguments: arguments.bytes, payments: payments.map(\.value), depositMax: most)
            let contract = try chain.address(to, "contract")
            return .contract(.call(contract, code: code.wrappedValue, method: method, terms))
        case .migrateContract(let contract, let code, let arguments, let depositMax):
            return .contract(
                .migrate(
                    try chain.address(contract, "contract"), code: code, arguments: arguments.bytes,
                    depositMax: depositMax))
        case .setKeeper(let contract, let keeper):
            return .contract(
                .setKeeper(
                    try chain.address(contract, "contract"), try chain.address(keeper, "keeper")))
        case .createToken(let name, let symbol, let decimals, let minter, let amount):
            return .token(
                .create(
                    name: name, Asset(symbol: symbol, decimals: decimals),
                    minter: try chain.address(minter, "minter"), supply: amount))
        case .mintToken(let asset, let amount, let recipient):
            return .token(.mint(asset, amount, to: try chain.address(recipient, "recipient")))
        case .burnToken(let asset, let amount): return .token(.burn(asset, amount))
        case .setMinter(let asset, let minter):
            return .token(.setMinter(asset, try chain.address(minter, "minter")))
        case .transfer, .submitProposal, .addDeposit, .castBallot, .cancelProposal, .claimDeposit,
            .executeProposal, .signPetition, .setRepresentatives, .claimStream, .setAuthority,
            .createValidator, .editValidator, .unjail, .leaveValidator, .rotateKey, .delegate,
            .undelegate, .cancelUnbonding, .redelegate, .setStakeMode, .claimStake, .claimReturn,
            .setParameter, .spend, .stream, .recallStream, .createAsset, .mint, .returnStake,
            .upgrade, .cancelUpgrade, .pause, .resume, .cancelQueued, .unknown, .pauseContract,
            .resumeContract:
            return nil
        }
    }

    /// Nil for what only accounts ask for.
    fileprivate func decision(_ chain: ChainDescription) throws(IntentProblem) -> Decision? {
        switch self {
        case .setParameter(let name, let value, let expected, _, _):
            return .setParameter(
                ParameterChange(
                    name: name, value: ParameterValue(value),
                    expected: expected.wrappedValue.map { ParameterValue($0) }))
        case .spend(let payments): return .spend(try chain.spend(payments))
        case .stream(let recipient, let asset, let schedule):
            return .stream(
                StreamPlan(
                    recipient: try chain.address(recipient, "recipient"), asset: asset,
                    schedule: try at("schedule") { () throws(IntentProblem) in
                        try StreamSchedule(schedule)
                    }))
        case .recallStream(let stream): return .recallStream(stream)
        case .createAsset(let name, let symbol, let decimals, let authority, let supply):
            return .createAsset(
                AssetCreation(
                    name: name, asset: Asset(symbol: symbol, decimals: decimals),
                    mintAuthority: try MintAuthority(named: authority),
                    allotments: try chain.allotments(supply)))
        case .mint(let asset, let amount, let recipient):
            return .mint(
                AssetMint(
                    asset: asset, amount: amount,
                    recipient: try chain.address(recipient, "recipient")))
        case .returnStake(let escrow): return .returnStake(escrow)
        case .upgrade(let name, let version, let first, let last):
            return .upgrade(
                UpgradePlan(name: name, version: version, firstEpoch: first, lastEpoch: last))
        case .cancelUpgrade(let version): return .cancelUpgrade(version)
        case .pause(let module, let duration):
            return .pause(
                ModulePause(module: try module.known("module"), duration: duration.value))
        case .resume(let module): return .resume(try module.known("module"))
        case .cancelQueued(let proposal): return .cancelQueued(proposal)
        case .pauseContract(let contract, let duration):
            return .pauseContract(try chain.address(contract, "contract"), duration: duration.value)
        case .resumeContract(let contract):
            return .resumeContract(try chain.address(contract, "contract"))
        case .transfer, .submitProposal, .addDeposit, .castBallot, .cancelProposal, .claimDeposit,
            .executeProposal, .signPetition, .setRepresentatives, .claimStream, .setAuthority,
            .createValidator,
            .editValidator, .unjail, .leaveValidator, .rotateKey, .delegate, .undelegate,
            .cancelUnbonding, .redelegate, .setStakeMode, .claimStake, .claimReturn, .storeCode,
            .createContract, .callContract, .migrateContract, .setKeeper, .createToken, .mintToken,
            .burnToken, .setMinter, .unknown:
            return nil
        }
    }
}

// MARK: Parts

extension ChainDescription {
    /// An account of this chain.
    func address(_ json: AddressJSON, _ place: String) throws(IntentProblem) -> Address {
        do {
            return try Address(text: json.text, prefix: addressPrefix)
        } catch {
            throw IntentProblem(
                place,
                "this is no address of this chain, which begins with \(addressPrefix)1 and ends "
                    + "with a checksum")
        }
    }

    fileprivate func address(
        _ json: Nullable<AddressJSON>, _ place: String
    ) throws(IntentProblem) -> Address? {
        guard let json = json.wrappedValue else { return nil }
        return try address(json, place)
    }

    fileprivate func place(
        _ json: PlaceJSON, _ place: String
    ) throws(IntentProblem) -> StakePlace {
        try at(place) { () throws(IntentProblem) in
            let validator = try address(json.validator, "validator")
            return try origin(json.origin, "origin").map {
                .lot(LotID(validator: validator, origin: $0))
            } ?? .pool(validator)
        }
    }

    fileprivate func origin(
        _ json: OriginJSON?, _ place: String
    ) throws(IntentProblem) -> StakeOrigin? {
        guard let json else { return nil }
        return try at(place) { () throws(IntentProblem) in
            StakeOrigin(validator: try address(json.validator, "validator"), exit: json.exitEpoch)
        }
    }

    fileprivate func spend(_ payments: [PaymentJSON]) throws(IntentProblem) -> TreasurySpend {
        TreasurySpend(
            payments: try payments.reading("payments") { json throws(IntentProblem) in
                TreasuryPayment(
                    recipient: try address(json.recipient, "recipient"), asset: json.asset,
                    amount: json.amount)
            })
    }

    fileprivate func allotments(
        _ supply: [AllotmentJSON]
    ) throws(IntentProblem) -> [AssetAllotment] {
        try supply.reading("supply") { json throws(IntentProblem) in
            AssetAllotment(
                recipient: try address(json.recipient, "recipient"), amount: json.amount)
        }
    }
}

extension Name {
    fileprivate func known(_ place: String) throws(IntentProblem) -> Value {
        guard let value else { throw IntentProblem(place, "`\(text)` is not \(Self.form)") }
        return value
    }
}

extension ProposalCondition {
    fileprivate init(_ json: ConditionJSON) throws(IntentProblem) {
        switch json {
        case .treasuryAtLeast(let asset, let amount):
            self = .treasuryAtLeast(asset: asset, amount: amount)
        case .heightAtMost(let height): self = .heightAtMost(height)
        case .executed(let proposal): self = .executed(proposal)
        case .unknown(let fields):
            throw IntentProblem("type", "there is no condition `\(fields["type"]?.plain ?? "")`")
        }
    }
}

extension StreamSchedule {
    fileprivate init(_ json: ScheduleJSON) throws(IntentProblem) {
        switch json {
        case .linear(let amount, _, let start, _, let cliff, _, let end):
            self = .linear(amount: amount, start: start, cliff: cliff, end: end)
        case .tranches(_, let tranches):
            self = .tranches(tranches.map { StreamTranche(time: $0.timeMs, amount: $0.amount) })
        case .unknown(let fields):
            throw IntentProblem("kind", "there is no schedule `\(fields["kind"]?.plain ?? "")`")
        }
    }
}

extension ProvenKey {
    fileprivate init(_ key: PublicKey, _ proof: Nullable<Signature>) throws(IntentProblem) {
        guard let proof = proof.wrappedValue else {
            throw IntentProblem("proof", "the field is missing: a signature by the key itself")
        }
        self.init(key: key, proof: proof)
    }
}

extension MintAuthority {
    fileprivate init(named name: String) throws(IntentProblem) {
        let all = [MintAuthority.none, .governance]
        guard let authority = all.first(where: { $0.name == name }) else {
            throw IntentProblem(
                "mintAuthority",
                "`\(name)` is not one of " + all.map(\.name).joined(separator: ", "))
        }
        self = authority
    }
}

extension ParameterValue {
    fileprivate init(_ json: ParameterValueJSON) {
        switch json {
        case .number(let number): self = .integer(number.value)
        case .digits(let digits): self = .integer(digits.value)
        case .ratio(let ratio):
            self = .ratio(numerator: ratio.numerator, denominator: ratio.denominator)
        }
    }
}

extension SignerSet {
    public init(_ keys: [WeightedKeyJSON], threshold: UInt32) {
        self.init(
            keys: keys.map { WeightedKey(key: $0.publicKey, weight: $0.weight) },
            threshold: threshold)
    }
}

extension BallotWeights {
    fileprivate init(_ json: WeightsJSON) {
        self.init(yes: json.yes, no: json.no, abstain: json.abstain, veto: json.veto)
    }
}

extension ValidatorProfile {
    fileprivate init(_ json: ProfileJSON) {
        self.init(
            networkKey: json.networkKey, endpoint: json.endpoint, moniker: json.moniker,
            website: json.website, contact: json.contact)
    }
}

extension StakeAmount {
    fileprivate init(_ json: StakeAmountJSON) {
        self = json.tokens.map { .tokens($0) } ?? .all
    }
}
