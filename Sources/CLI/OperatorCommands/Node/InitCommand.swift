import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Foundation
import GenesisTool
import KeyTool
import Node
import Terminal

/// `althing init`: makes the home of a node.
package struct InitCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "init",
        abstract: "Create a node's home directory with settings, keys and optionally a genesis.",
        discussion: """
            To launch a new chain, create the home, sign a genesis entry with its keys, and add \
            the genesis once everybody has agreed on it. Existing files are never overwritten.

            Examples:
              althing init --home node --moniker olga
              althing init --home node --genesis genesis.json
            """)

    @Option(help: "The directory to create.")
    var home: String

    @Option(help: "The genesis of the chain that the node joins.")
    var genesis: String?

    @Option(help: "Accept the genesis only if it has this hash, from a trusted source.")
    var genesisHash: String?

    @OptionGroup var options: NewHomeOptions

    @Option(
        help: "For a genesis with published keys, the validator's moniker (default: the first).")
    var validator: String?

    @Option(name: .shortAndLong, help: "Output format (default: table).")
    var output = OutputFormat.table

    @Flag(name: .shortAndLong, help: "Print nothing.")
    var quiet = false

    package init() {}

    package func validate() throws {
        guard genesisHash == nil || genesis != nil else {
            throw ValidationError("--genesis-hash needs --genesis")
        }
    }

    private static let newHomeHint =
        "published keys can only be installed in a new home: choose another --home"

    package func run() throws {
        let node = NodeHome(home)
        let isNew = !node.exists(node.configuration)
        if isNew { try node.checkIsNoSignerHome() }
        guard isNew || genesis != nil else {
            throw CommandError(
                "home.exists", "\(node.path) is already initialized; nothing was changed",
                hint: "to add a genesis, pass --genesis FILE", exit: .refused)
        }
        guard !node.exists(node.genesis) else {
            throw try hasGenesis(node)
        }
        // Everything is read and checked before anything is written.
        let chain = try genesis.map { try LaunchOptions.read($0, hash: genesisHash) }
        guard isNew || validator == nil else {
            throw CommandError(
                "home.no_published_key",
                "\(node.path) already has its own keys; nothing was changed",
                hint: Self.newHomeHint, exit: .notFound)
        }
        let published = try isNew ? publishedKeys(chain) : nil
        let seat = try seat(of: published)
        let settings = try settings(
            seat.flatMap { seat in
                chain?.validators.first { $0.moniker == seat.moniker }?.endpoint
            })
        var made = MadeFiles()
        do {
            if isNew {
                try made.add(folders: node.folders) { try node.makeFolders() }
                try makeKeys(node, published, seat, &made)
                try made.add([node.configuration]) {
                    try settings.toml.save(as: node.configuration)
                }
            }
            if let chain {
                try GenesisFile.write(chain, to: node.genesis)
            }
        } catch {
            made.remove()
            throw error
        }
        guard !quiet else { return }
        if let published {
            Console.note("These keys are published in \(published.file). Use them for tests only.")
            if validator == nil, published.validators.count > 1 {
                Console.note("They belong to the first validator; select another with --validator.")
            }
        }
        if !isNew { noteWhatStayed(in: node, chain) }
        report(node, chain)
    }

    /// Says how to take another genesis, if it is another.
    private func hasGenesis(_ node: NodeHome) throws -> CommandError {
        let own = try GenesisFile.read(node.genesis).hash
        guard let genesis, try LaunchOptions.read(genesis, hash: genesisHash).hash != own else {
            let start = Shell.command(["node", "start", "--home", node.path])
            return CommandError(
                "home.has_genesis", "\(node.genesis) already exists; nothing was changed",
                hint: validator == nil ? "start the node: " + start : Self.newHomeHint,
                exit: .refused)
        }
        return CommandError(
            "home.has_genesis", "\(node.genesis) belongs to a different chain; nothing was changed",
            hint: "to use the new genesis, move the old one aside and try again: "
                + Shell.move(node.genesis, to: "\(node.path)/genesis-\(own.hex.prefix(8)).json"),
            exit: .refused)
    }

    /// - Parameter endpoint: where the genesis says that the validator listens.
    private func settings(_ endpoint: String?) throws -> NodeConfiguration {
        var settings = NodeConfiguration()
        // Empty for a validator that tells nobody.
        let told = endpoint.flatMap { $0.isEmpty ? nil : $0 }
        let values = [
            ("node.moniker", options.moniker),
            ("p2p.listen", options.peerAddress ?? told ?? "0.0.0.0:26656"),
            ("api.listen", options.apiAddress ?? "127.0.0.1:7070"),
            (DiskSettings.keepKey, options.keep ?? "default"),
        ]
        for (key, value) in values {
            if let problem = settings.set(key, to: value) {
                throw CommandError("config.invalid", problem, exit: .usage)
            }
        }
        return settings
    }

    private func publishedKeys(_ chain: Genesis?) throws -> PublishedKeys? {
        guard let chain, let genesis else { return nil }
        return try PublishedKeys.read(besides: genesis, for: chain)
    }

    private func seat(of published: PublishedKeys?) throws -> PublishedKeys.Validator? {
        let seat = published?.validators.first { validator == nil || $0.moniker == validator }
        if let validator, seat == nil {
            throw CommandError(
                "home.no_published_key",
                "no keys for \(validator) are published next to the genesis",
                exit: .notFound)
        }
        return seat
    }

    /// Keys that are there already stay: a home whose settings were lost gets new ones.
    private func makeKeys(
        _ node: NodeHome, _ published: PublishedKeys?, _ seat: PublishedKeys.Validator?,
        _ made: inout MadeFiles
    ) throws {
        for (key, seed) in [
            (NodeHome.Key.consensus, seat?.consensusSeed), (.network, seat?.networkSeed),
        ] {
            let file = node.file(of: key)
            guard node.exists(file) else {
                // With the consensus key comes the signer's record.
                let others = key == .consensus ? [node.signedVotes].filter { !node.exists($0) } : []
                try made.add(others + [file]) {
                    try node.writeKey(key, seed: seed ?? SecureRandom.bytes(count: 32))
                }
                continue
            }
            let present = try node.readKey(key).publicKey
            guard seed == nil || seed.map({ SigningKey(seed: $0).publicKey }) == present else {
                throw CommandError(
                    "home.other_key", "the key in \(file) does not match \(published?.file ?? "")",
                    hint: "create another home directory", exit: .refused)
            }
        }
        let keystore = try Keystore.open(home: node.path)
        let names = try keystore.names()
        for account in published?.accounts ?? [] {
            let key = SigningKey(seed: account.seed)
            if names.contains(account.name),
                try keystore.entry(account.name).publicKey == key.publicKey
            {
                continue
            }
            try made.add(["\(keystore.folder)/\(account.name).json"]) {
                try keystore.create(account.name, key: key, password: nil)
            }
        }
    }

    /// A home that was there takes the genesis alone, and its operator may have expected more.
    private func noteWhatStayed(in node: NodeHome, _ chain: Genesis?) {
        if (try? publishedKeys(chain)) != nil {
            Console.note("The existing keys were kept; " + Self.newHomeHint + ".")
        }
        let settings = try? node.settings()
        for (flag, key, value) in options.given where settings?.value(of: key) != value {
            Console.note(
                "warning: \(flag) only applies to a new home; to change this one: "
                    + Shell.command(["node", "config", "set", key, value, "--home", node.path]))
        }
    }

    private func report(_ node: NodeHome, _ chain: Genesis?) {
        guard let network = try? node.readKey(.network).publicKey,
            let consensus = try? node.readKey(.consensus).publicKey
        else { return }
        var fields = [
            ("home", node.path), ("network", "\(network)"),
            ("signer", node.usesRemoteSigner ? "remote" : "\(consensus)"),
        ]
        let start = Shell.command(["node", "start", "--home", node.path])
        let role = chain.map { self.role(of: consensus, on: $0, node) }
        if let chain, let role {
            fields += [("genesis", "\(chain.hash)"), ("role", role), ("start", start)]
        }
        guard output == .table else {
            return Console.write(JSON.object(fields.map { .init($0, .string($1)) }).compact)
        }
        guard Console.isOutputTerminal else { return Console.write(fields.map { .field($0, $1) }) }
        var lines = [Line.success("initialized the node in \(node.path)")]
        if let chain, let role {
            lines += [
                .field("chain", "\(chain.chainID)"), .field("genesis", "\(chain.hash)"),
                .field("role", role), .sentence("to start it: " + start).hint,
            ]
        } else {
            let add = Shell.command(["init", "--home", node.path, "--genesis", "FILE"])
            lines +=
                fields.dropFirst().map { .field($0, $1) } + [
                    .sentence("to add a genesis: " + add).hint
                ]
        }
        Console.write(lines)
    }

    private func role(of key: PublicKey, on chain: Genesis, _ node: NodeHome) -> String {
        guard !node.usesRemoteSigner else { return "assigned by the remote signer" }
        let moniker =
            chain.continuation?.seats.first { $0.validator.key == key }?.moniker
            ?? chain.validators.first { $0.consensusKey == key }?.moniker
        return moniker.map { "the validator \(printable($0))" }
            ?? "a follower: the genesis does not name this signer"
    }
}

/// What a command has made so far, to be taken away if it cannot finish.
struct MadeFiles {
    private var files: [String] = []
    private var folders: [String] = []

    /// Remembers files if `make` makes them; one that was there makes it fail.
    mutating func add(_ files: [String], by make: () throws -> Void) throws {
        try make()
        self.files += files
    }

    mutating func add(folders all: [String], by make: () throws -> Void) throws {
        folders += all.filter { !FileManager.default.fileExists(atPath: $0) }
        try make()
    }

    func remove() {
        for file in files { unlink(file) }
        // A folder in which somebody else has put something stays.
        for folder in folders.reversed() { rmdir(folder) }
    }
}
