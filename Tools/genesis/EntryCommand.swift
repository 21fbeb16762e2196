import ArgumentParser
import Chain
import Cryptography
import KeyTool
import Terminal
import Texts

extension GenesisCommand {
    struct Entry: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "entry",
            abstract: "Sign the file with which a validator joins a genesis.",
            discussion: """
                The operator's key signs the entry, and the home's consensus key proves that it is \
                there. Send the file to the founder who collects entries; it holds no secret.

                Example:
                  althing genesis entry --home node --operator olga --self-bond 1000alt \\
                    --moniker olga --endpoint node.example.org:26656
                """)

        @Option(help: "The validator's home, made by `init`.")
        var home: String

        @Option(help: "The name of the operator's key.")
        var `operator`: String

        @Option(help: "The home whose keystore has the operator's key; the default profile's.")
        var keys: String?

        @Option(
            help: """
                What the operator bonds, like 1000alt: new tokens, besides what its account has.
                """)
        var selfBond: String

        @Option(help: "The name that people see.")
        var moniker: String

        @Option(help: "Where people read about the validator, at most 128 bytes.")
        var website = ""

        @Option(help: "How people reach the operator, at most 128 bytes.")
        var contact = ""

        @Option(help: "Where peers reach the node, host:port; empty to tell nobody.")
        var endpoint = ""

        @Option(
            help: """
                The operator's part of the rewards, like 5%; a number without % is in basis \
                points, hundredths of a percent.
                """)
        var commission = "5%"

        @Option(help: "The file to write; standard output if not given.")
        var output: String?

        @OptionGroup var options: GenesisOptions
        @OptionGroup var password: PasswordOptions

        func run() throws {
            let genesis = try options.read()
            let bond = try genesis.amount(selfBond, "--self-bond")
            let (commission, warning) = try Entry.commission(commission)
            if let warning { Console.note("warning: " + warning) }
            try EndpointText.check(endpoint, "--endpoint")
            let node = NodeHome(home)
            let consensusKey = try node.readKey(.consensus)
            let networkKey = try node.readKey(.network).publicKey
            let keystore = try Keystore.open(home: keys)
            let entry = GenesisEntry(
                chainID: genesis.chainID,
                operatorKey: try keystore.signingKey(named: `operator`, password: password),
                consensusKey: consensusKey, networkKey: networkKey, endpoint: endpoint,
                moniker: moniker, website: website, contact: contact, commission: commission,
                selfBond: bond)
            let problems = entry.problems(chainID: genesis.chainID, genesis.revision)
            guard problems.isEmpty else {
                throw CommandError(
                    "genesis.entry", GenesisFile.list(problems.map(\.description)),
                    exit: .usage)
            }
            let text = entry.json.pretty + "\n"
            if let output {
                try GenesisFile.write(text, to: output)
            } else {
                Console.write(entry.json.pretty)
            }
        }

        /// Basis points, and what to say of a number alone: it is in basis points here, as in
        /// release 0.1, and nowhere else.
        static func commission(_ text: String) throws -> (points: UInt16, warning: String?) {
            guard let points = UInt16(text), points <= GenesisEntry.commissionMax else {
                return (try PercentText.basisPoints(text, "--commission"), nil)
            }
            let share =
                "--commission: \(points) is \(PercentText.print(basisPoints: UInt64(points)))"
            guard (1...100).contains(points) else { return (points, share) }
            let other = points == 10 ? "a tenth" : "\(points) hundredths"
            return (points, "\(share); write \(points)% for \(other)")
        }
    }
}
