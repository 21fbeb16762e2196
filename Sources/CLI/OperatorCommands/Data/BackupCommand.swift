import ArgumentParser
import Chain
import Codec
import CommandSupport
import Cryptography
import Foundation
import GenesisTool
import HomeDirectory
import Host
import Node
import Storage
import Terminal

/// `althing backup`: a copy of a home, and the way back
/// (<doc:BackupsAndRecovery#Back-up-and-restore-a-node>).
///
/// The record of signed votes is in no backup. It is out of date with the next vote, and a home
/// without it cannot be started by mistake.
package struct BackupCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "backup", abstract: "Back up and restore a node.",
        subcommands: [Create.self, Restore.self])

    package init() {}

    private static let database = HomeEntry.database.name
    private static let sumsFile = "SHA256SUMS"

    /// The list of those files as `sha256sum` writes it, by which a restore finds one that is
    /// missing or changed. The database has checks of its own, and its files change when it opens.
    private static func sums(of home: NodeHome) -> String {
        HomeEntry.backedUpFiles(in: home.path).map { name in
            let bytes = FileManager.default.contents(atPath: "\(home.path)/\(name)") ?? Data()
            return "\(sha256(Array(bytes)).hex)  \(name)\n"
        }.joined()
    }

    private static func copy(_ source: String, to path: String) throws {
        try DurableFile.createDirectory((path as NSString).deletingLastPathComponent)
        try FileManager.default.copyItem(atPath: source, toPath: path)
    }

    private static func writing(to path: String, _ work: () throws -> Void) throws {
        do {
            try work()
        } catch  where !(error is CommandError) {
            throw writeError(path, error)
        }
    }

    private static func writeError(_ path: String, _ error: any Error) -> CommandError {
        var cause = "\(error)"
        if let error = error as? CocoaError {
            let code = (error.userInfo["NSUnderlyingError"] as? POSIXError)?.code.rawValue
            cause = code.map { String(cString: strerror($0)) } ?? error.localizedDescription
        }
        return CommandError(
            "file.write", "cannot write \(path): \(cause)",
            hint: "check that the disk has free space, and that this user can write there",
            exit: .storage)
    }

    struct Create: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "create",
            abstract: "Back up settings, keys and data. Safe while the node is running.",
            discussion: """
                On the same file system, database files are hard-linked, which is instant and uses \
                no extra space. Copy the backup to another machine afterwards. It contains the \
                node's secret keys.

                Example:
                  althing backup create saved --home node
                """)

        private static let staging = ".part"

        @Argument(help: "A new or empty directory.")
        var folder: String

        @OptionGroup var options: HomeOptions

        func run() throws {
            let home = try StoredHome(options.files)
            let target = NodeHome(folder)
            let names = try? FileManager.default.contentsOfDirectory(atPath: target.path)
            let isEmpty = names?.allSatisfy { ["lost+found", Self.staging].contains($0) } ?? false
            guard !target.exists(target.path) || isEmpty else {
                throw CommandError(
                    "file.exists", "\(target.path) already exists",
                    hint: "use a new directory for each backup", exit: .refused)
            }
            guard !target.path.hasPrefix(home.files.path + "/") else {
                throw CommandError(
                    "backup.inside", "a backup inside the home directory would be lost with it",
                    hint: "choose a directory outside the home, preferably on another disk",
                    exit: .usage)
            }
            removeLeftovers(beside: target.path)
            let height = try isEmpty ? fill(target, from: home) : create(target, from: home)
            let size = bytes(below: target.path)
            let json = JSON.object([
                "folder": .string(target.path), "height": height.map { .string("\($0)") } ?? .null,
                "bytes": .number(size),
            ])
            options.output.show(json, id: target.path) {
                [
                    Line.field("backup", target.path),
                    .field("height", "\(height?.description ?? "no database yet")"),
                    .field("size", "\(sizeText(bytes: size))"),
                ]
            }
            guard height != nil else { return }
            options.output.note(
                "The database copy is not verified. Check it before you delete an older backup:",
                "  " + Shell.command(["db", "check", "--home", target.path]))
        }

        private func create(_ target: NodeHome, from home: StoredHome) throws -> Height? {
            let part = NodeHome("\(target.path).part-\(getpid())")
            defer { try? FileManager.default.removeItem(atPath: part.path) }
            try part.makeFolders()
            let height = try save(home, to: part)
            try writing(to: target.path) { try DurableFile.publish(part.path, as: target.path) }
            return height
        }

        /// An existing directory may be a mount point, which a rename cannot replace.
        private func fill(_ target: NodeHome, from home: StoredHome) throws -> Height? {
            let lock: FileLock
            do {
                lock = try FileLock.directory(target.path)
            } catch {
                throw writeError(target.path, error)
            }
            defer { lock.release() }
            let part = NodeHome("\(target.path)/\(Self.staging)")
            try? FileManager.default.removeItem(atPath: part.path)
            defer { try? FileManager.default.removeItem(atPath: part.path) }
            try part.makeFolders()
            let height = try save(home, to: part)
            // This fails on a volume that root owns. The keys are private either way.
            _ = chmod(target.path, 0o700)
            try writing(to: target.path) {
                let names = try FileManager.default.contentsOfDirectory(atPath: part.path)
                // The checksums come last, because a restore refuses a directory without them.
                for name in names.filter({ $0 != sumsFile }) + [sumsFile] {
                    try DurableFile.publish("\(part.path)/\(name)", as: "\(target.path)/\(name)")
                }
            }
            return height
        }

        /// A killed run leaves its unfinished backup behind, with the keys in it.
        private func removeLeftovers(beside target: String) {
            let parent = (target as NSString).deletingLastPathComponent
            for name in (try? FileManager.default.contentsOfDirectory(atPath: parent)) ?? [] {
                let part = NodeHome("\(parent)/\(name)")
                guard let id = name.wholeMatch(of: /.+\.part-(\d+)/).flatMap({ pid_t($0.1) }),
                    kill(id, 0) != 0, errno == ESRCH, part.folders.allSatisfy(part.exists),
                    // Another name may be a finished backup, or belong to another machine.
                    part.path == "\(target).part-\(id)" || isUnfinishedCopy(part)
                else { continue }
                try? FileManager.default.removeItem(atPath: part.path)
            }
        }

        private func isUnfinishedCopy(_ part: NodeHome) -> Bool {
            guard let key = try? part.readKey(.network).publicKey else { return false }
            return key == (try? options.files.readKey(.network).publicKey)
                && !part.exists("\(part.path)/\(database)") && !part.exists(part.signedVotes)
        }

        /// - Returns: the height of the database, if there is one.
        private func save(_ home: StoredHome, to part: NodeHome) throws -> Height? {
            try writing(to: folder) {
                for name in HomeEntry.backedUpFiles(in: home.files.path) {
                    let source = "\(home.files.path)/\(name)"
                    do {
                        try BackupCommand.copy(source, to: "\(part.path)/\(name)")
                    } catch
                        where name.hasPrefix(HomeEntry.unconfirmed.name)
                        && !home.files.exists(source)
                    {
                        // A running command has just settled this transaction.
                    }
                }
                try sums(of: part).save(as: "\(part.path)/\(sumsFile)")
            }
            guard home.files.exists(home.folder.database) else { return nil }
            return try home.withCopy { copy in
                let height = try home.open(copy.path) { $1.height }
                try writing(to: folder) {
                    let target = "\(part.path)/\(database)"
                    try FileManager.default.moveItem(atPath: copy.path, toPath: target)
                    try DatabaseCopy.detach(target)
                    try DocumentFiles(home.folder).copy(to: HomeFolder(path: part.path))
                }
                return height
            }
        }
    }

    struct Restore: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "restore",
            abstract: "Restore missing data from a backup, without overwriting anything.",
            discussion: "Example:\n  althing backup restore saved --home node")

        @Argument(help: "A directory from `backup create`.")
        var folder: String

        @OptionGroup var options: HomeOptions

        func run() throws {
            let (backup, home) = (NodeHome(folder), options.files)
            try checkWhole(backup)
            try checkSame(backup, home)
            if home.exists(home.path) { try home.checkOwner() }
            if !backup.usesRemoteSigner { try home.checkPresent() }
            try home.makeFolders()
            // An entry that the home's own journal lacks has been settled since the backup.
            let hasJournal = home.exists(HomeEntry.unconfirmed.path(in: home.path))
            var missing = (HomeEntry.backedUpFiles(in: backup.path) + [database]).filter {
                backup.exists("\(backup.path)/\($0)") && !home.exists("\(home.path)/\($0)")
                    && !isReplaced($0, backup, home)
                    && !(hasJournal && $0.hasPrefix(HomeEntry.unconfirmed.name))
            }
            try home.whileStopped {
                for name in missing {
                    let path = "\(home.path)/\(name)"
                    try? FileManager.default.removeItem(atPath: path + ".part")
                    // A partial copy would keep a full disk full.
                    defer { try? FileManager.default.removeItem(atPath: path + ".part") }
                    try writing(to: path) {
                        try BackupCommand.copy("\(backup.path)/\(name)", to: path + ".part")
                        if name == database { try check(path + ".part", of: backup) }
                        try DurableFile.publish(path + ".part", as: path)
                    }
                }
                try writing(to: home.path) {
                    let documents = DocumentFiles(HomeFolder(path: backup.path))
                    if try documents.copy(to: HomeFolder(path: home.path)) {
                        missing.append(HomeEntry.documents.name)
                    }
                }
            }
            report(missing, home)
        }

        private func checkWhole(_ backup: NodeHome) throws {
            let file = "\(backup.path)/\(sumsFile)"
            guard let listed = try? GivenText.read(file: file, atMost: GivenText.largeBytesMax)
            else {
                throw CommandError(
                    "backup.missing", "\(backup.path) is not a backup: \(sumsFile) is missing",
                    exit: .notFound)
            }
            let found = Set(sums(of: backup).split(separator: "\n"))
            let wrong = listed.split(whereSeparator: \.isNewline).filter { !found.contains($0) }
            guard !wrong.isEmpty else { return }
            let names = wrong.map { printable(String($0.dropFirst(66))) }.joined(separator: ", ")
            throw CommandError(
                "backup.damaged", "these backup files are missing or modified: \(names)",
                hint: "copy the backup again, or use another one; nothing was changed",
                exit: .storage)
        }

        /// Reads all of the database before it is the home's.
        private func check(_ path: String, of backup: NodeHome) throws {
            do {
                let database = try Database(path: path, createIfMissing: false)
                if let damage = database.damage() {
                    throw StorageError.corrupt(path: backup.path, detail: damage)
                }
                let blocks = BlockStore(NodeTables(database: database))
                _ = try blocks.tables.state()?.check()
                _ = try blocks.checkBlocks(of: try GenesisFile.read(backup.genesis))
            } catch {
                try? FileManager.default.removeItem(atPath: path)
                if case StorageError.io = error { throw writeError(path, error) }
                if case StorageError.newerFormat = error {
                    throw CommandError(
                        "backup.newer", "the backup's database was written by a newer release",
                        hint: "install that release and try again", exit: .storage)
                }
                throw CommandError(
                    "backup.damaged", "the backup's database is corrupt: \(error)",
                    hint: "everything else was restored; use another backup, or start the node to "
                        + "sync from peers", exit: .storage)
            }
        }

        /// A key that waited at the backup may vote by now.
        private func isReplaced(_ name: String, _ backup: NodeHome, _ home: NodeHome) -> Bool {
            guard "\(backup.path)/\(name)" == backup.file(of: .nextConsensus) else { return false }
            return (try? backup.readKey(.nextConsensus).publicKey)
                == (try? home.readKey(.consensus).publicKey)
        }

        /// Half of one node and half of another would be neither.
        private func checkSame(_ backup: NodeHome, _ home: NodeHome) throws {
            let genesis = try GenesisFile.read(backup.genesis)
            let own = (try? home.readKey(.network).publicKey)
            let isOtherChain =
                try home.exists(home.genesis) && GenesisFile.read(home.genesis).hash != genesis.hash
            guard isOtherChain || own != nil && own != (try? backup.readKey(.network).publicKey)
            else { return }
            throw CommandError(
                "backup.other_home",
                "the backup belongs to a different \(isOtherChain ? "chain" : "node") than "
                    + "\(home.path)",
                hint: "restore into a new directory; you do not need to run `init`", exit: .refused)
        }

        private func report(_ restored: [String], _ home: NodeHome) {
            let lacksRecord =
                home.exists(home.file(of: .consensus)) && !home.exists(home.signedVotes)
                && !home.usesRemoteSigner
            let json = JSON.object([
                "restored": .array(restored.map(JSON.string)), "lacksRecord": .bool(lacksRecord),
            ])
            let start = ["node", "start", "--home", home.path]
            options.output.show(json, id: home.path) {
                restored.isEmpty
                    ? [
                        .sentence(
                            "Nothing to restore. To replace a corrupt part of the home, "
                                + "move it aside and try again.")
                    ]
                    : [.success("Restored: " + restored.joined(separator: ", "))]
            }
            if restored.contains(HomeEntry.signerClientKey.name) {
                Console.note(
                    "warning: this home has the original node's identity at the remote signer. "
                        + "If that node still exists, delete \(home.file(of: .signerClient)) "
                        + "and pair this one with `signer connect` and `signer allow`")
            }
            guard lacksRecord else {
                return options.output.note("start: " + Shell.command(start))
            }
            options.output.note(
                "The signing record is missing. Make sure that no other node has the key. Then "
                    + "run this, where URL is another validator's API:",
                "  "
                    + Shell.command([
                        "validator", "resume", "--node-home", home.path, "--node", "URL",
                    ]))
        }
    }
}
