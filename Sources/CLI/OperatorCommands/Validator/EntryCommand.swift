import ArgumentParser
import Chain
import Cryptography
import Foundation
import GenesisTool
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
                  althing genesis entry --home node --init --operator olga --new-key \\
                    --self-bond 1000alt --moniker olga --endpoint node.example.org:26656 \\
                    --output entry.json
                """)

        @Option(help: "The validator's home directory.")
        var home: String?

        @Flag(name: .customLong("init"), help: "Create the home directory, unless it exists.")
        var initializes = false

        @Option(help: "With --init, the block retention: archive, default or small.")
        var keep: String?

        @Option(help: "Take the node's keys from a file of `validator prove`, instead of --home.")
        var proof: String?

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

        @Option(help: "The commission rate on rewards, like 5%.")
        var commission = "5%"

        @Option(help: "The output file (default: standard output).")
        var output: String?

        @OptionGroup var options: GenesisOptions
        @OptionGroup var password: PasswordOptions

        func validate() throws {
            try OutputFile.refuseFormat(output)
            guard (home == nil) != (proof == nil) else {
                throw ValidationError("pass either --home or --proof")
            }
            guard proof == nil || !newKey && !initializes else {
                throw ValidationError("--proof cannot be used with --new-key or --init")
            }
            guard keep == nil || initializes else { throw ValidationError("--keep needs --init") }
            // The recovery phrase must not end up in a redirected entry.
            guard !newKey || output != nil else {
                throw ValidationError("--new-key needs --output")
            }
        }

        func run() throws {
            let genesis = try options.read()
            let bond = try genesis.amount(selfBond, "--self-bond")
            let commission = try PercentText.basisPoints(commission, "--commission")
            try EndpointText.check(endpoint, "--endpoint")
            try checkOutput()
            let (networkKey, prove) = try nodeKeys(genesis)
            let keystore = try Keystore.open(home: keys)
            if newKey, try keystore.names().contains(`operator`) {
                throw CommandError(
                    "keys.exists", "the key \(`operator`) already exists",
                    hint: "to use it, omit --new-key", exit: .refused)
            }
            let operatorKey = try signingKey(in: keystore)
            let account = operatorKey.publicKey
            let key = try prove(Address(account))
            func signed(_ signature: Signature) -> GenesisEntry {
                GenesisEntry(
                    operatorKey: account, consensusKey: key.key, proofOfPossession: key.proof,
                    networkKey: networkKey, endpoint: endpoint, moniker: moniker, website: website,
                    contact: contact, commission: commission, selfBond: bond, signature: signature)
            }
            // The signed bytes omit the signature, so any placeholder will do.
            let bytes = signed(key.proof).signBytes(chainID: genesis.chainID)
            let entry = signed(operatorKey.sign(bytes))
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
                // The path may name a key that this run created.
                try checkOutput()
                try GenesisFile.write(text, to: output)
                guard newKey || initializes || proof != nil else { return }
                let address = entry.operatorAddress.text(prefix: genesis.prefix)
                Console.note("\noperator \(address), with its key in \(keystore.folder)")
                Console.note("send \(output) to the coordinator; it contains no secrets")
            } else {
                Console.write(entry.json.pretty)
            }
        }

        private func checkOutput() throws {
            try OutputFile.check(output, holds: "a genesis entry", read: GenesisFile.readEntry)
        }

        /// Reads the node's side first, so that a mistake there creates no operator key.
        private func nodeKeys(_ genesis: Genesis) throws
            -> (network: PublicKey, prove: (Address) throws -> ProvenKey)
        {
            let chain = genesis.chainID
            if let file = try proof.map(ValidatorProof.init(file:)) {
                func prove(_ account: Address) throws -> ProvenKey {
                    try file.check(chainID: chain, account: account, prefix: genesis.prefix)
                    return file.key
                }
                return (file.profile.networkKey, prove)
            }
            let node = NodeHome(Home.nodePath(home))
            if initializes { try initialize(node) }
            return (
                try node.validatorNetworkKey(on: chain),
                { try node.provenKey(for: $0, on: chain, rotates: false, makesMissing: false) }
            )
        }

        private func initialize(_ node: NodeHome) throws {
            guard !node.exists(node.configuration) else {
                return Console.note("\(node.path) exists, and keeps its keys and settings")
            }
            var command = try InitCommand.parse(["--home", node.path, "--quiet"])
            command.options.moniker = moniker
            command.options.keep = keep
            // A public address often belongs to a router, so only its port is used.
            let any = endpoint.hasPrefix("[") ? "[::]" : "0.0.0.0"
            command.options.peerAddress = endpoint.split(separator: ":").last.map {
                endpoint.hasPrefix("127.") ? endpoint : "\(any):\($0)"
            }
            try command.run()
        }

        private func signingKey(in keystore: Keystore) throws -> SigningKey {
            if newKey { return try keystore.generate(`operator`, password: password) }
            do {
                return try keystore.signingKey(named: `operator`, password: password)
            } catch let error as CommandError where error.code == "keys.not_found" && proof == nil {
                throw CommandError(
                    error.code, error.message,
                    hint: "pass --new-key to create it, or --keys for another keystore",
                    exit: error.exit)
            }
        }
    }
}
