import ArgumentParser
import Chain
import CommandSupport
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
            abstract: "Export a validator to migrate it to another machine.",
            discussion: """
                The file contains the password-encrypted keys, the signing record and the node's \
                data. Stop the node first. After the export, the old node refuses to start. If \
                the command is interrupted, repeat it.

                Example:
                  althing validator export moving.key --node-home ~/v5
                """)

        @Argument(help: "The file to write.")
        var file: String

        @Option(help: "The node's home directory.")
        var nodeHome: String

        @Flag(help: "Leave out the data, if it is damaged or the new home has synced every block.")
        var withoutData = false

        @Flag(name: .shortAndLong, help: "Confirm that no home has imported an earlier export.")
        var yes = false

        @OptionGroup var password: PasswordOptions

        func run() throws {
            let home = NodeHome(nodeHome)
            try home.requireLocalSigner(otherwise: "to move the validator, use `signer promote`")
            let genesis = try GenesisFile.readChecked(home.genesis)
            let isDone = home.wasExported && home.exports(to: file) && home.exists(file)
            if isDone, !yes {
                Console.note("the validator is already in \(file); to write it again, add --yes")
            } else {
                try export(home, of: genesis)
            }
            Console.write(file)
            Console.note(
                "next: move the file to the new machine, import it, and delete it. Two nodes with "
                    + "the same key are slashed; "
                    + Shell.command(["validator", "import", file, "--node-home", "HOME"]))
        }

        private func export(_ home: NodeHome, of genesis: Genesis) throws {
            if home.wasExported {
                try confirmLoss(
                    "This validator was already exported. If that file was imported, this home's "
                        + "record is outdated and can cause double-signing. Was it never imported?",
                    isConfirmed: yes)
            }
            try home.whileStopped { try Self.markEmptiedRecord(of: home) }
            let (transfer, isMarked) = try home.exportValidator(
                genesisHash: genesis.hash, to: file, password: try password.newPassword(for: file),
                withData: !withoutData, isArchive: try home.diskSettings().retention == .archive)
            let others = transfer.nextSeed == nil ? "" : " and its successor"
            Console.note(
                "exported the key \(transfer.publicKey)\(others), "
                    + "\(transfer.hasData ? "with" : "without") the node's data, to \(file)")
            Console.note(
                isMarked
                    ? "\(home.path) can no longer start"
                    : "warning: \(home.path) is read-only, so nothing keeps it from starting "
                        + "later. Disable its service now, and erase it once the validator votes")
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
            abstract: "Import a validator from another machine.",
            discussion: """
                Create the home with `althing init` first. The exported data replaces the home's \
                own, unless that already has every block on which the key voted. If the command \
                is interrupted, repeat it.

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
            try transfer.check(genesisHash: genesis.hash)
            let record = try Self.stored { try SigningHistory(file: transfer.record, file) }
            let checks = NodeHome.ImportChecks {
                try Self.stored {
                    try !SignerRecord.history(in: home.signedVotes).hasOnlyVotes(of: record)
                }
            } isCovered: {
                try Self.stored {
                    try SignedVoteFile(
                        path: home.signedVotes, on: SystemFiles(), createIfMissing: false
                    )
                    .isCovered(by: transfer.record)
                }
            } hasBlocks: {
                let own = try Self.withBlocks(of: home, genesis) { Reach(record, $0) }
                guard transfer.hasData || !own.lacksBlocks else { throw blocksMissing }
                let needsHistory = transfer.isArchive && own.lowest > genesis.height.advanced(by: 1)
                return own.isPastLastVote && !needsHistory
            } prefers: { database in
                let own = try Self.withBlocks(of: home, genesis) { Reach(record, $0) }
                let new = Reach(record, Self.blocks(at: database, genesis))
                let hasHistory = transfer.isArchive && new.lowest < own.lowest && !new.lacksBlocks
                let isBetter = new.height >= own.height || hasHistory
                // After a restart, the record's last votes can be for blocks that it dropped.
                if (isBetter ? new : own).lacksBlocks, genesis.continuation == nil {
                    throw blocksMissing
                }
                return isBetter
            }
            if let kept = try home.importValidator(transfer, genesisHash: genesis.hash, checks) {
                Console.note(
                    "the home's earlier data is in \(kept); delete it once the validator votes, "
                        + "unless you need its older blocks")
            }
            if transfer.isArchive, try home.diskSettings().retention != .archive {
                try NodeConfiguration.changing(
                    toml: GivenText.read(file: home.configuration), DiskSettings.keepKey,
                    to: "archive"
                ).save(as: home.configuration)
                Console.note("set \(DiskSettings.keepKey) to archive, as on the old node")
                if !transfer.hasData {
                    Console.note("warning: keep the old home, whose older blocks did not move")
                }
            }
            Console.write(transfer.publicKey.hex)
            let keys = transfer.publicKeys.map { "the key \($0)" }.joined(separator: " and ")
            Console.note("\(home.path) now has \(keys) and will sign when it starts")
            Console.note(
                "if the address has changed: althing validator edit --endpoint HOST:PORT --from "
                    + "NAME")
            Console.note("if other validators move too, list their new addresses in p2p.known")
            Console.note("delete \(file): importing it again could cause double-signing")
        }

        /// Nil unless the database opens and belongs to this chain.
        private static func blocks(at path: String, _ genesis: Genesis) -> BlockStore<NodeTables>? {
            (try? Database(path: path, createIfMissing: false))
                .map { BlockStore(NodeTables(database: $0)) }
                .flatMap { $0.genesisHash == genesis.hash ? $0 : nil }
        }

        /// Reads a copy, because root's files in the database would keep the node from opening it.
        private static func withBlocks<Value>(
            of home: NodeHome, _ genesis: Genesis, _ read: (BlockStore<NodeTables>?) -> Value
        ) throws -> Value {
            let folder = HomeFolder(path: home.path)
            guard home.exists(folder.database) else { return read(nil) }
            let copy = try stored { try DatabaseCopy(of: folder, isLocked: true) }
            return withExtendedLifetime(copy) { read(blocks(at: copy.path, genesis)) }
        }

        /// How a database compares with the imported record. Peers may lack the last blocks, as
        /// when all validators move together.
        private struct Reach {
            let height: Height
            let lowest: Height
            let isPastLastVote: Bool
            let lacksBlocks: Bool

            init(_ record: SigningHistory, _ blocks: BlockStore<NodeTables>?) {
                let last = blocks.flatMap { all in all.last.flatMap { all.header(at: $0.height) } }
                let head = (epoch: last?.epoch ?? .zero, view: last?.view ?? .zero)
                (height, lowest) = (last?.height ?? .genesis, blocks?.lowest ?? Height(.max))
                isPastLastVote = record.lastVote.map { head >= $0 } ?? false
                lacksBlocks = record.lacksFinalizedBlock(after: head, in: blocks)
            }
        }

        private var blocksMissing: CommandError {
            CommandError(
                "validator.blocks_missing",
                "the key voted to finalize blocks that neither this home nor \(file) has; nothing "
                    + "was changed",
                hint:
                    "run this node until it has synced, stop it and repeat the import. If no peer "
                    + "has those blocks, export the old home again, with its data, or copy its "
                    + "data directory here", exit: .refused)
        }

        private static func stored<Value>(_ read: () throws -> Value) throws -> Value {
            do {
                return try read()
            } catch let error as StorageError {
                throw CommandError("node.storage", "\(error)", exit: .storage)
            }
        }
    }
}
