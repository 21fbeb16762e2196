import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import GenesisTool
import KeyTool
import Ledger
import Storage
import Terminal
import Texts

/// `althing genesis replace-key` (<doc:RecoverAChain#Replace-lost-consensus-keys>).
struct ReplaceKeyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "replace-key",
        abstract: "Sign the replacement of your validator's consensus key in a restart.",
        discussion: """
            The file is valid only for a restart from this snapshot's block. Send it to the \
            coordinator; it contains no secrets.

            Example:
              althing genesis replace-key last.snapshot --validator v1 --node-home node \\
                --write-to v1-key.json
            """)

    @Argument(help: "The state to restart from, from `snapshot create`.")
    var snapshot: String

    @Option(help: "The halted chain's genesis file.")
    var genesis = "genesis.json"

    @Option(help: "Your validator's moniker or operator address.")
    var validator: String

    @Option(help: "The directory with the operator's keys (default: the default profile).")
    var home: String?

    @Option(help: "The new public peer address, host:port (default: unchanged).")
    var endpoint: String?

    @Option(help: "The file to create.")
    var writeTo: String

    @OptionGroup var node: NodeHomeOptions
    @OptionGroup var password: PasswordOptions

    func run() async throws {
        if let endpoint { try EndpointText.check(endpoint, "--endpoint") }
        let keystore = try Keystore.open(home: home)
        let entries = try keystore.readableEntries()
        let (unsigned, set) = try RestartState.read(snapshot, genesis: genesis, beside: writeTo) {
            old in
            let record = try old.validator(validator)
            let set = Queries.signers(
                of: record.operatorAddress, among: entries.map(\.accountKey), over: old.state)
            guard let set, entries.contains(where: { set.contains($0.accountKey) }) else {
                throw CommandError(
                    "tx.wrong_signers",
                    "\(keystore.folder) has no key of this validator's operator",
                    hint: "pass the directory with the operator's key as --home", exit: .refused)
            }
            let transaction = try replacement(for: record, old)
            return (SharedTransaction(genesisHash: old.genesis.hash, transaction), set)
        }
        var shared = unsigned
        for entry in entries
        where set.contains(entry.accountKey) && !shared.keys.contains(entry.accountKey) {
            if set.isReached(by: shared.keys) { break }
            try await shared.sign(with: keystore.signer(entry, password))
        }
        try (shared.text + "\n").save(as: writeTo)
        Console.write([.field("new key", "\(shared.transaction.replacement?.key.key.hex ?? "")")])
        Console.note(
            set.isReached(by: shared.keys)
                ? "send \(writeTo) to the coordinator, for `genesis continue --replace-key`"
                : "the operator's other signers must now run: "
                    + Shell.command(["tx", "sign", writeTo, "--key", "NAME", "--offline"]))
    }

    private func prepareKeys(in home: NodeHome) throws {
        try home.checkPresent()
        guard !home.exists(home.signedVotes) else { return }
        // A restored backup has no signing record. Only a new key can safely start an empty one.
        for key in home.consensusKeys {
            try home.whileStopped { try home.archive(key) }
            Console.note(
                "warning: \(home.file(of: key)) had no signing record, and is now in "
                    + "signer/old-….json. If you move it back, run `validator resume` first")
        }
    }

    private func replacement(for record: ValidatorRecord, _ old: RestartState) throws -> Transaction
    {
        let (account, chainID) = (record.operatorAddress, old.genesis.chainID)
        var profile = record.profile
        let key: ProvenKey
        if let proof = try node.proof.map({ try ValidatorProof(file: $0) }) {
            try proof.check(chainID: chainID, account: account, prefix: old.genesis.prefix)
            (key, profile.networkKey) = (proof.key, proof.profile.networkKey)
        } else {
            let files = NodeHome(node.nodeHome ?? Home.path(home))
            if !files.usesRemoteSigner { try prepareKeys(in: files) }
            let existing = files.localPublicKeys
            let present = try files.provenKey(for: account, on: chainID, rotates: false)
            // A home that still has the old key, such as a stolen one, gets a second key.
            let isKnown = Queries.validator(key: present.key, over: old.state) != nil
            key = isKnown ? try files.provenKey(for: account, on: chainID, rotates: true) : present
            guard Queries.validator(key: key.key, over: old.state) == nil else {
                throw CommandError(
                    "validator.key_in_use", "the chain already knows the key \(key.key)",
                    hint: files.usesRemoteSigner
                        ? "first give the signer a new key: althing signer link-key --help"
                        : "move \(files.file(of: .nextConsensus)) aside, and try again",
                    exit: .refused)
            }
            if existing.contains(key.key) {
                let file = files.file(of: isKnown ? .nextConsensus : .consensus)
                Console.note(
                    "warning: this uses the existing key in \(file). If it may be stolen, move it "
                        + "aside and repeat this command")
            }
            if !files.usesRemoteSigner {
                profile.networkKey = try files.readKey(.network).publicKey
            }
        }
        profile.endpoint = endpoint ?? profile.endpoint
        return .keyReplacement(
            by: account, to: key, profile: profile == record.profile ? nil : profile, on: chainID,
            after: old.header.hash)
    }
}

extension RestartState {
    /// With exactly the signatures that the sender needs in this state; nil if some are missing.
    func signed(_ shared: SharedTransaction) -> SignedTransaction? {
        Queries.signers(of: shared.transaction.sender, among: shared.keys, over: state)
            .flatMap { shared.signed(by: $0) }
    }
}
