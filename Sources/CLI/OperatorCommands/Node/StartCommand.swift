import ArgumentParser
import Cryptography
import Foundation
import GenesisTool
import Host
import KeyTool
import Node
import Storage
import Terminal

extension NodeCommand {
    struct Start: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "start", abstract: "Run a node until it is stopped by SIGTERM or SIGINT.",
            discussion: """
                Flags override ALTHING_* environment variables, which override althing.toml.

                Example:
                  althing node start --home node --set api.listen=127.0.0.1:8080
                """)

        @Option(help: "The node's home directory, created by `init`.")
        var home: String?

        @Option(help: "trace, debug, info, notice, warning, error or critical.")
        var logLevel: String?

        @Option(help: "text or json.")
        var logFormat: String?

        @Option(help: "Override a setting from althing.toml, as KEY=VALUE.")
        var set: [String] = []

        @OptionGroup var launch: LaunchOptions

        func run() async throws {
            let home = NodeHome(Home.nodePath(home))
            try launch.installGenesis(in: home)
            try await NodeRun(home: home, configuration: settings(of: home)).run()
        }

        private func settings(of home: NodeHome) throws -> NodeConfiguration {
            var configuration = try home.settings()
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
    }
}

/// What a node's reason not to start is for the exit code.
enum StartCommandError {
    static func of(_ error: NodeError, home: NodeHome) -> CommandError {
        switch error {
        case .storage(let cause):
            CommandError(
                "node.storage", cause.description,
                hint: advice(on: cause) ?? spaceAdvice(on: cause, home), exit: .storage)
        case .inconsistentData(let path, _):
            CommandError(
                "node.storage", error.description, hint: advice(toMove: path), exit: .storage)
        case .invalidGenesis, .invalidConditions, .noState:
            CommandError("node.start", error.description)
        case .replayHalted:
            CommandError(
                "node.halt_height", error.description,
                hint: "set \(OperationsSettings.haltKey) to 0 to replay the rest, "
                    + "or export this state: "
                    + Shell.command(["snapshot", "create", "FILE", "--home", home.path]),
                exit: .refused)
        case .fewOpenFiles:
            CommandError(
                "node.open_files", error.description, hint: "raise `LimitNOFILE` or `ulimit -Hn`",
                exit: .refused)
        case .developmentOnly:
            CommandError("node.development_only", error.description, exit: .refused)
        case .genesisMismatch(_, let expected, let found)
        where home.exists(HomeFolder(path: home.path).keptData(of: expected) + "/db"):
            CommandError(
                "node.genesis_mismatch", error.description,
                hint: "a switch to a restarted chain was interrupted; repeat `snapshot restore` "
                    + "with the genesis whose hash is \(found), even if you correct it afterwards",
                exit: .refused)
        case .genesisMismatch(_, _, let found):
            CommandError(
                "node.genesis_mismatch", error.description,
                hint:
                    "if \(home.genesis) is correct, move the other chain's data aside and "
                    + "restart; do not touch the signer directory: "
                    + putAway(home, of: found),
                exit: .refused)
        case .otherHistory(let history):
            CommandError(
                "checkpoint.other", error.description,
                hint: "check the checkpoint and correct it: "
                    + Shell.command([
                        "node", "config", "set", DiskSettings.checkpointKey, "EPOCH:HASH", "--home",
                        home.path,
                    ]) + "\nIf it is correct, your peers served a false history. List other peers "
                    + "in p2p.known and move the data aside: " + putAway(home, of: history.end),
                exit: .refused)
        case .signerRecordMissing:
            CommandError(
                "signer.record_missing", error.description, hint: resumeAdvice(home), exit: .refused
            )
        case .signerClientInUse:
            CommandError(
                "signer.client_in_use", error.description,
                hint: "to make this node a standby, delete \(home.file(of: .signerClient)), then "
                    + "run `signer connect` and `signer allow`. To replace the other node, "
                    + "stop it first",
                exit: .halted)
        case .signerRecordDamaged:
            CommandError(
                "signer.record_damaged", error.description,
                hint: "move the file aside, and " + resumeAdvice(home),
                exit: .refused)
        }
    }

    /// The command that gives the data of another chain a name that nothing has yet.
    static func putAway(_ home: NodeHome, of chain: Digest) -> String {
        var (top, data) = (stat(), stat())
        let isOwnVolume =
            stat(home.path, &top) == 0 && lstat(home.data, &data) == 0
            && (data.st_dev != top.st_dev || data.st_mode & S_IFMT == S_IFLNK)
        var kept = home.data + (isOwnVolume ? "/old" : "") + "-\(chain.hex.prefix(8))"
        while home.exists(kept) { kept += "+" }
        guard isOwnVolume else { return Shell.move(home.data, to: kept) }
        // A mount point cannot be renamed, and renaming a link would leave its volume unused.
        let names = (try? FileManager.default.contentsOfDirectory(atPath: home.data + "/")) ?? []
        let moved = names.sorted().filter { $0 != "lost+found" && !$0.hasPrefix("old-") }
        let sources = moved.map { Shell.quoted("\(home.data)/\($0)") }.joined(separator: " ")
        return "mkdir \(Shell.quoted(kept)) && mv \(sources) \(Shell.quoted(kept))"
    }

    /// A vote that the record does not have: this home is from a backup, or not the only one.
    static func of(_ vote: UnknownVote, home: String, isRemote: Bool = false) -> CommandError {
        let cause =
            vote.isBeyondRecord
            ? "this home was restored from a backup, or another host is voting"
            : "another host is voting"
        return CommandError(
            "node.keyInUse", "the node stopped: \(cause) with this validator's key: \(vote)",
            hint: "stop the other host if there is one, then run (URL is another validator's "
                + "API): " + resume(isRemote ? "SIGNER-HOME" : home), exit: .halted)
    }

    private static func resumeAdvice(_ home: NodeHome) -> String {
        "make sure that no other host uses the key, then run (URL is another validator's API): "
            + resume(home.path)
            + "\nAfter a chain restart on which the key has never voted, pass --genesis "
            + "\(Shell.quoted(home.genesis)) instead of --node"
    }

    private static func resume(_ home: String) -> String {
        Shell.command(["validator", "resume", "--node-home", home, "--node", "URL"])
    }

    static func advice(on error: StorageError) -> String? {
        switch error {
        case .corrupt(let path, _): advice(toMove: path)
        case .corruptLog(let path, _, _):
            advice(toMove: URL(fileURLWithPath: path).deletingLastPathComponent().path)
        case .newerFormat: "install the release that last ran this node, or a later one"
        case .locked: "a node, or another command, is already running in this home; stop it first"
        case .missing, .io: nil
        }
    }

    private static func spaceAdvice(on error: StorageError, _ home: NodeHome) -> String? {
        let text = error.description
        guard text.contains("the disk is full") || text.contains("No space left") else {
            return nil
        }
        let prune = Shell.command(["db", "prune", "--keep", "small", "--home", home.path])
        return "enlarge the disk or delete other files, but nothing in the home directory. To "
            + "delete old blocks instead, stop the node and run: \(prune)"
    }

    /// Votes are safe without log and database, as long as the signer has its record.
    private static func advice(toMove path: String) -> String {
        "check the disk, move \(path) aside and restart to sync from peers; do not touch the "
            + "signer directory. A chain's only validator needs a backup instead"
    }
}
