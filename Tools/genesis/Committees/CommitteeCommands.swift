import ArgumentParser
import Chain
import Cryptography
import HomeDirectory
import KeyTool
import Terminal

extension GenesisCommand {
    struct AddCommittee: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "add-committee",
            abstract: "Seat an elected committee, such as a founding board.",
            discussion: """
                After launch, only a proposal can replace its members. Its address is derived \
                from its name. Members pay their own fees, so each needs a balance.

                Example:
                  althing genesis add-committee board --members alice,bob --threshold 2 \\
                    --term 180d
                """)

        @Argument(help: "Up to 32 lowercase letters, digits or hyphens, starting with a letter.")
        var name: String

        @Option(help: "Up to 16 comma-separated addresses, key names or contacts.")
        var members: String

        @Option(help: "How many members must approve a motion.")
        var threshold: UInt8

        @Option(help: "The term from the genesis time, like 365d (default: unlimited).")
        var term: String?

        @Option(help: "Its initial balance, in new tokens that no vote can recall.")
        var balance: String?

        @Flag(help: "Change an existing committee; an omitted --term or --balance is kept.")
        var replace = false

        @OptionGroup var options: GenesisOptions
        @OptionGroup var keystore: KeystoreOptions

        func run() throws {
            let lock = FileLock.editing(options.genesis)
            defer { lock.release() }
            var genesis = try options.read()
            let old = genesis.committees.first { $0.name == name }
            guard replace || old == nil else {
                throw CommandError(
                    "genesis.committee_exists",
                    "\(options.genesis) already has the committee \(printable(name))",
                    hint: "to change it, pass --replace", exit: .refused)
            }
            let addresses = try members.split(separator: ",").map {
                try keystore.address(of: String($0), prefix: genesis.prefix).address
            }
            let length = try term.map { try PeriodText.parse($0, "--term") }
            guard length != 0 else { throw ValidationError("--term must be above 0") }
            let entry = Appointment(
                name: name, roster: Roster(addresses.sorted(), threshold: threshold),
                term: length ?? old?.term ?? 0)
            genesis.committees = genesis.committees.filter { $0.name != name } + [entry]
            if let balance {
                genesis.accounts.removeAll { $0.address == entry.committee }
                genesis.credit([entry.committee], try genesis.amount(balance, "--balance"))
            }
            if let problem = genesis.committeeProblems().first {
                throw CommandError(
                    "genesis.committee", ProblemText(genesis).line(problem),
                    hint: "nothing was changed", exit: .usage)
            }
            try genesis.checkSizes()
            let summary = CommitteeSummary(entry, in: genesis)
            try options.write(
                genesis.sorted, Renderer().render(summary.lines).joined(separator: "\n"))
            for warning in summary.warnings { Console.note("warning: " + warning) }
        }
    }

    struct RemoveCommittee: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove-committee",
            abstract: "Remove a committee and its funds from the draft.",
            discussion: "Example:\n  althing genesis remove-committee board")

        @Argument(help: "The committee's name.")
        var name: String

        @OptionGroup var options: GenesisOptions

        func run() throws {
            let lock = FileLock.editing(options.genesis)
            defer { lock.release() }
            var genesis = try options.read()
            guard let entry = genesis.committees.first(where: { $0.name == name }) else {
                throw CommandError(
                    "genesis.no_committee",
                    "\(options.genesis) has no committee `\(printable(name))`",
                    hint: nearest(to: name, in: genesis.committees.map(\.name))
                        .map { "did you mean `\(printable($0))`?" }, exit: .notFound)
            }
            let funds = genesis.print(CommitteeSummary(entry, in: genesis).funds)
            genesis.committees.removeAll { $0.name == name }
            genesis.remove([entry.committee])
            try options.write(genesis, "removed the committee \(printable(name)) with \(funds)")
        }
    }
}
