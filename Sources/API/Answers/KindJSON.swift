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
    public static let all = GovernanceKinds.all + GovernanceKinds.contracts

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
    /// Of the items of a list, or of an object.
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
        name: "asset", type: .asset, description: "the asset's number; 0 is the native one",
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
        items = GovernanceKinds.all + (parameters.revision >= .two ? GovernanceKinds.contracts : [])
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
    private static let spendRule =
        "by the sum of all spends, streams and mints of the proposal in each asset, as a part of "
        + "what the treasury has: spend-S up to 0.1 %, spend-M up to 1 %, spend-L up to 10 %, "
        + "constitution above"

    static let all: [KindJSON] = [
        KindJSON(
            "param", "setParameter",
            "Change a parameter; its present value is what the change expects to replace.",
            .protocol, nil,
            "the parameter's own, at /v1/gov/params; on the row people the group is people",
            [
                FieldJSON(
                    name: "name", type: .parameter, description: "the parameter",
                    bytesMax: Number(ParameterChange.nameBytesMax)),
                FieldJSON(name: "value", type: .parameterValue, description: "the new value"),
            ]),
        KindJSON(
            "spend", "spend", "Pay out of the treasury.", .treasury, nil, spendRule,
            [
                .list(
                    "payments", "who gets what", 1...TreasurySpend.paymentsMax,
                    [
                        .account("recipient", "who is paid"), .asset,
                        .amount("amount", "how much"),
                    ])
            ]),
        KindJSON(
            "stream", "stream",
            "Put tokens of the treasury aside that one account claims over time.", .treasury, nil,
            spendRule,
            [
                .account("recipient", "who may claim it"), .asset,
                FieldJSON(
                    name: "schedule", type: .object, description: "how much is due when",
                    fields: schedule),
            ]),
        KindJSON(
            "recall-stream", "recallStream",
            "End a stream: what is due is paid, the rest goes back to the treasury.", .treasury,
            .spendSmall, "always", [.integer("stream", "the stream's number")]),
        KindJSON(
            "create-asset", "createAsset", "Create an asset with a first supply.", .treasury,
            .parameter, "always", asset),
        KindJSON(
            "mint", "mint", "Add to the supply of an asset that governance may mint.", .treasury,
            nil, spendRule,
            [
                FieldJSON(
                    name: "asset", type: .asset, description: "the asset's number, not 0",
                    min: "1", max: String(UInt64.max)),
                .amount("amount", "how much"), .account("recipient", "who gets it"),
            ]),
        KindJSON(
            "return-stake", "returnStake",
            "Let the holders who held slashed stake claim what was cut from it.", .people, .people,
            "always", [.integer("escrow", "the escrow's number")]),
        KindJSON(
            "upgrade", "upgrade",
            "Switch to new rules at the first start of an epoch at which 4/5 of the power are "
                + "ready.", .protocol, .protocol, "always",
            [
                FieldJSON(
                    name: "name", type: .text, description: "what the version is called",
                    min: "1", bytesMax: Number(UpgradePlan.nameBytesMax)),
                FieldJSON(name: "version", type: .hash, description: "the version's hash"),
                .integer("firstEpoch", "the first epoch that may begin with the new rules"),
                .integer(
                    "lastEpoch",
                    "the last one, at most \(UpgradePlan.windowMax) epochs in all; from protocol "
                        + "version 3, 0 for both opens a window of gov.executionWindow at execution"
                ),
            ]),
        KindJSON(
            "cancel-upgrade", "cancelUpgrade", "Drop the scheduled upgrade before it is active.",
            .protocol, .protocol, "always",
            [FieldJSON(name: "version", type: .hash, description: "the version's hash")]),
        KindJSON(
            "pause", "pause", "Stop a module for at most 7 days.", .general, .fast, "always",
            isAtOnce: true, [module, pauseDuration]),
        KindJSON(
            "resume", "resume", "End a module's pause before its time.", .general, .fast, "always",
            [module]),
        KindJSON(
            "cancel", "cancelQueued", "Drop another proposal that is queued.", .general, .fast,
            "always", [.integer("proposal", "the number of the proposal to drop")]),
    ]

    /// From revision two on.
    static let contracts: [KindJSON] = [
        KindJSON(
            "deploy", "createContract", "Let the treasury create a contract of stored code.",
            .treasury, nil, callRule, [code, keeper, arguments, payments, depositMax]),
        KindJSON(
            "call", "callContract", "Let the treasury call a contract, and pay it.", .treasury, nil,
            callRule,
            [
                contract,
                FieldJSON(
                    name: "method", type: .text, description: "the method's name", min: "1",
                    bytesMax: Number(Limits.Contract.nameBytesMax)),
                arguments, payments, depositMax,
            ]),
        KindJSON(
            "migrate", "migrateContract", "Give other code to a contract that the treasury keeps.",
            .treasury, nil, "protocol, or that of a spend of the deposit if it is higher",
            [contract, code, arguments, depositMax]),
        KindJSON(
            "set-keeper", "setKeeper", "Give up a contract that the treasury keeps.", .treasury,
            .protocol, "always", [contract, keeper]),
        KindJSON(
            "pause-contract", "pauseContract", "Stop a contract for at most 7 days.", .general,
            .fast, "always", isAtOnce: true, [contract, pauseDuration]),
        KindJSON(
            "resume-contract", "resumeContract", "End a contract's pause before its time.",
            .general, .fast, "always", [contract]),
    ]

    private static let callRule =
        "parameter, or that of a spend of the payments and the deposit if it is higher"
    private static let contract = FieldJSON.account("contract", "the contract")
    private static let code = FieldJSON(
        name: "code", type: .hash, description: "the digest of an image that is stored")
    private static let keeper = FieldJSON(
        name: "keeper", type: .account, description: "who can change the code; nobody if left out",
        required: false)
    private static let arguments = FieldJSON(
        name: "arguments", type: .text, description: "their bytes, in hexadecimal digits",
        required: false, bytesMax: Number(2 * Limits.Contract.inputBytesMax))
    private static let payments = FieldJSON.list(
        "payments", "what the treasury pays, ascending by asset", 0...Limits.Contract.paymentsMax,
        required: false, [.asset, .amount("amount", "how much")])
    private static let depositMax = FieldJSON(
        name: "depositMax", type: .amount, description: "the most to deposit for storage",
        unit: "baseUnits", min: "0", max: String(UInt64.max))
    private static let pauseDuration = FieldJSON(
        name: "duration", type: .duration, description: "for how long", unit: "ms", min: "1",
        max: String(ModulePause.durationMax))

    static let conditions: [KindJSON] = [
        KindJSON(
            "condition", "treasuryAtLeast", "The treasury has at least an amount.", .general, nil,
            "none", [.asset, .amount("amount", "at least so much")]),
        KindJSON(
            "condition", "heightAtMost", "It is executed up to a height.", .general, nil, "none",
            [.integer("height", "the last height", min: 0)]),
        KindJSON(
            "condition", "executed", "Another proposal was executed.", .general, nil, "none",
            [.integer("proposal", "the other proposal's number")]),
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
            name: "amount", type: .amount, description: "all of it, of a linear one",
            unit: "baseUnits", required: false, min: "1", max: String(UInt64.max)),
        .time("start", "from when, of a linear one", required: false),
        .time("cliff", "nothing before, of a linear one", required: false),
        .time("end", "until when, of a linear one", required: false),
        .list(
            "tranches", "in ascending order of their times", 1...StreamSchedule.tranchesMax,
            required: false, [.time("time", "from when it is due"), .amount("amount", "how much")]),
    ]

    private static let asset: [FieldJSON] = [
        FieldJSON(
            name: "symbol", type: .text,
            description: "a letter, then letters or digits, lower-case, 2 to 12 of them",
            min: "2", bytesMax: 12),
        FieldJSON(
            name: "name", type: .text, description: "its name for people", min: "1",
            bytesMax: Number(AssetCreation.nameBytesMax)),
        FieldJSON(
            name: "decimals", type: .integer, description: "decimal places of a whole token",
            min: "0", max: String(Asset.decimalsMax)),
        FieldJSON(
            name: "mintAuthority", type: .choice,
            description: "who may add to the supply later",
            choices: [MintAuthority.none.name, MintAuthority.governance.name]),
        .list(
            "supply", "who gets what of the first supply", 0...AssetCreation.allotmentsMax,
            required: false,
            [.account("recipient", "who gets it"), .amount("amount", "how much")]),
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
        case .pauseContract: "pause-contract"
        case .resumeContract: "resume-contract"
        case .misplaced, .contract(.store): nil
        }
    }
}
