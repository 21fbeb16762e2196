import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import GenesisTool
import Host
import Node
import StateTree
import Storage
import Terminal

/// `althing db`: looks into a node's database, and makes it smaller.
package struct DatabaseCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "db", abstract: "Measure, check, prune and roll back a node's database.",
        subcommands: [Stats.self, Check.self, Prune.self, Rollback.self])

    package init() {}

    struct Stats: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "stats",
            abstract: "Show stored data and disk usage. Safe while the node is running.",
            discussion: "Example:\n  althing db stats --home node")

        @OptionGroup var options: HomeOptions

        func run() throws {
            let home = try StoredHome(options.files)
            let (lowest, last, states, sizes, format, used) = try home.read { blocks, state in
                let sizes = Column.allCases.map { ("\($0)", blocks.tables.database.size(of: $0)) }
                return (
                    blocks.lowest, blocks.last?.height ?? state.height,
                    home.oldestState(blocks, state)...state.height, sizes,
                    blocks.tables.database.recordedFormat ?? Database.format,
                    blocks.tables.database.columns.map { "\($0)" }
                )
            }
            let keep = home.settings.retention.rawValue
            let total = bytes(below: home.files.data)
            let tree = bytes(below: "\(home.folder.database)/\(Database.treeDirectory)")
            let snapshots = home.folder.snapshots.all().map { bytes(below: $0.folder.path) }
                .reduce(0, +)
            let columns = sizes.map { name, size in
                JSON.Member(
                    name, .object(["bytes": .number(size.bytes), "rows": .number(size.rows)]))
            }
            let json = JSON.object([
                "keep": .string(keep), "height": .string("\(states.upperBound)"),
                "oldestBlock": .string("\(lowest)"), "oldestState": .string("\(states.lowerBound)"),
                "bytes": .number(total), "snapshotBytes": .number(snapshots),
                "treeBytes": .number(tree), "format": .number(format), "columns": .object(columns),
            ])
            options.output.show(json, id: "\(total)") {
                let rows = sizes.filter { used.contains($0.0) }.map {
                    [$0, sizeText(bytes: $1.bytes), "\($1.rows)"]
                }
                return [
                    .field("format", "\(format)"), .field("keep", "\(keep)"),
                    .field("blocks", (lowest <= last ? "\(lowest) to \(last)" : "none yet")),
                    .field("states", "\(states.lowerBound) to \(states.upperBound)"),
                    .field(
                        "disk",
                        "\(sizeText(bytes: total)), of which snapshots "
                            + "\(sizeText(bytes: snapshots)) and tree files "
                            + sizeText(bytes: tree)
                    ),
                    .gap, .table(TextTable(["column", "size", "estimated rows"], rows: rows)),
                ]
            }
        }
    }

    struct Check: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "check",
            abstract: "Verify state and block hashes. Safe while the node is running.",
            discussion: "Example:\n  althing db check --home node")

        @OptionGroup var options: HomeOptions

        func run() throws {
            let home = try StoredHome(options.files)
            let (status, entries, count) = try home.read { blocks, state in
                try home.checkRows(blocks)
                do {
                    return (
                        state.status, try state.check(), try blocks.checkBlocks(of: home.genesis)
                    )
                } catch {
                    let detail =
                        (error as? BlockFault)?.text
                        ?? "the state after block \(state.height) does not match its root"
                    throw StorageError.corrupt(path: home.folder.database, detail: detail)
                }
            }
            let json = JSON.object([
                "height": .string("\(status.height)"),
                "stateRoot": .string(status.root.hex),
                "entries": .number(entries), "blocks": .number(count),
            ])
            options.output.show(json, id: "\(status.height)") {
                [
                    .success(
                        "Verified the state after block \(status.height): \(entries) "
                            + "entries match its root."),
                    .success("Verified \(count) stored blocks and their receipts."),
                ]
            }
        }
    }

    struct Prune: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "prune",
            abstract: "Delete a stopped node's old blocks and free the disk space immediately.",
            discussion: """
                A running node prunes gradually in the background. On a full disk, this command \
                uses the space that the node reserved for it.

                Example:
                  althing db prune --keep small --yes --home node
                """)

        @Option(help: "Retention for this run: default or small (default: the disk.keep setting).")
        var keep: String?

        @Flag(
            name: .shortAndLong,
            help: "Skip the confirmation for pruning more than the settings specify.")
        var yes = false

        @OptionGroup var options: HomeOptions

        func run() throws {
            let home = try StoredHome(options.files)
            guard let retention = keep.map(Retention.init) ?? home.settings.retention,
                retention != .archive
            else {
                throw CommandError(
                    "db.keep",
                    keep == nil
                        ? "this is an archive node, which keeps all blocks"
                        : "this --keep value prunes nothing",
                    hint: "choose what to retain: --keep default or --keep small", exit: .usage)
            }
            if retention != home.settings.retention, home.settings.retention != .small {
                try confirmLoss(
                    "Delete blocks that the disk.keep setting would retain?", isConfirmed: yes)
            }
            try home.files.whileStopped {
                DiskReserve(in: home.folder.data).release()
                // The older snapshots of the default retention would keep their blocks.
                guard retention == .small else { return }
                try home.mapped { try home.folder.snapshots.tidy(for: home.genesis.hash) }
            }
            let before = bytes(below: home.folder.database)
            let snapshot = home.folder.snapshots.all().last?.manifest.height
            let (first, lowest, isComplete) = try home.changeBlocks { blocks in
                // RocksDB tells its caller nothing of damage that a merge meets.
                try home.checkRows(blocks)
                let first = blocks.lowest
                let pruner = BlockPruner(blocks, keeping: retention, home.settings.schedule)
                let isComplete = blocks.prune(with: pruner, oldestSnapshot: snapshot) {
                    FileSystem.diskBytes(at: home.folder.database)?.free ?? .max
                }
                return (first, blocks.lowest, isComplete)
            }
            guard isComplete else {
                throw CommandError(
                    "db.space",
                    "the disk filled up while pruning; the oldest block is now \(lowest)",
                    hint: "free some space, and run this command again to continue", exit: .storage)
            }
            let after = bytes(below: home.folder.database)
            let json = JSON.object([
                "pruned": .number(lowest.value - first.value), "oldestBlock": .string("\(lowest)"),
                "bytesBefore": .number(before), "bytes": .number(after),
            ])
            options.output.show(json, id: "\(lowest)") {
                [
                    .sentence(
                        "Deleted \(lowest.value - first.value) blocks; the oldest is now \(lowest)."
                    ),
                    .sentence(
                        "Database size: \(sizeText(bytes: before)) before, "
                            + "\(sizeText(bytes: after)) after."),
                ]
            }
            guard snapshot == nil, home.settings.schedule.interval > 0 else { return }
            options.output.note(
                "Pruning starts only after the node has created its first snapshot.")
        }
    }

    struct Rollback: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "rollback",
            abstract: "Roll back a stopped node's state by a number of blocks.",
            discussion: """
                Finalized blocks are kept. On the next start, the node replays them and verifies \
                each state root, so a rollback cannot cause double-signing. A database of release \
                0.3 or earlier is migrated first.

                Example:
                  althing db rollback --blocks 2 --home node
                """)

        @Option(help: "The number of blocks, at most 1,000.")
        var blocks: UInt64 = 1

        @OptionGroup var options: HomeOptions

        func run() throws {
            let home = try StoredHome(options.files)
            // A refused rollback must not migrate the database.
            let height = try home.change { store, state in
                let height = state.height.lowered(by: blocks)
                try home.checkRows(store, in: [.meta, .changes, .history, .stale])
                try home.checkKept(height, store, state)
                return height
            }
            try home.change(needsHistory: true) { try home.rollBack($0, $1, to: height) }
            options.output.show(JSON.object(["height": .string("\(height)")]), id: "\(height)") {
                [
                    .sentence("The state is now at block \(height)."),
                    .sentence("start: " + home.start).hint,
                ]
            }
        }
    }
}
