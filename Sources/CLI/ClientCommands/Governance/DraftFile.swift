import API
import Chain
import CommandSupport
import Cryptography
import Foundation
import KeyTool
import Terminal

/// A proposal that a person wrote into a file: actions by name, with amounts, times, accounts and
/// parameters as the command line takes them. `althing gov kinds` shows the fields.
///
///     {
///       "title": "Pay the gardeners",
///       "body": "They did well.",
///       "actions": [
///         {"type": "spend", "payments": [{"recipient": "carol", "amount": "5alt"}]}
///       ],
///       "conditions": [{"type": "treasuryAtLeast", "amount": "100alt"}]
///     }
struct DraftFile {
    var title: String?
    var body: String?
    /// As it is written.
    var deposit: String?
    /// An election's nomination period, in milliseconds.
    var nominations: UInt64?
    var decisions: [Decision] = []
    var conditions: [ProposalCondition] = []

    /// A file in either form: written by hand, or what `--dry-run -o json` printed.
    static func parse(_ bytes: [UInt8], name: String, _ desk: DraftDesk) throws -> DraftFile {
        let json: JSON
        do {
            json = try JSON(parsing: bytes)
        } catch {
            throw CommandError("proposal.file", "\(name) is not valid JSON: \(error)", exit: .usage)
        }
        if json["unsigned"] != nil {
            let (draft, nominations) = try PrintedDraft.parse(bytes, name: name)
            try PrintedDraft.checkUnedited(json, draft, name: name, desk.chain)
            return DraftFile(
                title: draft.title, body: draft.body, nominations: nominations,
                decisions: draft.decisions,
                conditions: draft.conditions)
        }
        var reader = DraftReader(desk: desk)
        let draft = reader.draft(json)
        guard let problem = reader.problems.first else { return draft }
        let others = reader.problems.dropFirst()
        let more = others.prefix(3).map { "\($0); " }.joined() + (others.count > 3 ? "…; " : "")
        throw CommandError(
            "proposal.file", "\(name): \(problem)",
            hint: (more.isEmpty ? "" : "also ") + more
                + "`althing gov kinds` shows the fields",
            exit: .usage)
    }
}

/// What a reader of values by people needs to know.
struct DraftDesk {
    let chain: ChainInfo
    let book: AssetBook
    /// What the chain's rules call now.
    let now: Timestamp
    let home: String?
    var groups = KeyGroups.unknown
}

/// Reads a draft and collects all of its mistakes, each with the path of its field.
struct DraftReader {
    let desk: DraftDesk
    private var reader = StrictReader()

    init(desk: DraftDesk) {
        self.desk = desk
    }

    var problems: [StrictReader.Problem] { reader.problems }

    mutating func draft(_ json: JSON) -> DraftFile {
        let fields = reader.fields(
            of: json, at: "", required: ["actions"],
            optional: ["title", "body", "deposit", "conditions", "nominations"])
        var draft = DraftFile()
        draft.title = value(fields, "title", "") { $0 }
        draft.body = value(fields, "body", "") { $0 }
        draft.deposit = value(fields, "deposit", "") { [desk] text in
            _ = try desk.chain.amount(text, "the deposit")
            return text
        }
        let actions = reader.items(
            of: fields["actions"], at: "actions", limit: ProposalDraft.decisionsMax)
        draft.decisions = actions.compactMap { decision($0.value, at: $0.path) }
        draft.nominations = duration(fields, "nominations", "")
        if draft.nominations != nil, draft.decisions.election == nil, problems.isEmpty {
            reader.report("nominations", "only an election has a nomination period")
        }
        let conditions = reader.items(
            of: fields["conditions"], at: "conditions", limit: ProposalCondition.countMax)
        draft.conditions = conditions.compactMap { condition($0.value, at: $0.path) }
        return draft
    }

    // MARK: Actions

    /// The types by the names of the API and those of `gov propose`.
    private static let types = Dictionary(
        KindJSON.all.flatMap { [($0.action, $0.action), ($0.kind, $0.action)] }
    ) { $1 }

    /// The type that an object names; it is reported if there is none like it.
    private mutating func type(
        of json: JSON, at path: String, in types: [String: String]
    ) -> String? {
        let place = StrictReader.path(path, "type")
        guard case .object = json else {
            reader.report(path, "expected an object, found \(json.kind)")
            return nil
        }
        guard let name = json["type"]?.text else {
            reader.report(place, "the field is missing; expected an action kind such as \"spend\"")
            return nil
        }
        guard let type = types[name] else {
            let near = nearest(to: name, in: types.keys.sorted())
            reader.report(
                place, "unknown kind `\(name)`" + (near.map { "; did you mean `\($0)`?" } ?? ""))
            return nil
        }
        return type
    }

    private mutating func fields(
        _ json: JSON, _ path: String, _ required: [String], optional: [String] = []
    ) -> [String: JSON] {
        reader.fields(of: json, at: path, required: ["type"] + required, optional: optional)
    }

    /// People write four kinds otherwise than the API does; the others are read by their fields.
    private mutating func decision(_ json: JSON, at path: String) -> Decision? {
        let type = type(of: json, at: path, in: DraftReader.types)
        switch type {
        case "setParameter": return parameter(json, path)
        case "spend": return spend(json, path)
        case "stream": return stream(json, path)
        case "createAsset": return asset(json, path)
        default: break
        }
        guard let kind = KindJSON.all.first(where: { $0.action == type }) else { return nil }
        let earlier = problems.count
        var object = object(json, of: kind.fields, at: path, besides: ["type"])
        guard problems.count == earlier else { return nil }
        object["type"] = .text(kind.action)
        do {
            return try Decision(fields: object, desk.chain.description)
        } catch {
            reader.report(StrictReader.path(path, error.place), error.detail)
            return nil
        }
    }

    /// An object as the API has it. People write no asset: it is the unit of the amount.
    ///
    /// - Parameter outer: the asset of the object that contains this one.
    private mutating func object(
        _ json: JSON, of all: [FieldJSON], at path: String, besides others: [String] = [],
        in outer: AssetID = .native
    ) -> [String: AnyJSON] {
        let written = all.filter { $0.type != .asset }
        let fields = reader.fields(
            of: json, at: path, required: others + written.filter(\.required).map(\.name),
            optional: written.filter { !$0.required }.map(\.name))
        var (object, unit) = ([String: AnyJSON](), outer)
        for field in written where field.type == .amount {
            guard let sum = amount(fields, field.name, path) else { continue }
            object[field.name] = .text(sum.amount.formText)
            if let asset = all.first(where: { $0.type == .asset }) {
                (object[asset.name], unit) = (.number(Decimal(sum.asset.value)), sum.asset)
            } else if sum.asset != outer {
                let name = outer == .native ? "the native token" : "the budget's asset"
                reader.report(StrictReader.path(path, field.name), "must be in " + name)
            }
        }
        for field in written where field.type != .amount {
            object[field.name] = value(of: field, in: fields, path, asset: unit)
        }
        return object
    }

    private mutating func value(
        of field: FieldJSON, in fields: [String: JSON], _ path: String, asset: AssetID
    ) -> AnyJSON? {
        let (name, most) = (field.name, field.max.flatMap { UInt64($0) } ?? .max)
        switch field.type {
        case .account:
            // As on the command line, where an account may be left out.
            if !field.required, fields[name]?.isNull == true || fields[name]?.text == "none" {
                return nil
            }
            return account(fields, name, path).map { .text(desk.chain.text($0)) }
        case .integer: return number(fields, name, path).map { .number(Decimal($0)) }
        case .duration:
            if !field.required, fields[name] == nil { return 0 }
            return value(fields, name, path) { text in
                let isLong = [StreamSchedule.spanMax, Committee.termMax].contains(most)
                let parse = isLong ? PeriodText.parse : MomentText.duration
                let time = try parse(text, "the duration")
                guard ((field.required ? 1 : 0)...most).contains(time) else {
                    let days = most / Milliseconds.day
                    throw CommandError("duration", "`\(text)` is not within \(days) days")
                }
                return .number(Decimal(time))
            }
        case .list:
            let items = reader.items(
                of: fields[name], at: StrictReader.path(path, name), limit: Int(clamping: most))
            if let plain = field.fields?.first, plain.name.isEmpty, plain.type == .account {
                let accounts = items.compactMap { account([$0.path: $0.value], $0.path, "") }
                return .list(accounts.map { .text(desk.chain.text($0)) })
            }
            let objects = items.map {
                object($0.value, of: field.fields ?? [], at: $0.path, in: asset)
            }
            return .list(objects.sorted { $0.asset < $1.asset }.map { .object($0) })
        case .text, .hash, .choice, .parameter, .parameterValue, .boolean, .time, .object, .asset,
            .amount:
            return .text(value(fields, name, path) { $0 } ?? "")
        }
    }

    private mutating func parameter(_ json: JSON, _ path: String) -> Decision? {
        let fields = fields(json, path, ["name", "value"])
        guard let name = value(fields, "name", path, { $0 }) else { return nil }
        guard ParameterID(name: name) != nil else {
            let near = nearest(to: name, in: ParameterID.allCases.map(\.name))
            reader.report(
                StrictReader.path(path, "name"),
                "there is no parameter `\(name)`"
                    + (near.map { "; did you mean `\($0)`?" } ?? ""))
            return nil
        }
        return value(fields, "value", path) { [desk] text in
            let (id, value) = try ParameterChange.parse(name, text, desk.chain)
            return .setParameter(ParameterChange(name: id.name, value: value))
        }
    }

    private mutating func spend(_ json: JSON, _ path: String) -> Decision? {
        let fields = fields(json, path, ["payments"])
        let place = StrictReader.path(path, "payments")
        let items = reader.items(
            of: fields["payments"], at: place, limit: TreasurySpend.paymentsMax)
        var payments: [TreasuryPayment] = []
        for item in items {
            let fields = reader.fields(
                of: item.value, at: item.path, required: ["recipient", "amount"])
            guard let amount = amount(fields, "amount", item.path),
                let recipients = recipients(fields, item.path)
            else { continue }
            payments += recipients.map {
                TreasuryPayment(recipient: $0, asset: amount.asset, amount: amount.amount)
            }
        }
        guard (1...TreasurySpend.paymentsMax).contains(payments.count) else {
            if fields["payments"] != nil, items.isEmpty || payments.count > 1 {
                reader.report(place, "1 to \(TreasurySpend.paymentsMax) payments are allowed")
            }
            return nil
        }
        return .spend(TreasurySpend(payments: payments))
    }

    /// People write a stream without the API's object `schedule`.
    static let streamFields = [
        (name: "recipient", text: "account: the recipient"),
        ("amount", "amount with unit: the total, which vests linearly"),
        ("over", "duration: from the start until fully vested"),
        ("start", "time, optional: the start, such as +1d; defaults to the execution time"),
        ("cliff", "duration, optional: the cliff, before which nothing can be claimed"),
        ("tranches", "list, instead of the four fields above: tranches that vest on fixed dates"),
        ("- time", "time: the vesting date"), ("- amount", "amount with unit"),
    ]

    private mutating func stream(_ json: JSON, _ path: String) -> Decision? {
        let isLinear = json["tranches"] == nil
        let fields = fields(
            json, path, ["recipient"] + (isLinear ? ["amount", "over"] : ["tranches"]),
            optional: isLinear ? ["start", "cliff"] : [])
        let recipient = account(fields, "recipient", path)
        guard isLinear else { return tranches(fields, path, recipient) }
        let amount = amount(fields, "amount", path)
        let clock = StreamClock(for: [fields["start"]?.text ?? "now"], today: desk.now, desk.chain)
        let start = moment(fields, "start", path, clock) ?? clock.now
        let cliff = duration(fields, "cliff", path) ?? 0
        guard let recipient, let amount, let over = duration(fields, "over", path) else {
            return nil
        }
        let schedule = StreamSchedule.linear(
            amount: amount.amount, start: start, cliff: start.advanced(by: cliff),
            end: start.advanced(by: over))
        return clock.stream(schedule, of: amount.asset, to: recipient)
    }

    private mutating func tranches(
        _ fields: [String: JSON], _ path: String, _ recipient: Address?
    ) -> Decision? {
        let place = StrictReader.path(path, "tranches")
        var tranches: [StreamTranche] = []
        var asset: AssetID?
        let items = reader.items(
            of: fields["tranches"], at: place, limit: StreamSchedule.tranchesMax)
        let clock = StreamClock(
            for: items.compactMap { $0.value["time"]?.text }, today: desk.now, desk.chain)
        for item in items {
            let fields = reader.fields(
                of: item.value, at: item.path, required: ["time", "amount"])
            guard let time = moment(fields, "time", item.path, clock),
                let amount = amount(fields, "amount", item.path)
            else { return nil }
            guard asset == nil || asset == amount.asset else {
                reader.report(place, "all tranches must use the same asset")
                return nil
            }
            asset = amount.asset
            tranches.append(StreamTranche(time: time, amount: amount.amount))
        }
        guard let recipient, let asset else { return nil }
        tranches.sort { $0.time < $1.time }
        return clock.stream(.tranches(tranches), of: asset, to: recipient)
    }

    private mutating func asset(_ json: JSON, _ path: String) -> Decision? {
        let fields = fields(
            json, path, ["symbol"], optional: ["name", "decimals", "mintAuthority", "supply"])
        let decimals =
            fields["decimals"] == nil
            ? 6
            : number(fields, "decimals", path, in: 0...UInt64(Asset.decimalsMax))
        let authority = value(fields, "mintAuthority", path) { text -> MintAuthority in
            guard let found = [MintAuthority.none, .governance].first(where: { $0.name == text })
            else {
                throw CommandError("asset.mint", "`\(text)` is neither `none` nor `governance`")
            }
            return found
        }
        guard let symbol = value(fields, "symbol", path, { $0.lowercased() }), let decimals else {
            return nil
        }
        let asset = Asset(symbol: symbol, decimals: UInt8(decimals))
        if let problem = asset.problem {
            reader.report(StrictReader.path(path, "symbol"), problem)
            return nil
        }
        var allotments: [AssetAllotment] = []
        for item in reader.items(
            of: fields["supply"], at: StrictReader.path(path, "supply"),
            limit: AssetCreation.allotmentsMax)
        {
            let fields = reader.fields(
                of: item.value, at: item.path, required: ["recipient", "amount"])
            let amount = value(fields, "amount", item.path) { text in
                try AmountHint.parse(
                    text, "the amount", symbol: asset.symbol, decimals: asset.decimals)
            }
            guard let recipient = account(fields, "recipient", item.path), let amount else {
                continue
            }
            allotments.append(AssetAllotment(recipient: recipient, amount: amount))
        }
        return .createAsset(
            AssetCreation(
                name: value(fields, "name", path) { $0 } ?? symbol, asset: asset,
                mintAuthority: authority ?? .none, allotments: allotments))
    }

    // MARK: Conditions

    private mutating func condition(_ json: JSON, at path: String) -> ProposalCondition? {
        let names = ["treasuryAtLeast", "heightAtMost", "executed"]
        let types = Dictionary(uniqueKeysWithValues: names.map { ($0, $0) })
        switch type(of: json, at: path, in: types) {
        case "treasuryAtLeast":
            return amount(fields(json, path, ["amount"]), "amount", path)
                .map { .treasuryAtLeast(asset: $0.asset, amount: $0.amount) }
        case "heightAtMost":
            return number(fields(json, path, ["height"]), "height", path)
                .map { .heightAtMost(Height($0)) }
        case "executed":
            return number(fields(json, path, ["proposal"]), "proposal", path)
                .map { .executed(ProposalID($0)) }
        default: return nil
        }
    }

    // MARK: Values

    /// A field's text as `parse` reads it; what is wrong with it is reported at its place.
    private mutating func value<Value>(
        _ fields: [String: JSON], _ name: String, _ path: String, _ parse: (String) throws -> Value
    ) -> Value? {
        guard let json = fields[name] else { return nil }
        let place = StrictReader.path(path, name)
        let text: String
        switch json {
        case .string(let value): text = value
        case .number(let digits): text = digits
        case .null, .bool, .array, .object:
            reader.report(place, "expected a string, found \(json.kind)")
            return nil
        }
        do {
            return try parse(text)
        } catch let error as CommandError {
            reader.report(place, error.message + (error.hint.map { "; \($0)" } ?? ""))
        } catch {
            reader.report(place, "`\(text)`: \(error)")
        }
        return nil
    }

    private mutating func number(
        _ fields: [String: JSON], _ name: String, _ path: String,
        in range: ClosedRange<UInt64> = 0...UInt64.max
    ) -> UInt64? {
        reader.number(fields[name], at: StrictReader.path(path, name), in: range)
    }

    /// An amount must say its unit: what the API prints is in base units, and would be a million
    /// times too much here.
    private mutating func amount(
        _ fields: [String: JSON], _ name: String, _ path: String
    ) -> AssetBalance? {
        value(fields, name, path) { [desk] text in
            guard text.contains(where: \.isLetter) else {
                throw CommandError(
                    "amount.unit", "`\(text)` has no unit",
                    hint:
                        "write \"\(text)\(desk.chain.symbol)\" for whole tokens, or the symbol of "
                        + "another asset")
            }
            return try desk.book.parse(text, "the amount")
        }
    }

    private mutating func account(
        _ fields: [String: JSON], _ name: String, _ path: String
    ) -> Address? {
        value(fields, name, path) { [desk] text in
            try desk.chain.address(text, home: desk.home)
        }
    }

    /// One account, or all of a group.
    private mutating func recipients(
        _ fields: [String: JSON], _ path: String
    ) -> [Address]? {
        value(fields, "recipient", path) { [desk] text in
            guard text.hasPrefix("@") else {
                return [try desk.chain.address(text, home: desk.home)]
            }
            let keystore = try Keystore.open(home: desk.home)
            return try desk.groups.names(of: text, in: keystore).map {
                try keystore.address(named: $0)
            }
        }
    }

    private mutating func moment(
        _ fields: [String: JSON], _ name: String, _ path: String, _ clock: StreamClock
    ) -> Timestamp? {
        value(fields, name, path) { try MomentText.parse($0, now: clock.now, "the time") }
    }

    private mutating func duration(
        _ fields: [String: JSON], _ name: String, _ path: String
    ) -> UInt64? {
        value(fields, name, path) { try MomentText.duration($0, "the time") }
    }
}

extension [String: AnyJSON] {
    /// The ledger takes payments in the order of their assets.
    fileprivate var asset: Decimal {
        if case .number(let asset)? = self["asset"] { asset } else { 0 }
    }
}
