import ArgumentParser
import ClientCommands
import CommandSupport
import Terminal

// `tx build` runs any other command, so it and its parent's list belong beside the root command.
extension TransactionCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "tx", abstract: "Inspect, sign, submit and cancel transactions.",
        discussion: """
            To create a transaction file, add --write-to to any command that sends a transaction. \
            Add --save instead to collect signatures from several people.

            Examples:
              althing send bob 12.5alt --from alice --write-to signed.hex
              althing send bob 5alt --from club --key alice --save payment.json
            """,
        subcommands: [
            Build.self, Sign.self, Combine.self, Submit.self, Wait.self, Status.self, Show.self,
            Cancel.self,
        ])

    struct Build: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "build",
            abstract: "The same as a transaction command with `--write-to -`.",
            shouldDisplay: false)

        @Argument(
            parsing: .captureForPassthrough, help: "The command, like send bob 12.5alt.")
        var words: [String] = []

        func run() async throws {
            guard let first = words.first, !["-h", "--help", "help"].contains(first) else {
                throw CleanExit.helpRequest(Build.self)
            }
            var command = try Build.command(words)
            try await command.run()
        }

        /// The command that these words are, told to write what it would send.
        static func command(_ words: [String]) throws -> any AsyncParsableCommand {
            let isNamed = words.contains { word in
                ["--write-to", "--save"].contains { word == $0 || word.hasPrefix($0 + "=") }
            }
            let all = words + (isNamed ? [] : ["--write-to", "-"])
            do {
                if let command = try Althing.parseAsRoot(all) as? any AsyncParsableCommand {
                    return command
                }
            } catch {
                // It may be right without the flag, which only commands have that send something.
                guard !isNamed, (try? Althing.parseAsRoot(words)) != nil else {
                    if let suggestion = Suggestion.forUnknownWord(in: words, of: Althing.self) {
                        throw suggestion
                    }
                    throw error
                }
            }
            throw CommandError(
                "tx.nothing_to_build", "`\(Shell.command(words))` does not create a transaction",
                hint: "use a transaction command, such as `send`",
                exit: .usage)
        }
    }
}
