import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Terminal

/// `althing genesis follow` (<doc:RecoverAChain#Tell-the-members>).
struct FollowCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "follow",
        abstract: "Pin a node's chain by its genesis hash, as after a restart.",
        discussion: """
            This replaces the chain that your home directory trusts. Anyone can create a chain or \
            derive a restart, so get the hash from a source other than the node. Your keys, \
            contacts and payment journals are kept.

            Example:
              althing genesis follow --node https://dao.example.org
            """)

    @Option(help: "The genesis hash, if you do not want to enter it at the prompt.")
    var genesisHash: String?

    @OptionGroup var options: ClientOptions

    func run() async throws {
        let genesis = try await options.offeredGenesis()
        try options.follow(genesis, confirmedBy: genesisHash)
        if options.checkpoint != nil { _ = try await options.connect() }
        let advice = genesis.continuation == nil ? "" : " Sign any saved transaction files again."
        let hash = genesis.hash.hex
        options.output.show(JSON.object(["hash": .string(hash)]), id: hash) {
            [.sentence("You now follow \(genesis.chainID)." + advice)]
        }
    }
}
