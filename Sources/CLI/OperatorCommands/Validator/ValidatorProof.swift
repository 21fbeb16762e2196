import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Foundation
import GenesisTool
import KeyTool
import Terminal

/// What a node's machine hands to the operator's, who keeps the account's key elsewhere: the
/// consensus key with the proof that it is there, and where the node is. Nothing in it is secret.
struct ValidatorProof {
    let key: ProvenKey
    let profile: ValidatorProfile
}

extension ValidatorProof {
    /// From a file that `validator prove` wrote.
    init(file: String) throws {
        let text = try GivenText.read(file: file, missing: "file.read")
        do {
            try self.init(json: try JSON(parsing: text))
        } catch let error as JSONError {
            throw CommandError("validator.proof", "\(file): \(error)", exit: .usage)
        } catch let error as CommandError {
            throw CommandError("validator.proof", "\(file): \(error.message)", exit: .usage)
        }
    }

    init(json: JSON) throws {
        func field(_ name: String) throws -> String {
            guard let text = json[name]?.text else {
                throw CommandError("validator.proof", "\(name): expected a string")
            }
            return text
        }
        func key(_ name: String) throws -> PublicKey {
            guard let key = PublicKey(hex: try field(name)) else {
                throw CommandError("validator.proof", "\(name): not 64 hexadecimal digits")
            }
            return key
        }
        guard let proof = Signature(hex: try field("proofOfPossession")) else {
            throw CommandError(
                "validator.proof", "proofOfPossession: not 128 hexadecimal digits")
        }
        self.key = ProvenKey(key: try key("consensusKey"), proof: proof)
        profile = ValidatorProfile(
            networkKey: try key("networkKey"), endpoint: try field("endpoint"),
            moniker: try field("moniker"), website: try field("website"),
            contact: try field("contact"))
    }

    var json: JSON {
        .object([
            "consensusKey": .string(key.key.hex),
            "proofOfPossession": .string(key.proof.bytes.hex),
            "networkKey": .string(profile.networkKey.hex),
            "endpoint": .string(profile.endpoint),
            "moniker": .string(profile.moniker),
            "website": .string(profile.website),
            "contact": .string(profile.contact),
        ])
    }

    /// Refuses a proof that was made for somebody else before anything is sent.
    func check(
        chainID: ChainID, account: Address, prefix: String = Address.defaultPrefix
    ) throws {
        guard key.isValid(chainID: chainID, operatorAddress: account) else {
            throw CommandError(
                "staking.bad_proof",
                "the proof is not valid for this account on chain \(chainID)",
                hint: "create it with the operator's address: "
                    + Shell.command([
                        "validator", "prove", "--node-home", "HOME", "--operator",
                        account.text(prefix: prefix),
                        "--write-to", "FILE",
                    ]),
                exit: .usage)
        }
    }
}

extension ValidatorCommand {
    struct Prove: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "prove",
            abstract: "Create a consensus key proof for an operator key on another machine.",
            discussion: """
                Run this on the node's machine. Copy the file to the machine with the operator \
                key, and pass it to `validator create`, `validator rotate-key` or `genesis entry` \
                with --proof.

                Examples:
                  althing validator prove --node-home ~/v5 --operator alth1… \\
                    --write-to proof.json
                  althing validator prove --node-home ~/v5 --operator alth1… --next
                """)

        @Option(help: "The node's home directory, created by `init`.")
        var nodeHome: String

        @Option(help: "The address of the operator's account.")
        var `operator`: String

        @Flag(help: "Prove the next key for `rotate-key`. A remote signer always adds a key.")
        var next = false

        @Option(help: "The output file (default: standard output).")
        var writeTo: String?

        @Option(help: "The genesis draft, if the chain has not launched.")
        var genesis: String?

        @OptionGroup var profile: ProfileOptions

        func run() throws {
            try OutputFile.check(writeTo, holds: "a proof", read: ValidatorProof.init(file:))
            let home = NodeHome(nodeHome)
            let genesis = try genesis.map(GenesisFile.read) ?? GenesisFile.readChecked(home.genesis)
            let account = try Keystore.open(home: nil)
                .account(`operator`, prefix: genesis.prefix).address
            let profile = try profile.profile(of: home, on: genesis.chainID)
            let proof = ValidatorProof(
                key: try home.provenKey(for: account, on: genesis.chainID, rotates: next),
                profile: profile)
            guard let writeTo else { return Console.write(proof.json.pretty) }
            try (proof.json.pretty + "\n").save(as: writeTo)
        }
    }
}

/// Where a validator's keys are: in a home of this machine, or in a file from the node's.
struct NodeHomeOptions: ParsableArguments {
    @Option(help: "The node's home directory, created by `init` (default: --home).")
    var nodeHome: String?

    @Option(help: "A file from `validator prove`, instead of the node's home.")
    var proof: String?

    func validate() throws {
        guard nodeHome == nil || proof == nil else {
            throw ValidationError("pass --node-home or --proof, not both")
        }
    }

    func home(_ options: WriteOptions) -> NodeHome {
        NodeHome(nodeHome ?? Home.path(options.client.home))
    }

    /// Where the keys are, for people.
    func place(_ options: WriteOptions) -> String {
        proof.map { "where \($0) was created" }
            ?? (home(options).usesRemoteSigner ? "the signer of " : "") + home(options).path
    }

    /// The proof of `--proof`, if it is for this account; nil without the flag.
    func proofFile(for account: Address, _ chain: ChainInfo) throws -> ValidatorProof? {
        let found = try proof.map { try ValidatorProof(file: $0) }
        try found?.check(chainID: chain.chainID, account: account, prefix: chain.prefix)
        return found
    }
}

extension NodeHome {
    /// The consensus key of the home, made if it has none.
    func consensusKey(makesMissing: Bool) throws -> SigningKey {
        if !exists(file(of: .consensus)), makesMissing, exists(file(of: .network)) {
            try writeKey(.consensus, seed: SecureRandom.bytes(count: 32))
            Console.note("created a consensus key; restart the node to use it")
        }
        return try readKey(.consensus)
    }

    /// The key that waits for a rotation, made if there is none.
    func nextKey() throws -> SigningKey {
        guard exists(configuration) else {
            throw CommandError(
                "home.missing", "\(path) is not a node home directory",
                hint: "specify it with --node-home", exit: .notFound)
        }
        if !exists(file(of: .nextConsensus)) {
            try writeKey(.nextConsensus, seed: SecureRandom.bytes(count: 32))
        }
        return try readKey(.nextConsensus)
    }
}
