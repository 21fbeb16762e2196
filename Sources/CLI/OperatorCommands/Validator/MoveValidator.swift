import ArgumentParser
import Chain
import Cryptography
import GenesisTool
import Host
import KeyTool
import Node
import Storage
import Terminal

extension ValidatorCommand {
    struct Export: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "export",
            abstract: "Export a validator's keys to migrate it to another machine.",
            discussion: """
                The password-encrypted file contains the consensus keys, their double-sign record \
                and the network key. Stop the node first. After the export, the old node refuses \
                to start.

                Example:
                  althing validator export moving.key --node-home ~/v5
                """)

        @Argument(help: "The file to write.")
        var file: String

        @Option(help: "The node's home directory.")
        var nodeHome: String

        @OptionGroup var password: PasswordOptions

        func run() throws {
            let home = NodeHome(nodeHome)
            try home.requireLocalSigner(otherwise: "to move the validator, use `signer promote`")
            try home.checkPresent()
            let genesis = try GenesisFile.readChecked(home.genesis)
            try home.whileStopped { try Self.markEmptiedRecord(of: home) }
            let key = try home.exportValidator(
                genesisHash: genesis.hash, to: file,
                password: try password.newPassword(for: file))
            Console.write(file)
            let others = home.consensusKeys.count > 1 ? " and its successor" : ""
            Console.note(
                "exported the key \(key)\(others) to \(file); \(home.path) can no longer start")
            Console.note(
                "next: move the file to the new machine, import it, and delete it. Two nodes with "
                    + "the same key are slashed; "
                    + Shell.command(["validator", "import", file, "--node-home", "HOME"]))
        }

        /// The next host would take a truncated record for proof that the key never voted.
        private static func markEmptiedRecord(of home: NodeHome) throws {
            guard (try? SystemFiles().read(home.signedVotes)) == [],
                bytes(below: HomeFolder(path: home.path).voteLog) > 0
            else { return }
            _ = try SignedVoteFile(
                path: home.signedVotes, on: SystemFiles(), loss: LossMark(time: .now))
            try home.adopt(home.signedVotes)
            Console.note("warning: the signing record is empty, so the key will sit out this epoch")
        }
    }

    struct Import: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "import",
            abstract: "Import a validator's keys from another machine.",
            discussion: """
                To minimise downtime, first create the home (`althing init`) and let the node \
                sync. Stop the node for the import.

                Example:
                  althing validator import moving.key --node-home ~/v5-new
                """)

        @Argument(help: "A file from `validator export`.")
        var file: String

        @Option(help: "The node's home directory.")
        var nodeHome: String

        @OptionGroup var password: PasswordOptions

        func run() throws {
            let home = NodeHome(nodeHome)
            try home.requireLocalSigner(otherwise: "pass the file to `signer init --import`")
            let genesis = try GenesisFile.readChecked(home.genesis)
            let transfer = try ValidatorTransfer(file: file) {
                try password.passwords(for: file)
            }
            try home.importValidator(
                transfer, genesisHash: genesis.hash,
                hasSigned: {
                    guard home.exists(home.signedVotes) else { return false }
                    return try Self.readRecord(of: home) { record throws(StorageError) in
                        !record.rows.isEmpty
                    }
                },
                isCovered: { bytes in
                    try Self.readRecord(of: home) { record throws(StorageError) in
                        try record.isCovered(by: bytes)
                    }
                })
            Console.write(transfer.publicKey.hex)
            let keys = transfer.publicKeys.map { "the key \($0)" }.joined(separator: " and ")
            Console.note("\(home.path) now has \(keys) and will sign when it starts")
            Console.note(
                "if the address has changed: althing validator edit --endpoint HOST:PORT --from "
                    + "NAME")
            Console.note("delete \(file): importing it again could cause double-signing")
        }

        private static func readRecord(
            of home: NodeHome,
            _ body: (borrowing SignedVoteFile<SystemFiles>) throws(StorageError) -> Bool
        ) throws -> Bool {
            do throws(StorageError) {
                return try body(
                    try SignedVoteFile(
                        path: home.signedVotes, on: SystemFiles(), createIfMissing: false))
            } catch {
                throw CommandError("node.storage", "\(error)", exit: .storage)
            }
        }
    }
}
