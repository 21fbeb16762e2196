import ArgumentParser
import ClientCommands
import CommandSupport
import Cryptography
import Foundation
import GenesisTool
import KeyTool
import OperatorCommands
import Terminal

#if SIMULATOR
    import SimulatedDevnet
#endif

/// The one program: a node, a client of nodes, and the tools of operators.
@main struct Althing: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "althing",
        abstract: "A delegated proof-of-stake (DPoS) blockchain with DAO governance.",
        discussion: """
            Examples:
              althing devnet up                                 # start a local test chain
              althing gov propose text "A logo?" --from alice   # open a poll
              althing gov vote 1 yes --from @validators         # vote on it

            To found your own chain, start with `althing genesis`.
            For the options that commands share, see `althing help options`.
            """,
        version: BuildProfile.version,
        groupedSubcommands: [
            CommandGroup(
                name: "Token holder",
                subcommands: [
                    OpenCommand.self, KeysCommand.self, ProfileCommand.self, AccountCommand.self,
                    ContactsCommand.self, SendCommand.self, StakeCommand.self,
                    GovernanceCommand.self, StreamCommand.self, CommitteeCommand.self,
                    TransactionCommand.self,
                ]),
            CommandGroup(
                name: "Founder",
                subcommands: [
                    GenesisCommands.self, InviteCommand.self, AssetCommand.self, NotifyCommand.self,
                ]),
            CommandGroup(
                name: "Operator",
                subcommands: [
                    InitCommand.self, NodeCommand.self, ValidatorCommand.self, SignerCommand.self,
                    DoctorCommand.self,
                    MonitorCommand.self, BackupCommand.self, SnapshotCommand.self,
                    DatabaseCommand.self, DocumentsCommand.self,
                ]),
            CommandGroup(
                name: "Developer",
                subcommands: [
                    DevnetCommand.self, ContractCommand.self, TokenCommand.self, QueryCommand.self,
                    BlockCommand.self, EventsCommand.self,
                ]),
        ])

    #if SIMULATOR
        private static let simulator: ScenarioSimulator.Link? = .init(SimulatedStage.init)
    #else
        private static let simulator: ScenarioSimulator.Link? = nil
    #endif

    static func main() async {
        await ScenarioSimulator.$linked.withValue(simulator) { await runCommand() }
    }

    /// Runs the command of the arguments; the exit code is its result
    /// (<doc:NodeReference#Exit-codes>).
    @MainActor private static func runCommand() async {
        // A reader that goes away ends a pipe, not the program with a signal.
        signal(SIGPIPE, SIG_IGN)
        let arguments = Array(CommandLine.arguments.dropFirst())
        do {
            try checkForPasswords(in: arguments)
            try checkEncoding(of: arguments)
            if arguments == ["help", "options"] {
                throw CleanExit.message(HelpLayout(columns: Console.tableWidth).topic)
            }
            var command = try parseAsRoot(arguments)
            try checkSignatures()
            if var command = command as? any AsyncParsableCommand {
                try await command.run()
            } else {
                try command.run()
            }
        } catch let error as CommandError {
            Console.report(error)
            leave(error.exit.rawValue)
        } catch {
            let code = exitCode(for: error)
            if code == .success {
                let columns = Console.tableWidth
                let message = fullMessage(for: error, columns: columns)
                exit(withError: CleanExit.message(HelpLayout(columns: columns).arrange(message)))
            }
            if code == .validationFailure,
                let suggestion = Suggestion.forUnknownWord(in: arguments, of: Althing.self)
            {
                Console.report(suggestion)
                leave(suggestion.exit.rawValue)
            }
            exit(withError: error)
        }
        leave(0)
    }

    /// Refuses to run where signatures would get other answers than elsewhere: a node would leave
    /// the chain, and a client would take for valid what the chain refuses.
    private static func checkSignatures() throws {
        if let violation = P256Rule.violation {
            throw CommandError(
                "signature.rule", "\(violation), unlike the rest of the chain",
                hint: "install OpenSSL 3 with P-256 support", exit: .refused)
        }
        guard let violation = SignatureRule.violation else { return }
        throw CommandError(
            "signature.rule",
            "\(violation), unlike the rest of the chain",
            hint: "this binary is faulty; reinstall or rebuild it", exit: .refused)
    }

    /// Every user of a machine can read a process's arguments, and shells record them.
    static func checkForPasswords(in arguments: [String]) throws(CommandError) {
        // A node's address needs no scheme.
        let login = #/(?i)(?:(?:--[a-z-]+=)?https?://|--(?:node|witness)=)[^/\s]*:[^/\s]*@/#
        let joined = zip(arguments, arguments.dropFirst()).map { "\($0)=\($1)" }
        guard (arguments + joined).contains(where: { $0.prefixMatch(of: login) != nil }) else {
            return
        }
        throw CommandError(
            "argument.secret", "a URL in the arguments has a password, which other users can read",
            hint: "put the URL in $ALTHING_NODE, or in `node` of client.toml", exit: .usage)
    }

    /// Refuses words of another encoding, whose letters would be lost for ever in a title or a
    /// name.
    static func checkEncoding(of arguments: [String]) throws(CommandError) {
        guard let word = arguments.first(where: \.hasLostBytes) else { return }
        throw CommandError(
            "argument.encoding", "`\(word)` is not UTF-8 text",
            hint: "use a terminal with a UTF-8 locale, or a file", exit: .usage)
    }

    /// Ends the process without C++'s destructors of globals: RocksDB's would free what its own
    /// threads, and a database that another thread is closing, still use. All that must last is on
    /// the disk before.
    private static func leave(_ code: Int32) -> Never {
        fflush(nil)
        _exit(code)
    }
}
