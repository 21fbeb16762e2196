import Chain
import Ledger

/// What a proposal may do, so that a form or a file can be made from it: the fields of each kind of
/// action with their types, units and bounds, and what rules it is decided by.
///
/// Names and types of fields are those of an action in `/v1/gov/proposals`; amounts and times may
/// be written there as people write them when a client builds the action.
public struct KindJSON: Codable, Sendable {
    /// As the command line names it: `gov propose KIND`.
    public let kind: String
    /// The `type` of the action.
    public let action: String
    public let summary: String
    /// Whose representatives vote on it; the actions of one proposal are of one group.
    public let group: Name<TopicGroup>
    /// The track that it needs; null where the rule decides.
    @Nullable public var track: Name<Track>?
    public let trackRule: String
    /// Whether it takes effect without a delay once it passed.
    public let isAtOnce: Bool
    public let fields: [FieldJSON]

    /// Of the newest rules.
    public static let all =
        GovernanceKinds.all + GovernanceKinds.contracts + GovernanceKinds.community
        + GovernanceKinds.committees + GovernanceKinds.oversight + GovernanceKinds.polls

    init(
        _ kind: String, _ action: String, _ summary: String, _ group: TopicGroup, _ track: Track?,
        _ trackRule: String, isAtOnce: Bool = false, _ fields: [FieldJSON]
    ) {
        self.kind = kind
        self.action = action
        self.summary = summary
        self.group = Name(group)
        self.track = track.map { Name($0) }
        self.trackRule = trackRule
        self.isAtOnce = isAtOnce
        self.fields = fields
    }
}

/// One field of an action. What does not apply is absent.
public struct FieldJSON: Codable, Sendable {
    public enum Form: String, Codable, CaseIterable, Sendable {
        case text, account, asset, integer, boolean, hash, choice, list, object
        /// In base units as a decimal string.
        case amount
        /// In milliseconds.
        case duration
        /// In milliseconds since 1970, with its text in UTC.
        case time
        /// A name of `/v1/gov/params`.
        case parameter
        /// Of the type, unit and bounds that `/v1/gov/params` gives the parameter.
        case parameterValue

        /// People write as text what only a newer node has another form for.
        public init(from decoder: any Decoder) throws {
            let name = try decoder.singleValueContainer().decode(String.self)
            self = Form(rawValue: name) ?? .text
        }
    }

    public let name: String
    public let type: Form
    public let description: String
    public private(set) var unit: String?
    public private(set) var required = true
    /// Both included; of an amount as decimal strings, of a list the count of its items.
    public private(set) var min: String?
    public private(set) var max: String?
    /// Of a text, in bytes of UTF-8.
    public private(set) var bytesMax: Number?
    public private(set) var choices: [String]?
    /// Of the items of a list, or of an object. A list of plain values has one unnamed field.
    public private(set) var fields: [FieldJSON]?

    static func amount(_ name: String, _ description: String) -> FieldJSON {
        FieldJSON(
            name: name, type: .amount, description: description, unit: "baseUnits", min: "1",
            max: String(UInt64.max))
    }

    static func account(_ name: String, _ description: String) -> FieldJSON {
        FieldJSON(name: name, type: .account, description: description)
    }

    static func integer(_ name: String, _ description: String, min: UInt64 = 1) -> FieldJSON {
        FieldJSON(
            name: name, type: .integer, description: description, min: String(min),
            max: String(UInt64.max))
    }

    static let asset = FieldJSON(
        name: "asset", type: .asset, description: "the asset ID; 0 is the native token",
        required: false, min: "0", max: String(UInt64.max))

    static func time(_ name: String, _ description: String, required: Bool = true) -> FieldJSON {
        FieldJSON(
            name: name, type: .time, description: description, unit: "ms", required: required)
    }

    static func list(
        _ name: String, _ description: String, _ count: ClosedRange<Int>, required: Bool = true,
        _ fields: [FieldJSON]
    ) -> FieldJSON {
        FieldJSON(
            name: name, type: .list, description: description, required: required,
            min: String(count.lowerBound), max: String(count.upperBound), fields: fields)
    }
}

/// Everything that `/v1/gov/kinds` says.
public struct KindsJSON: Codable, Sendable {
    public struct Draft: Codable, Sendable {
        public let titleCharactersMax: Number
        public let bodyBytesMax: Number
        public let bodyFormat: String
        public let actionsMax: Number
        public let conditionsMax: Number
        /// The first deposit is at least this part of the row's.
        public let firstDepositPart: Number
    }

    public struct Rules: Codable, Sendable {
        public let track: Name<Track>
        /// A proposal is decided on the highest rank of its actions.
        public let rank: UInt8
        public let deposit: Amount
        public let rules: RowJSON
    }

    public let items: [KindJSON]
    /// What can be asked of the chain besides, when a proposal is executed.
    public let conditions: [KindJSON]
    public let draft: Draft
    public let tracks: [Rules]

    public init(_ parameters: Parameters) {
        items =
            GovernanceKinds.all + (parameters.revision >= .two ? GovernanceKinds.contracts : [])
            + (parameters.revision.hasCommunityFeatures ? GovernanceKinds.community : [])
            + (parameters.revision.hasCommittees ? GovernanceKinds.committees : [])
            + (parameters.revision.overseesCommittees ? GovernanceKinds.oversight : [])
            + (parameters.revision >= .seven ? GovernanceKinds.polls : [])
        conditions = GovernanceKinds.conditions
        draft = Draft(
            titleCharactersMax: 140, bodyBytesMax: Number(ProposalDraft.bodyBytesMax),
            bodyFormat: "text/markdown", actionsMax: Number(ProposalDraft.decisionsMax),
            conditionsMax: Number(ProposalCondition.countMax), firstDepositPart: 5)
        tracks = Track.allCases.map { track in
            let row = parameters.row(track)
            let deposit = multiplyDividingDown(parameters.depositBase.value, row.deposit, by: 1)
            return Rules(
                track: Name(track), rank: track.rawValue, deposit: Amount(deposit ?? .max),
                rules: RowJSON(row, endsEarly: track == .fast))
        }
    }
}

/// The table of kinds.
enum GovernanceKinds {
    static let spendRule =
        "depends on the proposal's total spends, streams and mints per asset, as a share of the "
        + "treasury: spend-S up to 0.1 %, spend-M up to 1 %, spend-L up to 10 %, "
        + "constitution above"

    static let all: [KindJSON] = [
        KindJSON(
            "param", "setParameter",
            "Change a parameter, provided that it still has its current value.",
            .protocol, nil,
            "depends on the parameter (see /v1/gov/params); the people track has the topic people",
            [
                FieldJSON(
                    name: "name", type: .parameter, description: "the parameter",
                    bytesMax: Number(ParameterChange.nameBytesMax)),
                FieldJSON(name: "value", type: .parameterValue, description: "the new value"),
            ]),
        KindJSON(
            "spend", "spend", "Spend from the treasury.", .treasury, nil, spendRule,
            [
                .list(
                    "payments", "the payments", 1...TreasurySpend.paymentsMax,
                    [
                        .account("recipient", "the recipient"), .asset,
                        .amount("amount", "the amount"),
                    ])
            ]),
        KindJSON(
            "stream", "stream",
            "Stream treasury funds to an account on a vesting schedule.", .treasury, nil,
            spendRule,
            [
                .account("recipient", "the recipient"), .asset,
                FieldJSON(
                    name: "schedule", type: .object, description: "the vesting schedule",
                    fields: schedule),
            ]),
        KindJSON(
            "recall-stream", "recallStream",
            "Recall a stream: pay the vested amount and return the rest to the treasury.",
            .treasury,
            .spendSmall, "always", [.integer("stream", "the stream ID")]),
        KindJSON(
            "create-asset", "createAsset", "Create an asset with an initial supply.", .treasury,
            .parameter, "always", asset),
        KindJSON(
            "mint", "mint", "Mint more of an asset that governance controls.", .treasury,
            nil, spendRule,
            [
                FieldJSON(
                    name: "asset", type: .asset, description: "the asset ID, not 0",
                    min: "1", max: String(UInt64.max)),
                .amount("amount", "the amount"), .account("recipient", "the recipient"),
            ]),
        KindJSON(
            "return-stake", "returnStake",
            "Refund slashed stake to its holders.", .people, .people,
            "always", [.integer("escrow", "the escrow ID")]),
        KindJSON(
            "upgrade", "upgrade",
            "Upgrade the protocol at the first epoch for which 80 % of the voting power is ready.",
            .protocol, .protocol, "always",
            [
                FieldJSON(
                    name: "name", type: .text, description: "the version name",
                    min: "1", bytesMax: Number(UpgradePlan.nameBytesMax)),
                FieldJSON(name: "version", type: .hash, description: "the version hash"),
                .integer("firstEpoch", "the earliest activation epoch"),
                .integer(
                    "lastEpoch",
                    "the last one, at most \(UpgradePlan.windowMax) epochs in all; from protocol "
                        + "version 3, 0 for both opens a window of gov.executionWindow at execution"
                ),
            ]),
        KindJSON(
            "cancel-upgrade", "cancelUpgrade", "Cancel the scheduled upgrade.",
            .protocol, .protocol, "always",
            [FieldJSON(name: "version", type: .hash, description: "the version hash")]),
        KindJSON(
            "pause", "pause", "Pause a module for at most 7 days.", .general, .fast, "always",
            isAtOnce: true, [module, pauseDuration]),
        KindJSON(
            "resume", "resume", "Unpause a module.", .general, .fast, "always",
            [module]),
        KindJSON(
            "cancel", "cancelQueued", "Cancel a queued proposal.", .general, .fast,
            "always", [.integer("proposal", "the ID of the proposal to cancel")]),
    ]

    /// From revision two on.
    static let contracts: [KindJSON] = [
        KindJSON(
            "deploy", "createContract",
            "Deploy a smart contract from the treasury, using stored code.",
            .treasury, nil, callRule, [code, keeper, arguments, payments, depositMax]),
        KindJSON(
            "call", "callContract",
            "Call a smart contract from the treasury, optionally with a payment.", .treasury, nil,
            callRule,
            [
                contract,
                FieldJSON(
                    name: "method", type: .text, description: "the method name", min: "1",
                    bytesMax: Number(Limits.Contract.nameBytesMax)),
                arguments, payments, depositMax,
            ]),
        KindJSON(
            "migrate", "migrateContract", "Upgrade a contract whose admin is the treasury.",
            .treasury, nil, "protocol, or the spend track for the deposit if that is stricter",
            [contract, code, arguments, depositMax]),
        KindJSON(
            "set-keeper", "setKeeper",
            "Transfer or renounce the treasury's admin role for a contract.", .treasury,
            .protocol, "always", [contract, keeper]),
        KindJSON(
            "resume-contract", "resumeContract", "End a contract's pause from before version 7.",
            .general, .fast, "always", [contract]),
    ]

    private static let callRule =
        "parameter, or the spend track for the payments and deposit if that is stricter"
    private static let contract = FieldJSON.account("contract", "the contract")
    private static let code = FieldJSON(
        name: "code", type: .hash, description: "the digest of stored code")
    private static let keeper = FieldJSON(
        name: "keeper", type: .account,
        description: "the contract admin; omit for an immutable contract",
        required: false)
    private static let arguments = FieldJSON(
        name: "arguments", type: .text, description: "the encoded arguments, in hexadecimal",
        required: false, bytesMax: Number(2 * Limits.Contract.inputBytesMax))
    private static let payments = FieldJSON.list(
        "payments", "payments from the treasury, sorted by asset ID",
        0...Limits.Contract.paymentsMax,
        required: false, [.asset, .amount("amount", "the amount")])
    private static let depositMax = FieldJSON(
        name: "depositMax", type: .amount, description: "the maximum storage deposit",
        unit: "baseUnits", min: "0", max: String(UInt64.max))
    private static let pauseDuration = FieldJSON(
        name: "duration", type: .duration, description: "the duration", unit: "ms", min: "1",
        max: String(ModulePause.durationMax))

    static let conditions: [KindJSON] = [
        KindJSON(
            "condition", "treasuryAtLeast", "The treasury has a minimum balance.", .general, nil,
            "none", [.asset, .amount("amount", "the minimum balance")]),
        KindJSON(
            "condition", "heightAtMost", "The proposal executes by a given height.", .general, nil,
            "none",
            [.integer("height", "the maximum height", min: 0)]),
        KindJSON(
            "condition", "executed", "Another proposal was executed.", .general, nil, "none",
            [.integer("proposal", "the other proposal's ID")]),
    ]

    private static let module = FieldJSON(
        name: "module", type: .choice, description: "the module",
        choices: PausableModule.allCases.map(\.name))

    private static let schedule: [FieldJSON] = [
        FieldJSON(
            name: "kind", type: .choice,
            description: "linear: in proportion to time; tranches: each at once at its time; "
                + "the OpenAPI schema also has the kinds that count from execution",
            choices: ["linear", "tranches"]),
        FieldJSON(
            name: "amount", type: .amount, description: "the total amount (linear schedule)",
            unit: "baseUnits", required: false, min: "1", max: String(UInt64.max)),
        .time("start", "the start date (linear schedule)", required: false),
        .time("cliff", "the cliff date (linear schedule)", required: false),
        .time("end", "the end date (linear schedule)", required: false),
        .list(
            "tranches", "the tranches, in date order", 1...StreamSchedule.tranchesMax,
            required: false, [.time("time", "the vesting date"), .amount("amount", "the amount")]),
    ]

    private static let asset: [FieldJSON] = [
        FieldJSON(
            name: "symbol", type: .text,
            description: "2 to 12 lower-case letters or digits, starting with a letter",
            min: "2", bytesMax: 12),
        FieldJSON(
            name: "name", type: .text, description: "the display name", min: "1",
            bytesMax: Number(AssetCreation.nameBytesMax)),
        FieldJSON(
            name: "decimals", type: .integer, description: "the number of decimal places",
            min: "0", max: String(Asset.decimalsMax)),
        FieldJSON(
            name: "mintAuthority", type: .choice,
            description: "the mint authority",
            choices: [MintAuthority.none.name, MintAuthority.governance.name]),
        .list(
            "supply", "the initial distribution", 0...AssetCreation.allotmentsMax,
            required: false,
            [.account("recipient", "the recipient"), .amount("amount", "the amount")]),
    ]

    /// The kind of a decision; nil for what no proposal can decide. A programmer who adds one
    /// decides here what it is called in the table.
    static func kind(of decision: Decision) -> String? {
        switch decision {
        case .setParameter: "param"
        case .spend: "spend"
        case .stream: "stream"
        case .recallStream: "recall-stream"
        case .createAsset: "create-asset"
        case .mint: "mint"
        case .returnStake: "return-stake"
        case .upgrade: "upgrade"
        case .cancelUpgrade: "cancel-upgrade"
        case .pause: "pause"
        case .resume: "resume"
        case .cancelQueued: "cancel"
        case .contract(.create): "deploy"
        case .contract(.call): "call"
        case .contract(.migrate): "migrate"
        case .contract(.setKeeper): "set-keeper"
        case .resumeContract: "resume-contract"
        case .community(.amendCharter): "charter"
        case .community(.approvalPoll): "poll"
        case .community(.fundingRound): "round"
        case .community(let decision): decision.actionType.rawValue
        case .committee(.appoint): "appoint"
        case .committee(.elect): "election"
        case .committee(.suspend): "suspend"
        case .misplaced, .contract(.store), .pauseContract: nil
        }
    }
}
