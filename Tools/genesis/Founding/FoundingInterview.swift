import ArgumentParser
import Chain
import Foundation
import KeyTool
import ListReader
import Terminal
import Texts

/// Asks at a terminal for each answer that neither a flag nor an earlier run gave.
struct FoundingInterview {
    var answers: FoundingAnswers
    /// Only validated answers, so that a mistyped flag does not return in every later run.
    private var accepted: FoundingAnswers
    /// Whether an earlier run chose `--address-column none`. The list may have changed since.
    private let assumesNoAddresses: Bool

    init(flags: FoundingAnswers, saved: FoundingAnswers?) throws {
        accepted = try (saved ?? .parse([])).withoutAliases()
        if let members = flags.members, members != accepted.members {
            (accepted.list, accepted.equalAmount) = (try ListOptions.parse([]), nil)
        }
        if flags.inflation != nil { accepted.set.removeAll { $0.hasPrefix("staking.inflationM") } }
        let columns = (saved: accepted.list.addressColumn, given: flags.list.addressColumn)
        assumesNoAddresses = columns.saved == "none" && columns.given == nil
        answers = try .parse(accepted.arguments + flags.withoutAliases().arguments)
    }

    /// - Parameter issuedBond: the self-bond in the operators' present instructions.
    mutating func plan(issuedBond: String?) throws -> FoundingPlan {
        var draft = try identity()
        let (list, amounts) = try members(of: FoundingPlan.permissive(draft))
        if assumesNoAddresses, list.containsAddresses {
            throw CommandError(
                "list.invalid", "the list has addresses, but you earlier chose no address column",
                hint: "pass --address-column COLUMN, or --address-column none to invite everyone",
                exit: .usage)
        }
        accepted.members = answers.members
        (answers.list, accepted.list) = (list.options, list.options)
        let total = draft.print(amounts.clampedSum)
        try ask(\.treasury, "--treasury", "Treasury, in addition to the members' \(total)") {
            try Self.checkIsUnambiguous($0)
            try draft.set("treasury", to: $0)
        }
        let turnout = try ask(
            \.turnout, "--turnout", "Share of all stake that you expect to vote, like 30%",
            read: FoundingPlan.turnout)
        try ask(\.inflation, "--inflation", "Yearly inflation, paid to stakers", default: "2%") {
            let points =
                $0 == "0"
                ? 0 : $0.contains("%") ? try PercentText.basisPoints($0, "the inflation") : .max
            guard points <= 5_000 else {
                throw CommandError(
                    "genesis.inflation", "the inflation must be a percentage from 0% to 50%",
                    hint: "write it like 2%", exit: .usage)
            }
            for id in [GeneralParameter.inflationMin, .inflationMax] {
                try draft.parameters.set(
                    .general(id), to: ParameterValue(Ratio(UInt32(points), 10_000)))
            }
        }
        let example = TimeText.print(Timestamp.now.advanced(by: 3 * Milliseconds.day)).prefix(10)
        try ask(\.time, "--time", "Launch time, like \(example)T12:00:00Z, or now") {
            guard $0 == "now" || TimeText.parse($0) != nil else {
                throw CommandError(
                    "genesis.time", "`\($0)` is not a time",
                    hint: "use a time such as \(example)T12:00:00Z, or `now`", exit: .usage)
            }
            try draft.set("time", to: $0 == "now" ? TimeText.print(.now) : $0)
        }
        answers.time = TimeText.print(draft.time)
        for change in answers.set { try draft.set(change) }
        let (least, most) = (draft.parameters.minValidators, draft.parameters.maxValidators)
        let count = try ask(\.validators, "--validators", "Number of validators", default: "4") {
            guard let count = UInt8($0), count >= max(least, 1), count <= most else {
                throw CommandError(
                    "genesis.validators", "this chain needs \(least) to \(most) validators",
                    exit: .usage)
            }
            return Int(count)
        }
        if list.rows.contains(where: { list.cell(.address, of: $0).isEmpty }) {
            list.hasLinksFile = true
        }
        if list.hasLinksFile || answers.page != nil || answers.webHost != nil {
            try ask(\.page, "--page", "Web app URL for invitations, like https://dao.example.org") {
                try InvitationLink.check(page: $0)
            }
        }
        return try FoundingPlan(
            draft, list: list, amounts: amounts, turnout: turnout, validators: count,
            issuedBond: issuedBond.flatMap { try? draft.amount($0, "the self-bond") }, answers)
    }

    private mutating func members(of draft: Genesis) throws -> (AccountList, [Amount]) {
        let importer = try GenesisCommand.AddAccounts(founding: answers)
        let (list, listed) = try ask(\.members, "--members", "Member list (a CSV file)") {
            [answers] path -> (AccountList, [Amount]?) in
            var reader = try GenesisCommand.AddAccounts(founding: answers, list: path)
            let list = try reader.readList()
            reader.listOptions = list.options
            if list.lacksAmounts { return (try reader.readList(required: [.address]), nil) }
            do {
                return (list, try importer.amounts(in: list, draft))
            } catch let error as CommandError where list.isUndecided(.amount) {
                throw CommandError(
                    error.code, error.message, hint: "for equal shares, pass --amount-column none",
                    exit: error.exit)
            }
        }
        guard let listed else {
            let question = "The list has no amounts. Equal amount for each member"
            return try ask(\.equalAmount, "--equal-amount", question) { text in
                try Self.checkIsUnambiguous(text)
                let amount = try draft.amount(text, "--equal-amount")
                try list.give(each: amount, of: draft.nativeAsset)
                return (list, try importer.amounts(in: list, draft))
            }
        }
        guard answers.equalAmount == nil else {
            throw CommandError(
                "list.invalid", "the list has amounts, but you also chose --equal-amount",
                hint: "pass --amount-column none to ignore the list's amounts, or remove "
                    + "--equal-amount from the command and from \(FoundingAnswers.path)",
                exit: .usage)
        }
        return (list, listed)
    }

    /// Many languages write fifty thousand as 50.000.
    private static func checkIsUnambiguous(_ text: String) throws {
        guard let match = text.prefixMatch(of: /([1-9]\d{0,2})\.(\d{3})(?!\d)/) else { return }
        throw CommandError(
            "amount.invalid", "`\(printable(text))` is ambiguous",
            hint: "write \(match.1)\(match.2), or \(match.0)0 for a fraction", exit: .usage)
    }

    /// An empty genesis with the community's name, chain ID and token.
    private mutating func identity() throws -> Genesis {
        let name = try ask(\.name, "--name", "Community name") {
            try PublicProfile(name: $0, statement: "", link: "").check()
            return $0
        }
        let words = name.lowercased().decomposedStringWithCanonicalMapping.unicodeScalars
        let slug = String(words.filter(\.isASCII)).split { !$0.isLetter && !$0.isNumber }
        answers.chainID =
            answers.chainID ?? ChainID(String(slug.joined(separator: "-").prefix(32)))?.text
        var new = try GenesisCommand.NewGenesis.parse(["--chain-id=draft", "--kind=main"])
        new.kind = answers.kind ?? new.kind
        new.protocolVersion = answers.protocolVersion ?? new.protocolVersion
        // No answer to the next questions could correct these flags.
        try new.draft().requireCommunityFeatures()
        _ = try PercentText.basisPoints(answers.stakeShare, "--stake")
        try ask(\.chainID, "--chain-id", "Chain ID, like my-dao") {
            new.chainID = $0
            _ = try new.draft()
        }
        var draft = try ask(\.symbol, "--symbol", "Token symbol", default: "alt") {
            new.symbol = $0.lowercased()
            return try new.draft()
        }
        draft.community.name = name
        return draft
    }

    private mutating func ask<Value>(
        _ field: WritableKeyPath<FoundingAnswers, String?>, _ flag: String, _ question: String,
        default standard: String? = nil, read: (String) throws -> Value
    ) throws -> Value {
        if let text = answers[keyPath: field] ?? (Console.isInputTerminal ? nil : standard) {
            return try read(text)
        }
        while let line = Console.ask(question + (standard.map { " [\($0)]" } ?? "") + ":") {
            guard let text = line.isEmpty ? standard : line else {
                Console.note("an answer is required")
                continue
            }
            let value: Value
            do {
                value = try read(text)
            } catch {
                Console.note(FoundingAnswers.message(for: error))
                continue
            }
            answers[keyPath: field] = text
            accepted[keyPath: field] = text
            try accepted.save()
            return value
        }
        throw CommandError(
            "genesis.answer_missing", "\(flag) is missing (\(question))",
            hint: "answer at a terminal, or pass --name, --members, --treasury, --turnout, --time "
                + "and, for invitations, --page", exit: .usage)
    }
}
