import Codec
import Cryptography
import Host
import StateTree

/// Converts a database of formats 1 to 4 to format 5 (<doc:StorageLayout#Migration>).
///
/// It only adds columns, until one last write switches the format. Opening a database drops the
/// columns and tree files that its format does not use. So after a crash at any moment, the
/// migration either starts again or is complete.
public struct Migration {
    static let scratchName = "tree-migration"

    private let database: Database
    private let progress: ProgressReport

    /// Opens a database, after migrating it if necessary.
    ///
    /// - Parameters:
    ///   - genesis: the database of another chain stays as it is, for the caller to refuse.
    ///   - freeBytes: the disk space that it may use; by default, all that is free.
    public static func open(
        _ path: String, of genesis: Digest? = nil, createIfMissing: Bool = false,
        failure: StorageFailureHandler = .exit,
        freeBytes: UInt64? = nil, progress: ProgressReport = .silent
    ) throws(StorageError) -> Database {
        var opened: Database? = try Database(
            path: path, createIfMissing: createIfMissing, failure: failure)
        if let opened {
            let stored = opened.get(.meta, MetaKey.genesis.bytes)
            let isForeign = genesis != nil && stored != nil && stored != genesis?.bytes
            guard !isForeign else { return opened }
            guard opened.isLegacy else { return raisingFormat(of: opened) }
            try prepare(opened, freeBytes)
        }
        opened = nil
        progress.say(
            "Migrating the database to format \(DataFormat.changesets.rawValue). "
                + "It is safe to interrupt.")
        let result = Result { () throws(StorageError) in
            try Migration(database: Database(migrating: path, failure), progress: progress).run()
        }
        // After a root mismatch, this leaves the database as the older release wrote it.
        let database = try Database(path: path, createIfMissing: false, failure: failure)
        try result.get()
        progress.say("Migrated the database and verified its state root.")
        return raisingFormat(of: database)
    }

    /// An older release commits the block that activates a newer protocol version before it stops,
    /// and cannot record that version's format.
    private static func raisingFormat(of database: Database) -> Database {
        guard let recorded = database.recordedFormat, recorded < Database.format else {
            return database
        }
        let key = DataFormat.versionKey
        let active = StateWrite(
            key: key, value: StoredValues(rows: database.snapshot()).value(for: key))
        if let format = DataFormat(requiredBy: active), format.rawValue > recorded {
            let batch = WriteBatch(database)
            batch.put(format: format)
            database.write(batch, sync: true)
        }
        return database
    }

    private static func prepare(
        _ database: Database, _ freeBytes: UInt64?
    ) throws(StorageError) {
        // A failed read would end the process, and leave columns that the older release refuses.
        if let damage = database.damage(in: [.flat, .meta]) {
            throw .corrupt(path: database.path, detail: damage)
        }
        // Compaction and sorting each need a second copy for a while.
        let rows = [Column.flat, .history, .stale].reduce(0) { $0 + database.size(of: $1).bytes }
        let tree = database.size(of: .flat).rows * 80
        let needed = 2 * (rows + tree) + UInt64(2 * Database.memtableBytesMax)
        guard let free = freeBytes ?? FileSystem.diskBytes(at: database.path)?.free, free < needed
        else { return }
        throw .io(
            path: database.path,
            detail: "the disk is full: \(free >> 20) MiB free, but migrating the database needs "
                + "\(needed >> 20 + 1) MiB; nothing was changed, so free some space and try again")
    }

    private func run() throws(StorageError) {
        copyValues()
        let batch = WriteBatch(database)
        if var (status, tree) = try buildTree() {
            let oldest = convertHistory(from: status, &tree)
            for version in status.oldest..<oldest { batch.delete(.meta, MetaKey.root(version)) }
            status = StateStatus(version: status.version, oldest: oldest, root: status.root)
            batch.put(.meta, MetaKey.state.bytes, status.encoded())
        }
        batch.delete(.meta, MetaKey.sharedThrough.bytes)
        batch.put(format: .changesets)
        database.write(batch, sync: true)
    }

    private func copyValues() {
        let total = database.size(of: .flat).rows
        var rows = database.rows(.flat, from: [], to: StateLimits.keysEnd, cache: .pass)
        var count = 0
        while true {
            let batch = WriteBatch(database)
            while batch.count < StateLimits.pageEntries, let row = rows.next() {
                batch.set(row.key, to: row.value)
            }
            guard batch.count > 0 else { return }
            database.write(batch, sync: false)
            count += batch.count
            progress.update("Copied \(count) of about \(total) records.")
        }
    }

    /// Reads the new columns, and so verifies the copy.
    private func buildTree() throws(StorageError) -> (StateStatus, TreeStore)? {
        guard let state = StateStore(database: database, retention: 1).snapshot() else {
            return nil
        }
        return (state.status, try state.loadTree(progress))
    }

    /// Undoes one version after another on a scratch tree. That yields the old hashes for each
    /// changeset, and verifies each past root.
    ///
    /// - Returns: the oldest version that can be queried.
    private func convertHistory(from status: StateStatus, _ store: inout TreeStore) -> UInt64 {
        let scratch = TreeDirectory(of: database, named: Self.scratchName)
        let history =
            database.damage(in: [.history, .stale]) == nil ? LegacyHistory(database: database) : nil
        for previous in (status.oldest..<status.version).reversed() {
            let writes = history?.undo(previous + 1)
            let changeset = Changeset(
                version: previous + 1, entries: undo(writes ?? [], in: &store))
            let recorded = StateStatus.read(
                database.get(.meta, MetaKey.root(previous)), path: database)
            // The node itself needs no history, so damage there must not keep it from starting.
            guard store.hashes.hash.digest == recorded?.root else {
                progress.say(
                    "The history of block \(previous + 1) is damaged. Earlier states are dropped.")
                return previous + 1
            }
            let batch = WriteBatch(database)
            changeset.write(over: store.hashes, to: batch)
            database.write(batch, sync: false)
            store.compact(at: previous, in: scratch)
            progress.update(
                "Converted the history of \(status.version - previous) of "
                    + "\(status.version - status.oldest) blocks.")
        }
        return status.oldest
    }

    private func undo(_ writes: [StateWrite], in store: inout TreeStore) -> [Changeset.Entry] {
        let leaves = writes.map { TreeLeaf(hashing: $0.key, $0.value) }
        let entries = zip(writes, leaves).map { [current = store.tree.leaves] write, leaf in
            let near = current.leaves(under: KeyPrefix(of: leaf.key, bits: KeyPrefix.bitsMax))
            return Changeset.Entry(
                key: write.key, keyHash: leaf.key, old: write.value,
                isRemoval: !near.contains { $0.key == leaf.key })
        }
        store.apply(leaves.sortedByKey())
        return entries
    }
}
