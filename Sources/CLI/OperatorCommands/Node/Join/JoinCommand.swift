import API
import ArgumentParser
import Chain
import Codec
import CommandSupport
import Cryptography
import Foundation
import GenesisTool
import Host
import KeyTool
import Node
import SettingsFormat
import Terminal
import Texts

extension NodeCommand {
    struct Join: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "join",
            abstract: "Join an existing network by state sync, and run a node.",
            discussion: """
                The node downloads a snapshot and the blocks after it, then keeps running as with \
                `node start`. If it is interrupted, run the same command to resume.

                Example:
                  althing node join https://node.example.org --home node --genesis-hash HASH
                """)

        @Argument(help: "The API of any node of the chain.")
        var url: String

        @Option(
            help: "The home directory to create (default: $ALTHING_HOME or ~/.althing/default).")
        var home: String?

        @Option(help: "The genesis hash, from a source that you trust.")
        var genesisHash: String?

        @Option(help: "EPOCH:HASH from a node that you trust; required for older chains.")
        var checkpoint: String?

        @OptionGroup var options: NewHomeOptions

        @Flag(
            name: .shortAndLong,
            help: "Trust the genesis and checkpoint that the node at the URL reports.")
        var yes = false

        @Flag(
            name: .customLong("exit"),
            help: "Exit once the node has synced, so that a service can take over.")
        var exits = false

        func validate() throws {
            guard genesisHash.map({ Digest(hex: $0.lowercased()) != nil }) ?? true else {
                throw ValidationError("--genesis-hash must be 64 hexadecimal digits")
            }
            guard checkpoint.map({ Checkpoint($0) != nil }) ?? true else {
                throw ValidationError("--checkpoint must be EPOCH:HASH, such as 12:3f0c…")
            }
        }

        func run() async throws {
            let home = NodeHome(Home.nodePath(home))
            try home.checkOwner()
            let client = try Client(base: url)
            let status = try await status(of: client)
            let isNew = !home.exists(home.genesis)
            let genesis = isNew ? try await genesis(client, status) : try home.checkedGenesis()
            try compare(genesis, status, isNew: isNew, home)
            warnOfPruning(status)
            try await checkTrust(in: genesis, through: client, status, home: isNew ? nil : home)
            if !home.exists(home.configuration) {
                var words = ["--home", home.path, "--moniker=\(options.moniker)", "--quiet"]
                words += options.given.flatMap { [$0.flag, $0.value] }
                try InitCommand.parse(words).run()
            }
            try await configure(home, genesis, client, status, isNew: isNew)
            // It comes last: a home that has it is whole.
            if isNew { try GenesisFile.write(genesis, to: home.genesis) }
            let configuration = try home.settings()
            let watch = JoinWatch(
                api: configuration.api, goal: status.height,
                isContinued: genesis.continuation != nil)
            let run = NodeRun(home: home, configuration: configuration, observer: watch.observer)
            try await watch.follow(run, exits: exits)
        }

        private func status(of client: Client) async throws -> StatusJSON {
            do {
                return try await client.unverified(Routes.status).marked.value
            } catch let error as CommandError where error.code == "node.unreachable" {
                throw CommandError(
                    error.code, error.message,
                    hint: "use the node's API port (7070 by default), not its peer port; https:// "
                        + "needs a TLS proxy", exit: error.exit)
            }
        }

        /// Says at once what the node would wait for in vain.
        private func warnOfPruning(_ status: StatusJSON) {
            if options.keep == Retention.archive.rawValue, let oldest = status.oldestHeight,
                oldest > Height(1)
            {
                Console.note(
                    "warning: that node only has blocks from \(oldest) onward; an archive node "
                        + "waits for a peer with full history")
            }
        }

        /// - Parameter home: nil for one that is to be made.
        private func checkTrust(
            in genesis: Genesis, through client: Client, _ status: StatusJSON, home: NodeHome?
        ) async throws {
            var root = TrustRoot(genesis: genesis, now: .now)
            root.unbonding = try? await ChainInfo(client).parameters.unbonding
            if let settings = try? NodeHome(Home.nodePath(self.home)).diskSettings() {
                root.limit = settings.trustingMillisecondsMax
            }
            if let given = checkpoint.flatMap({ Checkpoint($0) }) {
                let end = try await TrustRoot.end(of: given, through: client)
                // The command that made a home goes on with it, however long ago that was.
                guard (try? home?.diskSettings().checkpoint) != given else { return }
                return try root.checkAge(of: end)
            }
            guard home == nil, !root.isGenesisEnough else { return }
            if let told = status.checkpoint {
                try root.checkAge(of: try await TrustRoot.end(of: told, through: client))
            }
            try root.confirm(status.checkpoint, isConfirmed: yes)
        }

        private func genesis(_ client: Client, _ status: StatusJSON) async throws -> Genesis {
            let bytes = try await client.genesisBytes()
            guard let genesis = try? Genesis(decoding: bytes), genesis.check().isEmpty,
                (try? Genesis(parsing: genesis.json.compact)) == genesis
            else {
                throw CommandError(
                    "genesis.invalid",
                    "this binary cannot use the node's genesis",
                    hint: "the node runs version \(printable(status.version)), and this binary is "
                        + Node.version)
            }
            return genesis
        }

        /// The hash is all that tells the chain from one that a stranger has made to look like it.
        private func compare(
            _ genesis: Genesis, _ status: StatusJSON, isNew: Bool, _ home: NodeHome
        ) throws {
            let hash = genesis.hash
            Console.note(
                [
                    .field(
                        "chain", "\(genesis.chainID) (\(genesis.kind.name)), block \(status.height)"
                    ), .field("genesis", "\(hash)"),
                ])
            guard status.genesisHash == hash else {
                throw CommandError(
                    "genesis.other_chain", "the node's genesis hash is \(status.genesisHash)",
                    hint: isNew
                        ? nil : "\(home.path) belongs to a different chain: choose a new --home",
                    exit: .refused)
            }
            if let genesisHash {
                guard genesisHash.lowercased() != hash.hex else { return }
                throw CommandError(
                    "genesis.other_chain", "the genesis does not match the expected hash",
                    hint: "use another node; nothing was changed", exit: .refused)
            }
            guard isNew, !yes else { return }
            guard Console.isInputTerminal else {
                throw CommandError(
                    "confirm.needed", "the genesis hash has not been confirmed",
                    hint: "pass --genesis-hash with a hash from a trusted source, or --yes",
                    exit: .refused)
            }
            guard Console.confirm("Does this match the hash from your trusted source?") else {
                throw CommandError("confirm.declined", "nothing was changed", exit: .refused)
            }
        }

        private func configure(
            _ home: NodeHome, _ genesis: Genesis, _ client: Client, _ status: StatusJSON,
            isNew: Bool
        ) async throws {
            var changes = options.given.map { ($0.key, $0.value) }
            let known = try home.settings().value(of: "p2p.known")?.split(separator: ",") ?? []
            let more = await Self.addresses(client, status).filter { !known.contains($0[...]) }
            changes.append(("p2p.known", (known.map(String.init) + more).joined(separator: ",")))
            if let text = checkpoint ?? (isNew ? status.checkpoint?.description : nil) {
                changes.append((DiskSettings.checkpointKey, text))
            }
            var toml = try GivenText.read(file: home.configuration)
            for (key, value) in changes {
                do throws(ConfigurationError) {
                    toml = try NodeConfiguration.changing(toml: toml, key, to: value)
                } catch {
                    throw CommandError("config.invalid", error.description, exit: .usage)
                }
            }
            try toml.save(as: home.configuration)
            guard checkpoint == nil, isNew, let taken = status.checkpoint else { return }
            Console.note("The node will only accept a history that includes this checkpoint:")
            Console.note("  \(taken)")
        }

        /// Where peers may be: at the node itself, which may stand behind a proxy, and where it
        /// has called others. A node in the open sends nobody into a private network.
        private static func addresses(_ client: Client, _ status: StatusJSON) async -> [String] {
            guard let host = URL(string: client.base)?.host else { return [] }
            let own = status.peerPort.map { NodeConfiguration.Endpoint(host: host, port: Int($0)) }
            let peers = (try? await client.unverifiedList(Routes.peers, limit: 100).marked) ?? []
            let isInside = DiscoverySettings.arePrivate([host])
            let called = peers.filter { $0.direction == "outbound" }
                .compactMap { NodeConfiguration.Endpoint($0.address) }
                .filter { isInside || DiscoverySettings.isPublic($0.host) }
            var trial = NodeConfiguration()
            return ([own].compactMap(\.self) + called.prefix(4)).map(\.description)
                .filter { trial.set("p2p.known", to: $0) == nil }
        }
    }
}
