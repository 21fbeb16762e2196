import Chain
import Cryptography
import Host
import Ledger
import Node
import StateTree
import Storage
import Terminal

/// Recreates the state after any block that a copy of a node's database can reach.
struct PastState {
    private typealias Base = (height: Height, load: (BlockStore<NodeTables>) throws -> Bool)

    let home: StoredHome
    /// Of the copy, which this changes.
    let blocks: BlockStore<NodeTables>
    /// Where to replay. The caller removes it.
    let scratch: String

    /// - Parameter file: a snapshot file to replay from, instead of the node's own states.
    func state(at height: Height, beside newest: Snapshot, from file: String?) throws -> Snapshot {
        var store = blocks
        if height < home.oldestState(blocks, newest) {
            store = try loadBase(for: height, file)
        } else if height <= newest.height {
            try home.rollBack(blocks, newest, to: height)
        }
        do {
            try store.executeAbove(
                home.genesis, software: SoftwareVersions(), through: height, from: blocks)
        } catch {
            throw StorageError.corrupt(path: home.folder.database, detail: error.text)
        }
        guard let state = store.tables.state(), state.root == blocks.header(at: height)?.stateRoot
        else {
            let detail = BlockFault.otherState(height).text
            throw StorageError.corrupt(path: home.folder.database, detail: detail)
        }
        return state
    }

    /// The newest state from which the stored blocks lead to a height.
    private func loadBase(for height: Height, _ file: String?) throws -> BlockStore<NodeTables> {
        let usable = blocks.lowest.lowered(by: 1)...max(height, blocks.lowest.lowered(by: 1))
        let base = try bases(file).filter { usable.contains($0.height) }.max {
            $0.height < $1.height
        }
        guard let base else {
            throw CommandError(
                "state.not_kept", "the state after block \(height) is not available",
                hint: "pass --from with a snapshot file of a block from \(usable.lowerBound) to "
                    + "\(height); `snapshot create --home BACKUP` exports one from a backup. An "
                    + "archive node can replay to any block", exit: .notFound)
        }
        Console.note(
            "Replaying \(height.lowered(by: base.height.value)) blocks from block \(base.height).")
        let store = BlockStore(NodeTables(database: try Database(path: scratch), retention: 1))
        guard try base.load(store) else {
            throw CommandError(
                "snapshot.invalid", "the node's snapshot of block \(base.height) is damaged",
                hint: "pass --from with a snapshot file, or use another node", exit: .storage)
        }
        return store
    }

    private func bases(_ file: String?) throws -> [Base] {
        let genesis = home.genesis
        if let file = try file.map(SnapshotFile.init) {
            let install = { (store: BlockStore<NodeTables>) throws -> Bool in
                try file.install(of: genesis, checkpoint: nil, into: store)
                return true
            }
            return [(max(file.manifest.height, genesis.height), install)]
        }
        var bases: [Base] = home.folder.snapshots.all()
            .filter { $0.manifest.header.genesisHash == genesis.hash }
            .map { entry in (entry.manifest.height, { load(entry.folder, into: $0) }) }
        if let old = genesis.continuation {
            let folder = home.folder.restartState(of: old.genesisHash)
            if folder.manifest != nil { bases.append((genesis.height, { load(folder, into: $0) })) }
        } else {
            let found = { (store: BlockStore<NodeTables>) -> Bool in
                store.tables.commit(Ledger.genesis(genesis).changes, with: [])
                return true
            }
            bases.append((.genesis, found))
        }
        return bases
    }

    private func load(_ folder: SnapshotFolder<SystemFiles>, into store: BlockStore<NodeTables>)
        -> Bool
    {
        guard let manifest = folder.manifest else { return false }
        var installer = SnapshotInstaller(manifest, into: store)
        for index in manifest.prefixes.indices {
            guard let chunk = folder.chunk(index), installer.add(chunk) else { return false }
        }
        guard manifest.header.genesisHash != home.genesis.hash else { return installer.finish() }
        return (try? installer.finish(founding: home.genesis)) != nil
    }
}
