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
                throw CommandError(
                    "file.exists", "\(file) already exists", hint: "choose another name",
                    exit: .refused)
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
                path: database.path,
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
            commandName: "list",
            abstract: "List a node's snapshots; it serves the newest two to its peers.",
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
            options.output.note(
                schedule.interval == 0
                    ? "Snapshots are disabled: snapshots.interval is 0."
                    : "The node creates a snapshot every \(schedule.interval) blocks, at the end "
                        + "of an epoch.")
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
            snapshot.manifest.show(of: file, options.output, then: [.success(verdict)])
        }
    }
}
