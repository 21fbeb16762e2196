import ArgumentParser
import Chain
import Cryptography
import Foundation
import GenesisTool
import Host
import KeyTool
import Node
import Storage
import Terminal

/// The flags of the commands that work on the data of a node's home.
struct HomeOptions: ParsableArguments {
    @Option(help: "The node's home directory (default: $ALTHING_HOME or ~/.althing/default).")
    var home: String?

    @OptionGroup var output: OutputOptions

    var files: NodeHome { NodeHome(Home.nodePath(home)) }
}

/// The data of a node's home, for the operator's commands.
struct StoredHome {
    let files: NodeHome
    let settings: DiskSettings
    let genesis: Genesis

    var folder: HomeFolder { HomeFolder(path: files.path) }

    init(_ files: NodeHome) throws {
        self.files = files
        settings = try files.diskSettings()
        genesis = try files.checkedGenesis()
        try files.checkOwner()
    }

    /// The same home, whose database has already switched to another genesis.
    init(_ home: StoredHome, genesis: Genesis) {
        (files, settings, self.genesis) = (home.files, home.settings, genesis)
    }

    /// Works on a copy of the database, which is gone afterwards; the node may run meanwhile.
    func withCopy<Result>(_ work: (DatabaseCopy) throws -> Result) throws -> Result {
        try mapped {
            guard files.exists(folder.database) else { throw noData }
            do throws(StorageError) {
                let copy = try DatabaseCopy(of: folder)
                return Swift.Result { try withExtendedLifetime(copy) { try work(copy) } }
            } catch .locked {
                throw CommandError(
                    "node.no_copy", "the running node did not create a copy of its database",
                    hint: "wait until the node has started, or stop it first",
                    exit: .timedOut)
            }
        }.get()
    }

    /// Reads such a copy.
    func read<Result>(_ work: (BlockStore<NodeTables>, Snapshot) throws -> Result) throws -> Result
    {
        try withCopy { try open($0.path, work) }
    }

    /// Works on the database itself, while no node runs.
    func change<Result>(
        needsHistory: Bool = false, _ work: (BlockStore<NodeTables>, Snapshot) throws -> Result
    ) throws -> Result {
        guard files.exists(folder.database) else { throw noData }
        return try files.whileStopped {
            try open(folder.database, needsHistory: needsHistory, work)
        }
    }

    /// Holds no state open, which would keep every row that `work` deletes.
    func changeBlocks<Result>(_ work: (BlockStore<NodeTables>) throws -> Result) throws -> Result {
        guard files.exists(folder.database) else { throw noData }
        return try files.whileStopped { try openBlocks(folder.database, work) }
    }

    /// - Parameter needsHistory: migrates a database of an older format, which otherwise stays as
    ///   its release wrote it.
    func open<Result>(
        _ path: String, needsHistory: Bool = false,
        _ work: (BlockStore<NodeTables>, Snapshot) throws -> Result
    ) throws -> Result {
        try openBlocks(path, needsHistory: needsHistory) { blocks in
            guard let state = blocks.tables.state() else { throw noData }
            return try work(blocks, state)
        }
    }

    private func openBlocks<Result>(
        _ path: String, needsHistory: Bool = false,
        _ work: (BlockStore<NodeTables>) throws -> Result
    ) throws -> Result {
        try mapped {
            let failure = StorageFailureHandler.exit.naming(folder.database)
            let database =
                try needsHistory
                ? Migration.open(
                    path, failure: failure, progress: .console)
                : Database(path: path, createIfMissing: false, failure: failure)
            let blocks = BlockStore(NodeTables(database: database))
            guard let found = blocks.genesisHash, blocks.tables.states.status != nil else {
                throw noData
            }
            guard found == genesis.hash else {
                throw StartCommandError.of(
                    .genesisMismatch(path: folder.database, expected: genesis.hash, found: found),
                    home: files)
            }
            return try work(blocks)
        }
    }

    /// Says what a start would say of a disk's failure.
    func mapped<Result>(_ work: () throws -> Result) throws -> Result {
        do {
            return try work()
        } catch let error as StorageError {
            throw StartCommandError.of(.storage(error), home: files)
        }
    }

    /// Finds damage in rows that no hash covers, or before a command has changed anything.
    func checkRows(_ blocks: BlockStore<NodeTables>, in columns: [Column] = Column.allCases) throws
    {
        guard let damage = blocks.tables.database.damage(in: columns) else { return }
        let detail = damage.replacing(blocks.tables.database.path + "/", with: "")
        throw StorageError.corrupt(path: folder.database, detail: detail)
    }

    /// A node can use an old state only as long as it keeps that state's block.
    func oldestState(_ blocks: BlockStore<NodeTables>, _ state: Snapshot) -> Height {
        min(max(Height(state.status.oldest), blocks.lowest, genesis.height), state.height)
    }

    /// Makes the state of an earlier block the newest.
    func rollBack(_ blocks: BlockStore<NodeTables>, _ state: Snapshot, to height: Height) throws {
        try checkKept(height, blocks, state)
        guard (try? blocks.tables.states.rollBack(to: height)) != nil else {
            throw StorageError.corrupt(path: folder.database, detail: "no root of block \(height)")
        }
    }

    func checkKept(_ height: Height, _ blocks: BlockStore<NodeTables>, _ state: Snapshot) throws {
        let oldest = oldestState(blocks, state)
        let lacksBlocks =
            blocks.lowest > max(Height(state.status.oldest), genesis.height.advanced(by: 1))
        guard height >= oldest, height <= state.height else {
            throw CommandError(
                "state.not_kept", "the state after block \(height) is not available",
                hint: "available heights: \(oldest) to \(state.height)"
                    + (lacksBlocks ? "; the blocks for older states are missing" : ""),
                exit: .notFound)
        }
    }

    var start: String { Shell.command(["node", "start", "--home", files.path]) }

    private var noData: CommandError {
        CommandError(
            "home.no_data", "\(files.path) has no database yet", hint: "start the node: " + start,
            exit: .notFound)
    }
}

extension ProgressReport {
    static let console = ProgressReport { Console.note($0) }
}

extension NodeHome {
    func diskSettings() throws -> DiskSettings {
        try settings(
            hintOfNetwork: "choose one with --home " + Shell.quoted(path + "/validator1")
        )
        .disk
    }

    /// Files that another user makes in a home, above all root, its node could not open.
    func checkOwner() throws {
        let facts = try? FileManager.default.attributesOfItem(atPath: resolved(path))
        guard let owner = facts?[.ownerAccountID] as? NSNumber, owner.uint32Value != geteuid()
        else { return }
        // Kubernetes gives a volume to the container's group, and leaves root as its owner.
        if owner.uint32Value == 0, access(path, W_OK) == 0 { return }
        let name = facts?[.ownerAccountName] as? String ?? "#\(owner)"
        let words = Array(CommandLine.arguments.dropFirst())
        throw CommandError(
            "home.denied", "\(path) belongs to another user",
            hint: "sudo -u \(Shell.quoted(name)) " + Shell.command(words), exit: .refused)
    }
}

/// Asks before something is deleted.
///
/// - Parameter isConfirmed: whether `--yes` was given.
func confirmLoss(_ question: String, isConfirmed: Bool) throws {
    guard !isConfirmed else { return }
    guard Console.isInputTerminal else {
        throw CommandError(
            "confirm.needed", question, hint: "confirm with --yes; nothing was changed",
            exit: .refused)
    }
    guard Console.confirm(question) else {
        throw CommandError("confirm.declined", "nothing was changed", exit: .refused)
    }
}

/// `FileManager` does not follow a symbolic link at the end of a path.
private func resolved(_ path: String) -> String {
    URL(fileURLWithPath: path).resolvingSymlinksInPath().path
}

/// What all files below a folder take.
func bytes(below folder: String) -> UInt64 {
    let folder = resolved(folder)
    let names = FileManager.default.enumerator(atPath: folder)?.compactMap { $0 as? String } ?? []
    return names.reduce(0) { sum, name in
        let facts = try? FileManager.default.attributesOfItem(atPath: "\(folder)/\(name)")
        guard facts?[.type] as? FileAttributeType == .typeRegular else { return sum }
        return sum + ((facts?[.size] as? NSNumber)?.uint64Value ?? 0)
    }
}
