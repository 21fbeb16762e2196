import Chain
import Cryptography
import Foundation
import GenesisTool
import HomeDirectory
import Host
import Logging
import Node
import ServiceLifecycle
import Storage
import Terminal
import UnixSignals

/// Runs the node of a home in this process until a signal stops it. A node that has fetched a
/// snapshot or changed its role at the signer ends, and the next one starts in its place.
struct NodeRun {
    /// What a command hears that shows how far the node is.
    struct Observer: Sendable {
        var admits: @Sendable (Logger.Level) -> Bool = { _ in true }
        var fetches: @Sendable (FetchProgress) -> Void = { _ in }
        var listens: @Sendable (_ port: Int) -> Void = { _ in }
        var tellsAddress: @Sendable (_ note: @escaping @Sendable () -> String?) -> Void = { _ in }
    }

    let home: NodeHome
    var configuration: NodeConfiguration
    var observer = Observer()
    var signer: SignerConnection?

    func run() async throws {
        let genesis = try home.checkedGenesis()
        var run = self
        run.signer = try configuration.operations.signer.map {
            try home.signerConnection($0, chain: genesis.chainID)
        }
        // Read once, because a fetched snapshot is only installed under the same checkpoint.
        run.configuration.disk.savedCheckpoint =
            SavedCheckpoint(HomeFolder(path: home.path), genesis, configuration.disk).read()
        try await run.runNodes(of: genesis)
    }

    private func runNodes(of genesis: Genesis) async throws {
        if signer == nil {
            try home.checkPresent()
            try home.checkNoDuplicate()
        }
        let level = Logger.Level(rawValue: configuration.logLevel) ?? .info
        let logger = Logger(label: "althing") { [configuration, observer] label in
            LogOutput(
                label: label, format: configuration.logFormat, logLevel: level,
                admits: observer.admits)
        }
        for (name, advice) in NodeSettings.unknownVariables {
            logger.warning(
                "Ignoring the environment variable \(name): no such setting.",
                metadata: advice.map { ["advice": "\($0)"] })
        }
        if BuildProfile.isDevelopment, genesis.kind == .main {
            logger.warning(
                "This development build may be too slow for a mainnet.",
                metadata: ["advice": "\(BuildProfile.advice)"])
        }
        // A node lives on when the terminal closes that it was started from.
        signal(SIGHUP, SIG_IGN)
        // One listener spans all restarts, so that no signal is lost between two of them.
        let restarts = ServiceGroupConfiguration.ServiceConfiguration(
            service: ClosureService { try await runUntilStopped(genesis, logger) },
            successTerminationBehavior: .gracefullyShutdownGroup,
            failureTerminationBehavior: .cancelGroup)
        try await ServiceGroup(
            configuration: ServiceGroupConfiguration(
                services: [restarts], gracefulShutdownSignals: [.sigterm, .sigint], logger: logger)
        ).run()
    }

    /// Restarts the node within the process after state sync or a change of its signer role.
    private func runUntilStopped(_ genesis: Genesis, _ logger: Logger) async throws {
        var patience = ContinuousClock.now
        var fencings = 0
        while !Task.isShuttingDownGracefully {
            do {
                let service = try Self.whileSignalsKill {
                    try self.service(genesis, logger)
                }
                return try await run(service)
            } catch is SnapshotFetched {
                patience = .now + .seconds(10)
            } catch let change as RoleChange {
                // Fenced repeatedly while it stays the active node.
                fencings = change != .fenced ? 0 : .now < patience ? fencings + 1 : 1
                guard fencings < 4 else {
                    throw StartCommandError.of(.signerClientInUse, home: home)
                }
                logger.notice("\(change.rawValue)")
                patience = .now + .seconds(60)
            } catch NodeError.storage(.locked) where ContinuousClock.now < patience {
                // A job of the node before is still at work, and has its database.
                try await Task.sleep(for: .milliseconds(50))
            } catch let error as NodeError {
                throw StartCommandError.of(error, home: home)
            }
        }
    }

    /// Opening a database can take minutes and is safe to interrupt, so signals end the process.
    /// Dispatch sets its handlers only once, so they are restored afterwards.
    private static func whileSignalsKill<Result>(_ work: () throws -> Result) rethrows -> Result {
        var (plain, term, interrupt) = (sigaction(), sigaction(), sigaction())
        sigaction(SIGTERM, &plain, &term)
        sigaction(SIGINT, &plain, &interrupt)
        defer {
            sigaction(SIGTERM, &term, nil)
            sigaction(SIGINT, &interrupt, nil)
        }
        return try work()
    }

    private func service(_ genesis: Genesis, _ logger: Logger) throws
        -> any Service
    {
        let folder = HomeFolder(path: home.path)
        let announce = Self.announcement(at: configuration.api.host, logger)
        do {
            let node = try Node(
                configuration: configuration, home: folder, genesis: genesis,
                signing: try signing(), networkKey: try home.readKey(.network),
                logger: logger
            ) { [observer] port in
                observer.listens(port)
                await announce(port)
            }
            // The key may have left before the folders were this process's.
            if signer == nil { try home.checkPresent() }
            observer.fetches(node.fetching)
            observer.tellsAddress(node.addressNote)
            return node
        } catch NodeError.noState {
            let restore = Shell.command(["snapshot", "restore", "FILE", "--home", home.path])
            let advice =
                "if the chain is running, add one of its nodes to p2p.known; if it has not "
                + "started, restore its snapshot file: \(restore)"
            logger.notice(
                "The genesis continues an earlier chain. Waiting for a snapshot from a peer.",
                metadata: ["advice": "\(advice)"])
            let first = try FirstState(
                configuration: configuration, home: folder, genesis: genesis,
                networkKey: try home.readKey(.network), logger: logger)
            observer.fetches(first.fetching)
            _ = ServiceManager(socket: ProcessInfo.processInfo.environment["NOTIFY_SOCKET"])?
                .sayReady("Waiting for a snapshot.")
            return first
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
            let line = "API listening at http://\(host):\(port)."
            logger.info("\(line)")
            if manager?.sayReady(line) == false {
                logger.warning("Cannot reach the service manager at NOTIFY_SOCKET.")
            }
        }
    }

    private func signing() throws -> Signing {
        if let signer { return .remote(signer, localKeys: home.localPublicKeys) }
        guard !home.consensusKeys.isEmpty else { return .none }
        // Report a damaged key now, rather than through missed votes later.
        for key in home.consensusKeys { _ = try home.readKey(key) }
        let keys = ConsensusKeys { [home] in
            var found: (keys: [ConsensusKey], problem: String?) = ([], nil)
            for key in home.consensusKeys {
                do {
                    found.keys.append(ConsensusKey(try home.readKey(key)))
                } catch {
                    found.problem = (error as? CommandError)?.message ?? "\(error)"
                }
            }
            return found
        }
        return .local(keys)
    }

    private func run(_ service: any Service) async throws {
        do {
            try await service.run()
        } catch NodeFailure.storage(let error) {
            throw CommandError(
                "node.storage", "the node stopped: \(error)",
                hint: StartCommandError.advice(on: error), exit: .storage)
        } catch NodeFailure.outdated(let version) {
            throw CommandError(
                "node.outdated",
                "the node had stopped voting: \(NodeFailure.outdated(version))",
                hint: "install a release that supports this version and restart the node",
                exit: .refused)
        } catch NodeFailure.keyInUse(let vote) {
            // A supervisor restarts the node, whose startup check can miss the other host.
            if signer == nil { try? HomeEntry.duplicate.replace(in: home.path, with: []) }
            throw StartCommandError.of(vote, home: home.path, isRemote: signer != nil)
        } catch NodeFailure.otherHistory(let history) {
            throw StartCommandError.of(.otherHistory(history), home: home)
        } catch let failure as NodeFailure {
            throw CommandError(
                "node.halted", "the node stopped: \(failure)",
                hint: failure.advice, exit: .halted)
        } catch  where !(error is SnapshotFetched || error is RoleChange) {
            throw CommandError(
                "node.failed", "the node stopped: \(error)",
                hint: PortAdvice.hint(for: error, configuration, home: home))
        }
    }
}

extension NodeHome {
    /// What its file and the environment say.
    ///
    /// - Parameter hintOfNetwork: for a command that starts no node.
    func settings(hintOfNetwork: String? = nil) throws -> NodeConfiguration {
        guard access(path, X_OK) == 0 || errno != EACCES else {
            throw CommandError(
                "home.denied", "\(path) belongs to another user",
                hint: "start the node as that user, or take ownership of the home directory with "
                    + "chown -R", exit: .refused)
        }
        guard exists(configuration) else {
            try checkIsNoSignerHome()
            let first = path + "/validator1"
            guard !exists(first) else {
                throw CommandError(
                    "home.network", "\(path) contains several node homes",
                    hint: hintOfNetwork ?? Shell.command(["node", "start", "--home", first]),
                    exit: .notFound)
            }
            throw CommandError(
                "home.missing", "\(path) is not a node home directory",
                hint: "pass your node's directory as --home, or create a node there: "
                    + Shell.command(["init", "--home", path]), exit: .notFound)
        }
        return try NodeSettings.load(configuration)
    }

    func checkedGenesis() throws -> Genesis {
        guard exists(genesis) else {
            throw CommandError(
                "home.no_genesis", "\(genesis) is missing",
                hint: Shell.command(["init", "--home", path, "--genesis", "FILE"]), exit: .notFound)
        }
        return try GenesisFile.readChecked(genesis)
    }
}
