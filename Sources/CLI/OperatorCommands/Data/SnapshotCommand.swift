import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Foundation
import GenesisTool
import Host
import Ledger
import Node
import Storage
import Terminal
import Texts

/// `althing snapshot`: states as files, for machines that have no peers and for a new genesis.
package struct SnapshotCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "snapshot", abstract: "Export and import state snapshots.",
        subcommands: [Create.self, List.self, Verify.self, Rehearse.self, Restore.self])

    package init() {}

    struct Create: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "create",
            abstract: "Export the latest state to a file. Safe while the node is running.",
            discussion: "Example:\n  althing snapshot create state.snapshot --home node")

        @Argument(help: "The file to create.")
        var file: String

        @Option(help: "Export the state after this block, replaying stored blocks if necessary.")
        var height: UInt64?

        @Option(help: "An earlier snapshot file to replay from, if the node has no older state.")
        var from: String?

        @OptionGroup var options: HomeOptions

        func run() throws {
            let home = try StoredHome(options.files)
            guard !home.files.exists(file) else {
                throw CommandError("file.exists", "\(file) already exists", exit: .refused)
            }
            let manifest = try home.withCopy { copy in
                let (head, migrates) = try home.open(copy.path) { blocks, state in
                    let head = try self.head(in: blocks, below: state.height)
                    try checkSpace(for: blocks.tables.database, in: home)
                    let isOther = head.header.height != state.height
                    return (head, isOther && blocks.tables.database.isLegacy)
                }
                if migrates { Console.note("Working on a temporary copy; the home is unchanged.") }
                return try home.open(copy.path, needsHistory: migrates) { blocks, newest in
                    let past = PastState(home: home, blocks: blocks, scratch: copy.path + "-replay")
                    defer { try? FileManager.default.removeItem(atPath: past.scratch) }
                    let state = try past.state(at: head.header.height, beside: newest, from: from)
                    let folder = SnapshotFolder(path: copy.path + "-chunks", on: SystemFiles())
                    return try write(head, state, blocks, of: home.genesis, through: folder)
                }
            }
            manifest.show(of: file, options.output)
        }

        /// The temporary tree and chunks must not fill the disk of a running node.
        private func checkSpace(for database: Database, in home: StoredHome) throws {
            let sizes = [Column.values, .accounts, .flat].map(database.size)
            // A rebuild stores each leaf twice, and chunks are not compressed.
            let needed = sizes.reduce(16 << 20) { $0 + 160 * $1.rows + 2 * $1.bytes }
            guard let free = FileSystem.diskBytes(at: database.path)?.free, free < needed else {
                return
            }
            throw StorageError.io(
                path: home.folder.data,
                detail: "the disk is full: \(free >> 20) MiB free, but exporting the state needs "
                    + "\(needed >> 20 + 1) MiB; free some space and try again")
        }

        /// The block that was asked for, or the newest that shows by itself that it is final.
        private func head(
            in blocks: BlockStore<NodeTables>, below newest: Height
        ) throws -> BlockProof {
            let wanted = height.map { Height($0) } ?? newest
            let nearest = (0...UInt64(BlockProof.descendantsMax)).lazy
                .compactMap { blocks.proof(of: wanted.lowered(by: $0)) }
                .first { $0.descendants.isEmpty }
            if let nearest, height == nil || nearest.header.height == wanted { return nearest }
            throw CommandError(
                "snapshot.no_block",
                height == nil
                    ? "the node has no finalized block yet"
                    : "the node has no finalization certificate for block \(wanted)",
                hint: wanted < blocks.lowest.lowered(by: 1)
                    ? "its oldest block is \(blocks.lowest); use an archive node or older backup"
                    : nearest.map {
                        "the nearest earlier block with one is --height \($0.header.height)"
                    },
                exit: .notFound)
        }

        private func write(
            _ head: BlockProof, _ state: Snapshot, _ blocks: BlockStore<NodeTables>,
            of genesis: Genesis,
            through folder: SnapshotFolder<SystemFiles>
        ) throws -> SnapshotManifest {
            let last = head.header.epoch
            if Queries.epoch(over: state) > last { blocks.keepProof(of: last, over: state) }
            var maker = try SnapshotMaker(
                state, after: head.header, head.finalization, into: folder)
            let manifest = try maker.finish()
            try SnapshotFile.write(manifest, to: file) { add in
                var epoch = genesis.firstEpoch
                while epoch <= last {
                    let limit = Int(min(last.value - epoch.value + 1, 32))
                    let proofs = blocks.epochProofs(from: epoch, limit: limit, over: state)
                    guard !proofs.isEmpty else {
                        throw CommandError(
                            "snapshot.no_proof", "the node has no proof for epoch \(epoch) yet",
                            hint: "run the node until it logs \"All epoch proofs are available\"")
                    }
                    try add(.epochs(from: epoch, EpochProofs(proofs)))
                    epoch = epoch.advanced(by: UInt64(proofs.count))
                }
                for index in manifest.prefixes.indices {
                    guard let chunk = folder.chunk(index) else {
                        throw StorageError.io(path: folder.path, detail: "a chunk is corrupt")
                    }
                    try add(.chunk(set: manifest.id, chunk))
                }
            }
            return manifest
        }
    }

    struct List: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list", abstract: "List the snapshots that a node serves to its peers.",
            discussion: "Example:\n  althing snapshot list --home node")

        @OptionGroup var options: HomeOptions

        func run() throws {
            let schedule = try options.files.diskSettings().schedule
            let all = HomeFolder(path: options.files.path).snapshots.all().map {
                $0.manifest.json(bytes: bytes(below: $0.folder.path))
            }
            options.output.show(
                list: all, id: { $0["height"]?.text ?? "" },
                header: ["height", "time", "chunks", "size"]
            ) {
                [
                    $0["height"]?.text ?? "", $0["time"]?.text ?? "",
                    "\($0["chunks"]?.integer ?? 0)", sizeText(bytes: $0["bytes"]?.integer ?? 0),
                ]
            }
            guard all.isEmpty else { return }
            options.output.note([
                schedule.interval == 0
                    ? "Snapshots are disabled: snapshots.interval is 0."
                    : "The node creates a snapshot every \(schedule.interval) blocks, at the end "
                        + "of an epoch."
            ])
        }
    }

    struct Verify: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "verify",
            abstract: "Verify that a snapshot is complete and finalized.",
            discussion: "Example:\n  althing snapshot verify state.snapshot --home node")

        @Argument(help: "A file from `snapshot create`.")
        var file: String

        @Option(help: "The chain's genesis file, if you have no node home.")
        var genesis: String?

        @OptionGroup var options: HomeOptions

        func run() throws {
            let snapshot = try SnapshotFile(file)
            let checkpoint = genesis == nil ? try options.files.diskSettings().checkpoint : nil
            let chain = try genesis.map(GenesisFile.readChecked) ?? options.files.checkedGenesis()
            try snapshot.read(
                of: chain, checkpoint: checkpoint, keep: { _ in },
                take: { snapshot.manifest.open($0) != nil })
            let verdict =
                chain.continuation?.follows(snapshot.manifest.header) == true
                ? "The block matches the genesis, and the state is complete."
                : "The block is finalized, and the state is complete."
            snapshot.manifest.show(of: file, options.output, then: [verdict])
        }
    }

    struct Restore: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "restore",
            abstract: "Verify a snapshot and install it on a stopped node.",
            discussion: """
                Keys, settings and the double-sign record are kept.

                Example:
                  althing snapshot restore state.snapshot --home other
                """)

        @Argument(help: "A file from `snapshot create`.")
        var file: String

        @Option(help: "A genesis from `genesis continue`; the node switches to that chain.")
        var genesis: String?

        @Flag(name: .shortAndLong, help: "Skip the confirmation for deleting the node's blocks.")
        var yes = false

        @Flag(
            help: """
                Let a key vote although its signing record was lost after the restart's block. If \
                the key has voted on the new chain, or returns to the old one, this risks \
                double-signing and slashing.
                """)
        var neverVotedOnNewChain = false

        @OptionGroup var options: HomeOptions

        func run() throws {
            let home = try StoredHome(options.files)
            let snapshot = try SnapshotFile(file)
            let chain = try genesis.map(GenesisFile.readChecked) ?? home.genesis
            let isOther = chain.hash != home.genesis.hash
            guard !isOther || chain.continuation?.genesisHash == home.genesis.hash else {
                throw CommandError(
                    "genesis.other_chain", "\(genesis ?? "") does not continue this node's chain",
                    hint:
                        "switch to each intermediate genesis first. To undo a switch, move db, log "
                        + "and snapshots out of data, move those in data/chain-… back, and copy "
                        + "genesis-….json to genesis.json. If you passed "
                        + "--never-voted-on-new-chain, run `validator resume` before you start",
                    exit: .refused)
            }
            try home.files.makeFolders()
            try home.files.whileStopped {
                try home.mapped {
                    if isOther { return try restart(home, as: chain, from: snapshot) }
                    try checkGain(of: snapshot.manifest, for: home, goesOver: false)
                    let isFirst = chain.continuation?.follows(snapshot.manifest.header) == true
                    // Repeating a switch must not replace the records that it has copied.
                    if isFirst, try storedGenesis(of: home) == chain.hash {
                        return options.output.note(["The node has already switched to this chain."])
                    }
                    if isFirst { try Rehearse.run(snapshot, in: home.files) }
                    try home.folder.replaceDatabase {
                        try snapshot.install(
                            of: chain, checkpoint: home.settings.checkpoint, into: $0)
                        if isFirst { try keepState(of: snapshot, in: home) }
                        return true
                    }
                }
                if chain.continuation?.follows(snapshot.manifest.header) == true {
                    try home.mapped { try settleSilence(home.files, in: chain) }
                }
            }
            let new = chain.continuation.map { _ in ["chain    \(chain.hash)"] } ?? []
            snapshot.manifest.show(of: file, options.output, then: new + ["start    " + home.start])
        }

        private func checkGain(of manifest: SnapshotManifest, for home: StoredHome, goesOver: Bool)
            throws
        {
            guard home.files.exists(home.folder.database) else { return }
            let height: Height
            do {
                height = try home.open(home.folder.database) { $0.last?.height ?? $1.height }
            } catch let error as CommandError where error.code == "home.no_data" {
                return
            }
            guard !goesOver else {
                if height < manifest.height {
                    Console.note(
                        "warning: the node lacks the blocks after \(height), so its members' "
                            + "statements start at the restart")
                }
                guard height > manifest.height else { return }
                return try confirmLoss(
                    "The node has finalized blocks up to \(height), and the new chain discards "
                        + "those after \(manifest.height). Switch anyway?", isConfirmed: yes
                )
            }
            guard height > home.genesis.height else { return }
            // A validator would have signed blocks that it does not have any more.
            guard height < manifest.height else {
                throw CommandError(
                    "snapshot.behind",
                    "the node already has block \(height), and the snapshot is at "
                        + "\(manifest.height)",
                    hint: "if the database is corrupt, move it aside first: "
                        + Shell.move(home.folder.database, to: home.folder.database + "-damaged"),
                    exit: .refused)
            }
            try confirmLoss("Delete the node's blocks up to \(height)?", isConfirmed: yes)
        }

        /// Nil if the database is missing, empty or damaged.
        private func storedGenesis(of home: StoredHome) throws -> Digest? {
            try Database.checkSpace(at: home.files.data)
            return (try? Database(path: home.folder.database, createIfMissing: false))
                .flatMap { BlockStore(NodeTables(database: $0)).genesisHash }
        }

        /// The marks of an incomplete signing record name no chain, so one from a dropped part of
        /// the old chain would also stop the votes in the new chain's first epochs.
        private func settleSilence(_ home: NodeHome, in chain: Genesis) throws {
            guard !home.usesRemoteSigner, home.exists(home.signedVotes) else { return }
            var record = try SignedVoteFile(
                path: home.signedVotes, on: SystemFiles(), createIfMissing: false)
            let isLost = record.loss.map { $0.time >= chain.time } == true
            let isResumed = record.resumed.map { $0.epoch >= chain.firstEpoch } == true
            guard isLost || isResumed else { return }
            guard neverVotedOnNewChain else {
                return Console.note(
                    "warning: the signing record was lost after the restart's block, so this key "
                        + "will not vote at first. If it has never voted on the new chain, on any "
                        + "host, repeat this command with --never-voted-on-new-chain")
            }
            let last = chain.firstEpoch.lowered(by: 1)
            record.resume(ResumeMark(epoch: last, first: View(.max), last: View(.max)))
        }

        private func keepState(of snapshot: SnapshotFile, in home: StoredHome) throws {
            try snapshot.copy(
                to: home.folder.restartState(of: snapshot.manifest.header.genesisHash))
        }

        /// The genesis comes last: until then the same command can be repeated.
        private func restart(_ home: StoredHome, as chain: Genesis, from snapshot: SnapshotFile)
            throws
        {
            let name = home.genesis.hash.hex.prefix(8)
            let kept = home.folder.keptData(of: home.genesis.hash)
            let stored = try storedGenesis(of: home)
            if stored != chain.hash {
                if stored != nil { try checkGain(of: snapshot.manifest, for: home, goesOver: true) }
                let hasRecords = try home.folder.restartDatabase(as: chain, keeping: kept) {
                    let entry = try snapshot.install(
                        of: chain, after: home.genesis, checkpoint: home.settings.checkpoint,
                        into: $0)
                    guard let entry else {
                        throw CommandError(
                            "snapshot.unproven", "\(file) is a later snapshot of the new chain",
                            hint: "switch with the snapshot from which the genesis was created",
                            exit: .refused)
                    }
                    try keepState(of: snapshot, in: home)
                    return entry
                }
                if !hasRecords {
                    Console.note(
                        "warning: the old database is damaged, so its records were not copied")
                }
            }
            try GenesisFile.write(home.genesis, to: "\(home.files.path)/genesis-\(name).json")
            // These settings name blocks of the old chain.
            var resets = home.settings.checkpoint == nil ? [] : [(DiskSettings.checkpointKey, "")]
            if try home.files.settings().operations.haltHeight != nil {
                resets.append((OperationsSettings.haltKey, "0"))
            }
            for (key, value) in resets {
                let toml = try NodeConfiguration.changing(
                    toml: GivenText.read(file: home.files.configuration), key, to: value)
                try toml.save(as: home.files.configuration)
            }
            try GenesisFile.write(chain, to: home.files.genesis)

            options.output.note(["The old chain's data is kept in \(kept)."])
        }
    }
}
