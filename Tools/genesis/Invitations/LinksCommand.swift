import ArgumentParser
import Chain
import Cryptography
import HomeDirectory
import KeyTool
import Terminal

extension GenesisCommand {
    struct Links: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "links",
            abstract: "Complete the invitation links with the final genesis hash and your URL.",
            discussion: """
                Repeat this command if the genesis or the URL changes. It changes neither the \
                genesis nor the links' secrets.

                Example:
                  althing genesis links --page https://node.example.org
                """)

        @Option(help: "The web app's public https URL.")
        var page: String

        @Option(help: "The file from `add-accounts` (default: GENESIS-invitations.csv).")
        var links: String?

        @Option(help: "A recent EPOCH:HASH from `althing node status`, to use after launch.")
        var checkpoint: String?

        @OptionGroup var options: GenesisOptions

        func run() throws {
            try InvitationLink.check(page: page)
            let trusted = checkpoint.flatMap { Checkpoint($0) }
            guard checkpoint == nil || trusted != nil else {
                throw ValidationError(
                    "--checkpoint must be EPOCH:HASH, as in `althing node status`")
            }
            let lock = FileLock.editing(options.genesis)
            defer { lock.release() }
            let genesis = try GenesisFile.readChecked(options.genesis)
            guard !genesis.invitations.isEmpty else {
                throw CommandError(
                    "genesis.no_invitations", "\(options.genesis) has no invitations",
                    hint: genesis.continuation == nil
                        ? "`genesis add-accounts` invites the rows without an address"
                        : "the earlier links still work; their holders enter the new genesis hash",
                    exit: .notFound)
            }
            let file = try GenesisLinks(
                path: links ?? GenesisLinks.defaultPath(beside: options.genesis), of: genesis)
            let count = genesis.invitations.count - file.missingCount(in: genesis)
            guard count > 0 else {
                throw CommandError(
                    "genesis.links_missing", "found no links of this genesis in \(file.path)",
                    hint: "pass the file from `genesis add-accounts` to --links. If it is lost, "
                        + "import the whole list with --replace --remove-unlisted before launch",
                    exit: .notFound)
            }
            try file.save(for: genesis, page: page, checkpoint: trusted)
            file.warnings(for: genesis).forEach(Console.note)
            guard !options.quiet else { return }
            Console.write(
                "\(file.path) has \(count) \(count == 1 ? "link" : "links") for the genesis "
                    + genesis.hash.hex)
        }
    }
}
