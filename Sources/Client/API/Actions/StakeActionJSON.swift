import Chain
import Cryptography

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

/// A number of base units, or `all`.
public struct StakeAmountJSON: TextForm, Hashable {
    public static var form: String { "an amount, or all" }
    public static var schema: AnyJSON { ["type": "string", "pattern": "^([0-9]+|all)$"] }
    public static var example: String { "all" }
    /// nil for all.
    public let tokens: Amount?

    init(_ amount: StakeAmount, _ chain: ChainDescription) {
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

extension StakePlace {
    init(_ json: PlaceJSON, _ chain: ChainDescription) throws(IntentProblem) {
        let validator = try chain.address(json.validator, "validator")
        let origin = try at("origin") { () throws(IntentProblem) in
            try json.origin.map { json throws(IntentProblem) in try StakeOrigin(json, chain) }
        }
        self = origin.map { .lot(LotID(validator: validator, origin: $0)) } ?? .pool(validator)
    }
}

extension StakeAmount {
    init(_ json: StakeAmountJSON, _ chain: ChainDescription) throws(IntentProblem) {
        self = json.tokens.map { .tokens($0) } ?? .all
    }
}
