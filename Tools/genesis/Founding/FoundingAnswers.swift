import ArgumentParser
import Foundation
import ListReader
import Terminal

/// The coordinator's decisions. They are saved as flags, which later flags override.
struct FoundingAnswers: ParsableArguments {
    static let path = "founding.json"

    @Option(help: "The community's name.")
    var name: String?

    @Option(help: "The token's symbol (default: alt).")
    var symbol: String?

    @Option(help: "The member list: a CSV file with addresses and amounts.")
    var members: String?

    @Option(help: "Each member's tokens, if the list has no amounts.")
    var equalAmount: String?

    @Option(help: "The treasury's tokens, in addition to the members'.")
    var treasury: String?

    @Option(help: "The share of all stake that you expect to vote, like 30%.")
    var turnout: String?

    @Option(help: "New tokens each year, as a share of the supply (default: 2%).")
    var inflation: String?

    @Option(help: "The launch time, like 2027-03-01T12:00:00Z, or now.")
    var time: String?

    @Option(help: "How many validator entries to wait for (default: 4).")
    var validators: String?

    @Option(help: "The web app's public https URL, for invitation links.")
    var page: String?

    @Option(help: "Who serves the web app at that URL (default: you).")
    var webHost: String?

    @Option(help: "The chain ID (default: from the name).")
    var chainID: String?

    @Option(help: "main (default), test or dev.")
    var kind: String?

    @Option(help: "The initial protocol version (default: the newest).")
    var protocolVersion: String?

    @Option(help: "The share of each member's amount to stake (default: 90%).")
    var stake: String?

    @Option(help: "Override a parameter, as NAME=VALUE. Repeatable.")
    var set: [String] = []

    @OptionGroup var list: ListOptions

    var stakeShare: String { stake ?? "90%" }

    var arguments: [String] {
        let values: KeyValuePairs<String, String?> = [
            "name": name, "symbol": symbol, "members": members, "treasury": treasury,
            "turnout": turnout, "time": time, "validators": validators, "page": page,
            "chain-id": chainID, "kind": kind, "protocol-version": protocolVersion, "stake": stake,
            "equal-amount": equalAmount, "web-host": webHost, "inflation": inflation,
            "address-column": list.addressColumn, "amount-column": list.amountColumn,
            "name-column": list.nameColumn, "decimal-mark": list.decimalMark?.rawValue,
        ]
        var all = values.compactMap { flag, value in value.map { "--\(flag)=\($0)" } }
        all += set.map { "--set=\($0)" }
        all += list.ignoreColumn.map { "--ignore-column=\($0)" }
        if list.round { all.append("--round") }
        if list.sumDuplicates { all.append("--sum-duplicates") }
        return all.indices.filter { all.lastIndex(of: all[$0]) == $0 }.map { all[$0] }
    }

    /// Turns each `--set` that has its own flag into that flag, so that the newest answer wins.
    func withoutAliases() -> Self {
        var answers = self
        let aliases: [(String, WritableKeyPath<Self, String?>)] = [
            ("treasury=", \.treasury), ("time=", \.time), ("community.name=", \.name),
        ]
        for (prefix, field) in aliases {
            guard let last = set.last(where: { $0.hasPrefix(prefix) }) else { continue }
            answers[keyPath: field] = String(last.dropFirst(prefix.count))
            answers.set.removeAll { $0.hasPrefix(prefix) }
        }
        return answers
    }

    /// Nil before the first run.
    static func saved() throws -> Self? {
        guard FileManager.default.fileExists(atPath: path) else { return nil }
        let text = try GivenText.read(file: path)
        do {
            guard let items = try JSON(parsing: text).items,
                items.allSatisfy({ $0.text != nil })
            else { throw ValidationError("expected a list such as [\"--name=Harbour\"]") }
            return try parse(items.compactMap(\.text))
        } catch {
            throw CommandError(
                "genesis.answers", "\(path): \(message(for: error))",
                hint: "correct the file, or replace its content with [] to answer again",
                exit: .usage)
        }
    }

    func save() throws {
        try GenesisFile.write(JSON.array(arguments.map(JSON.string)).pretty + "\n", to: Self.path)
    }
}
