import Chain
import Cryptography

// The actions whose JSON is more or less than their fields. The schema lists it under `json`.

// MARK: Keys, whose kind is a separate field that may be omitted

/// What a session key may spend of one asset in a day.
public struct DailySumJSON: Codable, Sendable {
    public let asset: AssetID
    public let amount: Amount
}

extension RightsActionJSON {
    init(setAuthority custody: Custody, _ chain: ChainDescription) {
        self = .setAuthority(
            keys: custody.signers.json, threshold: custody.signers.threshold,
            guardians: Nullable(custody.guardians.map { GuardiansJSON($0, chain) }))
    }

    init(createAccount custody: Custody, _ chain: ChainDescription) {
        self = .createAccount(
            keys: custody.signers.json, threshold: custody.signers.threshold,
            guardians: Nullable(custody.guardians.map { GuardiansJSON($0, chain) }))
    }

    init(recoverAccount account: Address, _ signers: SignerSet, _ chain: ChainDescription) {
        self = .recoverAccount(
            account: chain.text(account), keys: signers.json, threshold: signers.threshold)
    }

    init(grantSession session: Session, _ chain: ChainDescription) {
        self = .grantSession(
            key: BytesJSON(session.key.bytes), kind: Name(session.key.kind),
            may: session.permissions.map { Name($0) }, untilMs: session.until, lane: session.lane,
            daily: session.daily.map { DailySumJSON(asset: $0.asset, amount: $0.amount) })
    }

    init(revokeSession key: AccountKey, _ chain: ChainDescription) {
        self = .revokeSession(key: BytesJSON(key.bytes), kind: Name(key.kind))
    }
}

extension AccountAction {
    init(
        setAuthority keys: [WeightedKeyJSON], _ threshold: UInt32,
        _ guardians: Nullable<GuardiansJSON>, _ chain: ChainDescription
    ) throws(IntentProblem) {
        self = .setAuthority(try Custody(keys, threshold, guardians, chain))
    }

    init(
        createAccount keys: [WeightedKeyJSON], _ threshold: UInt32,
        _ guardians: Nullable<GuardiansJSON>, _ chain: ChainDescription
    ) throws(IntentProblem) {
        self = .create(try Custody(keys, threshold, guardians, chain))
    }

    init(
        recoverAccount account: AddressJSON, _ keys: [WeightedKeyJSON], _ threshold: UInt32,
        _ chain: ChainDescription
    ) throws(IntentProblem) {
        self = .recover(try chain.address(account, "account"), try SignerSet(json: keys, threshold))
    }

    init(
        grantSession key: BytesJSON, _ kind: Name<AccountKey.Kind>?,
        _ may: [Name<Session.Permission>], _ until: Timestamp, _ lane: UInt16,
        _ daily: [DailySumJSON], _ chain: ChainDescription
    ) throws(IntentProblem) {
        self = .grant(
            Session(
                key: try AccountKey(key, kind, at: "key"),
                may: try may.reading("may") { name throws(IntentProblem) in try name.known("") },
                until: until, lane: lane,
                daily: daily.map { AssetBalance(asset: $0.asset, amount: $0.amount) }))
    }

    init(revokeSession key: BytesJSON, _ kind: Name<AccountKey.Kind>?, _ chain: ChainDescription)
        throws(IntentProblem)
    {
        self = .revoke(try AccountKey(key, kind, at: "key"))
    }
}

extension Custody {
    fileprivate init(
        _ keys: [WeightedKeyJSON], _ threshold: UInt32, _ guardians: Nullable<GuardiansJSON>,
        _ chain: ChainDescription
    ) throws(IntentProblem) {
        self.init(
            try SignerSet(json: keys, threshold),
            guardians: try guardians.wrappedValue.map { json throws(IntentProblem) in
                try at("guardians") { () throws(IntentProblem) in try Guardians(json, chain) }
            })
    }
}

// MARK: Proofs of possession, which the API describes as nullable

extension StakeActionJSON {
    init(createValidator draft: ValidatorDraft, _ chain: ChainDescription) {
        self = .createValidator(
            consensusKey: draft.consensusKey.key, proof: Nullable(draft.consensusKey.proof),
            profile: ProfileJSON(draft.profile), commission: draft.commission,
            selfBond: draft.selfBond)
    }

    init(rotateKey key: ProvenKey, _ chain: ChainDescription) {
        self = .rotateKey(consensusKey: key.key, proof: Nullable(key.proof))
    }
}

extension StakingAction {
    init(
        createValidator key: PublicKey, _ proof: Nullable<Signature>, _ profile: ProfileJSON,
        _ commission: UInt16, _ selfBond: Amount, _ chain: ChainDescription
    ) throws(IntentProblem) {
        self = .createValidator(
            ValidatorDraft(
                consensusKey: try ProvenKey(key, proof), profile: profile.value,
                commission: commission, selfBond: selfBond))
    }

    init(rotateKey key: PublicKey, _ proof: Nullable<Signature>, _ chain: ChainDescription)
        throws(IntentProblem)
    {
        self = .rotateKey(try ProvenKey(key, proof))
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

// MARK: Motions, which must not nest

extension CommitteeActionJSON {
    init(openMotion content: MotionContent, _ lifetime: UInt64, _ chain: ChainDescription) {
        self = .openMotion(
            committee: chain.text(content.committee), title: content.title,
            actions: content.actions.map { ActionJSON($0, chain) }, expires: Number(lifetime))
    }
}

extension CommitteeAction {
    init(
        openMotion committee: AddressJSON, _ title: String, _ actions: [ActionJSON],
        _ expires: Number, _ chain: ChainDescription
    ) throws(IntentProblem) {
        self = .open(try chain.motion(committee, title, actions), lifetime: expires.value)
    }
}

// MARK: Proposal actions with texts and dates for people

extension DecisionJSON {
    init(setParameter change: ParameterChange, _ chain: ChainDescription) {
        let id = ParameterID(name: change.name)
        self = .setParameter(
            name: change.name, value: ParameterValueJSON(change.value, id),
            expected: Nullable(change.expected.map { ParameterValueJSON($0, id) }),
            text: chain.text(of: change.value, id),
            expectedText: Nullable(change.expected.map { chain.text(of: $0, id) }))
    }

    init(stream plan: StreamPlan, _ chain: ChainDescription) {
        self = .stream(
            recipient: chain.text(plan.recipient), asset: plan.asset, schedule: ScheduleJSON(plan))
    }

    init(createAsset creation: AssetCreation, _ chain: ChainDescription) {
        self = .createAsset(
            name: creation.name, symbol: creation.asset.symbol, decimals: creation.asset.decimals,
            mintAuthority: creation.mintAuthority.name,
            supply: creation.allotments.map { AllotmentJSON($0, chain) })
    }
}

extension Decision {
    init(
        setParameter name: String, _ value: ParameterValueJSON,
        _ expected: Nullable<ParameterValueJSON>, _: String, _: Nullable<String>,
        _ chain: ChainDescription
    ) throws(IntentProblem) {
        self = .setParameter(
            ParameterChange(
                name: name, value: ParameterValue(value),
                expected: expected.wrappedValue.map { ParameterValue($0) }))
    }

    init(
        stream recipient: AddressJSON, _ asset: AssetID, _ schedule: ScheduleJSON,
        _ chain: ChainDescription
    ) throws(IntentProblem) {
        let recipient = try chain.address(recipient, "recipient")
        let times = try at("schedule") { () throws(IntentProblem) in try StreamSchedule(schedule) }
        self = .stream(
            schedule.isRelative
                ? StreamPlan(recipient: recipient, asset: asset, afterExecution: times)
                : StreamPlan(recipient: recipient, asset: asset, schedule: times))
    }

    init(
        createAsset name: String, _ symbol: String, _ decimals: UInt8, _ authority: String,
        _ supply: [AllotmentJSON], _ chain: ChainDescription
    ) throws(IntentProblem) {
        self = .createAsset(
            AssetCreation(
                name: name, asset: Asset(symbol: symbol, decimals: decimals),
                mintAuthority: try Name<MintAuthority>(text: authority).known("mintAuthority"),
                allotments: try supply.reading("supply") { json throws(IntentProblem) in
                    try AssetAllotment(json, chain)
                }))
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
