import Chain
import Cryptography

/// What an account asks for about stake and validators; commissions are in basis points. Release
/// 0.1 left out the proofs that the secrets of consensus keys are known.
public indirect enum StakeActionJSON: Codable, Sendable {
    case createValidator(
        consensusKey: PublicKey, proof: Nullable<Signature>, profile: ProfileJSON,
        commission: UInt16, selfBond: Amount)
    /// null leaves it.
    case editValidator(profile: Nullable<ProfileJSON>, commission: Nullable<UInt16>)
    case unjail
    case leaveValidator
    case rotateKey(consensusKey: PublicKey, proof: Nullable<Signature>)
    case delegate(validator: AddressJSON, amount: Amount)
    case undelegate(from: PlaceJSON, amount: StakeAmountJSON)
    case cancelUnbonding(
        validator: AddressJSON, exitEpoch: Epoch, origin: Nullable<OriginJSON>,
        amount: StakeAmountJSON)
    case redelegate(from: PlaceJSON, to: AddressJSON, amount: StakeAmountJSON)
    case setStakeMode(validator: AddressJSON, mode: Name<StakeMode>)
    case claimStake
    case claimReturn(escrow: EscrowID)

    enum CodingKeys: String, CodingKey, CaseIterable {
        case createValidator, editValidator, unjail, leaveValidator, rotateKey, delegate, undelegate
        case cancelUnbonding, redelegate, setStakeMode, claimStake, claimReturn
    }

    init(_ action: StakingAction, _ chain: ChainDescription) {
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

    func value(_ chain: ChainDescription) throws(IntentProblem) -> StakingAction {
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
        }
    }
}

extension ActionSentences {
    func sentence(_ action: StakeActionJSON) -> String {
        switch action {
        case .createValidator(let key, _, let profile, let commission, let selfBond):
            "Create the validator “\(line(profile.moniker))” with a self-bond of "
                + "\(native(selfBond)) and a commission of \(percent(commission)). It has the "
                + "consensus key \(key), \(facts(profile))."
        case .editValidator(let profile, let commission):
            "Edit your validator."
                + (commission.wrappedValue.map { " Its commission becomes \(percent($0))." } ?? "")
                + (profile.wrappedValue.map {
                    " It is called “\(line($0.moniker))”, and has \(facts($0))."
                } ?? "")
        case .unjail: "Unjail your validator."
        case .leaveValidator: "Retire your validator permanently and unbond its self-bond."
        case .rotateKey(let key, _): "Rotate your validator's consensus key to \(key)."
        case .delegate(let validator, let amount):
            "Stake \(native(amount)) with \(account(validator))."
        case .undelegate(let place, let amount):
            "Take \(stake(amount, place.origin)) from \(account(place.validator)); "
                + "it is free later."
        case .cancelUnbonding(let validator, let exit, let origin, let amount):
            "Put \(stake(amount, origin.wrappedValue)) that is unbonding from epoch \(exit) "
                + "back to \(account(validator))."
        case .redelegate(let place, let validator, let amount):
            "Move \(stake(amount, place.origin)) from the validator \(account(place.validator)) "
                + "to the validator \(account(validator))."
        case .setStakeMode(let validator, let mode):
            mode == StakeMode.paying
                ? "Pay out rewards from \(account(validator))."
                : "Restake rewards from \(account(validator)) automatically."
        case .claimStake: "Claim all rewards and unbonded stake."
        case .claimReturn(let escrow): "Claim refunded stake from escrow \(escrow)."
        }
    }

    private func facts(_ profile: ProfileJSON) -> String {
        let texts = [
            ("endpoint", profile.endpoint), ("website", profile.website),
            ("contact", profile.contact),
        ]
        let told = texts.map { $1.isEmpty ? "no \($0)" : "the \($0) “\(line($1))”" }
        return told.joined(separator: ", ") + " and the network key \(profile.networkKey)"
    }

    private func stake(_ amount: StakeAmountJSON, _ origin: OriginJSON?) -> String {
        let lot = origin.map {
            " (redelegated from \(account($0.validator)), exit epoch \($0.exitEpoch))"
        }
        return (amount.tokens.map { native($0) } ?? "all stake") + (lot ?? "")
    }
}

// MARK: Parts

/// Where stake rests, or rested, that an action names.
public struct PlaceJSON: Codable, Sendable {
    public let validator: AddressJSON
    /// Of stake that moved and is still liable for the validator that it left.
    public let origin: OriginJSON?

    init(_ place: StakePlace, _ chain: ChainDescription) {
        validator = chain.text(place.validator)
        if case .lot(let id) = place {
            origin = OriginJSON(id.origin, chain)
        } else {
            origin = nil
        }
    }
}

public struct OriginJSON: Codable, Sendable {
    public let validator: AddressJSON
    public let exitEpoch: Epoch

    init(_ origin: StakeOrigin, _ chain: ChainDescription) {
        validator = chain.text(origin.validator)
        exitEpoch = origin.exit
    }
}

/// A number of base units, or `all`.
public struct StakeAmountJSON: TextForm, Hashable {
    public static var form: String { "an amount, or all" }
    public static var schema: AnyJSON { ["type": "string", "pattern": "^([0-9]+|all)$"] }
    public static var example: String { "all" }
    /// nil for all.
    public let tokens: Amount?

    init(_ amount: StakeAmount) {
        switch amount {
        case .all: tokens = nil
        case .tokens(let amount): tokens = amount
        }
    }

    public init?(form text: String) {
        tokens = Amount(form: text)
        guard tokens != nil || text == "all" else { return nil }
    }

    public var formText: String { tokens?.formText ?? "all" }
}

public struct ProfileJSON: Codable, Sendable {
    public let networkKey: PublicKey
    public let endpoint: String
    public let moniker: String
    public let website: String
    public let contact: String

    init(_ profile: ValidatorProfile) {
        networkKey = profile.networkKey
        endpoint = profile.endpoint
        moniker = profile.moniker
        website = profile.website
        contact = profile.contact
    }
}

extension ChainDescription {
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
}

extension ProvenKey {
    fileprivate init(_ key: PublicKey, _ proof: Nullable<Signature>) throws(IntentProblem) {
        guard let proof = proof.wrappedValue else {
            throw IntentProblem(
                "proof", "the field is missing: a proof of possession signed by the key")
        }
        self.init(key: key, proof: proof)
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
