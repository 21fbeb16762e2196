import ArgumentParser
import Chain
import Cryptography
import Foundation
import HomeDirectory
import KeyTool
import Terminal
import Texts

extension GenesisCommand {
    struct NewGenesis: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "new",
            abstract: "Create a genesis draft with default parameters.",
            discussion: """
                Example:
                  althing genesis new --chain-id my-chain --kind dev --output genesis.json
                """)

        @Option(help: "The chain ID: 3 to 32 characters from a-z, 0-9 and the hyphen.")
        var chainID: String

        @Option(help: "main (mainnet), test or dev; only dev allows periods as short as seconds.")
        var kind: String

        @Option(help: "For a dev chain: mainnet selects mainnet defaults, bounds and periods.")
        var rules: RulesOption?

        @Option(help: "The file to create; an existing file is not overwritten.")
        var output = "genesis.json"

        @Option(help: "The initial protocol version (default: the newest).")
        var protocolVersion = Revision.newest.name

        @Option(help: "The genesis time, like 2026-11-21T10:00:00Z (default: now).")
        var time: String?

        @Option(help: "The native asset's symbol.")
        var symbol = "alt"

        @Option(help: "The native asset's decimal places, at most 9.")
        var decimals: UInt8 = 6

        @Option(help: "The address prefix.")
        var prefix = "alth"

        @Option(
            help: "The treasury's balance (default: 1000000 tokens on a dev chain, otherwise 0).")
        var treasury: String?

        @Option(help: "NAME=VALUE, as for `genesis set`. Repeatable.")
        var set: [String] = []

        @Flag(name: .shortAndLong, help: "Print nothing.")
        var quiet = false

        func validate() throws {
            try OutputFile.refuseFormat(output)
            guard rules == nil || kind == ChainKind.development.name else {
                throw ValidationError("--rules needs --kind dev; other chains have mainnet rules")
            }
        }

        func draft() throws -> Genesis {
            guard let id = ChainID(chainID) else {
                throw CommandError(
                    "genesis.chain_id", "--chain-id `\(chainID)` is not a valid chain ID",
                    hint: "use 3 to 32 characters from a-z, 0-9 and -", exit: .usage)
            }
            guard let kind = ChainKind(name: kind) else {
                throw CommandError(
                    "genesis.kind", "--kind `\(kind)` must be main, test or dev", exit: .usage)
            }
            guard let revision = Revision(name: protocolVersion) else {
                throw CommandError(
                    "genesis.protocol_version",
                    "--protocol-version `\(protocolVersion)` is not supported",
                    hint: "supported versions: \(ProtocolVersion.names.joined(separator: ", "))",
                    exit: .usage)
            }
            guard decimals <= Asset.decimalsMax else {
                throw CommandError(
                    "genesis.decimals", "--decimals: at most \(Asset.decimalsMax)", exit: .usage)
            }
            var genesis = Genesis(
                chainID: id, revision: revision, time: try startTime(), prefix: prefix,
                nativeAsset: Asset(symbol: symbol, decimals: decimals),
                parameters: rules == .mainnet
                    ? Parameters(kind: .main, decimals: decimals, for: revision).rehearsal
                    : Parameters(kind: kind, decimals: decimals, for: revision))
            // The file could not be read again.
            if let problem = genesis.check().first(where: {
                ["prefix", "nativeAsset"].contains($0.path)
            }) {
                let flag =
                    problem.path == "prefix" ? "--prefix `\(prefix)`" : "--symbol `\(symbol)`"
                throw CommandError(
                    "genesis.\(problem.path)", "\(printable(flag)): \(problem.message)",
                    exit: .usage)
            }
            try GenesisFile.checkCanFound(genesis)
            let funds = treasury ?? (kind == .development ? "1000000" : "0")
            let amount = try genesis.amount(funds, "--treasury")
            if amount != .zero {
                genesis.treasury = [AssetBalance(amount: amount)]
            }
            try genesis.set(withinRanges: set)
            return genesis
        }

        func run() throws {
            let genesis = try draft()
            guard !FileManager.default.fileExists(atPath: output) else {
                throw CommandError(
                    "file.exists", "\(output) already exists; nothing was changed", exit: .refused)
            }
            try GenesisFile.write(genesis, to: output)
            if !quiet {
                Console.write(
                    "\(output): a draft genesis for \(chainID) (\(genesis.kind.name)), with no "
                        + "accounts or validators yet")
                GenesisAdvice(genesis).draftWarning.map(Console.note)
                Console.note("next: " + GenesisAdvice.validatorsHint)
            }
            if !quiet, prefix != Address.defaultPrefix {
                // A key knows no chain, so that its address is printed with the usual prefix.
                Console.note(
                    "to show your keys' addresses with the prefix \(prefix): "
                        + Shell.command(["profile", "set", "--prefix", prefix]))
            }
        }

        private func startTime() throws -> Timestamp {
            guard let time else { return .now }
            guard let start = TimeText.parse(time) else {
                throw CommandError(
                    "genesis.time", "--time `\(time)` is not a time",
                    hint: "use a time such as 2026-11-21T10:00:00Z", exit: .usage)
            }
            return start
        }
    }

    struct AddAccount: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "add-account",
            abstract: "Add an account with its initial balance; use --keys for a multisig.",
            discussion: """
                Examples:
                  althing genesis add-account alice 1000alt
                  althing genesis add-account council 1000alt --keys alice,bob --threshold 2
                """)

        @Argument(help: "An address, a public key, or the name of a key in the keystore.")
        var account: String

        @Argument(help: "An amount like 1000alt.")
        var amount: String

        @Flag(help: "Replace the account's existing balance.")
        var replace = false

        @OptionGroup var signers: SignerOptions
        @OptionGroup var options: GenesisOptions
        @OptionGroup var keystore: KeystoreOptions

        func run() throws {
            let lock = FileLock.editing(options.genesis)
            defer { lock.release() }
            var genesis = try options.read()
            let balance = try genesis.amount(amount, "the amount")
            let found = try keystore.address(of: account, prefix: genesis.prefix)
            let isNamed = genesis.kind == .development && found.name != nil
            if !replace, let old = genesis.accounts.first(where: { $0.address == found.address }) {
                let home = keystore.home.map { ["--home", $0] } ?? []
                throw CommandError(
                    "genesis.account_exists",
                    "\(account) already has \(genesis.balance(of: old)) in \(options.genesis)",
                    hint: "to set its balance to \(genesis.print(balance)): "
                        + Shell.command(
                            ["genesis", "add-account", account, amount, "--replace"] + home
                                + options.flag), exit: .refused)
            }
            if balance < genesis.leastBalance {
                Console.note("warning: " + GenesisAdvice.tooLittle(genesis))
            }
            genesis.accounts.removeAll { $0.address == found.address }
            guard genesis.accounts.count < Genesis.accountsMax else {
                throw CommandError(
                    "genesis.too_many_accounts",
                    "a genesis holds at most \(Genesis.accountsMax) accounts",
                    hint: "fund the others by transfer after launch", exit: .refused)
            }
            genesis.accounts.append(
                GenesisAccount(
                    address: found.address, balances: [AssetBalance(amount: balance)],
                    name: isNamed ? found.name : nil))
            let keys = try signers.read(keystore.keystore())
            if let keys {
                guard genesis.revision >= .two else {
                    throw CommandError(
                        "tx.needs_version", "protocol version 1 supports only one key per account",
                        exit: .refused)
                }
                genesis.authorities.removeAll { $0.address == found.address }
                genesis.authorities.append(
                    GenesisAuthority(address: found.address, custody: Custody(keys)))
            }
            try options.write(
                genesis.sorted,
                "\(found.address.text(prefix: genesis.prefix)) has \(genesis.print(balance))"
                    + (keys.map { ", controlled by \($0.keys.count) keys" } ?? "")
            )
        }
    }

    struct RemoveAccount: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove-account",
            abstract: "Remove an account, its delegations and its vesting from the draft.",
            discussion: "Example:\n  althing genesis remove-account alice")

        @Argument(help: "The account's address, public key or name.")
        var account: String

        @OptionGroup var options: GenesisOptions
        @OptionGroup var keystore: KeystoreOptions

        func run() throws {
            let lock = FileLock.editing(options.genesis)
            defer { lock.release() }
            var genesis = try options.read()
            // Holders of only vesting tokens have no entry among the accounts.
            let owner = try? keystore.address(of: account, prefix: genesis.prefix).address
            if let owner, genesis.vesting.contains(where: { $0.plan.recipient == owner }),
                !genesis.accounts.contains(where: { $0.address == owner })
            {
                genesis.remove([owner])
                return try options.write(genesis, "removed the vesting of \(account)")
            }
            // A name of the draft may be that of a key on another machine.
            let index =
                try genesis.accounts.firstIndex { $0.name == account }
                ?? {
                    let address = try keystore.address(of: account, prefix: genesis.prefix).address
                    return genesis.accounts.firstIndex { $0.address == address }
                }()
            guard let index else {
                throw CommandError(
                    "genesis.no_account", "\(account) has no balance in \(options.genesis)",
                    exit: .notFound)
            }
            let removed = genesis.accounts[index]
            genesis.remove([removed.address])
            genesis.authorities.removeAll { $0.address == removed.address }
            try options.write(
                genesis,
                "removed \(removed.address.text(prefix: genesis.prefix)) and its balance of "
                    + "\(genesis.balance(of: removed))")
        }
    }

    struct AddValidator: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "add-validator",
            abstract: "Add a validator entry to the draft.",
            discussion: "Example:\n  althing genesis add-validator entry.json")

        @Argument(help: "A file from `genesis entry`.")
        var file: String

        @Flag(help: "Replace an existing entry from the same operator.")
        var replace = false

        @OptionGroup var options: GenesisOptions

        func run() throws {
            let lock = FileLock.editing(options.genesis)
            defer { lock.release() }
            let genesis = try options.read()
            let entry = try GenesisFile.readEntry(file)
            let changed = try genesis.adding([(file, entry)], replacing: replace)
            try options.write(
                changed,
                "\(printable(entry.moniker)) is validator \(changed.validators.count), with a "
                    + "self-bond of \(genesis.print(entry.selfBond)) in new tokens")
        }
    }

    struct RemoveValidator: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove-validator",
            abstract: "Remove a validator from the draft.",
            discussion: "Example:\n  althing genesis remove-validator olga")

        @Argument(help: "The validator's moniker, operator address or public key.")
        var validator: String

        @OptionGroup var options: GenesisOptions

        func run() throws {
            let lock = FileLock.editing(options.genesis)
            defer { lock.release() }
            var genesis = try options.read()
            let word = validator.trimmingInvisible
            let address = Address(given: word, prefix: genesis.prefix)
            let found = genesis.validators.indices.filter { index in
                let entry = genesis.validators[index]
                return entry.moniker == word || entry.operatorAddress == address
                    || entry.keys.contains { $0.key.hex == word.lowercased() }
            }
            guard let index = found.first else {
                throw CommandError(
                    "genesis.no_validator",
                    "\(options.genesis) has no validator `\(printable(validator))`",
                    hint: nearest(to: word, in: genesis.validators.map(\.moniker))
                        .map { "did you mean `\(printable($0))`?" }, exit: .notFound)
            }
            let text = ProblemText(genesis)
            guard found.count == 1 else {
                throw CommandError(
                    "validator.ambiguous",
                    "\(found.count) validators are named \(printable(validator))",
                    hint: "use an operator address: "
                        + found.map { text.title(of: genesis.validators[$0]) }
                        .joined(separator: ", "), exit: .usage)
            }
            let removed = genesis.validators.remove(at: index)
            if genesis.delegations.contains(where: { $0.validator == removed.operatorAddress }) {
                Console.note(
                    "warning: members have stake with it; repeat `genesis add-accounts` with "
                        + "--replace to spread their stake again")
            }
            try options.write(genesis, "removed the validator \(text.title(of: removed))")
        }
    }

    struct SetValue: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "set",
            abstract: "Change parameters, the time or the treasury of a draft.",
            discussion: """
                Examples:
                  althing genesis set consensus.blockInterval=100ms gov.textPeriod=20s
                  althing genesis set treasury=5000alt time=2026-12-01T12:00:00Z
                """)

        @Argument(
            help: """
                NAME=VALUE, where NAME is a parameter, time, treasury, community.name, \
                community.statement or community.link.
                """)
        var changes: [String]

        @OptionGroup var options: GenesisOptions

        func run() throws {
            let lock = FileLock.editing(options.genesis)
            defer { lock.release() }
            var genesis = try options.read()
            try genesis.set(withinRanges: changes)
            try options.write(genesis, changes.joined(separator: "\n"))
        }
    }
}

extension Genesis {
    /// Rules between parameters are left to `genesis check`, because a draft may meet them only
    /// after further commands.
    mutating func set(withinRanges changes: [String]) throws {
        for change in changes { try set(change) }
        let problems = parameters.validate(supply: nil, revision, decimals: nativeAsset.decimals)
        for problem in problems {
            guard case .bounds = problem.rule,
                changes.contains(where: { $0.hasPrefix(problem.parameter + "=") })
            else { continue }
            throw CommandError(
                "parameter.value", problem.description, hint: "nothing was changed", exit: .usage)
        }
    }

    /// Changes a parameter, the time or the treasury by NAME=VALUE.
    public mutating func set(_ change: String) throws {
        let parts = change.split(separator: "=", maxSplits: 1).map(String.init)
        guard parts.count == 2 else {
            throw CommandError("genesis.change", "`\(change)` is not NAME=VALUE", exit: .usage)
        }
        try set(parts[0], to: parts[1])
    }

    /// Changes one value by the name that `genesis set` knows it by.
    mutating func set(_ name: String, to text: String) throws {
        switch name {
        case "time":
            guard let time = TimeText.parse(text) else {
                throw CommandError(
                    "genesis.time", "`\(text)` is not a time",
                    hint: "use a time such as 2026-11-21T10:00:00Z", exit: .usage)
            }
            self.time = time
        case "treasury":
            let amount = try amount(text, name)
            treasury = amount == .zero ? [] : [AssetBalance(amount: amount)]
        case "community.name": try describe(\.name, as: text)
        case "community.statement": try describe(\.statement, as: text)
        case "community.link": try describe(\.link, as: text)
        default:
            guard let id = ParameterID(name: name) else {
                let names =
                    ParameterID.allCases.map(\.name) + ["time", "treasury", "community.name"]
                let near =
                    nearest(to: name, in: names).map { [$0] }
                    ?? names.filter { $0.lowercased().contains(name.lowercased()) }
                let choices = near.prefix(9).map { "`\($0)`" }.joined(separator: ", ")
                throw CommandError(
                    "parameter.unknown", "there is no parameter `\(name)`",
                    hint: near.isEmpty ? nil : "did you mean \(choices)?", exit: .usage)
            }
            do {
                let value = try ParameterText.parse(
                    text, for: id, symbol: nativeAsset.symbol, decimals: nativeAsset.decimals)
                try parameters.set(id, to: value)
            } catch {
                throw CommandError(
                    "parameter.value", "\(name) `\(text)`: \(error)",
                    hint: ParameterHint.of(text, for: id, symbol: nativeAsset.symbol), exit: .usage)
            }
        }
    }

    private mutating func describe(_ field: WritableKeyPath<PublicProfile, String>, as text: String)
        throws
    {
        try requireCommunityFeatures()
        community[keyPath: field] = text
        try community.check()
    }

    /// The draft with entries of operators, in the one order of a genesis; a founder who adds the
    /// same entries gets the same bytes.
    ///
    /// - Parameter isReplacing: whether they take the places of entries of the same operators.
    /// - Throws: every problem of every entry, each with its file; nothing is added then.
    func adding(
        _ entries: [(file: String, entry: GenesisEntry)], replacing isReplacing: Bool = false
    ) throws -> Genesis {
        var result = self
        var problems: [String] = []
        var owners: [PublicKey: String] = [:]
        let operators = Set(entries.map(\.entry.operatorKey))
        let isKnown = validators.contains { operators.contains($0.operatorKey) }
        if isReplacing { result.validators.removeAll { operators.contains($0.operatorKey) } }
        for entry in result.validators {
            for (_, key) in entry.keys {
                owners[key] = "`\(printable(entry.moniker))`, which is already in the draft"
            }
        }
        for (file, entry) in entries {
            problems += entry.problems(chainID: chainID, revision).map { "\(file): \($0)" }
            for (name, key) in entry.keys {
                if let first = owners[key] {
                    problems.append("\(file): \(name): duplicates that of \(first)")
                }
            }
            for (_, key) in entry.keys where owners[key] == nil {
                owners[key] = file
            }
            result.validators.append(entry)
        }
        guard problems.isEmpty else {
            throw CommandError(
                "genesis.entry", problems.joined(separator: "\n  "),
                hint: "nothing was added; "
                    + (isKnown && !isReplacing
                        ? "use --replace to replace an operator's existing entry"
                        : "remove these files, or ask the operators for new ones"))
        }
        return result.sorted
    }
}

extension GenesisEntry {
    /// What no other validator may have.
    var keys: [(name: String, key: PublicKey)] {
        [
            ("operatorKey", operatorKey), ("consensusKey", consensusKey),
            ("networkKey", networkKey),
        ]
    }
}
