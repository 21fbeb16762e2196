import ArgumentParser
import Chain
import Foundation
import HomeDirectory
import Terminal
import Texts

/// `althing genesis`: makes the file that a chain starts from, out of what strangers exchange.
public struct GenesisCommand: ParsableCommand {
    public static let configuration = CommandConfiguration(
        commandName: "genesis",
        abstract: "Create, validate and compare genesis files.",
        subcommands: [create] + reviewing + editing)

    package static let create: any ParsableCommand.Type = Create.self
    package static let reviewing: [any ParsableCommand.Type] = [
        Check.self, Hash.self, Diff.self, Links.self,
    ]
    /// In the order of use.
    package static let editing: [any ParsableCommand.Type] = [
        NewGenesis.self, SetValue.self, Collect.self, AddValidator.self, AddAccounts.self,
        AddAccount.self, AddVesting.self, AddCommittee.self, RemoveValidator.self,
        RemoveAccount.self, RemoveCommittee.self, PublishKeys.self,
    ]

    public init() {}
}

/// Where the genesis is that a command reads or changes.
package struct GenesisOptions: ParsableArguments {
    @Option(help: "The genesis file.")
    var genesis = "genesis.json"

    @Flag(name: .shortAndLong, help: "Print only the requested value.")
    var quiet = false

    package init() {}

    package func read() throws -> Genesis {
        try GenesisFile.read(genesis)
    }

    /// The flag for a command that is printed; none where the file has its usual name.
    var flag: [String] { genesis == "genesis.json" ? [] : ["--genesis", genesis] }

    /// Writes the changed draft and says what was done.
    func write(_ changed: Genesis, _ message: String) throws {
        try GenesisFile.checkCanFound(changed, at: genesis)
        try GenesisFile.write(changed, to: genesis)
        if !quiet {
            Console.write(message)
        }
    }
}

/// Genesis files and entry files on disk.
public enum GenesisFile {
    public static func read(_ path: String) throws -> Genesis {
        let bytes = try GivenText.bytes(file: path, atMost: GivenText.largeBytesMax)
        guard let text = GivenText.decode(bytes) else {
            throw CommandError(
                "file.encoding",
                "\(path) is not UTF-8 text: it is compressed or binary, or has another encoding",
                hint: "use the uncompressed JSON file. A node's /v1/genesis is binary; `node join` "
                    + "downloads and converts it", exit: .usage)
        }
        do {
            return try Genesis(parsing: text)
        } catch {
            let hasOtherRules = error.problems.contains { $0.path == "protocolVersion" }
            throw invalid(path, error.problems, hint: hasOtherRules ? otherRules : nil) {
                $0.description
            }
        }
    }

    private static let otherRules =
        "an existing chain needs a binary that supports its protocol version; editing the version "
        + "creates a different chain. To reset a local chain: althing devnet up --new"

    public static func readEntry(_ path: String) throws -> GenesisEntry {
        let text = try GivenText.read(file: path)
        do {
            return try GenesisEntry(parsing: text)
        } catch {
            throw invalid(path, error.problems.map(\.description))
        }
    }

    /// Reads a genesis that a chain can start from.
    public static func readChecked(_ path: String) throws -> Genesis {
        let genesis = try read(path)
        let problems = genesis.check()
        guard problems.isEmpty else {
            // Without its version, every newer field would be reported instead.
            if genesis.revision == .one { try checkCanFound(genesis, at: path) }
            throw invalid(
                path, problems, hint: GenesisAdvice(genesis).hint(for: path),
                ProblemText(genesis).line)
        }
        return genesis
    }

    /// Like `readChecked`, for a file that someone brings. Its chain is new if it has not launched.
    public static func readOffered(_ path: String) throws -> Genesis {
        let genesis = try readChecked(path)
        if genesis.time > .now { try checkCanFound(genesis, at: path) }
        return genesis
    }

    /// Keeps a new chain from getting an older protocol version's weaknesses unnoticed.
    ///
    /// - Parameter path: the file that the genesis was read from, if any.
    static func checkCanFound(_ genesis: Genesis, at path: String? = nil) throws {
        guard genesis.continuation == nil else { return }
        let newest = Revision.newest.name
        if genesis.revision == .one, let path,
            try JSON(parsing: GivenText.read(file: path, atMost: GivenText.largeBytesMax))[
                "protocolVersion"] == nil
        {
            throw CommandError(
                "genesis.protocol_version", "\(path) does not name its protocol version",
                hint: "for a new chain, add \"protocolVersion\": \"\(newest)\"", exit: .refused)
        }
        guard genesis.kind == .main, genesis.revision < .newest else { return }
        throw CommandError(
            "genesis.protocol_version",
            "a new mainnet cannot start on protocol version \(genesis.revision.name), whose rules "
                + "have known weaknesses",
            hint: "create the genesis again with --protocol-version \(newest)", exit: .refused)
    }

    public static func write(_ genesis: Genesis, to path: String) throws {
        try write(genesis.json.pretty + "\n", to: path)
    }

    /// Replaces the file as a whole: a stop in between leaves the old one.
    package static func write(_ text: String, to path: String) throws {
        do {
            try DurableFile.replace(path, with: Array(text.utf8), access: .shared)
        } catch {
            throw CommandError("file.write", "cannot write \(path): \(error)")
        }
    }

    static func invalid(_ path: String, _ problems: [String]) -> CommandError {
        invalid(path, problems) { $0 }
    }

    /// - Parameter line: what is said of a problem.
    private static func invalid<Problem>(
        _ path: String, _ problems: [Problem], hint: String? = nil, _ line: (Problem) -> String
    ) -> CommandError {
        let count = problems.count == 1 ? "1 error" : "\(problems.count) errors"
        return CommandError(
            "genesis.invalid", "\(path) has \(count):\n  " + list(problems, line), hint: hint)
    }

    /// How many lines a person reads: one mistake may be in every account.
    private static let problemsShownMax = 20

    /// The first problems, a line each, and how many more there are.
    package static func list(_ problems: [String]) -> String { list(problems) { $0 } }

    private static func list<Problem>(_ problems: [Problem], _ line: (Problem) -> String) -> String
    {
        let shown = problems.prefix(problemsShownMax).map(line)
        let rest = problems.count - shown.count
        return (shown + (rest > 0 ? ["… and \(rest) more"] : [])).joined(separator: "\n  ")
    }
}

extension Genesis {
    /// Base units of the native asset from `12.5alt`.
    package func amount(_ text: String, _ name: String) throws -> Amount {
        try AmountHint.parse(
            text, name, symbol: nativeAsset.symbol, decimals: nativeAsset.decimals)
    }

    package func print(_ amount: Amount) -> String {
        AmountText.print(
            amount, symbol: nativeAsset.symbol.uppercased(), decimals: nativeAsset.decimals)
    }

    /// A genesis has no other asset than the native one.
    func balance(of account: GenesisAccount) -> String {
        print(account.balances.first?.amount ?? .zero)
    }
}
