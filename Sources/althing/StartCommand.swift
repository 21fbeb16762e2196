import ArgumentParser
import Cryptography
import Foundation
import GenesisTool
import Host
import KeyTool
import Logging
import Node
import ServiceLifecycle
import Storage
import Terminal
import UnixSignals

extension NodeCommand {
    struct Start: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Run a node until it is stopped by SIGTERM or SIGINT.",
            discussion: """
                The settings come from the flags, from ALTHING_* variables and from althing.toml, \
                in this order.

                Example:
                  althing node start --home node --set api.listen=127.0.0.1:8080
                """)

        @Option(help: "The node's home, made by `init`.")
        var home: String?

        @Option(help: "trace, debug, info, notice, warning, error or critical.")
        var logLevel: String?

        @Option(help: "text or json.")
        var logFormat: String?

        @Option(help: "KEY=VALUE for a setting of althing.toml.")
        var set: [String] = []

        @Flag(
            name: .customLong("i-lost-state"),
            help: """
                The signer's record is lost, and nothing else uses the key: vote from the next \
                epoch on, or at once if it is the chain's only validator.
                """)
        var lostState = false

        func run() async throws {
            let home = NodeHome(Home.nodePath(home))
            let configuration = try settings(of: home)
            guard home.exists(home.genesis) else {
                throw CommandError(
                    "home.no_genesis", "\(home.genesis) is missing",
                    hint: Shell.command(["init", "--home", home.path, "--genesis", "FILE"]),
                    exit: .notFound)
            }
            try home.checkPresent()
            let genesis = try GenesisFile.readChecked(home.genesis)
            let level = Logger.Level(rawValue: configuration.logLevel) ?? .info
            let format = configuration.logFormat
            let logger = Logger(label: "althing") { label in
                LogOutput(label: label, format: format, logLevel: level)
            }
            for name in NodeConfiguration.unknownVariables(in: ProcessInfo.processInfo.environment)
            {
                let known = NodeConfiguration.keys.map(NodeConfiguration.environmentVariable)
                logger.warning(
                    "The variable \(name) is no setting, and has no effect.",
                    metadata: didYouMean(name, in: known).map { ["advice": "\($0)"] })
            }
            let networkKey = try home.readKey(.network)
            let folder = HomeFolder(path: home.path)
            let onListening = Self.announcement(at: configuration.api.host, logger)
            let node: Node
            do {
                if home.exists(home.file(of: .consensus)) {
                    node = try Node(
                        configuration: configuration, home: folder, genesis: genesis,
                        consensusKey: try home.readKey(.consensus), networkKey: networkKey,
                        logger: logger, lostSignerRecord: lostState,
                        nextKey: try waitingKey(of: home), onListening: onListening)
                } else {
                    node = try Node(
                        configuration: configuration, home: folder, genesis: genesis,
                        consensusKey: nil, networkKey: networkKey, logger: logger,
                        onListening: onListening)
                }
            } catch let error as NodeError {
                throw StartCommandError.of(error, home: home)
            }
            // The key may have left before the folders were this process's.
            try home.checkPresent()
            try await run(node, home, logger) {
                PortAdvice.hint(for: $0, configuration, home: home)
            }
        }

        /// A node is ready for its service manager once it answers. It may wait for the start of
        /// its chain, or catch up, for longer than any manager would.
        private static func announcement(
            at host: String, _ logger: Logger
        ) -> @Sendable (_ port: Int) async -> Void {
            let manager = ServiceManager(
                socket: ProcessInfo.processInfo.environment["NOTIFY_SOCKET"])
            return { port in
                let line = "The API answers at http://\(host):\(port)."
                logger.info("\(line)")
                if manager?.sayReady(line) == false {
                    logger.warning("The service manager does not listen at NOTIFY_SOCKET.")
                }
            }
        }

        /// Reads the key that a rotation gives the validator, which may come while the node runs.
        private func waitingKey(of home: NodeHome) throws -> @Sendable () -> SigningKey? {
            let file = home.file(of: .nextConsensus)
            // One that is damaged is told now, and not by the votes that are missing later.
            if home.exists(file) { _ = try home.readKey(.nextConsensus) }
            return { home.exists(file) ? try? home.readKey(.nextConsensus) : nil }
        }

        private func settings(of home: NodeHome) throws -> NodeConfiguration {
            guard access(home.path, X_OK) == 0 || errno != EACCES else {
                throw CommandError(
                    "home.denied", "\(home.path) belongs to another user",
                    hint: "start the node as that user, or give the home with all that is in it to "
                        + "this one with chown -R", exit: .refused)
            }
            guard home.exists(home.configuration) else {
                let first = home.path + "/validator1"
                guard !home.exists(first) else {
                    throw CommandError(
                        "home.network", "\(home.path) has the homes of a whole network",
                        hint: Shell.command(["node", "start", "--home", first]), exit: .notFound)
                }
                throw CommandError(
                    "home.missing", "\(home.path) is not the home of a node",
                    hint: Shell.command(["init", "--home", home.path]), exit: .notFound)
            }
            var configuration = try NodeSettings.load(home.configuration)
            var changes = set
            changes += logLevel.map { ["log.level=\($0)"] } ?? []
            changes += logFormat.map { ["log.format=\($0)"] } ?? []
            for change in changes {
                let parts = change.split(
                    separator: "=", maxSplits: 1, omittingEmptySubsequences: false
                ).map(String.init)
                guard parts.count == 2 else {
                    throw CommandError(
                        "config.change", "`\(change)` is not KEY=VALUE", exit: .usage)
                }
                if let problem = configuration.set(parts[0], to: parts[1]) {
                    throw CommandError("config.invalid", problem, exit: .usage)
                }
            }
            return configuration
        }

        /// - Parameter advice: on a failure that has no type of its own here.
        private func run(
            _ node: Node, _ home: NodeHome, _ logger: Logger, advice: (any Error) -> String?
        ) async throws {
            // A node lives on when the terminal closes that it was started from.
            signal(SIGHUP, SIG_IGN)
            let group = ServiceGroup(
                configuration: ServiceGroupConfiguration(
                    services: [
                        ServiceGroupConfiguration.ServiceConfiguration(
                            service: node,
                            successTerminationBehavior: .gracefullyShutdownGroup,
                            failureTerminationBehavior: .cancelGroup)
                    ],
                    gracefulShutdownSignals: [.sigterm, .sigint], logger: logger))
            do {
                try await group.run()
            } catch NodeFailure.storage(let error) {
                throw CommandError(
                    "node.storage", "the node stopped: \(error)",
                    hint: StartCommandError.advice(on: error), exit: .storage)
            } catch NodeFailure.outdated(let version) {
                throw CommandError(
                    "node.outdated",
                    "the node had stopped voting: \(NodeFailure.outdated(version))",
                    hint: "install a release that knows the version and start again",
                    exit: .refused)
            } catch NodeFailure.keyInUse(let vote) {
                throw StartCommandError.of(vote, home: home.path)
            } catch let failure as NodeFailure {
                throw CommandError(
                    "node.halted", "the node stopped: \(failure)",
                    hint: failure.advice, exit: .halted)
            } catch {
                throw CommandError(
                    "node.failed", "the node stopped: \(error)", hint: advice(error))
            }
        }
    }
}

/// What a node's reason not to start is for the exit code.
enum StartCommandError {
    static func of(_ error: NodeError, home: NodeHome) -> CommandError {
        switch error {
        case .storage(let cause):
            CommandError("node.storage", cause.description, hint: advice(on: cause), exit: .storage)
        case .inconsistentData(let path, _):
            CommandError(
                "node.storage", error.description, hint: advice(toMove: path), exit: .storage)
        case .invalidGenesis, .invalidConditions:
            CommandError("node.start", error.description)
        case .developmentOnly:
            CommandError("node.development_only", error.description, exit: .refused)
        case .genesisMismatch(_, _, let found):
            CommandError(
                "node.genesis_mismatch", error.description,
                hint:
                    "if \(home.genesis) is the right one, put the other chain's data away and "
                    + "start again; the folder signer stays as it is: "
                    + Shell.move(home.data, to: "\(home.data)-\(found.hex.prefix(8))"),
                exit: .refused)
        case .signerRecordMissing:
            CommandError(
                "signer.record_missing", error.description,
                hint: "bring the record back from where the validator ran last; if it is lost and "
                    + "nothing else uses the key, --i-lost-state votes from the next epoch on (the "
                    + "only validator of a chain at once), and where the chain stands still "
                    + "without this one of several, this lets it vote at once, with the API of "
                    + "another validator's node for URL: " + resume(home.path),
                exit: .refused)
        case .signerRecordDamaged:
            CommandError(
                "signer.record_damaged", error.description,
                hint: "bring the record back from a copy; without it this key could vote twice",
                exit: .refused)
        }
    }

    /// A vote that the record does not have: this home is from a backup, or not the only one.
    static func of(_ vote: UnknownVote, home: String) -> CommandError {
        guard vote.isBeyondRecord else {
            return CommandError(
                "node.keyInUse",
                "the node stopped: another host votes with this validator's key: \(vote)",
                hint: "find and stop the other host before you start this one again",
                exit: .halted)
        }
        return CommandError(
            "node.keyInUse",
            "the node stopped: this home was put back from a backup, or another host votes with "
                + "this validator's key: \(vote)",
            hint: "stop the other host if there is one; if this home is from a backup, let all the "
                + "other validators run and bring it up to date, with the API of another "
                + "validator's node for URL: " + resume(home),
            exit: .halted)
    }

    private static func resume(_ home: String) -> String {
        Shell.command(["validator", "resume", "--node-home", home, "--node", "URL"])
    }

    static func advice(on error: StorageError) -> String? {
        switch error {
        case .corrupt(let path, _): advice(toMove: path)
        case .corruptLog(let path, _, _):
            advice(toMove: URL(fileURLWithPath: path).deletingLastPathComponent().path)
        case .locked, .newerFormat, .missing, .io: nil
        }
    }

    /// Votes are safe without log and database, as long as the signer has its record.
    private static func advice(toMove path: String) -> String {
        "check the disk, move \(path) away and start again: what is missing is fetched from the"
            + " peers; leave the folder signer as it is. The only validator of a chain has nobody"
            + " to ask: it needs a copy of the folder"
    }
}
