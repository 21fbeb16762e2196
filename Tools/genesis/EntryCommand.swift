import ArgumentParser
import Chain
import Cryptography
import Foundation
import HomeDirectory
import KeyTool
import Terminal
import Texts

extension GenesisCommand {
    struct Entry: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "entry",
            abstract: "Create and sign a validator's genesis entry (gentx).",
            discussion: """
                The operator key and the node's consensus key both sign the entry. Send the file \
                to the genesis coordinator; it contains no secrets.

                Example:
                  althing genesis entry --home node --operator olga --self-bond 1000alt \\
                    --moniker olga --endpoint node.example.org:26656
                """)

        @Option(help: "The validator's home directory, created by `init`.")
        var home: String

        @Option(help: "The name of the operator's key.")
        var `operator`: String

        @Flag(help: "Create the operator's key, and print its recovery phrase. Needs --output.")
        var newKey = false

        @Option(
            help: "The keystore directory with the operator key (default: the default profile).")
        var keys: String?

        @Option(
            help: "The self-bond, like 1000alt; minted in addition to the account's balance.")
        var selfBond: String

        @Option(help: "The display name.")
        var moniker: String

        @Option(help: "The validator's website, at most 128 bytes.")
        var website = ""

        @Option(help: "The operator's contact details, at most 128 bytes.")
        var contact = ""

        @Option(help: "The public peer address, host:port; an empty value hides it.")
        var endpoint = ""

        @Option(
            help: """
                The commission rate on rewards, like 5%; without %, the value is in basis points.
                """)
        var commission = "5%"

        @Option(help: "The output file (default: standard output).")
        var output: String?

        @OptionGroup var options: GenesisOptions
        @OptionGroup var password: PasswordOptions

        func validate() throws {
            // The recovery phrase must not end up in a redirected entry.
            guard !newKey || output != nil else {
                throw ValidationError("--new-key needs --output")
            }
        }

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
            if newKey, try keystore.names().contains(`operator`) {
                throw CommandError(
                    "keys.exists", "the key \(`operator`) already exists",
                    hint: "to use it, omit --new-key", exit: .refused)
            }
            let operatorKey =
                try newKey
                ? keystore.generate(`operator`, password: password)
                : keystore.signingKey(named: `operator`, password: password)
            let entry = GenesisEntry(
                chainID: genesis.chainID,
                operatorKey: operatorKey,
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
                let directory = URL(fileURLWithPath: output).deletingLastPathComponent()
                try? DurableFile.createDirectory(directory.path, access: .shared)
                try GenesisFile.write(text, to: output)
                guard newKey else { return }
                let address = entry.operatorAddress.text(prefix: genesis.prefix)
                Console.note("\noperator \(address), with its key in \(keystore.folder)")
                Console.note("send \(output) to the coordinator; it contains no secrets")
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
