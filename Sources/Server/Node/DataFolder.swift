import AlthingMalloc
import Chain
import Cryptography
import HomeDirectory
import Host
import Ledger
import Storage

/// The data of a home, opened for this process.
struct OpenedData: ~Copyable {
    /// Keeps the folder for this process, the logs as well as the database.
    let lock: FileLock
    let blocks: BlockStore<NodeTables>
    let chain: OpenedChain<SystemFiles, NodeTables>

    var view: StateView.Published {
        StateView.Published(
            head: chain.head, snapshot: chain.state, rules: Rules(over: chain.state),
            instance: chain.instance)
    }
}

enum DataFolder {
    /// Opens the data of a home, or makes it from the genesis.
    static func open(
        _ home: HomeFolder, _ configuration: NodeConfiguration = NodeConfiguration(),
        genesis: Genesis,
        _ software: SoftwareVersions = SoftwareVersions(), _ progress: ProgressReport = .silent
    ) throws(NodeError) -> OpenedData {
        let (settings, halt) = (
            configuration.disk, configuration.operations.haltHeight ?? Height(.max)
        )
        let problems = genesis.check()
        guard problems.isEmpty else { throw .invalidGenesis(problems) }
        let lock: FileLock
        do throws(StorageError) {
            try FileSystem.makeDirectory(home.data)
            // An earlier start may have made it and ended before the sync; and the signer's folder
            // is in the home as well.
            try FileSystem.syncDirectory(home.path)
            // Before anything in it is read: opening a log cuts off what another process is about
            // to complete.
            lock = try FileSystem.lock(home.data)
        } catch {
            throw .storage(error)
        }
        let database: Database
        do throws(StorageError) {
            try Database.checkSpace(at: home.data)
            try home.checkNotSwitching(from: genesis)
            if genesis.kind != .development { DiskReserve(in: home.data).create() }
            try home.takeFetchedSnapshot(of: genesis, settings, through: halt)
            database = try Migration.open(
                home.database, of: genesis.hash, createIfMissing: genesis.continuation == nil,
                progress: progress)
        } catch .missing where genesis.continuation != nil {
            throw .noState
        } catch {
            throw .storage(error)
        }
        let blocks = BlockStore(NodeTables(database: database, report: progress))
        if let found = blocks.genesisHash {
            guard found == genesis.hash else {
                throw .genesisMismatch(path: home.database, expected: genesis.hash, found: found)
            }
        } else {
            guard genesis.continuation == nil else { throw .noState }
            var writes: [RowWrite] = []
            blocks.putGenesisHash(genesis.hash, in: &writes)
            blocks.tables.commit(Ledger.genesis(genesis).changes, with: writes)
            // The flush frees the memtables, but its thread cannot reuse this thread's free pages.
            malloc_trim(0)
            database.emptyLog()
        }
        try loadTree(of: blocks, in: home, progress)
        do {
            try blocks.executeAbove(genesis, software: software, through: halt)
        } catch {
            throw .inconsistentData(path: home.database, detail: error.text)
        }
        if let state = blocks.tables.state()?.height, let last = blocks.last?.height, state < last {
            blocks.tables.sync()
            throw .replayHalted(state: state, last: last)
        }
        let chain = try openChain(blocks, in: home, genesis: genesis)
        let anchor = Anchor(settings.trustedCheckpoint, on: genesis)
        if let other = anchor.otherHistory(at: chain.instance, blocks, over: chain.state) {
            throw .otherHistory(other)
        }
        AccountIndex(blocks).begin(at: chain.head.height)
        Journal(blocks).begin(at: chain.head, over: chain.state)
        return OpenedData(lock: lock, blocks: blocks, chain: chain)
    }

    /// The tree files are trusted only if they give the state root of the block's header.
    private static func loadTree(
        of blocks: BlockStore<NodeTables>, in home: HomeFolder, _ progress: ProgressReport
    ) throws(NodeError) {
        guard let state = blocks.tables.state() else { return }
        if let header = blocks.header(at: state.height), header.stateRoot != state.root {
            throw .inconsistentData(
                path: home.database, detail: BlockFault.otherState(state.height).text)
        }
        do { try state.loadTree(progress) } catch { throw .storage(error) }
    }

    private static func openChain(
        _ blocks: BlockStore<NodeTables>, in home: HomeFolder, genesis: Genesis
    ) throws(NodeError) -> OpenedChain<SystemFiles, NodeTables> {
        do throws(OpeningError) {
            return try OpenedChain(
                blocks, VoteLogs(root: home.voteLog, on: SystemFiles()), genesis: genesis.summary)
        } catch {
            switch error {
            case .storage(let error): throw .storage(error)
            case .inconsistentTables(let detail):
                throw .inconsistentData(path: home.database, detail: detail)
            }
        }
    }

    /// A snapshot is not worth the room that the database needs to go on.
    ///
    /// - Parameter bytes: what is about to be written, if that is much.
    static func checkRoom(at path: String, for bytes: UInt64 = 0) throws(StorageError) {
        let needed = 2 * AccessParts.diskBytesMin + bytes
        guard let free = FileSystem.diskBytes(at: path)?.free, free < needed else { return }
        throw .io(
            path: path,
            detail: "the disk is full: \(free >> 20) MiB free, but a snapshot needs "
                + "\(needed >> 20) MiB"
        )
    }
}

extension BlockFault {
    /// For people.
    public var text: String {
        switch self {
        case .missing(let height): "block \(height) is missing"
        case .changed(let height): "block \(height) does not match its hash"
        case .wrongReceipts(let height): "the receipts of block \(height) do not match its header"
        case .wrongFinalization(let height):
            "the finalization of block \(height) is for a different block"
        case .unlistedTransaction(let height):
            "a transaction of block \(height) is missing from the index"
        case .otherState(let height):
            "the state after block \(height) does not match the block's state root"
        }
    }
}
